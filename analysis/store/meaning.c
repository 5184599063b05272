#include "analysis/store/meaning.h"

#include <sqlite3.h>
#include <string.h>

/* The columns of EXPLAIN, without the comment at the end. */
enum { EXPLAIN_OPCODE = 1, EXPLAIN_P4 = 5, EXPLAIN_COLUMN_COUNT = 7 };

/* FNV-1a, with the terminating zero. */
static void add_text(struct meaning *meaning, const char *text)
{
    for (size_t i = 0; i == 0 || text[i - 1] != '\0'; i++)
        meaning->digest = (meaning->digest ^ (unsigned char) text[i]) * UINT64_C(0x100000001b3);
}

static const char *text_of(sqlite3_stmt *row, int column)
{
    const unsigned char *text = sqlite3_column_text(row, column);
    return text == NULL ? "" : (const char *) text;
}

/* Two operands differ between equal programs: the generation of the schema, and an address. */
static void add_instruction(struct meaning *meaning, sqlite3_stmt *row)
{
    const bool varies = strcmp(text_of(row, EXPLAIN_OPCODE), "Transaction") == 0
                        || strncmp(text_of(row, EXPLAIN_P4), "vtab:", 5) == 0;
    for (int i = 0; i < EXPLAIN_COLUMN_COUNT; i++)
        if (i != EXPLAIN_P4 || !varies)
            add_text(meaning, text_of(row, i));
}

static int add_bytecode(struct meaning *meaning, sqlite3 *db, const char *sql)
{
    sqlite3_stmt *statement = NULL;
    char *explain = sqlite3_mprintf("EXPLAIN %s", sql);
    int code = sqlite3_prepare_v2(db, explain, -1, &statement, NULL);
    sqlite3_free(explain);
    if (code != SQLITE_OK)
        return code;
    while (sqlite3_step(statement) == SQLITE_ROW)
        add_instruction(meaning, statement);
    return sqlite3_finalize(statement);
}

int meaning_add(struct meaning *meaning, struct sqlite3 *db, const char *sql, const char *prefix,
                const char *name)
{
    sqlite3_stmt *statement = NULL;
    int code = sqlite3_prepare_v2(db, sql, -1, &statement, NULL);
    meaning->is_broken |= code == SQLITE_ERROR;
    if (statement == NULL)
        return code == SQLITE_ERROR ? SQLITE_OK : code;
    const size_t length = strlen(prefix);
    for (int i = 0; i < sqlite3_column_count(statement); i++) {
        const char *column = sqlite3_column_name(statement, i);
        if (strncmp(column, prefix, length) == 0 && strcmp(column + length, name) == 0)
            add_text(meaning, name);
        else
            add_text(meaning, column);
    }
    (void) sqlite3_finalize(statement);
    return add_bytecode(meaning, db, sql);
}

bool meaning_is_same(const struct meaning *a, const struct meaning *b)
{
    return !a->is_broken && !b->is_broken && a->digest == b->digest;
}

struct column_search {
    const char *table, *column;
    bool found;
};

static int note_read(void *context, int action, const char *table, const char *column,
                     const char *database, const char *view)
{
    struct column_search *search = context;
    (void) database;
    (void) view;
    if (action == SQLITE_READ && sqlite3_stricmp(table, search->table) == 0)
        search->found |= sqlite3_stricmp(column, search->column) == 0;
    return SQLITE_OK;
}

bool meaning_reads(struct sqlite3 *db, const char *sql, const char *table, const char *column)
{
    struct column_search search = {table, column, false};
    sqlite3_stmt *statement = NULL;
    (void) sqlite3_set_authorizer(db, note_read, &search);
    (void) sqlite3_prepare_v2(db, sql, -1, &statement, NULL);
    (void) sqlite3_finalize(statement);
    (void) sqlite3_set_authorizer(db, NULL, NULL);
    return search.found;
}
