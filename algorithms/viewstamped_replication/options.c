/* The options of `viewstamped_replication`, and what they guarantee. */
#include "algorithms/shared/leader_lease.h"
#include "algorithms/viewstamped_replication/viewstamped_replication.h"

static const char *const recovery_words[] = {"disk", "replicas", NULL};

const struct field vr_options[VR_OPTIONS] = {
    FIELD(struct vr_config, commit_interval, FIELD_DURATION, "75ms",
          "time between two Commit messages of an idle primary, which are its heartbeats",
          "VR Revisited, section 4.1"),
    FIELD(
        struct vr_config, view_change_timeout, FIELD_DURATION, "300ms",
        "a replica starts the next view if it hears nothing from the primary for this long, or if "
        "a view change takes this long",
        "VR Revisited, section 4.2"),
    FIELD_WORDS(struct vr_config, recovery, FIELD_CHOICE, "disk", recovery_words,
                "where a replica that restarts finds its view. disk: it has stored the view, and "
                "takes part at once; replicas: it stores nothing, and takes part only when it has "
                "learned the view from f+1 others. If more than f replicas are down or recovering "
                "at the same time, the group is lost for ever",
                "VR Revisited, section 4.3"),
    FIXED_OR_PHI_OPTION(
        struct vr_config, detector,
        "how long the primary may be silent. fixed: view_change_timeout; phi_accrual: an "
        "estimate from the intervals between its Commits"),
    QUORUM_OPTION(struct vr_config, "how many replicas must agree to a new view",
                  "VR Revisited: f+1 of 2f+1"),
    DETECTOR_OPTIONS(struct vr_config, detector),
    FIELD(struct vr_config, leader_lease, FIELD_BOOL, "false",
          "each Commit that a quorum acknowledges gives the primary a lease; the replicas that "
          "acknowledged it join no view change before the lease ends. The primary starts no write "
          "to an outside resource without a lease",
          "VR Revisited, section 6.3"),
    FIELD(struct vr_config, clock_drift_bound, FIELD_DRIFT, "1000ppm",
          "how much faster one clock may run than another; makes leases shorter",
          "Ongaro 2014, section 6.4.1"),
    LOAD_OPTIONS(struct vr_config, detector.load,
                 "a busy primary (see load_threshold) starts the next view in which the least busy "
                 "replica is primary"),
    FIELD(struct vr_config, pre_vote, FIELD_BOOL, "false",
          "before a replica starts a new view, it asks whether a quorum also hears from no primary",
          "not in the paper; after Ongaro 2014, section 9.6"),
};

const char *vr_check(const void *config, unsigned nodes, const char **option)
{
    const struct vr_config *c = config;
    *option = "commit_interval";
    if (c->commit_interval <= 0)
        return "must be greater than 0";
    *option = "view_change_timeout";
    if (c->view_change_timeout <= c->commit_interval)
        return "must be greater than commit_interval, or every Commit comes too late";
    *option = "clock_drift_bound";
    if (c->clock_drift_bound < 0)
        return "must not be negative";
    const char *wrong = quorum_check(&c->quorum, nodes, option);
    return wrong != NULL ? wrong : detector_check(&c->detector, option);
}

/* If the quorum is larger than a majority, a crashed minority can prevent every view change.
 *
 * Without a disk, crashes can end the group. They can also revive an old vote: a replica asks for a
 * view, crashes, and returns to the view before, but its message still arrives. So the primary of
 * the old view keeps its quorum while the next one gets one, too (Michael, Ports, Sharma and
 * Szekeres 2017). */
uint32_t vr_promises_with(const void *config, unsigned nodes)
{
    const struct vr_config *c = config;
    uint32_t invariants = ELECTION_SAFETY | VOTE_ONCE | TERM_MONOTONIC | LEADER_HAS_QUORUM;
    if (c->recovery == VR_RECOVERY_REPLICAS)
        return invariants;
    bool meet = c->quorum.rule != QUORUM_COUNT || c->quorum.count > nodes / 2;
    if (c->leader_lease && meet) /* the quorums of a lease and of a view change share a replica */
        invariants |= LEASE_EXCLUSIVE;
    if (quorum_is_a_majority(&c->quorum, nodes))
        invariants |= EVENTUAL_LEADER | EVENTUAL_AGREEMENT;
    sim_assert((invariants & ~viewstamped_replication_algorithm.promises) == 0);
    return invariants;
}

sim_ns vr_election_timeout(const void *config, unsigned)
{
    const struct vr_config *c = config;
    return c->view_change_timeout;
}

/* In the worst case, the one replica that can lead is the last in turn. Lost messages may cost as
 * much again. */
sim_ns vr_liveness_bound(const void *config, unsigned nodes)
{
    const struct vr_config *c = config;
    int64_t timeouts = 3 * ((int64_t) nodes + 2);
    if (c->leader_lease) /* a replica that has granted a lease joins one timeout later */
        timeouts += 2;
    int64_t times = c->pre_vote ? 2 : 1; /* a replica that asks too early must ask again */
    sim_ns bound = sim_add(sim_times(c->view_change_timeout, timeouts),
                           detector_delay(&c->detector, c->view_change_timeout, 0));
    return sim_times(bound, times);
}

int64_t vr_drift_bound(const void *config)
{
    const struct vr_config *c = config;
    return c->leader_lease ? leader_lease_drift(c->clock_drift_bound) : INT64_MAX;
}

struct leader_needs vr_needs(const void *config, unsigned nodes)
{
    const struct vr_config *c = config;
    return quorum_needs(&c->quorum, nodes);
}
