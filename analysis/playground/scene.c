#include "analysis/playground/scene.h"

#include <math.h>
#include <stdlib.h>

#include "analysis/base/array.h"
#include "analysis/base/memory.h"
#include "sim/assert.h"
#include "sim/cluster/membership.h"
#include "sim/cluster/needs.h"
#include "sim/scenario.h"

#define KEEP(s, what, ...) ARRAY_APPEND(NULL, (s)->what##s, (s)->what##_count, __VA_ARGS__)

static enum scene_obstacle obstacle_of(const struct world *w, node_id leader)
{
    static const enum scene_obstacle of_work[] = {[WORK_WARM_UP] = SCENE_WARM_UP,
                                                  [WORK_HANG] = SCENE_HANG,
                                                  [WORK_WIND_DOWN] = SCENE_WIND_DOWN};
    const struct scenario *s = world_scenario(w);
    const enum scene_obstacle work = of_work[world_work(w, leader)];
    if (work != SCENE_USABLE)
        return work;
    if (!world_serves(w, leader) || world_is_usable(w, leader))
        return SCENE_USABLE;
    if (!world_is_healthy(w, leader))
        return SCENE_UNHEALTHY;
    switch (needs_of(s).what) {
    case NEEDS_MAJORITY:
        return SCENE_NO_MAJORITY;
    case NEEDS_COUNT:
    case NEEDS_WEIGHT:
    case NEEDS_GROUPS:
        return SCENE_NO_QUORUM;
    case NEEDS_STORE:
        return SCENE_NO_STORE;
    case NEEDS_NOBODY:
        return SCENE_PARTITIONED;
    }
    sim_unreachable();
}

/* The timer that fires next is what a follower waits for. */
static struct scene_state state_of(const struct world *w, node_id node, sim_ns at)
{
    const struct node_view view = world_view(w, node);
    struct scene_state state = {.at = (double) at,
                                .node = node,
                                .leader = view.leader,
                                .term = (uint32_t) view.term,
                                .role = (uint8_t) view.role,
                                .is_running = world_is_running(w, node),
                                .is_paused = world_is_paused(w, node),
                                .timer = SCENE_NO_TIMER};
    state.serves = node < world_scenario(w)->nodes && world_serves(w, node);
    if (node < world_scenario(w)->nodes)
        state.obstacle = obstacle_of(w, node);
    if (view.lease_until != 0 && state.is_running)
        state.lease_until = (double) world_true_time(w, node, view.lease_until);
    sim_ns soonest = SIM_FOREVER;
    for (uint32_t t = 0; t < world_scenario(w)->algorithm->timer_count; t++) {
        sim_ns due = world_timer_due(w, node, t);
        if (due < soonest) {
            soonest = due;
            state.timer = (uint8_t) t;
        }
    }
    if (state.timer != SCENE_NO_TIMER) {
        state.armed = (double) at;
        state.due = (double) soonest;
    }
    return state;
}

static bool same_state(const struct scene_state *a, const struct scene_state *b)
{
    return a->due == b->due && a->leader == b->leader && a->term == b->term && a->role == b->role
           && a->is_running == b->is_running && a->is_paused == b->is_paused && a->timer == b->timer
           && a->lease_until == b->lease_until && a->obstacle == b->obstacle
           && a->serves == b->serves && a->standing == b->standing;
}

static enum scene_standing standing_of(const struct world *w, node_id node, uint16_t before)
{
    if (!world_scenario(w)->members_change)
        return SCENE_FIXED;
    if (membership_has(w, node))
        return membership_votes(w, node) ? SCENE_VOTER : SCENE_LEARNER;
    return before == SCENE_FIXED || before == SCENE_SPARE ? SCENE_SPARE : SCENE_REMOVED;
}

static void look_at_node(struct scene *s, const struct world *w, node_id node, sim_ns at)
{
    if (node >= s->total)
        return;
    struct scene_state now = state_of(w, node, at), *before = &s->present[node];
    now.standing = (uint16_t) standing_of(w, node, before->standing);
    if (same_state(before, &now))
        return;
    if (before->due == now.due && before->timer == now.timer)
        now.armed = before->armed;
    s->reach_changed |= before->is_running != now.is_running || before->is_paused != now.is_paused;
    *before = now;
    KEEP(s, state, now);
}

