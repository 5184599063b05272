#include "analysis/search/fuzz/checkup.h"

#include "analysis/base/builder.h"
#include "analysis/base/interrupt.h"
#include "analysis/base/origins.h"
#include "analysis/runner/assertion.h"
#include "analysis/runner/batch.h"
#include "analysis/search/fuzz/draft.h"
#include "sim/cluster/needs.h"
#include "sim/steps/step.h"

#define SEEDS_MAX 1000000u
#define CHECK_NO_LEADER "no_leader"
#define CHECK_NO_AGREEMENT "no_agreement"
#define CHECK_STORES_NOTHING "stores_nothing"

const char *const checkup_result_names[] = {"ok", "note", "skipped", "fail"};

static const char *const unmet[] = {[DEMAND_LEADER] = "no usable leader",
                                    [DEMAND_ONE_LEADER] = "more than one leader",
                                    [DEMAND_FOLLOWERS] = "a node is no follower",
                                    [DEMAND_NAMED_LEADER] = "a node does not know the leader"};

/* One seed of a test. */
struct trial {
    struct arena arena;
    struct checkup_row row;
    enum demand agreement; /* that its script demands */
    enum demand missed;    /* DEMAND_NOTHING: none */
    bool has_exit;         /* expected or not */
};

/* ---- The verdict of one run ------------------------------------------------------------------ */

/* With the user's own weights, priorities or network, correct code may be unable to elect. */
static bool must_elect(const struct target *t)
{
    const bool is_voting_plugin
        = plugin_file_of_scenario(t->base) != NULL && target_can(t, NEEDS_VOTES);
    const bool claims_it
        = t->kind != TARGET_MODEL || target_can(t, CAN_RECOVER) || is_voting_plugin;
    return claims_it && *t->cluster == '\0' && t->pin_count == 0;
}

/* Few programs declare agreement. But only code that needs nobody, such as the textbook's Bully,
 * may keep two leaders after a partition. */
static bool must_agree(const struct checkup *c)
{
    const struct target *t = c->target;
    const bool may_split
        = needs_of(t->base).what == NEEDS_NOBODY && checkup_test_cuts(c->row_count);
    const bool is_implied = t->kind != TARGET_MODEL && !may_split;
    return must_elect(t) && (is_implied || (t->promises & EVENTUAL_AGREEMENT) != 0);
}

static void decide(struct trial *trial, enum checkup_result result, const char *check,
                   const char *remark)
{
    trial->row.result = result;
    trial->row.remark = builder_format(&trial->arena, "%s", remark);
    trial->row.failed.check = check;
}

/* The start counts only in the tests that are about it. */
static sim_ns longest_outage(enum checkup_test test, const struct run_result *r)
{
    const bool is_of_start = test <= TEST_SLOW_START || test == TEST_ONE_MISSING;
    sim_ns longest = 0;
    for (uint32_t i = is_of_start ? 0 : 1; i < r->outage_count; i++)
        if (r->outages[i].end - r->outages[i].begin > longest)
            longest = r->outages[i].end - r->outages[i].begin;
    return longest;
}

/* Legal behaviour that costs availability; or NULL. */
static const char *weakness_of(enum checkup_test test, const struct run_record *record)
{
    const struct run_result *r = &record->result;
    if (needs_of(record->scenario).what == NEEDS_NOBODY || r->fault_count == 0)
        return NULL;
    for (uint32_t i = 0; i < r->leadership_count; i++) {
        const struct leadership_row *row = &r->leaderships[i];
        if (row->begin > r->faults[0].begin || row->end < r->faults[0].end)
            continue;
        if (test == TEST_ISOLATE_LEADER)
            return "the isolated leader does not resign";
        if (test == TEST_ISOLATE_FOLLOWER && row->end_reason != LEADERSHIP_RUN_ENDED)
            return "the returning follower deposes the leader";
    }
    return NULL;
}

static void judge_step(struct trial *trial, const struct checkup *c, struct checkup_step step)
{
    const struct target *t = c->target;
    if (step.demand == DEMAND_NOTHING) {
        decide(trial, CHECKUP_SKIPPED, NULL, "a fault had no target");
        return;
    }
    if (trial->has_exit) {
        decide(trial, CHECKUP_NOTE, NULL, "a node exits on purpose, and nothing restarts it");
        return;
    }
    const bool is_of_leader = step.demand == DEMAND_LEADER;
    const bool is_required = is_of_leader ? must_elect(t) : must_agree(c);
    trial->missed = step.demand;
    decide(trial, is_required ? CHECKUP_FAIL : CHECKUP_NOTE,
           is_of_leader ? CHECK_NO_LEADER : CHECK_NO_AGREEMENT,
           builder_format(&trial->arena, "%s %s after %s", unmet[step.demand],
                          phrase_time(checkup_limit(t)).text, step.after));
    trial->row.failed.problem = trial->row.remark;
    if (t->kind >= TARGET_SERVER && !is_of_leader)
        trial->row.failed.hint = "Conclave knows a role only from the log. If the node has changed "
                                 "its role, add a pattern for that line to `logs`.";
}

