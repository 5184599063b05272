#include "sim/observe/writes.h"

#include <string.h>

struct run { /* writes in consecutive entries of one term */
    uint64_t term, first, last;
};

void writes_open(struct writes *w, const struct sim_memory *memory)
{
    *w = (struct writes){.memory = memory, .sidelined = NODE_NONE};
    log_chain_open(&w->chain, memory);
}

void writes_reset(struct writes *w)
{
    w->count = 0;
    log_chain_reset(&w->chain);
    w->newest = (struct log_position){0};
    w->lost = w->noted = 0;
    w->loss_count = 0;
    w->sidelined = NODE_NONE;
    w->knows_the_log = w->out_of_memory = w->may_begin_anew = w->has_loss_row = false;
}

void writes_close(struct writes *w)
{
    log_chain_close(&w->chain);
    memory_release(w->memory, w->runs, w->capacity * sizeof(struct run));
    memory_release(w->memory, w->losses, w->loss_capacity * sizeof(struct write_loss_row));
}

/* ---- Runs ------------------------------------------------------------------------------------ */

static void remove_run(struct writes *w, uint32_t at)
{
    struct run *runs = w->runs;
    sim_assert(at < w->count);
    w->count--;
    memmove(runs + at, runs + at + 1, (w->count - at) * sizeof *runs);
}

static void insert_run(struct writes *w, uint32_t at, struct run run)
{
    sim_assert(run.first <= run.last);
    if (!memory_reserve(w->memory, &w->runs, &w->capacity, sizeof run, w->count + 1)) {
        w->out_of_memory = true;
        return;
    }
    struct run *runs = w->runs;
    sim_assert(at <= w->count);
    memmove(runs + at + 1, runs + at, (w->count - at) * sizeof *runs);
    runs[at] = run;
    w->count++;
}

/* Writes are mostly acknowledged in the order of the log: the last run becomes longer. */
static void add(struct writes *w, struct log_position entry)
{
    struct run *runs = w->runs;
    uint32_t at = w->count;
    sim_assert(entry.index > 0);
    while (at > 0
           && (runs[at - 1].term > entry.term
               || (runs[at - 1].term == entry.term && runs[at - 1].first > entry.index)))
        at--;
    bool follows
        = at > 0 && runs[at - 1].term == entry.term && runs[at - 1].last + 1 == entry.index;
    bool precedes
        = at < w->count && runs[at].term == entry.term && runs[at].first == entry.index + 1;
    if (follows && precedes) {
        sim_assert(runs[at - 1].last < runs[at].last);
        runs[at - 1].last = runs[at].last;
        remove_run(w, at);
    } else if (follows) {
        runs[at - 1].last = entry.index;
    } else if (precedes) {
        runs[at].first = entry.index;
    } else {
        insert_run(w, at, (struct run){entry.term, entry.index, entry.index});
    }
}

/* ---- What a leader has ----------------------------------------------------------------------- */

/* The last index up to which a log has the entries of `term`, as far as known. *end is the end of
 * the log, and goes back to this term. */
static uint64_t held_to(const struct writes *w, uint64_t term, struct log_position *end)
{
    bool known = log_chain_go_back(&w->chain, term, end);
    sim_assert(known == (end->term <= term));
    return known && end->term < term ? 0 : end->index;
}

bool writes_acknowledge(struct writes *w, struct log_position entry)
{
    sim_assert(entry.index > 0);
    w->knows_the_log = true;
    struct log_position end = w->newest;
    if (entry.term < w->newest.term && entry.index > held_to(w, entry.term, &end)) {
        w->lost++;
        return false;
    }
    add(w, entry);
    return true;
}

void writes_forget_terms(struct writes *w)
{
    w->may_begin_anew = true;
}

bool writes_is_later(const struct writes *w, uint64_t term)
{
    return term > w->newest.term || w->may_begin_anew;
}

static bool is_sidelined(const struct writes *w, const struct world *world, node_id leader,
                         uint64_t term)
{
    const bool is_older = w->may_begin_anew && term < w->newest.term;
    if (!is_older || leader == w->leader || !world_is_running(world, w->leader))
        return false;
    const struct node_view newest = world_view(world, w->leader);
    const bool still_leads = newest.role == ROLE_LEADER && newest.term >= w->newest.term;
    return still_leads && world_is_followed(world, w->leader);
}

bool writes_note_sidelined(struct writes *w, const struct world *world, node_id leader,
                           uint64_t term)
{
    if (is_sidelined(w, world, leader, term))
        w->sidelined = leader;
    else if (w->sidelined == leader)
        w->sidelined = NODE_NONE;
    return w->sidelined == leader;
}

uint64_t writes_lead(struct writes *w, uint64_t term, struct log_position before)
{
    if (!writes_is_later(w, term))
        return 0;
    const bool is_anew = term <= w->newest.term;
    log_chain_drop(&w->chain, term); /* the term may have had a leader before it began anew */
    log_chain_note(&w->chain, term, before);
    /* A log with entries of the newest leader has all that this leader's log had before them. */
    struct log_position end = before;
    bool goes_on = !is_anew && log_chain_go_back(&w->chain, w->newest.term, &end)
                   && end.term == w->newest.term;
    uint64_t lost = 0;
    struct run *runs = w->runs;
    end = before;
    for (uint32_t i = w->count; i-- > 0 && !(goes_on && runs[i].term < w->newest.term);) {
        if (runs[i].term >= term && !is_anew)
            continue; /* its own, acknowledged already */
        uint64_t held = held_to(w, runs[i].term, &end);
        if (held >= runs[i].last)
            continue;
        if (held < runs[i].first) {
            lost += runs[i].last - runs[i].first + 1;
            remove_run(w, i);
        } else {
            lost += runs[i].last - held;
            runs[i].last = held;
        }
    }
    sim_assert(w->count == 0 || runs[0].first > 0);
    w->newest = (struct log_position){before.index + 1, term};
    w->may_begin_anew = w->has_loss_row = false;
    w->lost += lost;
    return lost;
}

void writes_note_losses(struct writes *w, sim_ns at)
{
    struct write_loss_row *rows = w->losses;
    sim_assert(w->lost > w->noted);
    if (!w->has_loss_row) {
        if (!memory_reserve(w->memory, &w->losses, &w->loss_capacity, sizeof *rows,
                            w->loss_count + 1)) {
            w->out_of_memory = true;
            return;
        }
        rows = w->losses;
        rows[w->loss_count++]
            = (struct write_loss_row){.at = at, .leader = w->leader, .term = w->newest.term};
        w->has_loss_row = true;
    }
    rows[w->loss_count - 1].count += w->lost - w->noted;
    w->noted = w->lost;
}
