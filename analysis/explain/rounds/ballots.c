#include "analysis/explain/rounds/ballots.h"

#include <stdlib.h>

#include "analysis/base/array.h"
#include "analysis/base/memory.h"
#include "analysis/explain/history/replay.h"
#include "analysis/record/origins.h"
#include "analysis/runner/summary/own_words.h"
#include "sim/cluster/membership.h"
#include "sim/cluster/needs.h"
#include "sim/engine/inspect.h"

#define MEMBERS_MAX 1000u /* memory grows with the square */

enum stage { UNSENT, REQUEST_SENT, REQUEST_ARRIVED, ANSWER_SENT, ANSWERED };

/* The request of a candidate's present ballot to one voter. */
struct exchange {
    uint64_t record; /* the one that began the stage; older causes belong to older ballots */
    enum stage stage;
    enum vote_mark answer;
    bool was_unreachable, was_lost;
    bool link_failed; /* since the voter's last message; this outlasts the ballot */
};

struct watch {
    const struct scenario *scenario;
    struct ballots *ballots;
    size_t *open;               /* by member: the index of its ballot, plus 1; or 0 */
    struct exchange *exchanges; /* by candidate and voter */
    uint64_t last_delivery;
};

static struct exchange *exchange_of(const struct watch *x, node_id candidate, node_id voter)
{
    return &x->exchanges[(size_t) candidate * x->scenario->nodes + voter];
}

/* Unlike for world_passes(), a slow link is a link. */
static bool is_reachable(const struct world *w, node_id candidate, node_id voter)
{
    return world_is_running(w, voter) && !world_is_paused(w, voter)
           && world_connected(w, candidate, voter) && world_connected(w, voter, candidate);
}

/* ---- The end of a ballot --------------------------------------------------------------------- */

/* Sums of votes. */
struct count {
    uint64_t needed, answered, under_way, lost;
    uint64_t of[VOTE_REFUSED + 1];
};

static struct count count_votes(const struct watch *x, const struct world *w, node_id candidate)
{
    const struct scenario *s = x->scenario;
    const struct leader_needs needs = needs_of(s);
    struct count c = {0};
    uint64_t total = 0;
    for (node_id id = 0; id < s->nodes; id++) {
        const struct exchange *e = exchange_of(x, candidate, id);
        const uint64_t weight
            = needs.what == NEEDS_WEIGHT && s->weights != NULL ? s->weights[id] : 1;
        const bool lacks_connection
            = e->stage == UNSENT && e->link_failed && !world_disk_is_stalled(w, candidate);
        if (!membership_votes(w, id))
            continue;
        total += weight;
        if (e->stage == ANSWERED) {
            c.answered += weight;
            c.of[e->answer] += weight;
        } else if (!e->was_unreachable && is_reachable(w, candidate, id)) {
            *(e->was_lost || lacks_connection ? &c.lost : &c.under_way) += weight;
        }
    }
    c.needed = needs.what == NEEDS_COUNT ? needs.count : total / 2 + 1;
    return c;
}

/* Refusals come last: if no quorum answers in time, a candidate loses whatever the answers are. */
static enum round_reason reason_of(const struct count *c)
{
    static const enum round_reason reasons[] = {[VOTE_ALREADY_CAST] = ROUND_SPLIT_VOTE,
                                                [VOTE_OLDER_LOG] = ROUND_OLDER_LOG,
                                                [VOTE_OLDER_TERM] = ROUND_OLDER_TERM,
                                                [VOTE_HAS_LEADER] = ROUND_HAS_LEADER,
                                                [VOTE_REFUSED] = ROUND_OTHER};
    if (c->answered + c->under_way + c->lost < c->needed)
        return ROUND_NO_QUORUM;
    if (c->answered + c->under_way < c->needed)
        return ROUND_LOST;
    if (c->answered < c->needed)
        return ROUND_LATE;
    unsigned commonest = VOTE_REFUSED;
    for (unsigned mark = VOTE_ALREADY_CAST; mark < VOTE_REFUSED; mark++)
        if (c->of[mark] > c->of[commonest])
            commonest = mark;
    return reasons[commonest];
}

static bool others_can_lead(const struct world *w, node_id candidate)
{
    for (node_id id = 0; id < world_scenario(w)->nodes && !world_can_lead(w, candidate); id++)
        if (world_is_running(w, id) && world_can_lead(w, id))
            return true;
    return false;
}

static void end_ballot(struct watch *x, const struct world *w, const struct record *r)
{
    struct ballot *b = &x->ballots->all[x->open[r->node] - 1];
    const struct count c = count_votes(x, w, r->node);
    const bool is_down = r->kind == RECORD_CRASHED || r->kind == RECORD_PAUSED;
    const bool was_told = r->cause == x->last_delivery;
    const bool follows = r->kind == RECORD_FOLLOWED && r->peer != NODE_NONE;
    x->open[r->node] = 0;
    b->reason = reason_of(&c);
    if (r->kind == RECORD_LED || (b->is_pre_vote && r->kind == RECORD_CAMPAIGNED)) {
        b->outcome = BALLOT_WON;
    } else if (b->reason == ROUND_LATE && (is_down || was_told)) {
        b->outcome = BALLOT_INTERRUPTED;
        b->reason = is_down                         ? ROUND_CANDIDATE_DOWN
                    : follows && r->term <= b->term ? ROUND_HAS_LEADER
                                                    : ROUND_OLDER_TERM;
    } else if (b->outcome != BALLOT_HOPELESS || c.answered >= c.needed) {
        b->outcome = BALLOT_LOST;
    }
}

