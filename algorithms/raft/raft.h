/* Raft: the state of a server, and the messages between servers, as in figure 2 of the paper. "The
 * paper" is Ongaro and Ousterhout 2014; "the thesis" is Ongaro 2014. */
#ifndef CONCLAVE_ALGORITHMS_RAFT_RAFT_H
#define CONCLAVE_ALGORITHMS_RAFT_RAFT_H

#include "algorithms/raft/log.h"
#include "algorithms/raft/rules.h"
#include "algorithms/shared/detector.h"
#include "algorithms/shared/quorum.h"
#include "sim/algorithm.h"
#include "sim/words.h"

extern const struct algorithm raft_algorithm;

/* ---- Options (described in description.c) ---------------------------------------------------- */

/* Three different rules have the name pre-vote. `true` means the rule of the thesis. */
enum raft_pre_vote {
    PRE_VOTE_FALSE,
    PRE_VOTE_TRUE,
    PRE_VOTE_THESIS,
    PRE_VOTE_ETCD,
    PRE_VOTE_KAFKA
};
/* Sets of the rules in rules.h. The last one is no value of the option: hashicorp_raft sets it. */
enum raft_rule_set { RULES_PAPER, RULES_ETCD, RULES_HASHICORP };
enum raft_choice { CHOICE_AUTO, CHOICE_TRUE, CHOICE_FALSE };
enum raft_successor { SUCCESSOR_LONGEST_LOG, SUCCESSOR_LONGEST_CONNECTED };

struct raft_config {
    struct sim_range election_timeout;
    sim_ns heartbeat_interval, tick_interval, stream_timeout;
    struct sim_range candidate_timeout;
    uint32_t rules, pre_vote, follower_lease, wait_for_disk, initial_tick_advance, successor;
    int64_t clock_drift_bound;
    struct quorum_option quorum;
    struct counts_option initial_log;
    bool replication;
    bool candidate_backoff, check_quorum, leader_lease, stop_transfers;
    struct detector_options detector;
    uint32_t max_learners;
    bool strict_reconfig_check, add_needs_all;
};

/* ---- Messages: each begins with a term, which is its sender's unless its comment says otherwise
 */

enum raft_message {
    REQUEST_VOTE,
    REQUEST_VOTE_RESPONSE,
    PRE_VOTE,
    PRE_VOTE_RESPONSE,
    APPEND_ENTRIES,
    APPEND_ENTRIES_RESPONSE,
    INSTALL_SNAPSHOT,
    TIMEOUT_NOW,
    TUNED_HEARTBEAT,
    TUNED_HEARTBEAT_RESPONSE,
    LOAD_REPORT,
    STREAM,
    RAFT_MESSAGE_COUNT
};

struct request_vote { /* also PreVote; then `term` is the term that the sender would begin */
    uint64_t term;
    uint32_t last_log_index, last_log_term;
    bool transfer; /* the leader asked for this election, so voters ignore leases (thesis 4.2.3) */
};
/* Why a server refuses its vote or pre-vote. messages.c has a sentence for each reason. */
enum raft_refusal : uint32_t {
    NOT_REFUSED,
    REFUSED_OLDER_TERM,
    REFUSED_ALREADY_VOTED,
    REFUSED_OLDER_LOG,
    REFUSED_IS_LEADER,
    REFUSED_HEARD_LEADER,
    REFUSED_HAS_LEADER,
    REFUSED_NO_VOTER
};
struct vote_response { /* a granted pre-vote repeats the term of the request */
    uint64_t term;
    bool granted;
    /* The rest only explains the answer in traces. No server reads it. */
    enum raft_refusal refusal;
    node_id voted_for, leader;
    sim_ns silence; /* time since the sender last heard from the leader */
};
struct append_entries { /* entries of one term; a heartbeat has none */
    uint64_t term;
    uint32_t prev_log_index, prev_log_term;
    uint32_t entries, entries_term;
    uint32_t leader_commit;
    uint32_t round; /* number of the leader's broadcast, from 1 in each term */
};
struct append_response {
    uint64_t term;
    uint32_t index; /* success: the logs agree up to here; else: the leader tries here next */
    uint32_t round; /* as in the request */
    bool success;
    uint32_t refused; /* `prev_log_index` of a refused request, for the rule tracks_progress */
};
struct install_snapshot { /* stands for all committed entries; only the last one is known */
    uint64_t term;
    uint32_t last_included_index, last_included_term;
};
struct timeout_now {
    uint64_t term;
};
struct tuned_heartbeat { /* only with dynatune; separate from AppendEntries, as in etcd */
    uint64_t term;
    sim_ns sent;       /* time on the leader's clock */
    sim_ns round_trip; /* the leader's latest measurement; 0: nothing new */
    uint32_t number, commit;
};
struct tuned_heartbeat_response {
    uint64_t term;
    sim_ns sent;     /* copied from the heartbeat */
    sim_ns interval; /* time between two heartbeats that this follower wants; 0: the default */
};
struct load_report { /* only with load_aware: a follower's second answer to a heartbeat */
    uint64_t term;
    uint32_t load; /* thousandths */
};
struct stream {    /* opens a connection, and answers that it is open; see tick_advance.c */
    uint64_t term; /* 0: a connection belongs to no term */
    bool answer;
};

