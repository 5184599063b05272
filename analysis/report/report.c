#include "analysis/report/report.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/json.h"
#include "analysis/base/shell.h"
#include "analysis/plot/colours.h"
#include "analysis/plot/gnuplot.h"
#include "analysis/record/origins.h"
#include "analysis/store/read/events.h"
#include "analysis/store/read/kept_values.h"
#include "analysis/variants/contenders.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/text/ascii.h"
#include "sim/assert.h"

extern const char page_css[], page_js[]; /* page.css and page.js, by the build */

void report_base64(FILE *out, const unsigned char *bytes, size_t size)
{
    static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    flockfile(out); /* once, instead of for each of a million digits */
    for (size_t i = 0; i < size; i += 3) {
        size_t left = size - i;
        uint32_t group = (uint32_t) bytes[i] << 16 | (left > 1 ? (uint32_t) bytes[i + 1] << 8 : 0)
                         | (left > 2 ? (uint32_t) bytes[i + 2] : 0);
        putc_unlocked(digits[group >> 18], out);
        putc_unlocked(digits[group >> 12 & 63], out);
        putc_unlocked(left > 1 ? digits[group >> 6 & 63] : '=', out);
        putc_unlocked(left > 2 ? digits[group & 63] : '=', out);
    }
    funlockfile(out);
}

const char *report_name(const char *variant)
{
    return *variant == '\0' ? "all runs" : variant;
}

const char *report_missing_algorithm(const struct report *r, int64_t id)
{
    for (unsigned i = 0; r->source != NULL && i < r->source->runs.count; i++) {
        const struct plot_run *run = &r->source->runs.runs[i];
        if ((id == 0 || run->id == id) && catalog_find(run->algorithm) == NULL)
            return run->algorithm;
    }
    return NULL;
}

const char *report_text(struct report *r, const char *text)
{
    struct builder b;
    xml_escape(builder_open(&b, &r->arena), text);
    return builder_close(&b);
}

const char *report_variant(struct report *r, uint32_t group)
{
    return report_text(r, report_name(r->groups.groups[group].name));
}

void report_prose(FILE *out, const char *line, size_t length)
{
    bool code = false;
    for (const char *tick; (tick = memchr(line, '`', length)) != NULL; line = tick + 1) {
        const size_t before = (size_t) (tick - line);
        if (!code && memchr(tick + 1, '`', length - before - 1) == NULL)
            break;
        xml_escape_part(out, line, before);
        fputs(code ? "</code>" : "<code>", out);
        code = !code;
        length -= before + 1;
    }
    xml_escape_part(out, line, length);
}

void report_element(FILE *out, const char *before, const char *text, const char *after)
{
    fputs(before, out);
    report_prose(out, text, strlen(text));
    fputs(after, out);
}

void report_section(struct report *r, const char *title, bool is_open)
{
    fprintf(r->out, "<details class=\"folded\"%s><summary><h2>%s</h2></summary>\n",
            is_open ? " open" : "", title);
}

/* Writes "conclave COMMAND DB". */
static void begin_command(struct report *r, FILE *out, const char *command)
{
    struct builder b;
    FILE *words = builder_open(&b, &r->arena);
    shell_put_path(words, r->path);
    plugin_put_options(words, NULL);
    fprintf(out, "<code>conclave %s%s", command, report_text(r, builder_close(&b)));
}

void report_repeat(struct report *r, FILE *out, const char *command, int64_t id, const char *bound)
{
    int64_t election = 0;
    if (bound != NULL && !select_worst_election(r->database, id, bound, &election, r->failure))
        return;
    begin_command(r, out, command);
    fprintf(out, strcmp(command, "replay") == 0 ? " %" PRId64 : " --run %" PRId64, id);
    if (election > 0)
        fprintf(out, " --election %" PRId64, election);
    fputs(strcmp(command, "timeline") == 0 ? " -o run.svg</code>" : "</code>", out);
}

#define ENTRIES_SHOWN 4u

bool report_entry(FILE *out, uint32_t index, uint32_t count)
{
    sim_assert(index < count);
    if (index == ENTRIES_SHOWN && count > ENTRIES_SHOWN + 1)
        fprintf(out, "<details><summary>%" PRIu32 " more variants</summary>", count - index);
    return index < REPORT_VARIANTS_MAX;
}

void report_entries_end(FILE *out, uint32_t count)
{
    if (count > REPORT_VARIANTS_MAX)
        fprintf(out, "<p>… and %" PRIu32 " others</p>", count - REPORT_VARIANTS_MAX);
    if (count > ENTRIES_SHOWN + 1)
        fputs("</details>", out);
}

