#include "analysis/store/merge.h"

#include <errno.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include "analysis/base/array.h"
#include "analysis/base/distinct.h"
#include "analysis/base/memory.h"
#include "analysis/base/output.h"
#include "analysis/store/changed_inputs.h"
#include "analysis/store/copy.h"
#include "analysis/store/earlier.h"
#include "analysis/store/identity.h"
#include "analysis/store/numbering.h"
#include "analysis/store/path.h"
#include "analysis/store/places.h"
#include "analysis/store/planned_variants.h"
#include "analysis/store/query.h"
#include "analysis/store/stored_host_files.h"
#include "analysis/store/stored_recordings.h"
#include "analysis/store/sweep_plan.h"

/* PRAGMA application_id until a merge is complete: "Cnc-". It shows what `kill -9` has left. */
#define UNFINISHED_ID 0x436e632d
#define APPLICATION_ID_AT 68 /* in SQLite's header; the high byte comes first */

struct merged_variant {
    struct variant_identity identity; /* of its first run */
    unsigned input;                   /* that has this run */
    uint64_t place;                   /* in the plan, from 1; 0: it is no part of the plan */
};

struct merge {
    sqlite3 *db; /* the output */
    const char *output;
    struct output file;
    const char *const *inputs;
    unsigned count;
    struct database **databases; /* one for each input, all open at the same time */
    struct copy_source *sources;
    struct identity_reader *readers; /* for each open database */
    struct merged_variant *variants; /* in the order of their first runs */
    uint32_t variant_count;
    struct distinct names;           /* of the variants, with the same numbers */
    struct planned_variants planned; /* of the first input that has them */
    unsigned planner;                /* that input */
    struct arena arena;
    int64_t offset; /* of the result: see numbering.h */
    struct rows rows;
    struct missing missing;
};

static bool fail(const struct merge *m, struct failure *failure)
{
    return failure_set(failure, "%s: %s", m->output, path_error_text(m->db));
}

/* One database can hold any runs that `run --db` has added, and its copy mixes nothing anew. */
static bool is_copy(const struct merge *m)
{
    return m->count == 1;
}

/* `difference` is what the input `own` has, unlike `other`; or NULL. */
static bool admit_difference(const struct merge *m, const char *difference, unsigned own,
                             unsigned other, struct failure *failure)
{
    return difference == NULL
           || failure_set_user(failure,
                               "%s: has %s, so it and %s are not shards of one sweep. All shards "
                               "need the same --set, --vary and --variant; nothing was written",
                               m->inputs[own], difference, m->inputs[other]);
}

/* ---- Opening --------------------------------------------------------------------------------- */

/* A sweep may have more shards than a process may usually have open files. */
static void allow_open_files(void)
{
    struct rlimit limit;
    if (getrlimit(RLIMIT_NOFILE, &limit) == 0) {
        limit.rlim_cur = limit.rlim_max;
        (void) setrlimit(RLIMIT_NOFILE, &limit); /* without success, opening a file will fail */
    }
}

/* Version 1 does not know what its sweep planned. */
static bool read_plan(struct merge *m, sqlite3 *db, int version, const char *path,
                      struct failure *failure)
{
    struct sweep_plan plan = {0};
    if (version > 1 && !sweep_plan_read(db, &plan))
        return failure_set(failure, "%s: %s", path, sqlite3_errmsg(db));
    return missing_add_plan(&m->missing, &plan, path, failure);
}

static bool read_planned_variants(struct merge *m, unsigned input, struct failure *failure)
{
    struct planned_variants own;
    sqlite3 *db = m->sources[input].db;
    if (!planned_variants_read(db, &m->arena, &own))
        return failure_set(failure, "%s: %s", m->inputs[input], sqlite3_errmsg(db));
    if (m->planned.count == 0) {
        m->planned = own;
        m->planner = input;
    }
    const char *difference = NULL;
    for (unsigned i = 0; difference == NULL && i < own.count && i < m->planned.count; i++)
        difference = planned_variant_difference(&m->arena, &own.all[i], &m->planned.all[i]);
    return admit_difference(m, difference, input, m->planner, failure);
}

