#include "analysis/operate/survive/outcome.h"

#include <math.h>
#include <string.h>

#define UNSTABLE_CHANGES 4u

#define KEY(name, key, words) key,
#define WORDS(name, key, words) words,
const char *const outcome_keys[] = {OUTCOME_KINDS(KEY)}, *const outcome_words[]
                                                         = {OUTCOME_KINDS(WORDS)};

enum outcome_kind outcome_kind_of(const struct problems *problems)
{
    if (problems_have(problems, PROBLEM_STAYS_DOWN))
        return OUTCOME_DOWN;
    if (problems_have(problems, PROBLEM_SPLIT_BRAIN))
        return OUTCOME_SPLIT_BRAIN;
    return problems_have(problems, PROBLEM_OUTAGE)
                   || problems_have(problems, PROBLEM_LEADER_CHANGES)
               ? OUTCOME_FAILS_OVER
               : OUTCOME_UNAFFECTED;
}

enum outcome_kind outcome_kind(const struct outcome *outcome)
{
    return outcome_kind_of(&outcome->worst.problems);
}

bool outcome_is_fatal(const struct outcome *outcome)
{
    return problems_worst(&outcome->problems) < PROBLEM_LOST_WRITES;
}

bool replacement_is_unfinished(const struct injection_result *result)
{
    return result->injection.failure->kind == CASE_REPLACEMENT && !result->spare_votes;
}

static double lost_writes(const struct problems *problems)
{
    if (problems_have(problems, PROBLEM_LOST_WRITES)
        && problems->of[PROBLEM_SPLIT_BRAIN].unfinished > 0)
        return INFINITY;
    return problems->of[PROBLEM_LOST_WRITES].longest;
}

double outcome_lost_writes(const struct outcome *outcome)
{
    return lost_writes(&outcome->losing.problems);
}

#define RANKS 6

/* The first rank that differs decides. The last one prefers a short command. */
static void rank(const struct injection_result *r, double ranks[RANKS])
{
    const enum outcome_kind kind = outcome_kind_of(&r->problems);
    ranks[0] = problems_have(&r->problems, PROBLEM_VIOLATION);
    ranks[1] = kind;
    ranks[2] = kind < OUTCOME_SPLIT_BRAIN && replacement_is_unfinished(r);
    ranks[3] = kind == OUTCOME_SPLIT_BRAIN ? lost_writes(&r->problems) : 0;
    ranks[4] = kind == OUTCOME_DOWN ? 0 : injection_outage(r);
    ranks[5] = *r->injection.setup == '\0';
}

static bool is_worse(const struct injection_result *a, const struct injection_result *b)
{
    double x[RANKS], y[RANKS];
    rank(a, x);
    rank(b, y);
    for (unsigned i = 0; i < RANKS; i++)
        if (x[i] > y[i] || x[i] < y[i])
            return x[i] > y[i];
    return false;
}

void outcome_add(struct outcome *outcome, const struct outcome *more)
{
    if (outcome->problems.runs == 0 || is_worse(&more->worst, &outcome->worst)) {
        outcome->worst = more->worst;
        outcome->quorum_loss = more->quorum_loss;
        outcome->lacks_store = more->lacks_store;
        outcome->lacks_quorum = more->lacks_quorum;
    }
    if (outcome_lost_writes(more) > outcome_lost_writes(outcome))
        outcome->losing = more->losing;
    if (lost_writes(&outcome->worst.problems) >= outcome_lost_writes(outcome))
        outcome->losing = outcome->worst;
    outcome->breaks_requirement |= more->breaks_requirement;
    problems_add(&outcome->problems, &more->problems);
}

void outcome_add_trial(struct outcome *outcome, const struct injection_result *result)
{
    outcome_add(outcome, &(struct outcome){result->problems, *result, *result,
                                           .breaks_requirement = result->breaks_requirement});
}

static const char *why_down(const struct outcome *o)
{
    const struct problems *problems = &o->worst.problems;
    if (o->worst.injection.failure->kind == CASE_STORE && problems->down == DOWN_NO_LEADER)
        return "no member can be leader without the store";
    if (*o->quorum_loss.text != '\0')
        return o->quorum_loss.text;
    if (problems->of[PROBLEM_LEADER_CHANGES].count >= UNSTABLE_CHANGES)
        return "the leader keeps changing";
    switch (problems->down) {
    case DOWN_NO_LEADER:
    case DOWN_NEVER_LED:
        return o->worst.ends_with_leader ? "the leader cannot serve, and there is no failover"
                                         : "no leader is elected";
    case DOWN_NO_WRITES:
        return "there is a leader, but too few members can acknowledge its writes";
    case DOWN_UNREADABLE:
        return "the client cannot read its writes back";
    case DOWN_UNSTABLE:
        return "outages keep returning";
    }
    sim_unreachable();
}

const char *outcome_reason(const struct outcome *outcome)
{
    const enum outcome_kind kind = outcome_kind(outcome);
    if (problems_have(&outcome->problems, PROBLEM_VIOLATION))
        return "the algorithm violates an invariant";
    if (kind == OUTCOME_DOWN)
        return why_down(outcome);
    if (kind == OUTCOME_SPLIT_BRAIN)
        return "split brain (two leaders accept writes)";
    if (outcome->worst.injection.failure->kind == CASE_REPLACEMENT)
        return outcome->worst.spare_votes ? "remove, then add: the new member becomes a voter"
                                          : "remove, then add: the new member is still no voter";
    if (problems_have(&outcome->worst.problems, PROBLEM_LEADER_CHANGES))
        return "a new leader takes over";
    return kind == OUTCOME_FAILS_OVER ? "writes stall" : "no failover";
}

bool outcomes_agree(const struct outcome *a, const struct outcome *b)
{
    return outcome_kind(a) == outcome_kind(b) && a->breaks_requirement == b->breaks_requirement
           && problems_have(&a->problems, PROBLEM_LOST_WRITES)
                  == problems_have(&b->problems, PROBLEM_LOST_WRITES)
           && strcmp(outcome_reason(a), outcome_reason(b)) == 0;
}
