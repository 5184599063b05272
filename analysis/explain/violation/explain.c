#include "analysis/explain/violation/explain.h"

#include <inttypes.h>

#include "analysis/base/phrase.h"
#include "analysis/explain/election/cause.h"
#include "analysis/explain/history/replay.h"
#include "analysis/explain/violation/steps.h"
#include "analysis/record/origins.h"
#include "analysis/runner/summary/trace_text.h"

#define RECENT_MAX ((size_t) 1000000)
#define VOTES_MAX 10u /* further votes get no step */

/* ---- A second vote --------------------------------------------------------------------------- */

/* Whether the disk finished, before the crash, all that the node had written until its vote. */
struct durability {
    const struct record *vote, *crash;
    sim_ns due;
    bool finished;
};

static void watch_disk(void *context, const struct world *w, const struct record *r)
{
    struct durability *d = context;
    bool in_callback = r->cause >= d->vote->cause && r->cause != r->number && r->at == d->vote->at;
    if (r->number <= d->vote->number || r->number >= d->crash->number || in_callback)
        return;
    if (d->due == TIME_NONE)
        d->due = world_disk_done(w, d->vote->node);
    d->finished |= r->at >= d->due && !world_disk_is_stalled(w, d->vote->node);
}

/* Whether the disk lied about its last sync before the crash, which can have held the vote. */
static bool last_sync_lied(const struct history *h, const struct record *vote,
                           const struct record *crash)
{
    for (const struct record *r = crash; r > h->records && r->number > vote->cause; r--)
        if (r->kind == RECORD_SYNCED && r->node == vote->node)
            return r->flags != 0;
    return false;
}

static const char *how_it_ended(const struct record *crash)
{
    return crash->detail == CRASH_STOP ? "was shut down" : "crashed";
}

static bool add_lost_vote(struct search *s, const struct record *vote, const struct record *crash)
{
    struct durability d = {.vote = vote, .crash = crash, .due = TIME_NONE};
    const struct observer observer
        = {.context = &d, .interest = INTEREST_ALL, .on_record = watch_disk};
    if (!replay_observed(s->record, &observer, s->failure))
        return false;
    const struct phrase node = steps_name(s, vote->node);
    const char *ended = how_it_ended(crash);
    s->explained->fault = fault_of(crash);
    if (d.finished && last_sync_lied(&s->history, vote, crash)) {
        steps_add(s, crash,
                  "%s %s. Its disk had acknowledged the last write without persisting it "
                  "(`disk.lie`).",
                  node.text, ended);
        return true;
    }
    if (d.finished) {
        steps_add(s, crash,
                  "%s %s. Its disk had finished all writes up to the vote. So the vote was never "
                  "written, or is not read at the start.",
                  node.text, ended);
        return true;
    }
    for (const struct record *r = vote; (r = steps_between(RECORD_SENT, r, crash)) != NULL;)
        if (r->cause == vote->cause && r->peer == vote->peer)
            steps_add(s, r, "%s sent %s to %s without waiting for its disk.", node.text,
                      trace_detail_text(s->record->scenario, r), steps_name(s, r->peer).text);
    steps_add(s, crash, "%s %s before the vote was durable.", node.text, ended);
    return true;
}

/* Finds the message, timer or crash after which a node's view() no longer shows its vote. */
struct memory_of_vote {
    const struct record *vote, *until;
    uint64_t event; /* the number of the node's latest one */
    bool shown, gone;
    bool is_kept;  /* the view has shown the vote since the node's last crash, and still does */
    bool moved_on; /* to another term, in which the old vote no longer counts */
};

/* These records come between callbacks, when the view is valid. */
#define BETWEEN_CALLBACKS (INTEREST(DELIVERED) | INTEREST(TIMER_FIRED) | INTEREST(FAULT_BEGAN))

static void watch_vote(void *context, const struct world *w, const struct record *r)
{
    struct memory_of_vote *m = context;
    if (m->gone || r->number < m->vote->number || r->number > m->until->number)
        return;
    if (r->kind != RECORD_CRASHED && world_is_running(w, m->vote->node)) {
        const struct node_view view = world_view(w, m->vote->node);
        m->moved_on = view.term != m->vote->term;
        bool shown = !m->moved_on && view.voted_for == m->vote->peer;
        m->gone = m->shown && !shown;
        m->shown = m->is_kept = shown;
    }
    if (r->kind == RECORD_CRASHED && r->node == m->vote->node)
        m->is_kept = false;
    if (!m->gone && r->node == m->vote->node)
        m->event = r->number;
}

