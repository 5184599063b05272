#include "analysis/settings/option_roles.h"

#include <stddef.h>
#include <string.h>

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
    "forward_timeout",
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
    "skew_bound",
    "stop_delay",
    "store",
    "store_election_timeout",
    "store_heartbeat_interval",
    "store_nodes",
    "stored_as",
    "sync_time",
    "tick_interval",
    "timers_first",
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
    {"steps_down", "an isolated holder keeps working beside its successor"},
    {"track_script", "the address stays with a failed service"},
    {"renewal_checks_owner", "a stale holder can renew the lock of its successor"},
    {"release_checks_owner", "a stale holder can delete the lock of its successor"},
};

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

bool option_loses_nothing(const char *option, const char *value, const char *instead)
{
    if (strcmp(option, "steps_down") != 0)
        return strcmp(value, "false") == 0;
    const bool ignores_silence = strcmp(value, "never") == 0 || strcmp(value, "when_refused") == 0;
    return ignores_silence || (instead != NULL && strcmp(instead, "at_deadline") == 0);
}
