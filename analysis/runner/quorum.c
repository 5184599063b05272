#include "analysis/runner/quorum.h"

#include "algorithms/shared/facts.h"
#include "analysis/runner/summary/own_words.h"
#include "sim/cluster/needs.h"
#include "sim/engine/inspect.h"

static bool is_up(const struct world *w, node_id id)
{
    return world_is_running(w, id) && !world_is_paused(w, id);
}

static bool reaches(const struct world *w, node_id a, node_id b)
{
    return is_up(w, a) && is_up(w, b) && world_passes_both_ways(w, a, b);
}

static bool has_member_up(const struct world *w)
{
    for (node_id id = 0; id < world_scenario(w)->nodes; id++)
        if (is_up(w, id))
            return true;
    return false;
}

/* The most members that one of them reaches, itself included. */
static uint32_t most_members_together(const struct world *w)
{
    uint32_t most = 0;
    for (node_id id = 0; id < world_scenario(w)->nodes; id++) {
        const uint32_t count = world_reach(w, id);
        most = count > most ? count : most;
    }
    return most;
}

/* The same for the services. */
static uint32_t most_services_together(const struct world *w)
{
    const node_id first = world_scenario(w)->nodes, end = first + world_scenario(w)->services;
    uint32_t most = 0;
    for (node_id a = first; a < end; a++) {
        uint32_t count = 0;
        for (node_id b = first; b < end; b++)
            count += reaches(w, a, b);
        most = count > most ? count : most;
    }
    return most;
}

static uint32_t isolated_voters(const struct world *w, uint32_t voters)
{
    uint32_t alone = 0;
    bool others_meet = false;
    for (node_id id = 0; id < world_scenario(w)->nodes; id++) {
        if (!member_is_in(voters, id) || !is_up(w, id))
            continue;
        const bool meets = (membership_passing(w, id, reaches) & voters & ~member_bit(id)) != 0;
        alone |= meets ? 0 : member_bit(id);
        others_meet |= meets;
    }
    return others_meet ? alone : 0;
}

/* False if enough voters of this set have the data and reach each other. */
static bool lacks_voters(struct quorum_loss *q, const struct world *w, struct member_set set)
{
    q->together = 0;
    q->all = member_count(set.voters);
    q->behind = membership_behind(w);
    for (node_id id = 0; id < world_scenario(w)->nodes; id++) {
        const uint32_t reached
            = member_count(membership_passing(w, id, reaches) & set.voters & ~q->behind);
        if (member_is_in(set.voters, id) && reached > q->together)
            q->together = reached;
        q->dead |= world_is_running(w, id) ? 0 : member_bit(id);
    }
    if (q->together > q->all / 2)
        return false;
    q->nodes = "voters";
    q->set = set;
    q->isolated = isolated_voters(w, set.voters);
    return true;
}

/* A voter that warms up, hangs or winds down is not usable, whatever it reaches. */
static bool has_own_quorum(const struct world *w, node_id id)
{
    const enum work_state work = world_work(w, id);
    if (work == WORK_NONE || work == WORK_ACTIVE)
        return world_is_usable(w, id);
    struct quorum_loss ignored = {.nodes = NULL};
    return world_can_lead(w, id) && !lacks_voters(&ignored, w, membership_known(w, id));
}

static void count_voters(struct quorum_loss *q, const struct world *w)
{
    const uint32_t nodes = world_scenario(w)->nodes;
    if (lacks_voters(q, w, membership_committed(w)))
        return;
    for (node_id id = 0; id < nodes; id++)
        if (membership_votes(w, id) && has_own_quorum(w, id))
            return;
    for (node_id id = 0; id < nodes && !q->is_uncommitted; id++)
        q->is_uncommitted = membership_votes(w, id) && is_up(w, id)
                            && lacks_voters(q, w, membership_known(w, id));
}

/* True if too few services reach each other for a new leader. */
static bool lacks_services(struct quorum_loss *q, const struct world *w)
{
    const struct scenario *scenario = world_scenario(w);
    const bool is_store = needs_of(scenario).what == NEEDS_STORE;
    const char *services = is_store ? "servers of the store" : own_words(scenario)->voting_services;
    if (services == NULL)
        return false;
    q->all = scenario->services;
    q->together = most_services_together(w);
    if (q->together > q->all / 2) {
        if (is_store || q->together >= own_words_time(scenario, 0, "{quorum}"))
            return false;
        q->lack = LACK_OF_QUORUM;
        q->needed = (uint64_t) own_words_time(scenario, 0, "{quorum}");
    }
    q->nodes = services;
    q->is_store = is_store;
    q->is_of_services = !is_store;
    return true;
}

/* Counts votes in place of members. */
static void count_weights(struct quorum_loss *q, const struct world *w)
{
    const struct scenario *scenario = world_scenario(w);
    bool one_each = true;
    q->all = q->together = 0;
    for (node_id a = 0; a < scenario->nodes; a++) {
        uint32_t votes = 0;
        for (node_id b = 0; b < scenario->nodes; b++)
            votes += reaches(w, a, b) ? scenario->weights[b] : 0;
        q->together = votes > q->together ? votes : q->together;
        q->all += scenario->weights[a];
        one_each &= scenario->weights[a] == 1;
    }
    q->nodes = one_each ? "members" : "votes";
    q->lack = one_each ? LACK_OF_MAJORITY : LACK_OF_WEIGHT;
}

static void count_margin(struct quorum_loss *q, const struct world *w)
{
    const struct scenario *scenario = world_scenario(w);
    uint32_t voters = member_bits_below(scenario->nodes), down = 0;
    if (scenario->members_change)
        voters = membership_committed(w).voters;
    for (node_id id = 0; id < scenario->nodes; id++)
        down |= world_is_running(w, id) ? 0 : member_bit(id);
    if (member_count(voters & ~down) == member_count(voters) / 2 + 1)
        q->down_beside_quorum = voters & down;
}

static void count_given_up(struct quorum_loss *q, const struct world *w)
{
    const struct giving_up *words = facts_of(world_scenario(w)->algorithm)->giving_up;
    if (words == NULL)
        return;
    q->why_gave_up = words->exits;
    for (node_id id = 0; id < world_scenario(w)->nodes; id++)
        q->gave_up += world_ended_itself(w, id);
}

static void count(struct quorum_loss *q, const struct world *w)
{
    const struct scenario *scenario = world_scenario(w);
    const struct leader_needs needs = needs_of(scenario);
    if (needs.what == NEEDS_MAJORITY && scenario->nodes <= CHANGING_NODES_MAX)
        count_margin(q, w);
    if (scenario->members_change) {
        count_voters(q, w);
        return;
    }
    const bool is_any_up = has_member_up(w);
    if (is_any_up && (lacks_services(q, w) || needs.what == NEEDS_STORE))
        return;
    for (node_id id = 0; is_any_up && id < scenario->nodes; id++)
        if (world_can_lead(w, id))
            return;
    q->nodes = "members";
    q->all = scenario->nodes;
    q->together = most_members_together(w);
    q->needed = needs.count;
    q->lack = needs.what == NEEDS_COUNT    ? LACK_OF_COUNT
              : needs.what == NEEDS_GROUPS ? LACK_OF_GROUPS
                                           : LACK_OF_MAJORITY;
    if (is_any_up && needs.what == NEEDS_WEIGHT)
        count_weights(q, w);
    if (!is_any_up)
        count_given_up(q, w);
}

struct quorum_loss quorum_loss_now(const struct world *w)
{
    struct quorum_loss q = {.nodes = NULL};
    count(&q, w);
    return q;
}
