/* The permanent failures that trials inject into a cluster. */
#ifndef CONCLAVE_ADVISER_TESTBED_CASES_H
#define CONCLAVE_ADVISER_TESTBED_CASES_H

#include <stdio.h>

#include "analysis/settings/fixes.h"
#include "sim/scenario.h"

/* X(NAME, failure and scope in JSON, label in tables, all such cases, words before the target,
 * words between two targets) */
#define CASE_KINDS(X)                                                                              \
    X(MACHINE, "crash", "machine", "machine lost", "the loss of any one machine",                  \
      "the loss of machine", NULL)                                                                 \
    X(PROCESS, "kill", "process", "process killed", "a SIGKILL of any one process",                \
      "a SIGKILL of process", NULL)                                                                \
    X(UNHEALTHY, "unhealthy", "process", "service failed", "a service failure on any member",      \
      "a service failure on", NULL)                                                                \
    X(REGION, "crash", "region", "region lost", "the loss of any one region",                      \
      "the loss of region", NULL)                                                                  \
    X(MACHINE_ISOLATED, "cut", "machine", "machine isolated", "the isolation of any one machine",  \
      "the isolation of machine", NULL)                                                            \
    X(REGION_ISOLATED, "cut", "region", "region isolated", "the isolation of any one region",      \
      "the isolation of region", NULL)                                                             \
    X(LINK, "link", "region", "two-way partition", "any two-way partition", "a partition between", \
      " and ")                                                                                     \
    X(ONE_WAY, "one_way", "region", "one-way partition", "any one-way partition",                  \
      "a one-way partition from", " to ")                                                          \
    X(STORE, "store", "store", "store lost", "the loss of the store", "the loss of the", NULL)     \
    X(MAINTENANCE, "maintenance", "machine", "loss in maintenance",                                \
      "the loss of a machine during maintenance", "the loss of", " during maintenance of ")        \
    X(REPLACEMENT, "replace", "process", "dead member replaced",                                   \
      "the replacement of a dead member", "the replacement of", NULL)

#define CASE_ENUM(name, ...) CASE_##name,
enum case_kind { CASE_KINDS(CASE_ENUM) CASE_KIND_COUNT };
#undef CASE_ENUM

extern const struct case_words {
    const char *failure, *scope, *label, *all, *before, *between;
} case_words[CASE_KIND_COUNT];

/* In a smaller cluster, every case is tried. */
static inline bool cluster_is_large(const struct scenario *s)
{
    return scenario_first_members(s) > 5;
}

/* Whether the members keep their lock or lease in a store. */
bool cluster_has_store(const struct scenario *s);

/* A region or a machine, or else one node. */
struct target {
    const struct region *group;
    node_id node; /* of a machine: one of its nodes; of a region or the store: NODE_NONE */
};

struct failure_case {
    enum case_kind kind;
    struct target first, second; /* `second` only if the kind has words between two targets */
};

/* Whether the scenario gives two nodes the same role, settings, region and links. */
bool nodes_are_alike(const struct scenario *s, node_id a, node_id b);
/* Whether the two cases must have the same outcome. `leaders[i]` says whether member i can lead.
 * Members that never lead are not symmetric, because an algorithm can still prefer one of them.
 * With NULL, it is enough that the targets are alike. */
bool cases_are_symmetric(const struct scenario *s, const bool *leaders,
                         const struct failure_case *a, const struct failure_case *b);

/* The machine of a node. */
struct target target_machine(const struct scenario *s, node_id id);
/* Whether the target is a service, or a machine without a member. */
bool target_is_service(const struct scenario *s, struct target target);
/* False for NODE_NONE. */
bool target_has(const struct scenario *s, struct target target, node_id id);

/* Whether the node can fail: it is neither a spare nor part of an external store. */
bool node_takes_part(const struct scenario *s, node_id id);

/* Lists the cases by kind, and returns their number; with `cases` NULL, it only counts them. A
 * large cluster gets cases only for the members in `leaders`, which is by node, and for the first
 * and the last of the nodes that are alike. Of the services that are alike and have machines of
 * their own, only the first goes down for maintenance. */
size_t cases_list(const struct scenario *s, const bool *leaders, struct failure_case *cases);

void target_write(FILE *out, const struct scenario *s, struct target target);
/* "eu", "eu to us" */
void case_write_targets(FILE *out, const struct scenario *s, const struct failure_case *c);
/* Whether a planned step, such as a stop for maintenance, comes before the failure. */
bool case_has_preparation(const struct failure_case *c);
/* The time after which the system starts a killed member again; 0: it does not. */
sim_ns case_restart_time(const struct scenario *s);
/* Writes the end of a `kill` of a member, such as ", for: 10s", if the system starts it again. */
void case_write_restart(FILE *out, const struct scenario *s);
/* Writes entries of `faults:` in flow style. Except for such a restart, the failure never ends. */
void case_write_faults(FILE *out, const struct scenario *s, const struct failure_case *c,
                       sim_ns prepared_at, sim_ns at);
/* When the last of these entries begins. */
sim_ns case_last_fault_at(const struct failure_case *c, sim_ns prepared_at, sim_ns at);

#endif
