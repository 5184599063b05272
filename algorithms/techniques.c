#include "algorithms/techniques.h"
#include "algorithms/shared/other_names.h"

const struct technique techniques[] = {
    {.name = "fixed_timeouts",
     .about = "all nodes wait equally long before they assume that the leader has failed",
     .options = {{"timeouts", "fixed", false, 0}}},
    {.name = "randomized_timeouts",
     .about = "every node draws its own timeout, so that usually only one is a candidate",
     .source = "Ongaro and Ousterhout 2014, section 5.2",
     .options = {{"timeouts", "randomized", false, 0}}},
    {.name = "phi_accrual",
     .about = "the election timeout adapts to the intervals between the leader's heartbeats",
     .source = "Hayashibara, Defago, Yared and Katayama 2004",
     .options = {{"timeouts", "phi_accrual", false, 0}}},
    {.name = "dynatune",
     .about = "election timeouts and heartbeats adapt to round trips and message loss",
     .source = "Shiozaki and Nakamura, arXiv 2507.15154",
     .options = {{"timeouts", "dynatune", false, 0}}},
    {.name = "quorum",
     .about = "how many votes a leader needs: a majority, all, or a number; also weighted",
     .source = "Gifford 1979",
     .options = {{"quorum", NULL, true, FIELD_QUORUM}, {"require_majority", NULL, false, 0}}},
    {.name = "pre_vote",
     .about = "before it starts an election, a node asks the others whether it would win",
     .source = "Ongaro 2014, section 9.6",
     .options = {{"pre_vote", NULL, false, 0}, {"dry_run", NULL, false, 0}}},
    {.name = "leadership_transfer",
     .about = "an operator can tell the leader to hand over (fault `transfer:`)",
     .source = "Ongaro 2014, section 3.10"},
    {.name = "handoff",
     .about = "a leader that is told to stop hands over before it exits (fault `stop:`)",
     .source = "Ongaro 2014, section 3.10",
     .options = {{"stop_transfers", NULL, false, 0},
                 {"election_handoff", NULL, false, 0},
                 {"handoff", NULL, false, 0},
                 {"release_on_cancel", NULL, false, 0}}},
    {.name = "leader_lease",
     .about = "until the leader's lease ends, nobody else can lead; needs clocks with little drift",
     .source = "Gray and Cheriton 1989",
     .options = {{"leader_lease", NULL, false, 0},
                 {"lease_duration", NULL, false, 0},
                 {"session_timeout", NULL, false, 0}}},
    {.name = "fencing",
     .about = "the guarded resource rejects operations from a leader with an older term",
     .source = "Kleppmann 2016",
     .everywhere = "workload.guard: fencing"},
    {.name = "circuit_breaker",
     .about = "after too many elections, a node may not become a candidate for a while",
     .source = "Nygard 2007, chapter 5",
     .options = {{"breaker_elections", NULL, false, 0}}},
    {.name = "priorities",
     .about = "nodes with a higher priority (`cluster.priorities`) are preferred as leaders",
     .options = {{"priority_timeouts", NULL, false, 0},
                 {"rank", "priority", false, 0},
                 {"failover_priority", NULL, false, 0}}},
    {.name = "load_aware",
     .about = "a busy leader hands over, and busy nodes become candidates later",
     .options = {{"load_aware", NULL, false, 0}}},
    {.name = "distributed_lock",
     .about = "the leader grants locks with fencing tokens to clients; double grants are counted",
     .everywhere = "workload.kind: lock"},
    {.name = NULL},
};

/* Groups of algorithms that have the same notes. */
#define STORE "kafka_controller lease lock zookeeper_recipe" /* a store decides who leads */
#define RINGS "hirschberg_sinclair ring"                     /* messages travel round a circle */
#define CLAIMS "bully " RINGS                    /* the best node leads, without votes */
#define BASELINES "health_check manual_failover" /* what consensus is compared with */
#define LIBRARIES "etcd_raft libraft"            /* unmodified, made by others */
#define HASHICORP "hashicorp_raft"               /* a model of a library */

