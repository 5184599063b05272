/* Opens a table: its columns, its reference, and the duration of its runs. */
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

static bool run_once_with(struct advice_table *t, const struct candidate *candidate,
                          struct failure *failure)
{
    struct scenario *s = change_require(t->bench.scenario, &candidate->changes, failure);
    struct batch batch = {s, {1, 1}, 1, cell_run_events(t->bench.budget), .without_hash = true};
    struct first_run x = {&t->bench, t->bench.duration < 0, failure};
    const bool good = s != NULL && batch_run(&batch, note_first_run, &x, failure) && !failure->set;
    scenario_free(s);
    return good;
}

/* If even the reference needs too many events, the scenario is too long, and no setting is to
 * blame. Then only its first part runs. */
static bool find_duration(struct advice_table *t, struct failure *failure)
{
    struct bench *bench = &t->bench;
    bench->duration = -1;
    if (!run_once_with(t, t->present, failure))
        return false;
    if (bench->duration == 0 && !run_once_with(t, t->reference, failure))
        return false;
    if (bench->duration < bench->scenario->duration)
        bench->budget->untried |= 1u << PART_SCENARIO;
    return true;
}

static bool find_reference(struct advice_table *t, struct failure *failure)
{
    const struct value_ranges *l = &t->bench.ranges;
    t->reference = candidate_of_reference(t);
    if (!table_fill(t, t->present, COLUMN_CHECK, DEPTH_SCREEN, failure)
        || !table_fill(t, t->reference, COLUMN_CHECK, DEPTH_SCREEN, failure))
        return false;
    if (t->reference->is_refused)
        t->reference = t->present;
    if (!table_fill(t, t->reference, COLUMN_CRASH, DEPTH_SAMPLE, failure))
        return false;
    const double failover = cell_failover(candidate_cell(t->reference, COLUMN_CRASH));
    const double timeout
        = l->count > 0 ? l->start * l->unit_time : (double) t->reference->pace.timeout;
    const double warm_up = (double) work_warm_up(t->bench.scenario);
    /* The reference shares a bad link or disk, which must not make any failover look usual. */
    const double most = (MUCH * MUCH * timeout + warm_up) / 1e9;
    const bool is_failover = failover <= (FAILOVER_TIMEOUTS_MAX * timeout + warm_up) / 1e9;
    t->bench.usual_failover = fmax(timeout / 1e9, is_failover ? fmin(failover, most) : 0);
    /* Such a recovery is slow, even if the default settings have it. */
    if (!is_failover)
        cell_count_slow(t->reference->cells[COLUMN_CRASH][0], MUCH * t->bench.usual_failover);
    return true;
}

bool table_open(struct advice_table *t, const struct table_request *request,
                struct failure *failure)
{
    const struct scenario *s = request->scenario;
    sim_assert(s->step_count == 0);
    *t = (struct advice_table){.request = *request,
                               .bench = {s, .budget = request->budget, .jobs = request->jobs}};
    t->bench.arena = &t->arena;
    t->bench.symptoms = symptoms_of(s, &request->goals, &t->arena);
    t->choice = t->present = arena_take(&t->arena, sizeof *t->present);
    /* Loops add the count to the list, which C forbids for NULL even with 0. */
    array_make_room(&t->arena, &t->adjustments, 0, sizeof *t->adjustments);
    if (!value_ranges_open(&t->bench.ranges, s, request->limits, request->limit_count, failure))
        return false;
    const struct scenario *whole = request->with_faults != NULL ? request->with_faults : s;
    value_ranges_note_stalls(&t->bench.ranges, whole,
                             whole == s || !scenario_faults_are_invented(whole));
    t->bench.limit = rate_limit_of(t->bench.symptoms.goals.objectives);
    t->column_count = columns_list(t->columns, &t->bench);
    return adjustments_list(t, failure) && find_reference(t, failure) && find_duration(t, failure);
}

void table_close(struct advice_table *t)
{
    for (struct candidate *candidate = t->present; candidate != NULL; candidate = candidate->next)
        for (unsigned column = 0; column < t->column_count; column++)
            for (unsigned fresh = 0; fresh < 2; fresh++)
                if (candidate->cells[column][fresh] != NULL)
                    cell_close(candidate->cells[column][fresh]);
    arena_free(&t->arena);
}
