/* Follows each request for votes or pre-votes to its answers, and says why the candidate lost. */
#ifndef CONCLAVE_EXPLAIN_ROUNDS_BALLOTS_H
#define CONCLAVE_EXPLAIN_ROUNDS_BALLOTS_H

#include "analysis/runner/run_one.h"

/* X(NAME, name in JSON, words) */
#define ROUND_REASONS(X)                                                                           \
    X(NO_QUORUM, "no_quorum", "no quorum was reachable")                                           \
    X(LOST, "lost", "requests or votes were lost")                                                 \
    X(LATE, "late", "the votes took longer than the timeout")                                      \
    X(SPLIT_VOTE, "split_vote", "the vote was split")                                              \
    X(OLDER_LOG, "older_log", "the candidate's log was behind")                                    \
    X(HAS_LEADER, "has_leader", "the voters still had a leader")                                   \
    X(OLDER_TERM, "older_term", "a newer term had begun")                                          \
    X(CANDIDATE_DOWN, "candidate_down", "the candidate went down or was paused")                   \
    X(OTHER, "other", "other reasons")

#define ROUND_REASON_ENUM(name, key, words) ROUND_##name,
enum round_reason { ROUND_REASONS(ROUND_REASON_ENUM) ROUND_REASON_COUNT };
#undef ROUND_REASON_ENUM

/* The later an outcome stands here, the more it says about the candidate's round. */
enum ballot_outcome {
    BALLOT_HOPELESS,    /* the candidate reached no quorum, while other members did */
    BALLOT_OPEN,        /* the run ended first */
    BALLOT_INTERRUPTED, /* before its timeout, and before a quorum had answered */
    BALLOT_LOST,
    BALLOT_WON
};

/* One candidacy or pre-vote of one node. */
struct ballot {
    sim_ns begin;
    uint64_t term;
    uint32_t answers; /* that came in time */
    sim_ns took;      /* until the last of them */
    bool is_pre_vote;
    enum ballot_outcome outcome;
    enum round_reason reason;
};

struct ballots {
    struct ballot *all; /* by `begin`; the caller frees it, also after a failure */
    size_t count;
};

/* Whether the algorithm marks its votes (sim/words.h), and the cluster has at most 1000 members. */
bool ballots_are_known(const struct scenario *scenario);
/* Repeats the run. Finds no ballots unless they are known. False: *failure says why. */
bool ballots_find(const struct run_record *record, struct ballots *ballots,
                  struct failure *failure);

#endif
