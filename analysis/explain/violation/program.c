/* The steps of a violation that only a program shows. */
#include "analysis/explain/violation/steps.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/explain/election/chain.h"
#include "analysis/explain/history/replay.h"
#include "analysis/record/program_notes.h"
#include "analysis/runner/summary/trace_text.h"

#define CHANGES_MAX 4u /* the last ones of the store */
#define MEMBERS_MAX 7u /* whose state is shown */
#define STATE_LENGTH_MAX 200u
#define LIVENESS (EVENTUAL_LEADER | EVENTUAL_AGREEMENT | HIGHEST_LEADS)

/* What a member shows at the end of the violation's instant. */
struct member_state {
    node_id node;
    struct node_view view;
    bool runs, is_paused, wakes;
    sim_ns until; /* in true time; 0: none */
};

struct change {
    struct record event;
    node_id client; /* or NODE_NONE */
    char text[320];
};

/* The first message that the violation's node gets afterwards, while it still acts. */
struct next_message {
    struct record message;
    bool is_found, is_over, went_on;
};

/* The event at which the term of the violation's node went down. */
struct term_decrease {
    struct record event;
    uint64_t from;
    bool is_found, is_latest, is_over;
    char stored[STATE_LENGTH_MAX], before[STATE_LENGTH_MAX], after[STATE_LENGTH_MAX];
};

struct watch {
    const struct search *search;
    const struct violation_row *row;
    struct record latest;
    bool is_past; /* the violation's instant */
    struct member_state members[MEMBERS_MAX];
    uint32_t member_count;
    struct change changes[CHANGES_MAX];
    uint64_t change_count;
    struct term_decrease decrease;
    struct next_message next_message;
};

/* ---- Watching the run ------------------------------------------------------------------------ */

static void watch_member(struct watch *x, node_id node)
{
    for (uint32_t i = 0; i < x->member_count; i++)
        if (x->members[i].node == node)
            return;
    if (node != NODE_NONE && x->member_count < MEMBERS_MAX)
        x->members[x->member_count++].node = node;
}

/* `next` is the first record after the instant, or NULL. */
static void look_at_members(struct watch *x, const struct world *w, const struct record *next)
{
    for (struct member_state *m = x->members; !x->is_past && m < x->members + x->member_count;
         m++) {
        m->view = world_view(w, m->node);
        m->runs = world_is_running(w, m->node);
        m->is_paused = world_is_paused(w, m->node);
        m->until = m->view.lease_until == 0 ? 0 : world_true_time(w, m->node, m->view.lease_until);
        m->wakes = next != NULL && next->kind == RECORD_TIMER_FIRED && next->node == m->node;
        for (uint32_t timer = 0; timer < world_scenario(w)->algorithm->timer_count; timer++)
            m->wakes |= world_timer_due(w, m->node, timer) != SIM_FOREVER;
    }
    x->is_past = true;
}

/* Each of these records comes before the callback, so the view is the one before the event. */
static void watch_term(struct watch *x, const struct world *w, const struct record *r)
{
    const uint64_t events = INTEREST(DELIVERED) | INTEREST(TIMER_FIRED) | INTEREST(ADMIN)
                            | INTEREST(DISCONNECTED) | INTEREST(CRASHED) | INTEREST(STARTED);
    struct term_decrease *f = &x->decrease;
    if (r->node != x->row->node || (events >> r->kind & 1) == 0 || f->is_over)
        return;
    const uint64_t term = r->kind == RECORD_STARTED ? f->from : world_view(w, r->node).term;
    f->is_latest = term > x->row->term;
    f->is_over = !f->is_latest && f->is_found && f->event.at == x->row->at;
    if (!f->is_latest)
        return;
    f->is_found = true;
    f->event = *r;
    f->from = term;
    memcpy(f->before, f->stored, sizeof f->before);
    f->after[0] = '\0';
}

/* `next` is the present record, or NULL at the end of the run. */
static void watch_next_message(struct watch *x, const struct world *w, const struct record *next)
{
    struct next_message *q = &x->next_message;
    const node_id node = x->row->node;
    if (q->is_over || (q->is_found && next != NULL && next->at == q->message.at))
        return;
    q->went_on = world_acts(w, node);
    q->is_over = q->is_found || !q->went_on || !world_acts(w, x->row->other_node);
    if (!q->is_over && next != NULL && next->kind == RECORD_DELIVERED && next->node == node) {
        q->is_found = true;
        q->message = *next;
    }
}

static void on_record(void *context, const struct world *w, const struct record *r)
{
    struct watch *x = context;
    x->latest = *r;
    if (r->at > x->row->at && x->row->property == ONE_LEADER)
        watch_next_message(x, w, r);
    if (r->at > x->row->at)
        look_at_members(x, w, r);
    else if (x->row->property == TERM_MONOTONIC)
        watch_term(x, w, r);
}

static void on_end(void *context, const struct world *w, sim_ns)
{
    struct watch *x = context;
    look_at_members(x, w, NULL);
    if (x->next_message.is_found)
        watch_next_message(x, w, NULL);
}

