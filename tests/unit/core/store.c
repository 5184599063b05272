#include <criterion/criterion.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "analysis/store/query.h"
#include "analysis/store/schema.h"
#include "analysis/store/stored_run.h"
#include "analysis/store/stored_wording.h"
#include "analysis/store/writer.h"
#include "sim/metrics.h"
#include "tests/unit/core/finished.h"

#define TITLE "it's <b>\\\"bold\\\"</b>'); DROP TABLE run;--"
static const char crash[] = "scenario: \"" TITLE "\"\n"
                            "duration: 4s\nsettle: 1s\ncluster: {nodes: 3}\nalgorithm: raft\n"
                            "faults:\n  - {at: 2s, crash: leader}\n"
                            "expect:\n  - safety_violations == 0\n  - election_time.max < 1ns\n";

static sqlite3_int64 number_in(const char *path, const char *sql)
{
    sqlite3 *db;
    sqlite3_stmt *statement;
    cr_assert_eq(sqlite3_open(path, &db), SQLITE_OK);
    cr_assert_eq(sqlite3_prepare_v2(db, sql, -1, &statement, NULL), SQLITE_OK, "%s", sql);
    cr_assert_eq(sqlite3_step(statement), SQLITE_ROW, "%s", sql);
    sqlite3_int64 number = sqlite3_column_int64(statement, 0);
    sqlite3_finalize(statement);
    sqlite3_close(db);
    return number;
}

static void execute_in(const char *path, const char *sql)
{
    sqlite3 *db;
    cr_assert_eq(sqlite3_open(path, &db), SQLITE_OK);
    cr_assert_eq(sqlite3_exec(db, sql, NULL, NULL, NULL), SQLITE_OK);
    sqlite3_close(db);
}

static int64_t store_run(const char *path, const struct run_record *record, int64_t id)
{
    struct failure failure = {0};
    int64_t given = 0;
    struct store *s = store_open(path, &failure);
    cr_assert_not_null(s);
    cr_assert(store_begin(s, &failure));
    cr_assert(store_write(s, record, id, &given, &failure));
    cr_assert(store_commit(s, &failure));
    store_close(s);
    return given;
}

static void expect_refused_by_the_user(const char *path)
{
    struct failure failure = {0};
    cr_expect_null(store_open(path, &failure));
    cr_expect(failure.set && failure.user);
    failure_clear(&failure);
}

Test(store, every_row_of_a_run_can_be_read_back)
{
    char *folder = make_folder(), *path = path_in(folder, "a.db");
    struct finished f = finish_run(crash, 7);
    const struct run_result *r = &f.record.result;
    cr_assert_eq(store_run(path, &f.record, 0), 1);
    cr_expect_eq(number_in(path, "PRAGMA user_version"), STORE_VERSION);
    cr_expect_eq(number_in(path, "SELECT seed FROM run"), 7);
    cr_expect_eq(number_in(path, "SELECT count(*) FROM election"), r->election_count);
    cr_expect_eq(number_in(path, "SELECT count(*) FROM leadership"), r->leadership_count);
    cr_expect_eq(number_in(path, "SELECT count(*) FROM traffic"), r->traffic_count);
    cr_expect_eq(number_in(path, "SELECT count(*) FROM metric"), metric_count());
    cr_expect_eq(number_in(path, "SELECT begin_ns FROM fault WHERE kind = 'crash'"),
                 INT64_C(2000000000));
    cr_expect_eq(number_in(path, "SELECT decided_ns FROM election WHERE number = 1"),
                 r->elections[0].decided);
    cr_expect_eq(number_in(path, "SELECT vacant_ns FROM election WHERE trigger = 'crash'"),
                 INT64_C(2000000000));
    cr_expect_eq(number_in(path, "SELECT winner GLOB 'n[123]' FROM election WHERE number = 1"), 1);
    cr_expect_eq(number_in(path, "SELECT length(trace_hash) FROM run"), 16);
    finished_close(&f);
    free(path);
    remove_folder(folder);
}

