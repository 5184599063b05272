#include "analysis/explain/election/chain.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/explain/election/skew.h"
#include "analysis/explain/election/wait_words.h"
#include "analysis/record/leaderships.h"
#include "analysis/record/member_words.h"
#include "analysis/record/phrase_node.h"
#include "analysis/record/work.h"
#include "analysis/runner/summary/own_words.h"
#include "analysis/runner/summary/trace_text.h"
#include "scenarios/language/text/wording.h"
#include "sim/cluster/needs.h"
#include "sim/observe/storms.h"

/* ---- Helpers --------------------------------------------------------------------------------- */

struct writer {
    struct chain *chain;
    const struct history *history;
    const struct run_record *record;
    const struct explanation *e;
    FILE *out;         /* of the line that is being written */
    bool names_blamed; /* a step has named e->fault */
};

static struct phrase name_of(const struct writer *t, node_id id)
{
    return phrase_node(t->record->scenario, id);
}

/* The step says what the fault did, and the scenario has the rest, unless `chaos` drew it. */
static void put_fault(const struct writer *t, uint32_t row)
{
    const struct run_record *record = t->record;
    const bool is_drawn
        = row != NO_FAULT
          && fault_entry_of(record->scenario, record->result.faults[row].spec).list == ENTRY_CHAOS;
    fault_print_aside(t->out, record, row, is_drawn ? NO_FAULT : row);
}

/* Writes a text that is about leaders, followers or terms. */
static void put_words(const struct writer *t, const char *text)
{
    wording_put(t->out, &t->record->scenario->wording, text);
}

static FILE *begin_line(struct writer *t)
{
    t->out = chain_begin_step(t->chain);
    return t->out;
}

static void end_line(struct writer *t, sim_ns at)
{
    chain_insert_cause(t->chain, at, false);
}

/* ---- The end of the election ----------------------------------------------------------------- */

/* Whether a message of the voter reached the winner between the vote and the decision. */
static bool vote_arrived(const struct writer *t, const struct record *vote)
{
    const struct election_row *row = t->e->election;
    const struct record *end = t->history->records + t->history->count;
    for (const struct record *r = vote; r < end && r->at <= row->decided; r++)
        if (r->kind == RECORD_DELIVERED && r->node == row->winner && r->peer == vote->node)
            return true;
    return vote->node == row->winner;
}

/* Returns the number of votes. */
static unsigned put_votes(struct writer *t)
{
    const struct election_row *row = t->e->election;
    unsigned votes = 0;
    for (size_t i = 0; i < t->history->count; i++) {
        const struct record *r = &t->history->records[i];
        if (r->kind != RECORD_VOTED || r->term != row->term || r->at > row->decided
            || (r->peer != row->winner && r->node != row->winner) || !vote_arrived(t, r))
            continue;
        fputs(votes++ == 0 ? " with the votes of " : ", ", t->out);
        fputs(name_of(t, r->node).text, t->out);
    }
    return votes;
}

/* Then the storm's size is the one count of these rounds. */
static bool is_part_of_storm(const struct run_result *r, const struct election_row *row)
{
    const sim_ns end = row->outcome == ELECTION_OPEN ? r->ended_at : row->decided;
    for (uint32_t i = 0; i < r->storm_count && row->rounds >= STORM_ROUNDS_MIN; i++)
        if (r->storms[i].begin <= end && row->started <= r->storms[i].end)
            return true;
    return false;
}

static void put_reason(struct writer *t);

/* True: the winner took over without a candidacy, so this step includes the reason. */
static bool add_end(struct writer *t)
{
    const struct election_row *row = t->e->election;
    FILE *out = begin_line(t);
    bool at_once = false;
    if (row->outcome == ELECTION_WON) {
        const struct record *candidacy = t->e->candidacy;
        fputs(name_of(t, row->winner).text, out);
        put_words(t, " became leader");
        own_words_put_term(out, t->record->scenario, " of", row->term);
        at_once = put_votes(t) == 0 && row->rounds <= 1 && candidacy != NULL
                  && candidacy == t->e->first_candidacy && candidacy->node == row->winner
                  && candidacy->at == row->decided;
    } else {
        put_words(t, row->outcome == ELECTION_FAILED
                         ? "the election ended without a new leader: the old leader still led, or "
                           "came back"
                         : "the run ended before the election was decided");
    }
    if (is_part_of_storm(&t->record->result, row))
        fputs(", after a storm", out);
    else if (row->rounds > 1)
        fprintf(out, ", after %" PRIu32 " rounds%s", row->rounds,
                row->candidates == 1 ? " with one candidate" : "");
    if (at_once)
        put_reason(t);
    end_line(t, row->outcome == ELECTION_WON      ? row->decided
                : row->outcome == ELECTION_FAILED ? row->started
                                                  : t->record->result.ended_at);
    return at_once;
}

