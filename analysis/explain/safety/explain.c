#include "analysis/explain/safety/explain.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/explain/election/explain.h"
#include "analysis/explain/election/headline.h"
#include "analysis/explain/history/replay.h"
#include "analysis/explain/lock/words.h"
#include "analysis/explain/safety/client_loss.h"
#include "analysis/explain/safety/lost_writes.h"
#include "analysis/record/time_scale.h"
#include "analysis/record/work.h"
#include "analysis/runner/summary/own_words.h"
#include "analysis/runner/summary/trace_text.h"
#include "analysis/settings/fixes.h"

struct search {
    const struct run_record *record;
    struct failure *failure;
    struct safety_explained *explained;
    struct history history;
};

/* ---- Steps ----------------------------------------------------------------------------------- */

/* Begins a step with a text of sim/words.h about this node. */
static FILE *begin_step(struct search *s, node_id node, const char *text)
{
    FILE *out = chain_begin_step(&s->explained->chain);
    own_words_put(out, s->record->scenario, node, text);
    return out;
}

static void step(struct search *s, sim_ns at, node_id node, const char *text)
{
    (void) begin_step(s, node, text);
    chain_insert(&s->explained->chain, at, false);
}

/* Repeats the run, and keeps its records of this time. */
static bool record_window(struct search *s, sim_ns from, sim_ns to)
{
    const struct sim_range window = {from, to > 0 ? to : 1};
    return replay_history(s->record, window, &s->history, s->failure);
}

/* The same for a leader's step-down at this time, with the timers that led to it. */
static bool record_step_down(struct search *s, sim_ns at)
{
    const sim_ns reach = time_scale_reach(s->record->scenario);
    return record_window(s, at > reach ? at - reach : 0, at);
}

/* ---- Leaders --------------------------------------------------------------------------------- */

/* The node's last leadership until this time, or NULL. A leader that only changes its term begins a
 * new row: the result is the row with which it took over. */
static const struct leadership_row *leadership_of(const struct run_result *r, node_id node,
                                                  sim_ns at)
{
    const struct leadership_row *found = NULL;
    sim_ns end = TIME_NONE;
    for (uint32_t i = 0; i < r->leadership_count && r->leaderships[i].begin <= at; i++) {
        const struct leadership_row *row = &r->leaderships[i];
        if (row->node != node)
            continue;
        found = row->begin == end ? found : row;
        end = row->end;
    }
    return found;
}

static const struct election_row *election_of(const struct run_result *r,
                                              const struct leadership_row *leadership)
{
    for (uint32_t i = 0; i < r->election_count; i++)
        if (r->elections[i].winner == leadership->node
            && r->elections[i].decided == leadership->begin)
            return &r->elections[i];
    return NULL;
}

/* `with_reason` explains the election, too. */
static bool add_leader(struct search *s, const struct leadership_row *leadership, bool with_reason)
{
    if (leadership == NULL)
        return true;
    const struct election_row *row = election_of(&s->record->result, leadership);
    struct explanation e;
    with_reason = with_reason && row != NULL;
    if (with_reason && !explain_again(s->record, row, &s->history, &e, s->failure))
        return false;
    FILE *out = begin_step(s, leadership->node, "{node} became leader");
    own_words_put_term(out, s->record->scenario, " of", leadership->term);
    if (row != NULL)
        fprintf(out, " (election %" PRIu32 ")", row->number);
    /* Random loss has no step of its own. After a fault, the events alone do not prove it. */
    const struct run_result *r = &s->record->result;
    const bool follows_fault = r->fault_count > 0 && r->faults[0].begin <= leadership->begin;
    if (with_reason && e.cause == ROOT_LOSS && !follows_fault) {
        fputs(" because ", out);
        headline_cause(out, s->record, e.cause, NO_FAULT, row->lost,
                       root_cause_about(s->record->scenario, e.cause));
    }
    fputc('.', out);
    if (with_reason) {
        e.gave_up = NULL; /* that has its own step, at its own time */
        headline_settings(out, " ", &s->history, s->record, &e);
        s->explained->takeover_fault = e.fault;
    }
    chain_insert(&s->explained->chain, leadership->begin, false);
    const struct work_row *warm_up
        = work_period_at(&s->record->result, leadership->node, WORK_WARM_UP, leadership->begin);
    if (warm_up != NULL && work_has_warmed_up(warm_up))
        step(s, warm_up->end, warm_up->node, "{node} finished its warm-up.");
    return true;
}