/* A shard whose replacement has not ended still holds its old runs, and looks complete. */
static bool is_settled(const char *path, struct failure *failure)
{
    char *new_runs = sqlite3_mprintf("%s" PATH_NEW_RUNS, path);
    const bool settled
        = access(new_runs, F_OK) != 0
          || failure_set_user(failure,
                              "%s: still holds its old runs, because `sweep --replace` has not "
                              "ended. Continue that sweep with --resume, or remove %s to merge the "
                              "old runs; nothing was written",
                              path, new_runs);
    sqlite3_free(new_runs);
    return settled;
}

/* Shards that were not replaced equally often number their runs from different offsets. The result
 * takes the highest. The variants that a replacement has kept have no such common numbering. */
static bool align_numbers(struct merge *m, struct failure *failure)
{
    const struct copy_source *behind = NULL;
    bool has_kept_runs = false;
    for (struct copy_source *source = m->sources; source < m->sources + m->count; source++) {
        int64_t offset, first;
        if (!numbering_read(source->db, &offset))
            return failure_set(failure, "%s: %s", source->path, sqlite3_errmsg(source->db));
        has_kept_runs |= offset > 0 && source_next(source, &first) && first <= offset;
        source->shift = -offset;
        if (offset > m->offset)
            m->offset = offset;
    }
    for (struct copy_source *source = m->sources; source < m->sources + m->count; source++) {
        source->shift += m->offset;
        if (source->shift > 0)
            behind = source;
    }
    if (behind != NULL && has_kept_runs)
        return failure_set_user(failure,
                                "%s: has missed a `sweep --variant … --replace` of the other "
                                "databases. Repeat it for this shard, or replace all variants in "
                                "all shards; nothing was written",
                                behind->path);
    if (behind != NULL)
        fprintf(stderr,
                "warning: %s has missed a `sweep --replace` of the other databases. Check that its "
                "runs are not older than theirs\n",
                behind->path);
    return true;
}

static bool open_inputs(struct merge *m, struct failure *failure)
{
    bool good = true;
    for (unsigned i = 0; good && i < m->count; i++) {
        int version;
        /* A copy converts observed runs, too. */
        m->databases[i] = is_copy(m) ? database_open_any(m->inputs[i], failure)
                                     : database_open(m->inputs[i], failure);
        if (m->databases[i] == NULL)
            return false;
        identity_open(&m->readers[i], m->databases[i], failure);
        sqlite3 *db = database_connection(m->databases[i], &version);
        good = is_settled(m->inputs[i], failure) && read_plan(m, db, version, m->inputs[i], failure)
               && source_open(&m->sources[i], db, version, m->inputs[i], failure);
    }
    good = good && align_numbers(m, failure);
    for (unsigned i = 0; good && i < m->count; i++)
        good = read_planned_variants(m, i, failure);
    return good;
}

static bool write_application_id(const struct merge *m, int id)
{
    return rows_execute(m->db, sqlite3_mprintf("PRAGMA application_id = %d", id));
}

/* A merge that fails removes its temporary file, so it needs no journal on the disk. */
static bool open_output(struct merge *m, struct failure *failure)
{
    if (!output_open_new(&m->file, m->output, OUTPUT_ORIGINAL, failure))
        return false;
    if (path_open(m->file.temporary, 0, &m->db) != SQLITE_OK)
        return failure_set(failure, "%s: %s", m->output, sqlite3_errmsg(m->db));
    const bool has_begun
        = rows_configure(m->db)
          && sqlite3_exec(m->db, "PRAGMA journal_mode = MEMORY", NULL, NULL, NULL) == SQLITE_OK
          && write_application_id(m, UNFINISHED_ID)
          && sqlite3_exec(m->db, "BEGIN IMMEDIATE", NULL, NULL, NULL) == SQLITE_OK;
    /* The schema sets the usual id, too early. */
    const bool has_schema
        = has_begun && rows_execute(m->db, schema_sql()) && write_application_id(m, UNFINISHED_ID);
    return (has_schema && numbering_write(m->db, m->offset) && rows_open(&m->rows, m->db))
           || fail(m, failure);
}

