#include "analysis/explain/election/skew.h"

#include <stdlib.h>

#include "analysis/base/phrase.h"
#include "analysis/record/leaderships.h"
#include "analysis/record/phrase_node.h"
#include "sim/cluster/needs.h"
#include "sim/cluster/times.h"

/* The error of a wall clock, and the changes that added most to it in each direction. */
struct clock_past {
    sim_ns error;
    sim_ns gain, loss; /* both at least 0 */
    const struct record *gained_by, *lost_by;
};

static sim_ns error_at(const struct clock_reading *reading, sim_ns at)
{
    const double seconds = (double) (at - reading->record.at) / SECOND;
    return sim_add(reading->clock.error, (sim_ns) (seconds * reading->clock.drift_ppb));
}

/* `reading` describes the clock until this time. */
static void add_period(struct clock_past *past, const struct clock_reading *reading, sim_ns until)
{
    const sim_ns error = error_at(reading, until), change = sim_add(error, -past->error);
    const struct record *by = reading->record.kind == RECORD_STARTED ? NULL : &reading->record;
    if (change > past->gain) {
        past->gain = change;
        past->gained_by = by;
    } else if (-change > past->loss) {
        past->loss = -change;
        past->lost_by = by;
    }
    past->error = error;
}

static struct clock_past clock_past_of(const struct history *h, node_id node, sim_ns at)
{
    struct clock_past past = {0};
    const struct clock_reading *last = NULL;
    for (size_t i = 0; i < h->clock_count && h->clocks[i].record.at <= at; i++) {
        const struct clock_reading *next = &h->clocks[i];
        const bool is_restart = last != NULL && next->record.kind == RECORD_STARTED;
        if (next->record.node != node || is_restart)
            continue;
        if (last != NULL)
            add_period(&past, last, next->record.at);
        last = next;
    }
    if (last != NULL)
        add_period(&past, last, at);
    return past;
}

/* When the holder sent the last request of its leadership that reached the store by `at`. If the
 * history begins later, so does the result. */
static sim_ns last_renewal(const struct history *h, const struct leadership_row *l, sim_ns at)
{
    for (size_t i = history_since(h, sim_add(at, 1)); i-- > 0 && h->records[i].at >= l->begin;) {
        const struct record *r = &h->records[i];
        const struct record *sent
            = r->kind == RECORD_DELIVERED && r->peer == l->node ? history_cause(h, r) : NULL;
        if (sent != NULL && sent->at <= l->end)
            return sent->at;
    }
    const sim_ns end = l->end < at ? l->end : at;
    const sim_ns known = h->from > l->begin ? h->from : l->begin;
    return known < end ? known : end;
}

/* The lease ends early if the candidate's clock gains or the holder's loses, and else late. */
static const struct record *largest_change(const struct clock_past *fast,
                                           const struct clock_past *slow)
{
    return fast->gain >= slow->loss ? fast->gained_by : slow->lost_by;
}

void skew_trace(const struct traced_run *run, struct explanation *e)
{
    const struct history *h = run->history;
    const sim_ns bound = times_skew_bound(run->scenario);
    if (bound == SIM_FOREVER || needs_of(run->scenario).what != NEEDS_STORE)
        return;
    const struct leadership_row *l = leadership_before(run->result, e->election);
    const node_id node = e->candidacy->node;
    const sim_ns at = e->candidacy->at;
    if (l == NULL || l->begin > at)
        return;
    const sim_ns renewed = last_renewal(h, l, at);
    const struct clock_past candidate = clock_past_of(h, node, at);
    const struct clock_past holder = clock_past_of(h, l->node, renewed);
    const sim_ns ahead = sim_add(candidate.error, -holder.error);
    const bool still_led = e->election->vacant == TIME_NONE && l->end >= at && l->node != node;
    const bool is_cause = still_led && ahead > (e->cause == ROOT_TIMEOUT ? bound : at - renewed);
    if (!is_cause && llabs(ahead) <= bound)
        return;
    e->skew = (struct clock_skew){ahead, node, l->node,
                                  ahead > 0 ? largest_change(&candidate, &holder)
                                            : largest_change(&holder, &candidate)};
    if (!is_cause)
        return;
    e->cause = ROOT_CLOCK;
    e->fault = e->skew.change == NULL ? NO_FAULT : fault_of(e->skew.change);
    e->decisive = (struct missed_message){0};
}

void skew_print(FILE *out, const struct run_record *record, const struct clock_skew *skew)
{
    sim_assert(skew->ahead != 0);
    const bool is_ahead = skew->ahead > 0;
    fprintf(out,
            "The wall clock of %s was %s %s the clock by which %s had renewed the lease, so the "
            "lease expired %s.",
            phrase_node(record->scenario, skew->candidate).text,
            phrase_time(llabs(skew->ahead)).text, is_ahead ? "ahead of" : "behind",
            phrase_node(record->scenario, skew->holder).text, is_ahead ? "early" : "late");
}

void skew_add_step(struct chain *chain, const struct run_record *record,
                   const struct clock_skew *skew)
{
    const struct record *r = skew->change;
    if (r == NULL)
        return;
    FILE *out = chain_begin_step(chain);
    fprintf(out, "the wall clock of %s ", phrase_node(record->scenario, r->node).text);
    if (r->kind == RECORD_CLOCK_JUMPED)
        fprintf(out, "jumped %s by %s", r->value > 0 ? "forward" : "back",
                phrase_time(llabs(r->value)).text);
    else
        fputs("changed its rate", out);
    fault_print_aside(out, record, fault_of(r), fault_of(r));
    chain_insert_cause(chain, r->at, false);
}
