/* The node_*() functions of a rig. They record the node's messages and announcements in the
 * rig's lists, and its other requests in struct node. */
#include "tests/unit/algorithms/rig_node.h"

#include <stdlib.h>
#include <string.h>

#include "sim/engine/node_rules.h"
#include "sim/guest.h"
#include "sim/members.h"

static void *grown(void *list, size_t count, size_t *capacity, size_t size)
{
    if (count < *capacity)
        return list;
    *capacity = *capacity == 0 ? 64 : *capacity * 2;
    void *larger = realloc(list, *capacity * size);
    rig_demand(larger != NULL, "out of memory");
    return larger;
}

/* The size depends on the options, and this uses the node's own options. */
static size_t size_without_annex(const struct node *n)
{
    const struct algorithm *a = n->rig->algorithm;
    return a->durable_size_with == NULL ? a->durable_size
                                        : a->durable_size_with(n->config, n->rig->members);
}

size_t rig_durable_size(const struct node *n)
{
    return size_without_annex(n) + n->rig->algorithm->annex_size;
}

/* ---- What a node is told --------------------------------------------------------------------- */

void node_set_guest(struct node *n, struct guest *g)
{
    n->guest = g;
}

node_id node_self(const struct node *n)
{
    return n->guest != NULL ? guest_self(n->guest) : n->id;
}

unsigned node_count(const struct node *n)
{
    return n->guest != NULL ? guest_count(n->guest) : n->rig->members;
}

unsigned node_service_count(const struct node *n)
{
    return n->guest != NULL ? 0 : n->rig->total - n->rig->members;
}

bool node_is_service(const struct node *n)
{
    return n->id >= n->rig->members;
}

/* The node with the number `id` in the running algorithm. An algorithm inside another one numbers
 * only the nodes of its group. */
static struct node *node_meant(const struct node *n, node_id id)
{
    return rig_node(n->rig, n->guest != NULL ? guest_member(n->guest, id) : id);
}

int32_t node_priority(const struct node *n, node_id id)
{
    return node_meant(n, id)->priority;
}

uint32_t node_weight(const struct node *n, node_id id)
{
    return node_meant(n, id)->weight;
}

uint32_t node_region(const struct node *n, node_id id)
{
    return node_meant(n, id)->region;
}

void node_lead_group(struct node *, uint32_t)
{
}

void node_yield_group(struct node *)
{
}

uint32_t node_load(const struct node *n)
{
    return n->load;
}

/* The rig has no faults. */
bool node_may_campaign(const struct node *)
{
    return true;
}

/* The rig's graph is complete. */
unsigned node_neighbour_count(const struct node *n)
{
    return node_self(n) < node_count(n) ? node_count(n) - 1 : node_count(n);
}

node_id node_neighbour(const struct node *n, unsigned index)
{
    return index < node_self(n) ? index : index + 1;
}

unsigned node_diameter(const struct node *n)
{
    return node_count(n) > 1 ? 1 : 0;
}

/* Only whole scenarios wipe a disk. */
bool node_was_wiped(const struct node *)
{
    return false;
}

struct initial_state node_initial_state(const struct node *)
{
    return (struct initial_state){0};
}

bool node_is_healthy(const struct node *)
{
    return true;
}

sim_ns node_monotonic(const struct node *n)
{
    return sim_add(n->rig->now, n->monotonic_offset);
}

sim_ns node_wall(const struct node *n)
{
    return sim_add(n->rig->now, n->wall_offset);
}

/* SplitMix64. Any good generator works here, because no test expects certain values. */
static uint64_t draw(struct rig *b)
{
    uint64_t z = b->random_state += UINT64_C(0x9E3779B97F4A7C15);
    z = (z ^ z >> 30) * UINT64_C(0xBF58476D1CE4E5B9);
    z = (z ^ z >> 27) * UINT64_C(0x94D049BB133111EB);
    return z ^ z >> 31;
}

uint64_t node_random(struct node *n, uint64_t bound)
{
    sim_assert(bound > 0);
    if (n->rig->draw_least)
        return 0;
    uint64_t unfair = -bound % bound, value;
    do
        value = draw(n->rig);
    while (value < unfair);
    return value % bound;
}

sim_ns node_random_range(struct node *n, struct sim_range range)
{
    sim_assert(range.min <= range.max);
    return range.min + (sim_ns) node_random(n, (uint64_t) (range.max - range.min) + 1);
}

/* A test on the rig decides the order of events, as a scenario with `campaigns: manual` does. */
sim_ns node_phase(struct node *, sim_ns)
{
    return 0;
}

/* ---- Messages, the disk, timers and the workspace -------------------------------------------- */

