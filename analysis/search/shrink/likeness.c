#include "analysis/search/shrink/likeness.h"

#include <stdlib.h>

#include "analysis/base/memory.h"
#include "analysis/compare/winner/defect.h"
#include "analysis/explain/blame/reasons.h"
#include "analysis/explain/ranking/ranking.h"

#define EVENTS_MAX UINT64_C(1000000000)

/* ---- The main cause -------------------------------------------------------------------------- */

/* `shrink` replaces random losses by blocked links that lose the same messages. */
static enum root_cause family_of(enum root_cause cause)
{
    return cause == ROOT_PARTITION ? ROOT_LOSS : cause;
}

/* The cause and role of most elections after the start that the goal counts. False: there is no
 * such election, or the run could not be repeated. */
static bool find_cause(const struct run_record *record, const struct goal *goal,
                       struct likeness *found)
{
    const struct run_result *result = &record->result;
    uint32_t counts[ROOT_CAUSE_COUNT][CANDIDATE_ROLE_COUNT] = {0}, most = 0;
    struct failure failure = {0};
    struct reason *reasons = memory_array((size_t) result->election_count + 1, sizeof *reasons);
    const bool good = reasons_find(record, reasons, &failure);
    for (uint32_t i = 1; good && i < result->election_count; i++) {
        const struct reason *r = &reasons[i];
        if (!goal_counts_election(goal, &result->elections[i]))
            continue;
        uint32_t *count = &counts[family_of(r->cause)][r->role];
        if (++*count <= most)
            continue;
        most = *count;
        found->cause = r->cause;
        found->role = r->role;
    }
    free(reasons);
    failure_clear(&failure);
    return most > 0;
}

/* The outage of the problem: the start, or else the longest one after it. False: there is none. */
static bool find_outage(const struct run_result *result, const struct goal *goal,
                        struct likeness *found)
{
    sim_ns longest = -1;
    const bool wants_start = goal_is_about_start(goal);
    for (uint32_t i = 0; i < result->outage_count; i++) {
        const struct outage_row *row = &result->outages[i];
        const bool is_start = i == 0;
        if (is_start != wants_start || row->end - row->begin <= longest)
            continue;
        longest = row->end - row->begin;
        found->outage = row->cause;
        found->outage_ends = !row->open && row->end < result->ended_at;
    }
    return longest >= 0;
}

static bool keeps_outage(const struct likeness *likeness, const struct goal *goal,
                         const struct run_result *result)
{
    struct likeness found = {.has_outage = false};
    return find_outage(result, goal, &found) && found.outage_ends == likeness->outage_ends
           && (likeness->takes_any_outage || found.outage == likeness->outage);
}

/* If several faults are needed together, some of them may only have changed the random timing. */
static void find_fault(const struct run_record *record, const struct goal *goal,
                       struct likeness *found)
{
    struct ranking ranking;
    struct failure failure = {0};
    const bool good
        = goal->expression != NULL && goal_rank_causes(goal, record, &ranking, &failure);
    failure_clear(&failure);
    if (!good)
        return;
    const enum attribution_kind kind = ranking.of[MEASURE_CONDITION].kind;
    const struct ranked_entry *cause = ranking_cause(&ranking, MEASURE_CONDITION);
    found->has_fault
        = (kind == ATTRIBUTION_ONE || kind == ATTRIBUTION_EITHER) && cause->first_fault != NO_FAULT;
    if (!found->has_fault)
        return;
    found->fault = family_of(cause_of_fault(&record->result, cause->first_fault));
    found->takes_any_outage
        = fault_does(&record->result, cause->first_fault, FAULT_DELAYS | FAULT_LOSES);
}

