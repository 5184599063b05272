#include "analysis/explain/violation/steps.h"

#include <inttypes.h>
#include <stdarg.h>
#include <string.h>

#include "analysis/explain/history/replay.h"
#include "analysis/record/message_fields.h"
#include "analysis/record/phrase_node.h"
#include "analysis/runner/summary/own_words.h"
#include "analysis/runner/summary/trace_text.h"
#include "scenarios/language/text/wording.h"

/* Placeholders that steps_complete() fills. JSON and names have no control characters. */
#define ROLE_GAP "\001"
#define FIELDS_GAP "\002"
#define FIELDS_LENGTH_MAX 200u

struct phrase steps_name(const struct search *s, node_id id)
{
    return phrase_node(s->record->scenario, id);
}

void steps_add(struct search *s, const struct record *r, const char *format, ...)
{
    struct violation_explained *explained = s->explained;
    char own[WORDING_TEXT_MAX];
    if (explained->step_count == VIOLATION_STEPS_MAX)
        return;
    struct violation_step *at = &explained->steps[explained->step_count++];
    for (; at > explained->steps && at[-1].record > r->number; at--)
        *at = at[-1];
    explained->nodes |= r->node != NODE_NONE ? UINT64_C(1) << r->node % 64 : 0;
    at->at = r->at;
    at->record = r->number;
    va_list list;
    va_start(list, format);
    (void) vsnprintf(at->text, sizeof at->text,
                     wording_text(own, &s->record->scenario->wording, format), list);
    va_end(list);
}

const struct record *steps_last(const struct search *s, enum record_kind kind, node_id node,
                                node_id peer, const uint64_t *term)
{
    for (size_t i = s->history.count; i-- > 0;) {
        const struct record *r = &s->history.records[i];
        if (r->kind == kind && r->node == node && (peer == NODE_NONE || r->peer == peer)
            && (term == NULL || r->term == *term))
            return r;
    }
    return NULL;
}

const struct record *steps_between(enum record_kind kind, const struct record *from,
                                   const struct record *to)
{
    for (const struct record *r = from + 1; r < to; r++)
        if (r->kind == kind && r->node == from->node)
            return r;
    return NULL;
}

const char *steps_role(enum role role)
{
    static const char *const roles[] = {[ROLE_FOLLOWER] = "a follower",
                                        [ROLE_PRE_CANDIDATE] = "a pre-candidate",
                                        [ROLE_CANDIDATE] = "a candidate",
                                        [ROLE_LEADER] = "a leader"};
    return roles[role];
}

static bool has_step(const struct search *s, const struct record *r)
{
    for (uint32_t i = 0; i < s->explained->step_count; i++)
        if (s->explained->steps[i].record == r->number)
            return true;
    return false;
}

static bool is_input(const struct record *r)
{
    return r != NULL && (r->kind == RECORD_DELIVERED || r->kind == RECORD_TIMER_FIRED);
}

/* The request that this message answers; or NULL. In a replicated store, the causes can lead to
 * another member's request, so its replies get none. */
static const struct record *question_of(const struct search *s, const struct record *delivery)
{
    const struct record *r = history_cause(&s->history, delivery);
    const uint32_t members = s->record->scenario->nodes;
    if (s->record->scenario->services > 1 && delivery->peer >= members)
        return NULL;
    while (r != NULL && r->node != delivery->node
           && (r->node == delivery->peer || r->peer == delivery->node)
           && r->kind != RECORD_TIMER_FIRED)
        r = history_cause(&s->history, r);
    return r != NULL && r->kind == RECORD_SENT && r->node == delivery->node && r->peer != r->node
               ? r
               : NULL;
}

bool steps_is_arrival(const struct search *s, const struct record *r)
{
    return r->kind == RECORD_DELIVERED
           && (!s->record->scenario->algorithm->sends_bytes
               || packets_text(&s->packets, r) != NULL);
}

/* A server's timers and handshakes mean nothing to its author. */
static void add_data(struct search *s, const struct record *r)
{
    if (steps_is_arrival(s, r) && !has_step(s, r))
        steps_add(s, r, "%s → %s %s", steps_name(s, r->peer).text, steps_name(s, r->node).text,
                  packets_text(&s->packets, r));
}

void steps_add_input(struct search *s, const struct record *r, const char *then)
{
    if (s->record->scenario->algorithm->sends_bytes) {
        add_data(s, r);
        return;
    }
    const struct scenario *scenario = s->record->scenario;
    const char *what = trace_detail_text(scenario, r);
    const struct phrase node = steps_name(s, r->node);
    const char *role = s->is_program ? ROLE_GAP : "";
    if (*then == '\0' && has_step(s, r))
        return;
    if (r->kind != RECORD_DELIVERED) {
        steps_add(s, r, "%s%s handled its timer `%s`%s.", node.text, role, what, then);
        return;
    }
    steps_add(s, r, "%s%s received %s%s from %s%s.", node.text, role, what,
              s->is_program ? FIELDS_GAP : "", steps_name(s, r->peer).text, then);
    const struct record *question = s->is_program ? question_of(s, r) : NULL;
    if (question != NULL && !has_step(s, question))
        steps_add(s, question, "%s sent %s" FIELDS_GAP " to %s.", node.text,
                  trace_detail_text(scenario, question), steps_name(s, question->peer).text);
}

