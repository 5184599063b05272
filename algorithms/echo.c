/* Echo with extinction (Chang 1982, as in Tel's textbook). Each initiator floods a wave. A node
 * echoes a wave to its parent when all neighbours have sent it, and a higher wave replaces a lower
 * one. The initiator whose wave comes back from all neighbours leads, and floods the news.
 *
 * Differs from the textbook: a node does not send the news back to the neighbour that told it, and
 * it ignores duplicates. */
#include <string.h>

#include "algorithms/shared/facts.h"
#include "algorithms/shared/needs.h"
#include "sim/words.h"

enum { WAVE, ELECTED };
enum { NO_TERM }; /* there is only one election */

struct wave {
    node_id initiator;
};

struct echo {
    node_id id;
    node_id wave;   /* the initiator of the highest wave that this node has joined; or NODE_NONE */
    node_id parent; /* the neighbour that first sent that wave; NODE_NONE in its initiator */
    node_id leader; /* or NODE_NONE */
    uint32_t missing; /* neighbours that have not sent that wave yet */
    uint8_t heard[];  /* those that have: a bit for each node */
};

static size_t heard_size(unsigned nodes)
{
    return (nodes + 7) / 8;
}

static bool outranks(const struct node *self, node_id one, node_id other)
{
    const int32_t mine = node_priority(self, one), theirs = node_priority(self, other);
    return mine != theirs ? mine > theirs : one > other;
}

static void flood(struct node *self, unsigned kind, node_id initiator, node_id except)
{
    for (unsigned i = 0; i < node_neighbour_count(self); i++) {
        const node_id neighbour = node_neighbour(self, i);
        if (neighbour != except)
            node_send(self, neighbour, kind, &(struct wave){initiator});
    }
}

/* ---- Waves ----------------------------------------------------------------------------------- */

static void join(struct echo *e, struct node *self, node_id wave, node_id parent)
{
    if (e->wave == e->id) /* its own wave dies out */
        node_follow(self, NO_TERM, NODE_NONE);
    e->wave = wave;
    e->parent = parent;
    e->missing = node_neighbour_count(self);
    memset(e->heard, 0, heard_size(node_count(self)));
    flood(self, WAVE, wave, parent);
}

static void complete(struct echo *e, struct node *self)
{
    sim_assert(e->missing == 0);
    if (e->parent != NODE_NONE) {
        node_send(self, e->parent, WAVE, &(struct wave){e->wave});
        return;
    }
    sim_assert(e->wave == e->id);
    e->leader = e->id;
    node_lead(self, NO_TERM);
    flood(self, ELECTED, e->id, NODE_NONE);
}

static void on_wave(struct echo *e, struct node *self, node_id from, node_id initiator)
{
    const bool is_higher = e->wave == NODE_NONE || outranks(self, initiator, e->wave);
    /* Otherwise a node could join a wave that it began before a crash. */
    if (is_higher && initiator != e->id)
        join(e, self, initiator, from);

    const uint8_t bit = (uint8_t) (1u << from % 8);
    if (initiator != e->wave || (e->heard[from / 8] & bit) != 0)
        return;
    e->heard[from / 8] |= bit;
    e->missing--;
    if (e->missing == 0)
        complete(e, self);
}

static void on_elected(struct echo *e, struct node *self, node_id from, node_id winner)
{
    if (winner == e->id) /* it has won before a crash */
        return;
    e->leader = winner;
    node_follow(self, NO_TERM, winner);
    flood(self, ELECTED, winner, from);
}

/* A node that has joined a wave begins none, because that wave may have won already. */
static void initiate(struct echo *e, struct node *self)
{
    if (e->wave != NODE_NONE || e->leader != NODE_NONE)
        return;
    node_campaign(self, NO_TERM, CAMPAIGN_TIMEOUT);
    join(e, self, e->id, NODE_NONE);
    if (e->missing == 0)
        complete(e, self);
}

/* ---- Callbacks ------------------------------------------------------------------------------- */

static size_t state_size(const void *, unsigned nodes)
{
    return sizeof(struct echo) + heard_size(nodes);
}

static void on_start(void *state, struct node *self, const void *, const void *)
{
    struct echo *e = state;
    e->id = node_self(self);
    e->wave = e->parent = e->leader = NODE_NONE;
    if (node_may_campaign(self))
        initiate(e, self);
}

