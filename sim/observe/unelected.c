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

bool unelected_has_outbid(const struct world *w, node_id leader, node_id rival)
{
    return world_newest_leader(w) == leader
           && world_view(w, leader).term > world_view(w, rival).term;
}