void steps_add_request(struct search *s, const struct record *r)
{
    if (s->record->scenario->algorithm->sends_bytes) {
        add_data(s, r);
        return;
    }
    steps_add(s, r, "%s%s received %s%s from the candidate %s, and answered.",
              steps_name(s, r->node).text, s->is_program ? ROLE_GAP : "",
              trace_detail_text(s->record->scenario, r), s->is_program ? FIELDS_GAP : "",
              steps_name(s, r->peer).text);
}

void steps_add_cause(struct search *s, const struct record *r)
{
    const struct record *cause = history_cause(&s->history, r);
    if (s->is_program && is_input(cause))
        steps_add_input(s, cause, "");
}

struct phrase steps_add_news(struct search *s, const struct record *first,
                             const struct record *second, const struct record *led)
{
    if (led != NULL && led->node == first->node && led < second)
        return phrase_format("became leader, and did not restart");
    for (const struct record *r = first;
         led != NULL && (r = steps_between(RECORD_DELIVERED, r, second)) != NULL;)
        if (r->peer == led->node && r->cause > led->cause && steps_is_arrival(s, r)) {
            steps_add_input(s, r, "");
            return phrase_format("heard from the new leader %s, and did not restart",
                                 steps_name(s, r->peer).text);
        }
    return phrase_format("did not restart");
}

void steps_add_leading(struct search *s, const struct record *led)
{
    if (led == NULL)
        return;
    char format[WORDING_TEXT_MAX];
    const struct scenario *scenario = s->record->scenario;
    const struct record *cause = history_cause(&s->history, led);
    const struct phrase term
        = s->is_program && !own_words_have_terms(scenario)
              ? phrase_format("%s", "")
              : phrase_format(" of %s %" PRIu64, wording_text(format, &scenario->wording, "term"),
                              led->term);
    if (scenario->algorithm->sends_bytes && cause != NULL)
        add_data(s, cause);
    if (s->is_program && is_input(cause) && !scenario->algorithm->sends_bytes)
        steps_add_input(s, cause, phrase_format(", and became leader%s", term.text).text);
    else
        steps_add(s, led, "%s became leader%s.", steps_name(s, led->node).text, term.text);
}

/* ---- Placeholders ---------------------------------------------------------------------------- */

static void fill(struct violation_step *step, const char *gap, const char *text)
{
    char rest[sizeof step->text];
    char *at = strstr(step->text, gap);
    if (at == NULL)
        return;
    (void) snprintf(rest, sizeof rest, "%s", at + 1);
    const size_t room = sizeof step->text - (size_t) (at - step->text);
    if (snprintf(at, room, "%s%s", text, rest) >= (int) room)
        memmove(at, rest, strlen(rest) + 1);
}

static void fill_fields(struct violation_step *step, const struct scenario *scenario,
                        const struct record *r)
{
    char text[2 * FIELDS_LENGTH_MAX] = "", value[FIELDS_LENGTH_MAX / 2];
    struct message_fields f = {
        .scenario = scenario, .kind = &scenario->algorithm->messages[r->detail], .body = r->body};
    size_t length = 0;
    while (length < FIELDS_LENGTH_MAX && message_fields_next(&f)) {
        (void) json_span_write(value, sizeof value, (struct json_span){f.value, strlen(f.value)});
        length += (size_t) snprintf(text + length, sizeof text - length, " %s=%s", f.name, value);
    }
    if (message_fields_next(&f) && length >= FIELDS_LENGTH_MAX)
        (void) snprintf(text + length, sizeof text - length, " …");
    fill(step, FIELDS_GAP, text);
}

static void fill_gaps(void *context, const struct world *w, const struct record *r)
{
    struct violation_explained *explained = context;
    for (struct violation_step *step = explained->steps;
         step < explained->steps + explained->step_count; step++) {
        if (step->record != r->number)
            continue;
        fill(step, ROLE_GAP, phrase_format(", %s,", steps_role(world_view(w, r->node).role)).text);
        if (r->kind != RECORD_TIMER_FIRED)
            fill_fields(step, world_scenario(w), r);
    }
}

bool steps_complete(struct search *s)
{
    const struct observer observer
        = {.context = s->explained,
           .interest = INTEREST(SENT) | INTEREST(DELIVERED) | INTEREST(TIMER_FIRED),
           .on_record = fill_gaps};
    const bool has_gaps = s->is_program && !s->record->scenario->algorithm->sends_bytes;
    return !has_gaps || replay_observed(s->record, &observer, s->failure);
}
