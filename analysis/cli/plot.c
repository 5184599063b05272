/* conclave plot: draws the runs of a database, or one run of a scenario. */
#include <string.h>

#include "analysis/base/output.h"
#include "analysis/base/phrase.h"
#include "analysis/cli/requests.h"
#include "analysis/plot/command.h"
#include "analysis/plot/input.h"
#include "scenarios/language/diagnostic.h"

static const struct cli_option option_kind
    = {"--kind", VALUE_TEXT, FILE_NONE, "KIND", "default: by the runs; see `conclave list plots`"};
static const struct cli_option option_style
    = {"--style", VALUE_TEXT, FILE_NONE, "STYLE",
       "of a distribution: cdf (default) or tail, for up to 8 variants; box, histogram"};
static const struct cli_option option_csv
    = {"--csv", VALUE_TEXT, FILE_CSV, "FILE",
       "write the data of the plot as CSV, in seconds and fractions of 1"};
static const struct cli_option option_terminal
    = {"--terminal", VALUE_FLAG, FILE_NONE, NULL, "draw in the terminal"};
static const struct cli_option option_y_axis
    = {"--y", VALUE_TEXT, FILE_NONE, "KEY", "metric or varied parameter on the y axis"};
static const struct cli_option option_title
    = {"--title", VALUE_TEXT, FILE_NONE, "TEXT",
       "title; default: the answer, or the scenario's; '' omits it and the line of setup"};
static const struct cli_option option_x_label
    = {"--x-label", VALUE_TEXT, FILE_NONE, "TEXT", "label of the x axis, with its unit"};
static const struct cli_option option_y_label
    = {"--y-label", VALUE_LIST, FILE_NONE, "TEXT", "label of the y axis; repeat it for each panel"};
static const struct cli_option option_x_range = {"--x-range", VALUE_TEXT, FILE_NONE, "A..B",
                                                 "range of the x axis: 3..9, 0s..500ms or 0%..5%"};
static const struct cli_option option_y_range
    = {"--y-range", VALUE_LIST, FILE_NONE, "A..B", "range of the y axis; repeat it for each panel"};
static const struct cli_option option_label = {"--label", VALUE_LIST, FILE_NONE, "VARIANT=TEXT",
                                               "another name for a variant; can be repeated"};
static const struct cli_option option_overlay
    = {"--overlay", VALUE_TEXT, FILE_READ, "FILE", "also draw the points of a CSV file: x,y,label"};
static const struct cli_option option_log
    = {"--log", VALUE_TEXT, FILE_NONE, "AXES", "logarithmic axes: x, y, xy or none"};
static const struct cli_option option_size
    = {"--size", VALUE_TEXT, FILE_NONE, "WxH",
       "800x600 (pixels), 8.5cmx6cm, 3.3inx2in, or only a width"};
static const struct cli_option option_no_notes
    = {"--no-notes", VALUE_FLAG, FILE_NONE, NULL, "omit the line of setup below the title"};

static const char *const styles[] = {[STYLE_BOX] = "box",
                                     [STYLE_HISTOGRAM] = "histogram",
                                     [STYLE_CDF] = "cdf",
                                     [STYLE_TAIL] = "tail"};

static enum exit_status unknown_kind(const char *name)
{
    for (size_t i = 0; i < sizeof styles / sizeof *styles; i++)
        if (strcmp(name, styles[i]) == 0)
            return cli_fail(EXIT_USAGE,
                            "unknown plot kind `%s`; use --kind distribution --style %s, or see "
                            "`conclave list plots`",
                            name, name);
    const char *names[32] = {};
    unsigned count = 0;
    while (count < 32 && plot_kinds[count] != NULL) {
        names[count] = plot_kinds[count]->name;
        count++;
    }
    const char *near = nearest_name(name, strlen(name), names, count);
    return cli_fail(EXIT_USAGE, "unknown plot kind `%s`%s `conclave list plots`", name,
                    phrase_see(near).text);
}

