/* Raft's election without a log. The option `mistake` plants one of five usual mistakes. */
#include "sim/plugin.h"

enum mistake { NONE, COUNTS_TWICE, COUNTS_OLD, CLEARS_VOTE, NEVER_WRITES, ANSWERS_EARLY };
static const char *const mistakes[]
    = {"none", "counts_twice", "counts_old", "clears_vote", "never_writes", "answers_early", NULL};

struct options {
    struct sim_range timeout;
    uint32_t mistake;
};
static const struct field option_fields[] = {
    FIELD(struct options, timeout, FIELD_RANGE, "150ms..300ms", "the election timeout", NULL),
    FIELD_WORDS(struct options, mistake, FIELD_CHOICE, "none", mistakes, "the planted mistake",
                NULL),
};

struct body {
    uint64_t term;
};
static const struct field body_fields[] = {MESSAGE_FIELD(struct body, term, FIELD_TERM)};

enum { REQUEST, VOTE, HEARTBEAT };
static const struct message_kind messages[] = {
    [REQUEST] = MESSAGE("RequestVote", struct body, body_fields, true),
    [VOTE] = MESSAGE("Vote", struct body, body_fields, true),
    [HEARTBEAT] = MESSAGE("Heartbeat", struct body, body_fields, false),
};

enum { ELECTION, BEAT };
static const char *const timers[] = {[ELECTION] = "election", [BEAT] = "heartbeat"};

struct durable {
    uint64_t term;
    node_id voted_for;
};

struct state {
    const struct options *options;
    struct durable durable;
    enum role role;
    node_id leader;
    unsigned votes;
    uint64_t counted_in[]; /* by node: the last term in which its vote was counted */
};

static bool makes(const struct state *s, enum mistake mistake)
{
    return s->options->mistake == mistake;
}

static void wait_for_leader(const struct state *s, struct node *self)
{
    node_set_timer(self, ELECTION, node_random_range(self, s->options->timeout));
}

static void send_to_all(const struct state *s, struct node *self, unsigned kind)
{
    for (node_id to = 0; to < node_count(self); to++)
        if (to != node_self(self))
            node_send_after_sync(self, to, kind, &(struct body){s->durable.term});
}

static void follow(struct state *s, struct node *self, uint64_t term, node_id leader)
{
    if (s->role == ROLE_LEADER)
        node_step_down(self, s->durable.term, STEP_DOWN_HIGHER_TERM);
    if (term > s->durable.term || (makes(s, CLEARS_VOTE) && s->role != ROLE_FOLLOWER)) {
        s->durable = (struct durable){term, NODE_NONE};
        node_persist(self, &s->durable);
    }
    s->role = ROLE_FOLLOWER;
    s->leader = leader;
    node_follow(self, term, leader);
    node_clear_timer(self, BEAT);
    wait_for_leader(s, self);
}

static void grant_vote(struct state *s, struct node *self, node_id candidate)
{
    if (s->durable.voted_for != NODE_NONE && s->durable.voted_for != candidate)
        return;
    s->durable.voted_for = candidate;
    if (!makes(s, NEVER_WRITES))
        node_persist(self, &s->durable);
    node_vote(self, s->durable.term, candidate);
    if (makes(s, ANSWERS_EARLY))
        node_send(self, candidate, VOTE, &(struct body){s->durable.term});
    else
        node_send_after_sync(self, candidate, VOTE, &(struct body){s->durable.term});
}

static void count_vote(struct state *s, struct node *self, node_id voter)
{
    if (s->role != ROLE_CANDIDATE
        || (s->counted_in[voter] == s->durable.term && !makes(s, COUNTS_TWICE)))
        return;
    s->counted_in[voter] = s->durable.term;
    if (++s->votes <= node_count(self) / 2)
        return;
    s->role = ROLE_LEADER;
    s->leader = node_self(self);
    node_lead(self, s->durable.term);
    node_clear_timer(self, ELECTION);
    node_set_timer(self, BEAT, 0);
}

static size_t state_size(const void *config, unsigned nodes)
{
    (void) config;
    return sizeof(struct state) + nodes * sizeof(uint64_t);
}

static void on_start(void *state, struct node *self, const void *config, const void *durable)
{
    struct state *s = state;
    s->options = config;
    s->leader = s->durable.voted_for = NODE_NONE;
    if (durable != NULL)
        s->durable = *(const struct durable *) durable;
    wait_for_leader(s, self);
}

static void on_message(void *state, struct node *self, const struct message *message)
{
    struct state *s = state;
    const uint64_t term = ((const struct body *) message->body)->term;
    if (term > s->durable.term)
        follow(s, self, term, NODE_NONE);
    if (term < s->durable.term && !(message->kind == VOTE && makes(s, COUNTS_OLD)))
        return;
    if (message->kind == REQUEST)
        grant_vote(s, self, message->from);
    else if (message->kind == VOTE)
        count_vote(s, self, message->from);
    else
        follow(s, self, term, message->from);
}

static void on_timer(void *state, struct node *self, unsigned timer)
{
    struct state *s = state;
    if (timer == BEAT) {
        send_to_all(s, self, HEARTBEAT);
        node_set_timer(self, BEAT, 50 * MILLISECOND);
        return;
    }
    s->durable = (struct durable){s->durable.term + 1, node_self(self)};
    s->role = ROLE_CANDIDATE;
    s->leader = NODE_NONE;
    s->votes = 1;
    node_persist(self, &s->durable);
    node_campaign(self, s->durable.term, CAMPAIGN_TIMEOUT);
    node_vote(self, s->durable.term, node_self(self));
    send_to_all(s, self, REQUEST);
    wait_for_leader(s, self);
}

static struct node_view view(const void *state)
{
    const struct state *s = state;
    return (struct node_view){.role = s->role,
                              .leader = s->leader,
                              .voted_for = s->durable.voted_for,
                              .term = s->durable.term};
}

static const struct algorithm votes_algorithm = {
    .name = "votes",
    .title = "Election by votes",
    .about = "Raft's election without a log, for two or more nodes.",
    .source = "Ongaro and Ousterhout 2014, section 5.2",
    .tolerates = "crashes of a minority",
    .options = option_fields,
    .option_count = sizeof option_fields / sizeof *option_fields,
    .config_size = sizeof(struct options),
    .messages = messages,
    .message_count = sizeof messages / sizeof *messages,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .durable_size = sizeof(struct durable),
    .promises = ELECTION_SAFETY | VOTE_ONCE | TERM_MONOTONIC | LEADER_HAS_QUORUM,
    .assumptions = ASSUMES_DURABLE_STORAGE,
    .state_size = state_size,
    .on_start = on_start,
    .on_message = on_message,
    .on_timer = on_timer,
    .view = view,
};

CONCLAVE_PLUGIN(&votes_algorithm);
