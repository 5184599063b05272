/* What `conclave describe raft` shows: the options, and what Raft guarantees with them. */
#include "algorithms/raft/members.h"
#include "algorithms/raft/raft.h"
#include "algorithms/raft/server_loop.h"
#include "algorithms/raft/timing.h"
#include "algorithms/shared/guard.h"
#include "algorithms/shared/leader_lease.h"
#include "sim/words.h"

static const char *const pre_vote_words[] = {"false", "true", "thesis", "etcd", "kafka", NULL};
static const char *const auto_words[] = {"auto", "true", "false", NULL};
static const char *const successor_words[] = {"longest_log", "longest_connected", NULL};
static const char *const rules_words[] = {"paper", "etcd", NULL};

#define ETCD_VERSIONS "etcd 3.4 to 3.7"

static const struct field options[] = {
    FIELD_WORDS(
        struct raft_config, rules, FIELD_CHOICE, "paper", rules_words,
        "where the paper leaves a decision open. etcd: a follower draws a new timeout only "
        "when its term or its role changes; each message with a higher term restarts its "
        "timer; candidates with an older term get no answer; entries that were lost are sent "
        "again after the next heartbeat; pre_vote: true means etcd's rule; see also "
        "tick_interval, wait_for_disk and initial_tick_advance",
        "raft.go of " ETCD_VERSIONS ": Step(), reset(); tracker/progress.go"),
    FIELD(struct raft_config, election_timeout, FIELD_RANGE, "150ms..300ms",
          "a follower that hears nothing from the leader for this long becomes a candidate",
          "Raft paper, 5.2, 9.3"),
    FIELD(struct raft_config, heartbeat_interval, FIELD_DURATION, "75ms",
          "time between two heartbeats (AppendEntries) of a leader",
          "Raft paper, 9.3: half the minimum election timeout"),
    FIELD(struct raft_config, tick_interval, FIELD_DURATION, "0ns",
          "servers count time in ticks of this length; each server begins at a random time; 0: "
          "heartbeat_interval with rules: etcd, no ticks with rules: paper",
          "etcd --heartbeat-interval; TiKV raft-base-tick-interval"),
    FIELD_WORDS(struct raft_config, wait_for_disk, FIELD_CHOICE, "auto", auto_words,
                "while a server waits for its disk, it sends nothing, not even heartbeats, and its "
                "timers stop; auto: true with rules: etcd. TiKV's servers do not wait",
                "server/etcdserver/raft.go of " ETCD_VERSIONS ": start()"),
    FIELD_WORDS(struct raft_config, initial_tick_advance, FIELD_CHOICE, "auto", auto_words,
                "a server that has just started, and has reached two others, shortens its first "
                "election timeout by the minimum election_timeout less two ticks; auto: true with "
                "rules: etcd, unless leader_lease is on",
                "etcd --initial-election-tick-advance; adjustTicks() in server.go"),
    TIMEOUTS_OPTION(
        struct raft_config, detector.timeouts, detector_timeouts_and_dynatune, "randomized",
        "how servers choose their election timeout. randomized: a random value from "
        "election_timeout; fixed: the minimum of election_timeout; phi_accrual, dynatune: a random "
        "value above an estimate from the leader's heartbeats (dynatune also adapts the time "
        "between heartbeats)",
        "Raft paper, 5.2; Hayashibara 2004; arXiv 2507.15154"),
    FIELD(struct raft_config, candidate_timeout, FIELD_RANGE, "0ns..0ns",
          "how long a candidate waits for votes; 0: as long as election_timeout",
          "Howard 2015, 4.3"),
    FIELD(struct raft_config, candidate_backoff, FIELD_BOOL, "false",
          "a candidate doubles its timeout each time that it loses because of refused votes",
          "Howard 2015, 4.3"),
    FIELD_WORDS(struct raft_config, pre_vote, FIELD_CHOICE, "false", pre_vote_words,
                "before a server increments its term, it asks whether the others would vote for "
                "it. They refuse if its log is not up to date. With true or thesis, they also "
                "refuse if they heard from a leader recently; with kafka, if they follow a leader",
                "Raft thesis, 9.6; etcd raft.go; KIP-996"),
    FIELD(struct raft_config, check_quorum, FIELD_BOOL, "false",
          "a leader steps down if no quorum answers within an election timeout",
          "Raft thesis, 6.2; etcd raft.go"),
    FIELD_WORDS(struct raft_config, follower_lease, FIELD_CHOICE, "auto", auto_words,
                "servers that hear from the leader ignore requests for votes; auto: true if "
                "check_quorum or leader_lease is on",
                "Raft thesis, 4.2.3; etcd raft.go"),
    FIELD(struct raft_config, leader_lease, FIELD_BOOL, "false",
          "each heartbeat that a quorum acknowledges gives the leader a lease: until it ends, "
          "there is no other leader. It starts no write to an outside resource without a lease",
          "Raft thesis, 6.4.1"),
    FIELD(struct raft_config, clock_drift_bound, FIELD_DRIFT, "1000ppm",
          "how much faster one clock may run than another; makes leases shorter",
          "Raft thesis, 6.4.1"),
    FIELD(struct raft_config, stop_transfers, FIELD_BOOL, "false",
          "a leader that is told to stop hands leadership over first", "Raft thesis, 3.10"),
    FIELD_WORDS(struct raft_config, successor, FIELD_CHOICE, "longest_log", successor_words,
                "whom a leader chooses with stop_transfers. longest_log: if that server does not "
                "take over, the leader ends after one election timeout. longest_connected: the "
                "voter with the oldest open connection, which needs `transport: tcp`; the leader "
                "waits for 5 s and two election timeouts",
                "Raft thesis, 3.10; TransferLeadership() in etcd's server.go"),
    FIELD(struct raft_config, stream_timeout, FIELD_DURATION, "0s",
          "with `successor: longest_connected`: the connection to a server that is silent for this "
          "long counts as closed, even if its machine still answers; 0s: never",
          "ConnReadTimeout in etcd's rafthttp/peer.go"),
    QUORUM_OPTION(struct raft_config, "how many votes a candidate needs to become leader",
                  "Raft paper, 5.2"),
    FIELD(struct raft_config, replication, FIELD_BOOL, "true",
          "whether the leader replicates a log; false: it sends only heartbeats, and all logs stay "
          "as they were at the start",
          "Raft paper, figure 16"),
    FIELD_WORDS(
        struct raft_config, initial_log, FIELD_COUNTS, "equal", initial_log_words,
        "number of log entries at the start. equal: none; distinct: n1 has 0, n2 has 1, and "
        "so on; or a list with one number per server",
        "Raft thesis, 9.4"),
    PHI_OPTIONS(struct raft_config, detector.phi),
    DYNATUNE_OPTIONS(struct raft_config, detector.dynatune),
    FIELD_NAMED(
        "priority_timeouts", struct raft_config, detector.priority_timeouts, FIELD_BOOL, "false",
        "followers with a higher priority become candidates earlier: each priority has its own "
        "part of election_timeout",
        "not in the paper"),
    LOAD_OPTIONS(struct raft_config, detector.load,
                 "busy followers (see load_threshold) wait longer before they become candidates; a "
                 "busy leader hands over to the least busy follower"),
    BREAKER_OPTIONS(struct raft_config, detector.breaker),
    FIELD(struct raft_config, strict_reconfig_check, FIELD_BOOL, "true",
          "with rules: etcd, the leader refuses to add or remove a member if the voters that have "
          "been connected for 5 s would not form a quorum afterwards",
          "etcd --strict-reconfig-check; mayAddMember() and mayRemoveMember() in server.go"),
    FIELD(struct raft_config, add_needs_all, FIELD_BOOL, "false",
          "strict_reconfig_check also refuses a new member while any voter is disconnected",
          "etcd before 3.5.30, and 3.6 before 3.6.11 (etcd #21640)"),
    FIELD(struct raft_config, max_learners, FIELD_COUNT, "1",
          "with rules: etcd, the leader refuses more learners than this", "etcd --max-learners"),
};

