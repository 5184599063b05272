/* Opens a search: its trials, its reference, and the duration of its runs. */
#include <math.h>

#include "analysis/adviser/candidates.h"
#include "analysis/adviser/rule.h"
#include "analysis/adviser/testbed/work.h"
#include "analysis/adviser/thresholds.h"
#include "analysis/base/array.h"
#include "scenarios/language/read/assumed.h"
#include "sim/assert.h"

struct first_run {
    struct bench *bench;
    bool is_of_present;
    struct failure *failure;
};

static bool note_first_run(void *context, const struct run_record *record)
{
    const struct first_run *x = context;
    struct bench *bench = x->bench;
    /* The longest run that any candidate gets leaves room for one with twice as many heartbeats. */
    if (!run_record_is_complete(record))
        bench->duration
            = x->is_of_present ? 0 : record->result.ended_at / 2 / SECOND * SECOND + SECOND;
    else
        bench->duration = bench->scenario->duration;
    return budget_overdraw(bench->budget, record, x->failure);
}

static bool run_once_with(struct advice_search *search, const struct candidate *candidate,
                          struct failure *failure)
{
    struct scenario *s = change_require(search->bench.scenario, &candidate->changes, failure);
    struct batch batch
        = {s, {1, 1}, 1, result_run_events(search->bench.budget), .without_hash = true};
    struct first_run x = {&search->bench, search->bench.duration < 0, failure};
    const bool good = s != NULL && batch_run(&batch, note_first_run, &x, failure) && !failure->set;
    scenario_free(s);
    return good;
}

/* If even the reference needs too many events, the scenario is too long, and no setting is to
 * blame. Then only its first part runs. */
static bool find_duration(struct advice_search *search, struct failure *failure)
{
    struct bench *bench = &search->bench;
    bench->duration = -1;
    if (!run_once_with(search, search->present, failure))
        return false;
    if (bench->duration == 0 && !run_once_with(search, search->reference, failure))
        return false;
    if (bench->duration < bench->scenario->duration)
        bench->budget->untried |= 1u << PART_SCENARIO;
    return true;
}

static bool find_reference(struct advice_search *search, struct failure *failure)
{
    const struct value_ranges *l = &search->bench.ranges;
    search->reference = candidate_of_reference(search);
    if (!search_fill(search, search->present, TRIAL_CHECK, DEPTH_SCREEN, failure)
        || !search_fill(search, search->reference, TRIAL_CHECK, DEPTH_SCREEN, failure))
        return false;
    if (search->reference->is_refused)
        search->reference = search->present;
    if (!search_fill(search, search->reference, TRIAL_CRASH, DEPTH_SAMPLE, failure))
        return false;
    const double failover = result_failover(candidate_result(search->reference, TRIAL_CRASH));
    const double timeout
        = l->count > 0 ? l->start * l->unit_time : (double) search->reference->pace.timeout;
    const double warm_up = (double) work_warm_up(search->bench.scenario);
    /* The reference shares a bad link or disk, which must not make any failover look usual. */
    const double most = (MUCH * MUCH * timeout + warm_up) / 1e9;
    const bool is_failover = failover <= (FAILOVER_TIMEOUTS_MAX * timeout + warm_up) / 1e9;
    search->bench.usual_failover = fmax(timeout / 1e9, is_failover ? fmin(failover, most) : 0);
    /* Such a recovery is slow, even if the default settings have it. */
    if (!is_failover)
        result_count_slow(search->reference->results[TRIAL_CRASH][0],
                          MUCH * search->bench.usual_failover);
    return true;
}

bool search_open(struct advice_search *search, const struct search_request *request,
                 struct failure *failure)
{
    const struct scenario *s = request->scenario;
    sim_assert(s->step_count == 0);
    *search = (struct advice_search){
        .request = *request, .bench = {s, .budget = request->budget, .jobs = request->jobs}};
    search->bench.arena = &search->arena;
    search->bench.symptoms = symptoms_of(s, &request->goals, &search->arena);
    search->choice = search->present = arena_take(&search->arena, sizeof *search->present);
    /* Loops add the count to the list, which C forbids for NULL even with 0. */
    array_make_room(&search->arena, &search->adjustments, 0, sizeof *search->adjustments);
    if (!value_ranges_open(&search->bench.ranges, s, request->limits, request->limit_count,
                           failure))
        return false;
    const struct scenario *whole = request->with_faults != NULL ? request->with_faults : s;
    value_ranges_note_stalls(&search->bench.ranges, whole,
                             whole == s || !scenario_faults_are_invented(whole));
    search->bench.limit = rate_limit_of(search->bench.symptoms.goals.objectives);
    search->trial_count = trials_list(search->trials, &search->bench);
    return adjustments_list(search, failure) && find_reference(search, failure)
           && find_duration(search, failure);
}

void search_close(struct advice_search *search)
{
    for (struct candidate *candidate = search->present; candidate != NULL;
         candidate = candidate->next)
        for (unsigned trial = 0; trial < search->trial_count; trial++)
            for (unsigned fresh = 0; fresh < 2; fresh++)
                if (candidate->results[trial][fresh] != NULL)
                    result_close(candidate->results[trial][fresh]);
    arena_free(&search->arena);
}
