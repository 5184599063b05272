/* The options of `invitation`, the invariants that hold with them, and ranks. */
#include "algorithms/invitation/invitation.h"

static const char told[] = "Garcia-Molina 1982; IceStorm";

const struct field invitation_options[INVITATION_OPTIONS] = {
    FIELD(struct invitation_config, check_interval, FIELD_DURATION, "100ms",
          "time between two searches of a coordinator for other coordinators", told),
    FIELD(struct invitation_config, watch_interval, FIELD_DURATION, "100ms",
          "how long a member waits after its coordinator's answer before it asks again", told),
    FIELD(struct invitation_config, answer_timeout, FIELD_DURATION, "50ms",
          "how long a node waits for answers; safety does not depend on it", told),
    FIELD(struct invitation_config, attempts, FIELD_COUNT, "2",
          "unanswered questions in a row after which a member considers its coordinator failed; 1 "
          "in the paper, which assumes reliable calls",
          NULL),
    FIELD(struct invitation_config, merge_delay, FIELD_DURATION, "60ms",
          "how long a coordinator waits before it invites others, for each rank (by priority, then "
          "by number) that it is below the best coordinator found",
          told),
    FIELD(
        struct invitation_config, require_majority, FIELD_BOOL, "false",
        "a coordinator leads only while a majority of all nodes is in its group; not in the paper",
        "IceStorm, NodeI.cpp"),
    FIELD(struct invitation_config, handoff, FIELD_BOOL, "false",
          "a coordinator that is stopped tells its members, and the member that ranks highest "
          "looks for the others at once; not in the paper",
          NULL),
    FIXED_OR_PHI_OPTION(struct invitation_config, detector,
                        "how a member chooses how long it waits for its coordinator's answer: "
                        "fixed is answer_timeout; phi_accrual estimates it from earlier answers"),
    DETECTOR_OPTIONS(struct invitation_config, detector),
};

const char *invitation_check(const void *config, unsigned, const char **option)
{
    const struct invitation_config *c = config;
    *option = "check_interval";
    if (c->check_interval <= 0)
        return "must be longer than 0ms";
    *option = "watch_interval";
    if (c->watch_interval <= 0)
        return "must be longer than 0ms";
    *option = "answer_timeout";
    if (c->answer_timeout <= 0)
        return "must be longer than 0ms";
    *option = "attempts";
    return c->attempts == 0 ? "must be at least 1" : detector_check(&c->detector, option);
}

/* Without merge_delay, coordinators that look for each other at the same time also invite each
 * other at the same time, and none accepts, again and again. The delay must be as long as an
 * invitation travels. */
uint32_t invitation_promises_with(const void *config, unsigned)
{
    const struct invitation_config *c = config;
    uint32_t invariants = ELECTION_SAFETY | VOTE_ONCE | TERM_MONOTONIC | LEADER_OF_TERM;
    if (c->require_majority)
        invariants |= LEADER_HAS_QUORUM;
    if (c->merge_delay >= c->answer_timeout)
        invariants |= EVENTUAL_LEADER | EVENTUAL_AGREEMENT;
    return invariants;
}

sim_ns invitation_election_timeout(const void *config, unsigned)
{
    const struct invitation_config *c = config;
    return sim_add(c->watch_interval, sim_times(c->answer_timeout, c->attempts));
}

/* Members notice that their coordinator has failed, groups find each other, and the lowest
 * coordinator waits longest. A merge may miss some groups, and lost messages may undo a merge. */
sim_ns invitation_liveness_bound(const void *config, unsigned nodes)
{
    const struct invitation_config *c = config;
    sim_ns merging = sim_add(c->check_interval, sim_times(c->answer_timeout, 6));
    sim_ns waiting = sim_times(c->merge_delay, nodes);
    sim_ns once = sim_add(invitation_election_timeout(config, nodes), sim_add(merging, waiting));
    sim_ns answers = sim_times(c->answer_timeout, c->attempts);
    return sim_add(sim_times(once, 6), detector_delay(&c->detector, answers, 0));
}

/* ---- Ranks ----------------------------------------------------------------------------------- */

sim_ns invitation_members_timeout(const struct invitation_config *c)
{
    sim_assert(c->attempts > 0);
    return sim_times(sim_add(c->watch_interval, sim_times(c->answer_timeout, c->attempts)), 2);
}

sim_ns invitation_shifted(const struct invitation *v, sim_ns period)
{
    sim_assert(period > 0);
    return period - v->shift % period;
}

/* The searches are shifted once all nodes are in the group, so that no merge waits for that. */
sim_ns invitation_next_search(struct invitation *v)
{
    const struct invitation_config *c = v->config;
    if (v->has_shifted_search || v->up_count + 1 < v->count)
        return c->check_interval;
    v->has_shifted_search = true;
    return sim_add(c->check_interval, v->shift % sim_add(c->check_interval, c->answer_timeout));
}

bool invitation_outranks(const struct node *self, node_id a, node_id b)
{
    sim_assert(a != b);
    int32_t x = node_priority(self, a), y = node_priority(self, b);
    return x != y ? x > y : a > b;
}

uint32_t invitation_ranks_below(const struct node *self, node_id best)
{
    uint32_t ranks = 0;
    sim_assert(best != node_self(self));
    for (node_id id = 0; id < node_count(self); id++)
        ranks += id != node_self(self) && invitation_outranks(self, id, node_self(self))
                 && (id == best || invitation_outranks(self, best, id));
    return ranks;
}

const struct timing_advice invitation_timing[] = {
    {.rule = TIMING_ROUND_TRIP, .time.option = "answer_timeout"},
    {.rule = TIMING_INTERVAL, .time.option = "check_interval"},
    {.rule = TIMING_END},
};