/* Adds a step if the node crashed, paused or stepped down at this instant, which must be in the
 * history. False: it did not. */
static bool add_state_change(struct search *s, node_id node, sim_ns at, const char *then)
{
    const uint64_t kinds = INTEREST(STEPPED_DOWN) | INTEREST(CRASHED) | INTEREST(PAUSED);
    const struct record *r = history_first(&s->history, node, kinds, (struct sim_range){at, at});
    if (r == NULL)
        return false;
    const char *crash = work_kill_at(&s->record->result, node, at) != NULL
                            ? "The watchdog killed {node}"
                            : "{node} crashed";
    FILE *out = begin_step(s, node,
                           r->kind == RECORD_STEPPED_DOWN ? "{node} stepped down"
                           : r->kind == RECORD_PAUSED     ? "{node} was paused"
                           : r->detail == CRASH_STOP      ? "The process of {node} ended"
                                                          : crash);
    if (r->kind == RECORD_STEPPED_DOWN)
        step_down_print(out, &s->history, s->record, r);
    own_words_put(out, s->record->scenario, node, then);
    chain_insert(&s->explained->chain, at, false);
    return true;
}

/* A holder that is shutting down updates its lease only to release it. False also if the history
 * does not have that time. */
static bool has_released(const struct search *s, const struct work_row *wind_down)
{
    const struct history *h = &s->history;
    const struct record *stop
        = history_first(h, wind_down->node, INTEREST(STEPPED_DOWN),
                        (struct sim_range){wind_down->begin, wind_down->begin});
    if (stop == NULL || stop->detail != STEP_DOWN_STOP)
        return false;
    for (const struct record *r = stop; r < h->records + h->count && r->at < wind_down->end; r++)
        if (r->kind == RECORD_DELIVERED && r->peer == stop->node && r->cause > stop->number
            && strcmp(trace_detail_text(s->record->scenario, r), "UpdateLease") == 0)
            return true;
    return false;
}

/* Adds the begin of the node's wind-down if it includes this instant, and returns it; else NULL. */
static const struct work_row *add_wind_down(struct search *s, node_id node, sim_ns at)
{
    const struct work_row *p = work_period_at(&s->record->result, node, WORK_WIND_DOWN, at);
    if (p == NULL || p->begin == at)
        return NULL;
    FILE *out = begin_step(
        s, node, has_released(s, p) ? "{node} released the lease" : "{node} gave up its role");
    fprintf(out, ", but worked for %s more (`workload.wind_down`).",
            phrase_time(p->end - p->begin).text);
    chain_insert(&s->explained->chain, p->begin, false);
    return p;
}

/* ---- Faults ---------------------------------------------------------------------------------- */

/* delivery_between() also finds messages between services, and the network's usual delays. */
static bool concerns(const struct delivery_error *t, node_id node, sim_ns until)
{
    if (t->kind == DELIVERY_OK || (t->kind == DELIVERY_SLOW && t->fault == NO_FAULT))
        return false;
    const struct record *sent = t->message.sent;
    return sent != NULL && sent->at <= until && (sent->node == node || sent->peer == node);
}

/* Adds the first lost or late message between the old and the new leader in this period. Failing
 * that, adds one between the old leader and any node, if its fault also caused the takeover. Sets
 * *fault to the message's fault, if it has one. */