static struct sent_message message_of(struct node *n, node_id to, unsigned kind, const void *body)
{
    const struct algorithm *a = n->rig->algorithm;
    sim_assert(to < n->rig->total);
    sim_assert(kind < a->message_count);
    struct sent_message m = {.from = n->id, .to = to, .kind = kind};
    sim_assert(a->messages[kind].size <= sizeof m.body);
    if (a->messages[kind].size > 0)
        memcpy(m.body, body, a->messages[kind].size);
    return m;
}

void rig_send_now(struct rig *b, struct sent_message m)
{
    b->sent = grown(b->sent, b->sent_count, &b->sent_capacity, sizeof *b->sent);
    b->sent[b->sent_count++] = m;
}

void node_send(struct node *n, node_id to, unsigned kind, const void *body)
{
    if (n->guest != NULL) {
        guest_send(n->guest, n, to, kind, body, false);
        return;
    }
    rig_send_now(n->rig, message_of(n, to, kind, body));
}

void node_send_after_sync(struct node *n, node_id to, unsigned kind, const void *body)
{
    if (n->guest != NULL) {
        guest_send(n->guest, n, to, kind, body, true);
        return;
    }
    if (!n->unsynced) {
        node_send(n, to, kind, body);
        return;
    }
    n->waiting = grown(n->waiting, n->waiting_count, &n->waiting_capacity, sizeof *n->waiting);
    n->waiting[n->waiting_count++] = message_of(n, to, kind, body);
}

void node_persist(struct node *n, const void *durable)
{
    if (n->guest != NULL) {
        guest_persist(n->guest, n, durable);
        return;
    }
    size_t size = size_without_annex(n), annex_size = n->rig->algorithm->annex_size;
    sim_assert(size > 0);
    memcpy(n->written, durable, size);
    if (n->annex != NULL)
        memcpy((char *) n->written + size, n->annex, annex_size);
    else
        memset((char *) n->written + size, 0, annex_size);
    n->unsynced = n->told = true;
    n->persist_count++;
    if (n->rig->sync_at_once)
        rig_sync(n->rig, n->id);
}

/* The rig has no connections. */
void node_disconnect(struct node *, node_id)
{
}

bool node_is_connecting(const struct node *, node_id)
{
    return false;
}

sim_ns node_half_open_left(const struct node *, node_id)
{
    return 0;
}

sim_ns node_sync_left(const struct node *n)
{
    return n->sync_left;
}

void rig_occupy_disk(struct rig *b, node_id id, sim_ns left)
{
    rig_node(b, id)->sync_left = left;
}

void node_set_timer(struct node *n, unsigned timer, sim_ns after)
{
    if (n->guest != NULL) {
        guest_set_timer(n->guest, n, timer, after);
        return;
    }
    sim_assert(timer < n->rig->algorithm->timer_count);
    sim_assert(after >= 0);
    n->deadlines[timer] = sim_add(node_monotonic(n), after);
}

void node_clear_timer(struct node *n, unsigned timer)
{
    if (n->guest != NULL) {
        guest_clear_timer(n->guest, n, timer);
        return;
    }
    sim_assert(timer < n->rig->algorithm->timer_count);
    n->deadlines[timer] = SIM_FOREVER;
}

static size_t workspace_size(const struct node *n)
{
    const struct algorithm *a = n->rig->algorithm;
    return a->workspace_size == NULL ? 0 : a->workspace_size(n->config, n->rig->members);
}

void *node_workspace(struct node *n)
{
    if (n->guest != NULL)
        return guest_workspace(n->guest, n);
    sim_assert(n->rig->algorithm->workspace_size != NULL);
    if (!n->has_workspace) {
        /* Use a new block each time, so that sanitizers find the use of a returned block. */
        n->workspace = rig_zeroed(workspace_size(n));
        n->has_workspace = true;
    }
    return n->workspace;
}

void node_return_workspace(struct node *n)
{
    if (n->guest != NULL) {
        guest_return_workspace(n->guest);
        return;
    }
    free(n->workspace);
    n->workspace = NULL;
    n->has_workspace = false;
}

void *node_annex(struct node *n)
{
    if (n->guest != NULL)
        return guest_annex(n->guest);
    sim_assert(n->rig->algorithm->annex_size > 0);
    if (n->annex == NULL)
        n->annex = rig_zeroed(n->rig->algorithm->annex_size);
    return n->annex;
}

void node_return_annex(struct node *n)
{
    if (n->guest != NULL) {
        guest_return_annex(n->guest);
        return;
    }
    free(n->annex);
    n->annex = NULL;
}

void rig_restore_annex(struct node *n)
{
    sim_assert(n->annex == NULL);
    if (n->has_durable && n->rig->algorithm->annex_size > 0)
        memcpy(node_annex(n), (char *) n->durable + size_without_annex(n),
               n->rig->algorithm->annex_size);
}

void rig_forget_process(struct node *n)
{
    if (n->up && n->rig->algorithm->on_end != NULL)
        n->rig->algorithm->on_end(n->state);
    node_return_workspace(n);
    node_return_annex(n);
}

