/* conclave init: writes a commented scenario to start from. */
#include <string.h>

#include "analysis/base/output.h"
#include "analysis/base/shell.h"
#include "analysis/base/text.h"
#include "analysis/cli/command.h"

#define DEFAULT_FILE "scenario.yaml"

static const char scenario[]
    = "# A scenario for Conclave. `conclave describe language` lists all keys.\n"
      "scenario: Failover after a leader crash and a partition\n"
      "duration: 3m            # simulated time\n"
      "seed: 1                 # the same seed gives the same run\n"
      "# runs: auto            # for a test in CI: add seeds until the result is decided\n"
      "\n"
      "cluster:\n"
      "  nodes: 5\n"
      "  priorities: shuffled  # each seed draws the ranks of bully\n"
      "\n"
      "algorithm: raft         # see `conclave list algorithms`, and `conclave describe raft`\n"
      "failure_timeout: 5s     # sets the times of raft, bully and lease, so they compare fairly\n"
      "leader_change_cost: 0s  # what a leader change costs your clients, beyond the downtime\n"
      "\n"
      "# Like the lease, these two give up the role when they are isolated.\n"
      "raft: {pre_vote: true, check_quorum: true}\n"
      "bully: {require_majority: true, takeover: false}\n"
      "\n"
      "network:\n"
      "  latency: 1ms..5ms     # one way, uniformly distributed\n"
      "  loss: 0.1%\n"
      "  transport: tcp\n"
      "\n"
      "workload:\n"
      "  guard: fencing        # with every algorithm, tokens reject a stale leader's writes\n"
      "\n"
      "faults:                 # see `conclave list faults`; each seed draws a time from the "
      "range\n"
      "  - {at: 30s..40s, for: 30s, crash: leader}\n"
      "  - {at: 100s..110s, for: 30s, isolate: leader}\n"
      "\n"
      "expect:                 # the run fails if one is false; see `conclave list metrics`\n"
      "  - failover_time.max < 20s\n"
      "  - split_brain == 0\n"
      "  - storms == 0\n";

static enum exit_status create(const char *path)
{
    struct failure failure = {0};
    struct output out;
    if (output_exists(path))
        return cli_fail(EXIT_USAGE, "%s exists already; name a new file: conclave init FILE", path);
    if (!output_open_new(&out, path, OUTPUT_ORIGINAL, &failure)
        || !output_finish_with(&out, scenario, &failure))
        return cli_fail_with(&failure);
    return EXIT_WELL;
}

static void print_next(const char *purpose, const char *command, const char *path,
                       const char *options)
{
    text_printf("%-20sconclave %s", purpose, command);
    shell_put_path(text_out(), path);
    text_line(options);
}

static enum exit_status run(struct cli *cli)
{
    const char *path = cli->argument_count > 0 ? cli->arguments[0] : DEFAULT_FILE;
    if (strcmp(path, "-") == 0) {
        fputs(scenario, stdout);
        return EXIT_WELL;
    }
    const enum exit_status status = create(path);
    if (status != EXIT_WELL)
        return status;
    text_printf("Wrote %s: five Raft nodes, a leader crash and a partition.\n\n", path);
    print_next("Run it:", "run", path, "");
    print_next("Run it 100 times:", "run", path, " --runs 100");
    print_next("Compare algorithms:", "sweep", path, " --vary algorithm=raft,bully,lease");
    return EXIT_WELL;
}

const struct command init_command = {
    .name = "init",
    .arguments = "[FILE]",
    .arguments_max = 1,
    .about = "write a commented scenario to start from",
    .details = "FILE is " DEFAULT_FILE " by default; - is standard output. An existing file is "
               "never replaced. To start from the configuration of a real cluster, use "
               "`conclave import`.",
    .example = "conclave init failover.yaml",
    .options = NO_OPTIONS,
    .run = run,
};
