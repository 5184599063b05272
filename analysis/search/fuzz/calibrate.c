/* The few runs before the search: they measure the failover of code that declares no timeout, find
 * out which clusters a server file describes, and which messages the code sends. */
#include <stdlib.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/problems/server_notes.h"
#include "analysis/record/origins.h"
#include "analysis/runner/assertion.h"
#include "analysis/runner/run_one.h"
#include "analysis/search/fuzz/draft.h"
#include "analysis/search/shrink/goal.h"
#include "sim/cluster/needs.h"
#include "sim/steps/step.h"

#define PROBE_SEEDS 3u
#define START_SEEDS 10u /* for a server that does not elect with each */
#define TIMEOUT_MIN (10 * MILLISECOND)
#define BURSTS_MIN 4u
#define BURSTS_MAX 16u
#define BURST_LENGTH (5 * MILLISECOND)
#define SLOW_FAILOVER (30 * SECOND)
#define SLOW_FACTOR 10
/* A crash that takes so many times as long as a kill is notable. Split votes can do that, too, so
 * without a wait that explains it, it must also exceed several starts. */
#define NOTABLE_FACTOR 3
#define UNEXPLAINED_FACTOR 5
#define NO_WINNER_TIMEOUTS 30
#define PROBE_LIMIT_FIRST (30 * SECOND) /* most servers have a leader by then */

enum { STEP_FIRST_LEADER = 0, STEP_NEXT_LEADER = 4 }; /* in failover() */

static const char *failover(struct target *t, sim_ns start_limit, const char *fault)
{
    const struct phrase limit = draft_duration(TARGET_LONGEST_WAIT);
    const bool is_ready = t->kind >= TARGET_SERVER && !target_discovers(t);
    return arena_format(&t->arena,
                        "steps:\n"
                        "  - {wait: usable_leaders >= 1, within: %s}\n"
                        "  - {wait: %s}\n"
                        "  - {wait: leaders >= 1, within: %s}\n"
                        "  - {%s}\n"
                        "  - {wait: usable_leaders >= 1, within: %s}\n",
                        draft_duration(start_limit).text, is_ready ? "3s..4s" : "15s..20s",
                        limit.text, fault, limit.text);
}

struct probe {
    sim_ns startup, failover; /* TIME_NONE: no leader came */
    sim_ns length;
    uint64_t leaders; /* the first 64 nodes that have led */
    uint64_t sent;    /* bit i: a message of the kind i, or of i + 64 and so on */
    struct progress *progress;
    struct bursts {
        sim_ns at[BURSTS_MAX];
        uint32_t count;
    } bursts[TARGET_NODES_MIN]; /* when the first nodes have campaigned, or sent in vain */
    bool has_failed_start;
    bool has_waited_in_vain; /* for the first leader, until its limit */
    bool has_candidate, has_no_winner;
    struct phrase rivals;               /* before the fault; or "" */
    struct phrase ended_wait, any_wait; /* of at least half of the failover; or "" */
    const char *absent_peer;            /* or NULL */
    bool has_exit;                      /* a server ended by itself */
    bool has_claim;                     /* a node seems to lead, but no pattern matches its line */
};

static sim_ns time_of_step(const struct run_result *r, uint32_t step)
{
    const bool passed = step < r->step_count && r->steps[step].outcome == STEP_PASSED;
    return passed ? r->steps[step].end - r->steps[step].begin : TIME_NONE;
}

static void add_burst(struct bursts *b, sim_ns at)
{
    const bool is_new = b->count == 0 || at > b->at[b->count - 1] + BURST_LENGTH;
    if (is_new && b->count < BURSTS_MAX)
        b->at[b->count++] = at;
}

static void watch_probe(void *context, const struct world *w, const struct record *r)
{
    struct probe *p = context;
    if (r->kind == RECORD_LED)
        p->leaders |= UINT64_C(1) << r->node % 64;
    p->has_candidate |= r->kind == RECORD_CAMPAIGNED;
    if ((r->kind == RECORD_LOST || r->kind == RECORD_CAMPAIGNED) && r->node < TARGET_NODES_MIN)
        add_burst(&p->bursts[r->node], r->at);
    if (progress_is_due(p->progress))
        progress_say(p->progress, "calibrating with %s: %s simulated",
                     phrase_counted(world_scenario(w)->nodes, "node").text,
                     phrase_time(r->at).text);
}