static bool add_missed_message(struct search *s, node_id old, node_id next, struct sim_range time,
                               uint32_t *fault)
{
    const sim_ns enough = sim_add(time.min, time_scale_reach(s->record->scenario));
    const sim_ns to = time.max < enough ? time.max : enough;
    if (!record_window(s, time.min, sim_add(to, 10 * SECOND)))
        return false;
    const struct traced_run run
        = {&s->history, s->record->scenario, &s->record->result, &(bool){false}};
    struct delivery_error t = delivery_between(&run, old, next, time.min, to);
    if (!concerns(&t, old, to)) {
        t = delivery_between(&run, old, NODE_NONE, time.min, to);
        if (!concerns(&t, old, to) || t.fault == NO_FAULT
            || t.fault != s->explained->takeover_fault)
            return true;
    }
    FILE *out = chain_begin_step(&s->explained->chain);
    missed_message_print(out, &s->history, s->record, t.message);
    fputc('.', out);
    chain_insert(&s->explained->chain, t.message.sent->at, false);
    *fault = t.fault != NO_FAULT ? t.fault : *fault;
    return true;
}

/* Another pause can keep the node paused, and a pause also ends with its process. */
static bool add_fault_end(struct search *s, uint32_t fault)
{
    const struct run_result *result = &s->record->result;
    const struct fault_row *f = &result->faults[fault];
    const struct record *resumed = NULL;
    if (f->target_count == 1 && fault_does(result, fault, FAULT_PAUSES)) {
        if (!record_window(s, f->end, f->end))
            return false;
        resumed = history_first(&s->history, result->fault_targets[f->target_begin],
                                INTEREST(RESUMED), (struct sim_range){f->end, f->end});
    }
    FILE *out = chain_begin_step(&s->explained->chain);
    fprintf(out, "%s ended", fault_name(s->record, fault).text);
    if (resumed != NULL)
        own_words_put(out, s->record->scenario, resumed->node, ", and {node} resumed");
    fputc('.', out);
    chain_insert(&s->explained->chain, f->end, true);
    return true;
}

static bool add_fault_times(struct search *s, uint32_t fault, sim_ns until)
{
    const struct run_result *result = &s->record->result;
    if (fault == NO_FAULT || result->faults[fault].begin > until)
        return true;
    const struct fault_row *f = &result->faults[fault];
    FILE *out = chain_begin_step(&s->explained->chain);
    fprintf(out, "%s %s: ", fault_name(s->record, fault).text,
            f->end > f->begin ? "began" : "occurred");
    fault_print_itself(out, s->record, fault);
    fputc('.', out);
    chain_insert(&s->explained->chain, f->begin, true);
    const bool shows_end = f->end > f->begin && f->end <= until && f->end < result->ended_at;
    return !shows_end || add_fault_end(s, fault);
}

static sim_ns last_step_time(const struct chain *chain)
{
    return chain->count == 0 ? 0 : chain->steps[chain->count - 1].at;
}

/* Tests the traced fault, and adds a step for each fault that is involved. */
static bool add_faults(struct search *s, struct run_symptom symptom, uint32_t traced)
{
    struct counterfactuals x = {.record = s->record};
    const struct blame b = s->explained->blame = blame_find(&x, symptom, traced);
    const sim_ns until = last_step_time(&s->explained->chain);
    const uint32_t takeover = s->explained->takeover_fault;
    const bool is_blamed = takeover == b.fault || takeover == b.second;
    return counterfactuals_close(&x, s->failure) && add_fault_times(s, b.fault, until)
           && add_fault_times(s, b.second, until)
           && (is_blamed || add_fault_times(s, takeover, until));
}

/* ---- Split brain ----------------------------------------------------------------------------- */

/* Adds the old leader's first message that still waits at a busy node when the history ends. */
static void add_waiting_message(struct search *s, node_id old)
{
    const struct history *h = &s->history;
    for (const struct record *r = h->records; r < h->records + h->count; r++) {
        const bool waits = r->kind == RECORD_HELD && r->value == HELD_AT_RECEIVER && r->node == old;
        const struct record *sent = waits ? history_cause(h, r) : NULL;
        if (sent == NULL || message_end(h, sent, h->to) != NULL)
            continue;
        FILE *out = chain_begin_step(&s->explained->chain);
        missed_message_print(out, h, s->record, (struct missed_message){sent, NULL});
        fputc('.', out);
        chain_insert(&s->explained->chain, sent->at, false);
        return;
    }
}

