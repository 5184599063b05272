#include "analysis/explain/election/diff.h"

#include <stdlib.h>

#include "analysis/base/memory.h"

const char *const election_change_names[] = {"same", "moves", "vanishes", "appears"};

#define NEAR SECOND

static bool is_near(sim_ns a, sim_ns b)
{
    return a - b <= NEAR && b - a <= NEAR;
}

static bool meets(const struct election_row *a, const struct election_row *b)
{
    if (a->trigger != b->trigger)
        return false;
    if (a->trigger == TRIGGER_STARTUP)
        return true;
    if (a->lost != TIME_NONE && b->lost != TIME_NONE)
        return a->lost == b->lost;
    return is_near(a->started, b->started);
}

static bool is_same(const struct election_row *a, const struct election_row *b)
{
    return a->started == b->started && a->decided == b->decided && a->winner == b->winner
           && a->outcome == b->outcome && a->rounds == b->rounds;
}

size_t elections_pair(const struct run_result *here, const struct run_result *there,
                      struct election_pair *pairs)
{
    size_t count = 0;
    uint32_t next = 0;
    for (uint32_t i = 0; i < here->election_count; i++) {
        const struct election_row *a = &here->elections[i];
        uint32_t found = next;
        while (found < there->election_count && !meets(a, &there->elections[found]))
            found++;
        if (found == there->election_count) {
            pairs[count++] = (struct election_pair){PAIR_VANISHED, a, NULL};
            continue;
        }
        for (; next < found; next++)
            pairs[count++] = (struct election_pair){PAIR_APPEARED, NULL, &there->elections[next]};
        const struct election_row *b = &there->elections[next++];
        pairs[count++] = (struct election_pair){is_same(a, b) ? PAIR_SAME : PAIR_MOVED, a, b};
    }
    for (; next < there->election_count; next++)
        pairs[count++] = (struct election_pair){PAIR_APPEARED, NULL, &there->elections[next]};
    return count;
}

bool election_diff_find(const struct run_record *here, const struct scenario *changed,
                        uint64_t events_max, struct election_diff *diff, struct failure *failure)
{
    *diff = (struct election_diff){0};
    if (!run_once(changed, here->result.seed, events_max, NULL, &diff->record, failure))
        return false;
    const size_t most = (size_t) here->result.election_count + diff->record.result.election_count;
    diff->pairs = memory_array(most, sizeof *diff->pairs);
    diff->count = elections_pair(&here->result, &diff->record.result, diff->pairs);
    return true;
}

void election_diff_clear(struct election_diff *diff)
{
    free(diff->pairs);
    run_record_free(&diff->record);
}
