#include "sim/observe/unelected.h"

static void end_late_candidacy(struct elections *e, struct candidacy *c, sim_ns at)
{
    c->term = 0;
    candidacies_end(&e->candidacies, c->node);
    if (e->rows.open && e->candidacies.open_count == 0 && newest_leader_is_healthy(&e->leader))
        election_rows_fail_at(&e->rows, at);
}

void unelected_begin(struct elections *e, const struct record *led, bool announces_again)
{
    struct candidacy *c = candidacies_of(&e->candidacies, led->node);
    const bool wins_late = !announces_again && c != NULL && c->term == led->term;
    if (wins_late)
        end_late_candidacy(e, c, led->at);
    /* The election of a late winner had another winner, so its leadership has none. */
    const uint32_t election = wins_late ? 0 : leaderships_last_election(&e->leaderships, led->node);
    leaderships_begin_elected(&e->leaderships, led, election);
}

static bool can_follow(const struct world *w, node_id member, node_id leader)
{
    return world_is_running(w, member) && !world_is_paused(w, member)
           && world_passes_both_ways(w, leader, member);
}

/* The view of the record's own member may still show its former leader. */
static bool has_majority(const struct world *w, const struct record *followed)
{
    const node_id leader = followed->peer;
    uint32_t following = 0;
    for (node_id id = 0; id < world_scenario(w)->nodes; id++)
        if (can_follow(w, id, leader))
            following += id == leader || id == followed->node || world_view(w, id).leader == leader;
    return following > world_reach(w, leader) / 2;
}

/* Whether the leader of this record FOLLOWED has announced itself after `rival`, with a higher
 * term, and has a majority of the members that it reaches. A term alone is not enough: two leaders
 * can outbid each other many times while their members stay. Both leaders must run. */
static bool has_taken_over(const struct world *w, const struct record *followed, node_id rival)
{
    const node_id leader = followed->peer;
    const bool has_outbid = world_newest_leader(w) == leader
                            && world_view(w, leader).term > world_view(w, rival).term;
    return has_outbid && has_majority(w, followed);
}

bool unelected_is_comeback(const struct elections *e, const struct world *w,
                           const struct record *followed)
{
    const struct newest_leader *l = &e->leader;
    const node_id node = followed->peer;
    if (!elections_are_without_votes(e) || node == l->node || node >= e->scenario->nodes)
        return false;
    if (!leaderships_has(&e->leaderships, node) || !world_acts(w, node))
        return false;
    return !world_acts(w, l->node) || has_taken_over(w, followed, l->node);
}

node_id unelected_remaining_leader(const struct elections *e, const struct world *w)
{
    const struct newest_leader *l = &e->leader;
    sim_assert(l->lost);
    if (!elections_are_without_votes(e))
        return NODE_NONE;
    for (node_id id = 0; id < e->scenario->nodes; id++) {
        const bool leads = id != l->node && leaderships_has(&e->leaderships, id);
        if (leads && world_acts(w, id) && sides_is_in_majority(w, id))
            return id;
    }
    return NODE_NONE;
}

void unelected_note_follower(struct elections *e, const struct record *followed)
{
    struct newest_leader *l = &e->leader;
    if (!l->awaits_follower || followed->peer != l->node || followed->node == l->node)
        return;
    l->awaits_follower = false;
    if (!e->start.is_over)
        return;
    if (memory_reserve(e->memory, &e->comebacks, &e->comeback_capacity, sizeof followed->at,
                       e->comeback_count + 1))
        ((sim_ns *) e->comebacks)[e->comeback_count++] = followed->at;
    else
        e->rows.out_of_memory = true;
}
