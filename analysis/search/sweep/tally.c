/* Counts each finished run of a sweep. */

#include "analysis/runner/repeat.h"
#include "analysis/search/sweep/sweep.h"
#include "sim/observe/properties.h"

#define TOLD 10u /* so many runs with a violation are printed at once, with their command */

const char *sweep_repeat(const struct sweep *s, struct arena *arena, unsigned variant,
                         uint64_t seed)
{
    return ledger_repeat(arena, &s->ledgers[variant], s->plan->scenarios[variant], seed,
                         s->request->pool.events_max);
}

static void tell_broken(const struct sweep *s, unsigned variant, const struct run_record *record)
{
    const struct violation_row *row = record->result.violations;
    while (!row->promised)
        row++;
    struct arena arena = {0};
    const char *command = repeat_command(&arena, s->plan->scenarios[variant], record->result.seed);
    progress_end(&s->progress);
    fprintf(stderr, "%s violated: %s\n", property_name(row->property), command);
    arena_free(&arena);
}

void sweep_count(struct sweep *s, unsigned variant, const struct run_record *record)
{
    bool kept = run_record_broken(record) == 0;
    s->done++;
    s->events += record->result.events;
    s->failed_runs += run_record_failed(record);
    s->limited_runs += record->result.status == WORLD_EVENT_LIMIT
                       || record->result.status >= WORLD_PROGRAM_TIMEOUT;
    const struct problems problems = problems_of(record, 0);
    s->unsafe_runs += problems_have(&problems, PROBLEM_SPLIT_BRAIN)
                      || problems_have(&problems, PROBLEM_LOST_WRITES);
    s->excused_runs += record->result.invariants.excused != 0;
    if (!kept && s->broken_runs++ < TOLD)
        tell_broken(s, variant, record);
    if (s->causes != NULL)
        cause_tally_add(&s->causes[variant], record);
    (void) ledger_add(&s->ledgers[variant], record);
}