static const char *const timers[] = {"election", "heartbeat", "tick", "disk", "streams"};
static_assert(sizeof timers / sizeof *timers == RAFT_TIMER_COUNT, "each timer has a name");

static size_t state_size(const void *config, unsigned nodes)
{
    const struct raft_config *c = config;
    const size_t streams = sizeof(struct raft_streams) + nodes * sizeof(struct raft_stream);
    return sizeof(struct raft) + raft_extras_size(c)
           + (c->successor == SUCCESSOR_LONGEST_CONNECTED ? streams : 0);
}

static size_t workspace_size(const void *config, unsigned nodes)
{
    if (raft_has_paths(config))
        return raft_paths_offset(nodes) + nodes * sizeof(struct raft_path);
    return sizeof(struct raft_workspace) + nodes * sizeof(struct raft_peer);
}

static const char *check(const void *config, unsigned nodes, const char **option)
{
    const struct raft_config *c = config;
    *option = "election_timeout";
    if (c->election_timeout.min <= 0)
        return "must be greater than 0";
    *option = "heartbeat_interval";
    if (c->heartbeat_interval <= 0)
        return "must be greater than 0";
    *option = "tick_interval";
    if (c->tick_interval < 0 || c->tick_interval > c->heartbeat_interval)
        return "must be from 0 to heartbeat_interval";
    *option = "initial_tick_advance";
    if (c->initial_tick_advance == CHOICE_TRUE && raft_tick_of(c) == 0)
        return "needs servers that count ticks: set tick_interval";
    if (c->initial_tick_advance == CHOICE_TRUE && c->leader_lease)
        return "must not be true if leader_lease is on: a server that skips ticks may forget that "
               "it granted a lease";
    *option = "tick_interval";
    if (c->leader_lease && raft_shortest_timeout(c) == 0)
        return "must be at most half the election_timeout if leader_lease is on";
    *option = "candidate_timeout";
    if (c->candidate_timeout.max > 0 && c->candidate_timeout.min <= 0)
        return "must be greater than 0; or write 0ns to use election_timeout";
    *option = "clock_drift_bound";
    if (c->clock_drift_bound < 0)
        return "must not be negative";
    *option = "follower_lease";
    if (c->leader_lease && c->follower_lease == CHOICE_FALSE)
        return "must not be false if leader_lease is on: a lease is only safe if other servers "
               "ignore requests for votes";
    const char *wrong = quorum_check(&c->quorum, nodes, option);
    if (wrong == NULL)
        wrong = dynatune_check(&c->detector.dynatune, option);
    return wrong != NULL ? wrong : detector_check(&c->detector, option);
}