static bool keeps_fault(const struct likeness *likeness, const struct goal *goal,
                        const struct run_record *record)
{
    const struct run_result *r = &record->result;
    bool has_it = false;
    for (uint32_t i = 0; i < r->fault_count; i++)
        has_it
            |= r->faults[i].miss == MISS_NONE && family_of(cause_of_fault(r, i)) == likeness->fault;
    if (!has_it)
        return false;
    struct counterfactuals x = {.record = record};
    const struct run_record *control
        = counterfactual_record(&x, (struct omission){.kind = OMIT_ALL});
    const bool needs_faults = control != NULL && !goal_met(goal, control);
    return counterfactuals_close(&x, NULL) && needs_faults;
}

/* ---- The changes of --twin ------------------------------------------------------------------- */

/* A cluster that no longer works has no problem either. */
static bool still_works(const struct run_record *before, const struct run_record *after)
{
    const struct run_record *records[] = {before, after};
    struct scores scores[2];
    struct contender both[2];
    for (unsigned i = 0; i < 2; i++) {
        both[i] = (struct contender){
            .traits = traits_of(records[i]->scenario), .runs = &scores[i], .run_count = 1};
        scores[i] = scores_of(records[i], &both[i].traits);
    }
    return defect_is_no_worse(&both[0], &both[1]);
}

static bool counterfactual_fixes(const struct likeness *likeness, const struct goal *goal,
                                 const struct run_record *before, uint64_t events_max)
{
    struct diagnostics ignored = {0};
    struct run_record after = {0};
    struct failure failure = {0};
    struct scenario *changed = scenario_changed(before->scenario, likeness->counterfactual,
                                                likeness->counterfactual_count, &ignored);
    const bool has_run
        = changed != NULL
          && run_once(changed, before->result.seed, events_max, NULL, &after, &failure)
          && run_record_is_complete(&after);
    const bool fixes = has_run && !goal_met(goal, &after) && steps_failed(&after.result) == NULL
                       && (goal->kind == GOAL_STEP || still_works(before, &after));
    run_record_free(&after);
    failure_clear(&failure);
    scenario_free(changed);
    diagnostics_clear(&ignored);
    return fixes;
}

/* ---- Both ------------------------------------------------------------------------------------ */

bool likeness_find(struct likeness *likeness, const struct goal *goal,
                   const struct run_record *original, const struct override *counterfactual,
                   unsigned counterfactual_count)
{
    *likeness = (struct likeness){.counterfactual = counterfactual,
                                  .counterfactual_count = counterfactual_count};
    sim_assert(goal_met(goal, original));
    if (counterfactual_count > 0 && !counterfactual_fixes(likeness, goal, original, EVENTS_MAX))
        return false;
    if (!goal_is_about_elections(goal)) {
        find_fault(original, goal, likeness);
        likeness->has_outage
            = goal_is_lasting(goal) && find_outage(&original->result, goal, likeness);
        return true;
    }
    likeness->has_cause = find_cause(original, goal, likeness);
    return true;
}

bool likeness_holds(const struct likeness *likeness, const struct goal *goal,
                    const struct run_record *record, uint64_t events_max)
{
    struct likeness found = {.has_cause = false};
    if (likeness->has_outage && !keeps_outage(likeness, goal, &record->result))
        return false;
    if (likeness->has_fault && !keeps_fault(likeness, goal, record))
        return false;
    if (likeness->counterfactual_count > 0
        && !counterfactual_fixes(likeness, goal, record, events_max))
        return false;
    return !likeness->has_cause
           || (find_cause(record, goal, &found)
               && family_of(found.cause) == family_of(likeness->cause)
               && found.role == likeness->role);
}

unsigned likeness_runs(const struct likeness *likeness)
{
    return (unsigned) likeness->has_cause + likeness->has_fault
           + (likeness->counterfactual_count > 0);
}

void likeness_tell(FILE *out, const struct likeness *likeness)
{
    for (unsigned i = 0; i < likeness->counterfactual_count; i++)
        fprintf(out, "%s%s=%s", i > 0 ? " and " : "The problem disappears with ",
                likeness->counterfactual[i].key, likeness->counterfactual[i].value);
    if (likeness->counterfactual_count > 0)
        fputs(".\n", out);
}
