#include "sim/observe/newest_leader.h"

#include <string.h>

#include "sim/cluster/membership.h"
#include "sim/cluster/times.h"
#include "sim/scenario.h"

bool newest_leader_open(struct newest_leader *l, const struct sim_memory *memory, uint32_t members)
{
    *l = (struct newest_leader){.memory = memory, .members = members};
    l->followed = memory_zeroed(memory, members * sizeof *l->followed);
    l->begun = memory_zeroed(memory, members * sizeof *l->begun);
    l->sides = memory_zeroed(memory, members * sizeof *l->sides);
    return l->followed != NULL && l->begun != NULL && l->sides != NULL;
}

void newest_leader_reset(struct newest_leader *l)
{
    memset(l->followed, 0, l->members * sizeof *l->followed);
    memset(l->begun, 0, l->members * sizeof *l->begun);
    sides_reset(l->sides, l->members);
    *l = (struct newest_leader){.memory = l->memory,
                                .members = l->members,
                                .needs_nobody = l->needs_nobody,
                                .node = NODE_NONE,
                                .lost_by = TRIGGER_STARTUP,
                                .followed = l->followed,
                                .begun = l->begun,
                                .unbegun = l->members,
                                .vacant_since = TIME_NONE,
                                .hung_since = TIME_NONE,
                                .sides = l->sides};
}

void newest_leader_close(struct newest_leader *l)
{
    memory_release(l->memory, l->followed, l->members * sizeof *l->followed);
    memory_release(l->memory, l->begun, l->members * sizeof *l->begun);
    memory_release(l->memory, l->sides, l->members * sizeof *l->sides);
}

void newest_leader_replace(struct newest_leader *l, node_id node, uint32_t election)
{
    sim_assert(node < l->members);
    sim_assert(election > l->election);
    l->node = node;
    l->election = election;
    l->setback = (struct setback){0};
    l->lost = l->was_lost = l->deposed = l->charged = l->won_cut_off = l->awaits_follower = false;
    l->vacant_since = l->hung_since = TIME_NONE;
    l->followers = l->following = 0;
}

void newest_leader_restore(struct newest_leader *l, node_id node, uint32_t election)
{
    memset(l->followed, 0, l->members * sizeof *l->followed);
    l->election = 0;
    newest_leader_replace(l, node, election);
    l->awaits_follower = true;
}

/* ---- Followers ---------------------------------------------------------------------------------
 */

void newest_leader_count_voters(struct newest_leader *l, const struct world *w)
{
    l->majority = membership_majority(w);
    l->voteless = world_scenario(w)->members_change ? ~membership_committed(w).voters : 0;
}

bool newest_leader_gain(struct newest_leader *l, node_id member)
{
    sim_assert(member < l->members);
    sim_assert(l->election != 0);
    if (l->followed[member] == l->election)
        return false;
    l->followed[member] = l->election;
    l->following++;
    sim_assert(l->following <= l->members);
    return !member_is_in(l->voteless, member) && ++l->followers == l->majority;
}

/* If code has no terms, Conclave numbers the leaderships, so no follower has the new number yet. */
bool newest_leader_was_followed(const struct world *w, const struct record *led, node_id member)
{
    const struct node_view view = world_view(w, member);
    if (view.leader != led->node || !world_is_running(w, member))
        return false;
    return view.term == led->term || (world_scenario(w)->algorithm->view_lacks & VIEW_TERM) != 0;
}

void newest_leader_forget(struct newest_leader *l, node_id member)
{
    sim_assert(member < l->members);
    if (l->election != 0 && l->followed[member] == l->election)
        l->following--;
    l->followed[member] = 0;
}

/* The counts show whether it is worth checking each member. */
bool newest_leader_is_agreed(const struct newest_leader *l, const struct world *w)
{
    if (l->reach == 0 || (l->following < l->reach && l->voteless == 0))
        return false;
    sim_assert(l->node != NODE_NONE);
    for (node_id id = 0; id < l->members; id++)
        if (l->followed[id] != l->election && membership_has(w, id) && world_is_running(w, id)
            && !world_is_paused(w, id) && world_passes_both_ways(w, l->node, id))
            return false;
    return true;
}

/* ---- Loss --------------------------------------------------------------------------------------
 */

void newest_leader_begin(struct newest_leader *l, node_id member, sim_ns at)
{
    sim_assert(member < l->members);
    if (l->begun[member])
        return;
    sim_assert(l->unbegun > 0);
    l->begun[member] = true;
    l->unbegun--;
    l->all_begun = at;
}

bool newest_leader_look(struct newest_leader *l, const struct world *w)
{
    sim_assert(l->node != NODE_NONE);
    bool acts = world_acts(w, l->node);
    l->reach = acts ? world_reach(w, l->node) : 0;
    sim_assert(l->reach <= l->members);
    if (!acts || l->unbegun > 0)
        return acts;
    return l->needs_nobody ? sides_is_in_majority(w, l->node) : world_can_lead(w, l->node);
}

