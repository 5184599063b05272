/* The standard failures: columns in which one failure replaces the faults of the scenario. */
#include "analysis/explain/advice/columns.h"

#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/explain/advice/settings/writes.h"
#include "analysis/explain/advice/thresholds.h"
#include "analysis/runner/assumptions.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/text/yaml.h"
#include "sim/assert.h"

#define PLACES_MAX 8u /* regions, and machines, that get a column */
#define WRITES_PER_TIMEOUT 10
#define AFTER_TIMEOUTS 5             /* a run goes on for so long after its failure */
#define SERVICE_PERIOD (10 * SECOND) /* the timers of services do not shrink with the timeouts */

enum need {
    ANY_CLUSTER,
    HAS_FOLLOWER,
    HAS_RESERVE, /* more than three members */
    HAS_STORE,
    HAS_OWN_SERVICE, /* one that is part of the cluster */
    HAS_SERVICES,    /* at least three */
    HAS_HEALTH_CHECK,
};

struct standard_failure {
    const char *name, *fault;
    unsigned timeouts; /* that it lasts, and up to one more; 0: it never ends */
    enum need need;
    double slow;       /* above 0: an outage of this many usual failovers is a slow one */
    const char *first; /* a planned stop before it; or NULL */
    bool is_idle;
};

static const struct standard_failure failures[] = {
    {"leader crash", "crash: leader", .slow = MUCH},
    {"leader killed", "kill: leader", .slow = MUCH, .is_idle = true},
    /* A leader that shuts down should hand over. */
    {"leader stopped", "stop: leader", .need = HAS_FOLLOWER, .slow = 1 / MUCH},
    {"leader isolated", "isolate: leader", .timeouts = 4},
    {"leader paused", "pause: leader", .timeouts = 4},
    {"follower isolated", "isolate: follower", 4, HAS_FOLLOWER, .is_idle = true},
    {"2 % loss", "loss: 2%", 40, .is_idle = true},
    {"store outage", "crash: store", 4, .need = HAS_STORE},
    {"s1 lost", "crash: s1", .need = HAS_OWN_SERVICE},
    {"service failed", "unhealthy: leader", .need = HAS_HEALTH_CHECK, .slow = MUCH},
    {"crash in maintenance", "crash: leader", .need = HAS_RESERVE, .first = "stop: follower"},
    {"crash without s1", "crash: leader", .need = HAS_SERVICES, .first = "stop: s1"},
};
static const struct standard_failure place_lost = {.fault = "crash: "};

/* ---- Runs ------------------------------------------------------------------------------------ */

static bool note_start(void *context, const struct run_record *record)
{
    const struct cell_job *job = context;
    if (record->prognosis == PROGNOSIS_SERVES && record->result.ended_at > job->pace->settled)
        job->pace->settled = record->result.ended_at;
    return budget_overdraw(job->bench->budget, record, job->failure)
           && record->prognosis == PROGNOSIS_SERVES;
}

/* Any setting can delay the first leader, so only runs can tell when a failure finds one. */
static bool find_start(const struct cell_job *job)
{
    if (job->pace->settled > 0)
        return true;
    struct scenario *s = change_apply(job->scenario, &(struct fix_changes){0}, job->bench->arena);
    if (s == NULL)
        return failure_set(job->failure, "out of memory");
    s->fault_count = s->hiccup_count = s->chaos.faults = 0;
    s->workload.interval = s->settle = 0;
    s->duration = job->pace->settled = job->pace->timeout;
    struct batch batch = {s,
                          {1, SCREEN_RUNS},
                          1,
                          cell_run_events(job->bench->budget) / SCREEN_RUNS,
                          .without_hash = true,
                          .keeps_draw = true,
                          .calm = &job->pace->timeout};
    const bool good = batch_run(&batch, note_start, (void *) job, job->failure);
    scenario_free(s);
    return good && !job->failure->set;
}

static struct phrase in_milliseconds(double time)
{
    return phrase_format("%.0fms", ceil(time / MILLISECOND));
}

