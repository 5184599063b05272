/* Claims the files of a command line, and checks its outputs, by what the command and its options
 * declare. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "analysis/base/claims.h"
#include "analysis/base/output.h"
#include "analysis/cli/command.h"
#include "analysis/runner/load.h"
#include "analysis/store/path.h"
#include "scenarios/language/read/input_cache.h"
#include "scenarios/language/read/inputs.h"
#include "sim/assert.h"

struct claiming {
    const struct command *command;
    struct arena arena;
    struct failure failure;
};

/* The files that the words of a command name, before any redirection or pipe. */
static void claim_words(struct claiming *c, const char *at, const char *option)
{
    while (*at != '\0' && *at != '>' && *at != '|') {
        const char *ends = *at == '"' ? "\"" : *at == '\'' ? "'" : " \t";
        at += *ends != ' ';
        const size_t length = strcspn(at, ends);
        const char *word = arena_format(&c->arena, "%.*s", (int) length, at);
        if (strcmp(word, "-") != 0)
            (void) claims_add(CLAIM_READ, word, option, &c->failure);
        at += length + (at[length] != '\0');
    }
}

/* `option` is NULL for an argument. False after a message. */
static bool claim(struct claiming *c, enum file_use use, const char *text, const char *option)
{
    char *shipped = NULL;
    switch (use) {
    case FILE_NONE:
        break;
    case FILE_READ:
        if (strchr(text, '=') != NULL && access(text, F_OK) != 0)
            text = strchr(text, '=') + 1;
        (void) claims_add(CLAIM_READ, text, option, &c->failure);
        break;
    case FILE_SCENARIO:
        shipped = load_find_shipped(text);
        (void) claims_add(CLAIM_READ, shipped != NULL ? shipped : text, option, &c->failure);
        free(shipped);
        break;
    case FILE_COMMAND:
        if (access(text, F_OK) == 0) /* a name can have blanks */
            (void) claims_add(CLAIM_READ, text, option, &c->failure);
        claim_words(c, text, option);
        break;
    case FILE_WRITTEN:
    case FILE_JUNIT:
    case FILE_TRACE:
    case FILE_CSV:
    case FILE_ALERTS:
    case FILE_PRINTED:
        (void) claims_add(CLAIM_WRITE, use == FILE_PRINTED ? "-" : text, option, &c->failure);
        break;
    case FILE_DATABASE:
        (void) claims_add(CLAIM_DATABASE, text, option, &c->failure);
        break;
    }
    return true;
}

/* Only the reader of a scenario knows the files that the scenario names. */
static const char *claim_for_scenario(const char *path, struct arena *arena)
{
    struct failure failure = {0};
    if (claims_add(CLAIM_READ, path, NULL, &failure))
        return NULL;
    const char *refusal = arena_format(arena, "%s", failure_text(&failure));
    failure_clear(&failure);
    return refusal;
}

/* The kinds of output that the file can become; 0 if it is no output. */
static unsigned kinds_of(const struct command *command, enum file_use use)
{
    switch (use) {
    case FILE_WRITTEN:
        sim_assert(command->writes != 0);
        return command->writes;
    case FILE_JUNIT:
        return OUTPUT_JUNIT;
    case FILE_TRACE:
        return OUTPUT_TRACE;
    case FILE_CSV:
        return OUTPUT_CSV;
    case FILE_ALERTS:
        return OUTPUT_ALERTS;
    case FILE_NONE:
    case FILE_READ:
    case FILE_SCENARIO:
    case FILE_COMMAND:
    case FILE_PRINTED:
    case FILE_DATABASE:
        return 0;
    }
    sim_unreachable();
}

/* Opening an output checks it again, but a refusal must not cost the command's work. */
static bool check_output(struct claiming *c, enum file_use use, const char *text,
                         const char *option)
{
    const unsigned kinds = kinds_of(c->command, use);
    if (use == FILE_DATABASE)
        return path_keeps_results(text, &c->failure);
    return kinds == 0
           || (output_may_replace(text, kinds, option, &c->failure)
               && output_check(text, &c->failure));
}

typedef bool file_visitor(struct claiming *c, enum file_use use, const char *text,
                          const char *option);

static bool visit_files(const struct cli *cli, file_visitor *visit, struct claiming *c)
{
    const struct command *command = cli->command;
    bool good = cli->argument_count > 0 || command->implied_argument == NULL
                || visit(c, command->first_argument, command->implied_argument, NULL);
    for (unsigned i = 0; good && i < cli->argument_count; i++)
        good = visit(c, i == 0 ? command->first_argument : command->other_arguments,
                     cli->arguments[i], NULL);
    for (const struct command_option *o = command->options; o->is != NULL; o++) {
        const struct option_value *value = cli_get(cli, o->is);
        if (value->given && o->is->type != VALUE_LIST)
            good = good && visit(c, o->is->file, value->text, o->is->spelling);
        for (unsigned i = 0; good && i < value->count; i++)
            good = visit(c, o->is->file, value->texts[i], o->is->spelling);
    }
    return good && !c->failure.set;
}

enum exit_status cli_claim_files(const struct cli *cli)
{
    struct claiming c = {.command = cli->command};
    const bool good = visit_files(cli, claim, &c) && visit_files(cli, check_output, &c);
    arena_free(&c.arena);
    inputs_watch(claim_for_scenario);
    input_cache_enable();
    return c.failure.set ? cli_fail_with(&c.failure) : good ? EXIT_WELL : EXIT_MACHINE;
}
