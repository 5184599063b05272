#include "analysis/plot/caveats.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/compare/answer/answer.h"
#include "analysis/compare/answer/marks.h"
#include "analysis/store/read/metrics.h"
#include "sim/observe/metric_traits.h"

void caveats_add(struct caveats *caveats, const struct plot_run *run)
{
    caveats->runs++;
    caveats->untested += run->untested;
    caveats->never_led += run->never_led;
    caveats->ended_early += run->ended_early;
    caveats->violation |= run->violation;
    caveats->split_brain |= run->split_brain;
    caveats->late_writes |= run->late_writes;
    caveats->double_grants |= run->double_grants;
    caveats->stale_writes |= run->stale_writes;
    caveats->lost_writes |= run->lost_writes;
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

const char *caveats_hazard(struct chart *chart, struct caveats c)
{
    const bool has[FAILURE_MARK_COUNT] = {[FAILURE_VIOLATION] = c.violation,
                                          [FAILURE_SPLIT_BRAIN] = c.split_brain,
                                          [FAILURE_LATE_WRITES] = c.late_writes,
                                          [FAILURE_DOUBLE_GRANTS] = c.double_grants,
                                          [FAILURE_STALE_WRITES] = c.stale_writes,
                                          [FAILURE_LOST_WRITES] = c.lost_writes};
    for (unsigned mark = 0; mark < FAILURE_MARK_COUNT; mark++)
        if (has[mark])
            return chart_words(chart, "%s", mark_words[mark].heading);
    return NULL;
}

static bool objects_to_design(const struct answer *a, uint32_t group)
{
    const struct outcome *o = &a->outcome;
    return o->standings[group].out == OUT_DESIGN
           || (o->no_choice == NO_CHOICE_UNTESTED && o->contests->lack == LACK_GUARD);
}

const char *caveats_with_design_gap(struct chart *chart, const struct plot_runs *runs,
                                    unsigned series, const char *name)
{
    const struct answer *a = runs->answer;
    if (a == NULL || a->is_advice || *name == '\0')
        return name;
    bool objects = false, all_lack_guard = true, all_share_terms = true;
    for (const struct plot_run *run = runs->runs; run < runs->runs + runs->count; run++) {
        if (run->series != series || run->group == GROUP_NONE)
            continue;
        objects |= objects_to_design(a, run->group);
        all_lack_guard &= a->entrants[run->group].needs_guard;
        all_share_terms &= a->entrants[run->group].may_share_terms;
    }
    const bool is_unsafe = caveats_hazard(chart, caveats_of_series(runs, series)) != NULL;
    if (!objects || is_unsafe || (!all_lack_guard && !all_share_terms))
        return name;
    return chart_words(chart, all_lack_guard ? "%s (no fencing)" : "%s (terms not unique)", name);
}

const char *caveats_words(struct chart *chart, struct caveats c)
{
    const char *const all[] = {caveats_hazard(chart, c),
                               c.never_led > 0 ? chart_words(chart, "runs without a leader") : NULL,
                               c.untested > c.never_led ? "not fully tested" : NULL};
    const char *words = "";
    if (caveats_never_led(c))
        return chart_words(chart, "no leader");
    for (size_t i = 0; i < sizeof all / sizeof *all; i++)
        if (all[i] != NULL)
            words = chart_words(chart, "%s%s%s", words, *words != '\0' ? ", " : "", all[i]);
    return words;
}

const char *caveats_doubt(struct chart *chart, struct caveats c)
{
    if (caveats_never_led(c) || (c.untested == 0 && c.never_led == 0))
        return "";
    chart_caution(chart, "†: not fully tested");
    return "†";
}

const char *caveats_bound(struct chart *chart, bool at_least)
{
    if (at_least)
        chart_note(chart, "≥: a lower bound, because a run ended first.");
    return at_least ? "≥" : "";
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
