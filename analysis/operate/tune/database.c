/* What `tune --db` stores. The experiments of the search differ between settings, so their runs
 * cannot stand side by side. Runs of the whole scenario can, and `replay` and `why` repeat them. */
#include "analysis/base/builder.h"
#include "analysis/explain/changes/probes.h"
#include "analysis/operate/tune/answer.h"
#include "analysis/store/stored_advice.h"

#define SEEDS 20u

struct storing {
    struct store *store;
    struct failure *failure;
};

static const char *variant_of(const struct tune *t, const struct tune_candidate *c)
{
    return c == NULL ? NULL : c == t->now ? "now" : tune_name(t, c);
}

static bool keep(void *context, const struct run_record *record)
{
    const struct storing *s = context;
    return store_write(s->store, record, 0, NULL, s->failure);
}

static bool store_row(const struct tune *t, struct tune_candidate *c, struct storing *s)
{
    const struct fix_changes changes = tune_changes_of(t, c);
    const char *variant = variant_of(t, c);
    if (!arena_check(t->request.arena, s->failure))
        return false;
    c->stored = change_apply(t->request.scenario, &changes, t->request.arena);
    if (c->stored == NULL)
        return failure_set(s->failure, "out of memory");
    c->stored->variant = variant;
    struct batch batch = {c->stored, {1, SEEDS}, .jobs = t->request.jobs, .with_candidacies = true};
    return batch_run(&batch, keep, s, s->failure);
}

bool tune_store(struct tune *t, const struct tune_answer *answer, struct store *store,
                uint64_t *runs, struct failure *failure)
{
    struct storing s = {store, failure};
    const struct stored_advice advice = {answer->sentences, variant_of(t, t->best),
                                         answer->headline, fix_verdict_keys[t->verdict]};
    /* The first variant is the baseline of a report. */
    bool good = store_begin(store, failure) && store_row(t, t->now, &s);
    for (unsigned i = 0; i < t->row_count && good; i++)
        good = t->rows[i] == t->now || store_row(t, t->rows[i], &s);
    *runs = (uint64_t) t->row_count * SEEDS;
    if (t->is_over_budget) {
        good = good && (t->best == t->now || store_row(t, t->best, &s));
        *runs = t->best == t->now ? SEEDS : 2 * SEEDS;
    }
    return good && store_commit(store, failure) && store_advice(store, &advice, failure);
}