/* Finds the file of the picture (NULL: none) and its format, from --format or the file's ending. */
static enum exit_status choose_format(const struct cli *cli, const char **picture,
                                      struct plot_format *format)
{
    const char *path = cli_text(cli, &option_output);
    const char *named = cli_text(cli, &option_format);
    struct failure failure = {0};
    *picture = NULL;
    if (path == NULL && (cli_given(cli, &option_terminal) || cli_given(cli, &option_csv)))
        return EXIT_WELL;
    if (path == NULL && named == NULL)
        return cli_fail(EXIT_USAGE,
                        "missing output; add -o FILE.svg (or .png, .pdf), --terminal or "
                        "--csv FILE");
    path = *picture = output_choose(path, &failure);
    if (path == NULL)
        return cli_fail_with(&failure);
    const struct plot_format *found = plot_format_find(named != NULL ? named : path);
    if (found != NULL && found->medium != MEDIUM_TERMINAL) {
        const struct plot_format *by_name = plot_format_find(path);
        if (by_name != NULL && by_name != found)
            (void) cli_say("warning: --format writes %s into `%s`", found->name, path);
        *format = *found;
        return EXIT_WELL;
    }
    if (named == NULL && strcmp(path, "-") == 0)
        return cli_fail(EXIT_USAGE, "-o - needs --format svg, png, pdf or gp");
    return cli_fail(EXIT_USAGE,
                    "unknown plot format `%s`; use svg, png or pdf, or gp for a gnuplot program",
                    named != NULL ? named : path);
}

static enum exit_status read_style(const char *name, enum plot_style *style)
{
    for (*style = STYLE_BOX; *style <= STYLE_TAIL; ++*style)
        if (strcmp(name != NULL ? name : "cdf", styles[*style]) == 0)
            return EXIT_WELL;
    return cli_fail(EXIT_USAGE, "--style takes box, histogram, cdf or tail, not `%s`", name);
}

static enum exit_status read_looks(const struct cli *cli, struct plot_request *request,
                                   struct plot_outputs *to)
{
    const char *axes = cli_text(cli, &option_log), *size = cli_text(cli, &option_size);
    struct failure failure = {0};
    request->title = cli_text(cli, &option_title);
    request->x_label = cli_text(cli, &option_x_label);
    request->y_labels = cli_get(cli, &option_y_label)->texts;
    request->y_label_count = cli_get(cli, &option_y_label)->count;
    request->x_range = cli_text(cli, &option_x_range);
    request->y_ranges = cli_get(cli, &option_y_range)->texts;
    request->y_range_count = cli_get(cli, &option_y_range)->count;
    request->labels = cli_get(cli, &option_label)->texts;
    request->label_count = cli_get(cli, &option_label)->count;
    to->omits_setup = cli_given(cli, &option_no_notes);
    if (axes != NULL) {
        const bool both = strcmp(axes, "xy") == 0;
        request->x_log = both || strcmp(axes, "x") == 0 ? LOG_YES : LOG_NO;
        request->y_log = both || strcmp(axes, "y") == 0 ? LOG_YES : LOG_NO;
        if (request->x_log == LOG_NO && request->y_log == LOG_NO && strcmp(axes, "none") != 0)
            return cli_fail(EXIT_USAGE, "--log takes x, y, xy or none, not `%s`", axes);
    }
    if (size != NULL && to->picture == NULL)
        return cli_fail(EXIT_USAGE, "--size needs an image file; add -o FILE.svg (or .png, .pdf)");
    if (size != NULL && !canvas_size_read(size, &to->format.size, &failure))
        return cli_fail_with(&failure);
    request->has_style = cli_given(cli, &option_style);
    return read_style(cli_text(cli, &option_style), &request->style);
}

/* Rejects options that the kind of plot does not use. Users would think that they had an effect. */
static enum exit_status refuse_unused(const struct plot_kind *kind,
                                      const struct plot_request *request)
{
    if (request->metric_count > kind->metrics_max && kind->metrics_max > 0)
        return cli_fail(EXIT_USAGE, "plot kind `%s` takes at most %u --metric", kind->name,
                        kind->metrics_max);
    if (request->metric_count > 0 && kind->metrics_max == 0)
        return cli_fail(EXIT_USAGE, "plot kind `%s` takes no --metric: its metric is fixed",
                        kind->name);
    if ((request->x != NULL && !kind->takes_x) || (request->y != NULL && !kind->takes_y))
        return cli_fail(EXIT_USAGE, "plot kind `%s` takes no --%c", kind->name,
                        request->x != NULL && !kind->takes_x ? 'x' : 'y');
    const bool wrong_x = request->x_log == LOG_YES && !kind->has_scales;
    if (wrong_x || (request->y_log == LOG_YES && !kind->logs_y))
        return cli_fail(EXIT_USAGE, "plot kind `%s` has no logarithmic %c axis; it takes --log %s",
                        kind->name, wrong_x ? 'x' : 'y',
                        kind->has_scales ? "x or none"
                        : kind->logs_y   ? "y or none"
                                         : "none");
    const unsigned panels
        = kind->in_panels && request->metric_count > 1 ? request->metric_count : 1;
    if (request->y_label_count > 0 && request->y_label_count != panels)
        return cli_fail(EXIT_USAGE, panels > 1 ? "give one --y-label for each --metric"
                                               : "give only one --y-label");
    if (request->y_range_count > 0 && request->y_range_count != panels)
        return cli_fail(EXIT_USAGE, panels > 1 ? "give one --y-range for each --metric"
                                               : "give only one --y-range");
    return EXIT_WELL;
}

