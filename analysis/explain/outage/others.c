#include "analysis/explain/outage/others.h"

#include <stdlib.h>

#include "analysis/base/memory.h"
#include "analysis/record/origins.h"

#define NEGLIGIBLE_SHARE 10 /* the others need at least 1/10 of the total */
#define EXAMINED_MAX 32u
#define EXAMINED_OF_PROGRAM_MAX 2u /* each costs a run of real processes */
#define EVENTS_MAX (COUNTERFACTUAL_EVENTS_MAX / 4)

static int by_length(const void *first, const void *second)
{
    const struct outage *a = first, *b = second;
    if (a->end - a->begin != b->end - b->begin)
        return a->end - a->begin < b->end - b->begin ? 1 : -1;
    return a->number < b->number ? -1 : 1;
}

static uint32_t examined_max(const struct run_record *record)
{
    const struct plugin_origin *origin = plugin_origin_of(record->scenario);
    const bool runs_program = origin != NULL && origin->program != NULL;
    const uint32_t most = runs_program ? EXAMINED_OF_PROGRAM_MAX : EXAMINED_MAX;
    const uint64_t affordable = EVENTS_MAX / (record->result.events + 1);
    return affordable < most ? (uint32_t) affordable : most;
}

bool other_outages_find(const struct run_record *record, const struct outage *explained,
                        struct account *account, struct failure *failure)
{
    *account = (struct account){.count = 0};
    struct outage *others = memory_array(outage_total(record), sizeof *others);
    uint32_t count = 0;
    sim_ns sum = 0;
    for (uint32_t i = 1; i < outage_total(record); i++) {
        const struct outage o = outage_of(record, i);
        if (o.kind != explained->kind || i == explained->number)
            continue;
        others[count++] = o;
        sum += o.end - o.begin;
    }
    qsort(others, count, sizeof *others, by_length);
    const bool matter = sum > (sum + explained->end - explained->begin) / NEGLIGIBLE_SHARE;
    const bool good
        = !matter
          || account_of_several(record, others, count, examined_max(record), account, failure);
    free(others);
    return good;
}
