/* Databases of earlier releases: how commands read them, and that a conversion keeps all rows. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/store/query.h"
#include "analysis/store/schema.h"
#include "analysis/store/writer.h"
#include "tests/unit/core/finished.h"

static const char *const released[]
    = {"tests/data/databases/0.1.0/runs.db", "tests/data/databases/0.1.0/sweep.db",
       "tests/data/databases/0.2.0/runs.db", "tests/data/databases/0.2.0/sweep.db",
       "tests/data/databases/0.3.0/runs.db", "tests/data/databases/0.3.0/sweep.db",
       "tests/data/databases/0.5.0/runs.db"};

static char *copy_of(const char *from, const char *folder)
{
    char *to = path_in(folder, "old.db");
    char buffer[4096];
    size_t size;
    FILE *in = fopen(from, "rb"), *out = fopen(to, "wb");
    cr_assert_not_null(in, "%s", from);
    cr_assert_not_null(out, "%s", to);
    while ((size = fread(buffer, 1, sizeof buffer, in)) > 0)
        cr_assert_eq(fwrite(buffer, 1, size, out), size);
    (void) fclose(in);
    cr_assert_eq(fclose(out), 0);
    return to;
}

struct printing {
    FILE *out;
    unsigned columns, rows;
};

static bool print_row(void *context, const struct database_row *row)
{
    struct printing *p = context;
    for (unsigned i = 0; i < p->columns; i++)
        fprintf(p->out, "%s|", row_is_null(row, (int) i) ? "NULL" : row_text(row, (int) i));
    fputc('\n', p->out);
    p->rows++;
    return true;
}

/* All public rows of the runs up to `last`, as text. The caller frees it. */
static char *rows_of(const char *path, int64_t last, unsigned *rows)
{
    char *text = NULL, sql[1024];
    size_t size;
    struct failure failure = {0};
    struct database *d = database_open(path, &failure);
    cr_assert_not_null(d, "%s", failure_text(&failure));
    struct printing printing = {.out = open_memstream(&text, &size)};
    for (unsigned t = 0; t < TABLE_COUNT; t++) {
        const struct schema_table *table = &schema_tables[t];
        int used = snprintf(sql, sizeof sql, "SELECT ");
        for (unsigned i = 0; i < table->column_count; i++)
            used += snprintf(sql + used, sizeof sql - (size_t) used, "%s%s", i == 0 ? "" : ", ",
                             table->columns[i].name);
        used += snprintf(sql + used, sizeof sql - (size_t) used, " FROM %s WHERE %s <= ?9 ORDER BY",
                         table->name, table->columns[0].name);
        for (unsigned i = 0; i < table->column_count; i++)
            used += snprintf(sql + used, sizeof sql - (size_t) used, "%s %u", i == 0 ? "" : ",",
                             i + 1);
        printing.columns = table->column_count;
        fprintf(printing.out, "%s\n", table->name);
        cr_assert(database_each(d, sql, last, print_row, &printing, &failure), "%s",
                  failure_text(&failure));
    }
    (void) fclose(printing.out);
    database_close(d);
    *rows = printing.rows;
    return text;
}

static bool take_number(void *context, const struct database_row *row)
{
    *(int64_t *) context = row_number(row, 0);
    return true;
}

static int64_t number_in(const char *path, const char *sql)
{
    struct failure failure = {0};
    int64_t number = -1;
    struct database *d = database_open(path, &failure);
    cr_assert_not_null(d, "%s", failure_text(&failure));
    cr_assert(database_each(d, sql, 0, take_number, &number, &failure));
    database_close(d);
    return number;
}

Test(store_convert, all_rows_of_each_release_are_the_same_before_and_after)
{
    struct finished f = finish_run("duration: 3s\ncluster: {nodes: 3}\nalgorithm: raft\n", 1);
    for (unsigned i = 0; i < sizeof released / sizeof *released; i++) {
        struct failure failure = {0};
        unsigned rows_before, rows_after;
        char *folder = make_folder(), *path = copy_of(released[i], folder);
        int64_t last = number_in(path, "SELECT max(id) FROM run"), id = 0;
        char *before = rows_of(path, last, &rows_before);
        struct store *s = store_open(path, &failure);
        cr_assert(s != NULL && store_begin(s, &failure)
                  && store_write(s, &f.record, 0, &id, &failure) && store_commit(s, &failure));
        store_close(s);
        char *after = rows_of(path, last, &rows_after);
        cr_expect_eq(number_in(path, "PRAGMA main.user_version"), STORE_VERSION);
        cr_expect_eq(id, last + 1);
        cr_expect_eq(number_in(path, "SELECT max(run_id) FROM harm"), id);
        cr_expect_eq(number_in(path, "SELECT min(run_id) FROM outage WHERE open NOT NULL"), id);
        cr_expect_gt(rows_before, 500);
        cr_expect_eq(rows_before, rows_after);
        cr_expect_str_eq(before, after);
        free(before);
        free(after);
        free(path);
        remove_folder(folder);
    }
    finished_close(&f);
}

Test(store_convert, a_command_that_refuses_leaves_the_file_as_it_was)
{
    struct finished f = finish_run("duration: 3s\ncluster: {nodes: 3}\nalgorithm: raft\n", 1);
    struct failure failure = {0};
    uint64_t first;
    char *folder = make_folder(), *path = copy_of(released[0], folder);
    struct store *s = store_open(path, &failure);
    cr_assert_not_null(s);
    cr_expect_not(
        store_resume(s, &(struct sweep_scope){.scenario = f.scenario}, true, &first, &failure));
    cr_expect(failure.user);
    failure_clear(&failure);
    store_close(s);
    cr_expect_eq(number_in(path, "PRAGMA main.user_version"), 1);
    free(path);
    remove_folder(folder);
    finished_close(&f);
}
