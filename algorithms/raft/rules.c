/* Which options turn on which rules of rules.h. */
#include "algorithms/raft/rules.h"

#include "algorithms/raft/raft.h"

static const struct raft_rules rule_sets[] = {
    [RULES_PAPER] = {0},
    [RULES_ETCD] = {
        .refuses_vote_if_leader_known = true,
        .ignores_older_terms = true,
        .judges_same_term_pre_vote = true,
        .grants_pre_vote_despite_leader = true,
        .keeps_drawn_timeout = true,
        .resets_timer_on_new_term_or_role = true,
        .vote_restarts_timer_in_any_role = true,
        .tracks_progress = true,
        .writes_in_parallel = true,
        .acts_on_committed_members = true,
        .checks_health_before_change = true,
        .bans_removed_members = true,
        .counts_ticks = true,
        .waits_for_disk = true,
        .advances_first_timeout = true,
        .advances_if_alone = true,
    },
    [RULES_HASHICORP] = {
        .timer_runs_on = true,
        .uses_detector = true,
        .only_voters_campaign = true,
        .pools_connections = true,
    },
};

static bool chosen(uint32_t choice, bool if_auto)
{
    return choice == CHOICE_AUTO ? if_auto : choice == CHOICE_TRUE;
}

/* Whether a timeout is anything but a random value from election_timeout. */
static bool shapes_timeouts(const struct raft_config *c)
{
    const struct detector_options *o = &c->detector;
    const bool for_candidates = c->candidate_timeout.max > 0 || c->candidate_backoff;
    const bool delays = o->breaker.elections > 0 || o->priority_timeouts || o->load.aware;
    return o->timeouts != DETECTOR_RANDOMIZED || for_candidates || delays;
}

sim_ns raft_tick_of(const struct raft_config *c)
{
    if (c->tick_interval > 0)
        return c->tick_interval;
    return rule_sets[c->rules].counts_ticks ? c->heartbeat_interval : 0;
}

struct raft_rules raft_rules_of(const struct raft_config *c)
{
    struct raft_rules rules = rule_sets[c->rules];
    if (c->pre_vote != PRE_VOTE_TRUE) {
        rules.grants_pre_vote_despite_leader = c->pre_vote == PRE_VOTE_ETCD;
        rules.refuses_pre_vote_if_leader_known = c->pre_vote == PRE_VOTE_KAFKA;
    }
    if (detector_adapts(&c->detector)) /* an estimate changes with each heartbeat */
        rules.keeps_drawn_timeout = false;
    rules.tunes_heartbeats = c->detector.timeouts == DETECTOR_DYNATUNE;
    rules.counts_ticks = raft_tick_of(c) > 0;
    rules.waits_for_disk = chosen(c->wait_for_disk, rules.waits_for_disk);
    rules.advances_first_timeout
        = chosen(c->initial_tick_advance, rules.advances_first_timeout && !c->leader_lease);
    rules.prefers_longest_connected = c->successor == SUCCESSOR_LONGEST_CONNECTED;
    const bool has_loop = rules.counts_ticks || rules.waits_for_disk;
    if (shapes_timeouts(c) || has_loop || rules.prefers_longest_connected)
        rules.uses_detector = true;
    return rules;
}
