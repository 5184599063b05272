/* conclave import: turns the configuration of a real system into a scenario. */
#include "analysis/operate/import/import.h"

#include "analysis/base/text.h"
#include "analysis/operate/cli/requests.h"

static enum exit_status write(const struct import_result *result, const char *path)
{
    struct failure failure = {0};
    return import_save(result, path != NULL ? path : "-", &failure) ? EXIT_WELL
                                                                    : cli_fail_with(&failure);
}

static enum exit_status run(struct cli *cli)
{
    if (!cli_check_nodes(cli))
        return EXIT_USAGE;
    struct import_request request = cli_import_request(cli);
    request.set = cli_get(cli, &option_set)->texts;
    request.set_count = cli_get(cli, &option_set)->count;
    request.output = cli_text(cli, &option_output);
    struct import_result result;
    enum exit_status status = EXIT_WELL;
    if (import_make(&request, &result)) {
        status = write(&result, request.output);
        if (status == EXIT_WELL && !cli_given(cli, &option_quiet)) {
            fputs(result.summary, text_err());
            diagnostics_print(&result.notes, text_err());
            warning_list_print(&result.warnings, text_err());
        }
    } else {
        status = EXIT_USAGE;
        diagnostics_print(&result.wrong, text_err());
        if (!cli_given(cli, &option_quiet))
            diagnostics_print(&result.notes, text_err());
    }
    import_free(&result);
    return status;
}

const struct command import_command = {
    .name = "import",
    .arguments = "[FILE...]",
    .arguments_max = ARGUMENTS_MAX,
    .first_argument = FILE_READ,
    .other_arguments = FILE_READ,
    .writes = OUTPUT_SCENARIO,
    .about = "convert a system's configuration into a scenario",
    .details
    = "Reads the configuration of a system such as etcd (`conclave list systems`) and writes a\n"
      "scenario with its members, its settings and the faults that such a cluster meets. Comments\n"
      "say where each value comes from. FILE can be a configuration file, a unit file, a manifest\n"
      "of Kubernetes or Docker Compose, a command, or a folder; - is standard input. Several\n"
      "files can configure one member or several. Without -o, the scenario goes to standard\n"
      "output. Passwords and other values that the scenario does not need are never printed.\n"
      "--ping, --metrics and --stalls add what you have measured. A recording outside the\n"
      "scenario's folder is copied beside the scenario. The scenario lists its guesses under\n"
      "`assumed:`. Warnings about the settings are those of `check`.",
    .example = "conclave import /etc/etcd/etcd.conf.yml --ping rtt.txt -o mine.yaml",
    .options
    = OPTIONS(TAKES_AS(option_set, "NAME=VALUE",
                       "a setting of the system, for example sessionTimeoutMs=60000; repeatable"),
              TAKES(option_quiet),
              TAKES_AS(option_output, "FILE", "write the scenario to this YAML file"),
              TAKES(option_system), TAKES(option_name), TAKES(option_nodes), TAKES(option_ping),
              TAKES(option_metrics), TAKES(option_stalls)),
    .run = run,
};