static bool close_readers(struct merge *m)
{
    bool good = true;
    for (unsigned i = 0; i < m->count && m->databases[i] != NULL; i++)
        good = identity_close(&m->readers[i]) && good;
    return good;
}

static void close_all(struct merge *m)
{
    for (unsigned i = 0; i < m->count; i++) {
        source_close(&m->sources[i]);
        database_close(m->databases[i]);
    }
    rows_close(&m->rows);
    distinct_free(&m->names);
    arena_free(&m->arena);
    sqlite3_close(m->db);
    free(m->databases);
    free(m->sources);
}

/* ---- What a merge leaves out ----------------------------------------------------------------- */

static char *left_out_sql(int version, const struct names *names)
{
    static const char columns[] = " UNION ALL SELECT 'column', '%q.' || name"
                                  " FROM pragma_table_xinfo(%Q, 'main') WHERE ";
    char *additions = earlier_additions_sql(version, names);
    sqlite3_str *sql = sqlite3_str_new(NULL);
    /* JSON's quotes keep control characters away from the terminal. */
    sqlite3_str_appendf(sql,
                        "SELECT group_concat(type || ' ' || json_quote(name), ', ')"
                        " FROM (SELECT type, name FROM (%s)",
                        additions);
    sqlite3_free(additions);
    for (unsigned i = 0; i < TABLE_COUNT; i++) {
        if (schema_tables[i].since > version)
            continue;
        sqlite3_str_appendf(sql, columns, names->table[i], names->table[i]);
        sqlite3_str_appendall(sql, "name NOT IN (''");
        for (unsigned k = 0; k < schema_tables[i].column_count; k++)
            if (schema_tables[i].columns[k].since <= version)
                sqlite3_str_appendf(sql, ", '%s%s'", names_column_prefix(names, i, k),
                                    schema_tables[i].columns[k].name);
        sqlite3_str_appendall(sql, ")");
    }
    for (unsigned i = 0; i < REMOVED_TABLE_COUNT; i++) {
        if (!removed_table_exists(i, version))
            continue;
        sqlite3_str_appendf(sql, columns, names->removed[i], names->removed[i]);
        sqlite3_str_appendf(sql, "cid >= %s", removed_tables[i].column_count);
    }
    sqlite3_str_appendall(sql, ")");
    return sqlite3_str_finish(sql);
}

static bool warn_of_additions(void *context, const struct database_row *row)
{
    const struct copy_source *source = context;
    const char *list = row_text(row, 0);
    if (list != NULL)
        fprintf(stderr, "warning: merge copies only the runs. Keep %s if you need its %s\n",
                source->path, list);
    return false;
}

static bool name_additions(const struct merge *m, struct failure *failure)
{
    bool good = true;
    for (unsigned i = 0; good && i < m->count; i++) {
        char *sql = left_out_sql(m->sources[i].version, &m->sources[i].names);
        good = database_each(m->databases[i], sql, 0, warn_of_additions, &m->sources[i], failure);
        sqlite3_free(sql);
    }
    return good;
}

/* ---- Copying --------------------------------------------------------------------------------- */

/* The input whose next run has the lowest number, or `count` at the end. Sets *twice to an input
 * that has the same number, or to `count`. */
static unsigned find_next(const struct merge *m, int64_t *run, unsigned *twice)
{
    unsigned first = m->count;
    *twice = m->count;
    for (unsigned i = 0; i < m->count; i++) {
        int64_t next;
        if (!source_next(&m->sources[i], &next))
            continue;
        if (first < m->count && next == *run)
            *twice = i;
        if (first == m->count || next < *run) {
            first = i;
            *run = next;
            *twice = m->count;
        }
    }
    return first;
}

static bool each_shard_has_all_variants(const struct merge *m)
{
    const struct sweep_plan *plan = &m->missing.plan;
    return plan->shard_count > 1 && plan->seed_count >= plan->shard_count;
}

/* Several files and `--vary extends=…` give the variants of one sweep different texts. If each
 * shard has all variants, it is enough that each variant has the same text in all shards. */