/* False: no wipe can have removed the vote. A wipe also restarts a node that is down. */
static bool add_wipe(struct search *s, const struct memory_of_vote *m, const struct record *crash)
{
    const struct record *start = crash;
    while ((start = steps_between(RECORD_STARTED, start, m->until)) != NULL) {
        const uint32_t wipe = fault_that_wiped(&s->record->result, start->node,
                                               (struct sim_range){start->at, start->at});
        if (wipe != NO_FAULT) {
            steps_add(s, start, "%s lost its disk, and with it any vote that it had written.",
                      steps_name(s, start->node).text);
            s->explained->fault = wipe;
            return true;
        }
        if (m->gone)
            break; /* at the first start already, so a later wipe has no part */
    }
    return false;
}

static void set_cause(struct search *s, const struct memory_of_vote *m,
                      const struct record *cleared, const struct record *crash)
{
    const struct record *vote = m->vote, *second = m->until;
    const struct record *led = steps_last(s, RECORD_LED, vote->peer, NODE_NONE, &vote->term);
    const struct phrase between
        = cleared != NULL ? phrase_format("cleared its vote when it handled `%s`",
                                          trace_detail_text(s->record->scenario, cleared))
          : crash != NULL ? phrase_format("restarted%s", m->is_kept ? ", but kept its vote" : "")
                          : steps_add_news(s, vote, second, led);
    (void) snprintf(s->explained->cause, sizeof s->explained->cause,
                    "%s voted twice in term %" PRIu64 ". In between, it %s.",
                    steps_name(s, vote->node).text, vote->term, between.text);
}

static bool add_two_votes(struct search *s, const struct record *first, const struct record *second)
{
    const struct phrase node = steps_name(s, first->node);
    const struct record *crash = steps_between(RECORD_CRASHED, first, second);
    struct memory_of_vote m = {.vote = first, .until = second, .event = UINT64_MAX};
    const struct observer observer = {
        .context = &m, .interest = BETWEEN_CALLBACKS | INTEREST(CRASHED), .on_record = watch_vote};
    if (!replay_observed(s->record, &observer, s->failure))
        return false;
    const struct record *cleared = m.gone ? history_find(&s->history, m.event) : NULL;
    if (cleared != NULL && cleared->kind == RECORD_CRASHED) {
        crash = cleared;
        cleared = NULL;
    } else if (cleared != NULL && m.moved_on) {
        crash = steps_between(RECORD_CRASHED, cleared, second);
        cleared = NULL;
    }
    steps_add(s, first, "%s voted for %s in term %" PRIu64 ".", node.text,
              first->peer == first->node ? "itself" : steps_name(s, first->peer).text, first->term);
    steps_add(s, second, "%s%s voted for %s in term %" PRIu64 ".",
              cleared != NULL ? ""
              : crash != NULL ? "After its restart, "
                              : "Without a restart, ",
              node.text, second->peer == second->node ? "itself" : steps_name(s, second->peer).text,
              second->term);
    if (cleared != NULL)
        steps_add_input(s, cleared, ", and cleared its vote");
    set_cause(s, &m, cleared, crash);
    steps_add_cause(s, first);
    steps_add_cause(s, second);
    if (cleared != NULL || crash == NULL)
        return true;
    if (m.is_kept) {
        steps_add(s, crash, "%s %s. It still had its vote after the restart.", node.text,
                  how_it_ended(crash));
        return true;
    }
    return add_wipe(s, &m, crash) || add_lost_vote(s, first, crash);
}

static bool add_vote_once(struct search *s, const struct violation_row *v)
{
    const struct record *second = steps_last(s, RECORD_VOTED, v->node, v->other_node, &v->term);
    for (size_t i = second == NULL ? 0 : (size_t) (second - s->history.records); i-- > 0;) {
        const struct record *r = &s->history.records[i];
        if (r->kind == RECORD_VOTED && r->node == v->node && r->term == v->term
            && r->peer != second->peer)
            return add_two_votes(s, r, second);
    }
    return true;
}

/* ---- Too few votes --------------------------------------------------------------------------- */

/* The vote for the receiver that the sender announced when it made this message; or NULL. */
static const struct record *vote_in(const struct history *h, const struct record *delivery)
{
    const struct record *sent = history_cause(h, delivery);
    const struct record *made = sent == NULL ? NULL : history_cause(h, sent);
    for (const struct record *r = made; r != NULL && r < delivery && r->at == made->at; r++)
        if (r->kind == RECORD_VOTED && r->cause == made->number && r->peer == delivery->node)
            return r;
    return NULL;
}