static void judge(struct trial *trial, const struct checkup *c, const struct checkup_script *script,
                  const struct run_record *record)
{
    const enum checkup_test test = c->row_count;
    const struct step_row *failed = steps_failed(&record->result);
    const struct checkup_step *step
        = failed != NULL ? &script->steps[failed - record->result.steps] : NULL;
    const char *check = suspect_check(record);
    trial->row.longest_outage = longest_outage(test, &record->result);
    if (suspect_obstacle(record) != NULL) {
        decide(trial, CHECKUP_SKIPPED, NULL, suspect_obstacle(record));
    } else if (suspect_failed_start(record) != NULL) {
        decide(trial, CHECKUP_SKIPPED, NULL, suspect_failed_start(record));
    } else if (step != NULL && step->demand == DEMAND_HIGHER_TERM) {
        decide(trial, CHECKUP_FAIL, CHECK_STORES_NOTHING,
               "stores nothing: a term is used again after all nodes lost power");
        trial->row.failed.problem = trial->row.remark;
        trial->row.failed.hint = "A node must write and sync its term and its vote before it sends "
                                 "them, and read them at its start.";
    } else if (run_record_broken(record) > 0) {
        decide(trial, CHECKUP_FAIL, check, phrase_format("%s is violated", check).text);
    } else if (check != NULL) {
        decide(trial, CHECKUP_FAIL, check, suspect_exit(record));
    } else if (!run_record_is_complete(record)) {
        decide(trial, CHECKUP_SKIPPED, NULL, "a limit of events or memory ended a run");
    } else if (step != NULL) {
        judge_step(trial, c, *step);
    } else if (weakness_of(test, record) != NULL) {
        decide(trial, CHECKUP_NOTE, NULL, weakness_of(test, record));
    }
}

/* ---- Runs ------------------------------------------------------------------------------------ */

/* No test has the fault `stop`, so such a process has ended by itself. */
static void watch_exits(void *has_exit, const struct world *w, const struct record *r)
{
    (void) w;
    *(bool *) has_exit |= r->detail == CRASH_STOP;
}

static bool run_script(struct trial *trial, const struct checkup *c, uint64_t seed,
                       struct failure *failure)
{
    struct checkup_script script;
    struct reading reading = {0};
    struct run_record record = {0};
    const struct observer exits
        = {&trial->has_exit, UINT64_C(1) << RECORD_CRASHED, watch_exits, NULL};
    const struct worker_options options = {DRAFT_MEMORY_MAX, &exits, 1, .without_hash = true};
    checkup_test_write(&script, &trial->arena, c->target, c->row_count, seed, trial->agreement);
    trial->row = (struct checkup_row){.longest_outage = TIME_NONE,
                                      .failed = {.text = script.text, .seed = seed}};
    trial->missed = DEMAND_NOTHING;
    trial->has_exit = false;
    bool good = arena_check(&trial->arena, failure)
                && reading_open(&reading, c->target, script.text, failure);
    struct worker *worker = good ? worker_create_with(reading.scenario, &options) : NULL;
    if (worker != NULL && worker_run(worker, seed, DRAFT_EVENTS_MAX, &record)) {
        judge(trial, c, &script, &record);
    } else if (worker != NULL && assertion_caught() != NULL) {
        decide(trial, CHECKUP_FAIL, CHECK_ASSERTION, "an assertion fails");
        trial->row.failed.problem = builder_format(&trial->arena, "%s", assertion_caught());
    } else {
        good = good && run_failed(failure);
    }
    run_record_free(&record);
    worker_free(worker);
    reading_close(&reading);
    return good && arena_check(&trial->arena, failure);
}

struct test_runs {
    struct checkup *checkup;
    enum demand agreement; /* a copy that no thread changes */
    struct trial trials[CHECKUP_RUNS_MAX];
};