/* The run is of an earlier version, whose file of MongoDB had other words. */
Test(store, a_run_is_shown_in_the_words_that_its_system_had)
{
    char *folder = make_folder(), *path = path_in(folder, "a.db");
    struct finished f = finish_run("duration: 4s\ncluster: {nodes: 3}\nsystem: mongodb\n", 1);
    cr_expect_str_eq(f.scenario->wording.own[WORDING_LEADER], "primary");
    (void) strcpy(f.scenario->wording.own[WORDING_LEADER], "chief");
    cr_assert_eq(store_run(path, &f.record, 0), 1);
    struct failure failure = {0};
    struct database *d = database_open(path, &failure);
    struct stored_run run;
    struct wording all;
    cr_assert(stored_run_read(d, 1, &run, &failure));
    cr_assert(stored_wording_read(d, 0, &all, &failure));
    cr_expect_str_eq(run.wording.own[WORDING_LEADER], "chief");
    cr_expect_str_eq(run.wording.own[WORDING_TERM], "");
    cr_expect_str_eq(all.own[WORDING_LEADER], "chief");
    stored_run_free(&run);
    database_close(d);
    (void) strcpy(f.scenario->wording.own[WORDING_LEADER], "boss");
    cr_assert_eq(store_run(path, &f.record, 0), 2);
    d = database_open(path, &failure);
    cr_assert(stored_wording_read(d, 0, &all, &failure));
    cr_expect_str_eq(all.own[WORDING_LEADER], "", "two systems have no common word");
    database_close(d);
    finished_close(&f);
    free(path);
    remove_folder(folder);
}

Test(store, expectations_keep_value_and_verdict)
{
    char *folder = make_folder(), *path = path_in(folder, "a.db");
    struct finished f = finish_run(crash, 7);
    store_run(path, &f.record, 0);
    cr_expect_eq(number_in(path, "SELECT passed FROM expectation WHERE text LIKE 'safety%'"), 1);
    cr_expect_eq(number_in(path, "SELECT passed FROM expectation WHERE text LIKE 'election%'"), 0);
    cr_expect_eq(number_in(path, "SELECT value > 0 FROM expectation WHERE text LIKE 'election%'"),
                 1);
    finished_close(&f);
    free(path);
    remove_folder(folder);
}

Test(store, a_title_with_sql_and_html_is_only_text)
{
    char *folder = make_folder(), *path = path_in(folder, "a.db");
    struct finished f = finish_run(crash, 7);
    store_run(path, &f.record, 0);
    cr_expect_eq(number_in(path, "SELECT scenario = 'it''s <b>\"bold\"</b>''); DROP TABLE run;--' "
                                 "FROM run"),
                 1);
    finished_close(&f);
    free(path);
    remove_folder(folder);
}

Test(store, runs_are_appended_under_the_next_id_or_the_one_that_is_given)
{
    char *folder = make_folder(), *path = path_in(folder, "a.db");
    struct finished f = finish_run(crash, 7);
    cr_expect_eq(store_run(path, &f.record, 0), 1);
    cr_expect_eq(store_run(path, &f.record, 40), 40);
    cr_expect_eq(store_run(path, &f.record, 0), 41);
    cr_expect_eq(number_in(path, "SELECT count(*) FROM run"), 3);
    finished_close(&f);
    free(path);
    remove_folder(folder);
}

Test(store, another_schema_or_another_programs_file_is_refused_and_left_alone)
{
    char *folder = make_folder(), *newer = path_in(folder, "newer.db");
    char *foreign = path_in(folder, "foreign.db"), *text = path_in(folder, "text.db");
    struct finished f = finish_run(crash, 7);
    store_run(newer, &f.record, 0);
    execute_in(newer, "PRAGMA user_version = 99");
    execute_in(foreign, "CREATE TABLE t (x)");
    FILE *file = fopen(text, "w");
    cr_assert_not_null(file);
    fputs("no database, only a long enough line of text\n", file);
    (void) fclose(file);
    expect_refused_by_the_user(newer);
    expect_refused_by_the_user(foreign);
    expect_refused_by_the_user(text);
    cr_expect_eq(number_in(foreign, "SELECT count(*) FROM sqlite_schema"), 1);
    cr_expect_eq(number_in(newer, "SELECT count(*) FROM run"), 1);
    finished_close(&f);
    free(newer);
    free(foreign);
    free(text);
    remove_folder(folder);
}