/* All algorithms on a rig are Conclave's own, so a broken rule is a bug. */
bool node_rule_broken(const struct node *, enum node_rule, const char *function, const char *file,
                      int line)
{
    sim_assert_failed("a rule of sim/engine/node_rules.h is broken", function, file, line);
}

/* ---- What a node announces ------------------------------------------------------------------- */

static void announce(struct node *n, enum announcement_kind kind, uint64_t term, node_id peer,
                     int reason)
{
    struct rig *b = n->rig;
    b->announced
        = grown(b->announced, b->announced_count, &b->announced_capacity, sizeof *b->announced);
    b->announced[b->announced_count++] = (struct announcement){n->id, kind, term, peer, reason};
    if (kind != ANNOUNCED_VOTE)
        n->follows_announced = kind == ANNOUNCED_FOLLOW;
    n->told = true;
}

void node_view_changed(struct node *n)
{
    n->told = true;
}

void node_pre_campaign(struct node *n, uint64_t term)
{
    if (n->guest != NULL)
        return;
    announce(n, ANNOUNCED_PRE_CAMPAIGN, term, NODE_NONE, 0);
}

void node_campaign(struct node *n, uint64_t term, enum campaign_reason why)
{
    if (n->guest != NULL)
        return;
    announce(n, ANNOUNCED_CAMPAIGN, term, NODE_NONE, (int) why);
}

void node_vote(struct node *n, uint64_t term, node_id candidate)
{
    if (n->guest != NULL)
        return;
    sim_assert(candidate < n->rig->total);
    announce(n, ANNOUNCED_VOTE, term, candidate, 0);
}

void node_lead(struct node *n, uint64_t term)
{
    if (n->guest != NULL) {
        guest_lead(n->guest);
        return;
    }
    n->leads = true;
    announce(n, ANNOUNCED_LEAD, term, NODE_NONE, 0);
}

void node_follow(struct node *n, uint64_t term, node_id leader)
{
    if (n->guest != NULL)
        return;
    sim_assert(leader == NODE_NONE || leader < n->rig->total);
    n->follow_term = term;
    n->follow_leader = leader;
    announce(n, ANNOUNCED_FOLLOW, term, leader, 0);
}

void node_step_down(struct node *n, uint64_t term, enum step_down_reason why)
{
    if (n->guest != NULL) {
        guest_step_down(n->guest);
        return;
    }
    sim_assert(n->leads);
    n->leads = false;
    announce(n, ANNOUNCED_STEP_DOWN, term, NODE_NONE, (int) why);
}

void node_operation_done(struct node *n, uint64_t operation, bool committed)
{
    sim_assert(n->guest == NULL);
    struct rig *b = n->rig;
    b->finished = grown(b->finished, b->finished_count, &b->finished_capacity, sizeof *b->finished);
    b->finished[b->finished_count++] = (struct finished_operation){n->id, operation, committed};
}

void node_operation_logged(struct node *n, uint64_t operation, uint64_t index, uint64_t term)
{
    sim_assert(n->guest == NULL);
    sim_assert(index > 0 && term > 0);
    struct rig *b = n->rig;
    b->logged = grown(b->logged, b->logged_count, &b->logged_capacity, sizeof *b->logged);
    b->logged[b->logged_count++] = (struct logged_operation){n->id, operation, index};
}

/* Ends the node's operations with an index in [first, last]. */
static void decide(struct node *n, uint64_t first, uint64_t last, bool committed)
{
    struct rig *b = n->rig;
    size_t kept = 0;
    for (size_t i = 0; i < b->logged_count; i++) {
        struct logged_operation o = b->logged[i];
        if (o.node == n->id && o.index >= first && o.index <= last)
            node_operation_done(n, o.operation, committed);
        else
            b->logged[kept++] = o;
    }
    b->logged_count = kept;
}

void node_log_committed(struct node *n, uint64_t index)
{
    decide(n, 0, index, true);
}

void node_log_lost(struct node *n, uint64_t index)
{
    decide(n, index + 1, UINT64_MAX, false);
}

/* Nothing hangs on the test bench. */
void node_note_exit(struct node *)
{
}

void node_exit(struct node *n)
{
    if (n->guest != NULL) {
        guest_exit(n->guest);
        return;
    }
    n->exiting = true;
}

/* ---- The members of a rig are fixed -------------------------------------------------------- */

struct member_set node_first_members(const struct node *n)
{
    return (struct member_set){.voters = member_bit(node_count(n)) - 1};
}

void node_members_known(struct node *n, struct member_set set)
{
    rig_demand(member_set_equals(set, node_first_members(n)), "the members have changed");
}

void node_members_committed(struct node *n, uint64_t, uint64_t, struct member_set set)
{
    node_members_known(n, set);
}

bool node_catches_up(struct node *)
{
    return false;
}
