#include "analysis/operate/advice/year.h"

#include <math.h>
#include <stdlib.h>

#include "analysis/base/array.h"

#define YEAR_REPAIR 3600.0 /* assumed outage if the cluster does not recover by itself */
#define MONTH (30 * 24 * 3600.0)
#define QUIET_EVENTS 15e3 /* for each share */
#define QUIET_TIMEOUTS_MIN 10
#define QUIET_MAX (15 * HOUR)
#define CALM_TIMEOUTS 4
#define DOWN_RUNS 2u /* if the first runs all stay down, waiting for the others only takes time */

/* The runs of one experiment. */
struct part {
    struct year *year;
    const struct year_request *request;
    sim_ns from; /* of the quiet time; 0 for failures */
    struct failure *failure;
    struct budget *budget;
    double time_down, changes;
    unsigned runs, runs_down;
};

/* False if the algorithm broke a rule of its interface. */
static bool accepts(const struct run_record *record, struct failure *failure)
{
    if (record->result.status == WORLD_BROKEN_RULE)
        return failure_set_user(
            failure,
            "the algorithm broke a rule of its interface; `conclave hunt` finds such a run");
    return true;
}

/* Gives the run to the visitor. A run that ends in an outage is first repeated until the cluster
 * serves again, or stays down. */
static bool follow(struct budget *budget, const struct run_record *record, run_visitor *visit,
                   void *context, struct failure *failure)
{
    static const sim_ns at_once = 1;
    if (!accepts(record, failure))
        return false;
    if (!problems_end_in_outage(record)) {
        (void) visit(context, record);
        return !failure->set;
    }
    struct batch longer = {record->scenario, {record->result.seed, 1}, .jobs = 1, .calm = &at_once};
    return budget_run(budget, &longer, visit, context, failure);
}

static bool add_run(void *context, const struct run_record *record)
{
    struct part *p = context;
    struct year *y = p->year;
    const struct run_result *r = &record->result;
    if (!accepts(record, p->failure))
        return false;
    const sim_ns from = r->fault_count > 0 ? r->faults[0].begin : p->from;
    if (p->from == 0 && r->outages[0].end > from)
        return true; /* the fault met no leader */
    const struct problems problems = problems_of(record, from);
    const bool down = problems_have(&problems, PROBLEM_STAYS_DOWN);
    p->time_down += down ? YEAR_REPAIR : problems_time_down(&problems);
    p->changes += (double) problems.of[PROBLEM_LEADER_CHANGES].count;
    p->runs++;
    p->runs_down += down;
    if (p->from > 0) {
        y->quiet_seconds += (double) (record->scenario->duration - from) / 1e9;
        y->deposed += problems.of[PROBLEM_LEADER_CHANGES].count;
        y->messages_per_second = (double) r->messages * 1e9 / (double) (r->ended_at + 1);
        return true;
    }
    for (uint32_t i = 1; i < r->outage_count; i++) {
        const double length = (double) (r->outages[i].end - r->outages[i].begin) / 1e9;
        if (r->outages[i].begin >= from)
            ARRAY_APPEND(NULL, y->outages.seconds, y->outages.count, length);
    }
    return true;
}

static bool follow_failure(void *context, const struct run_record *record)
{
    struct part *p = context;
    return follow(p->budget, record, add_run, p, p->failure)
           && (p->runs_down < DOWN_RUNS || p->runs_down < p->runs / 2);
}

/* `weight`: so often a year holds such a run. */
static void add_part(const struct part *p, double weight)
{
    p->year->time_down += p->runs > 0 ? weight * p->time_down / p->runs : 0;
    p->year->changes += p->runs > 0 ? weight * p->changes / p->runs : 0;
}

/* A fault can name the leader, but not its machine. The sample has lost whole machines. */
static void take_sample(struct part *p, const struct problems *sample)
{
    const uint64_t down = sample->of[PROBLEM_STAYS_DOWN].runs;
    p->runs = (unsigned) sample->runs;
    p->time_down = (double) down * YEAR_REPAIR + sample->of[PROBLEM_OUTAGE].seconds;
    p->changes = (double) sample->of[PROBLEM_LEADER_CHANGES].count;
}

static bool add_failures(struct part p, struct testbed *testbed, const struct fault_spec *kind,
                         unsigned runs)
{
    const struct crash *crash = p.request->crash;
    struct fault_spec fault = *kind;
    struct experiment e = testbed_single(testbed, &fault);
    /* Perhaps only clients notice that the cluster stays down. */
    e.writes = crash_stays_down(crash);
    const bool good
        = testbed_run(testbed, &e, (struct seeds){1, runs}, follow_failure, &p, p.failure);
    if (kind == testbed->crash && cluster_shares_machines(testbed->source)
        && crash->problems.runs > 0)
        take_sample(&p, &crash->problems);
    add_part(&p, p.request->failures / 2);
    return good;
}

static bool add_quiet(struct part p, struct testbed *testbed)
{
    const struct year_request *r = p.request;
    const double timeouts
        = fmax(QUIET_TIMEOUTS_MIN, QUIET_EVENTS / (testbed->events_per_timeout + 1));
    const sim_ns cheap = (sim_ns) fmin(timeouts * (double) testbed->timeout, (double) QUIET_MAX);
    const sim_ns share = r->quiet / YEARS_MAX + 1;
    /* Only the candidates in the output get the full time of --budget. */
    const sim_ns span = r->quiet > 0 && (r->shares == YEARS_MAX || share < cheap) ? share : cheap;
    /* Skips the start: a late election there deposes no settled leader. */
    p.from = 2 * testbed->settled + CALM_TIMEOUTS * testbed->timeout;
    return testbed_run(testbed, &(struct experiment){.duration = sim_add(p.from, span)},
                       (struct seeds){1, r->shares}, add_run, &p, p.failure);
}

bool year_measure(struct year *year, struct testbed *testbed, const struct year_request *request,
                  struct failure *failure)
{
    const struct part p = {year, request, .failure = failure, .budget = testbed->budget};
    year_free(year);
    if (testbed->elects
        && !(add_failures(p, testbed, testbed->kill, request->crashes / 2)
             && add_failures(p, testbed, testbed->crash, request->crashes)
             && add_quiet(p, testbed)))
        return false;
    year->time_down = testbed->elects ? fmin(year->time_down, YEAR_SECONDS) : YEAR_SECONDS;
    if (year->outages.count > 0)
        qsort(year->outages.seconds, year->outages.count, sizeof(double), seconds_ascending);
    return true;
}

void year_free(struct year *year)
{
    free(year->outages.seconds);
    *year = (struct year){0};
}

struct estimate lengths_quantile(const struct lengths *lengths, double share)
{
    return lengths->count > 0 ? estimate_percentile_of(lengths->seconds, lengths->count, share)
                              : (struct estimate){0};
}

double year_deposed_per_month(const struct year *year)
{
    if (year->quiet_seconds == 0)
        return INFINITY;
    return poisson_upper_bound(year->deposed) / year->quiet_seconds * MONTH;
}