static uint32_t promises_with(const void *config, unsigned)
{
    const struct raft_config *c = config;
    const struct raft_rules rules = raft_rules_of(c);
    uint32_t invariants = ELECTION_SAFETY | VOTE_ONCE | TERM_MONOTONIC | LEADER_HAS_QUORUM
                          | LEADER_COMPLETENESS | STATE_MACHINE_SAFETY;
    if (c->leader_lease)
        invariants |= LEASE_EXCLUSIVE;
    /* Dynatune's timeouts last only a few round trips. If some delays are much longer than the
     * others, it deposes healthy leaders again and again. */
    bool spread = c->detector.timeouts != DETECTOR_FIXED
                  && c->detector.timeouts != DETECTOR_DYNATUNE
                  && sim_times(c->election_timeout.max - c->election_timeout.min, 2)
                         >= c->election_timeout.min;
    /* Each candidacy may restart the other servers' timers. Then, without pre-vote, a server that
     * cannot win because its log is old can delay the next leader again and again. */
    bool delayed = rules.resets_timer_on_new_term_or_role && c->pre_vote == PRE_VOTE_FALSE;
    /* Counted in ticks, a timeout of two heartbeats can end right after the first one. */
    bool hasty = rules.counts_ticks && raft_shortest_timeout(c) < 2 * c->heartbeat_interval;
    if (spread && !delayed && !hasty) /* otherwise votes may be split again and again */
        invariants |= EVENTUAL_LEADER | EVENTUAL_AGREEMENT;
    sim_assert((invariants & ~raft_algorithm.promises) == 0);
    return invariants;
}

static int64_t drift_bound(const void *config)
{
    const struct raft_config *c = config;
    if (!c->leader_lease)
        return INT64_MAX; /* no invariant depends on clocks */
    return leader_lease_drift(c->clock_drift_bound);
}

static sim_ns patience(const void *config, unsigned)
{
    const struct raft_config *c = config;
    return c->election_timeout.max;
}

static sim_ns liveness_bound(const void *config, unsigned)
{
    const struct raft_config *c = config;
    sim_ns longest = c->election_timeout.max > c->candidate_timeout.max ? c->election_timeout.max
                                                                        : c->candidate_timeout.max;
    sim_ns bound
        = sim_times(sim_add(longest, c->heartbeat_interval), c->candidate_backoff ? 2000 : 20);
    /* In a few elections, adaptive timeouts and busy servers may wait longer. */
    sim_ns silence = c->election_timeout.max;
    return sim_add(bound,
                   detector_delay(&c->detector, sim_times(silence, 2), sim_times(silence, 20)));
}

