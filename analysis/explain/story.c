#include "analysis/explain/story.h"

#include <inttypes.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/base/phrase_node.h"
#include "analysis/explain/client_story.h"
#include "analysis/explain/explain.h"
#include "analysis/explain/headline.h"
#include "analysis/explain/lost_writes.h"
#include "analysis/runner/summary/own_words.h"
#include "scenarios/language/text/wording.h"

struct search {
    const struct run_record *record;
    uint64_t events_max;
    struct failure *failure;
    struct story *story;
    struct history history;
    struct builder line;
    uint32_t takeover_fault; /* behind the election of the new leader, or NO_FAULT */
};

/* ---- Steps ----------------------------------------------------------------------------------- */

/* Begins a step with a text of sim/words.h about this node. */
static FILE *begin_step(struct search *s, node_id node, const char *text)
{
    FILE *out = builder_open(&s->line, &s->story->steps.arena);
    own_words_put(out, s->record->scenario, node, text);
    return out;
}

/* Steps of the same time stay in the order in which they were added, unless one is `first`. */
static void place_step(struct told *steps, bool first)
{
    const struct told_line line = steps->lines[steps->count - 1];
    size_t at = steps->count - 1;
    for (; at > 0 && steps->lines[at - 1].at + first > line.at; at--)
        steps->lines[at] = steps->lines[at - 1];
    steps->lines[at] = line;
}

static void end_step(struct search *s, sim_ns at, bool first)
{
    struct told *steps = &s->story->steps;
    const struct told_line line = {at, builder_close(&s->line)};
    if (ARRAY_APPEND(&steps->arena, steps->lines, steps->count, line))
        place_step(steps, first);
}

static void step(struct search *s, sim_ns at, node_id node, const char *text)
{
    (void) begin_step(s, node, text);
    end_step(s, at, false);
}