static enum exit_status refuse_looks(const struct cli *cli, const struct plot_kind *kind,
                                     bool is_scenario)
{
    const struct {
        const struct cli_option *option;
        bool taken;
    } looks[] = {{&option_x_range, kind->has_scales || kind->over_time},
                 {&option_seed, kind->over_time || is_scenario},
                 {&option_y_range, kind->has_scales || kind == plot_find("storm")},
                 {&option_overlay, kind->has_scales},
                 {&option_style, kind->takes_style},
                 {&option_series, kind->takes_series},
                 {&option_interval, kind->has_intervals},
                 {&option_run, !kind->needs_all_runs},
                 {&option_label, kind->names_variants}};
    for (size_t i = 0; i < sizeof looks / sizeof *looks; i++)
        if (cli_given(cli, looks[i].option) && !looks[i].taken)
            return cli_fail(EXIT_USAGE, "plot kind `%s` takes no %s%s", kind->name,
                            looks[i].option->spelling,
                            looks[i].option == &option_style ? "; use --kind distribution" : "");
    return EXIT_WELL;
}

static enum exit_status draw(const struct cli *cli, const char *db, const struct plot_kind *kind,
                             struct plot_request request, const struct plot_outputs *to)
{
    const char *path = cli_text(cli, &option_overlay);
    struct arena arena = {0};
    struct failure failure = {0};
    struct overlay overlay = {0};
    request.overlay = path != NULL ? &overlay : NULL;
    const enum exit_status status = path == NULL || overlay_read(path, &arena, &overlay, &failure)
                                        ? plot_to_files(db, kind, request, to)
                                        : cli_fail_with(&failure);
    arena_free(&arena);
    return status;
}

/* These options are about the panels of metrics, or would mean something else over time. */
static bool asks_for_panels(const struct cli *cli)
{
    const struct cli_option *const options[]
        = {&option_metric,  &option_series, &option_x_axis,  &option_y_axis, &option_interval,
           &option_overlay, &option_log,    &option_y_range, &option_label};
    for (size_t i = 0; i < sizeof options / sizeof options[0]; i++)
        if (cli_given(cli, options[i]))
            return true;
    return false;
}

static const char *choose_kind(const struct cli *cli, const struct plot_input *input)
{
    const uint64_t *seed = cli_number(cli, &option_seed);
    const bool names_run = seed != NULL || input->folder != NULL;
    if (cli_given(cli, &option_kind))
        return cli_text(cli, &option_kind);
    if (cli_given(cli, &option_run))
        return "leadership";
    if (cli_given(cli, &option_style))
        return "distribution";
    /* Scripts read the same CSV from a database, however many runs it has. */
    const bool keeps_overview = asks_for_panels(cli) || cli_given(cli, &option_csv);
    if (names_run ? cli_given(cli, &option_metric) : keeps_overview)
        return "overview";
    const char *kind = plot_kind_over_time(input->db, seed);
    if (kind != NULL)
        return kind;
    return names_run ? "lanes" : "overview";
}

static enum exit_status plot(struct cli *cli, const struct plot_input *input)
{
    const char *name = choose_kind(cli, input);
    const struct plot_kind *kind = plot_find(name);
    struct plot_outputs to
        = {.csv = cli_text(cli, &option_csv), .terminal = cli_given(cli, &option_terminal)};
    if (kind == NULL)
        return unknown_kind(name);
    if (kind->metrics_max > 1) /* the other kinds draw a whole distribution */
        cli_expand_metrics(cli, false);
    enum exit_status status = choose_format(cli, &to.picture, &to.format);
    if (status != EXIT_WELL)
        return status;
    struct view view;
    if (!cli_read_view(cli, NULL, &view))
        return EXIT_USAGE;
    struct plot_request request = {.metrics = cli_get(cli, &option_metric)->texts,
                                   .metric_count = cli_get(cli, &option_metric)->count,
                                   .series = view.series,
                                   .interval = view.interval,
                                   .has_interval = view.has_interval,
                                   .x = view.x,
                                   .y = cli_text(cli, &option_y_axis),
                                   .variants = cli_get(cli, &option_variant)->texts,
                                   .has_seed = cli_given(cli, &option_seed),
                                   .seed = (int64_t) cli_get(cli, &option_seed)->number,
                                   .one_run = cli_given(cli, &option_run),
                                   .run = (int64_t) cli_get(cli, &option_run)->number};
    if (request.one_run && request.variants != NULL)
        return cli_fail(EXIT_USAGE, "--run selects a single run; remove --variant");
    if (request.one_run && request.has_seed)
        return cli_fail(EXIT_USAGE, "--run selects a single run; remove --seed");
    status = read_looks(cli, &request, &to);
    status = status == EXIT_WELL ? refuse_unused(kind, &request) : status;
    status = status == EXIT_WELL ? refuse_looks(cli, kind, input->folder != NULL) : status;
    return status == EXIT_WELL ? draw(cli, input->db, kind, request, &to) : status;
}

