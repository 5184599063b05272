#include "analysis/store/stored_advice.h"

#include <sqlite3.h>

#include "analysis/store/rows.h"
#include "analysis/store/writer.h"

/* Changes when a run is added or deleted, also if a new run takes the number of a deleted one. */
#define RUNS_NOW                                                                                   \
    "((SELECT count(*) FROM run) || ' ' ||"                                                        \
    " (SELECT id || ' ' || trace_hash FROM run ORDER BY id DESC LIMIT 1))"

static bool write_advice(struct rows *rows, const void *context)
{
    const struct stored_advice *advice = context;
    sqlite3 *db = rows->db;
    static const char table[]
        = "DROP TABLE IF EXISTS tune_advice; CREATE TABLE tune_advice (sentence TEXT NOT NULL,"
          " choice TEXT, runs TEXT NOT NULL, headline TEXT, ruling TEXT)";
    static const char row[] = "INSERT INTO tune_advice SELECT ?1, ?2, " RUNS_NOW ", ?3, ?4"
                              " WHERE (SELECT count(DISTINCT scenario_text) FROM run) = 1";
    const char *texts[] = {advice->sentence, advice->choice, advice->headline, advice->decision};
    sqlite3_stmt *statement;
    if (sqlite3_exec(db, table, NULL, NULL, NULL) != SQLITE_OK
        || sqlite3_prepare_v2(db, row, -1, &statement, NULL) != SQLITE_OK)
        return false;
    for (int i = 0; i < 4; i++)
        (void) sqlite3_bind_text(statement, i + 1, texts[i], -1, SQLITE_STATIC);
    (void) sqlite3_step(statement);
    return sqlite3_finalize(statement) == SQLITE_OK;
}

bool store_advice(struct store *s, const struct stored_advice *advice, struct failure *failure)
{
    return store_note(s, write_advice, advice, "writing advice", failure);
}

struct reading {
    struct arena *arena;
    const char *texts[4];
    int64_t columns;
};

static bool take_columns(void *context, const struct database_row *row)
{
    struct reading *reading = context;
    reading->columns = (int64_t) row_number(row, 0);
    return false;
}

static bool take_texts(void *context, const struct database_row *row)
{
    struct reading *reading = context;
    for (int i = 0; i < 4; i++) {
        const char *text = row_text(row, i);
        reading->texts[i] = text != NULL ? arena_format(reading->arena, "%s", text) : NULL;
    }
    return false;
}

bool stored_advice_read(struct database *database, struct arena *arena,
                        struct stored_advice *advice, struct failure *failure)
{
    static const char table[] = "SELECT count(*) FROM pragma_table_info('tune_advice')";
    static const char old[]
        = "SELECT sentence, choice, NULL, NULL FROM tune_advice WHERE runs = " RUNS_NOW;
    static const char row[]
        = "SELECT sentence, choice, headline, ruling FROM tune_advice WHERE runs = " RUNS_NOW;
    struct reading r = {.arena = arena};
    const bool good
        = database_each(database, table, 0, take_columns, &r, failure)
          && (r.columns == 0
              || database_each(database, r.columns > 3 ? row : old, 0, take_texts, &r, failure));
    *advice = (struct stored_advice){r.texts[0], r.texts[1], r.texts[2], r.texts[3]};
    return good;
}
