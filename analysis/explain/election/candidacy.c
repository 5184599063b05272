#include "analysis/explain/election/candidacy.h"

#include "algorithms/shared/waits.h"
#include "analysis/record/leaderships.h"
#include "analysis/runner/summary/own_words.h"

#define STEPS_MAX 100000u /* a longer chain of causes comes from endless failed rounds */

static bool is_candidacy(const struct record *r)
{
    return r->kind == RECORD_CAMPAIGNED || r->kind == RECORD_PRE_CAMPAIGNED;
}

const struct record *candidacy_origin(const struct history *h, const struct record *r)
{
    for (unsigned step = 0; step < STEPS_MAX; step++) {
        if (r->kind == RECORD_TIMER_FIRED || r->kind == RECORD_ADMIN || r->kind == RECORD_STARTED)
            return r;
        const struct record *cause = history_cause(h, r);
        if (cause == NULL)
            return r->cause == r->number ? r : NULL;
        r = cause;
    }
    return NULL;
}

const struct record *candidacy_in(const struct history *h, const struct record *r)
{
    size_t at = (size_t) (r - h->records);
    for (size_t i = at + 1; i < h->count && h->records[i].at == r->at; i++)
        if (is_candidacy(&h->records[i]) && h->records[i].node == r->node
            && h->records[i].cause == r->number)
            return &h->records[i];
    return NULL;
}

void candidacy_trace(const struct history *h, struct explanation *e, const struct record *candidacy)
{
    const struct record *origin = candidacy_origin(h, candidacy);
    e->candidate = candidacy->node;
    e->first_candidacy = candidacy;
    e->earlier = 0;
    for (unsigned step = 0; step < STEPS_MAX; step++) {
        e->timer = e->armed = NULL;
        if (origin == NULL) {
            e->incomplete |= h->skipped;
            return;
        }
        e->candidate = origin->node != NODE_NONE ? origin->node : e->candidate;
        if (origin->kind != RECORD_TIMER_FIRED) {
            e->asked = origin->kind == RECORD_ADMIN ? origin : NULL;
            e->armed = origin;
            return;
        }
        e->timer = origin;
        e->armed = history_cause(h, origin);
        if (e->armed == NULL) {
            e->incomplete |= origin->cause != origin->number && h->skipped;
            return;
        }
        if (e->armed->kind == RECORD_TIMER_FIRED && e->armed->at == origin->at) {
            origin = e->armed; /* a timer of zero length only continued the work of another timer */
            continue;
        }
        candidacy = candidacy_in(h, e->armed);
        if (candidacy == NULL
            && e->armed->kind == RECORD_TIMER_FIRED) { /* it had lost, and waited before a retry */
            const struct record *before = history_cause(h, e->armed);
            candidacy = before == NULL ? NULL : candidacy_in(h, before);
            e->incomplete |= before == NULL && e->armed->cause != e->armed->number && h->skipped;
        }
        if (candidacy == NULL)
            return;
        e->earlier += candidacy->kind == RECORD_CAMPAIGNED;
        e->first_candidacy = candidacy;
        origin = candidacy_origin(h, candidacy);
    }
}

void candidacy_skip_ignored(const struct history *h, const struct scenario *s,
                            struct explanation *e)
{
    if (e->timer == NULL || s->services > 0 || !own_words_of_timer(s, e->timer->detail).polls)
        return;
    const struct record *first = NULL;
    bool heard = false, ignored = false;
    uint32_t earlier = e->earlier;
    size_t i = (size_t) (e->timer - h->records);
    for (; i > 0; i--) {
        const struct record *r = &h->records[i - 1];
        if (r->node != e->candidate)
            continue;
        if (r->kind == RECORD_LED || r->kind == RECORD_STARTED || r->kind == RECORD_STEPPED_DOWN
            || (r->kind == RECORD_FOLLOWED && r->peer != NODE_NONE))
            break;
        heard |= r->kind == RECORD_DELIVERED && r->peer == e->election->previous_leader
                 && waits_restart_with(s->algorithm, r->detail);
        if (r->kind == RECORD_CAMPAIGNED) {
            ignored |= heard;
            first = r;
            earlier++;
        }
    }
    e->incomplete |= i == 0 && h->skipped;
    if (!ignored)
        return;
    candidacy_trace(h, e, first);
    e->earlier += earlier;
}