/* ---- What happened to the nodes -------------------------------------------------------------- */

static const char *message_name(const struct writer *t, const struct record *r)
{
    return trace_detail_text(t->record->scenario, r);
}

static void put_lost_reach(const struct writer *t, FILE *out)
{
    const enum leader_need need = needs_of(t->record->scenario).what;
    fputs(" could no longer reach ", out);
    put_words(t, need == NEEDS_NOBODY ? "some of the other nodes" : leader_need_texts[need]);
}

/* A start names the fault that had kept the node down, even if another one has started it. */
static uint32_t fault_of_event(const struct writer *t, const struct record *r)
{
    const struct run_result *result = &t->record->result;
    const uint32_t start
        = r->kind == RECORD_STARTED ? fault_on(result, r->node, FAULT_STARTS, r->at) : NO_FAULT;
    return start != NO_FAULT && result->faults[start].begin == r->at ? start
                                                                     : fault_behind(t->history, r);
}

static void add_event(struct writer *t, const struct record *r, const char *whose)
{
    if (r == NULL)
        return;
    FILE *out = begin_line(t);
    fputs(name_of(t, r->node != NODE_NONE ? r->node : t->e->leader).text, out);
    put_words(t, whose);
    const struct watchdog_row *kill = work_kill_at(&t->record->result, r->node, r->at);
    if (r->kind == RECORD_CONNECTIVITY)
        put_lost_reach(t, out);
    else if (r->kind == RECORD_CRASHED && kill != NULL)
        fprintf(out, " was killed by the watchdog%s", work_kill_reason(kill));
    else if (r->kind == RECORD_CRASHED && r->detail == CRASH_STOP)
        fputs(r->fault == 0 ? " ended its own process" : " was shut down", out);
    else if (r->kind == RECORD_PAUSED)
        fputs(" was paused", out);
    else if (r->kind == RECORD_CLOCK_JUMPED || r->kind == RECORD_CLOCK_DRIFTED)
        fprintf(out, " had a wrong clock (%s)", record_texts[r->kind]);
    else
        wording_print(out, &t->record->scenario->wording, " %s", record_texts[r->kind]);
    if (r->kind == RECORD_STEPPED_DOWN)
        step_down_print(out, t->history, t->record, r);
    if (r == t->e->lost && r->node != NODE_NONE && r->node != t->e->election->previous_leader) {
        fprintf(out, ", and %s", name_of(t, t->e->election->previous_leader).text);
        put_lost_reach(t, out);
    }
    uint32_t fault = fault_of_event(t, r);
    if (fault == NO_FAULT && r == t->e->lost
        && !fault_is_past(t->record->scenario, &t->record->result, t->e->fault, r->at))
        fault = t->e->fault;
    t->names_blamed |= fault == t->e->fault;
    put_fault(t, fault);
    end_line(t, r->at);
}

/* ---- How it began ---------------------------------------------------------------------------- */

/* A sentence about the event that set the timer: "AppendEntries from n3 had set the timer 214 ms
 * earlier". */
static void put_armed(struct writer *t)
{
    const struct record *armed = t->e->armed;
    const bool polls = own_words_of_timer(t->record->scenario, t->e->timer->detail).polls;
    const bool is_service = armed->node != NODE_NONE && armed->node >= t->record->scenario->nodes;
    const struct phrase owner = is_service ? name_of(t, armed->node) : phrase_format("The node");
    fputs(". ", t->out);
    if (armed->kind == RECORD_DELIVERED) {
        fprintf(t->out, "%s from %s", message_name(t, armed), name_of(t, armed->peer).text);
        if (armed->at == t->e->timer->at) {
            fputs(" had just arrived", t->out);
            return;
        }
        fputs(polls ? " had last arrived " : " had set the timer ", t->out);
    } else if (armed->kind == RECORD_STARTED) {
        fprintf(t->out, polls ? "%s had started " : "%s had set the timer when it started, ",
                owner.text);
    } else {
        fprintf(t->out, "%s had set the timer ", owner.text);
    }
    fprintf(t->out, "%s earlier", phrase_time(t->e->timer->at - armed->at).text);
}

