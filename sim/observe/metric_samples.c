#include "sim/observe/metric_samples.h"

#include "sim/assert.h"
#include "sim/observe/metric_traits.h"

struct walk {
    const struct run_result *result;
    metric_sample_visitor *visit;
    void *context;
};

/* `to` is TIME_NONE if the run ended first. */
static void sample(const struct walk *w, sim_ns from, sim_ns to)
{
    const sim_ns end = to == TIME_NONE ? w->result->ended_at : to;
    if (from != TIME_NONE && end >= from)
        w->visit(w->context, end - from, to == TIME_NONE);
}

static void until_decided(const struct walk *w, sim_ns from, const struct election_row *e)
{
    sim_assert(e->outcome != ELECTION_OPEN || e->decided == TIME_NONE);
    if (e->outcome != ELECTION_FAILED)
        sample(w, from, e->decided);
}

static void walk_elections(const struct walk *w, const struct run_result *r)
{
    for (uint32_t i = 0; i < r->election_count; i++)
        until_decided(w, r->elections[i].started, &r->elections[i]);
}

static void walk_reelections(const struct walk *w, const struct run_result *r)
{
    for (uint32_t i = 0; i < r->election_count; i++)
        if (r->elections[i].trigger != TRIGGER_STARTUP)
            until_decided(w, r->elections[i].started, &r->elections[i]);
}

bool election_is_failover(const struct election_row *e)
{
    return e->vacant != TIME_NONE && (e->trigger != TRIGGER_TIMEOUT || e->vacant != e->lost);
}

bool result_ends_in_failover(const struct run_result *r)
{
    if (r->vacant_since != TIME_NONE || r->election_count == 0)
        return r->vacant_since != TIME_NONE;
    const struct election_row *last = &r->elections[r->election_count - 1];
    sim_assert(last->outcome != ELECTION_OPEN || last->decided == TIME_NONE);
    return last->outcome == ELECTION_OPEN && election_is_failover(last);
}

static void walk_detections(const struct walk *w, const struct run_result *r)
{
    for (uint32_t i = 0; i < r->election_count; i++)
        if (election_is_failover(&r->elections[i]))
            sample(w, r->elections[i].vacant, r->elections[i].started);
    sample(w, r->vacant_since, TIME_NONE);
}

static void walk_failovers(const struct walk *w, const struct run_result *r)
{
    for (uint32_t i = 0; i < r->election_count; i++)
        if (election_is_failover(&r->elections[i]))
            until_decided(w, r->elections[i].vacant, &r->elections[i]);
    sample(w, r->vacant_since, TIME_NONE);
}

/* The start is left out: it has a metric of its own. */
static void walk_outages(const struct walk *w, const struct run_result *r)
{
    for (uint32_t i = 1; i < r->outage_count; i++) {
        const struct outage_row *o = &r->outages[i];
        sim_assert(o->begin >= o[-1].end);
        w->visit(w->context, o->end - o->begin, o->open);
    }
}

static void walk_write_outages(const struct walk *w, const struct run_result *r)
{
    const struct client_view *v = r->clients;
    sim_assert(v->outage_count > 0 || !v->outage_is_open);
    for (uint32_t i = 0; i < v->outage_count; i++)
        w->visit(w->context, v->outages[i].end - v->outages[i].begin,
                 v->outage_is_open && i + 1 == v->outage_count);
}

static const struct family {
    enum metric_family family;
    const char *noun;
    void (*walk)(const struct walk *w, const struct run_result *r);
} families[] = {
    {FAMILY_ELECTION_TIME, "election", walk_elections},
    {FAMILY_REELECTION_TIME, "election", walk_reelections},
    {FAMILY_DETECTION_TIME, "failover", walk_detections},
    {FAMILY_FAILOVER_TIME, "failover", walk_failovers},
    {FAMILY_DOWNTIME, "outage", walk_outages},
    {FAMILY_WRITE_OUTAGE, "write outage", walk_write_outages},
};

static const struct family *family_of(const struct metric_info *metric)
{
    for (const struct family *f = families; f < families + sizeof families / sizeof *f; f++)
        if (metric_has_family(metric, f->family))
            return metric_has_statistic(metric, STATISTIC_OF_SAMPLES) ? f : NULL;
    return NULL;
}

const char *metric_sample_noun(const struct metric_info *metric)
{
    const struct family *family = family_of(metric);
    return family == NULL ? NULL : family->noun;
}

void metric_visit_samples(const struct metric_info *metric, const struct run_result *result,
                          metric_sample_visitor *visit, void *context)
{
    const struct family *family = family_of(metric);
    sim_assert(family != NULL);
    family->walk(&(struct walk){result, visit, context}, result);
}
