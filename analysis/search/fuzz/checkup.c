#include "analysis/search/fuzz/checkup.h"

#include "analysis/base/builder.h"
#include "analysis/base/interrupt.h"
#include "analysis/problems/server_notes.h"
#include "analysis/record/origins.h"
#include "analysis/runner/assertion.h"
#include "analysis/runner/batch.h"
#include "analysis/search/fuzz/draft.h"
#include "analysis/search/shrink/goal.h"
#include "sim/cluster/needs.h"
#include "sim/steps/step.h"

#define SEEDS_MAX 1000000u
#define CHECK_NO_LEADER "no_leader"
#define CHECK_NO_AGREEMENT "no_agreement"
#define CHECK_STORES_NOTHING "stores_nothing"

const char *const checkup_result_names[] = {"ok", "note", "skipped", "fail"};

static const char *const unmet[] = {[DEMAND_LEADER] = "no usable leader",
                                    [DEMAND_ONE_LEADER] = "more than one leader",
                                    [DEMAND_FOLLOWERS] = "not all nodes follow one leader",
                                    [DEMAND_NAMED_LEADER] = "a node does not know the leader"};

/* One seed of a test. */
struct trial {
    struct arena arena;
    struct checkup_row row;
    enum demand agreement; /* that its script demands */
    enum demand missed;    /* DEMAND_NOTHING: none */
    bool omits_pins;
    bool has_exit; /* expected or not */
};

/* ---- The verdict of one run ------------------------------------------------------------------ */

