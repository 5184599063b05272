/* Finds the member that two quorums have in common. */
#include "analysis/explain/violation/steps.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "analysis/base/memory.h"
#include "analysis/explain/history/replay.h"
#include "analysis/record/message_fields.h"
#include "sim/cluster/needs.h"

#define NAMED_MAX 6u

/* What one member gave to one winner. All NULL: nothing. */
struct support {
    const struct record *given;   /* the arrival of the request; of the winner, its candidacy */
    const struct record *arrival; /* of the answer at the winner; NULL for the winner itself */
};

struct win {
    const struct record *led;
    struct support *of; /* by member */
    node_id decisive;   /* whose answer came last */
};

static bool mentions(const char *text, const char *word)
{
    while (*text != '\0' && strncasecmp(text, word, strlen(word)) != 0)
        text++;
    return *text != '\0';
}

/* If the code names some messages after votes, the others are no requests for votes. */
static bool may_ask_for_vote(const struct algorithm *a, uint32_t kind)
{
    bool names_votes = false;
    for (uint32_t i = 0; i < a->message_count; i++)
        names_votes |= mentions(a->messages[i].name, "vote");
    return !names_votes || mentions(a->messages[kind].name, "vote");
}

/* The arrival of the request that this message answers, or NULL. A server can answer after its
 * disk or another thread has woken it, so there any earlier data of the asker count. */
static const struct record *request_of(const struct search *s, const struct record *answer)
{
    const struct history *h = &s->history;
    const struct algorithm *a = s->record->scenario->algorithm;
    const struct record *r = history_cause(h, answer);
    while (r != NULL && r > h->records && (a->sends_bytes || r->node == answer->peer)) {
        if (r->node == answer->peer && r->peer == answer->node && steps_is_arrival(s, r))
            return may_ask_for_vote(a, r->detail) ? r : NULL;
        r = a->sends_bytes ? r - 1 : history_cause(h, r);
    }
    return NULL;
}

/* Code that reports no candidacy began it when it sent the request whose answer came last. */
static void find_support(const struct search *s, struct win *win)
{
    const node_id winner = win->led->node;
    const struct record *begin
        = steps_last(s, RECORD_CAMPAIGNED, winner, NODE_NONE, &win->led->term);
    if (begin != NULL && begin > win->led)
        begin = NULL;
    win->decisive = NODE_NONE;
    for (const struct record *r = win->led; r > (begin != NULL ? begin : s->history.records); r--) {
        const bool is_from_member = r->node == winner && r->peer != winner
                                    && r->peer < s->record->scenario->nodes
                                    && steps_is_arrival(s, r);
        if (r->kind == RECORD_STARTED && r->node == winner)
            break;
        if (!is_from_member || win->of[r->peer].given != NULL)
            continue;
        const struct record *request = request_of(s, r);
        const struct record *sent = request == NULL ? NULL : history_cause(&s->history, request);
        if (sent == NULL || (begin != NULL && sent->at < begin->at))
            continue;
        begin = begin != NULL ? begin : sent;
        win->of[r->peer] = (struct support){request, r};
        win->decisive = win->decisive != NODE_NONE ? win->decisive : r->peer;
    }
    win->of[winner].given = begin;
}

/* Forgets the answers with a field such as VoteGranted=false. */
static void drop_refusal(void *context, const struct world *w, const struct record *r)
{
    const struct scenario *s = world_scenario(w);
    struct win *wins = context;
    for (size_t i = 0; i < 2 && r->peer < s->nodes; i++) {
        struct support *support = &wins[i].of[r->peer];
        struct message_fields f
            = {.scenario = s, .kind = &s->algorithm->messages[r->detail], .body = r->body};
        while (support->arrival != NULL && support->arrival->number == r->number
               && message_fields_next(&f))
            if (mentions(f.name, "grant") && strcmp(f.value, "false") == 0)
                *support = (struct support){NULL, NULL};
    }
}

enum evidence { NOT_IN_BOTH, IN_BOTH, DECIDED_ONE, RESTARTED, DECIDED_BOTH };

/* A winner has counted its own vote and the last answer. Any other answer can be a refusal. */
static enum evidence evidence_against(const struct win wins[2], node_id id)
{
    const struct record *a = wins[0].of[id].given, *b = wins[1].of[id].given;
    unsigned counted = 0;
    if (a == NULL || b == NULL)
        return NOT_IN_BOTH;
    for (size_t i = 0; i < 2; i++)
        counted += id == wins[i].led->node || id == wins[i].decisive;
    if (counted == 2)
        return DECIDED_BOTH;
    if (steps_between(RECORD_CRASHED, a < b ? a : b, a < b ? b : a) != NULL)
        return RESTARTED;
    return id == wins[1].decisive ? DECIDED_ONE : IN_BOTH;
}

