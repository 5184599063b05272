#include "analysis/plot/caveats.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/plot/legend.h"
#include "analysis/record/labels.h"

#define NAMED_MAX 3u /* series in the legend's entry of a sign */

void caveats_add(struct caveats *caveats, const struct plot_run *run)
{
    caveats->runs++;
    caveats->untested += run->untested;
    caveats->never_led += run->never_led;
    caveats->ended_early += run->ended_early;
    caveats->storms += run->storms;
    caveats->split_brain |= run->split_brain;
    caveats->simulated += run->ended_early ? 0 : run->duration;
    caveats->run = run;
}

bool caveats_never_led(struct caveats caveats)
{
    return caveats.runs > 0 && caveats.never_led == caveats.runs;
}

const struct plot_run *caveats_complete_run(const struct plot_runs *runs, int64_t id)
{
    const struct plot_run *run = runs_find(runs, id);
    return run == NULL || run->ended_early ? NULL : run;
}

const char *caveats_absence(struct chart *chart, struct caveats caveats, const char *usual)
{
    if (caveats_never_led(caveats))
        return chart_words(chart, "no leader");
    return caveats.runs > 0 && caveats.ended_early == caveats.runs ? "ended early" : usual;
}

struct caveats caveats_of_series(const struct plot_runs *runs, unsigned series)
{
    struct caveats caveats = {0};
    for (unsigned i = 0; i < runs->count; i++)
        if (runs->runs[i].series == series)
            caveats_add(&caveats, &runs->runs[i]);
    return caveats;
}

enum { SIGN_NO_LEADER, SIGN_STORMS, SIGN_SPLIT_BRAIN, SIGN_UNTESTED, SIGNS };

/* From the largest shape to the smallest, so that all stay visible on one point. */
static const struct {
    const char *words, *colour;
    int shape; /* gnuplot's filled one; its outline has the number before */
    double size;
} signs[SIGNS] = {
    [SIGN_NO_LEADER] = {"runs without a leader", "outage", 5, 2.2},
    [SIGN_STORMS] = {LABEL_STORMS, "storm", 13, 3},
    [SIGN_SPLIT_BRAIN] = {LABEL_SPLIT_BRAIN, "split", 7, 2.1},
    [SIGN_UNTESTED] = {"not fully tested", "follower", 5, 1.5},
};

static bool has_sign(struct caveats c, unsigned sign)
{
    const bool has[SIGNS]
        = {c.never_led > 0, c.storms > 0, c.split_brain, c.untested > c.never_led};
    return has[sign];
}

const char *caveats_words(struct chart *chart, struct caveats caveats)
{
    const char *words = "";
    for (unsigned i = 0; i < SIGNS && !caveats_never_led(caveats); i++)
        if (has_sign(caveats, i))
            words = chart_words(chart, "%s%s%s", words, *words != '\0' ? ", " : "", signs[i].words);
    return caveats_never_led(caveats) ? chart_words(chart, "no leader") : words;
}

void caveats_ring(struct chart *chart, struct chart_panel *panel, struct caveats caveats, double x,
                  double y)
{
    for (unsigned i = 0; i < SIGNS; i++) {
        if (!has_sign(caveats, i))
            continue;
        const char *fill = builder_format(
            &chart->arena, "linecolor rgb 0x50000000 + %s_rgb pointtype %d pointsize dot",
            signs[i].colour, signs[i].shape);
        struct chart_dot dot
            = {x, y, chart_words(chart, "%s * %g", fill, signs[i].size), .behind = true};
        (void) ARRAY_APPEND(&chart->arena, panel->dots, panel->dot_count, dot);
        chart_entry(chart, (struct chart_entry){signs[i].words,
                                                .point = chart_words(chart, "%s * 1.6", fill)});
    }
}

void caveats_name_series(struct chart *chart, const struct plot_runs *runs)
{
    for (unsigned sign = 0; sign < SIGNS && runs->series_count > 1; sign++) {
        const char *text = signs[sign].words;
        unsigned count = 0;
        for (unsigned i = 0; i < runs->series_count; i++)
            if (has_sign(caveats_of_series(runs, i), sign) && ++count <= NAMED_MAX)
                text = chart_words(chart, "%s%s %s", text, count > 1 ? ";" : ":",
                                   names_of_series(chart, runs, i));
        for (unsigned i = 0; i < chart->legend_count && count <= NAMED_MAX; i++)
            if (chart->legend[i].text == signs[sign].words && count < runs->series_count)
                chart->legend[i].text = text;
    }
}

const char *caveats_bound(struct chart *chart, bool at_least)
{
    if (at_least)
        chart_remark(chart, "≥: a lower bound, because a run ended first");
    return at_least ? "≥" : "";
}

const char *caveats_reasons(struct chart *chart, const struct untested *untested)
{
    /* Neither of these explains why a chart lacks data. */
    const unsigned unrelated = UNTESTED_OPEN | UNTESTED_CONFIGURATION;
    const char *lines = untested_words(&chart->arena, untested, UNTESTED_ALL & ~unrelated);
    struct builder b;
    FILE *out = builder_open(&b, &chart->arena);
    for (const char *before = ""; *lines != '\0'; before = ". ") {
        const char *end = lines + strcspn(lines, "\n"), *advice = strstr(lines, ". ");
        const char *stop = advice != NULL && advice < end ? advice : end - 1;
        fprintf(out, "%s%.*s", before, (int) (stop - lines), lines);
        lines = end + (*end == '\n');
    }
    return builder_close(&b);
}