/* A wind-down that ended at this instant, unless its node won again; or NULL. */
static const struct work_row *wind_down_until(const struct run_result *r, sim_ns at)
{
    for (uint32_t i = 0; i < r->work_period_count && r->work_periods[i].begin < at; i++) {
        const struct work_row *p = &r->work_periods[i];
        if (p->state == WORK_WIND_DOWN && p->end == at && p->end_reason != WORK_END_WIN)
            return p;
    }
    return NULL;
}

/* Adds the first incident in this period by which the stale holder `old` kept its role. */
static void add_stale_holder(struct chain *chain, const struct history *h, const struct scenario *s,
                             node_id old, struct sim_range time)
{
    for (size_t i = 0; i < h->locks.count && h->locks.rows[i].at <= time.max; i++) {
        const struct timed_incident *row = &h->locks.rows[i];
        const bool renews = row->what.kind == LOCK_RENEWED_BY_OTHER && row->what.by == old;
        const bool ignores = row->what.kind == LOCK_LOSS_IGNORED && row->what.holder == old;
        if (row->at >= time.min && (renews || ignores)) {
            FILE *out = chain_begin_step(chain);
            lock_incident_print(out, s, &row->what);
            fputc('.', out);
            chain_insert(chain, row->at, false);
            return;
        }
    }
}

static bool add_overlap_times(struct search *s, const struct overlap_row *row, node_id old,
                              node_id next)
{
    const char *one = ". This ended the split brain.";
    if (!record_step_down(s, row->begin))
        return false;
    add_waiting_message(s, old);
    const struct record *pause = history_last_change(&s->history, old, PAUSE_CHANGES, row->begin);
    const bool is_paused = pause != NULL && pause->kind == RECORD_PAUSED;
    if (is_paused)
        step(s, pause->at, old, "{node} was paused.");
    /* A third node can prolong the split brain beyond the old leader's wind-down. */
    const struct run_result *result = &s->record->result;
    const struct work_row *first = work_period_at(result, old, WORK_WIND_DOWN, row->begin);
    const bool lacks_role = first != NULL && first->end > row->begin;
    (void) add_wind_down(s, old, lacks_role ? first->end : row->end);
    (void) add_wind_down(s, next, row->end);
    step(s, row->begin, old,
         is_paused
             ? "{node} was still paused, but served clients. The split brain began: both could "
               "commit."
         : lacks_role ? "{node} still worked. The split brain began: both could commit."
                      : "{node} still acted as leader. The split brain began: both could commit.");
    const struct sim_range led
        = {leadership_of(&s->record->result, old, row->begin)->begin, row->end};
    add_stale_holder(&s->explained->chain, &s->history, s->record->scenario, old, led);
    if (row->open) {
        step(s, row->end, old, "The run ended during the split brain.");
        return true;
    }
    if (!record_step_down(s, row->end))
        return false;
    const struct work_row *last = wind_down_until(result, row->end);
    if (last != NULL)
        step(s, row->end, last->node, "{node} stopped working. This ended the split brain.");
    else if (!add_state_change(s, old, row->end, one) && !add_state_change(s, next, row->end, one))
        step(s, row->end, old, "The split brain ended.");
    return true;
}

static bool add_overlap(struct search *s, const struct overlap_row *row)
{
    const struct run_result *r = &s->record->result;
    const struct leadership_row *a = leadership_of(r, row->older, row->begin);
    const struct leadership_row *b = leadership_of(r, row->newer, row->begin);
    sim_assert(a != NULL);
    sim_assert(b != NULL);
    const struct leadership_row *old = a < b ? a : b, *next = a < b ? b : a;
    const struct run_symptom symptom
        = {RUN_SYMPTOM_SPLIT_BRAIN, row->begin, row->end, row->begin, s->record->scenario};
    uint32_t of_message = NO_FAULT;
    return add_leader(s, old, false) && add_leader(s, next, true)
           && add_overlap_times(s, row, old->node, next->node)
           && add_missed_message(s, old->node, next->node,
                                 (struct sim_range){row->begin, row->end - 1}, &of_message)
           && add_faults(s, symptom,
                         s->explained->takeover_fault != NO_FAULT ? s->explained->takeover_fault
                                                                  : of_message);
}