/* Adds the candidacy behind a win, and the votes that arrived. */
static void add_votes(struct search *s, const struct record *led)
{
    const struct phrase node = steps_name(s, led->node);
    const struct record *candidacy
        = steps_last(s, RECORD_CAMPAIGNED, led->node, NODE_NONE, &led->term);
    if (candidacy == NULL) {
        steps_add_cause(s, led);
        return;
    }
    steps_add(s, candidacy, "%s became a candidate for term %" PRIu64 ".", node.text, led->term);
    const struct record *votes[VOTES_MAX], *r = candidacy;
    for (uint32_t count = 0;
         count < VOTES_MAX && (r = steps_between(RECORD_DELIVERED, r, led)) != NULL;) {
        const struct record *vote = vote_in(&s->history, r);
        bool again = false;
        if (vote == NULL && r->number == led->cause)
            steps_add_input(s, r, ", which announced no vote with it");
        if (vote == NULL)
            continue;
        for (uint32_t i = 0; i < count; i++)
            again |= votes[i]->node == vote->node && votes[i]->term == vote->term;
        votes[count++] = vote;
        if (vote->term != led->term)
            steps_add(s, r, "%s received an old vote of %s, from term %" PRIu64 ".", node.text,
                      steps_name(s, r->peer).text, vote->term);
        else
            steps_add(s, r, "%s received the vote of %s%s.", node.text, steps_name(s, r->peer).text,
                      again ? " again" : "");
    }
}

/* The history goes on until the end of the instant, so it can have later votes. */
static bool had_voted_for(const struct history *h, node_id voter, const struct record *led)
{
    for (const struct record *r = h->records; r < h->records + h->count; r++) {
        const bool is_for_winner = r->kind == RECORD_VOTED && r->node == voter
                                   && r->peer == led->node && r->term == led->term;
        if (is_for_winner && (r < led || r->cause == led->cause))
            return true;
    }
    return false;
}

static void add_quorum(struct search *s, node_id leader, uint64_t term)
{
    const struct record *led = steps_last(s, RECORD_LED, leader, NODE_NONE, &term);
    uint32_t voters = 0, nodes = s->record->scenario->nodes;
    if (led == NULL)
        return;
    for (node_id id = 0; id < nodes; id++)
        voters += had_voted_for(&s->history, id, led);
    steps_add(s, led,
              "%s became leader of term %" PRIu64 ". %" PRIu32 " of %" PRIu32
              " members had voted for it in this term.",
              steps_name(s, leader).text, term, voters, nodes);
    add_votes(s, led);
}

/* ---- Other properties ------------------------------------------------------------------------ */

static bool add_two_leaders(struct search *s, const struct violation_row *v)
{
    bool voted = false;
    for (node_id id = 0; id < s->record->scenario->nodes; id++) {
        const struct record *a = steps_last(s, RECORD_VOTED, id, v->other_node, &v->term);
        const struct record *b = steps_last(s, RECORD_VOTED, id, v->node, &v->term);
        voted |= a != NULL || b != NULL;
        if (a == NULL || b == NULL || a == b)
            continue;
        steps_add_leading(s, steps_last(s, RECORD_LED, v->other_node, NODE_NONE, &v->term));
        steps_add_leading(s, steps_last(s, RECORD_LED, v->node, NODE_NONE, &v->term));
        return a < b ? add_two_votes(s, a, b) : add_two_votes(s, b, a);
    }
    if (!voted)
        return violation_voter_add(s, v);
    add_quorum(s, v->other_node, v->term);
    add_quorum(s, v->node, v->term);
    return true;
}