static struct fix_changes changes_of(const struct cell_job *job, const struct column *column)
{
    const struct standard_failure *f = column->context;
    const struct scenario *s = job->scenario;
    struct arena *arena = job->bench->arena;
    const double timeout = (double) job->pace->timeout, length = f->timeouts * timeout;
    const double period = s->services > 0 ? (double) SERVICE_PERIOD : 0;
    const double after
        = fmax(AFTER_TIMEOUTS * timeout, (MUCH + 1) * job->bench->usual_failover * 1e9) + period;
    double at = (double) job->pace->settled + timeout + period;
    struct builder b;
    FILE *out = builder_open(&b, arena);
    fputc('[', out);
    if (f->first != NULL) {
        fprintf(out, "{at: %s, %s}, ", in_milliseconds(at).text, f->first);
        at += MUCH * timeout;
    }
    fprintf(out, "{at: %s..%s, %s", in_milliseconds(at).text, in_milliseconds(at + timeout).text,
            f->fault);
    if (column->target != NULL)
        yaml_write_text(out, column->target);
    if (length > 0)
        fprintf(out, ", for: %s..%s", in_milliseconds(length).text,
                in_milliseconds(length + timeout).text);
    fputs("}]", out);
    const struct phrase end = in_milliseconds(at + timeout + length + after);
    struct fix_changes set
        = {{{"faults", builder_close(&b)}, {"duration", builder_format(arena, "%s", end.text)}}, 2};
    fix_changes_calm(&set, s);
    if (s->expectation_count > 0)
        fix_changes_set(&set, "expect", "[]");
    const sim_ns interval = writes_interval(s, WRITES_PER_TIMEOUT) / MICROSECOND * MICROSECOND;
    if (!f->is_idle || s->workload.interval > 0)
        writes_add(&set, s, f->is_idle ? 0 : interval, arena);
    return set;
}

/* Aim: the advice does not depend on an absurd timeout. Whichever sensible one replaces it, its
 * failover is as usual as if the user had chosen it. */
static double usual_failover_of(const struct cell_job *job)
{
    const struct ladders *l = &job->bench->ladders;
    const bool is_replaced
        = l->count > 0 && l->start != l->all[0].present && !ladders_is_absurd(l, job->pace->size);
    return job->bench->usual_failover * (is_replaced ? fmax(job->pace->size / l->start, 1) : 1);
}

static bool run_failure(const struct cell_job *job, const struct column *column)
{
    const struct standard_failure *f = column->context;
    struct cell *cell = job->cell;
    /* Such runs take long, and more of them would say nothing new. */
    const bool always_stays_down
        = cell->seeds.count > 0 && cell->counts[SYMPTOM_STAYS_DOWN].failing == cell->seeds.count;
    if (always_stays_down)
        return true;
    if (!find_start(job))
        return false;
    cell->set = changes_of(job, column);
    struct scenario *s = cell_scenario(job, &cell->set);
    const struct counting counting
        = {.has_goals = f == &failures[0], .slow = f->slow * usual_failover_of(job)};
    /* A cluster may lack the failure, as a server lacks a health check. */
    const bool good = s == NULL || cell_run(job, s, counting);
    scenario_free(s);
    return good;
}

/* ---- The list -------------------------------------------------------------------------------- */

static bool has(const struct scenario *s, enum need need)
{
    switch (need) {
    case ANY_CLUSTER:
        return true;
    case HAS_FOLLOWER:
        return scenario_first_members(s) > 1;
    case HAS_RESERVE:
        return scenario_first_members(s) > 3;
    case HAS_STORE:
        return s->services > 0;
    case HAS_OWN_SERVICE:
        return s->services > 0 && !assumes_store_outside(s);
    case HAS_SERVICES:
        return s->services >= 3;
    case HAS_HEALTH_CHECK:
        return catalog_option(s->algorithm, "track_script", strlen("track_script")) != NULL;
    }
    sim_unreachable();
}

static const char *worded(const struct bench *bench, const char *text)
{
    struct builder b;
    wording_put(builder_open(&b, bench->arena), &bench->scenario->wording, text);
    return builder_close(&b);
}

static void add_places(struct column *columns, unsigned *count, const struct bench *bench,
                       bool are_regions)
{
    const struct scenario *s = bench->scenario;
    const struct region *places = are_regions ? s->regions : s->hosts;
    const uint32_t place_count = are_regions ? s->region_count : s->host_count;
    /* A cluster in one region accepts its loss. */
    for (uint32_t i = 0; i < place_count && i < PLACES_MAX && place_count > are_regions; i++)
        columns[(*count)++]
            = (struct column){builder_format(bench->arena, "%s lost", places[i].name),
                              ROLE_STANDARD,
                              PART_FAILURES,
                              run_failure,
                              &place_lost,
                              places[i].name,
                              .is_site = are_regions};
}

void columns_add_failures(struct column columns[COLUMNS_MAX], unsigned *count,
                          const struct bench *bench)
{
    for (const struct standard_failure *f = failures; f < failures + sizeof failures / sizeof *f;
         f++)
        if (has(bench->scenario, f->need))
            columns[(*count)++] = (struct column){worded(bench, f->name),
                                                  ROLE_STANDARD,
                                                  f == failures ? PART_CRASH : PART_FAILURES,
                                                  run_failure,
                                                  f,
                                                  .is_double = f->first != NULL,
                                                  .is_idle = f->is_idle};
    add_places(columns, count, bench, true);
    add_places(columns, count, bench, false);
    sim_assert(*count < COLUMNS_MAX);
}

const char *column_fault(const struct column *column)
{
    const struct standard_failure *f = column->context;
    return column->measure == run_failure ? f->fault : "";
}
