/* A log that lacks a write also lacks all later writes of the same leader. So the lost writes are
 * the last ones of earlier terms, if one leader has acknowledged all of these in one term. */
#include "analysis/explain/safety/lost_writes.h"

#include "analysis/explain/history/replay.h"

struct count {
    const struct write_loss_row *row;
    uint64_t seen, kept; /* acknowledged writes of earlier terms; the first `kept` are not lost */
    uint64_t term;
    bool overtaken; /* a later leader has written, so further losses belong to its row */
    bool unclear;
    struct lost_writes lost;
};

static void on_operation(void *context, const struct world *, const struct record *r)
{
    struct count *c = context;
    if (r->detail != OPERATION_ACCEPTED || r->entry == NULL)
        return;
    c->overtaken |= r->entry->term > c->row->term;
    if (r->entry->term >= c->row->term || c->seen++ < c->kept)
        return;
    if (c->lost.node == NODE_NONE) {
        c->lost = (struct lost_writes){.node = r->node, .first = r->at};
        c->term = r->entry->term;
    }
    c->unclear |= c->overtaken || r->entry->term != c->term || r->node != c->lost.node;
    c->lost.last = r->at;
}

bool lost_writes_find(const struct run_record *record, const struct write_loss_row *row,
                      struct lost_writes *lost, struct failure *failure)
{
    struct count c = {.row = row, .kept = UINT64_MAX};
    const struct observer observer
        = {.context = &c, .interest = INTEREST(OPERATION), .on_record = on_operation};
    *lost = (struct lost_writes){.node = NODE_NONE};
    if (!replay_observed(record, &observer, failure))
        return false;
    if (c.seen < row->count)
        return true;
    c = (struct count){.row = row, .kept = c.seen - row->count, .lost = *lost};
    if (!replay_observed(record, &observer, failure))
        return false;
    if (!c.unclear)
        *lost = c.lost;
    return true;
}
