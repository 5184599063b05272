#include "analysis/explain/advice/settings/algorithm_facts.h"

#include <stddef.h>
#include <string.h>

#define TIMING(...) ((const struct timing_fact[]){__VA_ARGS__, {0}})

/* The sensible ranges span what the real systems with these algorithms ship. */
static const struct timing_fact ranked[] = {
    {"detection_timeout", "100ms..5s", .usual = "1s"},
    {"message_delay", .sensible = "10ms..500ms"},
    {"heartbeat_interval", "20ms..200ms", .share = "0..1/4"},
    {0},
};

static const struct {
    const char *algorithm;
    const struct timing_fact *facts;
} timings[] = {
    {"raft", TIMING({"election_timeout", "150ms..5s", .usual = "1s"},
                    {"heartbeat_interval", "15ms..200ms", .share = "0..1/4"})},
    {"bully", ranked},
    {"ring", ranked},
    {"hirschberg_sinclair", ranked},
    {"lease", TIMING({"lease_duration", .sensible = "5s..270s"},
                     {"renew_deadline", "5s..20s", .share = "2/3..2/3"},
                     {"retry_period", "1s..5s", .share = "0..1/5"})},
    {"lock", TIMING({"ttl", "5s..120s", .can_be_off = true}, {"renew_interval", .share = "0..1/2"},
                    {"renew_deadline", .share = "0..9/10"}, {"retry_interval", .share = "0..1/5"})},
    {"vrrp",
     TIMING({"advert_int", .sensible = "1s..3s"}, {"down_timer_adverts", .sensible = "3..10"},
            {"script_fall", .sensible = "1..10"})},
    {"hashicorp_raft",
     TIMING({"heartbeat_timeout", .sensible = "1s..10s"}, {"election_timeout", .share = "1..1"},
            {"leader_lease_timeout", .share = "1/2..1/2"})},
    {"kraft", TIMING({.name = "fetch_timeout"}, {"election_timeout", .sensible = "500ms..5s"})},
    {"mongodb", TIMING({.name = "election_timeout"}, {"heartbeat_interval", .share = "0..1/2"})},
    {"patroni", TIMING({"ttl", .sensible = "20s..120s"}, {"loop_wait", .share = "0..1/3"},
                       {"retry_timeout", .share = "1/3..1/3"})},
    {"redis_sentinel", TIMING({"down_after", .sensible = "5s..60s"})},
    {"fast_leader_election",
     TIMING({"sync_limit", .sensible = "2..10"}, {"tick_time", .sensible = "500ms..6s"})},
    {"zookeeper_recipe",
     TIMING({"session_timeout", .sensible = "4s..40s"}, {"tick_time", .share = "1/20..1/2"})},
    {"kafka_controller",
     TIMING({"session_timeout", .sensible = "6s..60s"}, {"tick_time", .share = "1/20..1/2"})},
    {"health_check", TIMING({.name = "check_interval"}, {"failures", .sensible = "2..10"})},
    {"ballot_leader_election", TIMING({"heartbeat_delay", .sensible = "100ms..5s"})},
    {"viewstamped_replication", TIMING({"view_change_timeout", .sensible = "100ms..5s"},
                                       {"commit_interval", .share = "0..1/2"})},
    {"invitation", TIMING({"watch_interval", .sensible = "100ms..5s"},
                          {"answer_timeout", .sensible = "50ms..2s"})},
    {"hierarchical", TIMING({"global_election_timeout", .sensible = "500ms..5s"},
                            {"global_heartbeat_interval", .share = "0..1/3"},
                            {"regional_election_timeout", .sensible = "150ms..2s"})},
};

const struct algorithm_remedy algorithm_remedies[] = {
    {"bully", "quorum_lease", "always", "with short timeouts, lost messages cause more downtime"},
    {"lease", "request_timeout", "2s", "a request to a slow store fails after the request timeout"},
    {"vrrp", "track_script", "true", "a spurious failure of the script causes a failover"},
    {"patroni", "synchronous_mode", "true", "each write waits for a standby"},
    {"redis_sentinel", "min_replicas_to_write", "1", "a master without a replica refuses writes"},
    {0},
};

const struct algorithm_bug algorithm_bugs[] = {
    {"lock", "release_checks_owner", "false", "true",
     "compare the owner and delete the lock in one atomic operation"},
    {"lock", "renewal_checks_owner", "false", "true",
     "compare the owner and extend the lock in one atomic operation"},
    {"lock", "steps_down", "never", "when_refused",
     "check the lock regularly, and stop the leader's work when it is lost"},
    {0},
};

static const char *const facts[] = {
    "answer_deadline",
    "arbiters",
    "changes_server",
    "check_data_directory",
    "clients_use_wait",
    "drift_bound",
    "enforce_deadline",
    "exit_delay",
    "failover_restarts_delay",
    "handling_time",
    "holder_watches",
    "initial_log",
    "initial_zxid",
    "queue",
    "reaction_time",
    "region_size",
    "repeat_begin_epoch",
    "replication",
    "retransmission",
    "rules",
    "sentinels",
    "stop_delay",
    "store",
    "store_election_timeout",
    "store_heartbeat_interval",
    "store_nodes",
    "stored_as",
    "sync_time",
    "tick_interval",
    "version",
    "wait_for_disk",
    "watch_timeout",
    "whole_seconds",
};

static const struct {
    const char *option, *loss;
} protections[] = {
    {"require_majority", "a partition can cause split brain"},
    {"quorum_lease", "two coordinators can overlap"},
    {"check_quorum", "an isolated leader no longer steps down"},
    {"synchronous_mode", "a failover can lose writes"},
    {"synchronous_mode_strict", "a failover can lose writes"},
    {"min_replicas_to_write", "a failover can lose more writes"},
    {"min_replicas_max_lag", "a failover can lose more writes"},
    {"track_script", "the address stays with a failed service"},
    {"renewal_checks_owner", "a stale holder can renew the lock of its successor"},
    {"release_checks_owner", "a stale holder can delete the lock of its successor"},
};

const struct timing_fact *algorithm_timing(const char *algorithm)
{
    for (size_t i = 0; i < sizeof timings / sizeof *timings; i++)
        if (strcmp(timings[i].algorithm, algorithm) == 0)
            return timings[i].facts;
    return NULL;
}

bool option_is_fact(const char *option)
{
    for (size_t i = 0; i < sizeof facts / sizeof *facts; i++)
        if (strcmp(facts[i], option) == 0)
            return true;
    return false;
}

const char *option_protects(const char *option)
{
    for (size_t i = 0; i < sizeof protections / sizeof *protections; i++)
        if (strcmp(protections[i].option, option) == 0)
            return protections[i].loss;
    return NULL;
}