static void read_server_notes(struct target *t, struct probe *p, const struct run_record *record)
{
    const struct server_notes *notes = record->server_notes;
    const struct run_result *r = &record->result;
    if (notes == NULL)
        return;
    p->has_exit = notes->of[SERVER_EXITED].count > 0;
    p->has_claim = notes->has_unmatched_claim;
    if (suspect_absent_peer(record) != NULL)
        p->absent_peer = arena_format(&t->arena, "%s", suspect_absent_peer(record));
    p->has_no_winner = notes->has_no_winner && p->has_candidate && p->absent_peer == NULL;
    if (r->fault_count == 0)
        return;
    const sim_ns fault = r->faults[0].begin, half = (r->ended_at - fault) / 2;
    p->rivals = suspect_rivals(record, fault);
    p->ended_wait = suspect_wait(record, fault, half, false);
    p->any_wait = suspect_wait(record, fault, half, true);
}

static bool probe(struct target *t, uint32_t nodes, const char *rest, uint64_t seed,
                  struct probe *p, struct failure *failure)
{
    struct builder b;
    struct reading reading = {0};
    struct run_record record = {0};
    *p = (struct probe){.progress = t->progress};
    const struct observer watch = {p, t->kind == TARGET_MODEL ? 0 : UINT64_MAX, watch_probe, NULL};
    FILE *out = builder_open(&b, &t->arena);
    target_write_sections(out, t, nodes, t->base->spares, "latency: 500us..1ms");
    draft_write_stagger(out, t);
    fputs(rest, out);
    const char *text = builder_close(&b);
    const bool good
        = reading_open(&reading, t, text, failure)
          && run_once(reading.scenario, seed, DRAFT_EVENTS_MAX, &watch, &record, failure);
    progress_end(t->progress);
    if (!good && assertion_caught() != NULL)
        t->failed_probe = (struct suspect){text, seed, CHECK_ASSERTION,
                                           arena_format(&t->arena, "%s", assertion_caught()),
                                           .strategy = "calibration"};
    const struct violation_row *v = good ? goal_violation(&record, 0) : NULL;
    if (v != NULL && v->property == LEGAL_CALLS && t->kind < TARGET_SERVER)
        t->illegal_probe = (struct suspect){text,
                                            seed,
                                            suspect_check(&record),
                                            .remark = arena_format(&t->arena, "%s", v->detail),
                                            .signature = suspect_signature(&record),
                                            .strategy = "calibration"};
    p->length = record.result.ended_at;
    p->startup = time_of_step(&record.result, STEP_FIRST_LEADER);
    p->failover = time_of_step(&record.result, STEP_NEXT_LEADER);
    p->has_waited_in_vain = record.result.step_count > STEP_FIRST_LEADER
                            && record.result.steps[STEP_FIRST_LEADER].outcome == STEP_TIMED_OUT;
    p->has_failed_start = suspect_failed_start(&record) != NULL;
    for (uint32_t i = 0; i < record.result.traffic_count; i++)
        p->sent |= (uint64_t) (record.result.traffic[i].sent > 0) << i % 64;
    read_server_notes(t, p, &record);
    const bool is_last_try
        = p->has_claim || p->has_failed_start || record.result.ended_at >= MINUTE;
    if (good && p->leaders == 0 && record.result.step_count > STEP_NEXT_LEADER
        && nodes == t->sizes[0] && is_last_try && !p->has_no_winner && t->startup == 0)
        (void) server_notes_write(stderr, record.server_notes);
    run_record_free(&record);
    reading_close(&reading);
    return good;
}

/* To two digits. */
static sim_ns rounded_up(sim_ns time)
{
    sim_ns unit = MILLISECOND;
    while (time > 100 * unit)
        unit *= 10;
    return (time + unit - 1) / unit * unit;
}

