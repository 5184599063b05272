/* Runs the nodes of a rig: their processes and disks, events, and the network. */
#include "tests/unit/algorithms/rig_node.h"

#include <stdlib.h>
#include <string.h>

/* No test needs so many events, so this number means an endless loop. */
#define SETTLE_MAX 1000000u

/* ---- Callbacks ------------------------------------------------------------------------------- */

static void receive(struct node *n, struct sent_message *m)
{
    /* The list of messages may move while the callback sends, so copy the body first. */
    struct sent_message copy = *m;
    m->delivered = true;
    struct message message = {.from = copy.from, .kind = copy.kind, .body = copy.body};
    n->rig->algorithm->on_message(n->state, n, &message);
}

static bool is_same(const struct node_view *a, const struct node_view *b)
{
    return (a->role == ROLE_LEADER) == (b->role == ROLE_LEADER) && a->leader == b->leader
           && a->term == b->term && a->last_index == b->last_index && a->last_term == b->last_term
           && a->commit_index == b->commit_index && a->commit_term == b->commit_term
           && a->lease_until == b->lease_until;
}

static void check_announcements(struct node *n)
{
    struct node_view view = n->rig->algorithm->view(n->state);
    sim_assert(n->told || !n->rig->algorithm->tells_of_changes || is_same(&view, &n->shown));
    n->shown = view;
    n->told = false;
    sim_assert((view.role == ROLE_LEADER) == n->leads);
    if (n->follows_announced) {
        sim_assert(view.leader == n->follow_leader);
        sim_assert(view.term == n->follow_term);
    }
}

static bool waits_for_its_sender(const struct sent_message *m)
{
    return m->from == m->to && !m->delivered;
}

/* After each callback: delivers messages to the node itself, ends the process if the algorithm
 * asked for that, and compares the announcements with view(). */
static void finish_callback(struct node *n)
{
    struct rig *b = n->rig;
    while (b->own_first < b->sent_count && !waits_for_its_sender(&b->sent[b->own_first]))
        b->own_first++;
    for (size_t i = b->own_first; i < b->sent_count && !n->exiting; i++)
        if (b->sent[i].from == n->id && waits_for_its_sender(&b->sent[i]))
            receive(n, &b->sent[i]);
    check_announcements(n);
    n->follows_announced = false;
    if (n->exiting)
        rig_crash(b, n->id);
}

static struct node *running(struct rig *b, node_id id)
{
    struct node *n = rig_node(b, id);
    rig_demand(n->up, "the node is down");
    return n;
}

/* ---- Processes and their disks --------------------------------------------------------------- */

void rig_start(struct rig *b, node_id node)
{
    struct node *n = rig_node(b, node);
    const struct algorithm *a = b->algorithm;
    rig_demand(!n->up, "the node is up already");
    if (a->check != NULL) {
        const char *option = NULL, *wrong = a->check(n->config, b->members, &option);
        rig_demand(wrong == NULL, wrong);
    }
    free(n->state);
    n->state = rig_zeroed(a->state_size(n->config, b->members));
    n->up = true;
    n->exiting = n->leads = false;
    n->told = true;
    memcpy(n->written, n->durable, rig_durable_size(n));
    rig_restore_annex(n);
    a->on_start(n->state, n, n->config, n->has_durable ? n->durable : NULL);
    finish_callback(n);
}

void rig_start_all(struct rig *b)
{
    for (node_id id = 0; id < b->total; id++)
        rig_start(b, id);
}

/* The operations of a process that ended get no answer. */
static void forget_operations(struct rig *b, node_id node)
{
    size_t kept = 0;
    for (size_t i = 0; i < b->logged_count; i++)
        if (b->logged[i].node != node)
            b->logged[kept++] = b->logged[i];
    b->logged_count = kept;
}

void rig_crash(struct rig *b, node_id node)
{
    struct node *n = running(b, node);
    rig_forget_process(n);
    n->up = n->leads = n->exiting = n->unsynced = false;
    n->waiting_count = 0;
    for (unsigned t = 0; t < RIG_TIMERS_MAX; t++)
        n->deadlines[t] = SIM_FOREVER;
    forget_operations(b, node);
}

void rig_restart(struct rig *b, node_id node)
{
    if (rig_node(b, node)->up)
        rig_crash(b, node);
    rig_start(b, node);
}

void rig_wipe(struct rig *b, node_id node)
{
    rig_demand(!rig_node(b, node)->up, "only a node that is down can be wiped");
    rig_node(b, node)->has_durable = false;
}

bool rig_is_up(const struct rig *b, node_id node)
{
    return rig_node(b, node)->up;
}

void rig_sync(struct rig *b, node_id node)
{
    struct node *n = running(b, node);
    if (n->unsynced) {
        memcpy(n->durable, n->written, rig_durable_size(n));
        n->has_durable = true;
        n->unsynced = false;
    }
    for (size_t i = 0; i < n->waiting_count; i++)
        rig_send_now(b, n->waiting[i]);
    n->waiting_count = 0;
}

unsigned rig_persist_count(const struct rig *b, node_id node)
{
    return rig_node(b, node)->persist_count;
}

