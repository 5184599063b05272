#include "sim/observe/properties.h"

const struct property_info property_infos[] = {
    {ELECTION_SAFETY, "election_safety", "at most one leader in a term",
     "Ongaro and Ousterhout 2014, figure 3"},
    {VOTE_ONCE, "vote_once", "no node votes for two candidates in a term, restarts included",
     "Ongaro and Ousterhout 2014, section 5.2"},
    {TERM_MONOTONIC, "term_monotonic",
     "the term that a node has stored on its disk never decreases",
     "Ongaro and Ousterhout 2014, section 5.1"},
    {LEADER_HAS_QUORUM, "leader_has_quorum",
     "every leader has the votes of a quorum: different nodes, which share at least one node with "
     "every other quorum",
     "Ongaro and Ousterhout 2014, section 5.2; Gifford 1979 for weights"},
    {LEADER_COMPLETENESS, "leader_completeness",
     "the log of every new leader contains all committed entries",
     "Ongaro and Ousterhout 2014, section 5.4"},
    {STATE_MACHINE_SAFETY, "state_machine_safety",
     "two servers never commit different entries at the same index, and no server commits an entry "
     "that no leader has committed",
     "Ongaro and Ousterhout 2014, figure 3 and section 5.4.3"},
    {LEASE_EXCLUSIVE, "lease_exclusive", "no two nodes hold the lease at the same time",
     "Gray and Cheriton 1989"},
    {FENCING_MONOTONIC, "fencing_monotonic",
     "with `guard: fencing`, the guarded resource never accepts an older token after a newer one",
     "Kleppmann 2016"},
    {LOCK_TOKEN_INCREASES, "lock_token_increases",
     "each grant of a lock has a newer token than all earlier grants in the same term; with "
     "`guard: "
     "quorum`, newer than all earlier grants",
     "Kleppmann 2016: the token increases every time a client acquires the lock"},
    {EVENTUAL_LEADER, "eventual_leader",
     "once faults are healed and the network is timely, a majority follows a leader within the "
     "time "
     "that the algorithm declares",
     "Chandra and Toueg 1996, eventual leadership"},
    {EVENTUAL_AGREEMENT, "eventual_agreement",
     "once faults are healed and the network is timely, there is a leader that all running nodes "
     "connected to it follow",
     "Chandra and Toueg 1996, eventual leadership"},
    {HIGHEST_LEADS, "highest_leads",
     "once faults are healed and the network is timely, the highest running node leads",
     "Garcia-Molina 1982"},
    {LEADER_OF_TERM, "leader_of_term", "a node only follows a node that has led in the same term",
     "Garcia-Molina 1982: agreement within a group"},
    {LEGAL_CALLS, "legal_calls",
     "the code follows the rules of Conclave's interface, and the state that it shows agrees with "
     "its announcements",
     "sim/engine/node_rules.h"},
    {WRITE_DURABILITY, "write_durability",
     "a write that a majority has acknowledged is in the log of every later leader",
     "Ongaro and Ousterhout 2014, section 5.4 and figure 8, as clients see it"},
    {ONE_LEADER, "one_leader", "at no time do two nodes act as leader; a paused node does not act",
     "Gray and Cheriton 1989; Burrows 2006"},
    {WRITES_SURVIVE, "writes_survive",
     "the `client` of a server file finds each acknowledged write when it reads them back",
     "Haerder and Reuter 1983, durability"},
    {0, NULL, NULL, NULL},
};

const struct property_info assumption_infos[] = {
    {ASSUMES_SYNCHRONY, "synchrony",
     "messages arrive in bounded time: no loss, no partitions, no slow nodes", NULL},
    {ASSUMES_NO_PAUSE, "no pause", "a running process is never paused", NULL},
    {ASSUMES_BOUNDED_DRIFT, "bounded drift",
     "the rates of the clocks differ from true time by at most the bound in the options", NULL},
    {ASSUMES_DURABLE_STORAGE, "durable storage",
     "data that the disk reports as written is never lost", NULL},
    {ASSUMES_CLEAN_CUT, "clean cut",
     "each node outside the healthy majority is down, or completely isolated from it", NULL},
    {ASSUMES_KNOWN_MEMBERS, "known members",
     "when faults are healed, a majority still has its log, which names the members", NULL},
    {ASSUMES_WHOLE_LINKS, "whole links",
     "links between the healthy majority and other nodes work in both directions and in time, or "
     "not at all",
     NULL},
    {ASSUMES_NO_CLOCK_ROLLBACK, "no clock rollback", "the wall clock of a member never jumps back",
     NULL},
    {ASSUMES_BOUNDED_SKEW, "bounded skew",
     "if the options make members compare their wall clocks: offsets, jumps and drift together "
     "move these clocks apart by at most the bound in the options",
     NULL},
    {0, NULL, NULL, NULL},
};

/* A leader numbers its grants. Two leaders in one term would use the same numbers twice. A client
 * can lose nothing that is in the log of every later leader. */
uint32_t properties_guaranteed(uint32_t declared)
{
    uint32_t of_locks = (declared & ELECTION_SAFETY) != 0 ? LOCK_TOKEN_INCREASES : 0;
    uint32_t of_writes = (declared & LEADER_COMPLETENESS) != 0 ? WRITE_DURABILITY : 0;
    return declared | LEGAL_CALLS | FENCING_MONOTONIC | of_locks | of_writes;
}

const char *property_name(uint32_t bit)
{
    sim_assert(__builtin_popcount(bit) == 1);
    const struct property_info *info = property_infos;
    while (info->name != NULL && info->bit != bit)
        info++;
    sim_assert(info->name != NULL);
    return info->name;
}