const struct technique_note technique_notes[] = {
    {"fixed_timeouts", "ballot_leader_election", TECHNIQUE_BUILT_IN,
     "every round lasts heartbeat_delay, on all nodes"},
    {"fixed_timeouts", BASELINES, TECHNIQUE_BUILT_IN,
     "a primary has failed after `failures` missed checks in a row"},
    {"fixed_timeouts", "lease", TECHNIQUE_BUILT_IN,
     "lease_duration, counted from the last change of the lease record"},
    {"fixed_timeouts", "kafka_controller zookeeper_recipe", TECHNIQUE_BUILT_IN,
     "session_timeout, measured by the ZooKeeper servers"},
    {"fixed_timeouts", "lock patroni", TECHNIQUE_BUILT_IN, "ttl, measured by the store"},
    {"fixed_timeouts", "hierarchical", TECHNIQUE_BUILT_IN,
     "set a range to a single value, such as regional_election_timeout: 200ms"},
    {"fixed_timeouts", "redis_sentinel", TECHNIQUE_BUILT_IN,
     "down_after, counted from the oldest PING without an answer"},
    {"fixed_timeouts", LIBRARIES " " HASHICORP, TECHNIQUE_UNFIT,
     "the library always draws a random timeout, between the configured one and twice that"},

    {"randomized_timeouts", "lease", TECHNIQUE_BUILT_IN,
     "jitter_factor makes the time between two attempts random"},
    {"randomized_timeouts", "redis_sentinel", TECHNIQUE_BUILT_IN,
     "the time between two ticks of a sentinel is random, so that sentinels do not stay in step"},
    {"randomized_timeouts", "manual_failover", TECHNIQUE_BUILT_IN, "reaction_time is a range"},
    {"randomized_timeouts", LIBRARIES " " HASHICORP, TECHNIQUE_BUILT_IN,
     "every node draws a timeout between the configured one and twice that"},
    {"randomized_timeouts", "ballot_leader_election", TECHNIQUE_UNFIT,
     "no two ballots are equal, so there are no split votes to avoid"},
    {"randomized_timeouts", CLAIMS, TECHNIQUE_UNFIT,
     "if several nodes are candidates, the best one wins, so there are no split votes to avoid"},
    {"randomized_timeouts", "fast_leader_election", TECHNIQUE_UNFIT,
     "any two votes can be ordered, so all servers agree on the best one and no vote is split"},
    {"randomized_timeouts", "invitation", TECHNIQUE_UNFIT,
     "merge_delay already lets the coordinators invite at different times, the best node first"},
    {"randomized_timeouts", "viewstamped_replication", TECHNIQUE_UNFIT,
     "all replicas that start the same view change support the same primary, so no vote is split"},
    {"fixed_timeouts", "vrrp", TECHNIQUE_BUILT_IN,
     "down_timer_adverts times advert_int, and a skew that depends on the priority"},
    {"randomized_timeouts", "vrrp", TECHNIQUE_UNFIT,
     "different priorities already make the backups wait for different times"},
    {"randomized_timeouts", "health_check", TECHNIQUE_UNFIT,
     "only the next standby in the line of succession promotes itself"},
    {"randomized_timeouts", "kafka_controller lock patroni zookeeper_recipe", TECHNIQUE_UNFIT,
     "the store decides which candidate was first, so there are no split votes to avoid"},

    {"phi_accrual", "ballot_leader_election", TECHNIQUE_UNFIT,
     "a round has one fixed length for the answers of all servers, and late answers do not count"},
    {"phi_accrual", BASELINES, TECHNIQUE_UNFIT,
     "this baseline counts missed checks, as simple scripts do"},
    {"phi_accrual", STORE " patroni", TECHNIQUE_UNFIT,
     "no node may lead before the old lease or session has ended, so a faster suspicion is of no "
     "use"},
    {"phi_accrual", "redis_sentinel", TECHNIQUE_UNFIT, "down_after is the same in all networks"},
    {"phi_accrual", "vrrp", TECHNIQUE_UNFIT, "the timeouts of VRRP do not adapt"},
    {"phi_accrual", LIBRARIES, TECHNIQUE_UNFIT,
     "the library is used unmodified, and its timeouts do not adapt"},
    {"phi_accrual", HASHICORP, TECHNIQUE_UNFIT, "the timeouts of the library do not adapt"},

    {"dynatune", "hierarchical", TECHNIQUE_UNFIT,
     "it needs one leader that sends numbered heartbeats to all followers; here the regions' "
     "leaders forward heartbeats, without numbers or round trips"},
    {"dynatune", "viewstamped_replication", TECHNIQUE_UNFIT,
     "it needs numbered heartbeats with round trips, and random timeouts; here Commit messages "
     "have neither, and all replicas wait equally long"},
    {"dynatune", "bully", TECHNIQUE_UNFIT,
     "it needs round trips; here nobody answers heartbeats, and the timeouts follow from the "
     "delays that the algorithm assumes"},
    {"dynatune", "fast_leader_election", TECHNIQUE_UNFIT,
     "it needs numbered heartbeats for each follower; here the leader pings all followers together "
     "twice per tick, so a follower can neither count losses nor ask for more pings"},
    {"dynatune", "mongodb", TECHNIQUE_UNFIT,
     "it needs a leader that sends numbered heartbeats and measures round trips; here every member "
     "sends its own heartbeats"},
    {"dynatune", "kraft", TECHNIQUE_UNFIT,
     "the leader sends no heartbeats: followers fetch from it"},
    {"dynatune", "ballot_leader_election", TECHNIQUE_UNFIT,
     "a round has one fixed length for the answers of all servers"},
    {"dynatune", "invitation " RINGS, TECHNIQUE_UNFIT,
     "the coordinator does not send separate heartbeats to each member"},
    {"dynatune", BASELINES, TECHNIQUE_UNFIT,
     "this baseline counts missed checks, as simple scripts do"},
    {"dynatune", STORE " patroni", TECHNIQUE_UNFIT,
     "no node may lead before the old lease or session has ended, even if round trips are short"},
    {"dynatune", "redis_sentinel", TECHNIQUE_UNFIT, "down_after is the same in all networks"},
    {"dynatune", "vrrp", TECHNIQUE_UNFIT, "the timeouts of VRRP do not adapt"},
    {"dynatune", LIBRARIES, TECHNIQUE_UNFIT,
     "the library is used unmodified, and its timeouts do not adapt"},
    {"dynatune", HASHICORP, TECHNIQUE_UNFIT, "the timeouts of the library do not adapt"},

    {"quorum", "fast_leader_election", TECHNIQUE_BUILT_IN,
     "a majority of the votes; `cluster.weights` says how many votes a server has"},
    {"quorum", "hierarchical", TECHNIQUE_BUILT_IN,
     "quorum: nodes | regions, like ZooKeeper's hierarchical quorums"},
    {"quorum", "kraft mongodb", TECHNIQUE_UNFIT,
     "the system always needs a majority, so that each new leader has all committed entries"},
    {"quorum", "redis_sentinel", TECHNIQUE_BUILT_IN,
     "the option quorum: this many sentinels must consider the master down, and a majority elects "
     "one"},
    {"quorum", RINGS, TECHNIQUE_UNFIT,
     "there are no votes: a node wins when its ID has passed all others on the ring"},
    {"quorum", BASELINES " vrrp", TECHNIQUE_UNFIT,
     "there are no votes; this is why a partition can cause two primaries"},
    {"quorum", STORE " patroni", TECHNIQUE_UNFIT,
     "the nodes do not vote: the store decides, and needs a majority of its own servers"},
    {"quorum", LIBRARIES " " HASHICORP, TECHNIQUE_UNFIT, "the library only supports a majority"},

    {"pre_vote", "hierarchical", TECHNIQUE_BUILT_IN,
     "a regional leader asks the others before it increments the global term"},
    {"pre_vote", "fast_leader_election", TECHNIQUE_BUILT_IN,
     "a server that looks for a leader deposes nobody; the epoch rises only after a quorum has "
     "agreed"},
    {"pre_vote", "invitation", TECHNIQUE_BUILT_IN,
     "a coordinator asks AreYouCoordinator before it invites, and invites only coordinators"},
    {"pre_vote", "ballot_leader_election", TECHNIQUE_BUILT_IN,
     "a server raises its ballot only if it reaches a majority and the leader is not part of it"},
    {"pre_vote", "redis_sentinel", TECHNIQUE_BUILT_IN,
     "a sentinel asks the others whether they consider the master down before it increments the "
     "epoch"},
    {"pre_vote", CLAIMS, TECHNIQUE_UNFIT, "there are no votes: the best node leads"},
    {"pre_vote", BASELINES " vrrp patroni " STORE, TECHNIQUE_UNFIT, "the nodes do not vote"},

    {"leadership_transfer",
     HASHICORP " hierarchical kraft manual_failover mongodb raft viewstamped_replication",
     TECHNIQUE_BUILT_IN, "to the node that the operator names, or to the best one"},
    {"leadership_transfer", "etcd_raft", TECHNIQUE_BUILT_IN,
     "TransferLeader: to the node that the operator names, or to the one with the longest log"},
    {"leadership_transfer", "libraft", TECHNIQUE_BUILT_IN,
     "raft_transfer(): to the node that the operator names, or to one that the library chooses"},
    {"leadership_transfer", "redis_sentinel", TECHNIQUE_BUILT_IN,
     "SENTINEL FAILOVER: to the replica that the first sentinel chooses"},
    {"leadership_transfer", "patroni", TECHNIQUE_BUILT_IN,
     "patronictl switchover: to the member that the operator names, or to the best one"},
    {"leadership_transfer", "ballot_leader_election", TECHNIQUE_UNFIT,
     "only the ballots decide who leads"},
    {"leadership_transfer", CLAIMS " invitation", TECHNIQUE_UNFIT,
     "the best node always leads, and would take over again"},
    {"leadership_transfer", "fast_leader_election", TECHNIQUE_UNFIT,
     "the server with the most recent data leads, and ZooKeeper has no such command"},
    {"leadership_transfer", "vrrp", TECHNIQUE_UNFIT, "the priorities decide who leads"},
    {"leadership_transfer", "health_check", TECHNIQUE_UNFIT,
     "the line of succession decides who leads; manual_failover has transfers"},
    {"leadership_transfer", STORE, TECHNIQUE_UNFIT,
     "the next leader is the node that reaches the store first"},

    {"handoff", "kraft", TECHNIQUE_BUILT_IN,
     "the leader resigns, tells the voters in which order to become candidates, and exits when "
     "there is a new leader"},
    {"handoff", "viewstamped_replication", TECHNIQUE_BUILT_IN,
     "the primary starts the next view before it exits"},
    {"handoff", "vrrp", TECHNIQUE_BUILT_IN,
     "a master that stops sends priority 0, and the next backup waits only for its skew"},
    {"handoff", BASELINES, TECHNIQUE_BUILT_IN,
     "the primary announces that it exits, and the next in line takes over"},
    {"handoff", "hierarchical", TECHNIQUE_BUILT_IN,
     "the leader hands over to the leader of another region"},
    {"handoff", "fast_leader_election", TECHNIQUE_BUILT_IN,
     "the leader closes its connections, so that its followers start an election at once"},
    {"handoff", "kafka_controller zookeeper_recipe", TECHNIQUE_BUILT_IN,
     "the leader ends its session, so that its znode disappears at once"},
    {"handoff", "lock", TECHNIQUE_BUILT_IN,
     "the holder releases the lock, so that the others need not wait for its expiry"},
    {"handoff", "redis_sentinel", TECHNIQUE_UNFIT,
     "a master that exits tells no sentinel; before a planned stop, use a transfer"},
    {"handoff", "patroni", TECHNIQUE_BUILT_IN,
     "the leader deletes its key, so that the others need not wait for the end of the lease"},
    {"handoff", "ballot_leader_election", TECHNIQUE_UNFIT,
     "it would save little: the next round elects another leader, one heartbeat_delay later"},

    {"leader_lease", "hierarchical", TECHNIQUE_UNFIT,
     "regional leaders report how many members follow them, but not which. So two quorums need not "
     "share a member that has agreed to wait"},
    {"leader_lease", "kraft mongodb fast_leader_election", TECHNIQUE_UNFIT,
     "the system has no leases: a leader without quorum resigns, but voters do not wait for that"},
    {"leader_lease", "ballot_leader_election", TECHNIQUE_UNFIT,
     "Omni-Paxos uses leases only for reads, which are not modelled"},
    {"leader_lease", CLAIMS " invitation vrrp " BASELINES, TECHNIQUE_UNFIT,
     "no quorum has to agree to a new leader, so none can guarantee to wait for a lease"},
    {"leader_lease", "patroni", TECHNIQUE_BUILT_IN,
     "the lease of the leader key; but a leader that was paused notices its expiry too late"},
    {"leader_lease", "lock", TECHNIQUE_BUILT_IN,
     "with `steps_down: at_deadline`, the holder stops before the store expires its lock"},
    {"leader_lease", "redis_sentinel", TECHNIQUE_UNFIT,
     "the system has no leases; min_replicas_to_write limits the writes of an isolated master"},
    {"leader_lease", "etcd_raft", TECHNIQUE_UNFIT,
     "its ReadOnlyLeaseBased is for reads, which are not modelled; but see the option "
     "check_quorum"},
    {"leader_lease", "libraft", TECHNIQUE_UNFIT, "the library has no leases"},
    {"leader_lease", HASHICORP, TECHNIQUE_UNFIT,
     "leader_lease_timeout makes a leader without quorum step down, but voters do not wait for "
     "that"},

    {"circuit_breaker", "fast_leader_election", TECHNIQUE_UNFIT,
     "a server that looks for a leader deposes nobody, and already sends less and less often (see "
     "max_notification_interval). If it stopped looking, it could neither vote nor find the "
     "leader"},
    {"circuit_breaker", BASELINES, TECHNIQUE_UNFIT, "this baseline has no protection at all"},
    {"circuit_breaker", "redis_sentinel", TECHNIQUE_BUILT_IN,
     "after a failover that failed, the sentinels wait for twice failover_timeout"},
    {"circuit_breaker", STORE " patroni", TECHNIQUE_UNFIT,
     "candidates cannot depose a leader, because the store refuses them while there is one"},
    {"circuit_breaker", "vrrp", TECHNIQUE_UNFIT, "VRRP has no such protection"},
    {"circuit_breaker", LIBRARIES " " HASHICORP, TECHNIQUE_UNFIT,
     "the library has no such protection"},

    {"priorities", "mongodb", TECHNIQUE_BUILT_IN,
     "a member with a higher priority takes over as soon as its data is recent enough; a member "
     "with a negative priority never leads"},
    {"priorities", "invitation", TECHNIQUE_BUILT_IN,
     "the node with the highest priority invites "
     "first"},
    {"priorities", BASELINES, TECHNIQUE_BUILT_IN, "they define the line of succession"},
    {"priorities", "redis_sentinel", TECHNIQUE_BUILT_IN,
     "the replica with the highest priority is promoted, even if another one has more data; a "
     "negative priority is never promoted"},
    {"priorities", "vrrp", TECHNIQUE_BUILT_IN, "the router with the highest priority leads"},
    {"priorities", "ballot_leader_election", TECHNIQUE_BUILT_IN,
     "if two ballots have the same number, the higher priority wins; but no server takes over from "
     "a healthy leader"},
    {"priorities", "viewstamped_replication", TECHNIQUE_UNFIT,
     "the view number decides which replica is the primary"},
    {"priorities", "fast_leader_election kraft", TECHNIQUE_UNFIT,
     "the log decides who leads, and the system has no priorities"},
    {"priorities", STORE, TECHNIQUE_UNFIT, "the node that reaches the store first leads"},
    {"priorities", LIBRARIES " " HASHICORP, TECHNIQUE_UNFIT, "the library has no priorities"},

    {"load_aware", "ballot_leader_election fast_leader_election", TECHNIQUE_UNFIT,
     "a busy leader cannot hand over, and a node that waits longer can still be elected"},
    {"load_aware", CLAIMS " invitation", TECHNIQUE_UNFIT,
     "the best node always leads, and would take over again as soon as its load falls"},
    {"load_aware", BASELINES, TECHNIQUE_UNFIT, "this baseline does not look at the load"},
    {"load_aware", "patroni redis_sentinel", TECHNIQUE_UNFIT,
     "the system does not look at the load"},
    {"load_aware", "lock", TECHNIQUE_UNFIT, "the clients of locks do not look at the load"},
    {"load_aware", "vrrp", TECHNIQUE_UNFIT, "only the priorities decide who leads"},
    {"load_aware", LIBRARIES " " HASHICORP, TECHNIQUE_UNFIT, "the library does not know the load"},
    {NULL, NULL, TECHNIQUE_UNSAID, NULL},
};

