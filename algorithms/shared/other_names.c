#include "algorithms/shared/other_names.h"

#include <string.h>

#include "algorithms/lock/lock.h"

const struct other_name algorithm_other_names[] = {
    {"openbao", "`hashicorp_raft`"},
    {"dqlite", "`libraft`"},
    {"chubby", "`lease`"},
    {"ble", "`ballot_leader_election`"},
    {"omnipaxos", "`ballot_leader_election`"},
    {"vr", "`viewstamped_replication`"},
    {"vsr", "`viewstamped_replication`"},
    {"vrr", "`viewstamped_replication`"},
    {"fle", "`fast_leader_election`"},
    {"zab", "`fast_leader_election`"},
    {"changroberts", "`ring`"},
    {"lcr", "`ring`"},
    {"lelann", "`ring`"},
    {"hs", "`hirschberg_sinclair`"},
    {"garciamolina", "`bully` or `invitation`"},
    {"operator", "`manual_failover`"},
    {NULL, NULL},
};

bool algorithm_yields_name(const struct algorithm *algorithm)
{
    return algorithm == &lock_algorithm;
}

bool algorithm_replaces_ours(const struct algorithm *algorithm)
{
    const size_t length = strlen(lock_algorithm.name);
    const bool has_name = strlen(algorithm->name) == length
                          && memcmp(algorithm->name, lock_algorithm.name, length) == 0;
    return has_name && algorithm != &lock_algorithm;
}
