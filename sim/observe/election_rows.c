#include "sim/observe/election_rows.h"

#include <string.h>

void election_rows_open(struct election_rows *e, const struct sim_memory *memory, bool over_store)
{
    *e = (struct election_rows){.memory = memory, .over_store = over_store};
}

void election_rows_reset(struct election_rows *e)
{
    e->count = e->round_count = 0;
    e->open = e->against_healthy = e->out_of_memory = e->frozen = false;
    e->messages = e->messages_before = e->messages_base = e->winner_term = 0;
    memset(&e->round, 0, sizeof e->round);
}

void election_rows_close(struct election_rows *e)
{
    memory_release(e->memory, e->rows, e->capacity * sizeof(struct election_row));
    memory_release(e->memory, e->rounds, e->round_capacity * sizeof(struct round_row));
}

struct election_row *election_rows_last(const struct election_rows *e)
{
    return e->count == 0 ? NULL : election_rows_at(e, e->count);
}

struct election_row *election_rows_at(const struct election_rows *e, uint32_t number)
{
    sim_assert(number > 0);
    sim_assert(number <= e->count);
    return (struct election_row *) e->rows + (number - 1);
}

/* ---- Messages ----------------------------------------------------------------------------------
 */

/* Members that elect over a shared store go on with the same questions after the election: to renew
 * the lease, and to watch it. Such an election therefore ends when it is decided. Elsewhere, later
 * answers still belong to the election. */
static bool counts_on(const struct election_rows *e, const struct election_row *row)
{
    return !e->over_store || row->outcome != ELECTION_WON;
}

/* Messages after `base` belong to the next election. */
static void move_base(struct election_rows *e, uint64_t base)
{
    sim_assert(base >= e->messages_base);
    struct election_row *row = election_rows_last(e);
    if (row != NULL && counts_on(e, row) && !e->frozen)
        row->messages = base - e->messages_base;
    e->messages_base = base;
    e->frozen = false;
}

void election_rows_freeze(struct election_rows *e, bool in_callback)
{
    struct election_row *row = election_rows_last(e);
    sim_assert(row != NULL);
    sim_assert(!e->frozen);
    if (counts_on(e, row))
        row->messages = (in_callback ? e->messages_before : e->messages) - e->messages_base;
    e->frozen = true;
}

/* Each row agrees with its outcome, and only the last one may be open. */
static void audit(const struct election_rows *e)
{
    for (uint32_t number = 1; number <= e->count; number++) {
        const struct election_row *row = election_rows_at(e, number);
        bool won = row->outcome == ELECTION_WON;
        sim_assert(row->number == number);
        sim_assert(won == (row->winner != NODE_NONE));
        sim_assert(won == (row->decided != TIME_NONE));
        sim_assert(won || row->recognized == TIME_NONE);
        sim_assert(won || row->agreed == TIME_NONE);
        sim_assert(row->decided_record >= row->started_record);
        sim_assert(row->outcome != ELECTION_OPEN || (e->open && number == e->count));
    }
}
void election_rows_finish(struct election_rows *e)
{
    audit(e);
    move_base(e, e->messages);
}

/* The election's messages begin with the opener's first question: with its pre-campaign for this
 * term, if there was one. */
static uint64_t first_message(const struct election_rows *e, const struct candidacy *opener)
{
    sim_assert(e->messages_before <= e->messages);
    bool asked = opener->pre_term == opener->term && opener->pre_term != 0
                 && opener->pre_messages >= e->messages_base;
    if (asked)
        return opener->pre_messages;
    return e->over_store ? e->messages_before : e->messages;
}

/* ---- Elections ---------------------------------------------------------------------------------
 */

struct round_row *election_rows_round(const struct election_rows *e)
{
    sim_assert(e->round_count > 0);
    return (struct round_row *) e->rounds + (e->round_count - 1);
}

void election_rows_drop_round(struct election_rows *e)
{
    sim_assert(e->open);
    sim_assert(election_rows_last(e)->rounds > 1);
    election_rows_last(e)->rounds--;
    e->round_count--;
}

static bool reserve_round(struct election_rows *e)
{
    const bool good = memory_reserve(e->memory, &e->rounds, &e->round_capacity,
                                     sizeof(struct round_row), e->round_count + 1);
    e->out_of_memory |= !good;
    return good;
}

static void begin_round(struct election_rows *e, const struct candidacy *first)
{
    sim_assert(e->open);
    sim_assert(e->round_count < e->round_capacity);
    e->round_count++;
    *election_rows_round(e) = (struct round_row){.started = first->at};
    e->round.term = first->term;
    e->round.record = first->record;
    e->round.candidates = 1;
}

void election_rows_begin(struct election_rows *e, struct candidacy *opener,
                         enum election_trigger trigger, node_id previous_leader, sim_ns vacant)
{
    sim_assert(!e->open);
    move_base(e, first_message(e, opener));
    if (!reserve_round(e))
        return;
    if (!memory_reserve(e->memory, &e->rows, &e->capacity, sizeof(struct election_row),
                        e->count + 1)) {
        e->out_of_memory = true;
        return;
    }
    e->count++;
    *election_rows_last(e) = (struct election_row){.number = e->count,
                                                   .trigger = trigger,
                                                   .outcome = ELECTION_OPEN,
                                                   .previous_leader = previous_leader,
                                                   .winner = NODE_NONE,
                                                   .term = opener->term,
                                                   .vacant = vacant,
                                                   .started = opener->at,
                                                   .decided = TIME_NONE,
                                                   .recognized = TIME_NONE,
                                                   .agreed = TIME_NONE,
                                                   .rounds = 1,
                                                   .candidates = 1,
                                                   .started_record = opener->record,
                                                   .decided_record = opener->record};
    opener->election = e->count;
    e->open = true;
    e->against_healthy = vacant == TIME_NONE && previous_leader != NODE_NONE;
    begin_round(e, opener);
}

bool election_rows_add(struct election_rows *e, struct candidacy *candidacy)
{
    struct election_row *row = election_rows_last(e);
    sim_assert(e->open);
    if (candidacy->election != row->number) {
        candidacy->election = row->number;
        row->candidates++;
    }
    e->round.candidates += candidacy->term == e->round.term;
    if (candidacy->term <= e->round.term || !reserve_round(e))
        return false;
    row->rounds++;
    row->term = candidacy->term;
    begin_round(e, candidacy);
    return true;
}

void election_rows_win(struct election_rows *e, const struct record *led)
{
    struct election_row *row = election_rows_last(e);
    sim_assert(e->open);
    sim_assert(row->started <= led->at);
    sim_assert(row->started_record <= led->number);
    row->outcome = ELECTION_WON;
    row->winner = led->node;
    row->term = e->winner_term = led->term;
    row->decided = led->at;
    row->decided_record = led->number;
    row->messages = e->messages - e->messages_base;
    e->open = false;
}

void election_rows_fail(struct election_rows *e)
{
    sim_assert(e->open);
    election_rows_last(e)->outcome = ELECTION_FAILED;
    e->open = false;
}