static bool share_scenario_and_build(const struct merge *m, const struct variant_identity *a,
                                     const struct variant_identity *b, bool is_of_sweep)
{
    const bool is_checked_by_variant
        = is_of_sweep && each_shard_has_all_variants(m) && strcmp(a->variant, b->variant) != 0;
    const bool vary_base
        = strstr(a->variant, "extends=") != NULL && strstr(b->variant, "extends=") != NULL;
    return strcmp(a->version, b->version) == 0
           && (vary_base || is_checked_by_variant
               || strcmp(a->scenario_text, b->scenario_text) == 0);
}

static bool is_same_variant(struct merge *m, const struct merged_variant *own,
                            const struct merged_variant *known, struct failure *failure)
{
    if (own->input == known->input) /* `run --db` may add any run to a database */
        return true;
    const char *difference = identity_difference(&m->arena, &own->identity, &known->identity);
    if (difference == NULL && own->place != known->place)
        difference = "its variants in another order";
    return admit_difference(m, difference, own->input, known->input, failure);
}

/* A database without a plan can have any run in the place of a planned one. */
static bool is_as_planned(struct merge *m, const struct merged_variant *own,
                          struct failure *failure)
{
    if (own->place == 0 || own->place > m->planned.count)
        return true;
    const char *difference
        = planned_variant_difference(&m->arena, &own->identity, &m->planned.all[own->place - 1]);
    return admit_difference(m, difference, own->input, m->planner, failure);
}

/* Checks the next run of an input against the earlier ones, and counts it if the plan has it. In
 * all shards, a variant has the same identity and the same place in the plan. */
static bool admit_run(struct merge *m, unsigned input, int64_t run, struct failure *failure)
{
    struct identity_reader *reader = &m->readers[input];
    struct merged_variant own = {.input = input};
    if (!identity_of_run(reader, run - m->sources[input].shift, &own.identity))
        return false;
    const bool is_kept = run <= m->offset;
    const bool is_planned
        = !is_kept && sweep_plan_has(&m->missing.plan, run - m->offset, reader->row.seed);
    const bool must_match = m->variant_count > 0 && !is_copy(m);
    if (must_match
        && !share_scenario_and_build(m, &own.identity, &m->variants[0].identity,
                                     is_kept || is_planned))
        return failure_set_user(failure,
                                "%s: has runs of another scenario or build of the program "
                                "than the other databases; nothing was written",
                                m->inputs[input]);
    m->missing.earlier_count
        += sweep_plan_follows(&m->missing.plan, run - m->offset, reader->row.seed);
    if (is_planned) {
        own.place = (uint64_t) (run - m->offset - 1) / m->missing.plan.seed_count + 1;
        missing_pass(&m->missing, run - m->offset);
    }
    if (!is_as_planned(m, &own, failure))
        return false;
    const char *name = own.identity.variant;
    const uint32_t number = distinct_entry(&m->names, name, strlen(name))->number;
    if (number < m->variant_count) {
        const bool was_added = !is_kept && own.place == 0;
        return was_added || is_same_variant(m, &own, &m->variants[number], failure);
    }
    const bool is_place_taken
        = own.place > 0 && number > 0 && m->variants[number - 1].place == own.place;
    own.identity = identity_copy(&m->arena, &own.identity);
    ARRAY_APPEND(&m->arena, m->variants, m->variant_count, own);
    return !is_place_taken || is_same_variant(m, &own, &m->variants[number - 1], failure);
}

/* Whether each file of samples and each plug-in was the same in all runs. Scenarios in two folders
 * can give two files the same name, so each variant is checked alone if that is enough. */
static bool inputs_agree(struct merge *m, struct failure *failure)
{
    const char *changed;
    if (!changed_input_among_runs(m->db, each_shard_has_all_variants(m) ? "variant" : "''",
                                  &m->arena, &changed))
        return fail(m, failure);
    return changed == NULL
           || failure_set_user(failure,
                               "`%s` changed between the runs of these databases, so they are not "
                               "shards of one sweep; nothing was written",
                               changed);
}

