/* Chooses the file that takes a sweep's runs. With --replace, the new runs first go into a database
 * of their own beside the user's. When they are complete, one transaction puts them in the place of
 * the old runs. So a sweep that ends early, for whatever reason, deletes nothing. */
#include <inttypes.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/claims.h"
#include "analysis/base/interrupt.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/search/sweep/sweep.h"
#include "analysis/store/path.h"
#include "analysis/store/planned_variants.h"

/* Prepares to add runs to s->store. */
static bool go_on(struct sweep *s, bool resume, uint64_t *first)
{
    if (!store_resume(s->store, &s->scope, resume, first, &s->failure))
        return false;
    s->offset = store_offset(s->store);
    return (*first == 0 && s->offset == 0) || sweep_recall(s);
}

/* Whether the same command with --resume would be accepted. Failures show again afterwards. */
static bool could_resume(struct sweep *s)
{
    uint64_t first;
    const bool could = s->until == NULL && go_on(s, true, &first);
    failure_clear(&s->failure);
    sweep_recall_forget(s);
    return could;
}

/* With --replace --resume and no waiting runs, the database itself may hold the first runs of this
 * sweep: it was new, or the replacement is over. False without a failure: it holds other runs. */
static bool try_to_go_on(struct sweep *s, uint64_t *first)
{
    bool has_old_runs;
    if (go_on(s, true, first) && *first > 0
        && store_has_kept(s->store, &s->scope, &has_old_runs, &s->failure) && !has_old_runs)
        return true;
    if (s->failure.user)
        failure_clear(&s->failure);
    sweep_recall_forget(s);
    *first = 0;
    return false;
}

/* Opens it before it removes it, because only a database of Conclave may go. */
static bool remove_new_runs(struct sweep *s, const char *path)
{
    struct store *left = store_open_alone(path, &s->failure);
    return left != NULL && store_remove(left, &s->failure);
}

/* --resume alone continues a replacement, too. Then only the waiting runs show that the user has
 * asked to replace the runs of these very variants. */
static bool resume_new_runs(struct sweep *s, uint64_t *first)
{
    struct sweep_plan planned;
    if (go_on(s, true, first) && store_read_plan(s->store, &planned, &s->failure)
        && planned.seeds != SEEDS_UNTIL
        && (*first == 0 ? s->request->replace : planned.variant_count == s->plan->variant_count))
        return true;
    if (s->failure.set && !s->failure.user)
        return false;
    failure_clear(&s->failure);
    return failure_set_user(&s->failure,
                            "%s: is from an unfinished `sweep --replace` with other options, files "
                            "or another version. Continue that command with --replace --resume, or "
                            "remove this file; nothing was written",
                            s->db);
}

static bool begin_replacement(struct sweep *s, const char *path, uint64_t *first)
{
    s->old_store = s->store;
    s->old_db = s->db;
    s->db = path;
    s->store = NULL;
    if (!claims_add(CLAIM_DATABASE, path, "--db", &s->failure)
        || (s->store = store_open_alone(path, &s->failure)) == NULL)
        return false;
    struct stat old;
    if (stat(s->old_db, &old) == 0) /* whoever may not read the old runs may not read these */
        (void) chmod(path, (old.st_mode & 0666) | S_IRUSR | S_IWUSR);
    if (s->request->resume && !resume_new_runs(s, first))
        return false;
    if (!s->request->quiet && s->replacement.deleted > 0)
        fprintf(text_err(), "when the new runs are complete, they replace %s in %s\n",
                s->replacement.words, s->old_db);
    return true;
}

/* A database that has never had runs takes the new ones directly. */
static bool start_anew(struct sweep *s, const char *path, bool runs_wait, uint64_t *first)
{
    bool is_direct = true;
    if (s->request->replace
        && !(store_may_replace(s->store, &s->scope, &s->replacement, &s->failure)
             && store_is_unused(s->store, &is_direct, &s->failure)))
        return false;
    s->scope.can_resume = is_direct && !runs_wait && could_resume(s);
    if (is_direct && !go_on(s, false, first))
        return false;
    if (runs_wait && !remove_new_runs(s, path))
        return false;
    return is_direct || begin_replacement(s, path, first);
}

