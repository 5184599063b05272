#include "analysis/plot/fairness.h"

#include "analysis/compare/variants/guards.h"

void fairness_note_guards(struct chart *chart, const struct plot_runs *runs)
{
    const char *guards = guards_words(runs->contenders, runs->groups, &chart->arena);
    if (guards != NULL)
        chart_caution(
            chart, chart_words(chart, "Guard against stale leaders (workload.guard): %s", guards));
    if (guards_hide_late_writes(runs->contenders, runs->groups))
        chart_caution(chart, LATE_WRITES_NOTE);
}

void fairness_note(struct chart *chart, const struct plot_runs *runs)
{
    chart->unfair = handicaps_sentence(&runs->contenders->handicaps, runs->groups, &chart->arena);
}
