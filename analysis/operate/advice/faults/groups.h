/* Groups the faults, stalls, lossy or slow links, and slow disks of a scenario for root cause
 * analysis. Similar entries form one group. So if all machines pause alike, the one that happens to
 * lead first is not blamed. */
#ifndef CONCLAVE_ADVICE_FAULTS_GROUPS_H
#define CONCLAVE_ADVICE_FAULTS_GROUPS_H

#include "analysis/settings/fixes.h"
#include "scenarios/language/text/arena.h"
#include "sim/scenario.h"

#define FAULT_GROUPS_MAX 8u /* further ones stay in every experiment */

enum group_kind { GROUP_FAULT, GROUP_CHAOS, GROUP_LOSS, GROUP_LATENCY, GROUP_DISK };

struct fault_group {
    enum group_kind kind;
    const struct fault_spec *fault; /* the first entry of GROUP_FAULT */
    unsigned entries;
    /* The share of lost packets, or else seconds: of a message, a sync, or the longest occurrence.
     * INFINITY: the fault never ends. */
    double size;
    double gap; /* mean seconds between two occurrences; 0 if it does not recur */

    /* Where it is. Bit i of a mask stands for node i; only the first 64 nodes have one. */
    bool is_on_links, is_one_way;
    struct selector from, to; /* of the first entry; a fault that hits nodes has only `from` */
    bool is_spread;           /* other entries have other places */
    uint64_t named;           /* the nodes that some entry names */
    uint64_t common;          /* those that each entry names */
};

struct fault_groups {
    struct fault_group list[FAULT_GROUPS_MAX];
    unsigned count;
    /* The group's bit for each entry of the scenario, or 0. The extra entry after the last link is
     * `network:`, and that after the last disk is `disk:`. */
    uint8_t *of_fault, *of_stall, *of_loss, *of_latency, *of_disk, of_chaos;
};

/* Lists the fault groups, which borrow from the scenario. */
void faults_group(struct fault_groups *all, const struct scenario *s, bool with_faults,
                  struct arena *arena);
/* The bits of the links and the disks. */
uint8_t faults_of_hardware(const struct fault_groups *all);
/* Removes the groups with these bits from `s`, a copy of the scenario. If they are only hardware,
 * the copy may have other faults. It then borrows from the arena. */
void faults_remove(const struct fault_groups *all, uint8_t bits, struct scenario *s,
                   struct arena *arena);

/* Whether it stops processes permanently. */
bool fault_group_is_death(const struct fault_group *h);
/* Whether it is a lasting defect that only some machines have. A fault that happens once, or that
 * selects its target by role, is a test of the cluster instead, and needs no repair. */
bool fault_group_is_defect(const struct fault_group *h, const struct scenario *s);
/* The bits of the defects. */
uint8_t faults_defects(const struct fault_groups *all, const struct scenario *s);
/* Whether a restart in these groups begins while the one before it in the scenario still lasts. */
bool faults_have_overlapping_restarts(const struct fault_groups *all, uint8_t bits,
                                      const struct scenario *s);
/* The first member whose disk is such a defect; or NODE_NONE. */
node_id faults_slow_member(const struct scenario *s, struct arena *arena);

#endif