extern const struct message_kind raft_messages[]; /* these, and then those of members.h */
extern const struct message_alias raft_aliases[];

/* ---- State ----------------------------------------------------------------------------------- */

/* From TIMER_TICK on, they are only for servers that count ticks, or that wait for their disk. */
enum raft_timer {
    TIMER_ELECTION,
    TIMER_HEARTBEAT,
    TIMER_TICK,
    TIMER_DISK,
    TIMER_STREAMS,
    RAFT_TIMER_COUNT
};

#define NEVER_HEARD INT64_MIN
#define RAFT_COUNTED_MAX 64u
#define RAFT_ROUNDS 64u /* an answer to an older broadcast extends no lease */

struct raft_durable { /* "persistent state on all servers" */
    uint64_t term;    /* currentTerm */
    node_id voted_for;
    struct raft_log log; /* contains commitIndex, which may survive a crash but need not */
};

/* The main loop of a real server: see server_loop.h. */
struct raft_loop {
    sim_ns tick;      /* time between two ticks; 0: timers do not count ticks */
    sim_ns next_tick; /* on the own monotonic clock */
    sim_ns timeout;   /* the last election timeout that was drawn */
    uint32_t load;    /* at that draw, in thousandths; 0: not busy, or not load_aware */
    struct raft_countdown {
        uint32_t elapsed, limit; /* in ticks; a limit of 0: not set */
    } countdowns[TIMER_HEARTBEAT + 1];
    bool connected_to_two; /* of the other servers */
    uint8_t checks;        /* how often it still looks whether it is; 0: it no longer looks */
    node_id connected;     /* the first server that it has a connection to, or NODE_NONE */
};

/* The order in which the connections to the other servers have opened (rafthttp/peer_status.go). */
struct raft_streams {
    sim_ns stop_by;  /* a stopping leader waits no longer for its successor */
    sim_ns elected;  /* when this server last became leader */
    uint64_t opened; /* connections so far */
    struct raft_stream {
        uint64_t since; /* the value of `opened` for this connection; 0: there is none */
        sim_ns heard;   /* the latest message */
    } to[];             /* by server */
};

/* What only servers with rare options need. */
struct raft_extras {
    struct detector detector;
    uint32_t heard_round; /* the leader's newest broadcast that arrived here */
    struct raft_loop loop;
    /* For pools_connections, with raft_bit_of() each server: an idle connection to it is in the
     * pool; that connection is closed, so the next request for a vote fails. */
    uint64_t pooled, unsent;
    struct raft_streams *streams; /* only with prefers_longest_connected */
};

static inline uint64_t raft_bit_of(node_id id)
{
    return id < 64 ? UINT64_C(1) << id : 0;
}

struct raft {
    const struct raft_config *config;
    struct raft_workspace *work; /* NULL: a follower */
    struct raft_extras *extras;  /* only with the rule uses_detector */
    sim_ns heard_at;     /* last message of the leader, on the own monotonic clock; NEVER_HEARD */
    node_id self, count; /* `count`: the number of servers */
    node_id leader;      /* of the current term; NODE_NONE: not known */