static struct node_view view(const void *state)
{
    const struct raft *r = state;
    sim_assert(r->role != ROLE_LEADER || r->leader == r->self);
    return (struct node_view){.role = (enum role) r->role,
                              .leader = r->leader,
                              .voted_for = r->durable.voted_for,
                              .term = r->durable.term,
                              .last_index = raft_log_last(&r->durable.log),
                              .last_term = raft_log_last_term(&r->durable.log),
                              .commit_index = r->durable.log.commit,
                              .commit_term = r->durable.log.commit_term,
                              .lease_until = r->lease_until};
}

static struct leader_needs needs(const void *config, unsigned nodes)
{
    const struct raft_config *c = config;
    return quorum_needs(&c->quorum, nodes);
}

static const struct timing_advice timing[] = {
    {.rule = TIMING_HEARTBEAT,
     .time.option = "heartbeat_interval",
     .limit.option = "election_timeout"},
    {.rule = TIMING_SPREAD, .time.option = "election_timeout"},
    {.rule = TIMING_ROUND_TRIP, .time.option = "election_timeout"},
    {.rule = TIMING_INTERVAL, .time.option = "heartbeat_interval"},
    {.rule = TIMING_END},
};

static const struct scaled_time scaled_times[] = {
    {.option = "election_timeout", .percent = 100, .max_percent = 200},
    {.option = "heartbeat_interval", .percent = 20},
    {.option = NULL},
};

static const struct timer_words timer_words[] = {
    {.timer = "election", .detects = true},
    {.timer = "tick",
     .event = "the election timer of {node} fired",
     .detects = true,
     .polls = true},
    {.timer = "heartbeat"},
    {.timer = "disk", .event = "the disk of {node} finished a write"},
    {.timer = NULL},
};

static const struct algorithm_words words = {
    .timers = timer_words,
    .vote_mark = raft_vote_mark,
    .ignores_request = raft_ignores_request,
    .silence = "{node} heard from no leader for {election_timeout}.",
};

const struct algorithm raft_algorithm = {
    .name = "raft",
    .title = "Raft",
    .about
    = "A server that hears from no leader within its randomized election timeout becomes a "
      "candidate; each server has one vote per term; a candidate with a majority and an up-to-date "
      "log becomes leader. A leader repairs a follower's log at once, without waiting for the next "
      "heartbeat, so loss and restarts add messages. Not modelled: joint consensus (changing "
      "several members at once).",
    .origin = "Ongaro, Ousterhout 2014",
    .source = "Ongaro and Ousterhout 2014 (the Raft paper); Ongaro 2014 (the Raft thesis), "
              "chapters 3, 4, 6 and 9; for `rules: etcd`: " ETCD_VERSIONS,
    .tolerates = "crashes of a minority, loss, delay, partitions, pauses",
    .tunable = "election_timeout+heartbeat_interval heartbeat_interval pre_vote check_quorum=true",
    .options = options,
    .option_count = sizeof options / sizeof *options,
    .config_size = sizeof(struct raft_config),
    .messages = raft_messages,
    .message_count = RAFT_MESSAGE_COUNT,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .words = &words,
    .durable_size = sizeof(struct raft_durable),
    .annex_size = RAFT_LOG_ANNEX,
    .promises = ELECTION_SAFETY | VOTE_ONCE | TERM_MONOTONIC | LEADER_HAS_QUORUM
                | LEADER_COMPLETENESS | STATE_MACHINE_SAFETY | LEASE_EXCLUSIVE | EVENTUAL_LEADER
                | EVENTUAL_AGREEMENT,
    .assumptions = ASSUMES_DURABLE_STORAGE | ASSUMES_BOUNDED_DRIFT | ASSUMES_CLEAN_CUT,
    .state_size = state_size,
    .workspace_size = workspace_size,
    .check = check,
    .promises_with = promises_with,
    .drift_bound = drift_bound,
    .patience = patience,
    .liveness_bound = liveness_bound,
    .on_start = raft_on_start,
    .on_message = raft_on_message,
    .on_timer = raft_on_timer,
    .on_admin = raft_on_admin,
    .on_operation = raft_on_operation,
    .on_disconnect = raft_on_disconnect,
    .view = view,
    .needs = needs,
    .tells_of_changes = true,
    .natural_guard = guard_by_quorum,
    .timing = timing,
    .scaled_times = scaled_times,
    .members = &raft_member_rules,
    .obeys = OBEYS_TRANSFER | OBEYS_FORGET_LEADER | OBEYS_CAMPAIGN | OBEYS_MANUAL_CAMPAIGNS
             | OBEYS_INITIAL_TERM | OBEYS_INITIAL_LOG | OBEYS_INITIAL_VOTE,
    .on_campaign = raft_on_campaign,
    .aliases = raft_aliases,
    .facts = &raft_facts,
};