bool newest_leader_lose(struct newest_leader *l, enum election_trigger by, sim_ns at)
{
    sim_assert(l->lost_at <= at);
    if (l->vacant_since == TIME_NONE) {
        l->vacant_since = at;
        l->lost_by = by;
    }
    if (l->lost)
        return false;
    l->lost = l->was_lost = true;
    l->lost_at = at;
    return true;
}

/* Adds the pause that has ended to those of the last election timeout. */
static bool pauses_are_harmless(struct newest_leader *l, sim_ns election_timeout)
{
    struct setback *s = &l->setback;
    if (s->paused_time == 0 || l->lost_at - s->paused_since > election_timeout) {
        s->paused_since = l->lost_at;
        s->paused_time = 0;
    }
    s->paused_time += l->back_at - l->lost_at;
    return s->paused_time < election_timeout / TIMES_HARMLESS_SHARE;
}

static void note_setback(struct newest_leader *l, const struct scenario *scenario)
{
    const sim_ns election_timeout = times_election_timeout(scenario);
    if (scenario->algorithm->patience == NULL) /* any loss may matter, and at any time */
        l->setback = (struct setback){.by = l->lost_by, .until = SIM_FOREVER};
    else if (l->lost_by != TRIGGER_PAUSE || !pauses_are_harmless(l, election_timeout))
        l->setback = (struct setback){.by = l->lost_by,
                                      .until = sim_add(l->back_at + 1, election_timeout)};
}

void newest_leader_recover(struct newest_leader *l, const struct world *w, sim_ns at)
{
    sim_assert(l->lost_at <= at);
    sim_assert(l->node != NODE_NONE);
    if (l->lost) {
        l->back_at = at;
        note_setback(l, world_scenario(w));
    }
    l->lost = l->won_cut_off = false;
    l->vacant_since = TIME_NONE;
}

enum election_trigger newest_leader_reason(const struct newest_leader *l, sim_ns at)
{
    if (l->lost)
        return l->lost_by;
    return at < l->setback.until ? l->setback.by : TRIGGER_TIMEOUT;
}

bool newest_leader_is_healthy(const struct newest_leader *l)
{
    return l->node != NODE_NONE && !l->lost && !l->deposed;
}

/* ---- Failovers during a partition ------------------------------------------------------------ */

static struct side loss_of(const struct newest_leader *l, const struct world *w, node_id member,
                           bool has_majority)
{
    const struct side own = {l->node, l->vacant_since, l->lost_by};
    /* The partition may have healed while the leader was down or paused. */
    const bool is_rejoined = !world_acts(w, l->node) && sides_is_in_majority(w, member)
                             && world_passes_both_ways(w, l->node, member);
    const struct side none = {l->node, TIME_NONE, is_rejoined ? l->lost_by : TRIGGER_PARTITION};
    if (world_scenario(w)->services > 0) { /* they choose one leader for all sides */
        const struct side *side = &l->sides[member];
        return side->leader == l->node && side->lost_at >= l->lost_at ? *side : own;
    }
    if (has_majority && !sides_is_in_majority(w, member))
        return none;
    const struct side latest = sides_latest_loss(l->sides, w, member);
    if (latest.lost_at != TIME_NONE)
        return latest;
    return has_majority || side_has_leader(&l->sides[l->node]) ? none : own;
}

struct side newest_leader_loss_of(const struct newest_leader *l, const struct world *w,
                                  node_id member)
{
    sim_assert(l->needs_nobody && l->lost);
    return loss_of(l, w, member, sides_have_majority(w));
}

static bool is_lost_without_votes(const struct newest_leader *l, const struct world *w)
{
    return l->lost && l->needs_nobody && world_scenario(w)->services == 0;
}

bool newest_leader_has_other_loss(const struct newest_leader *l, const struct world *w,
                                  node_id member)
{
    if (l->won_cut_off || !is_lost_without_votes(l, w))
        return l->won_cut_off;
    const bool is_in_minority = !sides_is_in_majority(w, member) && sides_have_majority(w);
    return is_in_minority || newest_leader_loss_of(l, w, member).lost_at > l->lost_at;
}

sim_ns newest_leader_earliest_loss(const struct newest_leader *l, const struct world *w)
{
    if (!is_lost_without_votes(l, w))
        return l->vacant_since;
    const bool has_majority = sides_have_majority(w);
    sim_ns earliest = TIME_NONE;
    for (node_id id = 0; id < l->members; id++) {
        const sim_ns at = loss_of(l, w, id, has_majority).lost_at;
        if (at != TIME_NONE && (earliest == TIME_NONE || at < earliest))
            earliest = at;
    }
    return earliest;
}
