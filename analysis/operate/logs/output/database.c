/* Stores a timeline in the tables of simulated runs. */
#include <limits.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/operate/logs/output/words.h"
#include "analysis/store/rows.h"
#include "sim/metrics.h"

static void put_number(struct row *row, bool known, int64_t number)
{
    if (known)
        row_integer(row, number);
    else
        row_null(row);
}

static void put_time(struct row *row, const struct log_timeline *t, sim_ns at)
{
    put_number(row, at != TIME_NONE, at != TIME_NONE ? at - t->log->begin : 0);
}

/* Ends a row whose other columns the logs cannot tell. */
static bool end_row(struct row *row)
{
    while (!row->bad && row->next < row->end)
        row_null(row);
    return row_end(row);
}

static bool write_run(struct rows *rows, const struct log_timeline *t)
{
    struct builder b;
    log_timeline_print(builder_open(&b, t->log->arena), t, AUDIENCE_FILE, true, INT_MAX);
    const char *text = builder_close(&b);
    const char *parameters
        = arena_format(t->log->arena, "{\"begin\":\"%s\"}", stamp_text(t->log->begin, 'T').text);
    struct row row = row_begin(rows, TABLE_RUN);
    row_text_or_null(&row, words_scope(t).text);
    row_text_or_null(&row, "");
    row_text_or_null(&row, t->system->system.name);
    row_text_or_null(&row, t->system->system.algorithm->name);
    row_null(&row); /* seed */
    put_number(&row, !t->partial, t->log->candidates);
    put_time(&row, t, t->log->end);
    row_text_or_null(&row, parameters);
    row_text_or_null(&row, text);
    row_text_or_null(&row, CONCLAVE_VERSION);
    for (int i = 0; i < 3; i++) /* events, messages, trace hash */
        row_null(&row);
    row_text_or_null(&row, OUTCOME_OBSERVED);
    row_null(&row); /* drawn */
    if (!end_row(&row))
        return false;
    row = row_begin(rows, TABLE_ORIGIN);
    row_text_or_null(&row, "");
    row_text_or_null(&row, "{}");
    row_text_or_null(&row, "{}");
    return end_row(&row);
}

static bool write_election(struct rows *rows, const struct log_timeline *t,
                           const struct leadership *c, uint32_t number)
{
    struct row row = row_begin(rows, TABLE_ELECTION);
    row_integer(&row, number);
    row_text_or_null(&row, c->cause <= LOG_CAUSE_CRASH && c->cause != LOG_CAUSE_UNKNOWN
                               ? log_causes[c->cause]
                               : NULL);
    row_text_or_null(&row, "won");
    row_text_or_null(&row, c->predecessor != 0 ? t->members[c->predecessor].name : NULL);
    row_text_or_null(&row, t->members[c->member].name);
    put_number(&row, c->term != NO_TERM, c->term);
    put_time(&row, t, c->vacant_late ? TIME_NONE : c->vacant);
    put_time(&row, t, c->started);
    put_time(&row, t, c->at);
    return end_row(&row);
}

static bool write_outage(struct rows *rows, const struct log_timeline *t,
                         const struct leadership *c, uint32_t number)
{
    struct row row = row_begin(rows, TABLE_OUTAGE);
    row_integer(&row, number);
    row_text_or_null(&row, c->cause != LOG_CAUSE_UNKNOWN ? log_causes[c->cause] : NULL);
    put_time(&row, t, c->vacant_late ? TIME_NONE : c->vacant);
    put_time(&row, t, c->at);
    return end_row(&row);
}

static bool write_leadership(struct rows *rows, const struct log_timeline *t,
                             const struct leadership *c)
{
    static const char *const reasons[LOG_CAUSE_COUNT]
        = {[LOG_CAUSE_TRANSFER] = "transfer",  [LOG_CAUSE_STOP] = "stop",
           [LOG_CAUSE_CRASH] = "crash",        [LOG_CAUSE_LEASE] = "lease_expired",
           [LOG_CAUSE_QUORUM] = "lost_quorum", [LOG_CAUSE_OUTBID] = "higher_term"};
    const bool leads_on = c + 1 == t->ending && !t->leaderless;
    const sim_ns lost = c[1].vacant != TIME_NONE ? c[1].vacant : c[1].at;
    struct row row = row_begin(rows, TABLE_LEADERSHIP);
    row_text_or_null(&row, t->members[c->member].name);
    put_number(&row, c->term != NO_TERM, c->term);
    put_time(&row, t, c->at);
    put_time(&row, t, later(c->end != NULL ? earlier(c->end->at, lost) : lost, c->at));
    row_text_or_null(&row,
                     leads_on ? "run_ended" : reasons[c[1].predecessor != 0 ? c[1].cause : 0]);
    return end_row(&row);
}

static bool write_metrics(struct rows *rows, const struct log_timeline *t)
{
    const sim_ns span = t->log->end - t->log->begin;
    bool good = true;
    for (uint32_t i = 0; good && i < metric_count(); i++) {
        const char *name = metric_infos[i].name;
        struct row row = row_begin(rows, TABLE_METRIC);
        row_fixed_text(&row, name);
        if (!t->partial && strcmp(name, "elections") == 0)
            row_real_number(&row, t->changes);
        else if (!t->partial && strcmp(name, "elections_per_hour") == 0 && span > 0)
            row_real_number(&row, t->changes * (double) HOUR / (double) span);
        good = end_row(&row);
    }
    return good;
}

static bool write_rows(struct rows *rows, const void *timeline)
{
    const struct log_timeline *t = timeline;
    uint32_t elections = 0, outages = 0;
    bool good = write_run(rows, t) && write_metrics(rows, t);
    for (const struct leadership *c = t->leaderships; good && c < t->ending; c++) {
        const bool change = is_leader_change(c);
        const bool elected = (change || c->exact) && !is_leader_restart(c);
        good = write_leadership(rows, t, c) && (!elected || write_election(rows, t, c, ++elections))
               && (!change || write_outage(rows, t, c, ++outages));
    }
    return good;
}

bool log_timeline_store(const struct log_timeline *t, struct store *store)
{
    return store_write_observed(store, write_rows, t, t->log->failure);
}