static int by_seed(const void *seed, const void *run)
{
    const uint64_t a = *(const uint64_t *) seed, b = ((const struct scores *) run)->seed;
    return (a > b) - (a < b);
}

/* Reads the times for report_writer_time(). */
static void report_read_writer_times(struct report *r)
{
    struct writer_time *times = arena_array(&r->arena, r->groups.run_count, sizeof *times);
    for (size_t i = 0; i < r->groups.run_count; i++) {
        const struct grouped_run *run = &r->groups.runs[i];
        const struct contender *c = &r->source->contenders.all[run->group];
        const struct scores *found
            = bsearch(&run->seed, c->runs, c->run_count, sizeof *c->runs, by_seed);
        times[i].run = run->id;
        if (found != NULL) {
            times[i].seconds = found->of[SCORE_SPLIT_BRAIN];
            times[i].late_writes = found->of[SCORE_LATE_WRITES];
        }
    }
    r->writer_times = times;
    r->writer_time_count = r->groups.run_count;
}

static int by_run(const void *run, const void *time)
{
    const int64_t a = *(const int64_t *) run, b = ((const struct writer_time *) time)->run;
    return (a > b) - (a < b);
}

double report_writer_time(const struct report *r, int64_t run)
{
    const struct writer_time *found
        = bsearch(&run, r->writer_times, r->writer_time_count, sizeof *found, by_run);
    return found == NULL ? 0 : found->seconds;
}

double report_lone_late_writes(const struct report *r, int64_t run)
{
    const struct writer_time *found
        = bsearch(&run, r->writer_times, r->writer_time_count, sizeof *found, by_run);
    return found == NULL || found->seconds > 0 ? 0 : found->late_writes;
}

static bool write_head(struct report *r)
{
    if (!groups_read(r->database, NULL, &r->groups, r->failure)
        || !select_overview(r->database, &r->overview, r->failure))
        return false;
    if (r->groups.run_count == 0)
        return failure_set_user(r->failure, "%s: holds no runs", r->path);
    fputs("<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
          "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
          "<meta name=\"color-scheme\" content=\"light dark\">\n<title>",
          r->out);
    xml_escape(r->out, r->groups.titles.count > 0 ? r->groups.titles.texts[0].text : "");
    fputs(r->overview.scenarios > 1 ? " and others" : "", r->out);
    fputs(" — Conclave</title>\n<style>\n", r->out);
    colours_write_css(r->out);
    fprintf(r->out, "%s</style>\n</head>\n<body>\n<main>\n", page_css);
    return true;
}

/* ---- The only section about runs from logs --------------------------------------------------- */

/* The text of an observed run is its timeline, whose first line is the answer. */
static bool write_timeline(struct report *r, int64_t id, const char *timeline, const char *heading)
{
    const size_t length = strcspn(timeline, "\n");
    fprintf(r->out, "<section>\n<%s>", heading);
    xml_escape_part(r->out, timeline, length);
    fprintf(r->out, "</%s>\n<p>This run was reconstructed from real logs.</p>\n", heading);
    const bool good = report_plot(r, "leadership", "The leaders over time", id)
                      && report_plot(r, "storm", "The elections over time", id);
    fputs("<pre class=\"table\" tabindex=\"0\">", r->out);
    xml_escape(r->out, timeline + length + strspn(timeline + length, "\n"));
    fputs("</pre>\n</section>\n", r->out);
    return good;
}

/* Up to 0.14.0, a stored timeline quoted whole lines of the logs, each behind this mark. They can
 * have secrets, and a report is meant to be shared. */
#define WHOLE_LINE_MARK "      > "

static const char *without_whole_lines(struct arena *arena, const char *timeline)
{
    char *kept = arena_take(arena, strlen(timeline) + 1), *end = kept;
    for (const char *line = timeline, *next; *line != '\0'; line = next) {
        next = line_after(line);
        if (starts_with(line, WHOLE_LINE_MARK))
            continue;
        memcpy(end, line, (size_t) (next - line));
        end += next - line;
    }
    return kept;
}

static bool report_observed(struct report *r)
{
    struct listed_run run;
    struct selection runs = select_runs(r->database, &run, r->failure);
    bool good = true;
    for (unsigned i = 0; good && selection_next(&runs); i++) {
        struct run_contents contents;
        struct selection one = select_contents(r->database, run.id, &contents, r->failure);
        good = !selection_next(&one)
               || write_timeline(r, run.id, without_whole_lines(&r->arena, contents.scenario_text),
                                 i == 0 ? "h1" : "h2");
        good = selection_close(&one) && good;
    }
    return selection_close(&runs) && good;
}

