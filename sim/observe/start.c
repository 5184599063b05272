#include "sim/observe/start.h"

#include "sim/cluster/times.h"
#include "sim/engine/world_state.h"

#define SETTLING_TIMEOUTS_MAX 10
#define LATE_ROUND_TRIPS 2 /* a late request can cause another one */

void start_open(struct start *s, const struct scenario *scenario)
{
    s->late_message_time = sim_times(times_round_trip(scenario), LATE_ROUND_TRIPS);
    /* Members ask a store before each candidacy. After a timeout, that is no late answer. */
    const sim_ns timeout = times_election_timeout(scenario);
    if (scenario->services > 0 && timeout < s->late_message_time)
        s->late_message_time = timeout;
}

void start_reset(struct start *s)
{
    *s = (struct start){.first_timeout_ends = SIM_FOREVER,
                        .deadline = SIM_FOREVER,
                        .late_message_time = s->late_message_time};
}

void start_note_win(struct start *s, const struct world *w, sim_ns at)
{
    const sim_ns election_timeout = world_election_timeout(w);
    if (at >= s->series_ends)
        s->series_deadline = sim_add(at, sim_times(election_timeout, SETTLING_TIMEOUTS_MAX));
    s->series_ends = sim_add(at, election_timeout);
    if (!s->is_over)
        s->late_until = sim_add(at, s->late_message_time);
    if (s->first_timeout_ends != SIM_FOREVER)
        return;
    s->first_timeout_ends = s->series_ends;
    s->deadline = s->series_deadline;
}

/* A member's view may show what it announces only at the end of its callback. */
static bool straggles(const struct world *w, const struct record *r, node_id leader, node_id id)
{
    if (id == leader || !w->nodes[id].is_awake || !membership_has(w, id))
        return false;
    const bool announces = r->kind == RECORD_FOLLOWED && r->node == id;
    const node_id followed = announces ? r->peer : world_view(w, id).leader;
    return followed != leader && world_passes_both_ways(w, leader, id);
}

/* The search goes on from the last straggler, so a large cluster is not read again for each
 * follower. Members need not know the holder of a lock. */
void start_look(struct start *s, const struct world *w, const struct record *r, node_id leader)
{
    sim_assert(leader < w->node_count);
    for (uint32_t left = w->algorithm->only_holds_lock ? 0 : w->node_count; left > 0; left--) {
        if (straggles(w, r, leader, s->straggler))
            return;
        s->straggler = (s->straggler + 1) % w->node_count;
    }
    s->is_over = true;
    s->late_until = sim_add(r->at, s->late_message_time);
}

/* Leaders that meet each other take over one by one, which may take long in a large cluster. */
bool start_takes(struct start *s, enum election_trigger trigger, const struct candidacy *opener)
{
    const sim_ns at = opener->at;
    const bool has_no_cause = trigger == TRIGGER_TIMEOUT || trigger == TRIGGER_STARTUP;
    const bool is_soon = at < s->late_until && at <= s->deadline;
    if (has_no_cause && opener->answers && is_soon)
        return true;
    const bool merges = trigger == TRIGGER_STARTUP || trigger == TRIGGER_TAKEOVER;
    if (trigger == TRIGGER_TRANSFER || at > (merges ? s->deadline : s->first_timeout_ends))
        s->is_over = true;
    if (s->is_over)
        s->late_until = 0;
    return !s->is_over;
}
