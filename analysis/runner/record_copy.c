#include "analysis/runner/record_copy.h"

#include <string.h>
#ifdef __GLIBC__
#include <malloc.h>
#endif

#include "analysis/base/memory.h"
#include "sim/metrics.h"
#include "sim/steps/step.h"

#define RESULT_ARRAYS(X)                                                                           \
    X(elections, election_count)                                                                   \
    X(leaderships, leadership_count)                                                               \
    X(misses, miss_count)                                                                          \
    X(group_leaders, group_leader_count)                                                           \
    X(rounds, round_count)                                                                         \
    X(candidacies, candidacy_count)                                                                \
    X(storms, storm_count)                                                                         \
    X(comebacks, comeback_count)                                                                   \
    X(faults, fault_count)                                                                         \
    X(traffic, traffic_count)                                                                      \
    X(violations, violation_count)                                                                 \
    X(outages, outage_count)                                                                       \
    X(overlaps, overlap_count)                                                                     \
    X(write_losses, write_loss_count)                                                              \
    X(stale_writes, stale_write_count)                                                             \
    X(work_periods, work_period_count)                                                             \
    X(watchdog_kills, watchdog_kill_count)                                                         \
    X(client_writes, client_write_count)                                                           \
    X(steps, step_count)                                                                           \
    X(step_nodes, step_node_count)                                                                 \
    X(member_events, member_event_count)                                                           \
    X(write_outages, write_outage_count)

static uint32_t target_count(const struct run_result *r)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < r->fault_count; i++)
        if (r->faults[i].target_begin + r->faults[i].target_count > count)
            count = r->faults[i].target_begin + r->faults[i].target_count;
    return count;
}

static size_t rounded(size_t size)
{
    return (size + 15) / 16 * 16;
}

static const void *place(unsigned char **at, const void *from, size_t size)
{
    void *to = *at;
    if (size > 0)
        memcpy(to, from, size);
    *at += rounded(size);
    return to;
}

static size_t causes_size(const struct run_result *r)
{
    return rounded(r->election_count)
           + ((size_t) r->election_count + r->outage_count + r->write_outage_count)
                 * sizeof(uint32_t);
}

void record_share_result(const struct run_result *from, struct run_record *record)
{
    const size_t outcomes = record->scenario->expectation_count * sizeof *record->expectations;
    unsigned char *at = record->block
        = memory_resize(NULL, 1, rounded(outcomes) + causes_size(from) + 1);
    record->result = *from;
    record->expectations = (void *) at;
    record->causes = at + rounded(outcomes);
}

void record_keep_freed_memory(void)
{
#ifdef __GLIBC__
    (void) mallopt(M_MMAP_THRESHOLD, 16 << 20);
    (void) mallopt(M_TRIM_THRESHOLD, 64 << 20);
#endif
}

void record_copy_result(const struct run_result *from, struct run_record *record)
{
    const size_t metrics = metric_count() * sizeof *from->metrics;
    const size_t targets = target_count(from) * sizeof *from->fault_targets;
    const size_t outcomes = record->scenario->expectation_count * sizeof *record->expectations;
    size_t size = rounded(metrics) + rounded(targets) + rounded(outcomes) + causes_size(from)
                  + rounded(sizeof *from->clients);
#define ADD_SIZE(array, count) size += rounded(from->count * sizeof *from->array);
    RESULT_ARRAYS(ADD_SIZE)
    unsigned char *at = record->block = memory_resize(NULL, 1, size);
    record->result = *from;
#define COPY(array, count)                                                                         \
    record->result.array = place(&at, from->array, from->count * sizeof *from->array);
    RESULT_ARRAYS(COPY)
    record->result.metrics = place(&at, from->metrics, metrics);
    record->result.fault_targets = place(&at, from->fault_targets, targets);
    struct client_view clients = *from->clients;
    clients.outages = record->result.write_outages;
    record->result.clients = place(&at, &clients, sizeof clients);
    record->expectations = (void *) at;
    record->causes = at + rounded(outcomes);
}

uint32_t *record_cause_faults(const struct run_record *record)
{
    return (void *) ((uint8_t *) (uintptr_t) record->causes
                     + rounded(record->result.election_count));
}
