#include "analysis/compare/until.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/compare/table.h"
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
    u->variants = calloc(variants, sizeof *u->variants);
    u->variant_count = variants;
    return u->variants != NULL || failure_set(failure, "out of memory");
}

void until_close(struct until *u)
{
    for (unsigned i = 0; u->variants != NULL && i < u->variant_count; i++)
        free(u->variants[i].values);
    free(u->variants);
    *u = (struct until){0};
}

/* ---- Samples --------------------------------------------------------------------------------- */

struct adding {
    struct until *until;
    struct until_samples *samples;
    const struct run_result *result;
};

static void add(const struct adding *a, double value, bool open)
{
    const struct run_value new = {value, a->result->seed, (int64_t) a->result->seed, open};
    a->until->out_of_memory |= !ARRAY_APPEND(NULL, a->samples->values, a->samples->count, new);
}

static void add_time(void *adding, sim_ns time, bool open)
{
    add(adding, (double) time / 1e9, open);
}

void until_add(struct until *u, unsigned variant, const struct run_record *record)
{
    struct adding a = {u, &u->variants[variant], &record->result};
    const struct metric_value *m = &record->result.metrics[u->metric - metric_infos];
    if (!m->defined || !run_record_is_complete(record))
        return;
    /* An open value would leave a mean without an upper end for good, so it counts as it is. */
    if (!u->pools_samples)
        add(&a, m->lo, false);
    else
        metric_visit_samples(u->metric, a.result, add_time, &a);
    a.samples->open |= m->unbounded || m->hi > m->lo;
}

/* ---- Figures --------------------------------------------------------------------------------- */

static struct quantile figure_of(struct until *u, const struct until_samples *s)
{
    struct quantile q = {.low = -(double) INFINITY, .high = (double) INFINITY};
    struct ranking ranking;
    if (s->count == 0)
        return q;
    if (!u->pools_samples) {
        q = estimate_mean(u->metric->unit, s->values, s->count);
        q.at_least = s->open;
    } else if (ranking_make(&ranking, s->values, s->count)) {
        q = estimate_quantile(&ranking, metric_share(u->metric));
        free(ranking.sorted);
    } else {
        u->out_of_memory = true;
    }
    return q;
}

/* More runs do not help a figure of 0, because every share of it is 0. Nor do they give an upper
 * end to outages that do not end. */
static bool is_tight(const struct until *u, struct quantile q)
{
    if (!isfinite(q.low))
        return false;
    if (q.value == 0 && !u->pools_samples)
        return true;
    if (q.at_least && !isfinite(q.high))
        return q.value - q.low <= u->tightness * q.value;
    return (q.high - q.low) / 2 <= u->tightness * q.value;
}

bool until_reached(struct until *u)
{
    bool reached = true;
    for (unsigned i = 0; reached && i < u->variant_count; i++)
        reached = is_tight(u, figure_of(u, &u->variants[i]));
    return reached;
}

void until_tell(struct until *u, char *const *names, FILE *out)
{
    for (unsigned i = 0; i < u->variant_count; i++) {
        const struct quantile q = figure_of(u, &u->variants[i]);
        const size_t count = u->variants[i].count;
        fprintf(out, "  %s %s of %zu %s%s%s%s: %s\n", u->metric->name,
                count == 0 ? "-" : figure_with_interval(u->metric->unit, q).text, count,
                u->pools_samples ? metric_sample_noun(u->metric) : "run", plural(count, "", "s"),
                *names[i] == '\0' ? "" : ", ", names[i],
                is_tight(u, q) ? "narrow enough" : "not narrow enough yet");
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
        struct quantile q = figure_of(u, &u->variants[i]);
        json_begin(j, NULL, '{');
        json_text(j, "variant", names[i]);
        json_unsigned(j, u->pools_samples ? "elections" : "runs", u->variants[i].count);
        json_real(j, "value", u->variants[i].count > 0 && isfinite(q.value), q.value);
        json_real(j, "low", isfinite(q.low), q.low);
        json_real(j, "high", isfinite(q.high), q.high);
        json_bool(j, "reached", is_tight(u, q));
        json_end(j, '}');
    }
    json_end(j, ']');
    json_end(j, '}');
}
