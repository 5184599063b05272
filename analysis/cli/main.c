/* The program `conclave`: runs one command and exits with its status. */
#include <string.h>

#include "analysis/base/claims.h"
#include "analysis/base/interrupt.h"
#include "analysis/base/memory.h"
#include "analysis/base/output.h"
#include "analysis/base/program_path.h"
#include "analysis/base/text.h"
#include "analysis/cli/command.h"
#include "analysis/cli/hooks.h"
#include "analysis/cli/requests.h"
#include "analysis/parts.h"
#include "analysis/plugin/plugin.h"
#include "analysis/runner/load_added.h"
#include "analysis/runner/warnings.h"
#include "scenarios/language/expression/rates.h"
#include "scenarios/language/warnings/metric_names.h"

/* Two commands also have the form of an option. */
static char *spelled_out(char *word)
{
    static char help[] = "help", version[] = "version";
    if (strcmp(word, "--help") == 0 || strcmp(word, "-h") == 0)
        return help;
    if (strcmp(word, "--version") == 0 || strcmp(word, "-V") == 0)
        return version;
    return word;
}

static enum exit_status load_plugins(const struct cli *cli)
{
    const struct option_value *files = cli_get(cli, &option_plugin);
    struct failure failure = {0};
    for (unsigned i = 0; i < files->count; i++)
        if (!plugin_load(files->texts[i], &failure))
            return cli_fail_with(&failure);
    if (program_hooks != NULL)
        return program_hooks->load(cli);
    if (cli_given(cli, &option_program) || cli_given(cli, &option_program_timeout))
        return cli_fail(EXIT_USAGE, "--program is " WITHOUT_REAL_CODE);
    return EXIT_WELL;
}

/* A command without --set, such as `describe`, shows a scenario as it is written. */
static void watch_added_code(const struct cli *cli)
{
    const struct command *c = cli->command;
    const char *set = option_set.spelling, *variant = option_variant.spelling;
    if (c->first_argument != FILE_SCENARIO || command_option(c, set, strlen(set)) == NULL)
        return;
    load_added_begin(&(struct added_choice){
        .only_program = program_hooks != NULL ? program_hooks->only_name() : NULL,
        .changes
        = {cli_list(cli, &option_set), cli_list(cli, &option_vary), cli_list(cli, &option_twin)},
        .variants = cli_list(cli, &option_variant),
        .takes_all_variants
        = c->many_variants || command_option(c, variant, strlen(variant)) == NULL});
}

static bool takes_metrics(const struct cli_option *option)
{
    static const char *const arguments[] = {"METRIC", "METRIC ± SHARE", "EXPRESSION", "KEY"};
    for (size_t i = 0; option->argument != NULL && i < sizeof arguments / sizeof *arguments; i++)
        if (strcmp(option->argument, arguments[i]) == 0)
            return true;
    return false;
}

/* The command has accepted the expression, so there is no diagnostic to print. */
static void note_units(const char *text)
{
    struct diagnostics d = {0};
    struct expression *e = expression_parse(text, strlen(text), "", 1, 1, text, strlen(text), &d);
    const char *note = e != NULL ? expression_quotient_note(e) : NULL;
    if (e != NULL && note == NULL)
        note = expression_conversion_note(e);
    if (note != NULL)
        (void) cli_say("note: `%s`: %s", text, note);
    expression_free(e);
    diagnostics_clear(&d);
}

static void note_misleading_metrics(const struct cli *cli)
{
    unsigned given = 0;
    if (cli_given(cli, &option_quiet) || cli_given(cli, &option_json))
        return;
    for (const struct command_option *o = cli->command->options; o->is != NULL; o++) {
        const struct option_value *value = cli_get(cli, o->is);
        const bool is_list = o->is->type == VALUE_LIST;
        if (!value->given || !takes_metrics(o->is))
            continue;
        for (unsigned i = 0; i < (is_list ? value->count : 1); i++) {
            const char *text = is_list ? value->texts[i] : value->text;
            for (const char *note; (note = metric_name_note(text, &given)) != NULL;)
                (void) cli_say("note: %s", note);
            if (strchr(text, '/') != NULL)
                note_units(text);
        }
    }
}

static enum exit_status run(struct cli *cli)
{
    enum exit_status status = cli_check_jobs(cli) ? cli_claim_files(cli) : EXIT_USAGE;
    if (status == EXIT_WELL)
        status = load_plugins(cli);
    if (status != EXIT_WELL)
        return status;
    watch_added_code(cli);
    if (cli_given(cli, &option_strict))
        cli->strict_warnings = arena_take(&cli->arena, sizeof *cli->strict_warnings);
    status = cli->command->run(cli);
    if (status == EXIT_WELL && cli->strict_warnings != NULL && *cli->strict_warnings > 0)
        status = cli_fail(EXIT_FAILED, STRICT_REASON);
    if (status == EXIT_WELL || status == EXIT_FAILED) {
        load_added_end();
        note_misleading_metrics(cli);
    }
    return status;
}

int main(int count, char **arguments)
{
    if (!output_open_standard_descriptors())
        return EXIT_MACHINE;
    memory_watch();
    output_allow_closed_pipes();
    program_called(arguments[0]);
    text_begin();
    parts_register();
    if (count >= 2)
        arguments[1] = spelled_out(arguments[1]);
    struct cli *cli = cli_parse(count, arguments);
    if (cli == NULL) {
        text_end();
        return EXIT_USAGE;
    }
    if (cli->command->has_verdicts)
        text_begin_colours();
    for (int i = 0; i < count; i++)
        text_distrust(arguments[i]);
    enum exit_status status = EXIT_WELL;
    if (cli_given(cli, &option_help))
        command_print_help(cli->command);
    else
        status = run(cli);
    if (program_hooks != NULL)
        status = program_hooks->end(status);
    claims_end();
    cli_free(cli);
    text_end();
    if (!output_flush_stdout() && status != EXIT_USAGE)
        status = cli_fail(EXIT_MACHINE, "standard output: could not write everything");
    interrupt_end();
    return (int) status;
}