    /* Leaders only. */
    node_id transfer_target; /* thesis 3.10 */
    sim_ns lease_until;      /* thesis 6.4.1 */
    bool handed_over : 1;    /* it sent a TimeoutNow in this term, so it gets no more leases */
    bool stopping : 1;       /* the process ends as soon as it stops leading */

    bool transfer_campaign : 1; /* the leader asked for the present election */
    uint8_t role;               /* enum role */
    uint8_t denied_rounds;      /* elections in a row that refusals decided (Howard 2015, 4.3) */
    bool members_change;        /* a struct raft_members follows */
    struct raft_rules rules;

    struct raft_durable durable;
};

/* Only candidates and leaders need a workspace. */
struct raft_workspace {
    uint64_t threshold, granted_weight, denied_weight, total_weight; /* of votes */
    /* Votes of the servers that have an entry, by its index: for uncommitted entries up to
     * `counted`. */
    uint64_t weights[RAFT_COUNTED_MAX];
    uint32_t counted;
    sim_ns round_sent[RAFT_ROUNDS];
    uint32_t first_own; /* index of the first entry of the own term */
    uint32_t round;     /* number of the last broadcast */
    struct raft_peer {
        uint32_t next_index, match_index;
        uint32_t acked_round;  /* newest broadcast that the follower answered */
        uint16_t denied_round; /* the last broadcast after whose failure the leader tried again */
        uint8_t retries;       /* since match_index last rose; stops at UINT8_MAX */
        bool answered;         /* its vote has arrived; each server counts once */
        bool active;           /* it answered since the last check for a quorum */
        bool probes, probed;   /* with tracks_progress: see progress.h */
    } peers[];
};

/* Every server has a workspace, except followers. */
static inline struct raft_workspace *raft_work(const struct raft *r)
{
    sim_debug_assert(r->role != ROLE_FOLLOWER);
    sim_assert(r->work != NULL);
    return r->work;
}

/* ---- raft.c: callbacks, and changes of role -------------------------------------------------- */

void raft_on_start(void *state, struct node *self, const void *config, const void *durable);
void raft_on_message(void *state, struct node *self, const struct message *m);
void raft_on_timer(void *state, struct node *self, unsigned timer);
void raft_on_disconnect(void *state, struct node *self, node_id peer);
void raft_on_admin(void *state, struct node *self, enum admin_command command, node_id target);

/* Changes the role. Figure 4 of the paper says which role may follow which. */
void raft_set_role(struct raft *r, enum role role);
/* Enters a later term, and persists the term and the vote. `voted_for`: itself, or NODE_NONE. */
void raft_begin_term(struct raft *r, struct node *self, uint64_t term, node_id voted_for);
/* Follows `leader` in the current term. NODE_NONE: it follows nobody for now. */
void raft_follow(struct raft *r, struct node *self, node_id leader);
/* Stops leading, but stays in the current term. */
void raft_step_down(struct raft *r, struct node *self, enum step_down_reason why);
/* The two halves of a step-down. A new term may begin between them. */
void raft_stop_leading(struct raft *r, struct node *self, enum step_down_reason why);
void raft_become_follower(struct raft *r, struct node *self, node_id leader);

/* ---- election_timer.c ------------------------------------------------------------------------ */

/* Draws a new election timeout, and starts it. */
void raft_reset_election_timer(struct raft *r, struct node *self);
/* A sign of life arrived: the wait begins again. See keeps_drawn_timeout and timer_runs_on. */
void raft_restart_election_timer(struct raft *r, struct node *self);
/* Whether this server leads, or has heard from the leader within the minimum election timeout. */
bool raft_hears_leader(const struct raft *r, const struct node *self);
/* Refusals have decided an election. With candidate_backoff, the next one gets twice the time. */
void raft_back_off(struct raft *r);
/* Call it at a timeout. True: the configuration, a scripted test or the circuit breaker forbids an
 * election now, and the timer is set for the next attempt. */
bool raft_postpone_campaign(struct raft *r, struct node *self);

/* ---- election.c: RequestVote, PreVote, CheckQuorum ------------------------------------------- */

