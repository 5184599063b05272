#include "analysis/explain/changes/sample.h"

#include <math.h>

#include "analysis/base/builder.h"
#include "sim/steps/step.h"

#define HITS_PER_MISS 4 /* a recurring fault may sometimes come between two leaders */

#define FIGURE_ROW(name, metric, unit, top, bottom) {metric, unit, {top, bottom}},
const struct change_metric change_metrics[FIGURE_COUNT] = {FIGURES(FIGURE_ROW)};
#undef FIGURE_ROW

static unsigned count_missed_faults(const struct run_result *r)
{
    unsigned count = 0;
    for (uint32_t i = 0; i < r->miss_count; i++) {
        const struct miss_row *m = &r->misses[i];
        const bool lacked_target = m->reason <= MISS_STARTING && m->reason != MISS_IGNORED;
        count += lacked_target && (uint64_t) m->missed * HITS_PER_MISS > m->hit;
    }
    return count;
}

bool change_sample_add(struct change_sample *sample, const struct run_record *record,
                       const struct change_setup *setup)
{
    /* A prognosis can cost more than the whole table, so no row has one. */
    struct run_record run = *record;
    run.prognosis = PROGNOSIS_UNKNOWN;
    struct arena arena = {0};
    const struct problems problems = problems_of(&run, 0);
    const struct problem_sums sums = problem_sums_with_timeout(&run, &problems, setup->timeout);
    const struct problem_table table
        = problem_table_of(&arena, &run.scenario->wording, &problems, &sums);
    for (unsigned i = 0; i < table.problem_count; i++)
        sample->marks[table.rows[i].topic]++;
    /* A longer timeout can also join rounds to a storm, which `run` would show. */
    sample->marks[TOPIC_STORMS] += sums.storms.runs == 0 && run.result.storm_count > 0;
    for (unsigned i = 0; i < FIGURE_COUNT; i++) {
        const struct metric_value *value = metric_of_run(&run.result, change_metrics[i].name);
        sample->measured[i] += value->defined;
        sample->nonzero[i] += value->defined && value->lo > 0;
        sample->sums[i] += value->defined ? value->lo : 0;
    }
    if (metric_is_open(metric_of_run(&run.result, "downtime.max")))
        sample->lower_bounds |= 1u << FIGURE_DOWNTIME | 1u << FIGURE_LONGEST_OUTAGE;
    if (sums.write_outage_is_open)
        sample->lower_bounds |= 1u << FIGURE_WRITE_OUTAGE;
    sample->leader = named_leader_before(&run.result, setup->named.at);
    sample->named_leads += sample->leader == setup->named.node;
    for (uint32_t i = 0; i < scenario_expect_count(run.scenario) && i < 64; i++)
        if (!run.scenario->expectations[i].sometimes && run.expectations[i].truth != TRUTH_TRUE)
            sample->failed |= UINT64_C(1) << i;
    sample->runs++;
    sample->events += run.result.events + SETUP_EVENTS;
    sample->missed_faults += count_missed_faults(&run.result);
    sample->ends_down += problems_end_in_outage(&run);
    problems_add(&sample->problems, &problems);
    problem_sums_add(&sample->summary, &sums);
    const bool good = arena_check(&arena, setup->failure);
    arena_free(&arena);
    return good;
}

struct extension {
    struct change_sample *sample;
    const struct change_setup *setup;
};

static bool add_run(void *context, const struct run_record *record)
{
    const struct extension *x = context;
    return record->result.status == WORLD_ENDED && change_sample_add(x->sample, record, x->setup);
}

bool change_sample_extend(struct change_sample *sample, const struct scenario *scenario,
                          unsigned runs, struct change_setup *setup)
{
    if (sample->is_cut || sample->runs >= runs)
        return true;
    struct batch batch = {scenario,
                          {setup->seed + sample->runs, runs - sample->runs},
                          .budget = setup->events,
                          .budget_cuts = true,
                          .without_hash = true,
                          .keeps_draw = true};
    if (setup->events > 0
        && !batch_run(&batch, add_run, &(struct extension){sample, setup}, setup->failure))
        return false;
    const uint64_t spent = batch.events + batch.runs * SETUP_EVENTS;
    setup->events -= spent < setup->events ? spent : setup->events;
    sample->is_cut = sample->runs < runs;
    return true;
}

double change_sample_mean(const struct change_sample *sample, enum change_figure figure)
{
    return sample->measured[figure] > 0 ? sample->sums[figure] / sample->measured[figure]
                                        : (double) NAN;
}

double change_sample_cost(const struct change_sample *sample, enum change_figure figure)
{
    return figure == FIGURE_AVAILABILITY ? sample->runs - sample->sums[figure]
                                         : sample->sums[figure];
}
