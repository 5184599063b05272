#include "analysis/explain/election/outcomes.h"

/* Messages prevent an election if they reach the candidate or the store that keeps the lease. */
static bool listens(const struct scenario *s, const struct explanation *e, node_id node)
{
    return node == e->candidate || node >= s->nodes;
}

static void note_outcome(const struct traced_run *run, struct message_outcomes *f,
                         const struct record *sent, const struct record *end, sim_ns until)
{
    const bool late = end == NULL || end->at > until;
    f->sent++;
    if (!late && end->kind == RECORD_DELIVERED) {
        f->arrived++;
        return;
    }
    if (late) {
        const struct record *hold = message_hold(run->history, sent);
        const bool repeated = hold != NULL && hold->flags != 0 && hold->flags != LOSS_LATE;
        f->late++;
        f->repeated += repeated;
        end = repeated ? hold : end;
    } else {
        const enum loss_reason reason = message_loss(run->history, run->result, sent, end).reason;
        f->lost_at_random += reason == LOSS_CHANCE;
        f->partitioned += reason == LOSS_CUT;
        f->not_running += reason == LOSS_NOT_RUNNING;
        f->closed += reason == LOSS_CLOSED;
        f->late += reason == LOSS_LATE;
    }
    if (f->bad_count < BAD_MESSAGES_MAX)
        f->bad[f->bad_count++] = (struct missed_message){sent, end};
}

/* The latency of the message that set a timer. Without one, the shortest that is likely. */
static sim_ns latency_before(const struct traced_run *run, const struct record *armed)
{
    const struct record *sent
        = armed->kind == RECORD_DELIVERED ? history_cause(run->history, armed) : NULL;
    return sent != NULL ? armed->at - sent->at
                        : distribution_lower(&run->scenario->network.latency);
}

void outcomes_gather(const struct traced_run *run, struct explanation *e)
{
    const struct history *h = run->history;
    const struct scenario *s = run->scenario;
    node_id leader = e->leader;
    if (leader == NODE_NONE || e->timer == NULL || e->armed == NULL)
        return;
    bool heard = e->armed->kind == RECORD_DELIVERED && e->armed->peer == leader;
    uint64_t after = heard ? e->armed->cause : e->armed->number;
    const struct record *first = history_find(h, after);
    size_t from = first == NULL ? history_since(h, e->armed->at) : (size_t) (first - h->records);
    const sim_ns latest = e->timer->at - usual_latency(s);
    const sim_ns due = e->timer->at - latency_before(run, e->armed);
    for (size_t i = from; i < h->count && h->records[i].at <= e->timer->at; i++) {
        const struct record *r = &h->records[i];
        if (r->kind != RECORD_SENT || r->node != leader || r->number <= after
            || !listens(s, e, r->peer))
            continue;
        if (s->algorithm->sends_bytes && history_is_from_kernel(h, r))
            continue;
        const struct record *end = message_end(h, r, e->timer->at);
        bool in_time = end != NULL && end->at <= e->timer->at;
        note_outcome(run, &e->outcomes, r, end, e->timer->at);
        e->outcomes.recent += !in_time && r->at > latest;
        const bool is_late = !in_time && end != NULL && end->kind == RECORD_DELIVERED;
        if (is_late && r->at < due && e->outcomes.overdue.sent == NULL)
            e->outcomes.overdue = (struct missed_message){r, end};
    }
}
