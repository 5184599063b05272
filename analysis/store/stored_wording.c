#include "analysis/store/stored_wording.h"

#include <string.h>

struct reading {
    struct wording wording;
    bool any, differs;
};

static bool take_words(void *context, const struct database_row *row)
{
    struct reading *reading = context;
    struct wording own = {0};
    for (unsigned i = 0; i < WORDING_COUNT; i++)
        if (!row_is_null(row, (int) i))
            (void) wording_set(&own, (enum wording_word) i, row_text(row, (int) i));
    reading->differs = reading->any && memcmp(&own, &reading->wording, sizeof own) != 0;
    reading->wording = own;
    reading->any = true;
    return !reading->differs;
}

bool stored_wording_read(struct database *database, int64_t run, struct wording *wording,
                         struct failure *failure)
{
#define COLUMN(name, word) ", json_extract(settings, '$.\"terms." word "\"')"
    static const char columns[] = WORDINGS(COLUMN);
#undef COLUMN
    struct reading reading = {.any = false};
    char sql[512];
    (void) snprintf(sql, sizeof sql,
                    "SELECT DISTINCT %s FROM (SELECT DISTINCT settings FROM origin%s)", columns + 2,
                    run == 0 ? "" : " WHERE run_id = ?9");
    if (!database_each(database, sql, run, take_words, &reading, failure))
        return false;
    const struct wording usual = {0};
    *wording = reading.differs ? usual : reading.wording;
    return true;
}
