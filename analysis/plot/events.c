/* Draws the events of a space-time diagram: messages, votes and timers. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "analysis/plot/drawing.h"
#include "analysis/record/message_fields.h"
#include "analysis/runner/summary/remark.h"
#include "analysis/runner/summary/trace_text.h"
#include "scenarios/language/read/describe.h"
#include "scenarios/language/text/wording.h"
#include "sim/scenario.h"

/* A request and its response mostly follow each other: they get one shape, filled and hollow. */
static void put_head(const struct drawing *d, int64_t x, int y, uint32_t kind)
{
    static const struct pixel shapes[][4] = {
        {{0, 0}}, /* a circle */
        {{-3, -3}, {3, -3}, {3, 3}, {-3, 3}},
        {{-3, -3}, {4, 0}, {4, 0}, {-3, 3}},
        {{0, -4}, {4, 0}, {0, 4}, {-4, 0}},
        {{-4, -3}, {4, 3}, {4, -3}, {-4, 3}},
        {{-5, -1}, {5, -1}, {5, 2}, {-5, 2}},
        {{3, -3}, {-4, 0}, {-4, 0}, {3, 3}},
        {{-3, -4}, {3, -4}, {-3, 4}, {3, 4}},
    };
    const size_t shape = kind / 2 % (sizeof shapes / sizeof *shapes);
    const struct ink ink
        = {kind % 2 == 0 ? colour_of_message(kind) : "#FFFFFF", .stroke = colour_of_message(kind)};
    struct pixel corners[4];
    for (unsigned i = 0; i < 4; i++)
        corners[i] = (struct pixel){(double) x / 10 + shapes[shape][i].x, y + shapes[shape][i].y};
    if (shape == 0)
        drawing_put_circle(d, x, y, 3.2, ink);
    else
        d->painter->area(d->out, corners, 4, &ink);
}

void events_put_message(const struct drawing *d, int64_t x, int y, uint32_t kind)
{
    drawing_put_line(d, x - 90, y, x + 60, y,
                     (struct ink){.stroke = colour_of_message(kind), .width = 1.8});
    put_head(d, x + 60, y, kind);
}

/* TCP had to send the message again, or the message waited for another one. */
static const struct record *delay_of(const struct timeline *t, const struct timeline_record *sent)
{
    for (const struct timeline_record *r = sent + 1;
         r < t->records + t->count && r->record.at == sent->record.at; r++)
        if (r->record.cause == sent->record.number
            && (r->record.kind == RECORD_RETRANSMITTED || r->record.kind == RECORD_HELD))
            return &r->record;
    return NULL;
}

static void put_message_tooltip(const struct drawing *d, const struct timeline_record *sent,
                                const struct record *end)
{
    const struct scenario *s = d->run->scenario;
    const struct message_kind *kind = &s->algorithm->messages[sent->record.detail];
    char from[NODE_TEXT_MAX], to[NODE_TEXT_MAX];
    write_node_of(from, sent->record.node, s);
    write_node_of(to, sent->record.peer, s);
    fprintf(d->out, "%s %s → %s, sent ", kind->name, from, to);
    fputs(phrase_instant(sent->record.at).text, d->out);
    const struct record *delay = delay_of(d->t, sent);
    if (delay != NULL)
        fputs(delay->kind == RECORD_RETRANSMITTED ? ", sent again" : ", held back", d->out);
    fputs(end->kind == RECORD_LOST ? ", lost " : ", delivered ", d->out);
    fputs(phrase_instant(end->at).text, d->out);
    const void *body = timeline_body(d->t, sent);
    struct message_fields f = {.scenario = s, .kind = kind, .body = body, .with_stored = true};
    for (char before = '\n'; message_fields_next(&f); before = ' ') {
        fputc(before, d->out);
        xml_escape(d->out, f.name);
        fputc('=', d->out);
        xml_escape(d->out, f.value);
    }
    char remark[REMARK_MAX];
    if (body != NULL && remark_write(remark, s, &sent->record, body)) {
        fputc('\n', d->out);
        xml_escape(d->out, remark);
    }
    drawing_end_tooltip(d);
}

void events_put_cross(const struct drawing *d, int64_t x, int y, struct ink ink)
{
    ink.dashed = false;
    drawing_put_line(d, x - 40, y - 4, x + 40, y + 4, ink);
    drawing_put_line(d, x - 40, y + 4, x + 40, y - 4, ink);
}

struct segment {
    int64_t x1, x2;
    int y1, y2;
};

/* What a space-time diagram writes beside the line of a message. */
struct message_note {
    char text[12]; /* "granted", "refused", the id that the message carries, or "" */
    bool refuses;
};

