/* conclave logs: shows the timeline of real elections. */
#include <unistd.h>

#include "analysis/cli/requests.h"
#include "analysis/operate/logs/command.h"
#include "analysis/operate/logs/read/stamp.h"

static const struct cli_option option_config
    = {"--config", VALUE_LIST, FILE_READ, "FILE",
       "configuration of the cluster, as for `import`; repeatable"};
static const struct cli_option option_year
    = {"--year", VALUE_NUMBER, FILE_NONE, "YEAR", "year in which logs without a year begin"};
static const struct cli_option option_time_zone
    = {"--time-zone", VALUE_TEXT, FILE_NONE, "ZONE",
       "zone of times that name none: +02:00 or Europe/Berlin; default UTC"};

static enum exit_status run(struct cli *cli)
{
    const struct option_value *year = cli_get(cli, &option_year),
                              *nodes = cli_get(cli, &option_nodes);
    if (cli->argument_count == 0 && isatty(STDIN_FILENO))
        return cli_fail(EXIT_USAGE, "name the logs of the members, or - to paste lines");
    if (year->given && (year->number < STAMP_YEAR_MIN || year->number > STAMP_YEAR_MAX))
        return cli_fail(EXIT_USAGE, "--year must be from %d to %d", STAMP_YEAR_MIN, STAMP_YEAR_MAX);
    if (!cli_check_nodes(cli))
        return EXIT_USAGE;
    return logs_run(&(struct logs_request){
        .files = cli->argument_count > 0 ? cli->arguments : &cli->command->implied_argument,
        .file_count = cli->argument_count > 0 ? cli->argument_count : 1,
        .configs = cli_get(cli, &option_config)->texts,
        .config_count = cli_get(cli, &option_config)->count,
        .system = cli_text(cli, &option_system),
        .name = cli_text(cli, &option_name),
        .zone = cli_text(cli, &option_time_zone),
        .year = (int) year->number,
        .nodes = (uint32_t) nodes->number,
        .database = cli_text(cli, &option_db),
        .output = cli_text(cli, &option_output),
        .json = cli_given(cli, &option_json),
        .all = cli_given(cli, &option_all),
        .quiet = cli_given(cli, &option_quiet),
    });
}

const struct command logs_command = {
    .name = "logs",
    .arguments = "[FILE...]",
    .arguments_max = ARGUMENTS_MAX,
    .first_argument = FILE_READ,
    .other_arguments = FILE_READ,
    .implied_argument = "-",
    .writes = OUTPUT_SCENARIO | OUTPUT_HTML | OUTPUT_MARKDOWN,
    .about = "reconstruct leader changes and their causes from logs",
    .details
    = "Reads the logs of the members of etcd, Kubernetes components and operators, Patroni, Redis\n"
      "Sentinel, MongoDB, Consul, Vault, Nomad, ZooKeeper, Kafka or keepalived. FILE is text, "
      "gzip\n"
      "or a folder, also from journalctl, kubectl, stern or Docker, or as CSV or JSON from a log\n"
      "platform; - is standard input. The terminal shows the lines about each cause, and can show\n"
      "secrets. Reports, --json and --db quote only the words that a pattern matches.\n"
      "-o FILE.html writes an HTML report for the postmortem, -o FILE.md the same for a ticket, "
      "and\n"
      "-o FILE.yaml a scenario that tries to reproduce the incident.",
    .example = "conclave logs etcd-*.log -o night.yaml",
    .options = OPTIONS(
        TAKES_AS(option_db, "FILE", "store the timeline in this database, as an observed run"),
        TAKES(option_json), TAKES(option_quiet),
        TAKES_AS(option_all, NULL, "explain every leader change"),
        TAKES_AS(option_output, "FILE", "write a scenario (.yaml) or a report (.html, .md)"),
        TAKES(option_system),
        TAKES_AS(option_name, "NAME", "the lease, instance or master, if the logs have several"),
        TAKES(option_nodes), TAKES(option_config), TAKES(option_year), TAKES(option_time_zone)),
    .run = run,
};
