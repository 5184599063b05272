#include "analysis/compare/until.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/compare/table.h"
#include "scenarios/language/text/units.h"

/* ---- The text -------------------------------------------------------------------------------- */

static bool has_suffix(const char *name, const char *suffix)
{
    size_t length = strlen(name), wanted = strlen(suffix);
    return length >= wanted && strcmp(name + length - wanted, suffix) == 0;
}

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
            "--until needs METRIC ± SHARE, for example 'election_time.p99 ± 5%%', not `%s`", text);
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
    if (has_suffix(u->metric->name, ".max"))
        return failure_set_user(failure, "--until: a maximum has no confidence interval; use a "
                                         "quantile, for example `.p99`");
    u->tightness = (double) rate / 4294967296.0;
    const char *dot = strrchr(u->metric->name, '.');
    u->of_elections = dot != NULL && dot[1] == 'p';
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

/* `to` is TIME_NONE if the run ended first. */
static void add_time(const struct adding *a, sim_ns from, sim_ns to)
{
    const sim_ns end = to == TIME_NONE ? a->result->ended_at : to;
    if (from != TIME_NONE && end >= from)
        add(a, (double) (end - from) / 1e9, to == TIME_NONE);
}

static bool is_about(const struct adding *a, const char *prefix)
{
    return strncmp(a->until->metric->name, prefix, strlen(prefix)) == 0;
}

static void add_elections(const struct adding *a)
{
    const struct run_result *r = a->result;
    const bool after_start = is_about(a, "reelection_time.");
    const bool from_candidacy = after_start || is_about(a, "election_time.");
    for (const struct election_row *e = r->elections; e < r->elections + r->election_count; e++)
        if (is_about(a, "detection_time."))
            add_time(a, e->vacant, e->started);
        else if (e->outcome != ELECTION_FAILED && !(after_start && e->trigger == TRIGGER_STARTUP))
            add_time(a, from_candidacy ? e->started : e->vacant, e->decided);
    if (!from_candidacy)
        add_time(a, r->vacant_since, TIME_NONE);
}

static void add_outages(const struct adding *a)
{
    for (uint32_t i = 1; i < a->result->outage_count; i++) {
        const struct outage_row *o = &a->result->outages[i];
        add_time(a, o->begin, o->open ? TIME_NONE : o->end);
    }
}

static void add_write_outages(const struct adding *a)
{
    const struct client_view *v = a->result->clients;
    for (uint32_t i = 0; i < v->outage_count; i++) {
        const bool open = v->outage_is_open && i + 1 == v->outage_count;
        add_time(a, v->outages[i].begin, open ? TIME_NONE : v->outages[i].end);
    }
}

void until_add(struct until *u, unsigned variant, const struct run_record *record)
{
    const struct adding a = {u, &u->variants[variant], &record->result};
    const struct metric_value *m = &record->result.metrics[u->metric - metric_infos];
    if (!m->defined)
        return;
    /* An open value would leave a mean without an upper end for good, so it counts as it is. */
    if (!u->of_elections)
        add(&a, m->lo, false);
    else if (is_about(&a, "downtime."))
        add_outages(&a);
    else if (is_about(&a, "write_outage."))
        add_write_outages(&a);
    else
        add_elections(&a);
    a.samples->open |= m->unbounded || m->hi > m->lo;
}

/* ---- Figures --------------------------------------------------------------------------------- */

static struct quantile figure_of(struct until *u, const struct until_samples *s)
{
    struct quantile q = {.low = -(double) INFINITY, .high = (double) INFINITY};
    struct ranking ranking;
    if (s->count == 0)
        return q;
    if (!u->of_elections) {
        q = estimate_mean(u->metric->unit, s->values, s->count);
        q.at_least = s->open;
    } else if (ranking_make(&ranking, s->values, s->count)) {
        q = estimate_quantile(&ranking, strtod(strrchr(u->metric->name, '.') + 2, NULL) / 100);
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
    if (q.value == 0 && !u->of_elections)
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
                u->of_elections ? "election" : "run", plural(count, "", "s"),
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
        json_unsigned(j, u->of_elections ? "elections" : "runs", u->variants[i].count);
        json_real(j, "value", isfinite(q.value), q.value);
        json_real(j, "low", isfinite(q.low), q.low);
        json_real(j, "high", isfinite(q.high), q.high);
        json_bool(j, "reached", is_tight(u, q));
        json_end(j, '}');
    }
    json_end(j, ']');
    json_end(j, '}');
}
