#include "analysis/search/fuzz/checkup_tests.h"

#include <inttypes.h>
#include <stdarg.h>

#include "analysis/base/builder.h"
#include "analysis/search/fuzz/draft.h"
#include "sim/cluster/needs.h"

#define LIMIT_TIMEOUTS 30 /* correct code has needed at most 10.5 */
/* The backoff of reconnections does not scale with the election timeout. */
#define SERVER_LIMIT_MIN (30 * SECOND)
#define DISCOVERY (15 * SECOND)

struct writer {
    FILE *out;
    const struct target *target;
    struct checkup_script *script;
    uint32_t step_count;
    uint64_t seed;
    enum demand agreement;
    const char *after;
};

static bool needs_majority(const struct target *t)
{
    return needs_of(t->base).what == NEEDS_MAJORITY;
}

static bool can_lose_one(const struct target *t)
{
    const struct leader_needs needs = needs_of(t->base);
    if (needs.what == NEEDS_COUNT)
        return t->sizes[0] > needs.count;
    return t->sizes[0] > (needs.what == NEEDS_STORE || needs.what == NEEDS_NOBODY ? 1u : 2u);
}

/* The nodes that a test takes in turn. */
static uint32_t turns_of(const struct target *t)
{
    return t->sizes[0] < TARGET_NODES_MAX ? t->sizes[0] : TARGET_NODES_MAX;
}

sim_ns checkup_limit(const struct target *t)
{
    const struct algorithm *a = t->base->algorithm;
    const sim_ns usual = LIMIT_TIMEOUTS * t->timeout + (t->kind >= TARGET_SERVER ? t->startup : 0);
    sim_ns least = t->kind >= TARGET_SERVER || t->lacks_failover ? SERVER_LIMIT_MIN : 0;
    if (target_least_wait(t) > least)
        least = target_least_wait(t);
    if (t->kind == TARGET_MODEL && a->liveness_bound != NULL)
        least = a->liveness_bound(t->base->config, t->sizes[0]);
    return least > usual && least < DAY ? least : usual;
}

/* ---- Steps ----------------------------------------------------------------------------------- */

__attribute__((format(printf, 3, 4))) static void step(struct writer *w, enum demand demand,
                                                       const char *format, ...)
{
    va_list arguments;
    sim_assert(w->step_count < CHECKUP_STEPS_MAX);
    w->script->steps[w->step_count++] = (struct checkup_step){demand, w->after};
    va_start(arguments, format);
    fputs("  - {", w->out);
    vfprintf(w->out, format, arguments);
    fputs("}\n", w->out);
    va_end(arguments);
}

static void act(struct writer *w, const char *text, const char *event)
{
    step(w, DEMAND_NOTHING, "%s", text);
    w->after = event;
}

static void sleep_for(struct writer *w, int timeouts)
{
    step(w, DEMAND_NOTHING, "wait: %s", draft_duration(timeouts * w->target->timeout).text);
}

static void await(struct writer *w, enum demand demand, const char *condition)
{
    if (demand <= w->agreement)
        step(w, demand, "wait: %s, within: %s", condition,
             draft_duration(checkup_limit(w->target)).text);
}

static void await_leader(struct writer *w)
{
    await(w, DEMAND_LEADER, "usable_leaders >= 1");
}

/* It never asks who leads, so a failback is legal. */
static void await_agreement(struct writer *w)
{
    sleep_for(w, 3);
    await_leader(w);
    await(w, DEMAND_ONE_LEADER, "leaders == 1");
    await(w, DEMAND_FOLLOWERS,
          phrase_format("usable_leaders == 1 and followers == %u", w->target->sizes[0] - 1).text);
    await(w, DEMAND_NAMED_LEADER, "all.leader == leader");
}