static bool has_equal_timeouts(const struct probe *p)
{
    const struct bursts *first = p->bursts;
    for (const struct bursts *b = first; b < first + TARGET_NODES_MIN; b++) {
        if (b->count < BURSTS_MIN)
            return false;
        for (uint32_t i = 1; i < b->count && i < first->count; i++)
            if (llabs((b->at[i] - b->at[0]) - (first->at[i] - first->at[0])) > BURST_LENGTH)
                return false;
    }
    return true;
}

static bool may_spread_clocks(const struct target *t)
{
    for (unsigned i = 0; i < t->pin_count; i++)
        if (strncmp(t->pins[i].key, "clock", strlen("clock")) == 0)
            return false;
    return t->kind == TARGET_SERVER && target_can(t, CAN_RECOVER) && !target_trusts_clocks(t);
}

/* Nodes that seed their timeouts from the time in seconds split many votes, because they start
 * together. Other code compares timestamps, so clocks are far apart only where that helps. */
static bool check_seeding(struct target *t, struct probe *apart, struct failure *failure)
{
    struct probe p;
    const sim_ns timeout = t->timeout > 0 ? t->timeout : 3 * SECOND;
    const struct phrase length = draft_duration(2 * timeout * BURSTS_MIN);
    const bool counts_terms = (t->base->algorithm->view_lacks & VIEW_TERM) == 0;
    const char *end = counts_terms
                          ? arena_format(&t->arena, "steps: [{wait: all.term > %u, within: %s}]",
                                         BURSTS_MIN, length.text)
                          : arena_format(&t->arena, "duration: %s\nsettle: 0s", length.text);
    const char *rest = arena_format(&t->arena, "faults: [{at: 0s, isolate: all}]\n%s\n", end);
    if (!probe(t, t->sizes[0], rest, 1, apart, failure))
        return false;
    if (!has_equal_timeouts(apart))
        return true;
    t->pins[t->pin_count++] = (struct override){"clock.offset", "0s..24h"};
    const bool good = probe(t, t->sizes[0], rest, 1, &p, failure);
    t->spreads_clocks = !has_equal_timeouts(&p);
    t->pin_count -= !t->spreads_clocks;
    return good;
}

/* A wrong pattern shows long before the time that the slowest servers need. */
static bool probe_failover(struct target *t, uint64_t seed, struct probe *p,
                           struct failure *failure)
{
    if (t->kind == TARGET_SERVER) {
        if (!probe(t, t->sizes[0], failover(t, PROBE_LIMIT_FIRST, "crash: leader"), seed, p,
                   failure))
            return false;
        const bool is_hopeless = p->has_no_winner || t->has_leaderless_start;
        if (p->startup != TIME_NONE || p->has_claim || p->has_failed_start || is_hopeless)
            return true;
    }
    return probe(t, t->sizes[0], failover(t, TARGET_LONGEST_WAIT, "crash: leader"), seed, p,
                 failure);
}

static bool is_slow(sim_ns failover_time, sim_ns usual)
{
    return failover_time >= SLOW_FAILOVER && failover_time >= SLOW_FACTOR * usual;
}

/* Whether a crash has taken longer than another one, after which a leader may never have come. */
static bool is_slower(const struct probe *p, const struct probe *other)
{
    return other->failover != TIME_NONE
           && (p->failover == TIME_NONE || p->failover > other->failover);
}

static struct phrase failover_words(sim_ns time)
{
    return time != TIME_NONE ? phrase_format("takes %s", phrase_time(time).text)
                             : phrase_format("was not seen");
}

