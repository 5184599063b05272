#include "analysis/store/stored_rates.h"

#include <math.h>
#include <sqlite3.h>
#include <string.h>

#include "analysis/store/rows.h"
#include "analysis/store/writer.h"

#define FIRST_STATE_COLUMN 4 /* the columns before it follow from the others */

/* ---- Reading --------------------------------------------------------------------------------- */

/* Users can edit a database, so each value is brought into its range. */
struct reader {
    const struct database_row *row;
    int column;
};

static uint64_t next_count(struct reader *r)
{
    const int64_t value = row_number(r->row, r->column++);
    return value > 0 ? (uint64_t) value : 0;
}

static sim_ns next_time(struct reader *r)
{
    const uint64_t value = next_count(r);
    return value < DISTRIBUTION_MAX ? (sim_ns) value : 0;
}

static double next_days(struct reader *r)
{
    const double value = row_real(r->row, r->column++);
    return isfinite(value) && value > 0 ? value : 0;
}

static uint32_t next_word(struct reader *r, const char *const *words)
{
    const char *text = row_text(r->row, r->column++);
    for (uint32_t i = 0; text != NULL && words[i] != NULL; i++)
        if (strcmp(words[i], text) == 0)
            return i;
    return 0;
}

static uint32_t next_fault_kind(struct reader *r)
{
    const char *text = row_text(r->row, r->column++);
    for (uint32_t i = 0; text != NULL && fault_kinds[i] != NULL; i++)
        if (strcmp(fault_kinds[i]->name, text) == 0)
            return i;
    return 0;
}

static void read_runs(struct reader *r, struct rate_runs *runs)
{
    runs->runs = next_count(r);
    runs->events = next_count(r);
    runs->count = next_count(r);
    runs->simulated_days = next_days(r);
    runs->days = next_days(r);
}

static bool take_rate(void *context, const struct database_row *row)
{
    struct rate *rate = context;
    struct rate_example *x = &rate->example;
    struct reader r = {row, FIRST_STATE_COLUMN};
    read_runs(&r, &rate->plain);
    read_runs(&r, &rate->extra);
    rate->other_count = next_count(&r);
    rate->has_other_causes = next_count(&r) != 0;
    rate->is_undisturbed = next_count(&r) != 0;
    rate->recorded_days = next_days(&r);
    rate->daily_entries = next_count(&r);
    rate->daily_count = next_count(&r);
    rate->daily_entry = (uint32_t) next_count(&r);
    x->length = next_time(&r);
    x->fault = next_fault_kind(&r);
    x->target = next_word(&r, stall_target_names);
    x->kind = next_word(&r, rate_example_names);
    x->at = next_time(&r);
    x->duration = next_time(&r);
    x->seed = next_count(&r);
    x->election = (uint32_t) next_count(&r);
    if (rate->other_count > rate->plain.count || rate->plain.events == 0)
        *rate = (struct rate){0};
    return false;
}

struct kept_rate *stored_rate_of(struct database *d, int64_t run, struct failure *failure)
{
    struct kept_rates *rates = database_rates(d);
    struct kept_rate *kept = rates->first;
    while (kept != NULL && kept->run != run)
        kept = kept->next;
    if (kept != NULL)
        return kept;
    kept = arena_array(&rates->arena, 1, sizeof *kept);
    *kept = (struct kept_rate){run, .next = rates->first};
    if (!database_each(d, "SELECT * FROM conclave_rate WHERE run_id = ?9", run, take_rate,
                       &kept->rate, failure))
        return NULL;
    rates->first = kept;
    return kept;
}

/* ---- Writing --------------------------------------------------------------------------------- */

static void put_runs(struct row *row, const struct rate_runs *runs)
{
    row_integer(row, (int64_t) runs->runs);
    row_integer(row, (int64_t) runs->events);
    row_integer(row, (int64_t) runs->count);
    row_real_number(row, runs->simulated_days);
    row_real_number(row, runs->days);
}

static bool write_rate(struct rows *rows, const struct rate *rate)
{
    const struct estimate e = rate_per_day(rate);
    const struct rate_example *x = &rate->example;
    struct row row = row_begin(rows, TABLE_RATE);
    row_real_number(&row, e.value);
    row_real_number(&row, e.low);
    if (isfinite(e.high))
        row_real_number(&row, e.high);
    else
        row_null(&row);
    put_runs(&row, &rate->plain);
    put_runs(&row, &rate->extra);
    row_integer(&row, (int64_t) rate->other_count);
    row_integer(&row, rate->has_other_causes);
    row_integer(&row, rate->is_undisturbed);
    row_real_number(&row, rate->recorded_days);
    row_integer(&row, (int64_t) rate->daily_entries);
    row_integer(&row, (int64_t) rate->daily_count);
    row_integer(&row, rate->daily_entry);
    row_integer(&row, x->length);
    row_text_or_null(&row, x->length > 0 ? fault_kinds[x->fault]->name : NULL);
    row_text_or_null(&row, x->length > 0 ? stall_target_names[x->target] : NULL);
    row_fixed_text(&row, rate_example_names[x->kind]);
    row_integer(&row, x->at);
    row_integer(&row, x->duration);
    row_integer(&row, (int64_t) x->seed);
    row_integer(&row, x->election);
    return row_end(&row);
}

static bool write_changed(struct rows *rows, const void *context)
{
    const struct kept_rates *rates = context;
    for (const struct kept_rate *kept = rates->first; kept != NULL; kept = kept->next) {
        if (!kept->is_changed)
            continue;
        rows->run = kept->run;
        if (!rows_execute(rows->db, sqlite3_mprintf("DELETE FROM conclave_rate WHERE run_id = %lld",
                                                    (long long) kept->run))
            || !write_rate(rows, &kept->rate))
            return false;
    }
    return true;
}

bool stored_rates_write(struct store *s, struct database *d, struct failure *failure)
{
    const struct kept_rates *rates = database_rates(d);
    const struct kept_rate *changed = rates->first;
    while (changed != NULL && !changed->is_changed)
        changed = changed->next;
    return changed == NULL || store_note(s, write_changed, rates, "writing rates", failure);
}