/* The latest change of each kind that can lead to a violation, and what the node was handling. */
static void add_node(struct search *s, node_id node)
{
    static const struct {
        enum record_kind kind;
        const char *text;
    } changes[] = {{RECORD_CRASHED, "went down"},
                   {RECORD_STARTED, "restarted"},
                   {RECORD_PAUSED, "was paused"},
                   {RECORD_RESUMED, "resumed"},
                   {RECORD_STEPPED_DOWN, "stepped down"},
                   {RECORD_CLOCK_JUMPED, "had a clock jump"},
                   {RECORD_CLOCK_DRIFTED, "had a change of its clock rate"}};
    for (size_t i = 0; i < sizeof changes / sizeof *changes; i++) {
        const struct record *r = steps_last(s, changes[i].kind, node, NODE_NONE, NULL);
        if (r != NULL && (r->kind != RECORD_STARTED || r->at > 0))
            steps_add(s, r, "%s %s.", steps_name(s, node).text, changes[i].text);
    }
    const struct record *led = steps_last(s, RECORD_LED, node, NODE_NONE, NULL);
    const bool is_by_win = led != NULL && led->at == s->explained->row->at;
    steps_add_leading(s, led);
    if (is_by_win && !s->is_program && had_voted_for(&s->history, node, led))
        add_votes(s, led);
    const struct record *inputs[] = {steps_last(s, RECORD_DELIVERED, node, NODE_NONE, NULL),
                                     steps_last(s, RECORD_TIMER_FIRED, node, NODE_NONE, NULL)};
    for (size_t i = 0; i < 2; i++)
        if (inputs[i] != NULL && inputs[i]->at == s->explained->row->at)
            steps_add_input(s, inputs[i], "");
}

/* The other node of the violation; or else the last other leader, or NODE_NONE. */
static node_id counterpart(const struct run_result *result, const struct violation_row *v)
{
    if (v->other_node != NODE_NONE || v->property == TERM_MONOTONIC || v->property == LEGAL_CALLS)
        return v->other_node == v->node ? NODE_NONE : v->other_node;
    for (uint32_t i = result->leadership_count; i-- > 0;)
        if (result->leaderships[i].begin <= v->at && result->leaderships[i].node != v->node)
            return result->leaderships[i].node;
    return NODE_NONE;
}

static bool add_steps(struct search *s, const struct violation_row *v)
{
    if (v->property == LEADER_HAS_QUORUM)
        add_quorum(s, v->node, v->term);
    if ((v->property == VOTE_ONCE && !add_vote_once(s, v))
        || (v->property == ELECTION_SAFETY && !add_two_leaders(s, v)))
        return false;
    if (s->is_program && !violation_program_add(s, v))
        return false;
    if (s->explained->step_count > 0)
        return true;
    add_node(s, v->node);
    add_node(s, counterpart(&s->record->result, v));
    const struct record *settled = steps_last(s, RECORD_SETTLED, NODE_NONE, NODE_NONE, NULL);
    if (settled != NULL)
        steps_add(s, settled, "The fault-free period began (`settle`).");
    return true;
}

static bool is_excused(const struct run_result *result, const struct violation_row *v)
{
    return !v->promised && (v->property & result->invariants.violated) != 0;
}

uint32_t violation_total(const struct run_record *record)
{
    const uint32_t broken = run_record_broken(record);
    uint32_t excused = 0;
    for (uint32_t i = 0; i < record->result.violation_count; i++)
        excused += is_excused(&record->result, &record->result.violations[i]);
    return broken > 0 ? broken : excused;
}

bool violation_explain(const struct run_record *record, uint64_t number,
                       struct violation_explained *explained, struct failure *failure)
{
    uint32_t count = 0;
    *explained = (struct violation_explained){.fault = NO_FAULT};
    const bool is_broken = run_record_broken(record) > 0;
    for (uint32_t i = 0; i < record->result.violation_count; i++) {
        const struct violation_row *v = &record->result.violations[i];
        if ((is_broken ? v->promised : is_excused(&record->result, v)) && ++count == number)
            explained->row = v;
    }
    if (count == 0)
        return failure_set_user(failure, "the run has no violation");
    if (explained->row == NULL)
        return failure_set_user(failure, "the run has %s, but no violation %" PRIu64,
                                phrase_counted(count, "violation").text, number);
    if (explained->row->property == WRITES_SURVIVE)
        return true; /* see client_loss.h */
    const struct plugin_origin *origin = plugin_origin_of(record->scenario);
    struct search s = {.record = record,
                       .history = {.recent_max = RECENT_MAX},
                       .is_program = origin != NULL && origin->program != NULL,
                       .explained = explained,
                       .failure = failure};
    const struct sim_range window = {0, explained->row->at > 0 ? explained->row->at : 1};
    bool good = replay_history(record, window, &s.history, failure)
                && (!record->scenario->algorithm->sends_bytes
                    || packets_find(&s.packets, record, window.max, failure))
                && add_steps(&s, explained->row) && steps_complete(&s);
    history_clear(&s.history);
    packets_free(&s.packets);
    return good;
}