/* Whether a message of the leader arrived that begins the wait anew. What the same node sends after
 * its leadership, for example when it has restarted, does not. */
static bool is_contact(const struct history *h, const struct scenario *s,
                       const struct explanation *e, const struct record *r)
{
    if (r->kind != RECORD_DELIVERED || r->peer != e->leader
        || !waits_restart_with(s->algorithm, r->detail))
        return false;
    const struct record *sent = history_cause(h, r);
    return !history_is_from_kernel(h, sent)
           && (sent == NULL || message_made_at(h, sent) <= e->leadership->end);
}

void candidacy_find_last_contact(const struct history *h, const struct scenario *s,
                                 struct explanation *e)
{
    if (e->timer == NULL || e->armed == NULL || e->leadership == NULL || s->services > 0
        || e->leader == e->candidate || !own_words_of_timer(s, e->timer->detail).polls)
        return;
    for (size_t i = (size_t) (e->timer - h->records); i-- > 0;) {
        const struct record *r = &h->records[i];
        if (r->at < e->leadership->begin)
            return;
        if (r->node == e->candidate && (is_contact(h, s, e, r) || r->kind == RECORD_STARTED)) {
            e->armed = r;
            return;
        }
    }
    e->incomplete |= h->skipped;
}

struct delivery_error candidacy_missed_successor(const struct traced_run *run,
                                                 const struct explanation *e)
{
    const struct delivery_error none = {.kind = DELIVERY_OK, .fault = NO_FAULT};
    const struct leadership_row *l = leadership_before(run->result, e->election);
    if (l == NULL || l->node == e->candidate || l->begin <= e->first_candidacy->at)
        return none;
    const sim_ns until = l->end < e->election->started ? l->end : e->election->started;
    const struct delivery_error t = delivery_between(run, l->node, e->candidate, l->begin, until);
    return t.kind == DELIVERY_PARTITIONED && t.fault != e->fault ? t : none;
}

const struct record *candidacy_deposal(const struct history *h, const struct run_result *result,
                                       const struct explanation *e)
{
    const struct election_row *row = e->election;
    const struct leadership_row *l = leadership_before(result, row);
    const bool was_challenged = row->outcome == ELECTION_WON && e->role == ROLE_CHALLENGER;
    if (l == NULL || !was_challenged || l->end < e->first_candidacy->at || l->end > row->decided)
        return NULL;
    for (size_t i = history_since(h, l->end); i < h->count && h->records[i].at == l->end; i++) {
        const struct record *r = &h->records[i];
        if (r->kind == RECORD_STEPPED_DOWN && r->node == l->node && r->number < row->decided_record)
            return r;
    }
    return NULL;
}

static bool led_across(const struct run_result *result, node_id node, sim_ns at)
{
    for (uint32_t i = 0; i < result->leadership_count && result->leaderships[i].begin < at; i++)
        if (result->leaderships[i].node == node && result->leaderships[i].end > at)
            return true;
    return false;
}

bool candidacy_is_only_restart(const struct run_result *result, const struct explanation *e)
{
    const struct election_row *own = e->election, *end = result->elections + result->election_count;
    if (e->armed == NULL || e->armed->kind != RECORD_STARTED || own->winner != e->candidate)
        return false;
    for (const struct election_row *next = own + 1; next < end; next++) {
        if (next->trigger != TRIGGER_TAKEOVER || next->winner == own->winner)
            return false;
        if (led_across(result, next->winner, own->decided))
            return true;
    }
    return false;
}
