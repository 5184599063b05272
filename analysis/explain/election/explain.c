#include "analysis/explain/election/explain.h"

#include "analysis/explain/history/replay.h"
#include "analysis/record/leaderships.h"

/* An election can fail round after round for hours. Of the time after its horizon, the causal chain
 * shows only the winning votes and the old leader's step-down. */
struct election_filter {
    const struct election_row *row;
    const struct leadership_row *previous; /* or NULL */
    sim_ns horizon;
    bool has_votes; /* for the winning term */
};

static bool is_needed(void *context, const struct record *r)
{
    struct election_filter *f = context;
    const bool is_vote = r->kind == RECORD_VOTED && r->term == f->row->term;
    f->has_votes |= is_vote;
    const bool may_carry_vote
        = f->has_votes && r->kind == RECORD_DELIVERED && r->node == f->row->winner;
    const bool precedes_step_down = f->previous != NULL && r->at <= f->previous->end
                                    && r->at >= f->previous->end - LATEST_ARRIVAL;
    return r->at <= f->horizon || is_vote || may_carry_vote || precedes_step_down;
}

bool explain_again(const struct run_record *record, const struct election_row *row,
                   struct history *h, struct explanation *e, struct failure *failure)
{
    const struct run_result *result = &record->result;
    const sim_ns begin = election_begin(row),
                 end = row->decided == TIME_NONE ? row->started : row->decided;
    for (sim_ns back = SECOND;; back *= 4) {
        const struct sim_range window
            = {begin > back ? begin - back : 0, sim_add(end, LATEST_ARRIVAL)};
        struct election_filter filter
            = {row, leadership_before(result, row), .horizon = election_horizon(result, row)};
        h->filter = is_needed;
        h->filter_context = &filter;
        const bool good = replay_history(record, window, h, failure);
        h->filter = NULL;
        h->filter_context = NULL;
        if (!good)
            return false;
        *e = explain_election(h, record->scenario, result, row);
        if (!e->incomplete || h->from == 0 || h->too_many)
            return true;
    }
}