static bool has_word(const char *name, const char *word)
{
    for (; *name != '\0'; name++)
        if (strncasecmp(name, word, strlen(word)) == 0)
            return true;
    return false;
}

static bool names_candidate(const struct message_fields *f)
{
    static const char *const names[] = {"id", "candidate", "leader", "initiator"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (strcmp(f->name, names[i]) == 0)
            return strcmp(f->value, "-") != 0;
    return false;
}

static unsigned count_fields(const struct scenario *s, const struct message_kind *kind,
                             const void *body)
{
    unsigned count = 0;
    for (struct message_fields f = {.scenario = s, .kind = kind, .body = body};
         message_fields_next(&f);)
        count++;
    return count;
}

/* A program chooses the names of its fields, so its values decide: the name of a node, or else the
 * only value. A term alone would read as an id. */
static bool labels_program(const struct message_fields *f)
{
    if (f->kind->fields != json_message_fields)
        return false;
    const bool is_node = f->value[0] == 'n' && f->value[1] != '\0'
                         && f->value[1 + strspn(f->value + 1, "0123456789")] == '\0';
    const bool is_empty = strcmp(f->value, "null") == 0;
    return is_node
           || (!is_empty && !has_word(f->name, "term")
               && count_fields(f->scenario, f->kind, f->body) == 1);
}

/* The names of the message and of its fields decide, so plug-ins and programs have notes, too.
 * `body` can be NULL. */
static struct message_note message_note(const struct scenario *s, const struct message_kind *kind,
                                        const void *body)
{
    /* A store also grants things, but these are no votes. */
    const bool votes = has_word(kind->name, "vote") || has_word(kind->name, "ballot");
    struct message_note note = {0};
    bool is_named = false; /* the name of a field has decided */
    struct message_fields f = {.scenario = s, .kind = kind, .body = body};
    while ((votes || kind->for_election) && message_fields_next(&f)) {
        const bool answers = votes && has_word(f.name, "granted");
        if (answers && strcmp(f.value, "true") == 0)
            return (struct message_note){.text = "granted"};
        if (answers && strcmp(f.value, "false") == 0)
            return (struct message_note){.text = "refused", .refuses = true};
        const size_t length = strlen(f.value);
        if (length >= sizeof note.text || is_named)
            continue;
        is_named = names_candidate(&f);
        if (is_named || (note.text[0] == '\0' && labels_program(&f)))
            memcpy(note.text, f.value, length + 1);
    }
    return note;
}

#define NOTES_KEPT 64u

struct notes { /* the places of the latest notes */
    struct note_place {
        int64_t from, to;
        int y;
    } all[NOTES_KEPT];
    size_t count;
};

static bool is_free(const struct notes *notes, struct note_place place)
{
    for (size_t i = 0; i < notes->count && i < NOTES_KEPT; i++) {
        const struct note_place *other = &notes->all[i];
        const bool same_height = other->y - place.y < 12 && place.y - other->y < 12;
        if (same_height && other->from < place.to && place.from < other->to)
            return false;
    }
    return true;
}

/* The name of a violation stands above or below its lane, on either side of its line. */
static bool is_near_a_violation(const struct drawing *d, struct note_place place)
{
    enum { NAME_WIDTH = 3600 }; /* of the longest name */
    const struct run_result *r = &d->run->result;
    for (uint32_t i = 0; i < r->violation_count; i++) {
        const struct violation_row *v = &r->violations[i];
        if (!v->promised || v->at < d->t->from || v->at > d->t->to)
            continue;
        const int64_t x = drawing_x(d, v->at);
        const int below = place.y - drawing_y(d, v->node == NODE_NONE ? d->t->shown[0] : v->node);
        const bool same_height = below > -LANE / 2 && below < LANE;
        if (same_height && place.from < x + NAME_WIDTH && place.to > x - NAME_WIDTH)
            return true;
    }
    return false;
}

/* Writes the text beside the line, near its sender. Without room, only the tooltip has it. */
static void put_note(const struct drawing *d, struct notes *notes, struct segment s,
                     const char *text)
{
    const int height = abs(s.y2 - s.y1);
    const int64_t width = (d->t->width > 0 ? 80 : 65) * (int64_t) strlen(text) + 30;
    for (int away = 14; away < height && away < LANE - 22; away += 14) {
        const int64_t x = s.x1 + (s.x2 - s.x1) * (away + 6) / height + 30;
        const struct note_place place = {x, x + width, s.y1 + (s.y2 > s.y1 ? away : -away) + 4};
        const bool fits = place.to <= 10 * (int64_t) d->width;
        if (!fits || !is_free(notes, place) || is_near_a_violation(d, place))
            continue;
        notes->all[notes->count++ % NOTES_KEPT] = place;
        drawing_put_text(d, x, place.y, text, (struct lettering){.size = 11});
        return;
    }
}

/* The line of a lost message ends after a third of the way. The line of a message to a stopped node
 * reaches the node. */
static struct segment line_of(const struct drawing *d, const struct record *sent,
                              const struct record *end)
{
    const int64_t left = (int64_t) 10 * LEFT;
    struct segment s = {drawing_x(d, sent->at), drawing_x(d, end->at), drawing_y(d, sent->node),
                        drawing_y(d, sent->peer)};
    s.y1 += s.y2 > s.y1 ? 8 : -8;
    s.y2 += s.y2 > s.y1 ? -8 : 8;
    if (end->kind == RECORD_LOST && end->flags != LOSS_NOT_RUNNING) {
        s.x2 = s.x1 + 60;
        s.y2 = s.y1 + (s.y2 - s.y1) / 3;
    }
    if (s.x1 < left && s.x2 >= left) { /* sent before the window */
        s.y1 += (int) ((s.y2 - s.y1) * (left - s.x1) / (s.x2 - s.x1));
        s.x1 = left;
    }
    return s;
}

static void draw_message(const struct drawing *d, struct notes *notes, const struct record *end)
{
    const struct timeline_record *sent = timeline_sending(d->t, end->cause);
    const struct message_kind *kind = &d->run->scenario->algorithm->messages[end->detail];
    if (sent == NULL || sent->record.node == sent->record.peer)
        return;
    const struct segment s = line_of(d, &sent->record, end);
    if (s.x2 < (int64_t) 10 * LEFT)
        return;
    const struct message_note note
        = message_note(d->run->scenario, kind, timeline_body(d->t, sent));
    const struct ink ink = {.stroke = colour_of_message(end->detail),
                            .width = kind->for_election ? 1.8 : 0,
                            .dashed = note.refuses};
    if (drawing_begin_group(d))
        put_message_tooltip(d, sent, end);
    drawing_put_line(d, s.x1, s.y1, s.x2, s.y2, ink);
    if (end->kind == RECORD_LOST)
        events_put_cross(d, s.x2, s.y2, ink);
    const int height = abs(s.y2 - s.y1), back = end->kind == RECORD_LOST ? 12 : 4;
    const double way = height > back ? 1 - (double) back / height : 1;
    put_head(d, s.x1 + (int64_t) (way * (double) (s.x2 - s.x1)), s.y1 + (int) (way * (s.y2 - s.y1)),
             end->detail);
    if (note.text[0] != '\0' && sent->record.at >= d->t->from)
        put_note(d, notes, s, note.text);
    drawing_end_group(d);
}

void events_put_vote(const struct drawing *d, int64_t x, int y)
{
    const double at = (double) x / 10;
    const struct pixel corners[] = {{at, y - 6}, {at + 5, y}, {at, y + 6}, {at - 5, y}};
    d->painter->area(d->out, corners, 4, &(struct ink){.fill = "#000000"});
}

void events_put_timer(const struct drawing *d, int64_t x, int y)
{
    const double at = (double) x / 10;
    const struct pixel corners[] = {{at, y - 4}, {at + 5, y + 4}, {at - 5, y + 4}};
    d->painter->area(d->out, corners, 3, &(struct ink){.fill = "#555555"});
}

static void put_mark_tooltip(const struct drawing *d, const struct record *r)
{
    fputs(phrase_instant(r->at).text, d->out);
    if (r->kind == RECORD_VOTED)
        wording_print(d->out, &d->run->scenario->wording,
                      " n%" PRIu32 " votes for n%" PRIu32 " in term %" PRIu64, r->node + 1,
                      r->peer + 1, r->term);
    else if (r->kind == RECORD_DISCONNECTED)
        fprintf(d->out, " n%" PRIu32 " lost its connection to n%" PRIu32 ": %s", r->node + 1,
                r->peer + 1, trace_detail_text(d->run->scenario, r));
    else
        fprintf(d->out, " %s timer fired", trace_detail_text(d->run->scenario, r));
    drawing_end_tooltip(d);
}

static void draw_mark(const struct drawing *d, const struct record *r)
{
    if (drawing_begin_group(d))
        put_mark_tooltip(d, r);
    if (r->kind == RECORD_VOTED)
        events_put_vote(d, drawing_x(d, r->at), drawing_y(d, r->node));
    else
        events_put_timer(d, drawing_x(d, r->at), drawing_y(d, r->node) + 10);
    drawing_end_group(d);
}

/* Whether an event made its node campaign, step down, or send a message for an election. */
static bool acts_in_election(const struct drawing *d, const struct timeline_record *event)
{
    for (const struct timeline_record *next = event + 1;
         next < d->t->records + d->t->count && next->record.at == event->record.at; next++) {
        const struct record *r = &next->record;
        if (r->node != event->record.node)
            continue;
        if (r->kind == RECORD_PRE_CAMPAIGNED || r->kind == RECORD_CAMPAIGNED
            || r->kind == RECORD_STEPPED_DOWN
            || (r->kind == RECORD_SENT
                && d->run->scenario->algorithm->messages[r->detail].for_election))
            return true;
    }
    return false;
}

static bool ends_message(const struct record *r)
{
    return r->kind == RECORD_DELIVERED || r->kind == RECORD_LOST;
}

static bool is_drawn(const struct drawing *d, size_t i)
{
    const struct record *r = &d->t->records[i].record;
    if (r->at < d->t->from)
        return false;
    if (ends_message(r))
        return r->node != r->peer
               && (!d->without_heartbeats
                   || d->run->scenario->algorithm->messages[r->detail].for_election);
    if (r->kind == RECORD_TIMER_FIRED || r->kind == RECORD_DISCONNECTED)
        return !d->without_heartbeats || acts_in_election(d, &d->t->records[i]);
    return r->kind == RECORD_VOTED;
}

/* The index behind `marks` events from d->first on. */
static size_t index_after(const struct drawing *d, int marks)
{
    size_t i = d->first;
    while (i < d->t->count && marks > 0)
        marks -= is_drawn(d, i++);
    return i;
}

/* Moves d->first to `marks` events before the first violation; or else to the election in focus
 * with the most rounds. */
static void find_part(struct drawing *d, int marks)
{
    const struct run_result *r = &d->run->result;
    const sim_ns from = d->t->from, to = d->t->records[d->t->count - 1].record.at;
    sim_ns at = from;
    int before = 0;
    for (uint32_t i = 0, rounds = 0; i < r->election_count; i++) {
        const struct election_row *e = &r->elections[i];
        const struct sim_range f = d->t->focus;
        const bool is_wanted = f.max == 0 || (e->started >= f.min && e->started <= f.max);
        if (is_wanted && e->started >= from && e->started <= to && e->rounds > rounds) {
            at = e->started;
            rounds = e->rounds;
        }
    }
    for (uint32_t i = r->violation_count; i-- > 0;)
        if (r->violations[i].promised && r->violations[i].at >= from && r->violations[i].at <= to) {
            at = r->violations[i].at;
            before = marks;
        }
    while (d->first + 1 < d->t->count
           && (d->t->records[d->first].record.at < at || !is_drawn(d, d->first)))
        d->first++;
    for (size_t i = d->first; before > 0 && i-- > 0;)
        if (is_drawn(d, i)) {
            d->first = i;
            before--;
        }
}

bool events_choose(struct drawing *d)
{
    const struct timeline *t = d->t;
    d->without_heartbeats = index_after(d, d->width * 2 / 3) < t->count;
    d->after = index_after(d, d->width);
    const bool is_crowded = d->after < t->count;
    if (is_crowded) {
        find_part(d, d->width / 10);
        d->after = index_after(d, d->width / 8);
    }
    if (is_crowded || t->too_many)
        d->part = (struct sim_range){is_crowded ? t->records[d->first].record.at : t->from,
                                     t->records[d->after - 1].record.at};
    return is_crowded;
}

bool events_have(const struct drawing *d, enum record_kind kind)
{
    for (size_t i = d->first; i < d->after; i++)
        if (d->t->records[i].record.kind == kind && is_drawn(d, i))
            return true;
    return false;
}

bool events_have_message(const struct drawing *d, uint32_t kind)
{
    for (size_t i = d->first; i < d->after; i++)
        if (ends_message(&d->t->records[i].record) && d->t->records[i].record.detail == kind
            && is_drawn(d, i))
            return true;
    return false;
}

void events_draw(const struct drawing *d)
{
    struct notes notes = {0};
    for (size_t i = d->first; i < d->after; i++)
        if (ends_message(&d->t->records[i].record) && is_drawn(d, i))
            draw_message(d, &notes, &d->t->records[i].record);
    for (size_t i = d->first; i < d->after; i++)
        if (!ends_message(&d->t->records[i].record) && is_drawn(d, i))
            draw_mark(d, &d->t->records[i].record);
}