static bool add_stale_writes(struct search *s, const struct stale_write_row *row)
{
    const struct run_result *r = &s->record->result;
    if (!add_leader(s, leadership_of(r, row->older, row->begin), false)
        || !add_leader(s, leadership_of(r, row->newer, row->begin), true))
        return false;
    (void) add_wind_down(s, row->older, row->end);
    FILE *out = begin_step(s, row->older, "The old leader {node} made ");
    if (row->count == 1)
        fputs("a stale write", out);
    else
        fprintf(out, "the last of %s", phrase_counted(row->count, "stale write").text);
    fprintf(out, ", %s after ", phrase_time(row->end - row->begin).text);
    own_words_put(out, s->record->scenario, row->newer, "{node} had taken over.");
    if (s->record->scenario->workload.guard == GUARD_FENCING)
        fputs(" Both had the same fencing token.", out);
    else if (!lock_tokens_restart(s->record->scenario))
        fputs(" Fencing would have refused a write with an old token.", out);
    chain_insert(&s->explained->chain, row->end, false);
    const struct run_symptom symptom
        = {RUN_SYMPTOM_STALE_WRITES, row->begin, row->end, row->begin, s->record->scenario};
    return add_faults(s, symptom, s->explained->takeover_fault);
}

/* ---- Lost writes ----------------------------------------------------------------------------- */

static bool add_acknowledged(struct search *s, const struct write_loss_row *row,
                             const struct lost_writes *lost, uint32_t *fault)
{
    const struct leadership_row *old = leadership_of(&s->record->result, lost->node, lost->first);
    if (!add_leader(s, old, false))
        return false;
    step(s, lost->first, lost->node,
         row->count == 1 ? "{node} acknowledged the write that was lost."
                         : "{node} acknowledged the first of the writes that were lost.");
    if (row->count > 1) {
        fprintf(begin_step(s, lost->node, "{node} acknowledged the last of these "), "%s writes.",
                phrase_count(row->count).text);
        chain_insert(&s->explained->chain, lost->last, false);
    }
    if (old != NULL && old->end >= lost->last && old->end_reason != LEADERSHIP_RUN_ENDED) {
        if (!record_step_down(s, old->end))
            return false;
        (void) add_state_change(s, old->node, old->end, ".");
    }
    (void) add_wind_down(s, lost->node, lost->last);
    /* A leader can send a write before it answers its client. */
    const sim_ns before = usual_latency(s->record->scenario);
    const struct sim_range time = {lost->first > before ? lost->first - before : 0, lost->last};
    return lost->node == row->leader || add_missed_message(s, lost->node, row->leader, time, fault);
}

static bool add_lost_writes(struct search *s, const struct write_loss_row *row)
{
    struct lost_writes lost;
    if (scenario_has_client(s->record->scenario))
        return client_loss_explain(s->record, row, s->explained, s->failure);
    if (!lost_writes_find(s->record, row, &lost, s->failure)
        || !add_leader(s, leadership_of(&s->record->result, row->leader, row->at), true))
        return false;
    uint32_t traced = s->explained->takeover_fault;
    if (lost.node != NODE_NONE && !add_acknowledged(s, row, &lost, &traced))
        return false;
    step(s, row->at, row->leader, "The log of the leader {node} lacked acknowledged writes.");
    /* Without a fault, the same failover can come a little earlier or later. */
    const sim_ns reach = time_scale_reach(s->record->scenario);
    const struct run_symptom symptom
        = {RUN_SYMPTOM_LOST_WRITES, row->at > reach ? row->at - reach : 0, sim_add(row->at, reach),
           row->at, NULL};
    return add_faults(s, symptom, traced);
}

