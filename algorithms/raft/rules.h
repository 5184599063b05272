/* Where a server departs from the paper and the thesis. Each departure is a named rule, with the
 * implementation that has it. A server of the paper has none. rules.c derives them from the
 * options; all other code asks for a rule, never for an implementation. */
#ifndef CONCLAVE_ALGORITHMS_RAFT_RULES_H
#define CONCLAVE_ALGORITHMS_RAFT_RULES_H

#include "sim/algorithm.h"

struct raft_rules {
    /* ---- Votes ---- */

    /* etcd: a server that knows the leader of its term refuses a vote, even if it has not voted. */
    bool refuses_vote_if_leader_known : 1;
    /* etcd: most messages of an older term get no answer: see ignores_older_term() in raft.c. */
    bool ignores_older_terms : 1;
    /* etcd: a pre-vote for the voter's current term is judged like a vote, not refused as old. */
    bool judges_same_term_pre_vote : 1;
    /* etcd: a live leader is no reason to refuse a pre-vote. Only a follower lease protects it. */
    bool grants_pre_vote_despite_leader : 1;
    /* Kafka (KIP-996): a server that knows a leader refuses a pre-vote, even if that is silent. */
    bool refuses_pre_vote_if_leader_known : 1;

    /* ---- The election timer ---- */

    /* etcd: a restart of the timer draws no new timeout. Off if the timeout is an estimate. */
    bool keeps_drawn_timeout : 1;
    /* etcd: a server draws a new timeout whenever it adopts a term or becomes a follower
     * (becomeFollower() calls reset()). */
    bool resets_timer_on_new_term_or_role : 1;
    /* etcd: granting a vote restarts the timer of a pre-candidate, too. */
    bool vote_restarts_timer_in_any_role : 1;
    /* hashicorp/raft: signs of life do not restart a follower's timer; they only set `heard_at`. */
    bool timer_runs_on : 1;
    /* Dynatune, etcd, hashicorp/raft: shared/detector.h draws the timeout. Each option of timing.c
     * or server_loop.c turns this on. Exactly these servers have a struct raft_extras. */
    bool uses_detector : 1;

    /* ---- Heartbeats and replication ---- */

    /* Dynatune: heartbeats measure the round trip, and each follower chooses their interval. */
    bool tunes_heartbeats : 1;
    /* etcd: heartbeats compare no logs, and the leader probes its followers: see progress.h. */
    bool tracks_progress : 1;
    /* etcd (thesis 10.2.1): a leader sends entries while it writes them. It counts its own copy,
     * and commits, only when that copy is durable. */
    bool writes_in_parallel : 1;

    /* ---- Changes of the members ---- */

    /* etcd: a server acts on the newest committed configuration, not on the newest in its log. */
    bool acts_on_committed_members : 1;
    /* etcd: a leader checks the cluster's health before a change, and runs no catch-up rounds. */
    bool checks_health_before_change : 1;
    /* etcd: the messages of a removed server are rejected, and it cannot join again. */
    bool bans_removed_members : 1;
    /* hashicorp/raft: a server stops campaigning when its removal is in its log, not committed. */
    bool only_voters_campaign : 1;

    /* ---- The server around the library: see server_loop.h ---- */

    /* etcd, TiKV: timers count ticks. */
    bool counts_ticks : 1;
    /* etcd: while the server waits for its disk, it sends nothing, and its timers stop. */
    bool waits_for_disk : 1;
    /* etcd: a server that has started and reached two others shortens its first timeout. */
    bool advances_first_timeout : 1;
    /* etcd: the only server of a cluster shortens its first timeout, whatever the options say. */
    bool advances_if_alone : 1;
    /* etcd: a stopping leader hands over to the voter with the oldest open connection. */
    bool prefers_longest_connected : 1;
    /* hashicorp/raft: a request for a vote is lost if its pooled connection has closed. */
    bool pools_connections : 1;
};

struct raft_config;
struct raft_rules raft_rules_of(const struct raft_config *c);
/* The time between two ticks; 0: timers do not count ticks. */
sim_ns raft_tick_of(const struct raft_config *c);

#endif
