/* At the start all terms are equal, so a wrong quorum gives two leaders in one term. */
#include "analysis/search/fuzz/strategy.h"

static const char *const partitions[] = {"partition: halves",
                                         "partition: halves",
                                         "partition: majority",
                                         "partition: ring",
                                         "isolate: n1",
                                         "isolate: all",
                                         "isolate: minority, direction: in"};

static void draw(struct draft *d)
{
    d->nodes = d->target->sizes[draft_below(d, d->target->size_count)];
    d->length = 4 * TIMEOUTS;
    draft_fault(d, "at: 0s, %s", DRAFT_PICK(d, partitions));
}

const struct strategy cold_strategy = {"cold", "a partition from the start", 1, CAN_CUT, draw};
