#include "analysis/explain/blame/reasons.h"

#include "analysis/explain/blame/blame.h"
#include "analysis/explain/history/replay.h"
#include "analysis/record/fault_target.h"

/* So many records cover several minutes of a large cluster, and hours of a small one. Causes that
 * lie further back are rare. */
#define RECENT_MAX ((size_t) 1000000)

struct search {
    struct history history;
    struct observer keeper; /* fills the history */
    const struct run_record *record;
    struct reason *reasons;
    uint32_t next; /* the first election without a reason */
    sim_ns due;    /* its election_horizon() */
};

/* ---- The nodes behind an election ------------------------------------------------------------ */

/* Whether a cut has one list, is one link, or splits all members in two. In any other cut, a node
 * that is alone in its list is neither isolated from all others, nor the end of the only link. */
static bool is_simple_cut(const struct run_record *record, const struct fault_row *row)
{
    const node_id *targets = fault_target_nodes(&record->result, row);
    uint32_t lists = 1, members = 0;
    for (uint32_t i = 0; i < row->target_count; i++) {
        lists += targets[i] == NODE_NONE;
        members += targets[i] < record->scenario->nodes;
    }
    const bool is_link = row->target_count == 3; /* two nodes, and the separator */
    return lists == 1 || (lists == 2 && (is_link || members >= record->scenario->nodes));
}

/* A fault has one list of nodes, or several with NODE_NONE between them. Takes the node of each of
 * the first two lists that has exactly one. Two such lists are a link. */
static void take_targets(struct reason *reason, const struct run_record *record)
{
    const struct run_result *result = &record->result;
    const struct fault_row *row = &result->faults[reason->fault];
    const node_id *targets = fault_target_nodes(result, row);
    node_id alone[2] = {NODE_NONE, NODE_NONE};
    reason->node = reason->peer = NODE_NONE;
    if (fault_does(result, reason->fault, FAULT_CUTS) && !is_simple_cut(record, row))
        return;
    for (uint32_t i = 0, list = 0, count = 0; i < row->target_count && list < 2; i++) {
        bool separates = targets[i] == NODE_NONE;
        count = separates ? 0 : count + 1;
        list += separates;
        if (list < 2 && !separates)
            alone[list] = count == 1 ? targets[i] : NODE_NONE;
    }
    reason->node = alone[0] != NODE_NONE ? alone[0] : alone[1];
    reason->peer = alone[0] != NODE_NONE ? alone[1] : NODE_NONE;
}

static void take_nodes(struct reason *reason, const struct explanation *e)
{
    const struct record *sent = e->decisive.sent;
    if (sent == NULL && e->outcomes.bad_count > 0)
        sent = e->outcomes.bad[0].sent;
    bool of_messages = reason->cause == ROOT_LOSS || reason->cause == ROOT_DELAY;
    if (of_messages && sent != NULL) {
        reason->node = sent->node;
        reason->peer = sent->peer;
    } else if (reason->cause == ROOT_RESIGNED || reason->cause == ROOT_TRANSFER
               || reason->cause == ROOT_STOP) {
        reason->node = e->election->previous_leader;
    } else {
        reason->node = e->candidate;
    }
}

static struct reason reason_of(const struct explanation *e, const struct run_record *record)
{
    struct reason reason = {.cause = e->cause,
                            .role = e->role,
                            .fault = e->fault,
                            .node = NODE_NONE,
                            .peer = NODE_NONE};
    if (reason.fault != NO_FAULT)
        take_targets(&reason, record);
    else
        take_nodes(&reason, e);
    return reason;
}

/* ---- The search ------------------------------------------------------------------------------ */

static sim_ns next_is_due(const struct search *s)
{
    const struct run_result *result = &s->record->result;
    return s->next == result->election_count
               ? SIM_FOREVER
               : election_horizon(result, &result->elections[s->next]);
}

static void explain_next(struct search *s)
{
    const struct run_result *result = &s->record->result;
    sim_assert(s->next < result->election_count);
    const struct explanation e
        = explain_election(&s->history, s->record->scenario, result, &result->elections[s->next]);
    s->reasons[s->next++] = reason_of(&e, s->record);
    s->due = next_is_due(s);
}

static void on_record(void *context, const struct world *w, const struct record *r)
{
    struct search *s = context;
    while (r->at > s->due)
        explain_next(s);
    if (s->next == s->record->result.election_count)
        return;
    /* The history is read before the run ends, so it cannot number the faults itself. */
    const struct fault_row *row = result_fault(&s->record->result, r->fault);
    struct record numbered = *r;
    numbered.fault = row == NULL ? 0 : (uint32_t) (row - s->record->result.faults) + 1;
    s->keeper.on_record(s->keeper.context, w, &numbered);
}

bool reasons_find(const struct run_record *record, struct reason *reasons, struct failure *failure)
{
    struct search s = {.history = {.recent_max = RECENT_MAX}, .record = record, .reasons = reasons};
    s.due = next_is_due(&s);
    s.keeper = history_observer(&s.history);
    struct observer observer
        = {.context = &s, .interest = s.keeper.interest, .on_record = on_record};
    const bool good = replay_observed(record, &observer, failure);
    while (good && s.next < record->result.election_count)
        explain_next(&s);
    history_clear(&s.history);
    return good;
}

bool reasons_complete(const struct run_record *record, struct reason *reasons,
                      struct failure *failure)
{
    struct counterfactuals x = {.record = record};
    for (uint32_t i = 0; i < record->result.election_count; i++) {
        struct reason *r = &reasons[i];
        if (r->fault == NO_FAULT
            && blame_election(&x, &record->result.elections[i], &r->cause, &r->fault).fault
                   != NO_FAULT)
            take_targets(r, record);
    }
    return counterfactuals_close(&x, failure);
}