/* ---- Many variants --------------------------------------------------------------------------- */

struct few { /* the variants that the page shows */
    struct run_groups groups;
    struct plot_source source;
    struct problems *problems;
};

/* Reads the variants that report_judge() has chosen. */
static bool read_few(struct report *r, struct few *few)
{
    if (r->shown == NULL)
        return true;
    const char **names = arena_array(&r->arena, (size_t) r->groups.count + 1, sizeof *names);
    for (uint32_t i = 0, count = 0; i < r->groups.count; i++)
        if (r->shown[i])
            names[count++] = r->groups.groups[i].name;
    if (!groups_read(r->database, names, &few->groups, r->failure))
        return false;
    few->problems = arena_array(&r->arena, few->groups.count, sizeof *few->problems);
    if (!plot_source_read(r->database, &few->groups, false, &few->source, r->failure))
        return false;
    for (uint32_t i = 0; i < few->groups.count; i++)
        few->problems[i] = few->source.contenders.all[i].problems;
    few->source.whole = &r->source->runs;
    r->shown_source = &few->source;
    return true;
}

static void write_few_note(struct report *r, const struct few *few)
{
    if (r->shown == NULL)
        return;
    fprintf(r->out,
            "<p class=\"note\">To stay readable, this report shows %" PRIu32 " of the %" PRIu32
            " variants: the first one, the best ones of each algorithm, and the one with the worst "
            "run. Expectations "
            "and alerts are those of all variants. This command lists all variants: ",
            few->groups.count, r->groups.count);
    begin_command(r, r->out, "compare");
    fputs("</code></p>\n", r->out);
}

/* Writes a section about the chosen variants, if there are any, and else about all variants. */
static bool write_section(struct report *r, bool (*section)(struct report *), const struct few *few)
{
    const struct run_groups all = r->groups;
    const struct problems *problems = r->problems;
    if (few != NULL && few->groups.count > 0) {
        r->groups = few->groups;
        r->problems = few->problems;
    }
    bool written = section(r) && !r->failure->set;
    r->groups = all;
    r->problems = problems;
    return written;
}

#define FOLD_PARTS_MAX 4u

/* What follows the answer and the expectations. */
static const struct fold {
    const char *title;
    struct {
        bool (*write)(struct report *);
        bool of_all; /* says something about all variants, however many there are */
    } parts[FOLD_PARTS_MAX];
} folds[] = {
    {"The worst run",
     {{report_worst_problem, true},
      {report_lanes, true},
      {report_worst_details, false},
      {report_elections, true}}},
    {"All metrics, and more plots",
     {{report_summaries, true},
      {report_variants, false},
      {report_pictures, false},
      {report_alerts, true}}},
    {"Repeat these runs", {{report_about, true}, {report_origin, false}}},
};

static bool write_fold(struct report *r, const struct fold *fold, const struct few *few)
{
    bool good = true;
    report_section(r, fold->title, false);
    for (size_t i = 0; good && i < FOLD_PARTS_MAX && fold->parts[i].write != NULL; i++)
        good = write_section(r, fold->parts[i].write, fold->parts[i].of_all ? NULL : few);
    fputs("</details>\n", r->out);
    return good;
}

static bool report_simulated(struct report *r)
{
    const struct run_groups all = r->groups; /* write_section() changes those of the report */
    struct plot_source source = {.whole = NULL};
    struct few few = {0};
    r->shown_source = r->source = &source;
    bool good = kept_values_read(r->database, r->failure)
                && plot_source_read(r->database, &all, false, &source, r->failure);
    if (good)
        report_read_writer_times(r);
    good = good && report_judge(r) && read_few(r, &few);
    good = good && report_answer(r) && report_expectations(r);
    if (good)
        write_few_note(r, &few);
    for (size_t i = 0; good && i < sizeof folds / sizeof *folds; i++)
        good = write_fold(r, &folds[i], &few);
    good = good && report_player(r);
    r->shown_source = r->source = NULL;
    plot_source_free(&few.source);
    plot_source_free(&source);
    groups_free(&few.groups);
    return good;
}

bool report_write(struct report *r)
{
    const bool observed = database_is_observed(r->database);
    r->gnuplot = gnuplot_create();
    bool good = write_head(r) && (observed ? report_observed(r) : report_simulated(r));
    good = gnuplot_destroy(r->gnuplot, r->failure) && good;
    r->gnuplot = NULL;
    arena_free(&r->arena);
    if (!good || r->failure->set)
        return false;
    fprintf(r->out, "</main>\n<script>\n%s</script>\n</body>\n</html>\n", page_js);
    return true;
}
