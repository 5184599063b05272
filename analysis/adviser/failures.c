/* The standard failures: trials in which one failure replaces the faults of the scenario. */
#include "analysis/adviser/trials.h"

#include <math.h>
#include <string.h>

#include "analysis/adviser/testbed/injection.h"
#include "analysis/adviser/testbed/work.h"
#include "analysis/adviser/thresholds.h"
#include "analysis/base/builder.h"
#include "analysis/runner/assumptions.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/text/yaml.h"
#include "sim/assert.h"

#define PLACES_MAX 8u    /* regions, and machines, that get a trial */
#define AFTER_TIMEOUTS 5 /* a run goes on for so long after its failure */

enum need {
    ANY_CLUSTER,
    HAS_FOLLOWER,
    HAS_RESERVE, /* more than three members */
    HAS_STORE,
    HAS_OWN_SERVICE, /* one that is part of the cluster */
    HAS_SERVICES,    /* at least three */
    HAS_HEALTH_CHECK,
    HAS_QUORUM_CHECK, /* as an option */
};

struct standard_failure {
    const char *name, *fault;
    unsigned timeouts; /* that it lasts, and up to one more; 0: it never ends */
    enum need need;
    double slow;       /* above 0: an outage of this many usual failovers is a slow one */
    const char *first; /* a planned stop before it; or NULL */
    bool is_idle;
    unsigned cases; /* the kinds of cases that try the same failure with each target */
    bool is_remark; /* see ROLE_REMARK */
    sim_ns blip;    /* above 0: it lasts exactly this long, and should cause no election */
};

#define CASE_BIT(kind) (1u << (kind))

static const struct standard_failure failures[] = {
    {"leader crash", "crash: leader", .slow = MUCH, .cases = CASE_BIT(CASE_MACHINE)},
    {"leader killed", "kill: leader", .slow = MUCH, .is_idle = true,
     .cases = CASE_BIT(CASE_PROCESS)},
    /* A leader that shuts down should hand over. */
    {"leader stopped", "stop: leader", .need = HAS_FOLLOWER, .slow = 1 / MUCH},
    {"leader isolated", "isolate: leader", .timeouts = 4, .cases = CASE_BIT(CASE_MACHINE_ISOLATED)},
    {"leader paused", "pause: leader", .timeouts = 4},
    {"follower isolated", "isolate: follower", 4, HAS_FOLLOWER, .is_idle = true},
    {"2 % loss", "loss: 2%", 40, .is_idle = true},
    {"store outage", "crash: store", 4, .need = HAS_STORE},
    {"s1 lost", "crash: s1", .need = HAS_OWN_SERVICE},
    {"service failed", "unhealthy: leader", .need = HAS_HEALTH_CHECK, .slow = MUCH,
     .cases = CASE_BIT(CASE_UNHEALTHY)},
    {"health check fails for 5 s", "unhealthy: leader", .need = HAS_HEALTH_CHECK, .is_remark = true,
     .blip = 5 * SECOND},
    {"leader can send, but not receive", "isolate: leader, direction: in", .need = HAS_QUORUM_CHECK,
     .is_remark = true},
    {"crash in maintenance", "crash: leader", .need = HAS_RESERVE, .first = "stop: follower",
     .cases = CASE_BIT(CASE_MAINTENANCE)},
    {"crash without s1", "crash: leader", .need = HAS_SERVICES, .first = "stop: s1",
     .cases = CASE_BIT(CASE_MAINTENANCE)},
};
static const struct standard_failure place_lost = {.fault = "crash: "};

/* ---- Runs ------------------------------------------------------------------------------------ */

static sim_ns whole_milliseconds(double time)
{
    return (sim_ns) ceil(time / MILLISECOND) * MILLISECOND;
}

bool trial_plan_injection(const struct result_job *job, const char *first,
                          struct injection *injection)
{
    struct pace *pace = job->pace;
    if (pace->settled == 0
        && !testbed_find_ready(job->scenario, job->bench->budget, &pace->settled, job->failure))
        return false;
    const sim_ns period = job->scenario->services > 0 ? SERVICE_PERIOD : 0;
    const double timeout = (double) pace->timeout;
    const double warm_up = (double) work_warm_up(job->scenario);
    const double election = job->bench->usual_failover * 1e9 - warm_up;
    const double after = fmax(AFTER_TIMEOUTS * timeout, (MUCH + 1) * election) + warm_up;
    injection->ready = pace->settled + period;
    injection->at = injection->ready + (first != NULL ? whole_milliseconds(MUCH * timeout) : 0);
    injection->window = whole_milliseconds(timeout + after) + injection->fault.lasting.min + period;
    injection->preparation
        = (struct injection_fault){first, .at = {injection->ready, injection->ready}};
    injection->fault.at
        = (struct sim_range){injection->at, injection->at + whole_milliseconds(timeout)};
    return true;
}

static struct injection_fault fault_of(const struct result_job *job, const struct trial *trial)
{
    const struct standard_failure *f = trial->context;
    const sim_ns timeout = whole_milliseconds((double) job->pace->timeout);
    struct builder b;
    FILE *out = builder_open(&b, job->bench->arena);
    fputs(f->fault, out);
    if (trial->target != NULL)
        yaml_write_text(out, trial->target);
    struct injection_fault fault = {.what = builder_close(&b), .lasting = {f->blip, f->blip}};
    /* Split brain needs a successor that works. */
    const sim_ns warm_up
        = f->is_idle ? 0 : whole_milliseconds((double) work_warm_up(job->scenario));
    const sim_ns least = f->timeouts * timeout + warm_up;
    if (f->timeouts > 0)
        fault.lasting = (struct sim_range){least, least + timeout};
    return fault;
}

