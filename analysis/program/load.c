#include "analysis/program/load.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/builder.h"
#include "analysis/base/memory.h"
#include "analysis/base/phrase.h"
#include "analysis/base/program_path.h"
#include "analysis/base/status.h"
#include "analysis/plugin/plugin.h"
#include "analysis/program/lab/build.h"
#include "analysis/program/process/hosting.h"
#include "analysis/program/process/quote.h"
#include "analysis/program/protocol/adapter.h"
#include "analysis/program/server_file/server.h"
#include "analysis/program/server_file/source.h"

static struct program *programs; /* they stay, because the catalog points into them */
static struct arena lab_texts;   /* they stay with the programs */

static const char *const beside[] = {"/../analysis/program/", "/../share/conclave/program/", NULL};

const char *program_find_library(struct arena *arena, const char *language)
{
    char *folder = program_folder();
    const char *found = NULL;
    for (const char *const *place = beside; folder != NULL && found == NULL && *place != NULL;
         place++) {
        const char *path = arena_format(arena, "%s%s%s", folder, *place, language);
        if (access(path, R_OK) == 0)
            found = path;
    }
    free(folder);
    return found;
}

static const char *where_libraries_are_missing(struct arena *arena)
{
    char *folder = program_folder();
    const char *from = folder != NULL ? folder : "the folder of conclave";
    const char *text = arena_format(arena, "Conclave's libraries are neither in %s%s nor in %s%s",
                                    from, beside[0], from, beside[1]);
    free(folder);
    return text;
}

bool program_print_go_module(struct failure *failure)
{
    struct arena arena = {0};
    const char *path = program_find_library(&arena, "go");
    const char *plain = path != NULL ? source_real_path(&arena, path) : NULL;
    const bool good
        = plain != NULL || failure_set(failure, "%s", where_libraries_are_missing(&arena));
    if (good)
        puts(plain);
    arena_free(&arena);
    return good;
}

static void set_variable(const char *name, const char *value)
{
    if (setenv(name, value, 1) != 0)
        memory_is_out();
}

/* Appends the folder of a helper library to a search path, so that the user's own copy wins. */
static void offer_library(const char *variable, const char *language)
{
    struct arena arena = {0};
    const char *before = getenv(variable), *path = program_find_library(&arena, language);
    if (path != NULL && before != NULL && *before != '\0')
        path = arena_format(&arena, "%s:%s", before, path);
    if (path != NULL)
        set_variable(variable, path);
    arena_free(&arena);
}

static void set_environment(void)
{
    set_variable("PYTHONHASHSEED", "0");
    set_variable("PYTHONUNBUFFERED", "1");
    set_variable("CONCLAVE_PROTOCOL", "1");
    offer_library("PYTHONPATH", "python");
    offer_library("NODE_PATH", "node");
}

static void digest_file(struct digest *digest, const char *path)
{
    char piece[4096];
    struct stat facts;
    if (stat(path, &facts) != 0 || !S_ISREG(facts.st_mode))
        return;
    FILE *file = fopen(path, "rb");
    if (file == NULL) {
        (void) memory_check_error(errno);
        return;
    }
    for (size_t got; (got = fread(piece, 1, sizeof piece, file)) > 0;)
        digest_add(digest, piece, got);
    (void) fclose(file);
}

/* Covers the first line and the files that the command names before any redirection or pipe. We
 * cannot know which other files the program reads. */
static void digest_program(const struct program *p, const struct lab *lab,
                           char text[DIGEST_TEXT_SIZE])
{
    struct digest digest;
    digest_begin(&digest);
    digest_add(&digest, p->first_line.at, p->first_line.length);
    if (lab->digest != NULL)
        digest_add(&digest, lab->digest, strlen(lab->digest));
    if (p->server != NULL) {
        digest_file(&digest, p->server->members.path);
        if (p->server->services.path != NULL)
            digest_file(&digest, p->server->services.path);
        if (p->server->client.path != NULL)
            digest_file(&digest, p->server->client.path);
        if (p->server->setup.path != NULL)
            digest_file(&digest, p->server->setup.path);
        for (uint32_t i = 0; i < p->server->override_count; i++)
            digest_file(&digest, p->server->overrides[i].part.path);
        digest_add(&digest, p->server->source.text, p->server->source.length);
    }
    if (p->file != NULL && !p->is_lab)
        digest_file(&digest, p->file);
    for (const char *at = p->server != NULL || p->file != NULL ? "" : p->command;
         *at != '\0' && *at != '>' && *at != '|';) {
        char word[4096];
        const char *ends = *at == '"' ? "\"" : *at == '\'' ? "'" : " \t";
        at += *ends != ' ';
        const size_t length = strcspn(at, ends);
        (void) snprintf(word, sizeof word, "%.*s", (int) length, at);
        digest_file(&digest, word);
        at += length + (at[length] != '\0');
    }
    digest_end(&digest, text);
}