const void *rig_durable(const struct rig *b, node_id node)
{
    const struct node *n = rig_node(b, node);
    return n->has_durable ? n->durable : NULL;
}

/* ---- Stimuli --------------------------------------------------------------------------------- */

void rig_receive_body(struct rig *b, node_id to, node_id from, unsigned kind, const void *body)
{
    struct node *n = running(b, to);
    rig_demand(kind < b->algorithm->message_count, "no such message");
    struct message message = {.from = from, .kind = kind, .body = body};
    b->algorithm->on_message(n->state, n, &message);
    finish_callback(n);
}

void rig_fire(struct rig *b, node_id node, unsigned timer)
{
    struct node *n = running(b, node);
    rig_demand(timer < b->algorithm->timer_count && n->deadlines[timer] != SIM_FOREVER,
               "the timer is not armed");
    sim_ns at = n->deadlines[timer] - n->monotonic_offset;
    if (at > b->now)
        b->now = at;
    n->deadlines[timer] = SIM_FOREVER;
    b->algorithm->on_timer(n->state, n, timer);
    finish_callback(n);
}

void rig_admin(struct rig *b, node_id node, enum admin_command command, node_id target)
{
    struct node *n = running(b, node);
    if (b->algorithm->on_admin != NULL)
        b->algorithm->on_admin(n->state, n, command, target);
    else if (command == ADMIN_STOP)
        n->exiting = true;
    finish_callback(n);
}

void rig_disconnect(struct rig *b, node_id node, node_id peer)
{
    struct node *n = running(b, node);
    rig_demand(b->algorithm->on_disconnect != NULL, "the algorithm does not care");
    b->algorithm->on_disconnect(n->state, n, peer);
    finish_callback(n);
}

void rig_operation(struct rig *b, node_id node, uint64_t operation)
{
    struct node *n = running(b, node);
    rig_demand(b->algorithm->on_operation != NULL, "the algorithm takes no operations");
    b->algorithm->on_operation(n->state, n, operation);
    finish_callback(n);
}

void rig_advance(struct rig *b, sim_ns by)
{
    b->now = sim_add(b->now, by);
}

void rig_shift_monotonic(struct rig *b, node_id node, sim_ns by)
{
    rig_node(b, node)->monotonic_offset += by;
}

void rig_shift_wall(struct rig *b, node_id node, sim_ns by)
{
    rig_node(b, node)->wall_offset += by;
}

/* ---- The lockstep network -------------------------------------------------------------------- */

void rig_cut(struct rig *b, node_id a, node_id c)
{
    b->cut[a][c] = b->cut[c][a] = true;
}

void rig_heal(struct rig *b, node_id a, node_id c)
{
    b->cut[a][c] = b->cut[c][a] = false;
}

void rig_isolate(struct rig *b, node_id node)
{
    for (node_id id = 0; id < b->total; id++)
        if (id != node)
            rig_cut(b, node, id);
}

void rig_heal_all(struct rig *b)
{
    memset(b->cut, 0, sizeof b->cut);
}

uint64_t rig_draw(uint64_t *state, uint64_t bound)
{
    *state = *state * 6364136223846793005u + 1442695040888963407u;
    return (*state >> 33) % bound;
}

void rig_disturb(struct rig *b, uint64_t *draws)
{
    node_id one = (node_id) rig_draw(draws, b->total);
    node_id other = (node_id) rig_draw(draws, b->total);
    switch (rig_draw(draws, 5)) {
    case 0:
        rig_cut(b, one, other);
        break;
    case 1:
        rig_isolate(b, one);
        break;
    case 2:
        rig_restart(b, one);
        break;
    default:
        rig_heal_all(b);
        break;
    }
}

static void settle_from(struct rig *b, size_t first)
{
    for (size_t i = first; i < b->sent_count; i++) {
        rig_demand(i < SETTLE_MAX, "messages without end");
        struct sent_message *m = &b->sent[i];
        if (m->delivered)
            continue;
        struct node *to = rig_node(b, m->to);
        if (!to->up || b->cut[m->from][m->to]) {
            m->delivered = true;
            continue;
        }
        receive(to, m);
        finish_callback(to);
    }
}

void rig_settle(struct rig *b)
{
    settle_from(b, 0);
}

/* The next armed timer with a deadline up to `until`, or NULL. */
static struct node *next_timer(struct rig *b, sim_ns until, unsigned *timer)
{
    struct node *next = NULL;
    for (node_id id = 0; id < b->total; id++) {
        struct node *n = &b->nodes[id];
        for (unsigned t = 0; t < b->algorithm->timer_count; t++) {
            if (n->deadlines[t] == SIM_FOREVER || n->deadlines[t] - n->monotonic_offset > until)
                continue;
            /* now look only for earlier deadlines */
            until = n->deadlines[t] - n->monotonic_offset - 1;
            next = n;
            *timer = t;
        }
    }
    return next;
}

void rig_run(struct rig *b, sim_ns by)
{
    sim_ns end = sim_add(b->now, by);
    unsigned timer = 0;
    rig_settle(b);
    for (struct node *n; (n = next_timer(b, end, &timer)) != NULL;) {
        size_t first = b->sent_count;
        rig_fire(b, n->id, timer);
        settle_from(b, first);
    }
    b->now = end;
}
