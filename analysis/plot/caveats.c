#include "analysis/plot/caveats.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/plot/legend.h"
#include "analysis/record/labels.h"
#include "analysis/store/read/metrics.h"
#include "sim/observe/metric_traits.h"

#define NAMED_MAX 3u    /* series in the legend's entry of hollow symbols */
#define HOLE_SHARE 0.55 /* of the width of a hollow symbol */

void caveats_add(struct caveats *caveats, const struct plot_run *run)
{
    caveats->runs++;
    caveats->untested += run->untested;
    caveats->never_led += run->never_led;
    caveats->ended_early += run->ended_early;
    caveats->storms += run->storms;
    caveats->split_brain |= run->split_brain;
    caveats->late_writes = (caveats->late_writes || run->late_writes) && !caveats->split_brain;
    caveats->lost_writes |= run->lost_writes;
    caveats->unmarked_losses |= run->unmarked_losses;
    caveats->unmeasured_losses |= run->unmeasured_losses;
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

bool caveats_rule_out(struct caveats caveats, const struct metric_info *metric)
{
    const bool needs_workload = metric_stem_is_in(metric->name, "write_outage");
    return caveats.runs > 0 && metric_is_sampled(metric->name)
           && (!needs_workload || caveats.run->has_workload);
}

struct caveats caveats_of_series(const struct plot_runs *runs, unsigned series)
{
    struct caveats caveats = {0};
    for (unsigned i = 0; i < runs->count; i++)
        if (runs->runs[i].series == series)
            caveats_add(&caveats, &runs->runs[i]);
    return caveats;
}

const char *caveats_words(struct chart *chart, struct caveats c)
{
    const struct {
        const char *words;
        bool applies;
    } all[] = {{"runs without a leader", c.never_led > 0},
               {LABEL_STORMS, c.storms > 0},
               {LABEL_SPLIT_BRAIN, c.split_brain},
               {LATE_WRITES_LABEL, c.late_writes},
               {"not fully tested", c.untested > c.never_led}};
    const char *words = "";
    if (caveats_never_led(c))
        return chart_words(chart, "no leader");
    for (size_t i = 0; i < sizeof all / sizeof *all; i++)
        if (all[i].applies)
            words = chart_words(chart, "%s%s%s", words, *words != '\0' ? ", " : "", all[i].words);
    return words;
}

static const char *sign_if(struct chart *chart, bool applies, const char *sign, const char *words)
{
    if (applies)
        chart_caution(chart, chart_words(chart, "%s: %s", sign, words));
    return applies ? sign : "";
}

const char *caveats_signs(struct chart *chart, struct caveats c, bool can_be_hollow)
{
    const bool has_led = !caveats_never_led(c);
    const char *split = sign_if(chart, c.split_brain && !can_be_hollow, "!", LABEL_SPLIT_BRAIN);
    const char *late = sign_if(chart, c.late_writes, "‡", LATE_WRITES_LABEL);
    const char *lost = sign_if(chart, c.lost_writes, "§", LABEL_LOST_WRITES);
    const char *storms = sign_if(chart, c.storms > 0 && has_led, "~", LABEL_STORMS);
    const bool is_untested = has_led && (c.untested > 0 || c.never_led > 0);
    return chart_words(chart, "%s%s%s%s%s", split, late, lost, storms,
                       sign_if(chart, is_untested, "†", "not fully tested"));
}

void caveats_mark(struct chart *chart, struct chart_panel *panel, struct point_marks *marks,
                  struct marked_point point)
{
    const struct caveats *c = &point.caveats;
    const char *bound = caveats_bound(chart, point.is_bound);
    const struct chart_dot signs
        = {point.x, point.y,
           .signs = chart_words(chart, "%s%s", bound, caveats_signs(chart, *c, true))};
    if (*signs.signs != '\0')
        ARRAY_APPEND(&chart->arena, panel->dots, panel->dot_count, signs);
    if (!c->split_brain)
        return;
    marks->split_brain = true;
    if (c->run->series < CHART_LOOKS)
        marks->is_hollow[c->run->series] = true;
    const struct chart_dot hole
        = {point.x, point.y,
           .style = arena_format(&chart->arena,
                                 "linecolor rgb 'white' pointtype hollow(%u) pointsize %.2f * dot",
                                 point.look + 1, HOLE_SHARE * point.size)};
    ARRAY_APPEND(&chart->arena, panel->dots, panel->dot_count, hole);
}

void caveats_count(struct point_marks *marks, struct caveats caveats)
{
    marks->variants += caveats.runs > 0;
    marks->with_unmarked_losses += caveats.unmarked_losses;
    marks->with_unmeasured_losses += caveats.unmeasured_losses && !caveats.unmarked_losses;
    marks->without_leader += caveats.never_led > 0;
}

/* Points can cover each other, and then a hole alone does not show whose it is. */
static const char *hollow_text(struct chart *chart, const struct point_marks *m,
                               const struct plot_runs *runs)
{
    const char *meaning = "hollow: " LABEL_SPLIT_BRAIN;
    const char *text = meaning;
    unsigned count = 0;
    if (runs == NULL || runs->series_count > CHART_LOOKS)
        return meaning;
    for (unsigned i = 0; i < runs->series_count; i++)
        if (m->is_hollow[i])
            text = chart_words(chart, "%s%s %s", text, count++ > 0 ? ";" : " of",
                               names_of_series(chart, runs, i));
    return count <= NAMED_MAX && count < runs->series_count ? text : meaning;
}

void caveats_explain(struct chart *chart, const struct point_marks *m, const struct plot_runs *runs)
{
    if (m->split_brain)
        chart_entry(chart, (struct chart_entry){
                               hollow_text(chart, m, runs),
                               .point = "linecolor rgb grey pointtype outline pointsize dot"});
    if (m->with_unmarked_losses > 0)
        chart_caution(chart,
                      chart_words(chart, "Lost writes in %u of %u variants; not measured in %u",
                                  m->with_unmarked_losses, m->variants, m->with_unmeasured_losses));
    if (m->without_leader > 0)
        chart_note(chart, "Runs without a leader in %u of %u variants.", m->without_leader,
                   m->variants);
}

const char *caveats_bound(struct chart *chart, bool at_least)
{
    return sign_if(chart, at_least, "≥", "a lower bound, because a run ended first");
}

/* "`faults.0`" becomes "fault 1", as in the names of variants. */
static const char *without_keys(struct arena *arena, const char *text)
{
    static const char key[] = "`faults.";
    for (const char *at; (at = strstr(text, key)) != NULL;) {
        char *end;
        const unsigned long index = strtoul(at + strlen(key), &end, 10);
        text = arena_format(arena, "%.*sfault %lu%s", (int) (at - text), text, index + 1,
                            end + (*end == '`'));
    }
    return text;
}

const char *caveats_reasons(struct chart *chart, const struct untested *untested)
{
    /* None of these explains why a chart lacks data. */
    const unsigned unrelated = UNTESTED_OPEN | UNTESTED_TOO_SHORT | UNTESTED_CONFIGURATION;
    const char *lines = untested_words(&chart->arena, untested, UNTESTED_ALL & ~unrelated);
    struct builder b;
    FILE *out = builder_open(&b, &chart->arena);
    for (const char *before = ""; *lines != '\0'; before = ". ") {
        const char *end = lines + strcspn(lines, "\n"), *advice = strstr(lines, ". ");
        const char *stop = advice != NULL && advice < end ? advice : end - 1;
        fprintf(out, "%s%.*s", before, (int) (stop - lines), lines);
        lines = end + (*end == '\n');
    }
    return without_keys(&chart->arena, builder_close(&b));
}
