#include "analysis/operate/survive/outcome.h"

#include <math.h>
#include <string.h>

#define RESTLESS_CHANGES 4u

#define KEY(name, key, words) key,
#define WORDS(name, key, words) words,
const char *const outcome_keys[] = {OUTCOME_KINDS(KEY)}, *const outcome_words[]
                                                         = {OUTCOME_KINDS(WORDS)};

enum outcome_kind outcome_kind_of(const struct harms *harms)
{
    if (harms_have(harms, HARM_STAYS_DOWN))
        return OUTCOME_DOWN;
    if (harms_have(harms, HARM_TWO_WRITERS))
        return OUTCOME_SPLIT_BRAIN;
    return harms_have(harms, HARM_OUTAGE) || harms_have(harms, HARM_LEADER_CHANGES)
               ? OUTCOME_FAILS_OVER
               : OUTCOME_UNAFFECTED;
}

enum outcome_kind outcome_kind(const struct outcome *outcome)
{
    return outcome_kind_of(&outcome->worst.harms);
}

bool outcome_is_fatal(const struct outcome *outcome)
{
    return harms_worst(&outcome->harms) < HARM_LOST_WRITES;
}

bool replacement_is_unfinished(const struct trial_result *result)
{
    return result->trial.failure->kind == CASE_REPLACEMENT && !result->spare_votes;
}

static double lost_writes(const struct harms *harms)
{
    if (harms_have(harms, HARM_LOST_WRITES) && harms->of[HARM_TWO_WRITERS].unfinished > 0)
        return INFINITY;
    return harms->of[HARM_LOST_WRITES].longest;
}

double outcome_lost_writes(const struct outcome *outcome)
{
    return lost_writes(&outcome->losing.harms);
}

#define RANKS 6

/* The first rank that differs decides. The last one prefers a short command. */
static void rank(const struct trial_result *r, double ranks[RANKS])
{
    const enum outcome_kind kind = outcome_kind_of(&r->harms);
    ranks[0] = harms_have(&r->harms, HARM_BROKEN_PROMISE);
    ranks[1] = kind;
    ranks[2] = kind < OUTCOME_SPLIT_BRAIN && replacement_is_unfinished(r);
    ranks[3] = kind == OUTCOME_SPLIT_BRAIN ? lost_writes(&r->harms) : 0;
    ranks[4] = kind == OUTCOME_DOWN ? 0 : trial_outage(r);
    ranks[5] = *r->trial.setup == '\0';
}

static bool is_worse(const struct trial_result *a, const struct trial_result *b)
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
    if (outcome->harms.runs == 0 || is_worse(&more->worst, &outcome->worst)) {
        outcome->worst = more->worst;
        outcome->quorum_loss = more->quorum_loss;
        outcome->lacks_store = more->lacks_store;
        outcome->lacks_quorum = more->lacks_quorum;
    }
    if (outcome_lost_writes(more) > outcome_lost_writes(outcome))
        outcome->losing = more->losing;
    if (lost_writes(&outcome->worst.harms) >= outcome_lost_writes(outcome))
        outcome->losing = outcome->worst;
    outcome->breaks_requirement |= more->breaks_requirement;
    harms_add(&outcome->harms, &more->harms);
}

void outcome_add_trial(struct outcome *outcome, const struct trial_result *result)
{
    outcome_add(outcome, &(struct outcome){result->harms, *result, *result,
                                           .breaks_requirement = result->breaks_requirement});
}

static const char *why_down(const struct outcome *o)
{
    const struct harms *harms = &o->worst.harms;
    if (o->worst.trial.failure->kind == CASE_STORE && harms->down == DOWN_NO_LEADER)
        return "no member can be leader without the store";
    if (*o->quorum_loss.text != '\0')
        return o->quorum_loss.text;
    if (harms->of[HARM_LEADER_CHANGES].count >= RESTLESS_CHANGES)
        return "the leader keeps changing";
    switch (harms->down) {
    case DOWN_NO_LEADER:
    case DOWN_NEVER_LED:
        return o->worst.ends_with_leader ? "the leader cannot serve, and there is no failover"
                                         : "no leader is elected";
    case DOWN_NO_WRITES:
        return "there is a leader, but too few members can acknowledge its writes";
    case DOWN_UNREADABLE:
        return "the client cannot read its writes back";
    case DOWN_RESTLESS:
        return "outages keep returning";
    }
    sim_unreachable();
}

static const char *reason_of(const struct outcome *o)
{
    const enum outcome_kind kind = outcome_kind(o);
    if (harms_have(&o->harms, HARM_BROKEN_PROMISE))
        return "the algorithm violates an invariant";
    if (kind == OUTCOME_DOWN)
        return why_down(o);
    if (kind == OUTCOME_SPLIT_BRAIN)
        return "split brain (two leaders accept writes)";
    if (o->worst.trial.failure->kind == CASE_REPLACEMENT)
        return o->worst.spare_votes ? "remove, then add: the new member becomes a voter"
                                    : "remove, then add: the new member is still no voter";
    if (harms_have(&o->worst.harms, HARM_LEADER_CHANGES))
        return "a new leader takes over";
    return kind == OUTCOME_FAILS_OVER ? "writes stall" : "no failover";
}

struct phrase outcome_reason(const struct outcome *outcome)
{
    return phrase_format("%s", reason_of(outcome));
}

bool outcomes_agree(const struct outcome *a, const struct outcome *b)
{
    return outcome_kind(a) == outcome_kind(b) && a->breaks_requirement == b->breaks_requirement
           && harms_have(&a->harms, HARM_LOST_WRITES) == harms_have(&b->harms, HARM_LOST_WRITES)
           && strcmp(reason_of(a), reason_of(b)) == 0;
}