Test(store, a_run_that_is_stored_twice_under_one_id_is_undone_whole)
{
    char *folder = make_folder(), *path = path_in(folder, "a.db");
    struct finished f = finish_run(crash, 7);
    struct failure failure = {0};
    store_run(path, &f.record, 1);
    sqlite3_int64 before = number_in(path, "SELECT count(*) FROM election");
    struct store *s = store_open(path, &failure);
    cr_assert_not_null(s);
    cr_assert(store_begin(s, &failure));
    cr_assert(store_write(s, &f.record, 2, NULL, &failure));
    cr_expect_not(store_write(s, &f.record, 1, NULL, &failure) && store_commit(s, &failure));
    cr_expect(failure.set && !failure.user);
    cr_expect_not_null(strstr(failure_text(&failure), "UNIQUE"));
    failure_clear(&failure);
    store_close(s);
    cr_expect_eq(number_in(path, "SELECT count(*) FROM run"), 1);
    cr_expect_eq(number_in(path, "SELECT count(*) FROM election"), before);
    finished_close(&f);
    free(path);
    remove_folder(folder);
}

Test(store, many_runs_of_one_transaction_keep_their_own_rows)
{
    enum { RUNS = 700 }; /* more rows than the store inserts at once */
    char *folder = make_folder(), *path = path_in(folder, "a.db");
    struct finished f = finish_run(crash, 7);
    struct failure failure = {0};
    struct store *s = store_open(path, &failure);
    cr_assert_not_null(s);
    cr_assert(store_begin(s, &failure));
    for (int i = 0; i < RUNS; i++)
        cr_assert(store_write(s, &f.record, 0, NULL, &failure));
    cr_assert(store_commit(s, &failure));
    store_close(s);
    sqlite3_int64 elections = f.record.result.election_count;
    cr_expect_eq(number_in(path, "SELECT count(*) FROM election"), RUNS * elections);
    cr_expect_eq(number_in(path, "SELECT count(*) FROM (SELECT run_id FROM election GROUP BY run_id"
                                 " HAVING min(number) = 1 AND max(number) = count(*))"),
                 RUNS);
    cr_expect_eq(number_in(path, "SELECT count(DISTINCT sent) FROM traffic WHERE message ="
                                 " 'RequestVote'"),
                 1);
    finished_close(&f);
    free(path);
    remove_folder(folder);
}

Test(store, deleting_a_run_deletes_its_rows_and_no_others)
{
    char *folder = make_folder(), *path = path_in(folder, "a.db");
    struct finished f = finish_run(crash, 7);
    sqlite3_int64 elections = f.record.result.election_count;
    for (int id = 1; id <= 3; id++)
        (void) store_run(path, &f.record, id);
    execute_in(path, "DELETE FROM run WHERE id >= 2");
    cr_expect_eq(number_in(path, "SELECT count(*) FROM election"), elections);
    cr_expect_eq(number_in(path, "SELECT count(*) FROM metric"), metric_count());
    cr_expect_eq(store_run(path, &f.record, 0), 2);
    execute_in(path, "DELETE FROM run WHERE id = 1");
    cr_expect_eq(number_in(path, "SELECT count(*) FROM election"), elections);
    cr_expect_eq(number_in(path, "SELECT count(*) FROM election WHERE run_id = 2"), elections);
    finished_close(&f);
    free(path);
    remove_folder(folder);
}

Test(store, a_new_file_in_which_nothing_was_committed_is_removed)
{
    char *folder = make_folder(), *path = path_in(folder, "a.db");
    struct failure failure = {0};
    struct store *s = store_open(path, &failure);
    cr_assert_not_null(s);
    cr_assert(store_begin(s, &failure));
    store_close(s);
    cr_expect_neq(access(path, F_OK), 0);
    free(path);
    remove_folder(folder);
}