/* If an algorithm describes its timers, only the listed ones can lead to a candidacy. Any other
 * timer is in the causal chain by coincidence. */
static bool timer_matters(const struct scenario *s, const struct record *timer)
{
    const struct timer_words *words = own_words(s)->timers;
    while (words != NULL && words->timer != NULL
           && strcmp(words->timer, s->algorithm->timers[timer->detail]) != 0)
        words++;
    return words == NULL || words->timer != NULL;
}

static bool is_from_leader(const struct explanation *e, const struct record *delivered)
{
    return delivered->peer == e->leader && e->leader != e->candidate;
}

/* Whether e->armed is the event with which the candidate's wait began. */
static bool knows_wait(const struct scenario *s, const struct explanation *e)
{
    /* Any message can wake a real server, also one from its own disk. */
    const bool is_unrelated = s->algorithm->sends_bytes && e->armed != NULL
                              && e->armed->kind == RECORD_DELIVERED && !is_from_leader(e, e->armed);
    return e->timer != NULL && e->armed != NULL && timer_matters(s, e->timer) && !is_unrelated
           && (!own_words_of_timer(s, e->timer->detail).polls
               || (s->services == 0 && e->armed->kind != RECORD_TIMER_FIRED));
}

/* "it" for the node with which the line begins, else the node's name. */
static struct phrase actor(const struct writer *t, node_id node)
{
    return node == t->e->first_candidacy->node ? phrase_format("it") : name_of(t, node);
}

static void put_timer(struct writer *t)
{
    const struct record *timer = t->e->timer;
    const struct scenario *s = t->record->scenario;
    const struct timer_words words = own_words_of_timer(s, timer->detail);
    if (words.event != NULL) {
        const size_t subject
            = strncmp(words.event, "{node} ", strlen("{node} ")) == 0 ? strlen("{node}") : 0;
        if (subject > 0)
            fputs(actor(t, timer->node).text, t->out);
        const node_id holder = holder_before(&t->record->result, timer->at);
        own_words_put(t->out, s, wait_owner(s, words.event, timer->node, holder),
                      words.event + subject);
        return;
    }
    own_words_put(t->out, s, timer->node,
                  timer->node == t->e->first_candidacy->node ? "its" : "{node}'s");
    fprintf(t->out, " %s timer fired", words.timer);
}

/* The closed connection that led to the candidacy, or NULL. */
static const struct record *lost_connection(const struct writer *t)
{
    const struct record *r = t->e->timer == NULL ? t->e->first_candidacy : NULL;
    while (r != NULL && r->kind != RECORD_DISCONNECTED)
        r = history_cause(t->history, r);
    return r;
}

static void put_reason(struct writer *t)
{
    const struct explanation *e = t->e;
    const struct record *closed = lost_connection(t);
    if (e->asked != NULL) {
        fprintf(t->out, " because an operator had sent `%s` to %s at %s", message_name(t, e->asked),
                name_of(t, e->asked->node).text, phrase_instant(e->asked->at).text);
    } else if (closed != NULL) {
        fprintf(t->out, " because %s had lost its connection to %s at %s (%s)",
                actor(t, closed->node).text, name_of(t, closed->peer).text,
                phrase_instant(closed->at).text, message_name(t, closed));
    } else if (e->timer == NULL && e->armed != NULL && e->armed->kind == RECORD_STARTED) {
        fprintf(t->out, " because %s had started at %s", actor(t, e->armed->node).text,
                phrase_instant(e->armed->at).text);
    } else if (e->timer != NULL && timer_matters(t->record->scenario, e->timer)) {
        fputs(" because ", t->out);
        put_timer(t);
        if (e->timer->at != e->first_candidacy->at)
            fprintf(t->out, " at %s", phrase_instant(e->timer->at).text);
        if (knows_wait(t->record->scenario, e))
            put_armed(t);
    }
}