static void note_change(struct watch *x, const struct program_note *note)
{
    struct change *c = &x->changes[x->change_count++ % CHANGES_MAX];
    const struct phrase store = steps_name(x->search, note->node);
    char key[48], value[100];
    (void) json_span_write(key, sizeof key, note->key);
    (void) json_span_write(value, sizeof value, note->value);
    c->event = x->latest;
    c->client = note->client;
    if (note->kind == NOTE_KEY_EXPIRED)
        (void) snprintf(
            c->text, sizeof c->text,
            "%.20s dropped the key `%s` with the value `%s`, which had expired at %.6f s.",
            store.text, key, value, (double) note->expired_at / 1e9);
    else
        (void) snprintf(c->text, sizeof c->text, "For %.20s, %.20s %s the key `%s` %s `%s`.",
                        steps_name(x->search, note->client).text, store.text,
                        note->kind == NOTE_KEY_SET ? "set" : "deleted", key,
                        note->kind == NOTE_KEY_SET ? "to" : "with the value", value);
}

static void on_note(void *context, const struct program_note *note)
{
    struct watch *x = context;
    struct term_decrease *f = &x->decrease;
    if (x->is_past || note->kind == NOTE_LINE_PRINTED || note->kind == NOTE_FILE_LOST)
        return;
    if (note->kind != NOTE_STATE_STORED) {
        note_change(x, note);
    } else if (note->node == x->row->node) {
        (void) json_span_write(f->stored, sizeof f->stored, note->value);
        if (f->is_latest)
            memcpy(f->after, f->stored, sizeof f->after);
    }
}

/* ---- Two leaders ----------------------------------------------------------------------------- */

static void add_changes(struct search *s, const struct watch *x)
{
    const uint64_t count = x->change_count;
    for (uint64_t i = count > CHANGES_MAX ? count - CHANGES_MAX : 0; i < count; i++)
        steps_add(s, &x->changes[i % CHANGES_MAX].event, "%s", x->changes[i % CHANGES_MAX].text);
}

/* The first message from or to the node that the last such fault lost, or held; or NULL. */
static const struct record *first_lost_or_held(const struct search *s, enum record_kind kind,
                                               node_id node)
{
    const struct record *first = NULL;
    for (size_t i = s->history.count; i-- > 0;) {
        const struct record *r = &s->history.records[i];
        if (r->kind == kind && (r->node == node || r->peer == node) && r->fault != 0
            && (first == NULL || first->fault == r->fault))
            first = r;
    }
    return first;
}

/* Adds the last fault of each kind at this node. *latest becomes the latest of them. */
static void add_faults(struct search *s, node_id node, const struct record **latest)
{
    const struct record *all[] = {steps_last(s, RECORD_PAUSED, node, NODE_NONE, NULL),
                                  steps_last(s, RECORD_RESUMED, node, NODE_NONE, NULL),
                                  steps_last(s, RECORD_CLOCK_JUMPED, node, NODE_NONE, NULL),
                                  steps_last(s, RECORD_CLOCK_DRIFTED, node, NODE_NONE, NULL),
                                  first_lost_or_held(s, RECORD_LOST, node),
                                  first_lost_or_held(s, RECORD_HELD, node)};
    for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
        const struct record *r = all[i];
        if (r == NULL)
            continue;
        const struct phrase name = steps_name(s, r->node);
        if (r->kind == RECORD_PAUSED || r->kind == RECORD_RESUMED)
            steps_add(s, r, "%s %s.", name.text,
                      r->kind == RECORD_PAUSED ? "was paused" : "resumed");
        else if (r->kind == RECORD_CLOCK_JUMPED)
            steps_add(s, r, "The wall clock of %s jumped %s by %s.", name.text,
                      r->value < 0 ? "back" : "forward",
                      phrase_time(r->value < 0 ? -r->value : r->value).text);
        else if (r->kind == RECORD_CLOCK_DRIFTED)
            steps_add(s, r, "The clock of %s began to drift by %+g %%.", name.text,
                      (double) r->value / 1e7);
        else
            steps_add(s, r, "%s %s a %s from %s to %s.", fault_name(s->record, fault_of(r)).text,
                      r->kind == RECORD_LOST ? "lost" : "held back",
                      trace_detail_text(s->record->scenario, r), name.text,
                      steps_name(s, r->peer).text);
        if (r->fault != 0 && (*latest == NULL || r->number > (*latest)->number))
            *latest = r;
    }
}

static struct phrase lease_of(const struct search *s, const struct member_state *m)
{
    const struct phrase node = steps_name(s, m->node);
    return m->until == 0
               ? phrase_format("%s reported no lease expiry", node.text)
               : phrase_format("%s holds a lease until %.6f s", node.text, (double) m->until / 1e9);
}

/* A member that has changed the store lately, but is none of the two leaders; or NODE_NONE. */
static node_id third_writer(const struct watch *x)
{
    for (uint64_t i = 0; i < CHANGES_MAX && i < x->change_count; i++) {
        const node_id client = x->changes[i].client;
        if (client != NODE_NONE && client != x->row->node && client != x->row->other_node)
            return client;
    }
    return NODE_NONE;
}