static const char *explain_slow_crash(struct target *t, const struct probe *crash, sim_ns kill)
{
    const bool never_ends = crash->failover == TIME_NONE;
    const sim_ns own = kill > t->startup ? kill : t->startup;
    const char *wait = NULL;
    if (kill == TIME_NONE && never_ends)
        return NULL;
    const bool is_notable
        = never_ends || crash->failover >= NOTABLE_FACTOR * (kill != TIME_NONE ? kill : own);
    if (*crash->ended_wait.text != '\0' && is_notable)
        wait = crash->ended_wait.text;
    else if (never_ends || crash->failover >= UNEXPLAINED_FACTOR * own)
        wait = crash->any_wait.text;
    if (wait == NULL || *wait == '\0')
        return NULL;
    return arena_format(
        &t->arena, "a failover %s after a crash, but %s after a kill: %s",
        failover_words(crash->failover).text,
        (never_ends || kill == TIME_NONE ? failover_words(kill) : phrase_time(kill)).text, wait);
}

/* Code that calls a crashed peer without a timeout fails over only when TCP gives up. A killed peer
 * refuses at once, which shows the code's own timeout. Faults of the longer scale would take long,
 * and miss the election. */
static bool compare_with_kill(struct target *t, uint64_t seed, const struct probe *crash,
                              sim_ns *failover_time, struct failure *failure)
{
    struct probe p;
    if (!probe(t, t->sizes[0], failover(t, TARGET_LONGEST_WAIT, "kill: leader"), seed, &p, failure))
        return false;
    t->failovers = (struct failovers){true, crash->failover, p.failover,
                                      explain_slow_crash(t, crash, p.failover)};
    const sim_ns own = p.failover > t->startup ? p.failover : t->startup;
    const bool may_scale = t->kind == TARGET_SERVER && t->timeout == 0 && t->base->services == 0;
    if (is_slow(*failover_time, own) && may_scale && (p.failover != TIME_NONE || p.has_exit)) {
        t->slow_failover = *failover_time;
        *failover_time = own;
    }
    return true;
}

static bool refuse_start(const struct target *t, const struct probe *p, struct failure *failure)
{
    const char *name = t->base->algorithm->name;
    if (p->has_claim)
        return failure_set_user(
            failure, "no pattern of `%s` shows its leader, so `fuzz` cannot test it", name);
    if (p->has_failed_start)
        return failure_set_user(failure, "`%s` did not start, so `fuzz` cannot test it", name);
    if (!p->has_waited_in_vain)
        return failure_set_user(failure,
                                "a run of `%s` without any fault ended early, after %s, so `fuzz` "
                                "cannot test it",
                                name, phrase_time(p->length).text);
    return failure_set_user(failure,
                            "`%s` had no leader within %s without any fault, so `fuzz` cannot "
                            "test it; %s",
                            name, phrase_time(p->length).text,
                            p->absent_peer != NULL ? p->absent_peer
                                                   : "`conclave run quickstart` with the same "
                                                     "options and `--trace -` shows what it does");
}

/* The crashes of the leader with several seeds. */
struct crashes {
    uint32_t starts;       /* that have had a leader */
    sim_ns longest;        /* failover; or TIME_NONE */
    uint64_t slowest_seed; /* 0: no crash has hit the only leader */
    struct probe slowest;
};

static void count_crash(struct target *t, struct crashes *c, uint64_t seed, const struct probe *p)
{
    c->starts++;
    t->startup = rounded_up(p->startup > t->startup ? p->startup : t->startup);
    t->absent_peer = p->absent_peer;
    /* The other one would pass for the successor. */
    if (*p->rivals.text != '\0') {
        if (plugin_origin_of(t->base)->hides_step_downs)
            t->rivals = arena_format(&t->arena, "%s", p->rivals.text);
        return;
    }
    c->longest = p->failover > c->longest ? p->failover : c->longest;
    if (c->slowest_seed == 0 || is_slower(p, &c->slowest)) {
        c->slowest = *p;
        c->slowest_seed = seed;
    }
}