static void put_candidacy(struct writer *t, const struct record *candidacy)
{
    const char *text = candidacy->kind == RECORD_LED              ? "took over the leadership"
                       : candidacy->kind == RECORD_PRE_CAMPAIGNED ? "became a pre-candidate"
                                                                  : "became a candidate";
    fputc(' ', t->out);
    put_words(t, text);
    own_words_put_term(t->out, t->record->scenario, candidacy->kind == RECORD_LED ? " in" : " for",
                       candidacy->term);
}

static void add_candidacy(struct writer *t)
{
    const struct explanation *e = t->e;
    FILE *out = begin_line(t);
    fputs(name_of(t, e->candidacy->node).text, out);
    put_candidacy(t, e->candidacy);
    if (e->first_candidacy == e->candidacy) {
        put_reason(t);
        end_line(t, e->candidacy->at);
        return;
    }
    const bool terms = own_words_have_terms(t->record->scenario);
    if (e->deposed != NULL)
        put_words(t, terms ? " after a higher term had deposed the leader"
                           : " after the leader had stepped down");
    else if (e->earlier > 0)
        fprintf(out, " after %" PRIu32 " failed %s", e->earlier,
                plural(e->earlier, "candidacy", "candidacies"));
    else
        fputs(" after it had been a pre-candidate", out);
    end_line(t, e->candidacy->at);
    add_event(t, e->deposed, ", the leader,");
    out = begin_line(t);
    fputs(name_of(t, e->first_candidacy->node).text, out);
    put_words(t, e->deposed != NULL && terms ? " had raised the term. It" : " first");
    put_candidacy(t, e->first_candidacy);
    put_reason(t);
    end_line(t, e->first_candidacy->at);
}

/* ---- The leader's messages ------------------------------------------------------------------- */

/* How long the message waited for the disk before it was sent. */
static sim_ns wait_for_disk(const struct writer *t, const struct record *sent,
                            const struct record *end)
{
    sim_ns made = message_made_at(t->history, sent);
    if ((end != NULL && end->kind == RECORD_LOST)
        || fault_that_paused(t->history, sent->node, made, sent->at) != NO_FAULT)
        return 0;
    return sent->at - made;
}

/* `end` is the message's loss or hold. */
static void put_loss(struct writer *t, const struct record *sent, const struct record *end)
{
    const struct loss loss = message_loss(t->history, &t->record->result, sent, end);
    static const char *const reasons[]
        = {[LOSS_CHANCE] = " was lost at random",
           [LOSS_CUT] = " was lost in a partition",
           [LOSS_NOT_RUNNING] = " was lost because the receiver was not running",
           [LOSS_CLOSED] = " was lost because the connection had closed",
           [LOSS_LATE] = " was delayed beyond the connection's keep-alive"};
    if (end->flags == 0)
        fputs(" was held back", t->out);
    else if (end->kind == RECORD_HELD && loss.reason != LOSS_LATE)
        fputs(" waited behind a lost message", t->out);
    else
        fputs(reasons[loss.reason], t->out);
    if (loss.fault != NO_FAULT && t->record->result.faults[loss.fault].begin > sent->at)
        fprintf(t->out, ", at %s",
                phrase_instant(end->at).text); /* the line has the time of sending */
    if (end->kind == RECORD_RETRANSMITTED)
        fputs(", and TCP retransmitted it", t->out);
    put_fault(t, loss.fault);
}

void missed_message_print(FILE *out, const struct history *h, const struct run_record *record,
                          struct missed_message message)
{
    struct writer writer = {.history = h, .record = record, .out = out}, *t = &writer;
    const struct record *sent = message.sent, *end = message.end;
    const sim_ns waited = wait_for_disk(t, sent, end);
    fprintf(out, "%s's %s message to %s", name_of(t, sent->node).text, message_name(t, sent),
            name_of(t, sent->peer).text);
    if (waited > 0) {
        fprintf(out, " waited %s", phrase_time(waited).text);
        fputs(end == NULL ? " for the disk" : " for the disk, and", out);
    }
    const struct record *wait = message_wait(h, record->scenario, sent);
    if (wait != NULL) {
        fprintf(out, "%s arrived, but waited at %s", waited > 0 && end == NULL ? ", and" : "",
                name_of(t, sent->peer).text);
        if (end != NULL && end->kind == RECORD_DELIVERED)
            fprintf(out, " for %s", phrase_time(end->at - wait->at).text);
        put_fault(t, fault_of(wait));
    } else if (end == NULL) {
        if (waited == 0)
            fputs(record->result.ended_at - sent->at < LATEST_ARRIVAL
                      ? " was still under way when the run ended"
                      : " did not arrive within ten seconds",
                  out);
    } else if (end->kind == RECORD_DELIVERED) {
        fprintf(out, " arrived too late, after %s", phrase_time(end->at - sent->at).text);
    } else {
        put_loss(t, sent, end);
    }
}

