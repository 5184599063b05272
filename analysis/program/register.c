#include "analysis/program/register.h"

#include <string.h>

#include "analysis/cli/hooks.h"
#include "analysis/patterns/topic.h"
#include "analysis/program/foreign/register.h"
#include "analysis/program/learn/learn.h"
#include "analysis/program/load.h"
#include "analysis/program/server_file/shipped.h"
#include "scenarios/language/text/units.h"

static enum exit_status load_programs(const struct cli *cli)
{
    const struct option_value *programs = cli_get(cli, &option_program),
                              *limit = cli_get(cli, &option_program_timeout);
    struct failure failure = {0};
    sim_ns timeout = (sim_ns) PROGRAM_TIMEOUT_DEFAULT * SECOND;
    const char *why = NULL;
    const struct option_value *nodes = cli_get(cli, &option_node);
    if (nodes->given && (programs->given || cli_given(cli, &option_plugin)))
        return cli_fail(EXIT_USAGE, "--node cannot be combined with --program or --plugin");
    if (!nodes->given && cli_given(cli, &option_server_file))
        return cli_fail(EXIT_USAGE,
                        "--server-file needs --node; to test a server file, give it to --program");
    const struct option_value *leads = cli_get(cli, &option_leads),
                              *steps_down = cli_get(cli, &option_steps_down);
    if (!nodes->given && (leads->given || steps_down->given))
        return cli_fail(EXIT_USAGE, "%s needs --node; a server file has its lines under `logs`",
                        leads->given ? "--leads" : "--steps-down");
    if (limit->given && !programs->given && !nodes->given)
        return cli_fail(EXIT_USAGE, "--program-timeout needs --program");
    if (limit->given
        && (!read_duration(limit->text, strlen(limit->text), &timeout, &why) || timeout <= 0))
        return cli_fail(EXIT_USAGE,
                        "--program-timeout needs a duration above 0, such as 30s, not `%s`",
                        limit->text);
    if (nodes->given)
        return learn_server(
            &(struct learn_request){.commands = nodes->texts,
                                    .command_count = nodes->count,
                                    .leads = {leads->texts, leads->count},
                                    .steps_down = {steps_down->texts, steps_down->count},
                                    .timeout_text = limit->given ? limit->text : NULL,
                                    .file = cli_text(cli, &option_server_file),
                                    .timeout = (double) timeout / 1e9,
                                    .json = cli_given(cli, &option_json),
                                    .quiet = cli_given(cli, &option_quiet)});
    for (unsigned i = 0; i < programs->count; i++)
        if (!program_load(programs->texts[i], (double) timeout / 1e9, &failure))
            return cli_fail_with(&failure);
    return EXIT_WELL;
}

void program_register(void)
{
    static const struct program_hooks hooks = {
        .load = load_programs,
        .only_name = program_only_name,
        .end = programs_end,
        .forget_unsupported = programs_forget_unsupported,
        .print_go_module = program_print_go_module,
    };
    program_hooks = &hooks;
    list_find_servers_with(shipped_servers);
    file_topic_register(&log_patterns_topic);
    foreign_register();
}
