#include "analysis/store/sweep_plan.h"

#include <inttypes.h>
#include <sqlite3.h>
#include <stdio.h>

#include "analysis/base/builder.h"
#include "analysis/base/memory.h"
#include "analysis/base/phrase.h"
#include "analysis/store/numbering.h"
#include "analysis/store/read/runs.h"
#include "sim/assert.h"

#define SHARDS_SHOWN 10u

static const char *const not_ended[] = {
    [SEEDS_GROWING] = "`--runs auto` has not ended; repeat the sweep with --resume",
    [SEEDS_UNTIL] = "`--until` has not ended; repeat the sweep with --replace",
};

bool sweep_plan_is_auto(const struct sweep_plan *plan)
{
    return plan->seeds == SEEDS_CHOSEN || plan->seeds == SEEDS_GROWING;
}

bool sweep_plan_has(const struct sweep_plan *plan, int64_t number, int64_t seed)
{
    if (number < 1 || (uint64_t) number > plan->variant_count * plan->seed_count)
        return false;
    return (uint64_t) seed == plan->seed_first + ((uint64_t) number - 1) % plan->seed_count;
}

bool sweep_plan_follows(const struct sweep_plan *plan, int64_t number, int64_t seed)
{
    return number < 1 && (uint64_t) seed < plan->seed_first;
}

bool sweep_plan_is_complete(const struct sweep_plan *plan, uint64_t absent)
{
    return plan->seeds == SEEDS_FIXED ? absent == 0 : plan->seeds == SEEDS_CHOSEN;
}

bool sweep_plan_write(struct sqlite3 *db, const struct sweep_plan *plan)
{
    if (plan == NULL)
        return sqlite3_exec(db, "DELETE FROM sweep", NULL, NULL, NULL) == SQLITE_OK;
    static const char sql[]
        = "INSERT OR REPLACE INTO sweep SELECT 1, ?1, ?2, ?3, ?4 WHERE NOT EXISTS (SELECT 1 FROM"
          " sweep WHERE variants = ?1 AND seed_first = ?2 AND seeds = ?3 AND shards = ?4)";
    /* Only fixed seeds have shards, so that column holds the other choices as 0, -1 and -2. */
    const uint64_t shards
        = plan->seeds == SEEDS_FIXED ? plan->shard_count : (uint64_t) SEEDS_CHOSEN - plan->seeds;
    const uint64_t values[] = {plan->variant_count, plan->seed_first, plan->seed_count, shards};
    sqlite3_stmt *statement;
    if (sqlite3_prepare_v2(db, sql, -1, &statement, NULL) != SQLITE_OK)
        return false;
    for (int i = 0; i < 4; i++)
        (void) sqlite3_bind_int64(statement, i + 1, (int64_t) values[i]);
    (void) sqlite3_step(statement);
    return sqlite3_finalize(statement) == SQLITE_OK;
}

bool sweep_plan_read(struct sqlite3 *db, struct sweep_plan *plan)
{
    sqlite3_stmt *statement;
    *plan = (struct sweep_plan){0};
    if (sqlite3_prepare_v2(db, "SELECT variants, seed_first, seeds, shards FROM sweep", -1,
                           &statement, NULL)
        != SQLITE_OK)
        return false;
    if (sqlite3_step(statement) == SQLITE_ROW)
        *plan = (struct sweep_plan){(uint64_t) sqlite3_column_int64(statement, 0),
                                    (uint64_t) sqlite3_column_int64(statement, 1),
                                    (uint64_t) sqlite3_column_int64(statement, 2),
                                    (uint64_t) sqlite3_column_int64(statement, 3), SEEDS_FIXED};
    if (plan->variant_count > 0 && (int64_t) plan->shard_count <= 0) {
        const uint64_t choice = (uint64_t) SEEDS_CHOSEN - plan->shard_count;
        plan->seeds = choice <= SEEDS_UNTIL ? (enum seed_choice) choice : SEEDS_GROWING;
        plan->shard_count = 1;
    }
    return sqlite3_finalize(statement) == SQLITE_OK;
}

bool sweep_plan_of(struct database *database, struct sweep_plan *plan, struct failure *failure)
{
    int version;
    struct sqlite3 *db = database_connection(database, &version);
    *plan = (struct sweep_plan){0};
    return version == 1 || database_is_observed(database) || sweep_plan_read(db, plan)
           || failure_set(failure, "cannot read the plan of the sweep");
}

/* ---- Missing runs ---------------------------------------------------------------------------- */

static struct phrase plan_phrase(const struct sweep_plan *plan)
{
    return phrase_format("seeds %" PRIu64 "..%" PRIu64 " and %" PRIu64 " %s", plan->seed_first,
                         plan->seed_first + plan->seed_count - 1, plan->variant_count,
                         plural(plan->variant_count, "variant", "variants"));
}