static void add_missed(struct writer *t, struct missed_message message, uint32_t alike)
{
    missed_message_print(begin_line(t), t->history, t->record, message);
    if (alike > 0)
        fprintf(t->out, "; the same happened to %s", phrase_counted(alike, "other message").text);
    end_line(t, message_made_at(t->history, message.sent));
}

/* Whether the leadership had ended before the timer was set. Then no messages were due. */
static bool ended_before(const struct explanation *e)
{
    return e->leadership != NULL && e->leadership->node == e->leader
           && e->leadership->end <= e->armed->at;
}

static bool had_same_fate(struct missed_message a, struct missed_message b)
{
    if (a.end == NULL || b.end == NULL)
        return a.end == b.end;
    return a.end->flags == b.end->flags && a.end->fault == b.end->fault;
}

static bool have_one_fate(const struct message_outcomes *f)
{
    const uint32_t counts[] = {f->lost_at_random, f->partitioned, f->late - f->repeated};
    bool is_one = false;
    for (size_t i = 0; i < sizeof counts / sizeof *counts; i++)
        is_one |= counts[i] == f->sent;
    return is_one && f->bad_count > 0 && had_same_fate(f->bad[0], f->bad[f->bad_count - 1]);
}

/* Counts the leader's messages, and shows the first of those that had the same fate. */
static void add_outcomes(struct writer *t)
{
    const struct explanation *e = t->e;
    const struct message_outcomes *f = &e->outcomes;
    if (!knows_wait(t->record->scenario, e) || e->leader == NODE_NONE || e->armed == e->timer
        || e->leader == e->candidate || ended_before(e))
        return;
    if (have_one_fate(f)) {
        add_missed(t, f->bad[0], f->sent - 1);
        return;
    }
    FILE *out = begin_line(t);
    fputs("until the timeout, ", out);
    fputs(name_of(t, e->leader).text, out);
    if (f->sent == 0)
        fputs(" sent no message to ", out);
    else
        fprintf(out, " sent %s to ", phrase_counted(f->sent, "message").text);
    fputs(name_of(t, e->candidate).text, out);
    if (f->sent > 0) {
        const struct {
            uint32_t count;
            const char *what;
        } outcomes[] = {{f->arrived, "arrived"},
                        {f->lost_at_random, "lost at random"},
                        {f->partitioned, "lost in a partition"},
                        {f->not_running, "lost because the receiver was not running"},
                        {f->closed, "lost because the connection had closed"},
                        {f->repeated, "delayed by TCP retransmissions"},
                        {f->late - f->repeated, "too late"}};
        for (size_t i = 0, shown = 0; i < sizeof outcomes / sizeof *outcomes; i++)
            if (outcomes[i].count > 0)
                fprintf(out, "%s %" PRIu32 " %s", shown++ == 0 ? ":" : ",", outcomes[i].count,
                        outcomes[i].what);
    }
    end_line(t, e->armed->at);
    for (uint32_t i = 0; i < f->bad_count; i++)
        if (i == 0 || !had_same_fate(f->bad[i - 1], f->bad[i]))
            add_missed(t, f->bad[i], 0);
}

/* Another node had won shortly before, and the candidate did not know that yet. */
static void add_unheard(struct writer *t)
{
    const struct leadership_row *leadership = t->e->unnoticed;
    if (leadership == NULL)
        return;
    FILE *out = begin_line(t);
    fputs(name_of(t, leadership->node).text, out);
    put_words(t, " had become leader, and ");
    fprintf(out, "%s did not know that yet", name_of(t, t->e->candidate).text);
    end_line(t, leadership->begin);
}

