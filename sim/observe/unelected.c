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

bool unelected_has_taken_over(const struct world *w, const struct record *followed, node_id rival)
{
    const node_id leader = followed->peer;
    const bool has_outbid = world_newest_leader(w) == leader
                            && world_view(w, leader).term > world_view(w, rival).term;
    return has_outbid && has_majority(w, followed);
}
