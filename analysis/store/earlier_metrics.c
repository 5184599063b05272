#include "analysis/store/earlier_metrics.h"

#include <sqlite3.h>
#include <string.h>

#define ONE_NAME_SINCE 13 /* the first schema without the names of renamed_metrics[] */

/* `downtime` now has another meaning, and a column must not mix the two. */
static const struct renamed_metric of_first_schema[] = {
    {"downtime.mean", "failover_time.mean"}, {"downtime.p50", "failover_time.p50"},
    {"downtime.p90", "failover_time.p90"},   {"downtime.p99", "failover_time.p99"},
    {"downtime.max", "failover_time.max"},   {NULL, NULL},
};

const struct renamed_metric *earlier_metric_at(int version, unsigned n)
{
    for (const struct renamed_metric *m = of_first_schema; version == 1 && m->before != NULL; m++)
        if (n-- == 0)
            return m;
    for (const struct renamed_metric *m = renamed_metrics;
         version < ONE_NAME_SINCE && m->before != NULL; m++)
        if (n-- == 0)
            return m;
    return NULL;
}

const char *earlier_metric_name(const char *name)
{
    const char *now = renamed_metric_find(of_first_schema, name, strlen(name));
    return now != NULL ? now : name;
}

const char *earlier_substitute(const char *name)
{
    static const struct {
        const char *now, *before;
    } substitutes[] = {{"leader_changes", "elections_per_hour"},
                       {"reelection_time.mean", "election_time.mean"},
                       {"false_failovers", "spurious_elections"}};
    for (size_t i = 0; i < sizeof substitutes / sizeof *substitutes; i++)
        if (strcmp(substitutes[i].now, name) == 0)
            return substitutes[i].before;
    return name;
}

void earlier_metrics_write_name(sqlite3_str *sql, int version)
{
    const struct renamed_metric *m;
    if (earlier_metric_at(version, 0) == NULL) {
        sqlite3_str_appendall(sql, "name");
        return;
    }
    sqlite3_str_appendall(sql, "CASE name");
    for (unsigned n = 0; (m = earlier_metric_at(version, n)) != NULL; n++)
        sqlite3_str_appendf(sql, " WHEN %Q THEN %Q", m->before, m->now);
    sqlite3_str_appendall(sql, " ELSE name END");
}

/* With the dot, the file `split_brain_time.csv` is one word, and keeps its name. */
#define WORD_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_."

static bool may_have_old_name(const char *text)
{
    for (const struct renamed_metric *m = renamed_metrics; m->before != NULL; m++)
        if (strstr(text, m->before) != NULL)
            return true;
    return false;
}

static void replace_names(sqlite3_context *context, int, sqlite3_value **arguments)
{
    const char *text = (const char *) sqlite3_value_text(arguments[0]);
    if (text == NULL || !may_have_old_name(text)) {
        sqlite3_result_value(context, arguments[0]);
        return;
    }
    sqlite3_str *result = sqlite3_str_new(NULL);
    while (*text != '\0') {
        const size_t word = strspn(text, WORD_CHARACTERS);
        const size_t gap = strcspn(text + word, WORD_CHARACTERS);
        const char *now = renamed_metric_find(renamed_metrics, text, word);
        if (now != NULL)
            sqlite3_str_appendall(result, now);
        else
            sqlite3_str_append(result, text, (int) word);
        sqlite3_str_append(result, text + word, (int) gap);
        text += word + gap;
    }
    sqlite3_result_text(context, sqlite3_str_finish(result), -1, sqlite3_free);
}

bool earlier_metrics_define(sqlite3 *db)
{
    const int flags = SQLITE_UTF8 | SQLITE_DETERMINISTIC | SQLITE_DIRECTONLY;
    return sqlite3_create_function(db, "conclave_present_names", 1, flags, NULL, replace_names,
                                   NULL, NULL)
           == SQLITE_OK;
}