static bool crash_leaders(struct target *t, struct crashes *c, struct failure *failure)
{
    const uint32_t wanted = t->timeout > 0 ? 1 : PROBE_SEEDS;
    struct probe p, first = {0};
    for (uint64_t seed = 1; c->starts < wanted && seed <= START_SEEDS; seed++) {
        if (!probe_failover(t, seed, &p, failure))
            return false;
        if (seed == 1)
            first = p;
        /* If another seed elects, the patterns are right, and this start is the code's fault. */
        const bool may_elect
            = t->kind == TARGET_SERVER && !p.has_failed_start && (p.has_candidate || c->starts > 0);
        if (p.has_claim || (p.startup == TIME_NONE && !may_elect))
            return refuse_start(t, &p, failure);
        t->has_leaderless_start |= p.startup == TIME_NONE;
        if (p.startup != TIME_NONE)
            count_crash(t, c, seed, &p);
        if (t->kind == TARGET_SERVER && is_slow(c->longest, t->startup))
            break; /* further seeds would take long, and add little */
    }
    t->never_elects = c->starts == 0;
    if (t->never_elects)
        t->startup = rounded_up(first.length / NO_WINNER_TIMEOUTS);
    return !t->never_elects || first.has_no_winner || refuse_start(t, &first, failure);
}

/* An absent peer explains a missing leader only if a quorum can lack it. After any failover, the
 * call was for something else, such as a collector of metrics. */
static void weigh_absent_peer(struct target *t)
{
    if (t->has_successor || needs_of(t->base).what != NEEDS_MAJORITY)
        t->absent_peer = NULL;
    if (t->absent_peer != NULL)
        t->can &= ~(uint32_t) (CAN_RECOVER | CAN_SETTLE);
}

static bool measure_failover(struct target *t, struct failure *failure)
{
    struct crashes c = {.longest = TIME_NONE};
    if (!crash_leaders(t, &c, failure))
        return false;
    sim_ns longest = c.longest;
    const bool can_fail_over = t->sizes[0] > 2 || needs_of(t->base).what != NEEDS_MAJORITY;
    if (t->kind >= TARGET_SERVER && c.slowest_seed != 0 && can_fail_over
        && !compare_with_kill(t, c.slowest_seed, &c.slowest, &longest, failure))
        return false;
    t->has_successor = c.longest != TIME_NONE
                       || (t->failovers.are_measured && t->failovers.after_kill != TIME_NONE);
    weigh_absent_peer(t);
    t->is_measured = t->timeout == 0;
    /* Beside a crash after which no leader came, a very slow failover was only luck. */
    const bool is_luck = t->kind == TARGET_SERVER && c.slowest.failover == TIME_NONE
                         && is_slow(longest, t->startup);
    t->is_scaled_to_start = longest == TIME_NONE || is_luck;
    t->lacks_failover
        = longest == TIME_NONE && c.slowest_seed != 0 && (can_fail_over || t->kind < TARGET_SERVER);
    /* Only the check-up can tell a missing successor from one whose line is unknown. */
    if (t->lacks_failover && !t->has_successor && t->kind >= TARGET_SERVER)
        t->can &= ~(uint32_t) (CAN_RECOVER | CAN_SETTLE);
    if (t->is_scaled_to_start)
        longest = t->startup;
    /* A failover shows the shortest timeout of the followers, less the time since a heartbeat. A
     * start of about that length has a whole timeout, and delays that are too short miss races. */
    const bool is_timed_start
        = t->kind == TARGET_SERVER && t->startup > longest && t->startup <= 2 * longest;
    if (is_timed_start)
        longest = t->startup;
    if (t->is_measured)
        t->timeout = rounded_up(longest > TIMEOUT_MIN ? longest : TIMEOUT_MIN);
    return true;
}

/* A server file may list three members by name. Then more nodes are no members, and a majority of
 * the nodes is no quorum. */
static bool check_sizes(struct target *t, struct failure *failure)
{
    struct probe p;
    if (!probe(t, 5, failover(t, TARGET_LONGEST_WAIT, "crash: [n1, n2]"), 1, &p, failure))
        return false;
    const bool has_new_leader = p.failover != TIME_NONE && p.leaders >> 2 != 0;
    if (p.has_exit || !has_new_leader)
        t->size_count = 1;
    else if (p.startup > t->startup)
        t->startup = rounded_up(p.startup);
    return true;
}