/* The result is a sweep without shards, unless runs are missing. */
static bool write_plan(const struct merge *m, struct failure *failure)
{
    struct sweep_plan plan = m->missing.plan;
    if (m->missing.unknown)
        return true;
    if (m->missing.count == 0)
        plan.shard_count = 1;
    const bool has_shards = plan.shard_count > 1;
    return (sweep_plan_write(m->db, &plan)
            && (!has_shards || planned_variants_write(m->db, &m->planned)))
           || fail(m, failure);
}

/* Copies the runs in the order of their numbers, as an undivided sweep would have stored them. */
static bool copy_runs(struct merge *m, int64_t *runs, struct failure *failure)
{
    int64_t run = 0;
    unsigned from, twice;
    for (*runs = 0; (from = find_next(m, &run, &twice)) < m->count; ++*runs) {
        if (twice < m->count)
            return failure_set_user(failure,
                                    "%s: has the same run numbers as %s, so the two are not shards "
                                    "of one sweep; nothing was written",
                                    m->inputs[twice], m->inputs[from]);
        if (!admit_run(m, from, run, failure)
            || !source_copy(&m->sources[from], &m->rows, m->output, failure))
            return false;
    }
    missing_pass(&m->missing, INT64_MAX);
    for (unsigned i = 0; i < m->count; i++)
        if (!stored_recordings_copy(m->sources[i].db, m->db)
            || !stored_host_files_copy(m->sources[i].db, m->db)
            || !places_copy(m->sources[i].db, m->db))
            return fail(m, failure);
    return (rows_flush(&m->rows) || fail(m, failure)) && (is_copy(m) || inputs_agree(m, failure))
           && write_plan(m, failure)
           && (sqlite3_exec(m->db, "COMMIT", NULL, NULL, NULL) == SQLITE_OK || fail(m, failure));
}

/* SQLite would apply the journal of a deleted database to the new one of the same name. */
static bool remove_orphaned_journals(const char *output, struct failure *failure)
{
    static const char *const endings[] = {"-journal", "-wal"};
    bool good = true;
    for (size_t i = 0; good && !output_exists(output) && i < sizeof endings / sizeof *endings;
         i++) {
        char *path = sqlite3_mprintf("%s%s", output, endings[i]);
        if (output_exists(path) && unlink(path) != 0)
            good = failure_set(failure, "%s: %s", path, strerror(errno));
        sqlite3_free(path);
    }
    return good;
}

/* SQLite may be unable to open such a file, so this reads its header. */
static bool is_unfinished(const char *path)
{
    unsigned char header[APPLICATION_ID_AT + 4];
    FILE *file = fopen(path, "rb");
    if (file == NULL)
        return false;
    const size_t length = fread(header, 1, sizeof header, file);
    (void) fclose(file);
    uint32_t id = 0;
    for (size_t i = APPLICATION_ID_AT; i < length; i++)
        id = id << 8 | header[i];
    return length == 0 || id == UNFINISHED_ID;
}

bool store_merge(const char *output, const char *const *inputs, unsigned count, int64_t *runs,
                 bool *is_observed, char **missing, struct failure *failure)
{
    if (output_exists(output))
        return failure_set_user(failure, "%s: exists already; give another name for the result",
                                output);
    struct merge m = {.output = output, .inputs = inputs, .count = count};
    m.databases = memory_array(count + 1, sizeof *m.databases);
    m.sources = memory_array(count + 1, sizeof *m.sources);
    m.readers = arena_array(&m.arena, count + 1, sizeof *m.readers);
    allow_open_files();
    bool done = open_inputs(&m, failure) && open_output(&m, failure) && copy_runs(&m, runs, failure)
                && name_additions(&m, failure);
    *is_observed = done && database_is_observed(m.databases[0]);
    done = close_readers(&m) && done;
    done = done && (write_application_id(&m, STORE_APPLICATION_ID) || fail(&m, failure));
    *missing = NULL;
    if (done && missing_any(&m.missing))
        *missing = missing_text(&m.missing);
    close_all(&m);
    done = done && remove_orphaned_journals(output, failure);
    done = output_close(&m.file, done, failure) && done;
    if (done) { /* another merge that is still writing can no longer get this name */
        output_remove_temporaries(output, is_unfinished);
    } else {
        free(*missing);
        *missing = NULL;
    }
    return done;
}
