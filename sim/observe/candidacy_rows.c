#include "sim/observe/candidacy_rows.h"

#include "sim/observe/elections_state.h"

const char *const candidacy_outcome_names[]
    = {[CANDIDACY_OPEN] = "open",       [CANDIDACY_WON] = "won",
       [CANDIDACY_LOST] = "lost",       [CANDIDACY_RETRIED] = "retried",
       [CANDIDACY_CRASHED] = "crashed", [CANDIDACY_RENEWED] = "renewed"};

struct candidacy_rows {
    struct elections *elections;
    void *rows; /* of struct candidacy_row */
    uint32_t capacity, count;
    uint32_t election_count; /* before the present record */
    uint32_t latest[];       /* by member: the number of its last row, from 1; 0: none */
};

static size_t size_for(const struct elections *e)
{
    return sizeof(struct candidacy_rows) + e->scenario->nodes * sizeof(uint32_t);
}

static struct candidacy_row *row_at(const struct candidacy_rows *c, uint32_t number)
{
    return number == 0 ? NULL : (struct candidacy_row *) c->rows + (number - 1);
}

static void end_row(struct candidacy_row *row, sim_ns at, enum candidacy_outcome outcome)
{
    if (row == NULL || row->outcome != CANDIDACY_OPEN)
        return;
    row->end = at;
    row->outcome = outcome;
}

/* NULL when memory is out. */
static struct candidacy_row *begin_row(struct candidacy_rows *c, const struct record *r,
                                       uint32_t election)
{
    if (!memory_reserve(c->elections->memory, &c->rows, &c->capacity, sizeof(struct candidacy_row),
                        c->count + 1)) {
        c->elections->candidacies.out_of_memory = true;
        return NULL;
    }
    c->latest[r->node] = ++c->count;
    struct candidacy_row *row = row_at(c, c->count);
    *row = (struct candidacy_row){r->at, r->at, r->term, r->node, election, CANDIDACY_OPEN};
    return row;
}

static void on_campaign(struct candidacy_rows *c, struct candidacy_row *last,
                        const struct record *r)
{
    struct elections *e = c->elections;
    const struct candidacy *candidacy = candidacies_of(&e->candidacies, r->node);
    if (candidacy == NULL || candidacy->record != r->number || !candidacy->open)
        return; /* a leader only announces itself again */
    end_row(last, r->at, CANDIDACY_RETRIED);
    struct candidacy_row *row = begin_row(c, r, candidacy->is_hopeless ? 0 : e->rows.count);
    if (row != NULL)
        row->begin = candidacy->at;
}

/* A candidate that has followed another leader meanwhile can still win its term. */
static bool can_win(const struct candidacy_row *row, uint64_t term)
{
    if (row == NULL)
        return false;
    return row->outcome == CANDIDACY_OPEN || (row->outcome == CANDIDACY_LOST && row->term == term);
}

/* A winner that seemed hopeless has brought the other candidates of its side into its election. */
static void assign_rivals(struct candidacy_rows *c, const struct election_row *election)
{
    const struct candidacies *all = &c->elections->candidacies;
    for (uint32_t i = 0; i < all->count; i++) {
        const struct candidacy *rival = candidacies_at(all, i);
        struct candidacy_row *row = row_at(c, c->latest[rival->node]);
        if (row != NULL && rival->open && rival->election == election->number)
            row->election = election->number;
    }
}

static void on_led(struct candidacy_rows *c, const struct world *w, struct candidacy_row *last,
                   const struct record *r)
{
    const struct election_row *election = election_rows_last(&c->elections->rows);
    if (election == NULL || election->decided_record != r->number) {
        const bool wins_late = world_newest_leader(w) != r->node;
        end_row(last, r->at, wins_late ? CANDIDACY_LOST : CANDIDACY_RENEWED);
        return;
    }
    if (last != NULL && last->election == 0)
        assign_rivals(c, election);
    /* A winner without a campaign is a candidate for an instant. */
    struct candidacy_row *row = can_win(last, r->term) ? last : begin_row(c, r, 0);
    if (row != NULL)
        *row = (struct candidacy_row){row->begin,       r->at,        r->term, r->node,
                                      election->number, CANDIDACY_WON};
}

/* The round that has deposed a leader has become an election of its own. */
static void move_latest_round(struct candidacy_rows *c)
{
    const struct election_row *election = election_rows_last(&c->elections->rows);
    for (uint32_t i = c->count; i > 0 && row_at(c, i)->begin >= election->started; i--) {
        struct candidacy_row *row = row_at(c, i);
        if (row->election == c->election_count && row->term == election->term)
            row->election = election->number;
    }
}

static bool concedes(const struct candidacy_row *row, const struct record *followed)
{
    return followed->peer == NODE_NONE ? followed->term > row->term : followed->peer != row->node;
}

static void on_record(void *context, const struct world *w, const struct record *r)
{
    struct candidacy_rows *c = context;
    if (r->node >= c->elections->scenario->nodes)
        return; /* services elect a leader of their own */
    struct candidacy_row *last = row_at(c, c->latest[r->node]);
    if (r->kind == RECORD_FOLLOWED && last != NULL && concedes(last, r))
        end_row(last, r->at, CANDIDACY_LOST);
    else if (r->kind == RECORD_CAMPAIGNED)
        on_campaign(c, last, r);
    else if (r->kind == RECORD_LED)
        on_led(c, w, last, r);
    else if (r->kind == RECORD_PRE_CAMPAIGNED)
        end_row(last, r->at, CANDIDACY_RETRIED);
    else if (r->kind == RECORD_CRASHED)
        end_row(last, r->at, CANDIDACY_CRASHED);
    else if (r->kind == RECORD_STEPPED_DOWN && c->elections->rows.count > c->election_count)
        move_latest_round(c);
    c->election_count = c->elections->rows.count;
}

static void on_end(void *context, const struct world *, sim_ns at)
{
    const struct candidacy_rows *c = context;
    for (node_id id = 0; id < c->elections->scenario->nodes; id++)
        end_row(row_at(c, c->latest[id]), at, CANDIDACY_OPEN);
}

struct candidacy_rows *candidacy_rows_create(struct elections *elections)
{
    struct candidacy_rows *c = memory_zeroed(elections->memory, size_for(elections));
    if (c != NULL)
        c->elections = elections;
    return c;
}

struct observer candidacy_rows_observer(struct candidacy_rows *c)
{
    return (struct observer){.context = c,
                             .interest = INTEREST(PRE_CAMPAIGNED) | INTEREST(CAMPAIGNED)
                                         | INTEREST(LED) | INTEREST(FOLLOWED)
                                         | INTEREST(STEPPED_DOWN) | INTEREST(CRASHED),
                             .on_record = on_record,
                             .on_end = on_end};
}

void candidacy_rows_reset(struct candidacy_rows *c)
{
    if (c == NULL)
        return;
    c->count = c->election_count = 0;
    for (node_id id = 0; id < c->elections->scenario->nodes; id++)
        c->latest[id] = 0;
}

void candidacy_rows_destroy(struct candidacy_rows *c)
{
    if (c == NULL)
        return;
    memory_release(c->elections->memory, c->rows, c->capacity * sizeof(struct candidacy_row));
    memory_release(c->elections->memory, c, size_for(c->elections));
}

void candidacy_rows_put_result(const struct candidacy_rows *c, struct run_result *r)
{
    if (c == NULL)
        return;
    r->candidacies = c->rows;
    r->candidacy_count = c->count;
}
