#include "analysis/search/fuzz/checkup.h"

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
struct checkup_run {
    struct arena arena;
    struct checkup_row row;
    enum demand agreement; /* that its script demands */
    enum demand missed;    /* DEMAND_NOTHING: none */
    uint32_t candidacies;
    bool omits_pins;
    bool has_exit;                         /* expected or not */
    const char *rivals, *misplaced_leader; /* of TEST_START, as in struct checkup */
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
    return must_elect(t) && (is_implied || (t->properties & EVENTUAL_AGREEMENT) != 0);
}

static bool hides_step_downs(const struct target *t)
{
    return t->kind >= TARGET_SERVER && plugin_origin_of(t->base)->hides_step_downs;
}

static void decide(struct checkup_run *run, enum checkup_result result, const char *check,
                   const char *remark)
{
    run->row.result = result;
    run->row.remark = arena_format(&run->arena, "%s", remark);
    run->row.failed.check = check;
    run->row.is_open = result == CHECKUP_SKIPPED;
}

/* The test can neither pass nor fail. */
static void leave_open(struct checkup_run *run, const char *remark)
{
    decide(run, CHECKUP_NOTE, NULL, remark);
    run->row.is_open = true;
}

/* The start counts only in the tests that are about it. */
static sim_ns longest_outage(enum checkup_test test, const struct run_result *r)
{
    const bool is_of_start
        = test == TEST_START || test == TEST_SLOW_START || test == TEST_ONE_MISSING;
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
        if (row->begin > r->faults[0].begin || row->end <= r->faults[0].begin)
            continue;
        const bool outlasts_fault = row->end >= r->faults[0].end;
        if (test == TEST_ISOLATE_LEADER && outlasts_fault)
            return "the isolated leader does not resign";
        if (test == TEST_ISOLATE_FOLLOWER && row->end_reason != LEADERSHIP_RUN_ENDED)
            return outlasts_fault ? "the returning follower deposes the leader"
                                  : "the leader steps down while a follower is isolated";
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

/* ---- Whether the roles of a server's log make sense ------------------------------------------ */

/* Several leaders before a fault, or at the end of `start`, as a clause; or NULL. */
static const char *find_rivals(struct checkup_run *run, const struct checkup *c,
                               const struct run_record *record)
{
    const struct run_result *r = &record->result;
    struct phrase rivals = {""};
    if (c->row_count == TEST_START)
        rivals = suspect_rivals(record, r->ended_at);
    for (uint32_t i = 0; i < r->fault_count && *rivals.text == '\0'; i++)
        rivals = suspect_rivals(record, r->faults[i].begin);
    if (*rivals.text != '\0')
        return arena_format(&run->arena, "%s", rivals.text);
    return c->rivals != NULL ? c->rivals : c->target->rivals;
}

/* If they make none, a leader of the log need not be a true one. So the test does not pass, and
 * its outages have no known length. Returns whether that has decided it. */
static bool doubt_roles(struct checkup_run *run, const struct checkup *c,
                        const struct run_record *record, bool has_missed_demand)
{
    run->rivals = find_rivals(run, c, record);
    run->misplaced_leader = c->misplaced_leader;
    if (c->row_count == TEST_START && suspect_misplaced_leader(record) != NULL)
        run->misplaced_leader = arena_format(&run->arena, "%s", suspect_misplaced_leader(record));
    /* If the log shows step-downs, a second leader can be the bug that the test has found. */
    const bool is_finding = has_missed_demand && !hides_step_downs(c->target);
    if (run->misplaced_leader != NULL)
        leave_open(run, run->misplaced_leader);
    else if (run->rivals != NULL && !is_finding)
        leave_open(run, arena_format(&run->arena, "by the log, %s before a fault", run->rivals));
    else
        return false;
    run->row.longest_outage = TIME_NONE;
    return true;
}

/* Whether a leader was elected while the log still showed a usable one. */
static bool has_unseen_outage(const struct run_result *r)
{
    for (uint32_t i = 0; i < r->leadership_count; i++) {
        const sim_ns elected = r->leaderships[i].begin;
        bool ends_outage = false;
        for (uint32_t k = 0; k < r->outage_count; k++)
            ends_outage |= r->outages[k].begin <= elected && elected <= r->outages[k].end;
        if (!ends_outage)
            return true;
    }
    return false;
}

static bool needs_nobody(const struct target *t)
{
    return t->kind >= TARGET_SERVER && needs_of(t->base).what == NEEDS_NOBODY;
}

/* A leader that needs nobody keeps its role while it is isolated. The others may elect a successor
 * without a line that says so, or never suspect it; neither violates a property. */
static void judge_succession(struct checkup_run *run, const struct run_record *record)
{
    const struct run_result *r = &record->result;
    const struct fault_row *isolation = &r->faults[0];
    const node_id isolated = r->fault_targets[isolation->target_begin];
    for (const struct leadership_row *row = r->leaderships;
         row < r->leaderships + r->leadership_count; row++)
        if (row->node != isolated && row->begin > isolation->begin
            && row->begin <= isolation->end) {
            if (row->begin - isolation->begin > run->row.longest_outage)
                run->row.longest_outage = row->begin - isolation->begin;
            return;
        }
    run->row.longest_outage = TIME_NONE;
    leave_open(run, "no line says that another node takes over meanwhile");
}

/* ---- Demands --------------------------------------------------------------------------------- */

/* The call in which a node has waited during the last outage, after a semicolon; or "". */
static struct phrase blocked_call(const struct target *t, const struct run_record *record)
{
    const struct run_result *r = &record->result;
    /* A killed peer refuses at once. If no leader comes then either, no wait is the cause. */
    if (t->failovers.are_measured && t->failovers.after_kill == TIME_NONE)
        return (struct phrase){""};
    const struct phrase wait
        = suspect_wait(record, r->outages[r->outage_count - 1].begin, t->timeout, true);
    return phrase_format("%s%s", *wait.text != '\0' ? "; " : "", wait.text);
}

/* Why a server may have a leader that its log does not show, as a clause; or NULL. The first leader
 * can have a line of its own, so any sign counts until a failover has confirmed that line. */
static const char *doubt_missing_leader(struct checkup_run *run, const struct target *t,
                                        const struct run_record *record)
{
    const char *sign = suspect_sign_of_leader(record);
    const bool needs_successor = record->result.fault_count > 0 && !t->has_successor;
    if (suspect_hidden_leader(record) != NULL || sign == NULL || !needs_successor)
        return suspect_hidden_leader(record);
    return arena_format(&run->arena, "%s; no failover has confirmed the pattern `leads`", sign);
}

static void judge_step(struct checkup_run *run, const struct checkup *c, struct checkup_step step,
                       const struct run_record *record)
{
    const struct target *t = c->target;
    if (step.demand == DEMAND_NOTHING) {
        decide(run, CHECKUP_SKIPPED, NULL, "a fault had no target");
        return;
    }
    const bool is_of_leader = step.demand == DEMAND_LEADER;
    if (run->has_exit && !(is_of_leader && keeps_majority(c->row_count, record))) {
        leave_open(run, "a node exits on purpose, and nothing restarts it");
        return;
    }
    if (record->server_notes != NULL && record->server_notes->has_doubtful_step_down
        && step.demand != DEMAND_NAMED_LEADER) {
        leave_open(run, "a leader follows an unknown {peer}; add a line such as `id: ${index}`");
        return;
    }
    if (c->row_count > TEST_START && record->result.fault_count == 0
        && c->rows[TEST_START].result == CHECKUP_FAIL) {
        decide(run, CHECKUP_SKIPPED, NULL, "it fails before its fault, as `start` does");
        run->row.is_open = false;
        return;
    }
    const struct run_result *r = &record->result;
    if (is_of_leader && c->row_count == TEST_ISOLATE_LEADER && needs_nobody(t) && r->fault_count > 0
        && r->faults[0].end >= r->ended_at) {
        judge_succession(run, record);
        return;
    }
    const char *doubt
        = is_of_leader ? doubt_missing_leader(run, t, record) : suspect_hidden_role(record);
    if (doubt != NULL) {
        if (is_of_leader)
            run->row.longest_outage = TIME_NONE;
        leave_open(run, doubt);
        return;
    }
    /* Another seed has printed the leader's line, so this one may have taken another way. */
    const bool has_no_sign = record->result.leadership_count == 0 && run->candidacies <= t->sizes[0]
                             && !t->never_elects;
    if (is_of_leader && t->has_leaderless_start && has_no_sign) {
        leave_open(run, "with some seeds, the log shows neither a leader nor repeated elections");
        return;
    }
    if (is_of_leader && t->absent_peer != NULL) {
        leave_open(run,
                   arena_format(&run->arena, "no leader, but the cluster may need more nodes: %s",
                                t->absent_peer));
        return;
    }
    const bool is_required = is_of_leader ? must_elect(t) : must_agree(c);
    run->missed = step.demand;
    decide(run, is_required ? CHECKUP_FAIL : CHECKUP_NOTE,
           is_of_leader ? CHECK_NO_LEADER : CHECK_NO_AGREEMENT,
           arena_format(&run->arena, "%s %s after %s%s", unmet[step.demand],
                        phrase_time(checkup_limit(t)).text, step.after,
                        is_of_leader ? blocked_call(t, record).text : ""));
    run->row.failed.problem = run->row.remark;
    run->row.is_open = is_of_leader && !is_required && t->kind != TARGET_MODEL;
    if (t->kind >= TARGET_SERVER && !is_of_leader)
        run->row.failed.hint = "Conclave knows a role only from the log. If the node has changed "
                               "its role, add a pattern for that line to `logs`.";
}

/* All steps have passed. */
static void judge_pass(struct checkup_run *run, const struct checkup *c,
                       const struct run_record *record)
{
    const enum checkup_test test = c->row_count;
    const struct target *t = c->target;
    if (test == TEST_START && hides_step_downs(t))
        decide(run, CHECKUP_NOTE, NULL, "without a pattern `steps_down`, no test checks agreement");
    else if (test == TEST_CRASH_LEADER && t->failovers.dead_peer != NULL)
        decide(run, CHECKUP_NOTE, NULL, t->failovers.dead_peer);
    else if (test == TEST_ISOLATE_LEADER && needs_nobody(t))
        judge_succession(run, record);
    else if (!hides_step_downs(t) && availability_note(test, record) != NULL)
        decide(run, CHECKUP_NOTE, NULL, availability_note(test, record));
    if (hides_step_downs(t) && !needs_nobody(t) && has_unseen_outage(&record->result)) {
        if (run->row.result == CHECKUP_OK)
            decide(run, CHECKUP_NOTE, NULL,
                   "a leader is deposed; without `steps_down`, that outage is not measured");
        if (run->row.longest_outage == 0)
            run->row.longest_outage = TIME_NONE;
    }
}

static void judge(struct checkup_run *run, const struct checkup *c,
                  const struct checkup_script *script, const struct run_record *record)
{
    const enum checkup_test test = c->row_count;
    const struct step_row *failed = steps_failed(&record->result);
    const struct checkup_step *step
        = failed != NULL ? &script->steps[failed - record->result.steps] : NULL;
    const char *check = suspect_check(record);
    const struct violation_row *v = goal_violation(record, 0);
    run->row.longest_outage = longest_outage(test, &record->result);
    if (suspect_unsupported(record) != NULL) {
        decide(run, CHECKUP_SKIPPED, NULL, suspect_unsupported(record));
    } else if (suspect_failed_start(record) != NULL) {
        decide(run, CHECKUP_SKIPPED, NULL, suspect_failed_start(record));
    } else if (step != NULL && step->demand == DEMAND_HIGHER_TERM) {
        decide(run, CHECKUP_FAIL, CHECK_STORES_NOTHING,
               "stores nothing: a term is used again after all nodes lost power");
        run->row.failed.problem = run->row.remark;
        run->row.failed.hint = "A node must write and sync its term and its vote before it sends "
                               "them, and read them at its start.";
    } else if (v != NULL) {
        decide(run, CHECKUP_FAIL, check,
               v->property == LEGAL_CALLS ? v->detail
                                          : phrase_format("%s is violated", check).text);
        run->row.failed.signature = suspect_signature(record);
        run->row.follows_restart = checkup_test_restarts(test) && record->result.fault_count > 0
                                   && v->at > record->result.faults[0].end;
    } else if (check != NULL) {
        decide(run, CHECKUP_FAIL, check, suspect_exit(record));
        run->row.failed.signature = suspect_signature(record);
    } else if (!run_record_is_complete(record)) {
        decide(run, CHECKUP_SKIPPED, NULL, "a limit of events or memory ended a run");
    } else if (doubt_roles(run, c, record, step != NULL)) {
        return;
    } else if (step != NULL) {
        judge_step(run, c, *step, record);
    } else {
        judge_pass(run, c, record);
    }
}

/* ---- Runs ------------------------------------------------------------------------------------ */

static void watch_run(void *context, const struct world *, const struct record *r)
{
    struct checkup_run *run = context;
    /* No test has the fault `stop`, so such a process has ended by itself. */
    run->has_exit |= r->kind == RECORD_CRASHED && r->detail == CRASH_STOP;
    run->candidacies += r->kind == RECORD_CAMPAIGNED;
}

static bool run_script(struct checkup_run *run, const struct checkup *c, uint64_t seed,
                       struct failure *failure)
{
    struct checkup_script script;
    struct reading reading = {0};
    struct run_record record = {0};
    const struct observer watch = {run, INTEREST(CRASHED) | INTEREST(CAMPAIGNED), watch_run, NULL};
    const struct worker_options options = {DRAFT_MEMORY_MAX, &watch, 1, .without_hash = true};
    checkup_test_write(&script, &run->arena, c->target, c->row_count, seed, run->agreement);
    run->row = (struct checkup_row){.longest_outage = TIME_NONE,
                                    .failed = {.text = script.text, .seed = seed}};
    run->missed = DEMAND_NOTHING;
    run->has_exit = false;
    run->candidacies = 0;
    run->rivals = run->misplaced_leader = NULL;
    bool good = run->omits_pins
                    ? reading_open_saved(&reading, c->target, script.text, NULL, failure)
                    : reading_open(&reading, c->target, script.text, failure);
    struct worker *worker = good ? worker_create_with(reading.scenario, &options) : NULL;
    if (worker != NULL && worker_run(worker, seed, DRAFT_EVENTS_MAX, &record)) {
        judge(run, c, &script, &record);
    } else if (worker != NULL && assertion_caught() != NULL) {
        decide(run, CHECKUP_FAIL, CHECK_ASSERTION, "an assertion fails");
        run->row.failed.problem = arena_format(&run->arena, "%s", assertion_caught());
        run->row.failed.signature = suspect_hash_message(assertion_caught());
    } else {
        good = good && run_failed(failure);
    }
    run_record_free(&record);
    worker_free(worker);
    reading_close(&reading);
    return good;
}

/* The user's network or disk may be too slow for correct code. So a missed demand is a bug only if
 * the code also misses one without them. */
static bool confirm_without_pins(struct checkup_run *run, const struct checkup *c, uint64_t seed,
                                 struct failure *failure)
{
    const bool has_own_pins = c->target->pin_count > (c->target->spreads_clocks ? 1u : 0u);
    if (!has_own_pins || run->missed == DEMAND_NOTHING || run->row.result != CHECKUP_FAIL)
        return true;
    struct checkup_run plain = {.agreement = run->missed, .omits_pins = true};
    const bool good = run_script(&plain, c, seed, failure);
    if (plain.row.result != CHECKUP_FAIL)
        leave_open(run, arena_format(&run->arena, "%s, but only with --set", run->row.remark));
    arena_free(&plain.arena);
    return good;
}

struct test_runs {
    struct checkup *checkup;
    enum demand agreement; /* a copy that no thread changes */
    struct checkup_run all[CHECKUP_RUNS_MAX];
};

static bool run_trial(void *context, size_t number, struct failure *failure)
{
    struct test_runs *runs = context;
    const struct checkup *c = runs->checkup;
    struct checkup_run *run = &runs->all[number];
    const uint64_t seed = (c->seed - 1) % SEEDS_MAX * CHECKUP_RUNS_MAX + 1 + number;
    run->agreement = runs->agreement;
    if (!run_script(run, c, seed, failure))
        return false;
    /* What the nodes do not show even without faults, no test can demand. */
    const bool is_unreported
        = run->missed == DEMAND_FOLLOWERS || run->missed == DEMAND_NAMED_LEADER;
    if (c->row_count == TEST_START && is_unreported) {
        run->agreement = run->missed - 1;
        run->row.result = run->missed == DEMAND_FOLLOWERS ? CHECKUP_NOTE : CHECKUP_OK;
        return true;
    }
    const bool has_stopped_short = run->missed != DEMAND_NOTHING || run->row.is_open;
    if (c->row_count == TEST_START && has_stopped_short && run->agreement > DEMAND_ONE_LEADER) {
        run->agreement = DEMAND_ONE_LEADER;
        if (!run_script(run, c, seed, failure))
            return false;
    }
    /* A demand that gives only a note must neither end the test, nor be in a regression test. */
    const bool ended_early = run->missed != DEMAND_NOTHING || run->row.result == CHECKUP_FAIL;
    if (must_agree(c) || !ended_early)
        return confirm_without_pins(run, c, seed, failure);
    const struct checkup_row first = run->row;
    const enum demand agreement = run->agreement;
    run->agreement = DEMAND_LEADER;
    const bool good
        = run_script(run, c, seed, failure) && confirm_without_pins(run, c, seed, failure);
    run->agreement = agreement;
    if (run->row.result < first.result && !run->row.is_open)
        run->row = first;
    return good;
}

static const char *kept(struct checkup *c, const char *text)
{
    return text != NULL ? arena_format(&c->target->arena, "%s", text) : NULL;
}

static bool count_trial(void *context, size_t number)
{
    struct test_runs *runs = context;
    struct checkup *c = runs->checkup;
    const struct checkup_run *run = &runs->all[number];
    struct checkup_row *row = &c->rows[c->row_count];
    row->runs++;
    if (run->agreement < c->agreement)
        c->agreement = run->agreement;
    if (run->row.longest_outage > row->longest_outage)
        row->longest_outage = run->row.longest_outage;
    if (run->row.result > row->result || run->row.is_open) {
        row->is_open = run->row.is_open;
        row->result = run->row.result;
        row->remark = kept(c, run->row.remark);
    }
    if (row->result == CHECKUP_FAIL) {
        row->failed = run->row.failed;
        row->follows_restart = run->row.follows_restart;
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

/* What the runs without faults have shown holds for all later tests. */
static void conclude_start(struct checkup *c, const struct test_runs *runs)
{
    struct checkup_row *row = &c->rows[TEST_START];
    for (const struct checkup_run *run = runs->all; run < runs->all + row->runs; run++) {
        if (run->rivals != NULL)
            c->rivals = kept(c, run->rivals);
        if (run->misplaced_leader != NULL)
            c->misplaced_leader = kept(c, run->misplaced_leader);
    }
    if (c->target->has_leaderless_start && row->result < CHECKUP_SKIPPED && !row->is_open) {
        row->result = CHECKUP_NOTE;
        row->remark = "an earlier start had no leader, but these seeds did not repeat that";
        row->is_open = true;
    }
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
    if (test == TEST_START)
        conclude_start(c, &runs);
    for (size_t i = 0; i < tasks.count; i++)
        arena_free(&runs.all[i].arena);
    c->row_count += good;
    if (!good && interrupt_came())
        failure_clear(failure);
    return good || interrupt_came();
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
