#include "analysis/store/changed_inputs.h"

#include <sqlite3.h>
#include <string.h>

#include "analysis/base/distinct.h"
#include "analysis/store/inputs.h"
#include "scenarios/language/language.h"
#include "sim/guest.h"

#define RUNS_WITH_INPUTS "run JOIN origin ON run_id = run.id"

static const char *text_at(sqlite3_stmt *row, int column)
{
    const char *text = (const char *) sqlite3_column_text(row, column);
    return text != NULL ? text : "";
}

/* ---- A sweep --------------------------------------------------------------------------------- */

struct present {
    const struct sweep_scope *scope;
    struct arena *arena;
    struct distinct variants; /* `value` is the index of the scenario, plus 1 */
    const char *of_all;       /* the inputs of all scenarios, once they are needed; or NULL */
    uint64_t seed;            /* of `of_all` */
    bool any_draws;
};

static const struct scenario *scenario_at(const struct sweep_scope *scope, unsigned i)
{
    return i < scope->count ? scope->all[i] : scope->files.left_out[i - scope->count];
}

/* A plug-in can replace a built-in algorithm, so its absence is an input, too. */
static const char *with_algorithm(struct arena *arena, const char *lines, const char *algorithm)
{
    const char *built_in = arena_format(arena, INPUTS_PLUG_IN "%s=none", algorithm);
    return inputs_changed(arena, lines, built_in) != NULL ? lines
                                                          : inputs_join(arena, lines, built_in);
}

static const char *with_guest(struct arena *arena, const char *lines, const struct scenario *s)
{
    const struct algorithm *guest = guest_in(s->algorithm, s->config);
    return guest != NULL ? with_algorithm(arena, lines, guest->name) : lines;
}

/* A seed that draws wrong settings gets its error when it runs. */
static const char *inputs_of_seed(struct arena *arena, const struct scenario *s, uint64_t seed)
{
    struct diagnostics ignored = {};
    struct scenario *drawn = scenario_draws(s) ? scenario_of_seed(s, seed, &ignored) : NULL;
    const struct scenario *own = drawn != NULL ? drawn : s;
    const char *lines = with_algorithm(arena, inputs_lines(arena, own), own->algorithm->name);
    lines = with_guest(arena, lines, own);
    scenario_free(drawn);
    diagnostics_clear(&ignored);
    return lines;
}

static const char *inputs_of_all(struct present *p, uint64_t seed)
{
    const struct sweep_scope *scope = p->scope;
    if (p->of_all != NULL && (!p->any_draws || p->seed == seed))
        return p->of_all;
    p->of_all = "";
    p->seed = seed;
    for (unsigned i = 0; i < scope->count + scope->files.left_out_count; i++)
        p->of_all = inputs_join(p->arena, p->of_all,
                                inputs_of_seed(p->arena, scenario_at(scope, i), seed));
    return p->of_all;
}

/* Files in two folders can give two inputs the same name, so a variant that the sweep knows answers
 * only for itself. */
static const char *changed_since(struct present *p, const char *variant, uint64_t seed,
                                 const char *stored)
{
    const uint32_t number = distinct_entry(&p->variants, variant, strlen(variant))->value;
    if (number == 0)
        return inputs_changed(p->arena, inputs_of_all(p, seed), stored);
    const struct scenario *own = scenario_at(p->scope, number - 1);
    return inputs_changed(p->arena, inputs_of_seed(p->arena, own, seed),
                          with_guest(p->arena, stored, own));
}

bool changed_input_for_sweep(sqlite3 *db, const struct sweep_scope *scope, const char *condition,
                             struct arena *arena, const char **name)
{
    const char *sql = arena_format(
        arena,
        "SELECT variant, seed, algorithm, " INPUTS_LINES_SQL(
            "inputs") " FROM (SELECT variant,"
                      " min(seed) AS seed, algorithm, inputs FROM " RUNS_WITH_INPUTS " WHERE %s"
                      " GROUP BY variant, algorithm, inputs)",
        condition);
    sqlite3_stmt *row;
    *name = NULL;
    if (sqlite3_prepare_v2(db, sql, -1, &row, NULL) != SQLITE_OK)
        return false;
    struct present p = {scope, .arena = arena};
    for (unsigned i = 0; i < scope->count + scope->files.left_out_count; i++) {
        const struct scenario *s = scenario_at(scope, i);
        distinct_entry(&p.variants, s->variant, strlen(s->variant))->value = i + 1;
        p.any_draws |= scenario_draws(s);
    }
    while (*name == NULL && sqlite3_step(row) == SQLITE_ROW)
        *name = changed_since(&p, text_at(row, 0), (uint64_t) sqlite3_column_int64(row, 1),
                              with_algorithm(arena, text_at(row, 3), text_at(row, 2)));
    distinct_free(&p.variants);
    return sqlite3_finalize(row) == SQLITE_OK;
}

/* ---- Stored runs ----------------------------------------------------------------------------- */

bool changed_input_among_runs(sqlite3 *db, const char *shared, struct arena *arena,
                              const char **name)
{
    const char *sql = arena_format(
        arena,
        "SELECT shared, " INPUTS_LINES_SQL("inputs") " FROM (SELECT DISTINCT %s AS shared, inputs"
                                                     " FROM " RUNS_WITH_INPUTS
                                                     " WHERE inputs <> '{}') ORDER BY shared",
        shared);
    sqlite3_stmt *row;
    *name = NULL;
    if (sqlite3_prepare_v2(db, sql, -1, &row, NULL) != SQLITE_OK)
        return false;
    const char *value = "", *known = "";
    while (*name == NULL && sqlite3_step(row) == SQLITE_ROW) {
        if (strcmp(value, text_at(row, 0)) != 0) {
            value = arena_format(arena, "%s", text_at(row, 0));
            known = "";
        }
        *name = inputs_changed(arena, known, text_at(row, 1));
        known = inputs_join(arena, known, text_at(row, 1));
    }
    return sqlite3_finalize(row) == SQLITE_OK;
}

bool changed_input_of(struct database *database, const struct sweep_scope *scope,
                      struct arena *arena, const char **name, struct failure *failure)
{
    int version;
    sqlite3 *db = database_connection(database, &version);
    const bool good = scope != NULL ? changed_input_for_sweep(db, scope, "1", arena, name)
                                    : changed_input_among_runs(db, "scenario", arena, name);
    return good || failure_set(failure, "%s: %s", database_path(database), sqlite3_errmsg(db));
}
