#include "analysis/runner/fault_loop.h"

#include <inttypes.h>

#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "sim/faults/schedule/reactions.h"

static _Thread_local struct reaction_rate rate; /* at the end of this thread's latest run */

void fault_loop_note(const struct world *w)
{
    rate = w != NULL ? reactions_rate(w) : (struct reaction_rate){0};
}

/* Whether the entry has more than 1 % of the faults since this time. */
static bool is_frequent(const struct run_result *r, uint32_t spec, sim_ns since)
{
    uint32_t own = 0, all = 0;
    for (uint32_t i = r->fault_count; i-- > 0 && r->faults[i].begin >= since; all++)
        own += r->faults[i].spec == spec;
    return own > all / 100;
}

bool fault_loop_check(const struct run_record *record, struct failure *failure)
{
    const struct scenario *s = record->scenario;
    const struct run_result *r = &record->result;
    if (r->status != WORLD_OUT_OF_MEMORY || !rate.is_excessive)
        return true;
    struct arena arena = {0};
    struct builder b;
    FILE *out = builder_open(&b, &arena);
    for (uint32_t spec = 0; spec < s->fault_count; spec++) {
        const struct fault_spec *f = &s->faults[spec];
        if (f->when != NULL && (spec == rate.spec || is_frequent(r, spec, rate.since)))
            fprintf(out, "\n    `faults.%" PRIu32 "`: `%s` in line %" PRIu32, spec,
                    fault_kinds[f->kind]->name, f->line);
    }
    const char *names = builder_close(&b);
    failure_set_user(failure,
                     "%s, seed %" PRIu64 ": faults with `when` were triggered %" PRIu64
                     " times within %s, and would exceed the limit of %u in a run:%s\n"
                     "  A fault may cause the action that it waits for. Choose another action, "
                     "or a lower `chance`.",
                     s->title, r->seed, rate.count, phrase_time(r->ended_at - rate.since).text,
                     REACTIONS_MAX, names);
    arena_free(&arena);
    return false;
}