static void add_one_leader(struct search *s, const struct watch *x)
{
    const struct member_state *newer = &x->members[0], *older = &x->members[1];
    const struct record *fault = NULL;
    for (const struct member_state *m = newer; m <= older; m++) {
        const struct record *led = steps_last(s, RECORD_LED, m->node, NODE_NONE, NULL);
        const struct record *heard = steps_last(s, RECORD_DELIVERED, m->node, NODE_NONE, NULL);
        steps_add_leading(s, led);
        if (heard != NULL && (led == NULL || heard > led))
            steps_add_input(s, heard, ", and remained leader");
        add_faults(s, m->node, &fault);
    }
    add_changes(s, x);
    const node_id third = third_writer(x);
    if (third != NODE_NONE)
        add_faults(s, third, &fault);
    /* A node that has just resumed has not received any message yet. */
    const struct record *woke = steps_last(s, RECORD_RESUMED, newer->node, NODE_NONE, NULL);
    if (x->next_message.is_found && woke != NULL && woke->at == x->row->at)
        steps_add_input(s, &x->next_message.message,
                        x->next_message.went_on ? ", and remained leader"
                                                : ", and stopped leading");
    steps_add(s, &s->history.records[s->history.count - 1], "Both act as leader: %s, and %s.",
              lease_of(s, older).text, lease_of(s, newer).text);
    if (fault != NULL)
        s->explained->fault = fault_of(fault);
}

/* ---- Other properties ------------------------------------------------------------------------ */

static void add_term_decrease(struct search *s, const struct watch *x)
{
    const struct term_decrease *f = &x->decrease;
    const struct record *event = f->is_found ? history_find(&s->history, f->event.number) : NULL;
    const struct phrase node = steps_name(s, x->row->node);
    if (event == NULL || event->at != x->row->at)
        return;
    if (event->kind == RECORD_DELIVERED || event->kind == RECORD_TIMER_FIRED)
        steps_add_input(s, event, "");
    steps_add(s, event,
              "%s%s went from term %" PRIu64 " to term %" PRIu64
              ". Before, it had stored %s; now it stored %s.",
              event->kind == RECORD_STARTED ? "At its restart, " : "", node.text, f->from,
              x->row->term, f->before[0] != '\0' ? f->before : "nothing",
              f->after[0] != '\0' ? f->after : "nothing");
}

static void add_following(struct search *s, const struct violation_row *v)
{
    const struct record *followed
        = steps_last(s, RECORD_FOLLOWED, v->node, v->other_node, &v->term);
    if (followed == NULL)
        return;
    steps_add_leading(s, steps_last(s, RECORD_LED, v->other_node, NODE_NONE, NULL));
    steps_add_cause(s, followed);
    steps_add(s, followed, "%s followed %s in term %" PRIu64 ".", steps_name(s, v->node).text,
              steps_name(s, v->other_node).text, v->term);
}

static void add_state(struct search *s, const struct watch *x, const struct member_state *m)
{
    const struct phrase node = steps_name(s, m->node);
    const struct record *crash = steps_last(s, RECORD_CRASHED, m->node, NODE_NONE, NULL);
    const struct record *heard = steps_last(s, RECORD_DELIVERED, m->node, NODE_NONE, NULL);
    const struct record now = {.at = x->row->at, .number = UINT64_MAX};
    if (!m->runs) {
        steps_add(s, crash != NULL ? crash : &now, "%s %s.", node.text,
                  crash == NULL                 ? "is down"
                  : crash->detail == CRASH_STOP ? "was shut down, and stayed down"
                                                : "crashed, and stayed down");
        return;
    }
    if (heard != NULL)
        steps_add_input(s, heard, ", its last message");
    const bool follows = m->view.role == ROLE_FOLLOWER;
    steps_add(s, &now, "%s is %s%s%s%s.", node.text, steps_role(m->view.role),
              follows ? " of " : "",
              !follows                      ? ""
              : m->view.leader == NODE_NONE ? "nobody"
                                            : steps_name(s, m->view.leader).text,
              m->is_paused ? ", and is paused"
              : m->wakes   ? ""
                           : ", and has no timer set");
}

bool violation_program_add(struct search *s, const struct violation_row *v)
{
    struct watch x = {.search = s, .row = v};
    if (v->property == LEADER_OF_TERM)
        add_following(s, v);
    if ((v->property & (ONE_LEADER | TERM_MONOTONIC | LIVENESS)) == 0)
        return true;
    watch_member(&x, v->node);
    watch_member(&x, v->other_node);
    for (node_id id = 0; id < s->record->scenario->nodes; id++)
        watch_member(&x, id);
    const struct observer observer = {&x, INTEREST_ALL, on_record, on_end};
    if (!replay_notes(s->record, &observer, on_note, &x, s->failure))
        return false;
    if (v->property == ONE_LEADER)
        add_one_leader(s, &x);
    if (v->property == TERM_MONOTONIC)
        add_term_decrease(s, &x);
    if ((v->property & LIVENESS) == 0)
        return true;
    for (uint32_t i = 0; i < x.member_count; i++)
        add_state(s, &x, &x.members[i]);
    add_changes(s, &x);
    return true;
}