/* If every isolated node leads, that is a bug. If only some do, they found the cluster, and the
 * others join it later. Then the members are not what the metrics take them for. */
static bool check_bootstrap(struct target *t, struct probe *apart, struct failure *failure)
{
    const sim_ns length = t->startup + 2 * t->timeout;
    const char *rest = arena_format(&t->arena, "duration: %s\nfaults: [{at: 0s, isolate: all}]\n",
                                    draft_duration(length).text);
    if (apart->length < length && !probe(t, t->sizes[0], rest, 1, apart, failure))
        return false;
    t->bootstraps = __builtin_popcountll(apart->leaders) == 1;
    if (t->bootstraps)
        t->can &= ~(uint32_t) (NEEDS_VOTES | CAN_RECOVER | CAN_SETTLE);
    return true;
}

static bool check_alone(struct target *t, struct failure *failure)
{
    struct probe p;
    const char *rest = arena_format(&t->arena, "duration: %s\n",
                                    draft_duration(t->startup + 5 * t->timeout).text);
    if (!probe(t, 1, rest, 1, &p, failure))
        return false;
    if (p.leaders != 0 && !p.has_exit)
        t->can |= CAN_RUN_ALONE;
    return true;
}

/* Most options leave some kinds of message unused, and to hold these would waste runs. */
static bool find_messages(struct target *t, struct failure *failure)
{
    const struct algorithm *a = t->base->algorithm;
    const struct phrase gap = draft_duration(4 * t->timeout),
                        length = draft_duration(3 * t->timeout);
    const char *rest
        = arena_format(&t->arena,
                       "duration: %s\nworkload: {interval: %s}\nfaults:\n  - {every: %s, for: "
                       "%s, isolate: leader}\n"
                       "  - {every: %s, for: %s, crash: random}\n  - {every: %s, %s}\n",
                       draft_duration(40 * t->timeout).text, draft_duration(t->timeout).text,
                       gap.text, length.text, draft_duration(9 * t->timeout).text, length.text,
                       draft_duration(5 * t->timeout / 2).text,
                       target_can(t, CAN_TRANSFER) ? "transfer: follower" : "restart: crashed");
    struct probe p;
    if (!probe(t, t->sizes[t->size_count - 1], rest, 1, &p, failure))
        return false;
    t->messages = arena_array(&t->arena, a->message_count, sizeof *t->messages);
    for (uint32_t i = 0; i < a->message_count; i++)
        if ((p.sent >> i % 64 & 1) != 0)
            t->messages[t->message_count++] = a->messages[i].name;
    if (t->message_count == 0)
        t->can &= ~(uint32_t) CAN_FILTER;
    return true;
}

static bool check_cluster(struct target *t, struct probe *apart, struct failure *failure)
{
    const bool needs_votes = target_can(t, NEEDS_VOTES);
    /* Without terms, a learned server file declares a quorum, but no invariant. */
    const bool has_quorum
        = needs_votes || (t->has_fixed_size && needs_of(t->base).what == NEEDS_MAJORITY);
    if (has_quorum && !check_bootstrap(t, apart, failure))
        return false;
    /* Nodes that are not told the members, and join nobody, count on a majority of three. */
    const bool knows_size
        = !needs_votes || t->bootstraps || plugin_origin_of(t->base)->lists_members;
    if (t->is_scaled_to_start || !knows_size)
        t->size_count = 1;
    if (t->size_count > 1 && !check_sizes(t, failure))
        return false;
    return t->size_count == 1 || !needs_votes || check_alone(t, failure);
}

bool target_calibrate(struct target *t, struct failure *failure)
{
    const bool is_server = t->kind >= TARGET_SERVER;
    struct probe apart = {0}; /* all nodes are isolated from the start */
    if (may_spread_clocks(t) && !check_seeding(t, &apart, failure))
        return false;
    if ((is_server || t->timeout == 0) && !measure_failover(t, failure))
        return false;
    if (target_can(t, CAN_FILTER) && !find_messages(t, failure))
        return false;
    return !is_server || check_cluster(t, &apart, failure);
}