/* With the user's own weights or priorities, correct code may be unable to elect. */
static bool must_elect(const struct target *t)
{
    const bool is_voting_plugin
        = plugin_file_of_scenario(t->base) != NULL && target_can(t, NEEDS_VOTES);
    const bool claims_it
        = t->kind != TARGET_MODEL || target_can(t, CAN_RECOVER) || is_voting_plugin;
    return claims_it && *t->cluster == '\0';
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

static bool hides_step_downs(const struct target *t)
{
    return t->kind >= TARGET_SERVER && plugin_origin_of(t->base)->hides_step_downs;
}

static void decide(struct trial *trial, enum checkup_result result, const char *check,
                   const char *remark)
{
    trial->row.result = result;
    trial->row.remark = builder_format(&trial->arena, "%s", remark);
    trial->row.failed.check = check;
    trial->row.is_open = result == CHECKUP_SKIPPED;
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
static const char *availability_note(enum checkup_test test, const struct run_record *record)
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

/* Whether a majority runs at the end, without the node that the test isolates. */
static bool keeps_majority(enum checkup_test test, const struct run_record *record)
{
    const struct run_result *r = &record->result;
    const uint32_t members = scenario_first_members(record->scenario);
    const bool isolates
        = (test == TEST_ISOLATE_LEADER || test == TEST_ISOLATE_FOLLOWER) && r->fault_count > 0;
    const node_id isolated = isolates ? r->fault_targets[r->faults[0].target_begin] : NODE_NONE;
    uint32_t healthy = 0;
    for (node_id id = 0; id < members && id < r->step_node_count; id++)
        healthy += r->step_nodes[id].runs && id != isolated;
    return needs_of(record->scenario).what == NEEDS_MAJORITY && healthy > members / 2;
}

static void judge_step(struct trial *trial, const struct checkup *c, struct checkup_step step,
                       const struct run_record *record)
{
    const struct target *t = c->target;
    if (step.demand == DEMAND_NOTHING) {
        decide(trial, CHECKUP_SKIPPED, NULL, "a fault had no target");
        return;
    }
    const bool is_of_leader = step.demand == DEMAND_LEADER;
    if (trial->has_exit && !(is_of_leader && keeps_majority(c->row_count, record))) {
        decide(trial, CHECKUP_NOTE, NULL, "a node exits on purpose, and nothing restarts it");
        return;
    }
    if (record->server_notes != NULL && record->server_notes->has_doubtful_step_down
        && step.demand != DEMAND_NAMED_LEADER) {
        decide(trial, CHECKUP_NOTE, NULL,
               "a leader follows an unknown {peer}; add a line such as `id: ${index}`");
        trial->row.is_open = true;
        return;
    }
    if (c->row_count > TEST_START && record->result.fault_count == 0
        && c->rows[TEST_START].result == CHECKUP_FAIL) {
        decide(trial, CHECKUP_SKIPPED, NULL, "it fails before its fault, as `start` does");
        trial->row.is_open = false;
        return;
    }
    const char *doubt = is_of_leader ? suspect_hidden_leader(record) : suspect_hidden_role(record);
    if (doubt != NULL) {
        decide(trial, CHECKUP_NOTE, NULL, doubt);
        trial->row.is_open = true;
        return;
    }
    const bool is_required = is_of_leader ? must_elect(t) : must_agree(c);
    trial->missed = step.demand;
    decide(trial, is_required ? CHECKUP_FAIL : CHECKUP_NOTE,
           is_of_leader ? CHECK_NO_LEADER : CHECK_NO_AGREEMENT,
           builder_format(&trial->arena, "%s %s after %s", unmet[step.demand],
                          phrase_time(checkup_limit(t)).text, step.after));
    trial->row.failed.problem = trial->row.remark;
    trial->row.is_open = is_of_leader && !is_required && t->kind != TARGET_MODEL;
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
    const struct violation_row *v = goal_violation(record, 0);
    trial->row.longest_outage = longest_outage(test, &record->result);
    if (suspect_unsupported(record) != NULL) {
        decide(trial, CHECKUP_SKIPPED, NULL, suspect_unsupported(record));
    } else if (suspect_failed_start(record) != NULL) {
        decide(trial, CHECKUP_SKIPPED, NULL, suspect_failed_start(record));
    } else if (step != NULL && step->demand == DEMAND_HIGHER_TERM) {
        decide(trial, CHECKUP_FAIL, CHECK_STORES_NOTHING,
               "stores nothing: a term is used again after all nodes lost power");
        trial->row.failed.problem = trial->row.remark;
        trial->row.failed.hint = "A node must write and sync its term and its vote before it sends "
                                 "them, and read them at its start.";
    } else if (v != NULL) {
        decide(trial, CHECKUP_FAIL, check,
               v->property == LEGAL_CALLS ? v->detail
                                          : phrase_format("%s is violated", check).text);
        trial->row.failed.signature = suspect_signature(record);
        trial->row.follows_restart = checkup_test_restarts(test) && record->result.fault_count > 0
                                     && v->at > record->result.faults[0].end;
    } else if (check != NULL) {
        decide(trial, CHECKUP_FAIL, check, suspect_exit(record));
        trial->row.failed.signature = suspect_signature(record);
    } else if (!run_record_is_complete(record)) {
        decide(trial, CHECKUP_SKIPPED, NULL, "a limit of events or memory ended a run");
    } else if (test == TEST_START && hides_step_downs(c->target) && step == NULL) {
        decide(trial, CHECKUP_NOTE, NULL,
               "without a pattern `steps_down`, no test checks agreement");
    } else if (step != NULL) {
        judge_step(trial, c, *step, record);
    } else if (!hides_step_downs(c->target) && availability_note(test, record) != NULL) {
        decide(trial, CHECKUP_NOTE, NULL, availability_note(test, record));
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
                && (trial->omits_pins
                        ? reading_open_saved(&reading, c->target, script.text, NULL, failure)
                        : reading_open(&reading, c->target, script.text, failure));
    struct worker *worker = good ? worker_create_with(reading.scenario, &options) : NULL;
    if (worker != NULL && worker_run(worker, seed, DRAFT_EVENTS_MAX, &record)) {
        judge(trial, c, &script, &record);
    } else if (worker != NULL && assertion_caught() != NULL) {
        decide(trial, CHECKUP_FAIL, CHECK_ASSERTION, "an assertion fails");
        trial->row.failed.problem = builder_format(&trial->arena, "%s", assertion_caught());
        trial->row.failed.signature = suspect_hash_message(assertion_caught());
    } else {
        good = good && run_failed(failure);
    }
    run_record_free(&record);
    worker_free(worker);
    reading_close(&reading);
    return good && arena_check(&trial->arena, failure);
}

/* The user's network or disk may be too slow for correct code. So a missed demand is a bug only if
 * the code also misses one without them. */
static bool confirm_without_pins(struct trial *trial, const struct checkup *c, uint64_t seed,
                                 struct failure *failure)
{
    const bool has_own_pins = c->target->pin_count > (c->target->spreads_clocks ? 1u : 0u);
    if (!has_own_pins || trial->missed == DEMAND_NOTHING || trial->row.result != CHECKUP_FAIL)
        return true;
    struct trial plain = {.agreement = trial->missed, .omits_pins = true};
    const bool good = run_script(&plain, c, seed, failure);
    if (plain.row.result != CHECKUP_FAIL) {
        decide(trial, CHECKUP_NOTE, NULL,
               builder_format(&trial->arena, "%s, but only with --set", trial->row.remark));
        trial->row.is_open = true;
    }
    arena_free(&plain.arena);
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
    const bool is_unreported
        = trial->missed == DEMAND_FOLLOWERS || trial->missed == DEMAND_NAMED_LEADER;
    if (c->row_count == TEST_START && is_unreported) {
        trial->agreement = trial->missed - 1;
        trial->row.result = trial->missed == DEMAND_FOLLOWERS ? CHECKUP_NOTE : CHECKUP_OK;
        return true;
    }
    const bool has_stopped_short = trial->missed != DEMAND_NOTHING || trial->row.is_open;
    if (c->row_count == TEST_START && has_stopped_short && trial->agreement > DEMAND_ONE_LEADER) {
        trial->agreement = DEMAND_ONE_LEADER;
        if (!run_script(trial, c, seed, failure))
            return false;
    }
    /* A demand that gives only a note must neither end the test, nor be in a regression test. */
    const bool ended_early = trial->missed != DEMAND_NOTHING || trial->row.result == CHECKUP_FAIL;
    if (must_agree(c) || !ended_early)
        return confirm_without_pins(trial, c, seed, failure);
    const struct checkup_row first = trial->row;
    const enum demand agreement = trial->agreement;
    trial->agreement = DEMAND_LEADER;
    const bool good
        = run_script(trial, c, seed, failure) && confirm_without_pins(trial, c, seed, failure);
    trial->agreement = agreement;
    if (trial->row.result < first.result && !trial->row.is_open)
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
    if (trial->row.result > row->result || trial->row.is_open) {
        row->is_open = trial->row.is_open;
        row->result = trial->row.result;
        row->remark = kept(c, trial->row.remark);
    }
    if (row->result == CHECKUP_FAIL) {
        row->failed = trial->row.failed;
        row->follows_restart = trial->row.follows_restart;
        row->failed.text = kept(c, row->failed.text);
        row->failed.problem = kept(c, row->failed.problem);
        row->failed.remark = row->remark;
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
    const char *skip_reason = checkup_test_skip_reason(test, c->target);
    if (test == TEST_START)
        c->agreement = hides_step_downs(c->target) ? DEMAND_LEADER : DEMAND_NAMED_LEADER;
    struct test_runs runs = {.checkup = c, .agreement = c->agreement};
    const struct batch_tasks tasks
        = {run_trial, &runs, checkup_test_runs(test, c->target), c->jobs, .finish = count_trial};
    c->rows[test] = (struct checkup_row){skip_reason != NULL ? CHECKUP_SKIPPED : CHECKUP_OK,
                                         skip_reason, .longest_outage = TIME_NONE};
    const bool good = skip_reason != NULL || batch_run_tasks(&tasks, failure);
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
        if (stores_nothing && c->rows[test].follows_restart)
            s->text = NULL;
        const bool has_open_outage = c->rows[test].is_open && c->rows[test].result == CHECKUP_NOTE;
        if (suspect_is(s, CHECK_NO_LEADER) || (has_open_outage && c->target->kind >= TARGET_SERVER))
            c->target->can &= ~(uint32_t) (CAN_RECOVER | CAN_SETTLE);
    }
}
