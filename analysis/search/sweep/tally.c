/* Counts each finished run of a sweep. */
#include <inttypes.h>

#include "analysis/runner/repeat.h"
#include "analysis/search/sweep/sweep.h"
#include "sim/observe/properties.h"

#define TOLD 10u /* so many runs with a violation are printed at once, with their command */

struct tally *sweep_tally_of(const struct sweep *s, size_t variant, uint32_t i)
{
    return &s->tallies[variant * s->width + i];
}

const char *sweep_repeat(const struct sweep *s, struct arena *arena, unsigned variant,
                         uint64_t seed)
{
    const char *command = repeat_command(arena, s->plan->scenarios[variant], seed);
    if (s->limited_runs == 0 || s->gaps[variant].untested.ended_early == 0)
        return command;
    return arena_format(arena, "%s --max-events %" PRIu64, command, s->request->pool.events_max);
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
    const struct scenario *sc = record->scenario;
    uint64_t seed = record->result.seed;
    bool kept = run_record_broken(record) == 0;
    s->done++;
    s->events += record->result.events;
    s->took[variant] += record->took;
    s->failed_runs += run_record_failed(record);
    s->limited_runs += record->result.status == WORLD_EVENT_LIMIT
                       || record->result.status >= WORLD_PROGRAM_TIMEOUT;
    const struct problems problems = problems_of(record, 0);
    s->unsafe_runs += problems_have(&problems, PROBLEM_SPLIT_BRAIN)
                      || problems_have(&problems, PROBLEM_LOST_WRITES);
    s->excused_runs += record->result.invariants.excused != 0;
    if (!kept && s->broken_runs++ < TOLD)
        tell_broken(s, variant, record);
    tally_add(&s->invariants[variant], kept ? TRUTH_TRUE : TRUTH_FALSE, seed);
    if (s->causes != NULL)
        cause_tally_add(&s->causes[variant], record);
    const struct untested untested = untested_of(record);
    untested_add(&s->gaps[variant].untested, &untested);
    for (uint32_t i = 0; i < sc->expectation_count; i++)
        tally_add_expectation(sweep_tally_of(s, variant, i), record, i);
}
