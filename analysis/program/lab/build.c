#include "analysis/program/lab/build.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/interrupt.h"
#include "analysis/base/program_path.h"
#include "analysis/program/process/capture.h"
#include "analysis/program/server_file/server.h"

#define INSTALL_GO "install Go 1.27 from https://go.dev/dl, and put it first on the PATH"
#define DIGEST_LENGTH 64

/* $1 is the lab, and $2 the module. Neither the go.mod of the present folder nor the settings that
 * old labs need may apply to gobuild. */
static const char script[]
    = "command -v go >/dev/null || { printf 'error there is no command `go`; " INSTALL_GO
      "'; exit; }\n"
      "lab=$(CDPATH= cd -P -- \"$1\" && pwd) || { printf 'error cannot enter it'; exit; }\n"
      "cd / && GO111MODULE=on GOWORK=off GOFLAGS=-trimpath=false GOOS= GOARCH= "
      "go run \"$2\"/gobuild/*.go lab \"$lab\"";

bool lab_is_named_by(const char *command)
{
    struct stat facts;
    if (stat(command, &facts) != 0 || !S_ISDIR(facts.st_mode))
        return false;
    char *program = strchr(command, '/') == NULL ? program_on_path(command) : NULL;
    const bool is_command = program != NULL;
    free(program);
    return !is_command;
}

bool lab_is_meant_by(const char *command)
{
    return strchr(command, ' ') == NULL
           && (strstr(command, "src/raft") != NULL || strstr(command, "raft.go") != NULL);
}

static bool read_answer(struct lab *lab, struct arena *arena, const char *folder,
                        const char *answer, struct failure *failure)
{
    static const char built[] = "built ", error[] = "error ";
    const bool is_lab = access(arena_format(arena, "%s/raft.go", folder), F_OK) == 0;
    if (strncmp(answer, error, strlen(error)) == 0)
        return failure_set_user(failure, "cannot build the lab `%s`: %s%s", folder,
                                answer + strlen(error), is_lab ? "" : "\n  Or, " SERVER_NODE_HINT);
    if (strncmp(answer, built, strlen(built)) != 0
        || strlen(answer) <= sizeof built + DIGEST_LENGTH)
        return failure_set_user(
            failure, "cannot build the lab `%s`: `go run` failed; if your Go is old, " INSTALL_GO,
            folder);
    lab->program = arena_format(arena, "%s", answer + sizeof built + DIGEST_LENGTH);
    lab->digest = arena_format(arena, "%.*s", DIGEST_LENGTH, answer + strlen(built));
    return true;
}

bool lab_build(struct lab *lab, struct arena *arena, const char *folder, const char *module,
               struct failure *failure)
{
    struct capture answer;
    const char *const words[] = {"/bin/sh", "-c", script, "sh", folder, module, NULL};
    const int error = capture_run(&answer, words);
    if (error != 0)
        return failure_set(failure, "cannot start Go: %s", strerror(error));
    if (interrupt_came())
        return failure_set(failure, "the build of the lab was interrupted");
    return read_answer(lab, arena, folder, answer.text, failure);
}