bool sweep_open(struct sweep *s, uint64_t *first)
{
    const struct sweep_request *request = s->request;
    const char *path = arena_format(&s->arena, "%s" PATH_NEW_RUNS, s->db);
    s->scope = (struct sweep_scope){s->plan->scenarios[0], request->plan.variants,
                                    s->plan->scenarios,    s->plan->variant_count,
                                    s->plan->shard,        s->plan->shard_count,
                                    s->plan->seed_count,   .files = request->selection};
    s->store = store_open_alone(s->db, &s->failure);
    if (s->store == NULL)
        return false;
    const bool runs_wait = access(path, F_OK) == 0;
    if (request->resume && runs_wait)
        return store_may_replace(s->store, &s->scope, &s->replacement, &s->failure)
               && begin_replacement(s, path, first);
    if (request->resume && !request->replace)
        return go_on(s, true, first);
    if (request->resume && try_to_go_on(s, first))
        return true;
    return !s->failure.set && start_anew(s, path, runs_wait, first);
}

static bool write_plan(struct sweep *s, const struct sweep_plan *plan,
                       const struct planned_variants *variants)
{
    while (!store_plan(s->store, plan, variants, &s->failure))
        if (interrupt_came() || !store_queue_can_wait(&s->queue, s->store, s->db))
            return false;
    return true;
}

static bool identify_variants(struct sweep *s, struct planned_variants *variants)
{
    struct database *d = database_open(s->db, &s->failure);
    if (d == NULL)
        return false;
    struct identity_reader reader;
    identity_open(&reader, d, &s->failure);
    variants->count = s->plan->variant_count;
    variants->all = arena_array(&s->arena, variants->count, sizeof *variants->all);
    bool good = true;
    for (unsigned v = 0; good && v < variants->count; v++)
        good = identity_of_scenario(&reader, s->plan->scenarios[v], &s->arena, &variants->all[v]);
    good = identity_close(&reader) && good;
    database_close(d);
    return good;
}

bool sweep_store_plan(struct sweep *s, enum seed_choice seeds)
{
    const struct plan *plan = &s->part;
    const struct sweep_plan stored
        = {plan->variant_count, plan->seed_first, plan->seed_count, plan->shard_count, seeds};
    struct planned_variants variants = {0};
    return (plan->shard_count == 1 || identify_variants(s, &variants))
           && write_plan(s, &stored, &variants);
}

uint64_t sweep_later_seeds(const struct sweep *s)
{
    return s->plan->seed_count - (s->part.seed_first - s->plan->seed_first) - s->part.seed_count;
}

bool sweep_next_part(struct sweep *s)
{
    const struct sweep_plan next = {s->part.variant_count, s->part.seed_first + s->part.seed_count,
                                    sweep_later_seeds(s), 1, SEEDS_FIXED};
    const int64_t offset = s->offset + (int64_t) plan_run_count(&s->part);
    while (!store_next_plan(s->store, &next, offset, &s->failure))
        if (interrupt_came() || !store_queue_can_wait(&s->queue, s->store, s->db))
            return false;
    s->offset = offset;
    s->part.seed_first = next.seed_first;
    s->part.seed_count = next.seed_count;
    return true;
}

bool sweep_drop_plan(struct sweep *s)
{
    return write_plan(s, NULL, NULL);
}

bool sweep_replace(struct sweep *s)
{
    while (!store_replace(s->old_store, &s->scope, s->store, &s->replacement, &s->failure))
        if (interrupt_came() || !store_queue_can_wait(&s->queue, s->old_store, s->old_db))
            return false;
    struct store *new_runs = s->store;
    s->store = s->old_store;
    s->db = s->old_db;
    s->old_store = NULL;
    s->replaced = (uint64_t) s->replacement.deleted;
    s->kept = (uint64_t) s->replacement.kept;
    fprintf(text_err(), "replaced %s in %s", s->replacement.words, s->db);
    if (s->kept > 0)
        fprintf(text_err(), "; kept %" PRIu64 " %s of other variants", s->kept,
                plural(s->kept, "run", "runs"));
    fputc('\n', text_err());
    return store_remove(new_runs, &s->failure);
}

void sweep_close(struct sweep *s, bool has_begun)
{
    store_close(s->store); /* removes a new file without runs */
    if (s->old_store != NULL && has_begun) {
        fprintf(text_err(), "nothing was replaced, and %s is unchanged", s->old_db);
        if (access(s->db, F_OK) == 0)
            fprintf(text_err(), "; the new runs wait in %s%s", s->db,
                    s->until == NULL ? " for --resume" : "");
        fputc('\n', text_err());
    }
    store_close(s->old_store);
}
