#include "analysis/search/fuzz/exit_test.h"

#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/phrase_node.h"
#include "analysis/search/fuzz/draft.h"
#include "analysis/search/shrink/sketch.h"

#define WATCHED_TIMEOUTS 5

struct exit_test {
    const struct target *target;
    const struct run_record *original;
    struct sketch sketch;
    node_id node; /* or NODE_NONE */
    sim_ns at;
    const char *best; /* in the sketch's arena; or NULL */
};

/* Records do not tell an unexpected exit from any other, but the run's note names node and time. */
static void find_exit(void *context, const struct world *w, const struct record *r)
{
    struct exit_test *e = context;
    const char *note = suspect_exit(e->original);
    const struct phrase who = phrase_format("%s ", phrase_node(world_scenario(w), r->node).text),
                        when = phrase_format(" at %s", phrase_time(r->at).text);
    const bool is_named
        = strncmp(note, who.text, strlen(who.text)) == 0 && strstr(note, when.text) != NULL;
    if (e->node == NODE_NONE && r->detail == CRASH_STOP && is_named) {
        e->node = r->node;
        e->at = r->at;
    }
}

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
    if (good && suspect_exit(&record) != NULL && run_record_failed(&record))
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
    struct exit_test e = {t, record, .node = NODE_NONE};
    const struct observer exits = {&e, UINT64_C(1) << RECORD_CRASHED, find_exit, NULL};
    bool good = run_observed(record, DRAFT_EVENTS_MAX, &exits, failure);
    if (good && e.node < record->scenario->nodes)
        good = (freeze(&e) || failure_set(failure, "out of memory")) && attempt(&e, failure)
               && (e.best == NULL || remove_faults(&e, runs, failure));
    if (e.best != NULL)
        *text = builder_format(arena, "%s", e.best);
    sketch_free(&e.sketch);
    return good;
}
