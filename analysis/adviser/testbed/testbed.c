#include "analysis/adviser/testbed/testbed.h"

#include <stdlib.h>

#include "analysis/adviser/testbed/starts.h"
#include "analysis/adviser/testbed/work.h"
#include "analysis/base/builder.h"
#include "analysis/base/memory.h"
#include "analysis/settings/fixes.h"
#include "scenarios/language/language.h"
#include "scenarios/language/text/units.h"
#include "sim/cluster/times.h"

#define FIRST_SEEDS 4u
#define START_TIMEOUTS 8
#define START_TIMEOUTS_MAX 512
#define REACTION_TIMEOUTS 2
#define START_SHARES 10u /* of the budget, for the start of one candidate */
#define TASK_SHARES 4u   /* a task may use 1/4 of the remaining budget */
#define THREADS_FROM 8u  /* fewer runs do not justify starting threads */

#define KEY(name, key, words) key,
#define WORDS(name, key, words) words,
const char *const stall_type_keys[] = {STALL_TYPES(KEY)}, *const stall_type_words[]
                                                          = {STALL_TYPES(WORDS)};

/* ---- Runs ------------------------------------------------------------------------------------ */

bool testbed_run(struct testbed *testbed, const struct experiment *experiment, struct seeds seeds,
                 run_visitor *visit, void *context, struct failure *failure)
{
    struct scenario *s = testbed->scenario;
    s->faults = experiment->faults;
    s->fault_count = experiment->fault_count;
    s->hiccup_count = 0;
    s->duration = experiment->duration;
    s->settle = 0;
    s->chaos = (struct chaos){0};
    s->tcp_later_percent = experiment->tcp_later_percent;
    const bool is_writing = s->workload.kind == WORKLOAD_OPERATIONS;
    const sim_ns own
        = is_writing && experiment->ignores_load ? 0 : testbed->source->workload.interval,
        light = testbed->interval;
    const bool thins = own < light && is_writing;
    s->workload.interval = (own == 0 ? experiment->writes : thins) ? light : own;
    s->workload.interval = writes_allowed_interval(testbed->source, s->workload.interval);
    struct batch batch = {s, seeds, .jobs = seeds.count >= THREADS_FROM ? testbed->jobs : 1};
    const bool good = budget_run(testbed->budget, &batch, visit, context, failure);
    testbed->runs += batch.runs;
    return good;
}

/* ---- Tasks ----------------------------------------------------------------------------------- */

/* Each task has its own budget. The shared one is charged in task order, so the point at which it
 * runs out does not depend on the number of jobs. */
struct tasks_work {
    const struct testbed *testbed;
    struct testbed_tasks *tasks;
    struct budget allowance, *budgets;
    struct failure *failure;
};

static bool run_task(void *context, size_t number, struct failure *failure)
{
    const struct tasks_work *w = context;
    struct testbed own = *w->testbed;
    own.budget = &w->budgets[number];
    *own.budget = w->allowance;
    const bool good = w->tasks->run(w->tasks->context, &own, number, failure);
    return budget_optional(own.budget, PART_FAILURES, good, failure);
}

static bool finish_task(void *context, size_t number)
{
    const struct tasks_work *w = context;
    struct budget *own = &w->budgets[number];
    if (!budget_spend(w->testbed->budget, own->spent, w->failure))
        return false;
    if (own->untried != 0)
        return budget_spend(own, own->left, w->failure);
    w->tasks->done++;
    return true;
}

bool testbed_run_tasks(const struct testbed *testbed, struct testbed_tasks *tasks,
                       struct failure *failure)
{
    struct budget *all = testbed->budget;
    tasks->done = 0;
    if (!budget_spend(all, 0, failure))
        return false;
    struct tasks_work work = {testbed,
                              tasks,
                              {all->total, .left = (all->left - all->kept) / TASK_SHARES},
                              memory_array(tasks->count, sizeof *work.budgets),
                              failure};
    const struct batch_tasks batch
        = {run_task, &work, tasks->count, testbed->jobs, tasks->progress, tasks->noun, finish_task};
    const bool good = batch_run_tasks(&batch, failure);
    free(work.budgets);
    return good && !failure->set;
}

/* ---- Times ----------------------------------------------------------------------------------- */

/* The time from the begin of an occurrence to its latest end; 0 if the fault has no `for`. */
static sim_ns testbed_fault_length(const struct testbed *testbed, const struct fault_spec *fault)
{
    sim_ns length = fault->has_for ? fault->lasting.max : 0;
    if (fault_kinds[fault->kind]->duration == FAULT_ONE_BY_ONE)
        for (uint32_t i = 1; i < testbed->source->nodes + testbed->source->services; i++)
            length = sim_add(length, sim_add(fault->lasting.max, fault->arguments.pause_between));
    return length;
}