static void warm_up(struct writer *w)
{
    const struct target *t = w->target;
    await_leader(w);
    if (target_discovers(t) && 4 * t->timeout < DISCOVERY)
        step(w, DEMAND_NOTHING, "wait: %s", draft_duration(DISCOVERY).text);
    else
        sleep_for(w, 4);
    await_leader(w);
}

/* A hung node looks like a follower. But of three nodes, only both others can elect a successor. */
static void prove_all_joined(struct writer *w)
{
    if (!needs_majority(w->target))
        return;
    await_leader(w);
    act(w, "crash: leader", "a last crash of the leader");
    await_leader(w);
}

/* ---- Tests ----------------------------------------------------------------------------------- */

static void start(struct writer *w)
{
    await_leader(w);
    await_agreement(w);
}

static void slow_start(struct writer *w)
{
    step(w, DEMAND_NOTHING, "latency: exponential(%s), as: delay",
         draft_duration(w->target->timeout / 2).text);
    sleep_for(w, 15);
    act(w, "end: delay", "the end of the delays");
    start(w);
}

static void crash_leader(struct writer *w)
{
    warm_up(w);
    act(w, "crash: leader, as: victim", "the leader's crash");
    await_leader(w);
    sleep_for(w, 1);
    act(w, "end: victim", "the restart");
    await_agreement(w);
}

static void isolate_one(struct writer *w, const char *fault)
{
    warm_up(w);
    act(w, fault, "the isolation");
    sleep_for(w, CHECKUP_ISOLATION);
    await_leader(w);
    act(w, "end: victim", "the heal");
    await_agreement(w);
}

static void isolate_leader(struct writer *w)
{
    isolate_one(w, "isolate: leader, as: victim");
}

static void isolate_follower(struct writer *w)
{
    isolate_one(w, "isolate: follower, as: victim");
}

static void one_missing(struct writer *w)
{
    step(w, DEMAND_NOTHING, "crash: n%" PRIu64 ", as: victim", 1 + w->seed % turns_of(w->target));
    await_leader(w);
    sleep_for(w, 2);
    act(w, "end: victim", "the late start");
    await_agreement(w);
    prove_all_joined(w);
}

static void restart_each(struct writer *w)
{
    const char *fault = w->target->base->algorithm->machine_keeps_office ? "crash" : "kill";
    warm_up(w);
    for (uint32_t n = 1; n <= turns_of(w->target); n++) {
        act(w, phrase_format("%s: n%u, as: victim%u", fault, n, n).text, "the end of a process");
        sleep_for(w, 1);
        await_leader(w);
        act(w, phrase_format("end: victim%u", n).text, "a restart");
        await_agreement(w);
    }
    prove_all_joined(w);
}

static void restart_all(struct writer *w)
{
    const struct target *t = w->target;
    const bool has_terms = (t->base->algorithm->view_lacks & VIEW_TERM) == 0;
    const bool stores_terms = has_terms && needs_majority(t) && !target_can(t, CAN_WIPE)
                              && (t->properties & ELECTION_SAFETY) != 0;
    warm_up(w);
    /* A candidate's higher term may not be durable yet, but the leader's is. */
    step(w, DEMAND_NOTHING, "pick: leader, as: former");
    step(w, DEMAND_NOTHING, "crash: all, as: victims");
    sleep_for(w, 1);
    act(w, "end: victims", "the restart of all nodes");
    if (stores_terms && can_lose_one(t)) {
        /* The former leader may resume its own term, so it starts last. */
        act(w, "crash: former, as: late", "the restart of all followers");
        await_leader(w);
        step(w, DEMAND_HIGHER_TERM, "check: leader.term > former.term_before");
        act(w, "end: late", "the restart of all nodes");
    }
    await_leader(w);
    await_agreement(w);
}

enum trait { CUTS = 1 << 0, LOSES_ONE = 1 << 1, RESTARTS = 1 << 2 };

