/* The list of runs of a sweep or a hunt: seeds x variants x values of --vary x failures. The number
 * of a run does not depend on jobs, shards or interruptions. */
#ifndef CONCLAVE_RUNNER_PLAN_H
#define CONCLAVE_RUNNER_PLAN_H

#include "analysis/runner/load.h"
#include "scenarios/language/text/arena.h"

struct plan {
    struct scenario **scenarios; /* one for each variant; owned */
    char **names;                /* names of the variants, or "" */
    unsigned variant_count;
    /* With --each-fault: the scenarios before they were divided; owned. Their faults have their
     * places in the file, so warnings are about these. */
    struct scenario **undivided;
    unsigned undivided_count;
    uint64_t seed_first, seed_count;
    uint64_t shard, shard_count; /* this process has the runs with index % shard_count == shard */
    struct arena arena;
};

struct plan_request {
    struct load_request load;
    struct text_list variants; /* none: all variants of the scenario; NULL among them: its base */
    struct text_list vary;     /* KEY=V1,V2,… */
    uint64_t seed_first, seed_count;
    uint64_t shard, shard_count; /* shard_count 0: the environment of an array job decides */
    bool each_fault;             /* each variant becomes one for each failure; see each_fault.h */
    const char *label; /* of one of several files: it begins the names of the variants; or NULL */
};

/* Errors go to standard error. */
enum exit_status plan_make(const struct plan_request *request, const struct loaded *loaded,
                           struct plan *plan);
/* Adds the variants of one more file. The caller frees the plan, also after an error. */
enum exit_status plan_add_file(const struct plan_request *request, const struct loaded *loaded,
                               struct plan *plan);
void plan_free(struct plan *plan);
/* Whether any variant has a store; and whether scenario_needs_ignore_store() for any. */
bool plan_has_store(const struct plan *plan);
bool plan_needs_ignore_store(const struct plan *plan);
/* Adds that key to the request's --set. */
void plan_request_ignore_store(struct arena *arena, struct plan_request *request);
/* Sets only the shard: from --shard, or from the environment of a Slurm array or an indexed
 * Kubernetes job. */
enum exit_status plan_choose_shard(const struct plan_request *request, struct plan *plan);

/* Runs have indexes from 0: first all seeds of the first variant, and so on. The database adds 1.
 */
uint64_t plan_run_count(const struct plan *plan);
unsigned plan_variant(const struct plan *plan, uint64_t index);
uint64_t plan_seed(const struct plan *plan, uint64_t index);
bool plan_is_mine(const struct plan *plan, uint64_t index);
/* The index of this shard's n-th run. Both begin at 0. */
uint64_t plan_mine(const struct plan *plan, uint64_t n);

#endif