static void look_at_links(struct scene *s, const struct world *w, sim_ns at)
{
    for (uint32_t i = 0; s->joined != NULL && i < s->total * s->total; i++) {
        struct scene_link *before = &s->joined[i];
        const struct scene_link now = {.at = (double) at,
                                       .from = i / s->total,
                                       .to = i % s->total,
                                       .is_cut = !world_connected(w, i / s->total, i % s->total),
                                       .is_held = world_holds(w, i / s->total, i % s->total)};
        if (now.is_cut == before->is_cut && now.is_held == before->is_held)
            continue;
        *before = now;
        KEEP(s, link, now);
    }
}

/* A record comes before its effects. So the next record shows the state after them. */
static void look_back(struct scene *s, const struct world *w)
{
    look_at_node(s, w, s->last_node, s->last_at);
    if (s->links_changed)
        look_at_links(s, w, s->last_at);
    for (node_id node = 0; (s->links_changed || s->reach_changed) && node < s->total; node++)
        if (s->present[node].serves || s->present[node].obstacle != SCENE_USABLE)
            look_at_node(s, w, node, s->last_at);
    s->links_changed = s->reach_changed = false;
}

/* Notes when a message arrives or gets lost. Of a duplicated message, the first copy counts. */
static void end_flight(struct scene *s, const struct record *r)
{
    uint32_t number = r->cause < s->sending_count ? s->sendings[r->cause] : SCENE_NO_FLIGHT;
    if (number == SCENE_NO_FLIGHT || s->flights[number].end != INFINITY)
        return;
    s->flights[number].end = (double) r->at;
    s->flights[number].is_lost = r->kind == RECORD_LOST;
}

static void keep_record(struct scene *s, const struct record *r)
{
    double at = (double) r->at;
    uint32_t sending = SCENE_NO_FLIGHT;
    if (r->kind == RECORD_SENT && r->node != r->peer) {
        sending = s->flight_count;
        KEEP(s, flight, (struct scene_flight){at, INFINITY, r->node, r->peer, r->detail, 0});
    } else if (r->kind == RECORD_VOTED) {
        node_id candidate = r->peer == NODE_NONE ? r->node : r->peer;
        KEEP(s, vote, (struct scene_vote){at, r->node, candidate, (uint32_t) r->term, 0});
    } else if (r->kind == RECORD_OPERATION) {
        const bool accepted = r->detail == OPERATION_ACCEPTED;
        if (accepted || r->detail == OPERATION_REJECTED)
            KEEP(s, write, (struct scene_write){at, r->node, accepted, r->flags != 0});
    } else if (r->kind == RECORD_DELIVERED || r->kind == RECORD_LOST) {
        end_flight(s, r);
    }
    KEEP(s, time, at);
    KEEP(s, sending, sending);
}

static void on_record(void *context, const struct world *w, const struct record *r)
{
    struct scene *s = context;
    s->is_full = s->is_full || s->time_count == SCENE_TIMES_MAX;
    if (s->is_full)
        return;
    look_back(s, w);
    s->complete_until = s->last_at = r->at;
    s->last_node = r->node;
    s->links_changed = r->kind == RECORD_CONNECTIVITY || r->kind == RECORD_FAULT_BEGAN
                       || r->kind == RECORD_FAULT_ENDED || r->kind == RECORD_SETTLED;
    s->reach_changed = r->kind == RECORD_MEMBER;
    for (node_id id = 0; r->number == 0 && id < world_scenario(w)->spares; id++)
        look_at_node(s, w, scenario_first_members(world_scenario(w)) + id, r->at);
    keep_record(s, r);
}

static void on_end(void *context, const struct world *w, sim_ns at)
{
    struct scene *s = context;
    if (s->is_full)
        return;
    look_back(s, w);
    s->complete_until = at;
}

void scene_init(struct scene *s, uint32_t total)
{
    s->total = total;
    s->last_node = NODE_NONE;
    s->present = memory_array(total, sizeof *s->present);
    if (total <= SCENE_LINK_NODES_MAX)
        s->joined = memory_array((size_t) total * total, sizeof *s->joined);
    for (uint32_t i = 0; i < total; i++)
        s->present[i] = (struct scene_state){.leader = NODE_NONE, .timer = SCENE_NO_TIMER};
}

void scene_clear(struct scene *s)
{
    free(s->times);
    free(s->sendings);
    free(s->flights);
    free(s->votes);
    free(s->writes);
    free(s->states);
    free(s->links);
    free(s->present);
    free(s->joined);
    *s = (struct scene){0};
}

struct observer scene_observer(struct scene *s)
{
    return (struct observer){
        .context = s, .interest = INTEREST_ALL, .on_record = on_record, .on_end = on_end};
}
