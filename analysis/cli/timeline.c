/* conclave timeline: shows the events around an election, as a picture or as text. */
#include <string.h>
#include <strings.h>

#include "analysis/cli/requests.h"
#include "analysis/plot/timeline_command.h"

static const struct cli_option option_from
    = {"--from", VALUE_TEXT, FILE_NONE, "TIME", "start of the time window, for example 4.5s"};
static const struct cli_option option_to
    = {"--to", VALUE_TEXT, FILE_NONE, "TIME", "end of the time window"};

static const struct {
    const char *name, *ending;
} formats[TIMELINE_FORMAT_COUNT] = {{"svg", ".svg"},    {"text", ".txt"}, {"perfetto", ".json"},
                                    {"shiviz", ".log"}, {"png", ".png"},  {"pdf", ".pdf"}};

/* The format of --format, else that of the file's ending, else SVG. */
static bool choose_format(const struct cli *cli, enum timeline_format *format)
{
    const char *word = cli_text(cli, &option_format), *path = cli_text(cli, &option_output);
    const char *folder = path == NULL ? NULL : strrchr(path, '/');
    const char *ending = path == NULL ? NULL : strrchr(folder == NULL ? path : folder, '.');
    *format = TIMELINE_SVG;
    for (unsigned i = 0; i < TIMELINE_FORMAT_COUNT; i++)
        if (word != NULL ? strcmp(word, formats[i].name) == 0
                         : ending != NULL && strcasecmp(ending, formats[i].ending) == 0) {
            *format = (enum timeline_format) i;
            return true;
        }
    return word == NULL && ending == NULL;
}

static enum exit_status run(struct cli *cli)
{
    enum timeline_format format;
    if (!choose_format(cli, &format))
        return cli_given(cli, &option_format)
                   ? cli_fail(EXIT_USAGE,
                              "unknown format `%s`; use svg, png, pdf, text, perfetto or shiviz",
                              cli_text(cli, &option_format))
                   : cli_fail(EXIT_USAGE,
                              "%s: unknown file type; use .svg, .png, .pdf, .txt, .json or .log, "
                              "or add --format",
                              cli_text(cli, &option_output));
    if (cli_given(cli, &option_violation) && cli_given(cli, &option_election))
        return cli_fail(EXIT_USAGE, "choose either --violation or --election");
    const struct timeline_request request = {
        .format = format,
        .election = cli_number_or(cli, &option_election, 0),
        .violation = cli_number(cli, &option_violation),
        .load = cli_load_request(cli),
        .from = cli_text(cli, &option_from),
        .to = cli_text(cli, &option_to),
        .output = cli_text(cli, &option_output),
    };
    return timeline_draw(&request);
}

const struct command timeline_command = {
    .name = "timeline",
    .arguments = "SCENARIO|DB",
    .arguments_min = 1,
    .arguments_max = 1,
    .first_argument = FILE_SCENARIO,
    .writes = OUTPUT_PICTURE | OUTPUT_TRACE,
    .about = "draw the messages of one run as a space-time diagram",
    .details
    = "The diagram shows one election (--election N; default: the first after the start) with the\n"
      "events that led to it. If the run has a violation, it shows that instead; --violation N\n"
      "selects one. --from and --to choose another time window.\n"
      "A message is labelled with the vote that it grants or refuses, or with the id that it\n"
      "carries; a program's message with the node that it names, or with its only value. In a\n"
      "browser, hover over a message or a role to see its fields.\n"
      "Failed election rounds and election storms have rows below the time axis.\n"
      "The extension of -o, or --format, selects the format:\n"
      "  svg       .svg   a space-time diagram\n"
      "  png       .png   the same; needs gnuplot\n"
      "  pdf       .pdf   the same; needs gnuplot\n"
      "  text      .txt   one line for each event, for diff and grep\n"
      "  perfetto  .json  a trace for ui.perfetto.dev or chrome://tracing\n"
      "  shiviz    .log   a log with vector clocks for ShiViz\n"
      "With a database, --run N shows a stored run.",
    .example = "conclave timeline quickstart --election 2 -o timeline.svg",
    .options
    = OPTIONS(TAKES(option_seed), TAKES(option_set), TAKES(option_variant), TAKES(option_output),
              TAKES_AS(option_run, "ID", "show this run of the database; short form: DB ID"),
              TAKES_AS(option_format, "FORMAT",
                       "svg, png, pdf, text, perfetto or shiviz; default: by the extension of -o"),
              TAKES(option_from), TAKES(option_to), TAKES(option_violation), TAKES(option_election),
              TAKES_PLUGINS),
    .run = run,
};