static node_id common_voter(const struct search *s, const struct win wins[2])
{
    node_id best = 0;
    for (node_id id = 1; id < s->record->scenario->nodes; id++)
        if (evidence_against(wins, id) > evidence_against(wins, best))
            best = id;
    return evidence_against(wins, best) == NOT_IN_BOTH ? NODE_NONE : best;
}

/* A sentence with the other members that can have voted twice instead; or nothing. */
static struct phrase other_suspects(const struct search *s, const struct win wins[2], node_id voter)
{
    struct phrase names = {""};
    unsigned count = 0;
    for (node_id id = 0; id < s->record->scenario->nodes; id++)
        if (id != voter && evidence_against(wins, id) != NOT_IN_BOTH && count++ <= NAMED_MAX) {
            const struct phrase before = names;
            names = phrase_format("%s%s%s", before.text, count > 1 ? ", " : "",
                                  count > NAMED_MAX ? "…" : steps_name(s, id).text);
        }
    if (count == 0 || evidence_against(wins, voter) == DECIDED_BOTH)
        return (struct phrase){""};
    return phrase_format(" Others that took part in both elections: %s.", names.text);
}

static void add_support(struct search *s, const struct win *win, node_id voter)
{
    const struct support *support = &win->of[voter];
    if (support->arrival == NULL) {
        steps_add(s, support->given, "%s asked for votes, as a candidate with its own vote.",
                  steps_name(s, voter).text);
        return;
    }
    steps_add_request(s, support->given);
    steps_add_input(s, support->arrival, "");
}

/* Adds what can have cleared the first vote, and returns it as a clause. */
static struct phrase add_between(struct search *s, const struct record *first,
                                 const struct record *second, const struct record *led)
{
    const struct record *crash = steps_between(RECORD_CRASHED, first, second);
    if (crash != NULL) {
        const struct record *start = steps_between(RECORD_STARTED, crash, second);
        steps_add(s, crash, "%s %s.", steps_name(s, crash->node).text,
                  crash->detail == CRASH_STOP ? "was shut down" : "crashed");
        if (start != NULL)
            steps_add(s, start, "%s restarted.", steps_name(s, start->node).text);
        s->explained->fault = fault_of(crash);
        return phrase_format("restarted");
    }
    return steps_add_news(s, first, second, led);
}

static struct phrase part_in(const struct search *s, const struct win *win, node_id voter)
{
    return win->led->node == voter
               ? phrase_format("was a candidate")
               : phrase_format("answered %s", steps_name(s, win->led->node).text);
}

static void add_voter(struct search *s, const struct win wins[2], node_id voter)
{
    const bool is_swapped = wins[1].of[voter].given < wins[0].of[voter].given;
    const struct win *first = &wins[is_swapped], *second = &wins[!is_swapped];
    const struct phrase name = steps_name(s, voter);
    add_support(s, first, voter);
    add_support(s, second, voter);
    const struct phrase between
        = add_between(s, first->of[voter].given, second->of[voter].given, first->led);
    (void) snprintf(s->explained->cause, sizeof s->explained->cause,
                    "%.20s %.40s and then %.40s, and both candidates won term %" PRIu64
                    ". In between, it %s. Conclave does not see the votes of this code: either "
                    "%.20s voted twice, or a "
                    "leader won without its vote.%s",
                    name.text, part_in(s, first, voter).text, part_in(s, second, voter).text,
                    first->led->term, between.text, name.text, other_suspects(s, wins, voter).text);
}

bool violation_voter_add(struct search *s, const struct violation_row *v)
{
    const struct scenario *scenario = s->record->scenario;
    struct win wins[2] = {{.led = steps_last(s, RECORD_LED, v->other_node, NODE_NONE, &v->term)},
                          {.led = steps_last(s, RECORD_LED, v->node, NODE_NONE, &v->term)}};
    const bool has_two = wins[0].led != NULL && wins[1].led != NULL && v->node != v->other_node;
    const bool are_members = v->node < scenario->nodes && v->other_node < scenario->nodes;
    if (!has_two || !are_members || needs_of(scenario).what != NEEDS_MAJORITY)
        return true;
    struct support *all = memory_array(2 * (size_t) scenario->nodes, sizeof *all);
    for (size_t i = 0; i < 2; i++) {
        wins[i].of = all + i * scenario->nodes;
        find_support(s, &wins[i]);
    }
    const struct observer observer
        = {.context = wins, .interest = INTEREST(DELIVERED), .on_record = drop_refusal};
    const bool good
        = scenario->algorithm->sends_bytes || replay_observed(s->record, &observer, s->failure);
    const node_id voter = good ? common_voter(s, wins) : NODE_NONE;
    if (voter != NODE_NONE) {
        steps_add_leading(s, wins[0].led);
        steps_add_leading(s, wins[1].led);
        add_voter(s, wins, voter);
    }
    free(all);
    return good;
}