static void on_message(void *state, struct node *self, const struct message *message)
{
    struct echo *e = state;
    const struct wave *m = message->body;
    if (e->leader != NODE_NONE)
        return;
    if (message->kind == WAVE)
        on_wave(e, self, message->from, m->initiator);
    else
        on_elected(e, self, message->from, m->initiator);
}

static void on_timer(void *, struct node *, unsigned)
{
    sim_unreachable();
}

static void on_campaign(void *state, struct node *self)
{
    initiate(state, self);
}

static struct node_view view(const void *state)
{
    const struct echo *e = state;
    struct node_view v = {.role = ROLE_FOLLOWER, .leader = e->leader, .voted_for = NODE_NONE};
    if (e->leader == e->id)
        v.role = ROLE_LEADER;
    else if (e->leader == NODE_NONE && e->wave == e->id)
        v.role = ROLE_CANDIDATE;
    return v;
}

static const struct field wave_fields[] = {MESSAGE_FIELD(struct wave, initiator, FIELD_NODE)};

static const struct message_kind messages[] = {
    [WAVE] = MESSAGE("Wave", struct wave, wave_fields, true),
    [ELECTED] = MESSAGE("Elected", struct wave, wave_fields, true),
};

static const char *obstacle(const void *state, const struct node *)
{
    const struct echo *e = state;
    if (e->leader != NODE_NONE)
        return "the algorithm holds only one election";
    return e->wave != NODE_NONE ? "a wave needs the echo of every node, and is sent only once"
                                : NULL;
}

static const struct algorithm_words words = {.without_terms = true, .obstacle = obstacle};

/* ---- Facts ----------------------------------------------------------------------------------- */

#define NO_TIMEOUTS "it has no timeouts, and detects no failure"
#define NO_VOTES "there are no votes: a wave wins when all nodes have echoed it"
#define ONE_ELECTION "it holds only one election"

static const struct technique_note technique_notes[] = {
    {"fixed_timeouts", TECHNIQUE_UNFIT, NO_TIMEOUTS},
    {"randomized_timeouts", TECHNIQUE_UNFIT, NO_TIMEOUTS},
    {"phi_accrual", TECHNIQUE_UNFIT, NO_TIMEOUTS},
    {"dynatune", TECHNIQUE_UNFIT, NO_TIMEOUTS},
    {"quorum", TECHNIQUE_UNFIT, NO_VOTES},
    {"pre_vote", TECHNIQUE_UNFIT, NO_VOTES},
    {"leadership_transfer", TECHNIQUE_UNFIT, ONE_ELECTION},
    {"handoff", TECHNIQUE_UNFIT, ONE_ELECTION},
    {"leader_lease", TECHNIQUE_UNFIT, ONE_ELECTION},
    {"circuit_breaker", TECHNIQUE_UNFIT, ONE_ELECTION},
    {"priorities", TECHNIQUE_BUILT_IN, "the initiator with the highest priority leads"},
    {"load_aware", TECHNIQUE_UNFIT, ONE_ELECTION},
    {0},
};

static const struct algorithm_facts facts = {
    .techniques = technique_notes,
    .holds_one_election = true,
    .floods_for_each_initiator = true,
    .yields_name = true,
};

const struct algorithm echo_algorithm = {
    .name = "echo",
    .title = "Echo with extinction",
    .about = "Each initiator floods a wave through the graph of `network.topology`, and a higher "
             "wave replaces a lower one. The highest initiator leads when its wave has come back. "
             "With n nodes and m edges, one initiator needs 4m - n + 1 messages, the announcement "
             "included. All nodes initiate, unless `campaigns: manual` lets the fault `campaign` "
             "choose. It holds only one election: there are no heartbeats and no failover.",
    .origin = "Chang 1982",
    .source = "Chang, Echo algorithms: depth parallel operations on general graphs, IEEE TSE "
              "8(4), 1982; Tel, Introduction to Distributed Algorithms",
    .tolerates = "delays, duplicates and pauses; no crash and no loss; it holds only one election",

    .messages = messages,
    .message_count = sizeof messages / sizeof *messages,
    .words = &words,

    .state_size = state_size,
    .on_start = on_start,
    .on_message = on_message,
    .on_timer = on_timer,
    .on_campaign = on_campaign,
    .view = view,
    .needs = needs_nobody,
    .obeys = OBEYS_TOPOLOGY | OBEYS_CAMPAIGN | OBEYS_MANUAL_CAMPAIGNS,
    .view_lacks = VIEW_TERM | VIEW_VOTE | VIEW_LOG | VIEW_COMMIT,
    .facts = &facts,
};