/* Aim: the advice does not depend on an absurd timeout. Whichever sensible one replaces it, its
 * failover is as usual as if the user had chosen it. */
static double usual_failover_of(const struct result_job *job)
{
    const struct value_ranges *l = &job->bench->ranges;
    const bool is_replaced = l->count > 0 && l->start != l->all[0].present
                             && !value_ranges_is_absurd(l, job->pace->size);
    return job->bench->usual_failover * (is_replaced ? fmax(job->pace->size / l->start, 1) : 1);
}

/* Whether the failure can take a server of the store for good. */
static bool can_lose_store(const struct standard_failure *f, const struct scenario *s)
{
    return (f->need == HAS_OWN_SERVICE || f == &place_lost) && !assumes_store_outside(s);
}

static bool has_open_goal(const struct result_job *job)
{
    for (unsigned i = 0; i < job->bench->symptoms.goals.count; i++)
        if (job->result->counts[SYMPTOM_FIRST_GOAL + i].is_open)
            return true;
    return false;
}

/* Aim: a goal on the failover sees all of it, also if that waits for TCP. The prognoses of the
 * first runs say how long the next ones must be. */
static bool run_crash(const struct result_job *job, struct injection injection,
                      struct counting counting)
{
    injection.window += job->pace->overtime;
    if (!result_run_injection(job, &injection, counting))
        return false;
    const double failover = result_failover(job->result);
    if (job->pace->overtime > 0 || !has_open_goal(job) || !isfinite(failover))
        return true;
    job->pace->overtime = whole_milliseconds(MUCH * failover * 1e9);
    injection.window += job->pace->overtime;
    result_reset(job->result, job->bench);
    return result_run_injection(job, &injection, counting);
}

static bool run_failure(const struct result_job *job, const struct trial *trial)
{
    const struct standard_failure *f = trial->context;
    const struct trial_result *result = job->result;
    /* Such runs take long, and more of them would say nothing new. */
    const bool always_stays_down
        = result->seeds.count > 0
          && result->counts[SYMPTOM_STAYS_DOWN].failing == result->seeds.count;
    if (always_stays_down)
        return true;
    struct injection injection
        = {.fault = fault_of(job, trial), .load = f->is_idle ? LOAD_IDLE : LOAD_SPARSE};
    const struct counting counting = {.has_goals = f == &failures[0],
                                      .slow = f->slow * usual_failover_of(job),
                                      .is_blip = f->blip > 0};
    if (!trial_plan_injection(job, f->first, &injection))
        return false;
    const sim_ns noticed = injection.fault.at.max - injection.at + injection_silence(job->scenario);
    if (can_lose_store(f, job->scenario) && injection.window < noticed)
        injection.window = noticed;
    return counting.has_goals ? run_crash(job, injection, counting)
                              : result_run_injection(job, &injection, counting);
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
    case HAS_QUORUM_CHECK:
        return *s->system == '\0' && scenario_first_members(s) > 2
               && catalog_option(s->algorithm, "check_quorum", strlen("check_quorum")) != NULL;
    }
    sim_unreachable();
}

static const char *worded(const struct bench *bench, const char *text)
{
    struct builder b;
    wording_put(builder_open(&b, bench->arena), &bench->scenario->wording, text);
    return builder_close(&b);
}

static bool has_member(const struct scenario *s, const struct region *place)
{
    return place->count > 0 && place->nodes[0] < scenario_first_members(s);
}

static void add_places(struct trial *trials, unsigned *count, const struct bench *bench,
                       bool are_regions)
{
    const struct scenario *s = bench->scenario;
    const struct region *places = are_regions ? s->regions : s->hosts;
    const uint32_t place_count = are_regions ? s->region_count : s->host_count;
    /* A cluster in one region accepts its loss. */
    for (uint32_t i = 0; i < place_count && i < PLACES_MAX && place_count > are_regions; i++)
        trials[(*count)++] = (struct trial){arena_format(bench->arena, "%s lost", places[i].name),
                                            ROLE_STANDARD,
                                            PART_FAILURES,
                                            run_failure,
                                            &place_lost,
                                            places[i].name,
                                            .is_site = are_regions,
                                            .is_crash = !are_regions && has_member(s, &places[i])};
}

void trials_add_failures(struct trial trials[TRIALS_MAX], unsigned *count,
                         const struct bench *bench)
{
    for (const struct standard_failure *f = failures; f < failures + sizeof failures / sizeof *f;
         f++)
        if (has(bench->scenario, f->need))
            trials[(*count)++] = (struct trial){worded(bench, f->name),
                                                f->is_remark ? ROLE_REMARK : ROLE_STANDARD,
                                                f == failures ? PART_CRASH : PART_FAILURES,
                                                run_failure,
                                                f,
                                                .is_double = f->first != NULL,
                                                .is_crash = f == failures,
                                                .is_idle = f->is_idle,
                                                .is_blip = f->blip > 0};
    add_places(trials, count, bench, true);
    add_places(trials, count, bench, false);
    sim_assert(*count < TRIALS_MAX);
}

const char *trial_fault(const struct trial *trial)
{
    const struct standard_failure *f = trial->context;
    return trial->measure == run_failure ? f->fault : "";
}

bool trial_tries_case(const struct trial *trial, const struct failure_case *c)
{
    if (trial->measure != run_failure)
        return false;
    const struct standard_failure *f = trial->context;
    if (f != &place_lost)
        return (f->cases & CASE_BIT(c->kind)) != 0;
    return c->kind == (trial->is_site ? CASE_REGION : CASE_MACHINE) && c->first.group != NULL
           && strcmp(c->first.group->name, trial->target) == 0;
}