struct experiment testbed_single(const struct testbed *testbed, struct fault_spec *fault)
{
    fault->recurring = fault->wait_for_leader = fault->never_waits = false;
    fault->gaps = NULL;
    fault->named_before = 0;
    fault->at = (struct sim_range){testbed->settled, testbed->settled + testbed->timeout};
    return (struct experiment){.faults = fault,
                               .fault_count = 1,
                               .duration
                               = sim_add(fault->at.max + REACTION_TIMEOUTS * testbed->timeout,
                                         testbed_fault_length(testbed, fault)),
                               .writes = (fault_kinds[fault->kind]->effects & FAULT_STALLS) != 0};
}

struct experiment testbed_stall(const struct testbed *testbed, struct fault_spec *fault,
                                sim_ns length)
{
    fault->has_for = true;
    fault->lengths = NULL;
    fault->lasting = (struct sim_range){length, length};
    return testbed_single(testbed, fault);
}

/* ---- The testbed ----------------------------------------------------------------------------- */

static bool watch_start(void *context, const struct run_record *record)
{
    struct testbed *testbed = context;
    const struct run_result *r = &record->result;
    testbed->events_per_timeout
        = (double) r->events * (double) testbed->timeout / (double) (r->ended_at + 1);
    if (r->leadership_count == 0)
        return true;
    /* The last leader, because a member with a higher priority may take over from the first. */
    const sim_ns settled = r->leaderships[r->leadership_count - 1].begin + testbed->timeout
                           + work_warm_up(testbed->source);
    if (settled > testbed->settled)
        testbed->settled = settled;
    testbed->elects = true;
    return true;
}

/* Any setting can delay the first leader, so only runs can tell when a failure finds one. */
static bool find_start(struct testbed *testbed, bool is_idle, struct failure *failure)
{
    for (sim_ns timeouts = START_TIMEOUTS; timeouts <= START_TIMEOUTS_MAX && !testbed->elects;
         timeouts *= 8) {
        const struct experiment start
            = {.duration = timeouts * testbed->timeout, .ignores_load = is_idle};
        if (!testbed_run(testbed, &start, (struct seeds){1, FIRST_SEEDS}, watch_start, testbed,
                         failure))
            return false;
    }
    return true;
}

static struct scenario *with_own_faults(const struct scenario *source, struct failure *failure)
{
    struct arena arena = {0};
    struct builder b;
    FILE *out = builder_open(&b, &arena);
    fputs("[{at: 0s, kill: leader", out);
    case_write_restart(out, source);
    fputs("}, {at: 0s, crash: leader}, {at: 0s, pause: leader}, "
          "{at: 0s, disk_stall: leader}, {at: 0s, isolate: leader}",
          out);
    for (uint32_t i = 0; i < source->services; i++)
        fprintf(out, "%ss%u", i == 0 ? ", {at: 0s, pause: [" : ", ", i + 1);
    fputs(source->services > 0 ? "]}]" : "]", out);
    struct fix_changes changes = {{{"faults", builder_close(&b)}}, 1};
    writes_add(&changes, source, SECOND, &arena); /* each experiment sets the interval */
    struct scenario *s = change_apply(source, &changes);
    if (s == NULL)
        failure_set_user(failure, "the scenario cannot run with other faults");
    arena_free(&arena);
    return s;
}

bool testbed_accepts(const struct scenario *scenario, struct failure *failure)
{
    if (scenario->step_count == 0 && scenario->campaigns == CAMPAIGNS_MANUAL)
        return failure_set_user(failure, "this command injects its own faults, and then nobody "
                                         "would campaign; add --set campaigns=automatic");
    return scenario->step_count == 0
           || failure_set_user(failure,
                               "this command injects its own faults, and cannot follow `steps`; "
                               "leave them out with --set 'steps=[]' --set duration=1m");
}

bool testbed_open(struct testbed *testbed, const struct scenario *source, unsigned jobs,
                  struct budget *budget, struct failure *failure)
{
    *testbed = (struct testbed){.source = source,
                                .jobs = jobs,
                                .budget = budget,
                                .timeout = times_timeout(source),
                                .interval = writes_interval(source, WRITES_TO_MEASURE)};
    if (!testbed_accepts(source, failure))
        return false;
    testbed->scenario = with_own_faults(source, failure);
    if (testbed->scenario == NULL)
        return false;
    testbed->kill = &testbed->scenario->faults[0];
    testbed->crash = &testbed->scenario->faults[1];
    for (uint32_t i = 2; i < testbed->scenario->fault_count; i++)
        testbed->stalls[i - 2] = &testbed->scenario->faults[i];
    return find_start(testbed, false, failure);
}

bool testbed_find_ready(const struct scenario *source, struct budget *budget, sim_ns *ready,
                        struct failure *failure)
{
    struct budget own = {budget->total / START_SHARES, .left = budget->total / START_SHARES};
    struct testbed testbed
        = {source, change_require(source, &(struct fix_changes){.count = 0}, failure),
           .timeout = times_timeout(source), .budget = &own};
    const bool good = testbed.scenario != NULL && find_start(&testbed, true, failure);
    *ready = starts_settled(&testbed);
    testbed_close(&testbed);
    budget_take(budget, own.spent);
    return budget_optional(&own, PART_CRASH, good, failure);
}

void testbed_close(struct testbed *testbed)
{
    scenario_free(testbed->scenario);
    testbed->scenario = NULL;
}
