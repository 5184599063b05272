/* The plot `lanes`: what happened when. Each variant has a lane for the same seed. */
#include "analysis/plot/strips.h"

#define LANES_MAX 60u

static void write_csv(const struct strips *s, const struct shown_run *shown, struct spans spans)
{
    static const char *const names[SPAN_KINDS] = {
        [SPAN_FAULT] = "fault",
        [SPAN_STORM] = "storm",
        [SPAN_START] = "start",
        [SPAN_OVERLAP] = "overlap",
        [SPAN_SPLIT] = "split_brain",
        [SPAN_OUTAGE] = "outage",
        [SPAN_STALE_WRITE] = "stale_write",
    };
    EACH_SPAN (span, spans) {
        if (!strips_show(s, span) || span->kind == SPAN_LEADER)
            continue;
        chart_cell(s->chart, (double) shown->run->id);
        chart_cell_text(s->chart, shown->name);
        chart_cell_text(s->chart, names[span->kind]);
        chart_cell(s->chart, span->begin);
        chart_cell(s->chart, span->end);
        chart_cell_text(s->chart, span->kind == SPAN_FAULT ? span->brief : "");
        chart_cell_text(s->chart, span->node != NULL ? span->node : "");
        chart_csv_row_end(s->chart);
    }
}

static bool build(struct database *database, struct plot_runs *runs,
                  const struct plot_request *request, struct chart *chart, struct failure *failure)
{
    struct strips *s = strips_begin(database, runs, request, LANES_MAX, chart, failure);
    if (s == NULL)
        return false;
    chart_csv_block(chart, "run,label,kind,begin,end,fault,nodes", NULL);
    for (const struct shown_run *r = s->runs; r < s->runs + s->run_count; r++) {
        strips_add_faults(s, r->history.faults);
        strips_add_lane(s, &r->history, r->name);
        write_csv(s, r, r->history.faults);
        write_csv(s, r, r->history.lane);
        write_csv(s, r, r->history.storms);
    }
    strips_end(s, NULL);
    return true;
}

const struct plot_kind lanes_plot = {
    .name = "lanes",
    .about = "faults, outages and split brain over time, with a lane for each variant (--seed)",
    .names_variants = true,
    .over_time = true,
    .build = build,
};
