#include "analysis/search/sweep/until.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/memory.h"
#include "scenarios/language/text/units.h"
#include "sim/observe/metric_samples.h"

/* ---- The text -------------------------------------------------------------------------------- */

bool until_open(struct until *u, const char *text, unsigned variants, struct failure *failure)
{
    const char *sign = strstr(text, "±"), *why;
    size_t sign_length = strlen("±");
    *u = (struct until){0};
    if (sign == NULL) {
        sign = strstr(text, "+-");
        sign_length = 2;
    }
    if (sign == NULL)
        return failure_set_user(
            failure,
            "--until needs METRIC ± SHARE, for example 'failover_time.p99 ± 5%%', not `%s`", text);
    size_t length = (size_t) (sign - text);
    while (length > 0 && text[length - 1] == ' ')
        length--;
    const char *share = sign + sign_length + strspn(sign + sign_length, " ");
    uint64_t rate;
    uint32_t metric;
    if (!metric_named(text, length, &metric, failure))
        return false;
    if (!read_rate(share, strlen(share), &rate, &why))
        return failure_set_user(failure, "--until: `%s` %s", share, why);
    if (rate == 0)
        return failure_set_user(failure, "--until: ± 0%% can never be reached; use a larger share");
    u->metric = &metric_infos[metric];
    if (metric_estimate(u->metric) == ESTIMATE_MAX)
        return failure_set_user(failure, "--until: a maximum has no confidence interval; use a "
                                         "quantile, for example `.p99`");
    u->tightness = (double) rate / 4294967296.0;
    u->pools_samples = metric_estimate(u->metric) == ESTIMATE_QUANTILE;
    u->variants = memory_array(variants, sizeof *u->variants);
    u->variant_count = variants;
    return true;
}

void until_close(struct until *u)
{
    for (unsigned i = 0; u->variants != NULL && i < u->variant_count; i++)
        table_row_free(&u->variants[i]);
    free(u->variants);
    *u = (struct until){0};
}

/* ---- Values ---------------------------------------------------------------------------------- */

void until_add(struct until *u, unsigned variant, const struct run_record *record)
{
    if (run_record_is_complete(record))
        table_row_add(&u->variants[variant], u->metric, record, (int64_t) record->result.seed);
}

static size_t count_of(const struct until *u, unsigned variant)
{
    return u->pools_samples ? u->variants[variant].sample_count : u->variants[variant].count;
}

static struct estimate estimate_of(const struct until *u, struct table_row *row)
{
    table_row_measure(row, u->metric, Z_FIXED);
    if (row->measurement.runs.count == 0)
        return (struct estimate){.low = -(double) INFINITY, .high = (double) INFINITY};
    return table_row_estimate(row, u->metric);
}

/* More runs do not help a value of 0, because every share of it is 0. Nor do they give an upper
 * end to times that are cut off. */
static bool is_tight(const struct until *u, const struct table_row *row, struct estimate q)
{
    if (!isfinite(q.low))
        return false;
    if (q.value == 0 && !u->pools_samples)
        return true;
    if (row->measurement.is_cut_off)
        return q.value - q.low <= u->tightness * q.value;
    return (q.high - q.low) / 2 <= u->tightness * q.value;
}

bool until_reached(struct until *u)
{
    bool reached = true;
    for (unsigned i = 0; reached && i < u->variant_count; i++)
        reached = is_tight(u, &u->variants[i], estimate_of(u, &u->variants[i]));
    return reached;
}

void until_tell(struct until *u, char *const *names, FILE *out)
{
    for (unsigned i = 0; i < u->variant_count; i++) {
        const struct estimate q = estimate_of(u, &u->variants[i]);
        const size_t count = count_of(u, i);
        fprintf(out, "  %s %s of %zu %s%s%s%s: %s\n", u->metric->name,
                count == 0 ? "-" : value_with_interval(u->metric->unit, q).text, count,
                u->pools_samples ? metric_sample_noun(u->metric) : "run", plural(count, "", "s"),
                *names[i] == '\0' ? "" : ", ", names[i],
                is_tight(u, &u->variants[i], q) ? "narrow enough" : "not narrow enough yet");
    }
}

void until_write_json(struct until *u, char *const *names, struct json *j)
{
    json_begin(j, "until", '{');
    json_text(j, "metric", u->metric->name);
    json_real(j, "tightness", true, u->tightness);
    json_bool(j, "reached", until_reached(u));
    json_begin(j, "variants", '[');
    for (unsigned i = 0; i < u->variant_count; i++) {
        struct estimate q = estimate_of(u, &u->variants[i]);
        json_begin(j, NULL, '{');
        json_text(j, "variant", names[i]);
        json_unsigned(j, u->pools_samples ? "elections" : "runs", count_of(u, i));
        json_real(j, "value", count_of(u, i) > 0 && isfinite(q.value), q.value);
        json_real(j, "low", isfinite(q.low), q.low);
        json_real(j, "high", isfinite(q.high), q.high);
        json_bool(j, "reached", is_tight(u, &u->variants[i], q));
        json_end(j, '}');
    }
    json_end(j, ']');
    json_end(j, '}');
}