static bool has_printed_first_line(const struct child *c)
{
    const char *printed = c->printed.length > 0 ? c->printed.at : "";
    return c->answer.length == 0 && strstr(printed, "\"protocol\"") != NULL;
}

static void explain(const struct program *p, const struct child *c, const struct failure *cause,
                    struct failure *failure)
{
    if (!cause->user) {
        (void) failure_set(failure, "%s", failure_text(cause));
        return;
    }
    struct arena arena = {0};
    struct builder b;
    FILE *out = builder_open(&b, &arena);
    fprintf(out, "`%s` did not introduce itself: the program %s\n", p->command,
            failure_text(cause));
    quote_child(out, c, (struct json_span){0});
    fputs(p->is_lab ? "  See fuzz.md for what a lab must keep of the course's code."
                    : "  A program begins with one line of JSON on file descriptor 3; "
                      "conclave.run() writes it.",
          out);
    if (!p->is_lab)
        fputs("\n  Or, " SERVER_NODE_HINT, out);
    if (!p->is_lab && lab_is_meant_by(p->command))
        fputs("\n  For a lab of 6.824 or 6.5840, name the folder that has its raft.go.", out);
    if (has_printed_first_line(c))
        fputs("\n  It seems to answer on standard output. If so, end the command with `>&3`.", out);
    if (program_find_library(&arena, "python") == NULL)
        fprintf(out, "\n  %s.", where_libraries_are_missing(&arena));
    (void) failure_set_user(failure, "%s", builder_close(&b));
    arena_free(&arena);
}

static bool meet(struct program *p, struct failure *failure)
{
    struct failure cause = {0};
    struct child *c
        = p->file != NULL ? child_start_file(p->file, failure) : child_start(p->command, failure);
    if (c == NULL)
        return false;
    if (!child_ask(c, "", 0, p->start_timeout, &cause)
        || !hello_read(&p->hello, &c->answer, &cause)) {
        if (c->answer.length > 0 && strcmp(c->answer.at, SERVER_FIRST_LINE) == 0)
            (void) failure_set_user(
                failure,
                "`%s` is a server. Name it in a server file, and give that file "
                "to --program: see program-servers.md",
                p->command);
        explain(p, c, &cause, failure);
        failure_clear(&cause);
        child_free(c);
        return false;
    }
    p->idle = c;
    bytes_add(&p->first_line, c->answer.at, c->answer.length);
    return true;
}

static bool read_server(struct program *p, const char *draft, struct failure *failure)
{
    p->server = memory_array(1, sizeof *p->server);
    p->first_line.length = 0;
    bytes_add_text(&p->first_line, SERVER_FIRST_LINE);
    return server_read(p->server, p->command, draft, &p->hello, failure);
}

static bool build_lab(struct program *p, struct lab *lab, struct failure *failure)
{
    const char *module = program_find_library(&lab_texts, "go");
    if (module == NULL)
        return failure_set(failure, "%s", where_libraries_are_missing(&lab_texts));
    const bool good = lab_build(lab, &lab_texts, p->command, module, failure);
    p->file = lab->program;
    p->is_lab = true;
    return good;
}

static const char *check_lab(const void *config, unsigned, const char **option)
{
    *option = "fresh_process";
    return ((const struct program_config *) config)->fresh_process
               ? "the nodes of a lab share one process, as under the course's tester"
               : NULL;
}

static bool runs_java(const struct server_part *part)
{
    const char *slash = strrchr(part->path, '/');
    return strcmp(slash != NULL ? slash + 1 : part->path, "java") == 0;
}

static struct plugin_origin origin_of(struct program *p, const struct lab *lab)
{
    adapter_complete(&p->hello);
    if (p->is_lab)
        p->hello.algorithm.check = check_lab;
    struct plugin_origin origin
        = {.algorithm = p->hello.algorithm, .file = p->command, .program = p, .host = hosting_run};
    origin.is_lab = p->is_lab;
    origin.is_server = p->server != NULL;
    for (uint32_t i = 0; origin.is_server && i < p->server->patterns.count; i++)
        origin.logs_quorum |= line_pattern_at(&p->server->patterns, i).kind == LINE_LOST_QUORUM;
    origin.starts_slowly = origin.is_server && runs_java(&p->server->members);
    origin.lists_members = origin.is_server
                           && (strstr(p->server->source.text, "${nodes") != NULL
                               || strstr(p->server->source.text, "${peers") != NULL);
    origin.hides_step_downs
        = origin.is_server && !line_patterns_show_step_down(&p->server->patterns);
    origin.fixed_nodes = origin.is_server ? p->server->nodes : 0;
    digest_program(p, lab, origin.digest);
    return origin;
}