/* Repeats the run, and keeps its records of this time. */
static bool look(struct search *s, sim_ns from, sim_ns to)
{
    const struct observer observer = history_observer(&s->history);
    history_reset(&s->history);
    s->history.from = from;
    s->history.to = to > 0 ? to : 1;
    return run_observed(s->record, s->events_max, &observer, s->failure)
           && (!s->history.out_of_memory || failure_set(s->failure, "out of memory"));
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
static bool tell_leader(struct search *s, const struct leadership_row *leadership, bool with_reason)
{
    if (leadership == NULL)
        return true;
    const struct election_row *row = election_of(&s->record->result, leadership);
    struct explanation e;
    with_reason = with_reason && row != NULL;
    if (with_reason && !explain_again(s->record, s->events_max, row, &s->history, &e, s->failure))
        return false;
    FILE *out = begin_step(s, leadership->node, "{node} became leader");
    own_words_put_term(out, s->record->scenario, " of", leadership->term);
    if (row != NULL)
        fprintf(out, " (election %" PRIu32 ")", row->number);
    fputc('.', out);
    if (with_reason) {
        e.gave_up = NULL; /* that has its own step, at its own time */
        headline_settings(out, " ", &s->history, s->record, &e);
        s->takeover_fault = e.fault;
    }
    end_step(s, leadership->begin, false);
    return true;
}

/* Tells what happened to the process or the leadership of a node at this instant, which the history
 * must hold. False: nothing did. */
static bool tell_change(struct search *s, node_id node, sim_ns at, const char *then)
{
    const uint64_t kinds = INTEREST(STEPPED_DOWN) | INTEREST(CRASHED) | INTEREST(PAUSED);
    const struct history *h = &s->history;
    for (size_t i = history_since(h, at); i < h->count && h->records[i].at == at; i++) {
        const struct record *r = &h->records[i];
        if (r->node != node || (kinds >> r->kind & 1) == 0)
            continue;
        FILE *out = begin_step(s, node,
                               r->kind == RECORD_STEPPED_DOWN ? "{node} stepped down"
                               : r->kind == RECORD_PAUSED     ? "{node} was paused"
                               : r->detail == CRASH_STOP      ? "The process of {node} ended"
                                                              : "{node} crashed");
        if (r->kind == RECORD_STEPPED_DOWN)
            tell_step_down(out, h, s->record, r);
        own_words_put(out, s->record->scenario, node, then);
        end_step(s, at, false);
        return true;
    }
    return false;
}

/* ---- Faults ---------------------------------------------------------------------------------- */

/* trouble_between() also finds messages between services, and the network's usual delays. */
static bool concerns(const struct trouble *t, node_id node, sim_ns until)
{
    if (t->kind == TROUBLE_NONE || (t->kind == TROUBLE_SLOW && t->fault == NO_FAULT))
        return false;
    const struct record *sent = t->message.sent;
    return sent != NULL && sent->at <= until && (sent->node == node || sent->peer == node);
}

/* Tells the first message that was lost or late between the old leader and the new one in this
 * time, or else between the old leader and anybody, if the same fault led to the takeover. Sets
 * *fault to the fault behind it, and leaves it alone if there is none. */
static bool tell_missed_message(struct search *s, node_id old, node_id next, struct sim_range time,
                                uint32_t *fault)
{
    const sim_ns enough = sim_add(time.min, blame_reach(s->record->scenario));
    const sim_ns to = time.max < enough ? time.max : enough;
    if (!look(s, time.min, sim_add(to, 10 * SECOND)))
        return false;
    const struct past past = {&s->history, s->record->scenario, &s->record->result, &(bool){false}};
    struct trouble t = trouble_between(&past, old, next, time.min, to);
    if (!concerns(&t, old, to)) {
        t = trouble_between(&past, old, NODE_NONE, time.min, to);
        if (!concerns(&t, old, to) || t.fault == NO_FAULT || t.fault != s->takeover_fault)
            return true;
    }
    FILE *out = builder_open(&s->line, &s->story->steps.arena);
    tell_missed(out, &s->history, s->record, t.message);
    fputc('.', out);
    end_step(s, t.message.sent->at, false);
    *fault = t.fault != NO_FAULT ? t.fault : *fault;
    return true;
}

static void tell_fault_times(struct search *s, uint32_t fault, sim_ns until)
{
    const struct run_result *result = &s->record->result;
    if (fault == NO_FAULT || result->faults[fault].begin > until)
        return;
    const struct fault_row *f = &result->faults[fault];
    FILE *out = begin_step(s, 0, "");
    fprintf(out, "Fault %" PRIu32 "%s %s: ", fault + 1,
            scenario_hiccup(s->record->scenario, f->spec) != NULL ? ", a hiccup," : "",
            f->end > f->begin ? "began" : "occurred");
    tell_fault_itself(out, s->record, fault);
    fputc('.', out);
    end_step(s, f->begin, true);
    if (f->end == f->begin || f->end > until || f->end >= result->ended_at)
        return;
    out = begin_step(s, 0, "");
    fprintf(out, "Fault %" PRIu32 " ended", fault + 1);
    if (f->target_count == 1 && fault_does(result, fault, FAULT_PAUSES))
        own_words_put(out, s->record->scenario, result->fault_targets[f->target_begin],
                      ", and {node} resumed");
    fputc('.', out);
    end_step(s, f->end, true);
}

/* Tests the traced fault, and tells all faults that the steps involve. */
static bool tell_faults(struct search *s, struct symptom symptom, uint32_t traced)
{
    struct experiments x = {.record = s->record};
    const struct told *steps = &s->story->steps;
    const struct blame b = s->story->blame = blame_find(&x, symptom, traced);
    const sim_ns until = steps->count == 0 ? 0 : steps->lines[steps->count - 1].at;
    tell_fault_times(s, b.fault, until);
    tell_fault_times(s, b.second, until);
    if (s->takeover_fault != b.fault && s->takeover_fault != b.second)
        tell_fault_times(s, s->takeover_fault, until);
    return experiments_close(&x, s->failure);
}

/* ---- Split brain ----------------------------------------------------------------------------- */

static bool tell_overlap_times(struct search *s, const struct overlap_row *row, node_id old,
                               node_id next)
{
    const char *one = ". This ended the split brain.";
    if (!look(s, row->begin, row->begin))
        return false;
    const struct record *pause
        = history_last_change(&s->history, old, INTEREST(PAUSED) | INTEREST(RESUMED), row->begin);
    const bool frozen = pause != NULL && pause->kind == RECORD_PAUSED;
    if (frozen)
        step(s, pause->at, old, "{node} was paused.");
    step(s, row->begin, old,
         frozen ? "{node} was still paused, but served clients. The split brain began: both could "
                  "commit."
                : "{node} still acted as leader. The split brain began: both could commit.");
    if (row->open) {
        step(s, row->end, old, "The run ended during the split brain.");
        return true;
    }
    if (!look(s, row->end, row->end))
        return false;
    if (!tell_change(s, old, row->end, one) && !tell_change(s, next, row->end, one))
        step(s, row->end, old, "The split brain ended.");
    return true;
}

static bool tell_two_writers(struct search *s, const struct overlap_row *row)
{
    const struct run_result *r = &s->record->result;
    const struct leadership_row *a = leadership_of(r, row->older, row->begin);
    const struct leadership_row *b = leadership_of(r, row->newer, row->begin);
    sim_assert(a != NULL);
    sim_assert(b != NULL);
    const struct leadership_row *old = a < b ? a : b, *next = a < b ? b : a;
    const struct symptom symptom
        = {SYMPTOM_TWO_WRITERS, row->begin, row->end, row->begin, s->record->scenario};
    uint32_t of_message = NO_FAULT;
    return tell_leader(s, old, false) && tell_leader(s, next, true)
           && tell_overlap_times(s, row, old->node, next->node)
           && tell_missed_message(s, old->node, next->node,
                                  (struct sim_range){row->begin, row->end - 1}, &of_message)
           && tell_faults(s, symptom,
                          s->takeover_fault != NO_FAULT ? s->takeover_fault : of_message);
}

static bool tell_stale_writes(struct search *s, const struct stale_write_row *row)
{
    const struct run_result *r = &s->record->result;
    if (!tell_leader(s, leadership_of(r, row->older, row->begin), false)
        || !tell_leader(s, leadership_of(r, row->newer, row->begin), true))
        return false;
    FILE *out = begin_step(s, row->older, "The old leader {node} made ");
    if (row->count == 1)
        fputs("a stale write", out);
    else
        fprintf(out, "the last of %s", phrase_counted(row->count, "stale write").text);
    fprintf(out, ", %s after ", phrase_time(row->end - row->begin).text);
    own_words_put(out, s->record->scenario, row->newer,
                  "{node} had taken over. Fencing would have refused a write with an old token.");
    end_step(s, row->end, false);
    const struct symptom symptom
        = {SYMPTOM_STALE_WRITES, row->begin, row->end, row->begin, s->record->scenario};
    return tell_faults(s, symptom, s->takeover_fault);
}

/* `at` is the begin of an incident of HARM_TWO_WRITERS. */
static bool tell_writers_at(struct search *s, sim_ns at)
{
    const struct run_result *r = &s->record->result;
    for (uint32_t i = 0; i < r->overlap_count; i++)
        if (r->overlaps[i].begin == at
            && split_brain_is_overlap(s->record->scenario, &r->overlaps[i]))
            return tell_two_writers(s, &r->overlaps[i]);
    for (uint32_t i = 0; i < r->stale_write_count; i++)
        if (r->stale_writes[i].begin == at
            && split_brain_is_stale_write(s->record->scenario, r, &r->stale_writes[i]))
            return tell_stale_writes(s, &r->stale_writes[i]);
    sim_unreachable();
}

/* ---- Lost writes ----------------------------------------------------------------------------- */

static bool tell_acknowledged(struct search *s, const struct write_loss_row *row,
                              const struct lost_writes *lost, uint32_t *fault)
{
    const struct leadership_row *old = leadership_of(&s->record->result, lost->node, lost->first);
    if (!tell_leader(s, old, false))
        return false;
    step(s, lost->first, lost->node,
         row->count == 1 ? "{node} acknowledged the write that was lost."
                         : "{node} acknowledged the first of the writes that were lost.");
    if (row->count > 1) {
        fprintf(begin_step(s, lost->node, "{node} acknowledged the last of these "), "%s writes.",
                phrase_count(row->count).text);
        end_step(s, lost->last, false);
    }
    if (old != NULL && old->end >= lost->last && old->end_reason != LEADERSHIP_RUN_ENDED) {
        if (!look(s, old->end, old->end))
            return false;
        (void) tell_change(s, old->node, old->end, ".");
    }
    /* A leader can send a write before it answers its client. */
    const sim_ns before = usual_latency(s->record->scenario);
    const struct sim_range time = {lost->first > before ? lost->first - before : 0, lost->last};
    return lost->node == row->leader
           || tell_missed_message(s, lost->node, row->leader, time, fault);
}

static bool tell_lost_writes(struct search *s, const struct write_loss_row *row)
{
    struct lost_writes lost;
    if (scenario_has_client(s->record->scenario))
        return client_story_find(s->record, s->events_max, row, s->story, s->failure);
    if (!lost_writes_find(s->record, s->events_max, row, &lost, s->failure)
        || !tell_leader(s, leadership_of(&s->record->result, row->leader, row->at), true))
        return false;
    uint32_t traced = s->takeover_fault;
    if (lost.node != NODE_NONE && !tell_acknowledged(s, row, &lost, &traced))
        return false;
    step(s, row->at, row->leader, "The log of the leader {node} lacked acknowledged writes.");
    /* Without a fault, the same failover can come a little earlier or later. */
    const sim_ns reach = blame_reach(s->record->scenario);
    const struct symptom symptom = {SYMPTOM_LOST_WRITES, row->at > reach ? row->at - reach : 0,
                                    sim_add(row->at, reach), row->at, NULL};
    return tell_faults(s, symptom, traced);
}

static bool tell_loss_at(struct search *s, sim_ns at)
{
    const struct run_result *r = &s->record->result;
    for (uint32_t i = 0; i < r->write_loss_count; i++)
        if (r->write_losses[i].at == at)
            return tell_lost_writes(s, &r->write_losses[i]);
    sim_unreachable();
}

bool story_find(const struct run_record *record, uint64_t events_max, enum harm_kind harm,
                struct story *story, struct failure *failure)
{
    const struct harms harms = harms_of(record, 0);
    struct search s = {record, events_max, failure, story, .takeover_fault = NO_FAULT};
    sim_assert(harms_have(&harms, harm));
    *story = (struct story){.harm = harm};
    const sim_ns at = harms.of[harm].at;
    const bool good = harm == HARM_TWO_WRITERS ? tell_writers_at(&s, at) : tell_loss_at(&s, at);
    history_clear(&s.history);
    return good && arena_check(&story->steps.arena, failure);
}
