#include "algorithms/ring/circle.h"

static node_id next_after(const struct node *self, node_id id)
{
    sim_assert(id < node_count(self));
    return (id + 1) % node_count(self);
}

node_id circle_successor(const struct node *self)
{
    return next_after(self, node_self(self));
}

static void end_lap(struct circle *c, struct node *self, unsigned kind)
{
    sim_assert(kind < LAP_KINDS);
    sim_assert(c->laps[kind].active);
    c->laps[kind].active = false;
    node_clear_timer(self, kind);
}

/* How much longer `to` may stay silent before it is skipped, also if new messages are sent to it
 * meanwhile. */
static sim_ns time_left(const struct circle *c, const struct node *self, const struct lap *lap)
{
    sim_ns wait = sim_times(c->answer_timeout, c->attempts);
    sim_ns waited = node_monotonic(self) - lap->silent_since;
    sim_assert(waited >= 0);
    return waited < wait ? wait - waited : 0;
}

static bool try_hop(struct circle *c, struct node *self, unsigned kind)
{
    struct lap *lap = &c->laps[kind];
    sim_assert(lap->active);
    if (lap->to == node_self(self)) {
        end_lap(c, self, kind);
        return false;
    }
    lap->attempts++;
    node_send(self, lap->to, kind, &lap->message);
    node_set_timer(self, kind, c->answer_timeout);
    return true;
}

bool circle_hand_on(struct circle *c, struct node *self, unsigned kind, struct ring_message message)
{
    sim_assert(kind < LAP_KINDS);
    struct lap *lap = &c->laps[kind];
    bool asked = lap->active;
    message.number = ++c->number;
    sim_assert(c->attempts > 0);
    *lap = (struct lap){.message = message,
                        .to = asked ? lap->to : circle_successor(self),
                        .silent_since = asked ? lap->silent_since : node_monotonic(self),
                        .active = true};
    if (!try_hop(c, self, kind))
        return false;
    sim_ns left = time_left(c, self, lap);
    if (left < c->answer_timeout)
        node_set_timer(self, kind, left);
    return true;
}

bool circle_on_timer(struct circle *c, struct node *self, unsigned kind)
{
    sim_assert(kind < LAP_KINDS);
    struct lap *lap = &c->laps[kind];
    sim_assert(lap->active);
    if (lap->attempts >= c->attempts || time_left(c, self, lap) == 0) {
        /* "If the successor is down, the sender skips over" it (Tanenbaum and Van Steen). */
        lap->to = next_after(self, lap->to);
        lap->attempts = 0;
        lap->silent_since = node_monotonic(self);
        lap->message.number = ++c->number;
        sim_assert(lap->to < node_count(self));
    }
    return try_hop(c, self, kind);
}

void circle_on_acknowledge(struct circle *c, struct node *self, node_id from,
                           const struct ring_acknowledge *m)
{
    sim_assert(from != node_self(self));
    for (unsigned kind = 0; kind < LAP_KINDS; kind++) {
        struct lap *lap = &c->laps[kind];
        if (lap->active && lap->message.number == m->number)
            end_lap(c, self, kind);
        else if (lap->active && lap->to == from)
            lap->silent_since = node_monotonic(self);
    }
}
