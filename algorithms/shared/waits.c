#include "algorithms/shared/waits.h"
#include "algorithms/shared/other_names.h"

#include <string.h>

#define FOR(options) "{node} waited for " options
#define ABOUT .least = 80, .most = 125          /* a fixed time, on a clock that may drift */
#define DRAWN .least = 80, .most = 250          /* a time with a random part */
#define ONE_PERIOD .repeats = true, .most = 105 /* more periods wait for something else */
/* Polls for a timeout that began with the leader's last sign of life, before the outage. */
#define EXPIRY .repeats = true, .most = 170
#define STORE_ELECTION                                                                             \
    {                                                                                              \
        "store election", "{node} waited in the store's election for {store_election_timeout}",    \
            DRAWN                                                                                  \
    }
#define END                                                                                        \
    {                                                                                              \
        .timer = NULL                                                                              \
    }

static const struct wait_rule ballot_leader_election[] = {
    {"round", "{node} waited for rounds of {heartbeat_delay}", .repeats = true},
    END,
};

/* Without `detection_timeout`, Bully and the rings compute their timeouts. */
static const struct wait_rule bully_and_rings[] = {
    {"detection", FOR("{detection_timeout}"), .least = 80},
    {"detection", FOR("{heartbeat_interval} and a margin"), .least = 100, .most = 200},
    {"detection", FOR("the leader, for a time that grows with {message_delay}"), .least = 100},
    {"election", FOR("the election, for a time that grows with {message_delay}"), .least = 100},
    {"hop of Election", FOR("a neighbour, for a time that grows with {message_delay}"), .least = 0},
    {"hop of Probe or Reply", FOR("a neighbour, for a time that grows with {message_delay}"),
     .least = 0},
    {"heartbeat", FOR("{heartbeat_interval}"), ONE_PERIOD},
    END,
};

static const struct wait_rule fast_leader_election[] = {
    {"limit", FOR("{sync_limit} × {tick_time}"), .with = WAIT_FOLLOWS, ABOUT},
    {"limit", FOR("{init_limit} × {tick_time}"), .without = WAIT_FOLLOWS, ABOUT},
    {"notification", FOR("further votes for {finalize_wait}"), ABOUT},
    {"notification", FOR("votes"), .least = 0},
    {"resend", FOR("{sync_time}"), .with = WAIT_SET_BY_MESSAGE, ABOUT},
    {"resend", FOR("{leader_connect_delay}"), ABOUT},
    {"exit", FOR("{exit_delay}"), ABOUT},
    END,
};

static const struct wait_rule hashicorp_raft[] = {
    {"election", FOR("{election_timeout}"), .with = WAIT_CAMPAIGNS, DRAWN},
    {"election", FOR("{heartbeat_timeout}"), .without = WAIT_CAMPAIGNS | WAIT_LEADS, DRAWN},
    {"election", FOR("{heartbeat_timeout} × {restart_multiplier}"), DRAWN},
    {"lease", FOR("{leader_lease_timeout}"), EXPIRY},
    {"drain", FOR("{stop_drain}"), ABOUT},
    {"heartbeat",
     "{node} backed off from a follower after failed requests, for up to 1024 × {failure_wait}",
     .with = WAIT_STALLS_WRITES | WAIT_ALONE_SENDS | WAIT_LEADS},
    END,
};

static const struct wait_rule health_check[] = {
    {"check", FOR("{check_interval} × {failures}"), .repeats = true, .most = 250},
    END,
};

static const struct wait_rule hierarchical[] = {
    {"regional", FOR("{regional_election_timeout}"), ABOUT},
    {"global", FOR("{global_election_timeout}"), .without = WAIT_LEADS, ABOUT},
    {"gather", FOR("{gather_timeout}"), ABOUT},
    END,
};

static const struct wait_rule invitation[] = {
    {"watch", FOR("{watch_interval}"), .with = WAIT_SET_BY_MESSAGE, ABOUT},
    {"watch", FOR("{answer_timeout}"), .without = WAIT_SET_BY_MESSAGE, ABOUT},
    {"answer", FOR("{answer_timeout}"), .least = 80},
    {"check", FOR("{check_interval}"), ABOUT},
    {"merge", FOR("{merge_delay}, by rank"), .least = 80},
    END,
};

static const struct wait_rule kraft[] = {
    {"election", FOR("{fetch_timeout}"), .with = WAIT_FOLLOWS, ABOUT},
    {"election", FOR("the turn to become a candidate"), .with = WAIT_FOLLOWS},
    {"election", FOR("{election_timeout}"), .with = WAIT_SET_BY_CANDIDACY, DRAWN},
    {"election", FOR("{election_backoff_max}"), .with = WAIT_CAMPAIGNS, .least = 99, .most = 101},
    {"election", "{node} backed off after a failed candidacy", .with = WAIT_CAMPAIGNS},
    {"election", FOR("{election_timeout}"), DRAWN},
    {"request", FOR("{request_timeout}"), .with = WAIT_CAMPAIGNS, ABOUT},
    {"check_quorum", FOR("1.5 × {fetch_timeout}"), DRAWN},
    END,
};