/* How much work SQLite has with a query: the steps of its program. */
static int steps_in(const char *path, const char *sql)
{
    sqlite3 *db;
    sqlite3_stmt *statement;
    cr_assert_eq(sqlite3_open(path, &db), SQLITE_OK);
    cr_assert_eq(sqlite3_prepare_v2(db, sql, -1, &statement, NULL), SQLITE_OK, "%s", sql);
    while (sqlite3_step(statement) == SQLITE_ROW) {
    }
    int steps = sqlite3_stmt_status(statement, SQLITE_STMTSTATUS_VM_STEP, 0);
    cr_assert_eq(sqlite3_finalize(statement), SQLITE_OK, "%s", sql);
    sqlite3_close(db);
    return steps;
}

static void store_copies(const char *path, const struct run_record *record, unsigned copies)
{
    struct failure failure = {0};
    struct store *s = store_open(path, &failure);
    cr_assert_not_null(s);
    cr_assert(store_begin(s, &failure));
    for (unsigned i = 0; i < copies; i++)
        cr_assert(store_write(s, record, 0, NULL, &failure));
    cr_assert(store_commit(s, &failure));
    store_close(s);
}

/* The first %s is a table, and the second one is one of its columns. */
static const char *const questions[] = {
    "SELECT count(*) FROM %s AS t WHERE t.%s = 1",
    "SELECT count(*) FROM run JOIN %s AS t ON t.run_id = run.id WHERE t.%s = 1",
    "SELECT count(*) FROM run LEFT JOIN %s AS t ON t.run_id = run.id AND t.%s = 1",
    "SELECT count(*) FROM election e JOIN %s t ON t.run_id = e.run_id AND t.%s = e.term",
    "SELECT count(*) FROM leadership l JOIN %s t ON t.run_id = l.run_id AND t.%s = l.term",
    "SELECT (SELECT count(*) FROM %s AS t WHERE t.run_id = run.id AND t.%s = 1) FROM run",
};

Test(store, questions_about_ten_times_as_many_runs_take_ten_times_as_long)
{
    char *folder = make_folder(), *few = path_in(folder, "few.db"), *many = path_in(folder, "m.db");
    struct finished f = finish_run(crash, 7);
    store_copies(few, &f.record, 50);
    store_copies(many, &f.record, 500);
    for (unsigned q = 0; q < sizeof questions / sizeof *questions; q++)
        for (unsigned t = TABLE_ORIGIN; t < TABLE_COUNT; t++)
            for (unsigned c = 1; c < schema_tables[t].column_count; c++) {
                char *sql = sqlite3_mprintf(questions[q], schema_tables[t].name,
                                            schema_tables[t].columns[c].name);
                cr_assert_not_null(sql);
                int steps = steps_in(few, sql);
                cr_expect_lt(steps_in(many, sql), 15 * steps, "%s", sql);
                sqlite3_free(sql);
            }
    finished_close(&f);
    free(few);
    free(many);
    remove_folder(folder);
}

static bool skip_row(void *, const struct database_row *)
{
    return true;
}

Test(store, a_reader_sees_added_runs_but_never_mixes_old_runs_with_their_replacement)
{
    char *folder = make_folder(), *path = path_in(folder, "a.db"), *next = path_in(folder, "b.db");
    struct finished f = finish_run(crash, 7);
    struct failure failure = {0};
    struct replacement replacement;
    store_run(path, &f.record, 1);
    store_run(next, &f.record, 1);
    struct database *d = database_open(path, &failure);
    cr_assert_not_null(d);
    store_run(path, &f.record, 2);
    cr_expect(database_each(d, "SELECT id FROM run", 0, skip_row, NULL, &failure));

    struct store *s = store_open_alone(path, &failure), *from = store_open_alone(next, &failure);
    cr_assert(s != NULL && from != NULL);
    cr_assert(store_replace(s, &(struct sweep_scope){.scenario = f.scenario}, from, &replacement,
                            &failure));
    cr_expect_eq(replacement.deleted, 2);
    cr_expect_eq(number_in(path, "SELECT id FROM run"), 3);
    cr_expect_not(database_each(d, "SELECT id FROM run", 0, skip_row, NULL, &failure));
    cr_expect_not_null(strstr(failure_text(&failure), "repeat the command"));
    failure_clear(&failure);
    database_close(d);
    store_close(from);
    store_close(s);
    finished_close(&f);
    free(next);
    free(path);
    remove_folder(folder);
}