/* `at` is the begin of an incident of the problem. */
static bool add_incident(struct search *s, enum problem_kind problem, sim_ns at)
{
    const struct run_result *r = &s->record->result;
    for (uint32_t i = 0; problem == PROBLEM_LOST_WRITES && i < r->write_loss_count; i++)
        if (r->write_losses[i].at == at)
            return add_lost_writes(s, &r->write_losses[i]);
    sim_assert(problem == PROBLEM_SPLIT_BRAIN);
    for (uint32_t i = 0; i < r->overlap_count; i++)
        if (r->overlaps[i].begin == at && r->overlaps[i].is_split_brain)
            return add_overlap(s, &r->overlaps[i]);
    for (uint32_t i = 0; i < r->stale_write_count; i++)
        if (r->stale_writes[i].begin == at && split_brain_is_stale_write(r, &r->stale_writes[i]))
            return add_stale_writes(s, &r->stale_writes[i]);
    sim_unreachable();
}

bool safety_explain(const struct run_record *record, enum problem_kind problem,
                    struct safety_explained *explained, struct failure *failure)
{
    const struct problems problems = problems_of(record, 0);
    struct search s = {record, failure, .explained = explained};
    sim_assert(problems_have(&problems, problem));
    *explained = (struct safety_explained){.problem = problem, .takeover_fault = NO_FAULT};
    const bool good = add_incident(&s, problem, problems.of[problem].at);
    history_clear(&s.history);
    return good;
}

bool safety_blame_second(const struct run_record *record, struct safety_explained *explained,
                         uint32_t fault, struct failure *failure)
{
    struct search s = {record, failure, .explained = explained};
    const bool has_step = fault == explained->blame.second || fault == explained->takeover_fault;
    explained->blame.second = fault;
    const bool good = has_step || add_fault_times(&s, fault, last_step_time(&explained->chain));
    history_clear(&s.history);
    return good;
}

static bool add_stale_leader(struct search *s, const struct leadership_row *old,
                             const struct leadership_row *next)
{
    const struct run_result *r = &s->record->result;
    const sim_ns end = old->end < next->end ? old->end : next->end;
    const char *ended = ". Then only one node acted as leader.";
    if (!add_leader(s, leadership_of(r, old->node, old->begin), false) || !add_leader(s, next, true)
        || !record_step_down(s, end))
        return false;
    step(s, next->begin, old->node, "{node} had not stepped down.");
    if (!add_state_change(s, old->node, end, ended) && !add_state_change(s, next->node, end, ended))
        step(s, end, old->node, end < r->ended_at ? "The overlap ended." : "The run ended.");
    return add_fault_times(s, s->explained->takeover_fault, end);
}

/* The first leader that won while an older one still worked without its role. */
static bool add_stale_work(struct search *s)
{
    const struct run_result *r = &s->record->result;
    for (uint32_t i = 0; i < r->leadership_count; i++) {
        const struct leadership_row *next = &r->leaderships[i];
        const struct work_row *p = work_period_at(r, NODE_NONE, WORK_WIND_DOWN, next->begin);
        if (p == NULL || p->node == next->node)
            continue;
        (void) add_wind_down(s, p->node, p->end);
        if (!add_leader(s, leadership_of(r, p->node, p->begin), false)
            || !add_leader(s, next, true))
            return false;
        return add_fault_times(s, s->explained->takeover_fault, p->end);
    }
    return true;
}

bool safety_explain_stale_leader(const struct run_record *record, struct chain *chain,
                                 struct failure *failure)
{
    const struct leadership_row *all = record->result.leaderships, *old = NULL, *next = NULL;
    const uint32_t count = record->result.leadership_count;
    struct safety_explained explained
        = {.problem = PROBLEM_SPLIT_BRAIN, .takeover_fault = NO_FAULT};
    struct search s = {record, failure, .explained = &explained};
    sim_ns longest = 0;
    for (uint32_t i = 0; i < count; i++)
        for (uint32_t k = i + 1; k < count && all[k].begin < all[i].end; k++) {
            const sim_ns both = (all[i].end < all[k].end ? all[i].end : all[k].end) - all[k].begin;
            if (both > longest) {
                longest = both;
                old = &all[i];
                next = &all[k];
            }
        }
    const bool good = old == NULL ? add_stale_work(&s) : add_stale_leader(&s, old, next);
    history_clear(&s.history);
    *chain = explained.chain;
    return good;
}