#define LEASE_EXPIRY "{node} polled until the lease had expired after {lease_duration}"

static const struct wait_rule lease[] = {
    {"retry", FOR("its next attempt, after {retry_period}"), .with = WAIT_AFTER_HANDOVER,
     .only_if = "release_on_cancel", .repeats = true, .most = 250},
    {"retry", FOR("its next attempt, after {retry_period}"), .with = WAIT_AFTER_HANDOVER,
     .only_if = "load_aware", .repeats = true, .most = 250},
    {"retry", LEASE_EXPIRY, .without = WAIT_AFTER_CANDIDACY | WAIT_AFTER_BLOCKAGE | WAIT_LEADS,
     EXPIRY},
    {"retry", LEASE_EXPIRY, .without = WAIT_LEADS, .least = 80, EXPIRY},
    {"retry", FOR("its next attempt, after {retry_period}"), .without = WAIT_AFTER_BLOCKAGE,
     .repeats = true, .most = 250},
    {"request", FOR("an answer of the store for {request_timeout}"), ABOUT},
    {"request", FOR("an answer of the store"), .least = 0},
    {"renew deadline", FOR("{renew_deadline}"), ABOUT},
    STORE_ELECTION,
    END,
};

/* A waiter that polls does not see why the lock is taken, so only the length names the setting. */
static const struct wait_rule lock[] = {
    {"expiry", "the lock had to expire after {ttl}", .least = 0},
    {"lock delay", "nobody got the lock during {lock_delay}", .least = 0},
    {"retry", FOR("its next attempt, after {retry_interval}"), ONE_PERIOD},
    {"retry", "{node} polled during {lock_delay}", .without = WAIT_AFTER_HANDOVER, .repeats = true,
     ABOUT},
    {"retry", "{node} polled until the lock had expired after {ttl}",
     .without = WAIT_LEADS | WAIT_STORE_LACKS_LEADER, .repeats = true, .least = 50, .most = 125},
    {"retry", "{node} polled for the lock", .without = WAIT_LEADS | WAIT_STORE_LACKS_LEADER},
    {"renewal", FOR("its next renewal"), .least = 0},
    {"renew deadline", FOR("its renew deadline"), .least = 0},
    {"half-open connection", "a half-open connection kept the lock until TCP closed it",
     .least = 0},
    {"watch", FOR("an answer of the store's old leader"), .least = 0},
    /* The causes of a failover of the store go back along its old leader's heartbeats. */
    {"store heartbeat", "the lock did not pass on before the store's failover", .least = 0},
    STORE_ELECTION,
    END,
};

static const struct wait_rule manual_failover[] = {
    {"reaction", "the operator needed {reaction_time}", ABOUT},
    {"check", "the monitoring checked the leader every {check_interval}", .repeats = true},
    END,
};

static const struct wait_rule mongodb[] = {
    {"election", FOR("{election_timeout}"), DRAWN},
    {"votes", FOR("votes for {election_timeout}"), ABOUT},
    {"liveness", FOR("{election_timeout}"), EXPIRY},
    {"catchup", FOR("{catchup_timeout}"), ABOUT},
    {"step_down", FOR("{secondary_catchup_period}"), ABOUT},
    {"heartbeat", FOR("its next heartbeat, after {heartbeat_interval}"), ONE_PERIOD},
    {"heartbeat", FOR("its next heartbeat, after {heartbeat_interval}"),
     .with = WAIT_STALLS_WRITES | WAIT_LEADS, ONE_PERIOD},
    {"sync", FOR("its sync source, which can be a secondary with {chaining}"),
     .with = WAIT_STALLS_WRITES},
    END,
};

#define KEY_EXPIRY                                                                                 \
    FOR("the leader key to expire after {ttl}"),                                                   \
        .without = WAIT_AFTER_CANDIDACY | WAIT_AFTER_HANDOVER | WAIT_LEADS, .least = 50, EXPIRY

static const struct wait_rule patroni[] = {
    {"leases", "the leader key had to expire after {ttl}", EXPIRY},
    {"loop", FOR("{loop_wait}"), ONE_PERIOD},
    {"loop", KEY_EXPIRY},
    /* The connection to the old primary can fail just in time to end the leader race. */
    {"replication", KEY_EXPIRY},
    {"shutdown", "{node} was shutting down", .least = 0},
    {"ask", FOR("the answers of the other members"), .least = 0},
    {"request", FOR("an answer of the store"), .least = 0},
    STORE_ELECTION,
    END,
};