/* ---- Watching the run ------------------------------------------------------------------------ */

static void begin_ballot(struct watch *x, const struct world *w, const struct record *r)
{
    const struct ballot b = {.begin = r->at,
                             .term = r->term,
                             .is_pre_vote = r->kind == RECORD_PRE_CAMPAIGNED,
                             .outcome = others_can_lead(w, r->node) ? BALLOT_HOPELESS : BALLOT_OPEN,
                             .reason = ROUND_OTHER};
    ARRAY_APPEND(NULL, x->ballots->all, x->ballots->count, b);
    x->open[r->node] = x->ballots->count;
    for (node_id id = 0; id < x->scenario->nodes; id++) {
        struct exchange *e = exchange_of(x, r->node, id);
        *e = (struct exchange){.record = r->cause,
                               .stage = id == r->node ? ANSWERED : UNSENT,
                               .answer = VOTE_GRANTED,
                               .was_unreachable = id != r->node && !is_reachable(w, r->node, id),
                               .link_failed = e->link_failed};
    }
}

/* A connection that closes because its link is too slow is an effect of the delay. */
static bool is_loss(const struct world *w, const struct record *r)
{
    if (r->kind == RECORD_DISCONNECTED || r->flags == LOSS_CLOSED)
        return world_passes_both_ways(w, r->node, r->peer);
    const bool is_dropped = r->flags != 0 && r->flags != LOSS_LATE;
    return r->kind != RECORD_SENT && r->kind != RECORD_DELIVERED && is_dropped;
}

static void follow_vote(struct watch *x, const struct world *w, const struct record *r,
                        enum vote_mark mark)
{
    const bool is_request = mark == VOTE_REQUEST, arrives = r->kind == RECORD_DELIVERED;
    const node_id candidate = is_request != arrives ? r->node : r->peer;
    struct exchange *e = exchange_of(x, candidate, candidate == r->node ? r->peer : r->node);
    const enum stage under_way = is_request ? REQUEST_SENT : ANSWER_SENT;
    const enum stage expected = r->kind == RECORD_SENT ? under_way - 1 : under_way;
    if (x->open[candidate] == 0 || e->stage != expected || r->cause < e->record)
        return;
    e->was_lost |= is_loss(w, r);
    if (r->kind != RECORD_SENT && !arrives)
        return;
    e->record = r->number;
    e->stage++;
    if (!arrives)
        return;
    e->answer = is_request ? world_ignores_request(w, r) : mark;
    if (e->answer == VOTE_UNRELATED)
        return;
    e->stage = ANSWERED;
    struct ballot *b = &x->ballots->all[x->open[candidate] - 1];
    b->answers++;
    b->took = r->at - b->begin;
}

static void on_traffic(struct watch *x, const struct world *w, const struct record *r)
{
    if (r->peer >= x->scenario->nodes || r->peer == r->node)
        return;
    if (r->kind == RECORD_DELIVERED) {
        x->last_delivery = r->number;
        exchange_of(x, r->node, r->peer)->link_failed = false;
    } else if (is_loss(w, r)) {
        exchange_of(x, r->node, r->peer)->link_failed = true;
        exchange_of(x, r->peer, r->node)->link_failed = true;
    }
    const enum vote_mark mark
        = r->body == NULL ? VOTE_UNRELATED : own_words(x->scenario)->vote_mark(r->detail, r->body);
    if (mark != VOTE_UNRELATED)
        follow_vote(x, w, r, mark);
}

#define TRAFFIC                                                                                    \
    (INTEREST(SENT) | INTEREST(DELIVERED) | INTEREST(LOST) | INTEREST(HELD)                        \
     | INTEREST(RETRANSMITTED) | INTEREST(DISCONNECTED))
#define BEGINNINGS (INTEREST(PRE_CAMPAIGNED) | INTEREST(CAMPAIGNED))
#define ENDINGS (INTEREST(LED) | INTEREST(FOLLOWED) | INTEREST(CRASHED) | INTEREST(PAUSED))

static void on_record(void *context, const struct world *w, const struct record *r)
{
    struct watch *x = context;
    if (r->node >= x->scenario->nodes)
        return;
    if ((TRAFFIC >> r->kind & 1) != 0)
        on_traffic(x, w, r);
    else if (x->open[r->node] != 0)
        end_ballot(x, w, r);
    if ((BEGINNINGS >> r->kind & 1) != 0)
        begin_ballot(x, w, r);
}

bool ballots_are_known(const struct scenario *s)
{
    /* The words of a plug-in can be older than `vote_mark`. */
    return plugin_file_of_scenario(s) == NULL && own_words(s)->vote_mark != NULL
           && s->nodes <= MEMBERS_MAX;
}

bool ballots_find(const struct run_record *record, struct ballots *ballots, struct failure *failure)
{
    const struct scenario *s = record->scenario;
    *ballots = (struct ballots){0};
    if (!ballots_are_known(s))
        return true;
    struct watch x = {.scenario = s,
                      .ballots = ballots,
                      .open = memory_array(s->nodes, sizeof *x.open),
                      .exchanges = memory_array((size_t) s->nodes * s->nodes, sizeof *x.exchanges)};
    const struct observer observer
        = {.context = &x, .interest = TRAFFIC | BEGINNINGS | ENDINGS, .on_record = on_record};
    const bool good = replay_observed(record, &observer, failure);
    free(x.open);
    free(x.exchanges);
    return good;
}
