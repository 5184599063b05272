/* What `tune --db` stores. The experiments of the search differ between settings, so their runs
 * cannot stand side by side. Runs of the whole scenario can, and `replay` and `why` repeat them. */
#include "analysis/operate/tune/tune.h"
#include "analysis/settings/fixes.h"
#include "analysis/store/stored_advice.h"

#define SEEDS 20u

struct storing {
    struct store *store;
    struct failure *failure;
};

static bool keep(void *context, const struct run_record *record)
{
    const struct storing *s = context;
    return store_write(s->store, record, 0, NULL, s->failure);
}

static bool store_candidate(struct tune *t, unsigned index, struct storing *s)
{
    struct advice_search *search = &t->adviser.search;
    const struct candidate *candidate = t->adviser.shown[index].candidate;
    const struct fix_changes changes = tune_changes_of(t, candidate);
    struct scenario *stored
        = change_require(t->adviser.request.search.scenario, &changes, s->failure);
    t->stored[index] = stored;
    if (stored == NULL)
        return false;
    stored->variant = candidate_name(search, candidate);
    struct batch batch
        = {stored, {1, SEEDS}, .jobs = search->request.jobs, .with_candidacies = true};
    return batch_run(&batch, keep, s, s->failure);
}

bool tune_store(struct tune *t, struct store *store, uint64_t *runs, struct failure *failure)
{
    struct advice_search *search = &t->adviser.search;
    struct storing s = {store, failure};
    const struct advice_line *last = &t->lines.all[t->lines.before_grid - 1];
    const char *headline
        = search->verdict == ADVICE_CHANGE
              ? arena_format(&search->arena, "Choose %s", candidate_name(search, t->best))
              : advice_line_words(search, last);
    const bool keeps = search->verdict == ADVICE_KEEP && !t->lines.omits_keep;
    const struct stored_advice advice
        = {t->answer, t->best != NULL ? candidate_name(search, t->best) : NULL,
           keeps ? "Keep the settings" : headline, advice_verdict_keys[search->verdict]};
    /* The first variant is the baseline of a report. */
    bool good = store_begin(store, failure);
    for (unsigned i = 0; i < t->adviser.shown_count && good; i++)
        good = store_candidate(t, i, &s);
    *runs = (uint64_t) t->adviser.shown_count * SEEDS;
    return good && store_commit(store, failure) && store_advice(store, &advice, failure);
}