static const struct wait_rule raft[] = {
    {"election", FOR("{candidate_timeout}"), .with = WAIT_CAMPAIGNS, .least = 80},
    {"election", FOR("{election_timeout}"), ABOUT},
    {"heartbeat", FOR("{heartbeat_interval}"), ONE_PERIOD},
    {"tick", FOR("{heartbeat_interval}"), .with = WAIT_LEADS, ONE_PERIOD},
    {"tick", FOR("{candidate_timeout}"), .with = WAIT_CAMPAIGNS, .repeats = true},
    {"tick", FOR("{election_timeout}"), .without = WAIT_LEADS, .repeats = true},
    {"disk", FOR("the disk"), .least = 0},
    END,
};

static const struct wait_rule redis_sentinel[] = {
    {"tick", FOR("{down_after}"), .without = WAIT_AFTER_CANDIDACY, .least = 30, EXPIRY},
    {"tick", FOR("2 × {failover_timeout} to try again"), .repeats = true, .least = 150},
    {"tick", FOR("the steps of the failover"), .with = WAIT_AFTER_CANDIDACY},
    END,
};

static const struct wait_rule viewstamped_replication[] = {
    {"view_change", FOR("{view_change_timeout}"), DRAWN},
    {"commit", FOR("{commit_interval}"), ONE_PERIOD},
    END,
};

static const struct wait_rule vrrp[] = {
    {"master down", FOR("{advert_int} × {down_timer_adverts}"), DRAWN},
    {"master down", FOR("its skew time"), .with = WAIT_AFTER_HANDOVER},
    {"advertisement", FOR("{advert_int}"), ONE_PERIOD},
    END,
};

static const struct wait_rule zookeeper_clients[] = {
    {"session expiry", "the leader's session had to expire after {session_timeout}", EXPIRY},
    {"read timeout", FOR("ZooKeeper for a part of {session_timeout}"), .most = 105},
    STORE_ELECTION,
    END,
};

static const struct {
    const char *algorithm;
    const struct wait_rule *rules;
} waits[] = {
    {"ballot_leader_election", ballot_leader_election},
    {"bully", bully_and_rings},
    {"fast_leader_election", fast_leader_election},
    {"hashicorp_raft", hashicorp_raft},
    {"health_check", health_check},
    {"hierarchical", hierarchical},
    {"hirschberg_sinclair", bully_and_rings},
    {"invitation", invitation},
    {"kafka_controller", zookeeper_clients},
    {"kraft", kraft},
    {"lease", lease},
    {"lock", lock},
    {"manual_failover", manual_failover},
    {"mongodb", mongodb},
    {"patroni", patroni},
    {"raft", raft},
    {"redis_sentinel", redis_sentinel},
    {"ring", bully_and_rings},
    {"viewstamped_replication", viewstamped_replication},
    {"vrrp", vrrp},
    {"zookeeper_recipe", zookeeper_clients},
};

static bool are_equal(const char *a, const char *b)
{
    return strlen(a) == strlen(b) && memcmp(a, b, strlen(a)) == 0;
}

const struct wait_rule *waits_of(const struct algorithm *algorithm)
{
    if (algorithm_replaces_ours(algorithm))
        return NULL;
    for (size_t i = 0; i < sizeof waits / sizeof *waits; i++)
        if (are_equal(waits[i].algorithm, algorithm->name))
            return waits[i].rules;
    return NULL;
}

enum option_owner waits_option_owner(const struct algorithm *algorithm, const char *option)
{
    static const struct {
        const struct wait_rule *rules;
        const char *option;
        enum option_owner owner;
    } owners[] = {
        {lease, "lease_duration", OWNER_HOLDER},
        {lease, "release_on_cancel", OWNER_HOLDER},
        {lock, "ttl", OWNER_HOLDER},
        {lock, "lock_delay", OWNER_HOLDER},
        {patroni, "ttl", OWNER_STORE},
    };
    const struct wait_rule *rules = waits_of(algorithm);
    for (size_t i = 0; i < sizeof owners / sizeof *owners; i++)
        if (owners[i].rules == rules && are_equal(owners[i].option, option))
            return owners[i].owner;
    return OWNER_WAITER;
}

const struct giving_up *giving_up_of(const struct algorithm *algorithm)
{
    static const struct giving_up of_lease
        = {.timer = "renew deadline",
           .lingers = "while it tried to release the lease (`release_on_cancel`)",
           .exits = "after losing the lease (`on_loss: exit`)"};
    return waits_of(algorithm) == lease ? &of_lease : NULL;
}

bool waits_restart_with(const struct algorithm *algorithm, uint32_t kind)
{
    const struct message_kind *message = &algorithm->messages[kind];
    /* etcd's streams belong to its transport: Raft never sees them. */
    const bool is_of_transport = are_equal(message->name, "Stream") && waits_of(algorithm) == raft;
    return !message->for_election && !is_of_transport;
}
