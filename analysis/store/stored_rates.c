#include "analysis/store/stored_rates.h"

#include <math.h>
#include <sqlite3.h>
#include <stdio.h>
#include <string.h>

#include "analysis/store/rows.h"
#include "analysis/store/writer.h"

#define OLD_RUN_COLUMNS 12 /* from `plain_runs` to `other_causes` */
#define OLD_DAILY_COLUMNS 3
#define ROUNDS_MAX 1000 /* going on with an estimate repeats its rounds */

/* The method of 0.16.0 had two kinds of runs, and only its plain ones replayed recordings. */
static const char select_rate[]
    = "SELECT per_day, low_per_day, high_per_day, undisturbed, recorded_days, stall_ns, stall_kind,"
      " stall_target, example, example_at_ns, example_duration_ns, example_seed, example_election,"
      " iif(nominal_runs ISNULL, made_by, NULL), worst_leader,"
      " ifnull(effective_sample_size, plain_count + extra_count), estimate_rounds,"
      " ifnull(nominal_runs, plain_runs + extra_runs), ifnull(estimate_events, 0), episodes,"
      " ifnull(nominal_days, plain_days), cut_stalls_per_day, unbiased_delay, single_stall + 1"
      " FROM conclave_rate WHERE run_id = ?9";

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

static double next_real(struct reader *r)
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

static void next_text(struct reader *r, char *into, size_t size)
{
    const char *text = row_text(r->row, r->column++);
    snprintf(into, size, "%s", text != NULL && strlen(text) < size ? text : "");
}

static void read_example(struct reader *r, struct rate_example *x)
{
    x->length = next_time(r);
    x->fault = next_fault_kind(r);
    x->target = next_word(r, stall_target_names);
    x->kind = next_word(r, rate_example_names);
    x->at = next_time(r);
    x->duration = next_time(r);
    x->seed = next_count(r);
    x->election = (uint32_t) next_count(r);
}

static bool take_rate(void *context, const struct database_row *row)
{
    struct rate *rate = context;
    struct reader r = {row, 0};
    rate->per_day.value = next_real(&r);
    rate->per_day.low = fmin(next_real(&r), rate->per_day.value);
    rate->per_day.high = fmax(next_real(&r), rate->per_day.value);
    rate->is_undisturbed = next_count(&r) != 0;
    rate->recorded_days = next_real(&r);
    read_example(&r, &rate->example);
    next_text(&r, rate->earlier_version, sizeof rate->earlier_version);
    next_text(&r, rate->worst_leader, sizeof rate->worst_leader);
    rate->effective_size = next_real(&r);
    const uint64_t rounds = next_count(&r);
    rate->runs = next_count(&r);
    rate->events = next_count(&r);
    rate->episodes = next_count(&r);
    rate->days = next_real(&r);
    rate->cut_per_day = next_real(&r);
    rate->has_unbiased_delay = next_count(&r) != 0;
    rate->single_stall = (uint32_t) next_count(&r);
    if (rounds <= ROUNDS_MAX)
        rate->rounds = (uint32_t) rounds;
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
    if (!database_each(d, select_rate, run, take_rate, &kept->rate, failure))
        return NULL;
    kept->is_final = kept->rate.earlier_version[0] != '\0';
    rates->first = kept;
    return kept;
}

/* ---- Writing --------------------------------------------------------------------------------- */

static void put_nulls(struct row *row, unsigned count)
{
    for (unsigned i = 0; i < count; i++)
        row_null(row);
}

static void put_example(struct row *row, const struct rate_example *x)
{
    row_integer(row, x->length);
    row_text_or_null(row, x->length > 0 ? fault_kinds[x->fault]->name : NULL);
    row_text_or_null(row, x->length > 0 ? stall_target_names[x->target] : NULL);
    row_fixed_text(row, rate_example_names[x->kind]);
    row_integer(row, x->at);
    row_integer(row, x->duration);
    row_integer(row, (int64_t) x->seed);
    row_integer(row, x->election);
}

static bool write_rate(struct rows *rows, const struct rate *rate)
{
    struct row row = row_begin(rows, TABLE_RATE);
    row_real_number(&row, rate->per_day.value);
    row_real_number(&row, rate->per_day.low);
    if (rate_has_upper_end(rate))
        row_real_number(&row, rate->per_day.high);
    else
        row_null(&row);
    put_nulls(&row, OLD_RUN_COLUMNS);
    row_integer(&row, rate->is_undisturbed);
    row_real_number(&row, rate->recorded_days);
    put_nulls(&row, OLD_DAILY_COLUMNS);
    put_example(&row, &rate->example);
    row_fixed_text(&row, CONCLAVE_VERSION);
    row_text_or_null(&row, rate->worst_leader[0] != '\0' ? rate->worst_leader : NULL);
    row_real_number(&row, rate->effective_size);
    row_integer(&row, rate->rounds);
    row_integer(&row, (int64_t) rate->runs);
    row_integer(&row, (int64_t) rate->events);
    row_integer(&row, (int64_t) rate->episodes);
    row_real_number(&row, rate->days);
    row_real_number(&row, rate->cut_per_day);
    row_integer(&row, rate->has_unbiased_delay);
    if (rate->single_stall > 0)
        row_integer(&row, rate->single_stall - 1);
    else
        row_null(&row);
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