static enum exit_status run(struct cli *cli)
{
    struct plot_input input = {.db = cli->arguments[0]};
    enum exit_status status = EXIT_WELL;
    if (!cli_given(cli, &option_run) && plot_input_is_scenario(input.db))
        status = plot_input_run(&input, cli_load_request(cli), cli_list(cli, &option_variant));
    else if (cli_given(cli, &option_set))
        status = cli_fail(EXIT_USAGE, "--set needs a scenario; --variant selects stored runs");
    if (status == EXIT_WELL)
        status = plot(cli, &input);
    plot_input_free(&input);
    return status;
}

const struct command plot_command = {
    .name = "plot",
    .arguments = "DB|SCENARIO",
    .arguments_min = 1,
    .arguments_max = 1,
    .first_argument = FILE_SCENARIO,
    .writes = OUTPUT_PICTURE | OUTPUT_GNUPLOT,
    .about = "plot stored runs, or a run of a scenario, as SVG, PNG or PDF",
    .details
    = "`conclave list plots` shows all kinds. The extension of -o selects the format; -o NAME.gp\n"
      "writes the gnuplot program with its data, for you to edit.\n\n"
      "A scenario, a single stored run or --seed gives a plot over time, --style a distribution,\n"
      "and anything else the overview. The run of a scenario is not stored.\n"
      "A comparison has the answer of `compare` as its title. The caption goes to standard error.\n"
      "--variant, repeatable, selects variants by the names that `conclave compare` prints,\n"
      "or by a part of these names: --variant raft. A scenario needs whole names.\n\n"
      "--size 8.5cm --title '' fits one column of a paper. An axis is logarithmic if its values "
      "are\n"
      "positive and span a wide range. In a heatmap, --log y sets the colour scale.\n"
      "`overview`, `sensitivity`, `messages` and `heatmap` draw a panel for each --metric.\n"
      "The first three have a curve for each value of --series over --x, and up to 16 panels for\n"
      "the other varied keys.\n"
      "`messages` and `election-time` exclude the first election if a run has a re-election.\n\n"
      "--csv writes the values that the plot draws, with the same intervals.\n"
      "--label renames a variant, or one part of its name: --label hirschberg_sinclair=HS.\n"
      "--overlay adds points from a CSV file, such as the results of a paper. Its columns are x, "
      "y,\n"
      "optionally label, and metric if there are several panels. Times and percentages need their\n"
      "units there and in ranges: 150ms, 5%.\n"
      "This command needs gnuplot.",
    .example = "conclave plot storm.db -o overview.svg --csv overview.csv",
    .options = OPTIONS(
        TAKES(option_variant), TAKES(option_output), TAKES(option_kind), TAKES(option_csv),
        TAKES(option_terminal), TAKES(option_metric), TAKES(option_series),
        TAKES_AS(option_x_axis, "KEY", "metric or varied parameter on the x axis"),
        TAKES(option_y_axis),
        TAKES_AS(option_interval, "KIND",
                 "intervals of means: standard (Student's t; default for curves without an "
                 "objective), or conservative as in tables"),
        TAKES(option_title), TAKES(option_x_label), TAKES(option_y_label), TAKES(option_x_range),
        TAKES(option_y_range), TAKES(option_label), TAKES(option_overlay), TAKES(option_log),
        TAKES(option_style), TAKES(option_size), TAKES(option_no_notes), TAKES(option_set),
        TAKES_AS(option_seed, "N", "seed for a plot over time; default: that of the first run"),
        TAKES_AS(option_run, "ID", "draw only this run of the database; short form: DB ID"),
        TAKES_AS(option_format, "FORMAT", "svg, png or pdf; default: by the extension of -o"),
        TAKES_PLUGINS),
    .many_variants = true,
    .run = run,
};