/* ---- Text ------------------------------------------------------------------------------------ */

static bool same(const char *a, const char *b)
{
    while (*a != '\0' && *a == *b)
        a++, b++;
    return *a == *b;
}

bool technique_note_names(const struct technique_note *note, const char *algorithm)
{
    sim_assert(algorithm[0] != '\0');
    const char *at = note->algorithms;
    while (*at != '\0') {
        const char *name = algorithm;
        while (*name != '\0' && *at == *name)
            at++, name++;
        if (*name == '\0' && (*at == '\0' || *at == ' '))
            return true;
        while (*at != '\0' && *at != ' ')
            at++;
        at += *at == ' ';
    }
    return false;
}

const struct technique *technique_find(const char *name)
{
    for (const struct technique *t = techniques; t->name != NULL; t++)
        if (same(t->name, name))
            return t;
    return NULL;
}

/* ---- Answers --------------------------------------------------------------------------------- */

static bool offers(const struct field *field, const struct technique_option *wanted)
{
    sim_assert(wanted->word == NULL || !wanted->typed);
    if (!same(field->name, wanted->name) || (wanted->typed && field->type != wanted->type))
        return false;
    if (wanted->word == NULL)
        return true;
    for (const char *const *word = field->choices; word != NULL && *word != NULL; word++)
        if (same(*word, wanted->word))
            return true;
    return false;
}