static bool run_trial(void *context, size_t number, struct failure *failure)
{
    struct test_runs *runs = context;
    const struct checkup *c = runs->checkup;
    struct trial *trial = &runs->trials[number];
    const uint64_t seed = (c->seed - 1) % SEEDS_MAX * CHECKUP_RUNS_MAX + 1 + number;
    trial->agreement = runs->agreement;
    if (!run_script(trial, c, seed, failure))
        return false;
    /* What the nodes do not show even without faults, no test can demand. */
    const bool is_unshown
        = trial->missed == DEMAND_FOLLOWERS || trial->missed == DEMAND_NAMED_LEADER;
    if (c->row_count == TEST_START && is_unshown) {
        trial->agreement = trial->missed - 1;
        trial->row.result = trial->missed == DEMAND_FOLLOWERS ? CHECKUP_NOTE : CHECKUP_OK;
        return true;
    }
    /* A demand that gives only a note must neither end the test, nor be in a regression test. */
    const bool ended_early = trial->missed != DEMAND_NOTHING || trial->row.result == CHECKUP_FAIL;
    if (must_agree(c) || !ended_early)
        return true;
    const struct checkup_row first = trial->row;
    trial->agreement = DEMAND_LEADER;
    const bool good = run_script(trial, c, seed, failure);
    trial->agreement = runs->agreement;
    if (trial->row.result < first.result)
        trial->row = first;
    return good;
}

static const char *kept(struct checkup *c, const char *text)
{
    return text != NULL ? builder_format(&c->target->arena, "%s", text) : NULL;
}

static bool count_trial(void *context, size_t number)
{
    struct test_runs *runs = context;
    struct checkup *c = runs->checkup;
    const struct trial *trial = &runs->trials[number];
    struct checkup_row *row = &c->rows[c->row_count];
    row->runs++;
    if (trial->agreement < c->agreement)
        c->agreement = trial->agreement;
    if (trial->row.longest_outage > row->longest_outage)
        row->longest_outage = trial->row.longest_outage;
    if (trial->row.result > row->result) {
        row->result = trial->row.result;
        row->remark = kept(c, trial->row.remark);
    }
    if (row->result == CHECKUP_FAIL) {
        row->failed = trial->row.failed;
        row->failed.text = kept(c, row->failed.text);
        row->failed.problem = kept(c, row->failed.problem);
        row->failed.strategy = "checkup";
        row->failed.test = checkup_test_name(c->row_count);
    }
    progress_say(c->target->progress, "%s: %u of %u runs", checkup_test_name(c->row_count),
                 row->runs, checkup_test_runs(c->row_count, c->target));
    return row->result < CHECKUP_SKIPPED;
}

bool checkup_run_next(struct checkup *c, struct failure *failure)
{
    const enum checkup_test test = c->row_count;
    const char *excuse = checkup_test_excuse(test, c->target);
    if (test == TEST_START)
        c->agreement = DEMAND_NAMED_LEADER;
    struct test_runs runs = {.checkup = c, .agreement = c->agreement};
    const struct batch_tasks tasks
        = {run_trial, &runs, checkup_test_runs(test, c->target), c->jobs, .finish = count_trial};
    c->rows[test] = (struct checkup_row){excuse != NULL ? CHECKUP_SKIPPED : CHECKUP_OK, excuse,
                                         .longest_outage = TIME_NONE};
    const bool good = excuse != NULL || batch_run_tasks(&tasks, failure);
    for (size_t i = 0; i < tasks.count; i++)
        arena_free(&runs.trials[i].arena);
    c->row_count += good;
    if (!good && interrupt_came())
        failure_clear(failure);
    return (good || interrupt_came()) && arena_check(&c->target->arena, failure);
}

void checkup_conclude(struct checkup *c)
{
    const bool stores_nothing = suspect_is(&c->rows[TEST_RESTART_ALL].failed, CHECK_STORES_NOTHING);
    if (stores_nothing && target_can(c->target, CAN_CUT)) /* else it has no other faults */
        c->target->can &= ~(uint32_t) (CAN_RESTART | CAN_RUN_ALONE);
    for (enum checkup_test test = 0; test < c->row_count; test++) {
        struct suspect *s = &c->rows[test].failed;
        const bool is_violation = s->problem == NULL && !suspect_is(s, CHECK_EXIT);
        if (stores_nothing && is_violation && checkup_test_restarts(test))
            s->text = NULL;
        if (suspect_is(s, CHECK_NO_LEADER))
            c->target->can &= ~(uint32_t) (CAN_RECOVER | CAN_SETTLE);
    }
}
