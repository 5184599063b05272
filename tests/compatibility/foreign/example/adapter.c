/* Runs the library of vote.h as an algorithm. This is the smallest complete adapter. */
#include "analysis/program/foreign/announcer.h"
#include "sim/plugin.h"
#include "vote.h"

struct options {
    sim_ns timeout, tick;
};

static const struct field option_fields[] = {
    FIELD(struct options, timeout, FIELD_DURATION, "1s",
          "least silence after which a server becomes a candidate; drawn from it up to its double",
          "vote_new()"),
    FIELD(struct options, tick, FIELD_DURATION, "10ms", "how often the library looks at its clock",
          "vote_tick()"),
};

static const struct field message_fields[] = {
    MESSAGE_FIELD(struct vote_message, term, FIELD_TERM),
    MESSAGE_FIELD(struct vote_message, granted, FIELD_BOOL),
};

static const struct message_kind messages[] = {
    [VOTE_REQUEST] = MESSAGE("RequestVote", struct vote_message, message_fields, true),
    [VOTE_ANSWER] = MESSAGE("RequestVoteResult", struct vote_message, message_fields, true),
    [VOTE_HEARTBEAT] = MESSAGE("Heartbeat", struct vote_message, message_fields, false),
};

static const char *const timers[] = {"tick"};

/* The state that survives a crash. */
struct disk {
    uint64_t term;
    int32_t voted_for;
};

struct server {
    const struct options *options;
    struct node *self; /* valid only during a callback */
    struct vote *vote;
    struct announcer told;
    struct disk disk;
};

static node_id node_of(int server)
{
    return server == VOTE_NOBODY ? NODE_NONE : (node_id) server;
}

/* ---- What the library calls back for --------------------------------------------------------- */

/* save() returns before the disk has written. So messages wait until the write is durable. */
static void send(void *user, int to, const struct vote_message *m)
{
    struct server *s = user;
    node_send_after_sync(s->self, node_of(to), m->kind, m);
}

static int64_t time(void *user)
{
    struct server *s = user;
    return node_monotonic(s->self) / MILLISECOND;
}

static int draw(void *user, int below)
{
    struct server *s = user;
    return (int) node_random(s->self, (uint64_t) below);
}

static void save(void *user, uint64_t term, int voted_for)
{
    struct server *s = user;
    s->disk = (struct disk){.term = term, .voted_for = voted_for};
    node_persist(s->self, &s->disk);
    announce_loss(&s->told, s->self, term);
    if (node_of(voted_for) == node_self(s->self))
        node_campaign(s->self, term, CAMPAIGN_TIMEOUT);
    if (voted_for != VOTE_NOBODY)
        node_vote(s->self, term, node_of(voted_for));
}

static const struct vote_callbacks callbacks
    = {.send = send, .time = time, .random = draw, .save = save};

/* ---- What the simulator calls ---------------------------------------------------------------- */

static void tell(struct server *s)
{
    static const enum role roles[] = {[VOTE_FOLLOWER] = ROLE_FOLLOWER,
                                      [VOTE_CANDIDATE] = ROLE_CANDIDATE,
                                      [VOTE_LEADER] = ROLE_LEADER};
    announce(&s->told, s->self,
             (struct node_view){.role = roles[vote_role(s->vote)],
                                .term = vote_term(s->vote),
                                .leader = node_of(vote_leader(s->vote)),
                                .voted_for = node_of(s->disk.voted_for)});
}

static void on_start(void *state, struct node *self, const void *config, const void *durable)
{
    struct server *s = state;
    s->options = config;
    s->self = self;
    s->told = announcer_of_a_start();
    s->disk = (struct disk){.voted_for = VOTE_NOBODY};
    if (durable != NULL)
        s->disk = *(const struct disk *) durable;
    s->vote = vote_new(&callbacks, s, (int) node_self(self), (int) node_count(self),
                       (int) (s->options->timeout / MILLISECOND), s->disk.term, s->disk.voted_for);
    sim_assert(s->vote != NULL);
    node_set_timer(self, 0, s->options->tick);
    tell(s);
}

static void on_message(void *state, struct node *self, const struct message *m)
{
    struct server *s = state;
    s->self = self;
    vote_receive(s->vote, (int) m->from, m->body);
    tell(s);
}

static void on_timer(void *state, struct node *self, unsigned)
{
    struct server *s = state;
    /* there is only one timer */
    s->self = self;
    vote_tick(s->vote);
    node_set_timer(self, 0, s->options->tick);
    tell(s);
}

/* A crash frees the memory of the process. */
static void on_end(void *state)
{
    struct server *s = state;
    vote_free(s->vote);
    s->vote = NULL;
}

static struct node_view view(const void *state)
{
    return ((const struct server *) state)->told.view;
}

/* ---- What it declares ------------------------------------------------------------------------ */

static size_t state_size(const void *, unsigned)
{
    return sizeof(struct server);
}

static const char *check(const void *config, unsigned nodes, const char **option)
{
    const struct options *o = config;
    *option = "timeout";
    if (o->timeout < 4 * MILLISECOND || o->timeout > HOUR)
        return "must be from 4ms to 1h";
    *option = "tick";
    if (o->tick == 0 || o->tick > o->timeout / 4)
        return "must be at most a quarter of timeout, when a leader speaks";
    *option = NULL;
    return nodes < 2 ? "a lone server would lead before its vote is on disk" : NULL;
}

static sim_ns patience(const void *config, unsigned)
{
    return sim_times(((const struct options *) config)->timeout, 2);
}

static sim_ns liveness_bound(const void *config, unsigned nodes)
{
    return sim_times(patience(config, nodes), 20);
}

static int64_t drift_bound(const void *)
{
    return INT64_MAX; /* this algorithm makes no assumption about clocks */
}

static const struct algorithm vote_algorithm = {
    .name = "vote",
    .title = "Vote library",
    .about = "An example of a library that calls back for all it needs.",
    .source = "own; an example",
    .tolerates = "crashes of a minority, loss, delay, partitions, pauses",
    .options = option_fields,
    .option_count = sizeof option_fields / sizeof *option_fields,
    .config_size = sizeof(struct options),
    .messages = messages,
    .message_count = sizeof messages / sizeof *messages,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .durable_size = sizeof(struct disk),
    .promises = ELECTION_SAFETY | VOTE_ONCE | TERM_MONOTONIC | LEADER_HAS_QUORUM | EVENTUAL_LEADER,
    .assumptions = ASSUMES_DURABLE_STORAGE | ASSUMES_BOUNDED_DRIFT | ASSUMES_CLEAN_CUT,
    .state_size = state_size,
    .check = check,
    .drift_bound = drift_bound,
    .patience = patience,
    .liveness_bound = liveness_bound,
    .on_start = on_start,
    .on_message = on_message,
    .on_timer = on_timer,
    .on_end = on_end,
    .view = view,
};

CONCLAVE_PLUGIN(&vote_algorithm);