void raft_on_election_timeout(struct raft *r, struct node *self);
/* Begins a pre-vote or an election now, if this server has a vote. */
void raft_on_campaign(void *state, struct node *self);
void raft_start_election(struct raft *r, struct node *self, enum campaign_reason why);
void raft_on_request_vote(struct raft *r, struct node *self, node_id from,
                          const struct request_vote *m);
void raft_on_request_vote_response(struct raft *r, struct node *self, node_id from,
                                   const struct vote_response *m);
void raft_on_pre_vote(struct raft *r, struct node *self, node_id from,
                      const struct request_vote *m);
void raft_on_pre_vote_response(struct raft *r, struct node *self, node_id from,
                               const struct vote_response *m);
/* Whether the candidate's log is at least as new as this server's. */
bool raft_log_is_up_to_date(const struct raft *r, const struct request_vote *m);
/* Counts an answer to this candidate's requests. TALLY_LOST: it can no longer get a quorum. */
enum raft_tally { TALLY_OPEN, TALLY_WON, TALLY_LOST };
enum raft_tally raft_count_answer(struct raft *r, struct node *self, node_id from, bool granted);
void raft_become_leader(struct raft *r, struct node *self);
/* Becomes a follower in a later term. NODE_NONE: its leader is not known yet. */
void raft_adopt_term(struct raft *r, struct node *self, uint64_t term, node_id leader);
void raft_check_quorum(struct raft *r, struct node *self);

/* ---- replication.c: AppendEntries, InstallSnapshot ------------------------------------------- */

void raft_send_append(struct raft *r, struct node *self, node_id to);
void raft_on_append_entries(struct raft *r, struct node *self, node_id from,
                            const struct append_entries *m);
void raft_on_append_response(struct raft *r, struct node *self, node_id from,
                             const struct append_response *m);
void raft_on_install_snapshot(struct raft *r, struct node *self, node_id from,
                              const struct install_snapshot *m);
/* A leader appends an entry of its term. False: the log has no room. */
bool raft_append_own(struct raft *r, struct node *self);
/* The voters have changed: the leader counts the copies of its uncommitted entries again. */
void raft_count_again(struct raft *r, struct node *self);

/* ---- leadership.c: what a leader does -------------------------------------------------------- */

/* A new leader knows nothing about its followers yet. */
void raft_init_leader_state(struct raft *r, struct node *self);
/* A new leader sends its first AppendEntries, and sets its timers. */
void raft_begin_heartbeats(struct raft *r, struct node *self);
void raft_send_heartbeats(struct raft *r, struct node *self);
void raft_on_operation(void *state, struct node *self, uint64_t operation);
/* Each election timeout, a leader gives up its transfer, and checks for a quorum. */
void raft_check_leadership(struct raft *r, struct node *self);
/* A follower has answered a new broadcast, so the lease may last longer. */
void raft_extend_lease(struct raft *r, struct node *self);
/* With leader_lease: a quorum has answered heartbeats that left at the time `sent` or later. */
void raft_extend_lease_from(struct raft *r, struct node *self, sim_ns sent);
/* Hands leadership to `target`. NODE_NONE: to the follower with the longest log. */
void raft_begin_transfer(struct raft *r, struct node *self, node_id target);
/* With prefers_longest_connected: a message of `from` has arrived. */
void raft_hear_stream(struct raft *r, struct node *self, node_id from);
/* The process of a leader was told to end. */
void raft_begin_stop(struct raft *r, struct node *self);
/* Asks the target of the transfer to start an election, if it has the leader's whole log. */
void raft_finish_transfer(struct raft *r, struct node *self);
/* Call it before adopting the term of a request. If that comes from the target of a transfer that
 * this leader has given up, its step-down is a transfer after all. */
void raft_resume_transfer(struct raft *r, node_id from, const struct request_vote *m);

/* ---- For explanations: see sim/words.h ------------------------------------------------------- */

/* The answer to a request for a vote or a pre-vote, with the details of a refusal (messages.c). */
struct vote_response raft_answer(const struct raft *r, const struct node *self, uint64_t term,
                                 enum raft_refusal refusal);
enum vote_mark raft_vote_mark(unsigned kind, const void *body);
enum vote_mark raft_ignores_request(const void *state, const struct node *self,
                                    const struct message *request);

extern const struct algorithm_facts raft_facts; /* facts.c */

#endif
