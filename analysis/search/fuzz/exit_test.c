#include "analysis/search/fuzz/exit_test.h"

#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/problems/server_notes.h"
#include "analysis/record/phrase_node.h"
#include "analysis/search/fuzz/draft.h"
#include "analysis/search/shrink/sketch.h"

#define WATCHED_TIMEOUTS 5

struct exit_test {
    const struct target *target;
    const struct run_record *original;
    struct sketch sketch;
    node_id node;
    sim_ns at;
    const char *best; /* in the sketch's arena; or NULL */
};

/* Sets `best` if the sketch shows the exit. */
static bool attempt(struct exit_test *e, struct failure *failure)
{
    struct builder b;
    struct reading reading = {0};
    struct run_record record = {0};
    const struct phrase node = phrase_node(e->original->scenario, e->node);
    FILE *out = builder_open(&b, &e->sketch.arena);
    sketch_write(out, &e->sketch);
    fprintf(out, "steps:\n  - {wait: %s}\n  - {check: %s.role != none, for: %s} # it runs\n",
            draft_duration(e->at + MICROSECOND).text, node.text,
            draft_duration(WATCHED_TIMEOUTS * e->target->timeout).text);
    const char *text = builder_close(&b);
    const bool good
        = arena_check(&e->sketch.arena, failure)
          && reading_open_saved(&reading, e->target, text, NULL, failure)
          && run_once(reading.scenario, e->sketch.seed, DRAFT_EVENTS_MAX, NULL, &record, failure);
    if (good && suspect_signature(&record) == suspect_signature(e->original)
        && run_record_failed(&record))
        e->best = text;
    progress_say(e->target->progress, "shrinking: %u faults", sketch_kept_faults(&e->sketch));
    run_record_free(&record);
    reading_close(&reading);
    return good;
}

/* Steps cannot reach into `settle`, so each fault gets the end that it had. */
static bool freeze(struct exit_test *e)
{
    struct sketch *s = &e->sketch;
    if (!sketch_open(s, e->original->scenario, e->original->result.seed, NULL)
        || !sketch_freeze_faults(s, e->original))
        return false;
    sketch_keep(s, "settle", NULL, false);
    sketch_keep(s, "heal", NULL, false);
    s->duration = e->at - e->at % MILLISECOND + (WATCHED_TIMEOUTS + 1) * e->target->timeout;
    while (s->fault_count > 0 && s->faults[s->fault_count - 1].at > e->at)
        s->fault_count--;
    for (struct sketch_fault *f = s->faults; f < s->faults + s->fault_count; f++)
        f->has_for |= f->lasting > 0 && f->at + f->lasting <= e->at;
    return true;
}

static bool remove_faults(struct exit_test *e, uint64_t runs, struct failure *failure)
{
    struct sketch *s = &e->sketch;
    for (uint32_t size = (s->fault_count + 1) / 2; size > 0; size /= 2)
        for (uint32_t first = 0; first + size <= s->fault_count && runs > 0; runs--) {
            struct sketch_copy before;
            const char *best = e->best;
            if (!sketch_remember(s, &before))
                return failure_set(failure, "out of memory");
            s->fault_count -= size;
            memmove(s->faults + first, s->faults + first + size,
                    (s->fault_count - first) * sizeof *s->faults);
            if (!attempt(e, failure))
                return false;
            if (e->best == best) {
                sketch_restore(s, &before);
                first += size;
            }
        }
    return true;
}

bool exit_test_make(const char **text, struct arena *arena, const struct target *t,
                    const struct run_record *record, uint64_t runs, struct failure *failure)
{
    const struct server_notes *notes = record->server_notes;
    struct exit_test e = {t, record, .node = notes->exited_node, .at = notes->exited_at};
    bool good = true;
    if (e.node < record->scenario->nodes)
        good = (freeze(&e) || failure_set(failure, "out of memory")) && attempt(&e, failure)
               && (e.best == NULL || remove_faults(&e, runs, failure));
    if (e.best != NULL)
        *text = builder_format(arena, "%s", e.best);
    sketch_free(&e.sketch);
    return good;
}
