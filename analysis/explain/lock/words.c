#include "analysis/explain/lock/words.h"

#include "algorithms/lock/lock.h"
#include "analysis/record/leaderships.h"
#include "analysis/record/phrase_node.h"
#include "analysis/runner/summary/own_words.h"

#define STEPPED_DOWN "{node} stepped down"

/* Texts of sim/words.h about the holder. If another node acted, its name comes first. */
static const struct {
    const char *event, *reason;
} texts[] = {
    [LOCK_ENDS_EXPIRED] = {.event = "The lock of {node} expired after {ttl}"},
    [LOCK_ENDS_DISCONNECTED] = {.event = "The lock of {node} ended when its connection closed"},
    [LOCK_ENDS_LOST] = {.event = "The store lost the lock of {node} in a restart or failover"},
    [LOCK_ENDS_RELEASED] = {.event = "{node} released the lock"},
    [LOCK_ENDS_DELETED] = {.event = " deleted the lock of {node}"},
    [LOCK_RENEWED_BY_OTHER] = {.event = " renewed the lock of {node}"},
    [LOCK_QUITS_AT_DEADLINE] = {STEPPED_DOWN, "no renewal had succeeded before its deadline"},
    [LOCK_QUITS_REFUSED] = {STEPPED_DOWN, "the store refused its renewal"},
    [LOCK_QUITS_NOTIFIED] = {STEPPED_DOWN, "its watch showed that the lock had ended"},
    [LOCK_QUITS_DISCONNECTED] = {STEPPED_DOWN, "the connection that held its lock had closed"},
    [LOCK_QUITS_AT_CONNECTION_ERROR]
    = {STEPPED_DOWN, "of its first error, a closed connection to the store"},
    [LOCK_QUITS_AT_STORE_ERROR]
    = {STEPPED_DOWN, "of its first error, after the store had lost its leader"},
    [LOCK_LOSS_IGNORED] = {.event = "{node} ignored the loss of its lock"},
    [LOCK_REQUEST_ABANDONED] = {.event = "{node} abandoned its request for the lock"},
};

void lock_incident_print(FILE *out, const struct scenario *s, const struct lock_incident *what)
{
    sim_assert(what->kind < sizeof texts / sizeof *texts);
    if (what->by != NODE_NONE)
        fputs(phrase_node(s, what->by).text, out);
    own_words_put(out, s, what->holder, texts[what->kind].event);
}

const char *lock_step_down_reason(const struct history *h, node_id node, sim_ns at)
{
    for (size_t i = 0; i < h->locks.count; i++) {
        const struct timed_incident *row = &h->locks.rows[i];
        const char *reason = texts[row->what.kind].reason;
        if (row->at == at && row->what.holder == node && reason != NULL)
            return reason;
    }
    return NULL;
}

const struct timed_incident *lock_end_before(const struct history *h,
                                             const struct run_result *result,
                                             const struct election_row *row)
{
    const struct leadership_row *previous = leadership_before(result, row);
    for (size_t i = 0; previous != NULL && i < h->locks.count; i++) {
        const struct timed_incident *end = &h->locks.rows[i];
        const bool is_between = end->at >= previous->begin && end->at <= row->decided;
        if (is_between && end->what.kind <= LOCK_ENDS_DELETED && end->what.holder == previous->node)
            return end;
    }
    return NULL;
}

static bool expired_across_clock_jump(const struct history *h, const struct scenario *s,
                                      const struct timed_incident *end)
{
    const struct lock_config *config = s->configs[end->what.holder];
    if (end->what.kind != LOCK_ENDS_EXPIRED || !lock_is_key(config))
        return false;
    for (node_id id = s->nodes; id < s->nodes + s->services; id++) {
        const struct record *jump
            = history_last(h, id, INTEREST(CLOCK_JUMPED), (struct sim_range){0, end->at});
        if (jump == NULL)
            continue;
        const sim_ns prolonged_by = jump->value < 0 ? -jump->value : 0;
        if (end->at - jump->at <= sim_add(config->ttl, prolonged_by))
            return true;
    }
    return false;
}

static bool was_abandoned(const struct history *h, uint64_t owner)
{
    for (size_t i = 0; i < h->locks.count; i++) {
        const struct lock_incident *what = &h->locks.rows[i].what;
        if (what->kind == LOCK_REQUEST_ABANDONED && what->owner == owner)
            return true;
    }
    return false;
}

/* The end of the next lock after `end`, if its client had abandoned the request; else NULL. */
static const struct timed_incident *unused_lock_after(const struct history *h,
                                                      const struct timed_incident *end)
{
    for (const struct timed_incident *row = end + 1; row < h->locks.rows + h->locks.count; row++)
        if (row->what.kind <= LOCK_ENDS_DELETED)
            return was_abandoned(h, row->what.owner) ? row : NULL;
    return NULL;
}

void lock_end_print(FILE *out, const char *before, const struct history *h,
                    const struct scenario *s, const struct timed_incident *end)
{
    fputs(before, out);
    lock_incident_print(out, s, &end->what);
    if (expired_across_clock_jump(h, s, end))
        fputs(", during which a wall clock of the store had jumped", out);
    fputc('.', out);
    const struct timed_incident *unused = unused_lock_after(h, end);
    if (unused != NULL)
        fprintf(out, " The store then granted a request that %s abandoned. That lock ended %s %s.",
                phrase_node(s, unused->what.holder).text, unused->is_overdue ? "before" : "at",
                phrase_instant(unused->at).text);
}