static void fix_size(struct plugin_origin *origin)
{
    struct program *p = origin->program;
    if (p->server == NULL)
        return;
    addressing_fix_size(p->server, &p->hello);
    origin->algorithm = p->hello.algorithm;
    plugin_origin_replace(origin);
}

static struct program *add_program(const char *command, double timeout)
{
    if (programs == NULL)
        set_environment();
    struct program *p = memory_array(1, sizeof *p);
    pthread_mutex_init(&p->lock, NULL);
    p->command = command;
    p->timeout = timeout;
    p->start_timeout = timeout > PROGRAM_TIMEOUT_DEFAULT ? timeout : PROGRAM_TIMEOUT_DEFAULT;
    p->next = programs;
    programs = p;
    return p;
}

static bool add_algorithm(struct program *p, const struct lab *lab, struct failure *failure)
{
    struct plugin_origin origin = origin_of(p, lab);
    if (!plugin_add(&origin, failure))
        return false;
    fix_size(&origin); /* not earlier, because plugin_add() tries three nodes */
    return true;
}

bool program_load_server(const char *path, const char *draft, double timeout,
                         struct failure *failure)
{
    struct program *p = add_program(path, timeout);
    return read_server(p, draft, failure) && add_algorithm(p, &(struct lab){0}, failure);
}

/* It is if the file exists. So is a misspelled name in an existing folder such as `my proj`, which
 * a shell would take apart. */
static bool is_file_name(const char *command)
{
    struct stat facts;
    char folder[4096];
    if (lstat(command, &facts) == 0)
        return true;
    const char *slash = strrchr(command, '/');
    const int length = slash != NULL ? (int) (slash - command) : 0;
    (void) snprintf(folder, sizeof folder, "%.*s", length, command);
    return strpbrk(folder, " \t\n;&|<>()`") != NULL && lstat(folder, &facts) == 0;
}

/* A command can end in .yaml, too, if its last argument does. */
static bool names_server_file(const char *command)
{
    const char *ending = strrchr(command, '.');
    if (ending == NULL || (strcasecmp(ending, ".yaml") != 0 && strcasecmp(ending, ".yml") != 0))
        return false;
    return strpbrk(command, " \t<") == NULL || is_file_name(command);
}

bool program_load(const char *command, double timeout, struct failure *failure)
{
    const bool is_lab = lab_is_named_by(command);
    if (!is_lab && names_server_file(command))
        return program_load_server(command, NULL, timeout, failure);
    struct lab lab = {0};
    struct program *p = add_program(command, timeout);
    if (is_lab && !build_lab(p, &lab, failure))
        return false;
    if (!is_lab && is_file_name(command))
        p->file = command;
    return meet(p, failure) && add_algorithm(p, &lab, failure);
}

bool program_reload(struct failure *failure)
{
    struct program *p = programs;
    p->draft = p->server;
    if (!read_server(p, NULL, failure))
        return false;
    struct plugin_origin origin = origin_of(p, &(struct lab){0});
    fix_size(&origin);
    return true;
}

void programs_forget_unsupported(void)
{
    for (struct program *p = programs; p != NULL; p = p->next)
        p->unsupported_runs = 0;
}

const char *program_only_name(void)
{
    return programs != NULL && programs->next == NULL ? programs->hello.algorithm.name : NULL;
}

const struct server *program_only_server(void)
{
    return programs != NULL && programs->next == NULL ? programs->server : NULL;
}

enum exit_status programs_end(enum exit_status status)
{
    for (struct program *p = programs; p != NULL; p = p->next) {
        while (p->idle != NULL) {
            struct child *c = p->idle;
            p->idle = c->next;
            child_dismiss(c);
            child_free(c);
        }
        mishaps_name_idle_patterns(p);
        if (p->has_differed)
            (void) cli_say("`%s` is not deterministic, so these results may not repeat",
                           p->command);
        else if (p->failed_runs > 1)
            (void) cli_say("%" PRIu64 " runs ended early, because `%s` failed", p->failed_runs,
                           p->command);
        if (p->second_vote.exists)
            (void) cli_say("warning: n%u voted for two candidates in term %" PRIu64
                           ", at %s of a run with seed %" PRIu64
                           ". That can elect two leaders; a vote must be persisted, and kept until "
                           "the term ends",
                           p->second_vote.node + 1u, p->second_vote.term,
                           phrase_time(p->second_vote.at).text, p->second_vote.seed);
        if (p->excused_runs > 0)
            (void) cli_say("`%s` crashed in %s after a broken assumption, such as a wiped disk; "
                           "that is excused",
                           p->command, phrase_counted(p->excused_runs, "run").text);
        if (p->unsupported_runs > 0)
            status = cli_fail(EXIT_MACHINE, "%s of `%s` could not be simulated to the end",
                              phrase_counted(p->unsupported_runs, "run").text, p->command);
        else if (p->has_differed && status == EXIT_WELL)
            status = EXIT_FAILED;
    }
    return status;
}