static const struct {
    const char *name;
    void (*write)(struct writer *w);
    uint32_t traits;
} tests[TEST_COUNT] = {
    [TEST_START] = {"start", start, 0},
    [TEST_CRASH_LEADER] = {"crash leader", crash_leader, LOSES_ONE | RESTARTS},
    [TEST_ISOLATE_LEADER] = {"isolate leader", isolate_leader, CUTS | LOSES_ONE},
    [TEST_ISOLATE_FOLLOWER] = {"isolate follower", isolate_follower, CUTS | LOSES_ONE},
    [TEST_ONE_MISSING] = {"one missing", one_missing, LOSES_ONE},
    [TEST_RESTART_EACH] = {"restart each", restart_each, LOSES_ONE | RESTARTS},
    [TEST_RESTART_ALL] = {"restart all", restart_all, RESTARTS},
    [TEST_SLOW_START] = {"slow start", slow_start, CUTS},
};

const enum checkup_test checkup_simplest[TEST_COUNT]
    = {TEST_START,       TEST_CRASH_LEADER, TEST_ISOLATE_LEADER, TEST_ISOLATE_FOLLOWER,
       TEST_ONE_MISSING, TEST_RESTART_ALL,  TEST_RESTART_EACH,   TEST_SLOW_START};

const char *checkup_test_name(enum checkup_test test)
{
    return tests[test].name;
}

bool checkup_test_restarts(enum checkup_test test)
{
    return (tests[test].traits & RESTARTS) != 0;
}

bool checkup_test_cuts(enum checkup_test test)
{
    return (tests[test].traits & CUTS) != 0;
}

bool checkup_test_needs_more_nodes(enum checkup_test test, const struct target *t)
{
    return (tests[test].traits & LOSES_ONE) != 0 && !can_lose_one(t);
}

const char *checkup_test_skip_reason(enum checkup_test test, const struct target *t)
{
    if (test != TEST_START && t->never_elects)
        return "no node leads even without faults";
    if (checkup_test_cuts(test) && !target_can(t, CAN_CUT))
        return "the code assumes synchrony";
    if (checkup_test_needs_more_nodes(test, t))
        return "the cluster is too small to lose a node";
    if (test == TEST_ONE_MISSING && !needs_majority(t))
        return "leaders need no majority, so the first one may be configured";
    if (test == TEST_ONE_MISSING && t->bootstraps)
        return "one node bootstraps the cluster";
    return NULL;
}

uint32_t checkup_test_runs(enum checkup_test test, const struct target *t)
{
    /* Most of a server's time goes into its starts, so only its failovers get a second seed. */
    const bool is_failover = test == TEST_CRASH_LEADER || test == TEST_ISOLATE_LEADER;
    const bool is_costly
        = t->kind == TARGET_SLOW_STARTER || (t->kind == TARGET_SERVER && !is_failover);
    if (test == TEST_START && t->has_leaderless_start)
        return CHECKUP_RUNS_MAX;
    /* Its many seeds are for races that only an invariant reveals. */
    if (test == TEST_SLOW_START && (t->properties & ~NOT_OF_SAFETY) != 0)
        return t->kind == TARGET_SLOW_STARTER ? 3 : CHECKUP_RUNS_MAX;
    return (is_costly ? 1 : 2) * (test == TEST_ONE_MISSING ? turns_of(t) : 1);
}

void checkup_test_write(struct checkup_script *script, struct arena *arena, const struct target *t,
                        enum checkup_test test, uint64_t seed, enum demand agreement)
{
    struct builder b;
    struct writer w = {builder_open(&b, arena), t, script, 0, seed, agreement, "the start"};
    const sim_ns delay = draft_usual_delay(t) / 10;
    target_write_sections(
        w.out, t, t->sizes[0], t->base->spares,
        phrase_format("latency: %s..%s", draft_duration(delay).text, draft_duration(3 * delay).text)
            .text);
    draft_write_stagger(w.out, t);
    fputs("steps:\n", w.out);
    tests[test].write(&w);
    script->text = builder_close(&b);
}
