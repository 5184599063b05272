#include "analysis/explain/changes/columns.h"

#include <math.h>

#include "analysis/explain/changes/judge.h"
#include "scenarios/language/text/wording.h"

static const struct change_column probe_columns[] = {
    {FIGURE_FAILOVER, PROBE_CRASH, {"failover", "after a crash"}},
    {FIGURE_SPLIT_BRAIN, PROBE_ISOLATION, {LABEL_SPLIT_BRAIN, "if isolated"}},
    {FIGURE_LOST_WRITES, PROBE_ISOLATION, {LABEL_LOST_WRITES, "if isolated"}},
};

bool change_column_is_worse(const struct change_table *t, const struct change_column *c,
                            const struct change_row *row)
{
    if (c->probe == PROBE_COUNT)
        return (row->worse >> c->figure & 1) != 0;
    if (c->probe == PROBE_CRASH)
        return change_slows_failover(t, row);
    return change_fails_isolation(
        t, row, c->figure == FIGURE_SPLIT_BRAIN ? TOPIC_SPLIT_BRAIN : TOPIC_LOST_WRITES);
}

struct change_columns change_columns_of(const struct change_table *t)
{
    struct change_columns all = {.count = 0};
    uint32_t shown
        = 1u << FIGURE_DOWNTIME | 1u << FIGURE_LEADER_CHANGES | 1u << t->problems[0].figure;
    for (unsigned i = 0; i < t->row_count; i++) {
        const struct change_row *row = t->rows[i];
        shown |= row->worse | change_leaves(t, row);
        shown |= 1u << t->problems[__builtin_ctz(row->helped)].figure;
        shown |= (uint32_t) change_leaves_write_outage(t, row) << FIGURE_WRITE_OUTAGE;
    }
    for (unsigned i = 0; i < t->problem_count; i++)
        if (t->problems[i].topic != TOPIC_LEADER_CHANGES)
            shown |= 1u << t->problems[i].figure;
    for (unsigned figure = 0; figure < FIGURE_COUNT; figure++) {
        const char *const *heading = change_metrics[figure].heading;
        if ((shown >> figure & 1) != 0)
            all.list[all.count++]
                = (struct change_column){figure, PROBE_COUNT, {heading[0], heading[1]}};
    }
    for (size_t k = 0; k < sizeof probe_columns / sizeof *probe_columns; k++) {
        bool matters = probe_columns[k].probe == PROBE_CRASH;
        for (unsigned i = 0; i < t->row_count; i++)
            matters |= change_column_is_worse(t, &probe_columns[k], t->rows[i]);
        if (matters)
            all.list[all.count++] = probe_columns[k];
    }
    return all;
}

struct phrase change_column_label(const struct change_table *t, const struct change_column *c)
{
    char text[WORDING_TEXT_MAX];
    const struct phrase label
        = phrase_format("%s%s%s", c->heading[0], *c->heading[0] != '\0' ? " " : "", c->heading[1]);
    return phrase_format("%s", wording_text(text, &t->scenario->wording, label.text));
}

static const struct change_sample *sample_of(const struct change_column *c,
                                             const struct change_row *row)
{
    return c->probe == PROBE_COUNT ? &row->sample : &row->probes[c->probe].sample;
}

double change_column_value(const struct change_column *c, const struct change_row *row)
{
    if (c->probe == PROBE_CRASH)
        return change_probes_failover(row->probes);
    return change_sample_mean(sample_of(c, row), c->figure);
}

struct phrase change_column_text(const struct change_column *c, const struct change_row *row)
{
    const double value = change_column_value(c, row);
    const enum metric_unit unit = change_metrics[c->figure].unit;
    if (!isfinite(value))
        return phrase_format(isnan(value) ? "-" : "unfinished");
    if (unit == UNIT_COUNT)
        return phrase_format(value < 100 ? "%.3g" : "%.0f", value);
    const struct change_sample *sample = sample_of(c, row);
    /* The metric includes handovers, which the summary of `run` does not call split brain. */
    const bool is_handover
        = c->figure == FIGURE_SPLIT_BRAIN && sample->marks[TOPIC_SPLIT_BRAIN] == 0;
    if (is_handover || (unit == UNIT_SECONDS && value == 0))
        return phrase_format("none");
    return phrase_format("%s%s", (sample->lower_bounds >> c->figure & 1) != 0 ? "≥ " : "",
                         phrase_metric(unit, value).text);
}