bool missing_add_plan(struct missing *m, const struct sweep_plan *plan, const char *path,
                      struct failure *failure)
{
    struct sweep_plan *all = &m->plan;
    m->unknown = plan->variant_count == 0 && all->variant_count == 0;
    if (plan->variant_count == 0)
        return true;
    if (all->variant_count == 0) {
        *all = *plan;
        return true;
    }
    if (sweep_plan_is_auto(plan) != sweep_plan_is_auto(all))
        return failure_set_user(failure,
                                "%s: comes from another sweep, %s --runs auto; nothing was written",
                                path, sweep_plan_is_auto(plan) ? "with" : "without");
    /* A sweep of one variant may add seeds at the end, and perhaps not all shards did that. */
    if (plan->variant_count != all->variant_count || plan->seed_first != all->seed_first
        || (plan->seed_count != all->seed_count && plan->variant_count > 1))
        return failure_set_user(
            failure, "%s: comes from another sweep, with %s instead of %s; nothing was written",
            path, plan_phrase(plan).text, plan_phrase(all).text);
    if (plan->seed_count > all->seed_count)
        all->seed_count = plan->seed_count;
    if (plan->shard_count > all->shard_count)
        all->shard_count = plan->shard_count;
    return true;
}

void missing_pass(struct missing *m, int64_t run)
{
    sim_assert(run > 0);
    uint64_t index = (uint64_t) run - 1, end = m->plan.variant_count * m->plan.seed_count;
    uint64_t shards = m->plan.shard_count;
    for (uint64_t i = m->next; i < index && i < end; i++) {
        uint64_t shard = i % shards;
        m->count++;
        if (shard < MISSING_SHARDS_MAX && m->by_shard[shard]++ == 0)
            m->first[shard] = i;
    }
    m->next = index + 1;
}

static void write_place(FILE *out, const struct sweep_plan *plan, uint64_t index)
{
    fprintf(out, "from seed %" PRIu64, plan->seed_first + index % plan->seed_count);
    if (plan->variant_count > 1)
        fprintf(out, " of variant %" PRIu64 " of %" PRIu64, index / plan->seed_count + 1,
                plan->variant_count);
    fputs(" on", out);
}

static void write_shards(FILE *out, const struct missing *m)
{
    unsigned shown = 0, more = 0;
    for (uint64_t i = 0; i < m->plan.shard_count && i < MISSING_SHARDS_MAX; i++) {
        if (m->by_shard[i] == 0)
            continue;
        if (shown == SHARDS_SHOWN) {
            more++;
            continue;
        }
        shown++;
        fprintf(out, "\n  shard %" PRIu64 "/%" PRIu64 ": %" PRIu64 " runs, ", i,
                m->plan.shard_count, m->by_shard[i]);
        write_place(out, &m->plan, m->first[i]);
    }
    if (more > 0)
        fprintf(out, "\n  and runs of %u more shards", more);
    fputs("\nRun these shards again, with --resume if their databases exist. Then merge all "
          "databases into a new file",
          out);
}

bool missing_any(const struct missing *m)
{
    return !m->unknown && !sweep_plan_is_complete(&m->plan, m->count);
}

static void write_counts(FILE *out, const struct missing *m)
{
    fprintf(out, "%" PRIu64 " of %" PRIu64 " runs of the sweep are missing", m->count,
            m->earlier_count + m->plan.variant_count * m->plan.seed_count);
    if (m->plan.shard_count > 1) {
        fputc(':', out);
        write_shards(out, m);
    } else {
        fputs(", ", out);
        write_place(out, &m->plan, m->first[0]);
        fputs("; continue the sweep with --resume, then merge into a new file", out);
    }
}

char *missing_text(const struct missing *m)
{
    struct arena arena = {0};
    struct builder b;
    sim_assert(missing_any(m));
    FILE *out = builder_open(&b, &arena);
    if (m->plan.seeds != SEEDS_FIXED)
        fprintf(out, "%s, then merge into a new file", not_ended[m->plan.seeds]);
    else
        write_counts(out, m);
    char *text = memory_text(builder_close(&b));
    arena_free(&arena);
    return text;
}

bool missing_runs_read(struct database *database, struct arena *arena, const char **clause,
                       struct failure *failure)
{
    int version;
    struct sqlite3 *db = database_connection(database, &version);
    struct sweep_plan plan;
    int64_t offset;
    *clause = NULL;
    if (version == 1 || database_is_observed(database))
        return true;
    if (!sweep_plan_read(db, &plan) || !numbering_read(db, &offset))
        return failure_set(failure, "cannot read the plan of the sweep");
    const uint64_t planned = plan.variant_count * plan.seed_count;
    uint64_t stored = 0, earlier = 0;
    struct listed_run run;
    struct selection all = select_runs(database, &run, failure);
    while (selection_next(&all)) {
        stored += run.id > offset && sweep_plan_has(&plan, run.id - offset, run.seed);
        earlier += run.id > 0 && sweep_plan_follows(&plan, run.id - offset, run.seed);
    }
    if (!selection_close(&all))
        return false;
    if (sweep_plan_is_complete(&plan, planned - stored))
        return true;
    if (plan.seeds != SEEDS_FIXED)
        *clause = not_ended[plan.seeds];
    else
        *clause = arena_format(arena, "the database lacks %s of %s; %s",
                               phrase_count(planned - stored).text,
                               phrase_counted(earlier + planned, "planned run").text,
                               plan.shard_count > 1 ? "finish all shards, and `merge` them"
                                                    : "repeat the sweep with --resume");
    return true;
}