/* ---- The whole chain ------------------------------------------------------------------------- */

/* The change that removed the candidate, and the change with which the leader was lost. */
static void add_members(struct writer *t)
{
    const struct run_result *r = &t->record->result;
    const struct member_row *removal = removal_of(r, t->e->candidate, t->e->election->started);
    for (uint32_t i = 0; i < r->member_event_count; i++) {
        const struct member_row *m = &r->member_events[i];
        if (m != removal && m->at != t->e->election->lost)
            continue;
        member_words_event(begin_line(t), m);
        end_line(t, m->at);
    }
}

/* The candidates have deposed a leader that still led at their first candidacy. */
static void add_deposal(struct writer *t)
{
    const struct explanation *e = t->e;
    const struct record *r = e->deposal;
    if (r != e->deposed && r != e->leader_event && r != e->lost && r != e->gave_up)
        add_event(t, r, ", the leader,");
}

/* The watchdog can kill a leader that a pause or a partition has already made unusable. */
static void add_late_kill(struct writer *t)
{
    const struct explanation *e = t->e;
    const struct leadership_row *l = leadership_before(&t->record->result, e->election);
    if (l == NULL || l->end > e->election->started
        || work_kill_at(&t->record->result, l->node, l->end) == NULL)
        return;
    const struct record *r = history_last_change(t->history, l->node, INTEREST(CRASHED), l->end);
    if (r != e->lost && r != e->leader_event)
        add_event(t, r, ", the leader,");
}

/* The counterfactual runs can blame a fault to which no event points, such as the crash of an
 * isolated leader. A fault of the network shows in the steps about messages. */
static void add_blamed_fault(struct writer *t)
{
    const struct run_result *result = &t->record->result;
    const uint32_t fault = t->e->fault;
    const bool halts
        = fault_does(result, fault, FAULT_CRASHES) || fault_does(result, fault, FAULT_PAUSES);
    if (t->names_blamed || !halts)
        return;
    FILE *out = begin_line(t);
    fprintf(out, "%s occurred: ", fault_name(t->record, fault).text);
    fault_print_itself(out, t->record, fault);
    end_line(t, result->faults[fault].begin);
}

void chain_add_election(struct chain *chain, const struct history *h,
                        const struct run_record *record, const struct explanation *e)
{
    struct writer t = {.chain = chain, .history = h, .record = record, .e = e};
    const bool at_once = add_end(&t);
    if (e->candidacy == NULL)
        return;
    add_deposal(&t);
    if (!at_once)
        add_candidacy(&t);
    const size_t before_messages = chain->count;
    if (e->cause != ROOT_STARTUP && e->asked == NULL)
        add_outcomes(&t);
    const bool has_example = chain->count > before_messages && e->outcomes.bad_count > 0
                             && had_same_fate(e->outcomes.bad[0], e->decisive);
    const bool precedes_fault = e->fault != NO_FAULT && e->decisive.end != NULL
                                && e->decisive.end->at < record->result.faults[e->fault].begin;
    if (e->decisive.sent != NULL && !has_example && !precedes_fault)
        add_missed(&t, e->decisive, 0);
    const struct record *event = e->candidate_event;
    const struct record *skewed = e->skew.change;
    const bool has_step = event != NULL && skewed != NULL && event->number == skewed->number;
    skew_add_step(chain, record, &e->skew);
    if (event != NULL && !has_step && (event != e->armed || fault_behind(h, event) != NO_FAULT))
        add_event(&t, event, event->node < record->scenario->nodes ? ", the candidate," : "");
    if (e->gave_up != e->leader_event && e->gave_up != e->lost)
        add_event(&t, e->gave_up, ", the leader,");
    if (e->leader_event != e->lost)
        add_event(&t, e->leader_event, ", the leader,");
    bool own = e->lost != NULL && e->lost->node == e->election->previous_leader;
    add_event(&t, e->lost, own ? ", the leader," : "");
    add_late_kill(&t);
    add_unheard(&t);
    add_members(&t);
    add_blamed_fault(&t);
    /* A failed election has no recorded end, so it gets the time of its last event. */
    if (e->election->outcome == ELECTION_FAILED && chain->count > 1)
        chain->steps[0].at = chain->steps[1].at;
}
