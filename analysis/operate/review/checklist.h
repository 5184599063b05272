/* The checklist for production. An experiment answers each question, or else the question is
 * marked as not checked. */
#ifndef CONCLAVE_REVIEW_CHECKLIST_H
#define CONCLAVE_REVIEW_CHECKLIST_H

#include <stdio.h>

#include "analysis/operate/review/renewal.h"
#include "analysis/operate/survive/outcome.h"

struct review;

/* X(NAME, key in JSON, question) */
#define CHECKS(X)                                                                                  \
    X(SPLIT_BRAIN, "split_brain", "Is split brain prevented?")                                     \
    X(ROUND_TRIP, "round_trip", "Are the timeouts long enough for the round-trip time?")           \
    X(STALLS, "stalls", "Are the timeouts long enough for the stalls?")                            \
    X(RENEWAL, "renewal", "Does the leader survive one lost renewal or heartbeat?")                \
    X(HANDOVER, "handover", "Does the leader hand over when it shuts down?")                       \
    X(PARTITIONS, "partitions", "Does the cluster survive partitions?")                            \
    X(MAINTENANCE, "maintenance", "Does it survive a failure during maintenance?")

/* X(NAME, key in JSON, words) */
#define CHECK_ANSWERS(X)                                                                           \
    X(NOT_CHECKED, "not_checked", "not checked")                                                   \
    X(YES, "yes", "yes")                                                                           \
    X(NO, "no", "no")                                                                              \
    X(BY_TIMING, "by_timing", "only by timing")                                                    \
    X(NO_NEED, "no_need", "not needed")

#define CHECK_ENUM(name, ...) CHECK_##name,
enum check { CHECKS(CHECK_ENUM) CHECK_COUNT };
#undef CHECK_ENUM
#define ANSWER_ENUM(name, ...) ANSWER_##name,
enum check_answer { CHECK_ANSWERS(ANSWER_ENUM) ANSWER_COUNT };
#undef ANSWER_ENUM

extern const struct check_words {
    const char *key, *words;
} check_words[CHECK_COUNT], check_answer_words[ANSWER_COUNT];

/* A few trials with one fault of the leader. */
struct leader_trials {
    struct problems problems;
    struct injection_result worst; /* by its problem, and then by its outage */
    double median; /* the median outage in seconds; INFINITY: the cluster stays down */
};

struct checklist {
    enum check_answer answers[CHECK_COUNT];
    /* The leader pauses until long after its replacement, shuts down cleanly, or is killed. */
    struct leader_trials pause, stop, kill;
    struct outcome partitions; /* all partitions of the survey together */
    struct renewal renewal;
    unsigned renewal_trial;     /* of the search, if that line fails; else 0 */
    bool is_tried;              /* else all answers are "not checked" */
    enum operation_guard guard; /* of the writes that clients get acknowledged */
    bool knows_stalls;          /* the user has described the stalls of the machines */
};

/* Runs the experiments, after the survey. False: *failure says why. */
bool checklist_try(struct review *review, struct failure *failure);
/* Answers the lines that need the values of adviser_measure_candidates(). */
void checklist_answer(struct review *review);

/* The worst finding of the search that a "no" rests on; or NULL. */
const struct finding *check_finding(const struct review *review, enum check check);
/* The worst problem of the cluster without any fault; or NULL. */
const struct finding *checklist_calm_problem(const struct review *review);

/* checklist_words.c: writes what the experiment has shown, or why there was none, in sentences. */
void check_write_evidence(FILE *out, const struct review *review, enum check check);

#endif
