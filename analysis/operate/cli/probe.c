/* conclave probe: records the stalls of this machine. */
#include "analysis/operate/probe/probe.h"

#include <string.h>

#include "analysis/cli/command.h"
#include "scenarios/language/text/units.h"

static const struct cli_option option_duration = {"--duration", VALUE_TEXT, FILE_NONE, "DURATION",
                                                  "how long to measure; default 10m, at most 365d"};
static const struct cli_option option_dir
    = {"--dir", VALUE_TEXT, FILE_NONE, "DIR",
       "a folder on the disk to measure; default: the current folder"};

#define DAYS_MAX 365

static enum exit_status run(struct cli *cli)
{
    const char *text = cli_text(cli, &option_duration), *folder = cli_text(cli, &option_dir), *why;
    struct probe_request request = {.duration = 10 * MINUTE,
                                    .folder = folder != NULL ? folder : ".",
                                    .output = cli_text(cli, &option_output),
                                    .quiet = cli_given(cli, &option_quiet)};
    if (text != NULL && !read_duration(text, strlen(text), &request.duration, &why))
        return cli_fail(EXIT_USAGE, "--duration: `%s` %s", text, why);
    if (request.duration <= 0)
        return cli_fail(EXIT_USAGE, "--duration must be more than 0s");
    if (request.duration > DAYS_MAX * (24 * HOUR))
        return cli_fail(EXIT_USAGE, "--duration must be at most %dd, not %s", DAYS_MAX, text);
    if (request.output == NULL)
        return cli_fail(EXIT_USAGE, "probe needs a file for the recording: add -o stalls.csv");
    return probe_machine(&request);
}

const struct command probe_command = {
    .name = "probe",
    .arguments = "",
    .writes = OUTPUT_PROBE,
    .about = "record this machine's scheduling and fsync stalls",
    .details
    = "Records each wake-up that is 20 ms late, and each sync that takes 20 ms or more. Run it\n"
      "beside each server, best for a day; `conclave import --stalls` reads the files.\n"
      "It needs no root and no network, and less than 1 % of a core. Five times a second, it\n"
      "syncs 4 KB to one file in --dir, which it removes. Ctrl-C keeps the result.",
    .example = "conclave probe --duration 1s -o stalls.csv",
    .options = OPTIONS(TAKES(option_quiet),
                       TAKES_AS(option_output, "FILE", "write the recording to this CSV file"),
                       TAKES(option_duration), TAKES(option_dir)),
    .run = run,
};