struct technique_answer technique_of(const struct technique *t, const struct algorithm *a)
{
    if (t->everywhere != NULL)
        return (struct technique_answer){.state = TECHNIQUE_BY_OPTION, .key = t->everywhere};
    for (const struct technique_option *o = t->options; o->name != NULL; o++)
        for (uint32_t i = 0; i < a->option_count; i++)
            if (offers(&a->options[i], o))
                return (struct technique_answer){
                    .state = TECHNIQUE_BY_OPTION, .key = o->name, .word = o->word};
    if (algorithm_replaces_ours(a))
        return (struct technique_answer){.state = TECHNIQUE_UNSAID};
    for (const struct technique_note *n = technique_notes; n->technique != NULL; n++)
        if (same(n->technique, t->name) && technique_note_names(n, a->name)) {
            sim_assert(n->state == TECHNIQUE_BUILT_IN || n->state == TECHNIQUE_UNFIT);
            return (struct technique_answer){.state = n->state, .text = n->text};
        }
    return (struct technique_answer){.state = TECHNIQUE_UNSAID};
}

bool option_needs_tcp(const struct algorithm *a, const char *option)
{
    static const char *const options[][2] = {{"raft", "successor"},
                                             {"raft", "stream_timeout"},
                                             {"fast_leader_election", "election_connect_timeout"},
                                             {"hashicorp_raft", "failure_wait"},
                                             {"hashicorp_raft", "cap_heartbeat_backoff"},
                                             {"lease", "redial"},
                                             {"mongodb", "keep_sync_source"},
                                             {"mongodb", "update_position_timeout"},
                                             {"mongodb", "close_on_timeout"}};
    for (size_t i = 0; i < sizeof options / sizeof *options; i++)
        if (same(options[i][0], a->name) && same(options[i][1], option))
            return true;
    return false;
}
