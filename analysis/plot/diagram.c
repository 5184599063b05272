/* Draws the space-time diagram: a lane for each node, and time from left to right. The
 * picture depends only on the run, so the same run always gives the same bytes. */
#include <inttypes.h>
#include <string.h>

#include "analysis/base/json.h"
#include "analysis/base/nonvoters.h"
#include "analysis/base/phrase.h"
#include "analysis/plot/drawing.h"
#include "analysis/plot/events.h"
#include "analysis/plot/round_rows.h"
#include "analysis/plot/step_rows.h"
#include "analysis/plot/timeline.h"
#include "analysis/runner/summary/fault_words.h"
#include "analysis/runner/summary/own_words.h"
#include "scenarios/language/read/describe.h"
#include "scenarios/language/text/wording.h"
#include "sim/faults/fault.h"
#include "sim/observe/properties.h"

#define WIDTH 1200        /* the usual width, in pixels */
#define MESSAGES_MAX 600u /* with more messages than this, the picture leaves out heartbeats */

struct role_style {
    const char *name, *colour;
};
static const struct role_style role_styles[] = {
    [ROLE_FOLLOWER] = {"follower", "#C8D3DA"},
    [ROLE_PRE_CANDIDATE] = {"pre-candidate", "#F5DE8F"},
    [ROLE_CANDIDATE] = {"candidate", "#F0C000"},
    [ROLE_LEADER] = {"leader", "#009E73"},
};

/* ---- Nodes ----------------------------------------------------------------------------------- */

/* width of a letter in a band, and the room beside the text, in tenths of a pixel */
#define LETTER 60
#define MARGIN 70

/* Writes "candidate, term 2" into a band. If that is too long, writes "term 2" or nothing. */
static void put_band_words(const struct drawing *d, const struct timeline_state *s, int64_t x,
                           int64_t width)
{
    char role[WORDING_TEXT_MAX], term[WORDING_TEXT_MAX], text[2 * WORDING_MAX + 32];
    const struct wording *wording = &d->run->scenario->wording;
    (void) wording_text(role, wording, role_styles[s->role].name);
    (void) wording_text(term, wording, "term");
    int letter = d->t->width > 0 ? LETTER * 4 / 3 : LETTER,
        length = snprintf(text, sizeof text, "%.31s, %.31s %" PRIu64, role, term, s->term);
    const char *words = length * letter + MARGIN < width ? text : text + strlen(role) + 2;
    if (!own_words_have_terms(d->run->scenario))
        words = role;
    if ((int64_t) strlen(words) * letter + MARGIN >= width)
        return;
    drawing_put_text(d, x + MARGIN, drawing_y(s->node) + 4, words,
                     (struct lettering){s->role == ROLE_LEADER ? "#FFFFFF" : NULL, .size = 11});
}

static void put_band_tooltip(const struct drawing *d, const struct timeline_state *s)
{
    char name[NODE_TEXT_MAX], role[WORDING_TEXT_MAX];
    write_node_of(name, s->node, d->run->scenario);
    if (s->running) {
        fprintf(d->out, "%s %s", name,
                wording_text(role, &d->run->scenario->wording, role_styles[s->role].name));
        own_words_put_term(d->out, d->run->scenario, ",", s->term);
        fputs(s->paused ? ", paused, from " : ", from ", d->out);
    } else {
        fprintf(d->out, "%s down, from ", name);
    }
    fputs(phrase_instant(s->at).text, d->out);
    drawing_end_tooltip(d);
}

static void draw_band(const struct drawing *d, const struct timeline_state *s, sim_ns until)
{
    sim_ns from = s->at < d->t->from ? d->t->from : s->at;
    if (until <= from)
        return;
    int64_t x = drawing_x(d, from), width = drawing_x(d, until) - x;
    struct ink ink = {.fill = role_styles[s->role].colour};
    if (!s->running)
        ink = (struct ink){.stroke = "#999999", .dashed = true};
    else if (s->paused)
        ink = (struct ink){ink.fill, "#777777", .transparency = 0.5, .dashed = true};
    if (drawing_begin_group(d))
        put_band_tooltip(d, s);
    drawing_put_box(d, x, drawing_y(s->node) - 8, width, 16, ink);
    drawing_end_group(d);
    if (s->running && s->role != ROLE_FOLLOWER)
        put_band_words(d, s, x, width);
}

/* Messages carry the names of nodes, but the priorities decide who is higher. Those of a system are
 * in other units than its users know. */
static void put_priority(const struct drawing *d, node_id node)
{
    const struct scenario *s = d->run->scenario;
    const bool fits = d->t->width == 0 && *s->system == '\0' && node < s->nodes;
    if (fits && s->priorities != NULL && s->priorities[node] != 0)
        drawing_put_text(d, 20, drawing_y(node) + 22,
                         phrase_format("priority %" PRId32, s->priorities[node]).text,
                         (struct lettering){"#555555", .size = 10});
}

static void draw_lane(const struct drawing *d, node_id node)
{
    char name[NODE_TEXT_MAX];
    write_node_of(name, node, d->run->scenario);
    drawing_put_text(d, 10 * LEFT - 120, drawing_y(node) + 5, name,
                     (struct lettering){.anchor = ANCHOR_END, .bold = true});
    put_priority(d, node);
    const struct timeline_state *last = NULL;
    for (size_t i = 0; i < d->t->state_count; i++) {
        const struct timeline_state *s = &d->t->states[i];
        if (s->node != node)
            continue;
        if (last != NULL)
            draw_band(d, last, s->at);
        last = s;
    }
    if (last != NULL)
        draw_band(d, last, d->t->to);
}

static void draw_nonvoters(const struct drawing *d)
{
    for (struct nonvoter p = {0}; nonvoter_next(d->run, &p);) {
        const int64_t x = drawing_x(d, p.begin < d->t->from ? d->t->from : p.begin);
        const int64_t end = drawing_x(d, p.end > d->t->to ? d->t->to : p.end);
        const int y = drawing_y(p.node) + 17;
        const struct ink ink = {.stroke = "#555555"};
        if (x >= end)
            continue;
        drawing_put_line(d, x, y - 6, x, y, ink);
        drawing_put_line(d, x, y, end, y, ink);
        drawing_put_line(d, end, y, end, y - 6, ink);
        if (end - x > 600)
            drawing_put_text(d, x + 30, y + 13, p.status, (struct lettering){0});
    }
}

/* ---- Faults ---------------------------------------------------------------------------------- */

#define FAULT_NAME_MAX 32

/* Writes "crash n1". A name with many nodes ends with dots. */
static void name_fault(const struct drawing *d, const struct fault_row *f,
                       char text[FAULT_NAME_MAX])
{
    char target[FAULT_NAME_MAX + NODE_TEXT_MAX] = "";
    for (uint32_t i = 0; i < f->target_count && strlen(target) < FAULT_NAME_MAX; i++) {
        const node_id id = d->run->result.fault_targets[f->target_begin + i];
        char name[NODE_TEXT_MAX] = "|";
        if (id != NODE_NONE)
            write_node_of(name, id, d->run->scenario);
        const size_t used = strlen(target);
        (void) snprintf(target + used, sizeof target - used, "%s%s", i == 0 ? "" : " ", name);
    }
    fault_words_short(text, FAULT_NAME_MAX, fault_kinds[f->kind]->name, target);
    (void) snprintf(text + strlen(text), FAULT_NAME_MAX - strlen(text), "%s",
                    fault_words_direction(fault_direction_of(d->run, f)));
    if (strlen(text) == FAULT_NAME_MAX - 1)
        memcpy(text + FAULT_NAME_MAX - sizeof "...", "...", sizeof "...");
}

/* A fault's shade reaches up to its name. Without room for the name, only its tooltip has it. */
static void draw_faults(const struct drawing *d)
{
    const struct run_result *r = &d->run->result;
    const int bottom = TOP + (int) d->lanes * LANE;
    struct name_lines lines = drawing_lines(d, NAME_LINES_MAX);
    for (uint32_t i = 0; i < r->fault_count; i++) {
        const struct fault_row *f = &r->faults[i];
        if (f->begin > d->t->to || f->end < d->t->from)
            continue;
        int64_t x = drawing_x(d, f->begin < d->t->from ? d->t->from : f->begin);
        int64_t end = drawing_x(d, f->end > d->t->to ? d->t->to : f->end);
        char name[FAULT_NAME_MAX];
        name_fault(d, f, name);
        const struct name_place place = name_lines_place(&lines, (double) x + 30, strlen(name));
        const int y = place.line < 0 ? TOP : TOP - 8 - 15 * place.line;
        if (drawing_begin_group(d)) {
            (void) fault_words_write(d->out, d->run, f);
            drawing_end_tooltip(d);
        }
        drawing_put_box(d, x, y, end - x > 10 ? end - x : 10, bottom - y,
                        (struct ink){"#D55E00", .transparency = 0.88});
        drawing_end_group(d);
        const bool moved = place.from < (double) x;
        if (place.line >= 0)
            drawing_put_text(
                d, moved ? (int64_t) lines.width - 20 : (int64_t) place.from, y + 1, name,
                (struct lettering){"#A04000", 11, .anchor = moved ? ANCHOR_END : ANCHOR_START});
    }
}

static void draw_violation(const struct drawing *d, const struct violation_row *v, uint32_t number,
                           struct name_lines *lines)
{
    const int64_t x = drawing_x(d, v->at);
    const int y = drawing_y(v->node == NODE_NONE ? 0 : v->node);
    char name[80];
    (void) snprintf(name, sizeof name, "violation %" PRIu32 ": %s", number,
                    property_name(v->property));
    const struct ink ink = {.stroke = "#C00000", .width = 2};
    if (drawing_begin_group(d)) {
        xml_escape(d->out, v->detail);
        drawing_end_tooltip(d);
    }
    drawing_put_line(d, x, TOP, x, TOP + (int) d->lanes * LANE, ink);
    if (v->node != NODE_NONE)
        drawing_put_circle(d, x, y, 12, ink);
    const struct name_place place = name_lines_place(lines, (double) x + 80, strlen(name));
    if (place.line >= 0)
        drawing_put_text(d, (int64_t) place.from, place.line == 0 ? y - 18 : y + 42, name,
                         (struct lettering){ink.stroke, .bold = true});
    drawing_end_group(d);
}

/* Each lane has a line for names above it, and one below. */
static void draw_violations(const struct drawing *d, node_id lane)
{
    const struct run_result *r = &d->run->result;
    struct name_lines lines = drawing_lines(d, 2);
    for (uint32_t i = 0, number = 0; i < r->violation_count; i++) {
        const struct violation_row *v = &r->violations[i];
        number += v->promised;
        if (v->promised && v->at >= d->t->from && v->at <= d->t->to
            && (v->node == NODE_NONE ? 0 : v->node) == lane)
            draw_violation(d, v, number, &lines);
    }
}

/* ---- Around it ------------------------------------------------------------------------------- */

#define LEGEND_LINE 22

enum symbol { SYMBOL_BAND, SYMBOL_VOTE, SYMBOL_TIMER, SYMBOL_CROSS, SYMBOL_LINE, SYMBOL_NONE };

static void put_symbol(const struct drawing *d, int64_t x, int y, enum symbol symbol,
                       const char *colour)
{
    switch (symbol) {
    case SYMBOL_BAND:
        drawing_put_box(d, x, y - 4, 180, 9, (struct ink){.fill = colour});
        return;
    case SYMBOL_VOTE:
        events_put_vote(d, x + 90, y);
        return;
    case SYMBOL_TIMER:
        events_put_timer(d, x + 90, y);
        return;
    case SYMBOL_CROSS:
        events_put_cross(d, x + 90, y, (struct ink){.stroke = colour});
        return;
    case SYMBOL_LINE:
        drawing_put_line(d, x, y, x + 180, y, (struct ink){.stroke = colour, .width = 2});
        return;
    case SYMBOL_NONE:
        return;
    }
    sim_unreachable();
}

/* Writes an item of the legend at (*x, *y), and moves this position behind the item. An item that
 * does not fit begins a new line. */
static void put_legend_item(const struct drawing *d, int *x, int *y, enum symbol symbol,
                            const char *colour, const char *text)
{
    int width = 40 + (d->t->width > 0 ? 8 : 7) * (int) strlen(text);
    if (*x > LEFT && *x + width > d->width) {
        *x = LEFT;
        *y += LEGEND_LINE;
    }
    if (!d->measures) {
        put_symbol(d, 10 * (int64_t) *x, *y, symbol, colour);
        drawing_put_text(d, 10 * (int64_t) (*x + 24), *y + 4, text, (struct lettering){0});
    }
    *x += width;
}

/* Whether any node has this role within the window. */
static bool shows_role(const struct drawing *d, enum role role)
{
    const struct timeline *t = d->t;
    for (size_t i = 0; i < t->state_count; i++) {
        const struct timeline_state *s = &t->states[i];
        size_t next = i + 1;
        while (next < t->state_count && t->states[next].node != s->node)
            next++;
        if (s->running && s->role == role && s->at < t->to
            && (next == t->state_count || t->states[next].at > t->from))
            return true;
    }
    return false;
}

static bool shows_votes(const struct drawing *d)
{
    for (size_t i = 0; i < d->t->count; i++)
        if (d->t->records[i].record.kind == RECORD_VOTED
            && d->t->records[i].record.at >= d->t->from)
            return true;
    return false;
}

/* Returns the vertical position of the legend's last line. */
static int draw_legend(const struct drawing *d)
{
    const struct algorithm *a = d->run->scenario->algorithm;
    int x = LEFT, y = TOP + (int) d->lanes * LANE + 40 + round_rows_height(d) + step_rows_height(d);
    char name[WORDING_TEXT_MAX];
    for (enum role role = ROLE_FOLLOWER; role <= ROLE_LEADER; role++)
        if (shows_role(d, role))
            put_legend_item(d, &x, &y, SYMBOL_BAND, role_styles[role].colour,
                            wording_text(name, &d->run->scenario->wording, role_styles[role].name));
    if (shows_votes(d))
        put_legend_item(d, &x, &y, SYMBOL_VOTE, NULL, "vote");
    put_legend_item(d, &x, &y, SYMBOL_TIMER, NULL, "timer fired");
    put_legend_item(d, &x, &y, SYMBOL_CROSS, "#000000", "lost");
    if (round_rows_have_failures(d))
        put_legend_item(d, &x, &y, SYMBOL_BAND, FAILED_ROUND_COLOUR, "failed round");
    x = LEFT;
    y += LEGEND_LINE;
    for (uint32_t kind = 0; kind < a->message_count; kind++) {
        bool present = false;
        for (size_t i = 0; i < d->t->count && !present; i++)
            present = d->t->records[i].record.kind == RECORD_SENT
                      && d->t->records[i].record.at >= d->t->from
                      && d->t->records[i].record.detail == kind;
        if (!present || (d->without_heartbeats && !a->messages[kind].for_election))
            continue;
        put_legend_item(d, &x, &y, SYMBOL_LINE, events_colour(kind), a->messages[kind].name);
    }
    if (d->without_heartbeats)
        put_legend_item(d, &x, &y, SYMBOL_NONE, NULL, "other messages are left out");
    return y;
}

static void draw_title(const struct drawing *d)
{
    const struct scenario *s = d->run->scenario;
    char title[1024]; /* more than the picture has room for */
    (void) snprintf(title, sizeof title, "%.600s%s%.300s, %.60s, seed %" PRIu64, s->title,
                    *s->variant != '\0' ? ", " : "", s->variant, s->algorithm->name,
                    d->run->result.seed);
    drawing_put_text(d, (int64_t) 10 * LEFT, 20, title, (struct lettering){.size = 15});
}

void timeline_paint(FILE *out, const struct painter *painter, const struct timeline *t,
                    const struct run_record *run)
{
    struct drawing d = {.out = out,
                        .painter = painter,
                        .t = t,
                        .run = run,
                        .lanes = scenario_node_total(run->scenario),
                        .width = t->width > 0 ? t->width : WIDTH,
                        .zoom = drawing_zoom(t),
                        .measures = true};
    unsigned messages = 0;
    for (size_t i = 0; i < t->count; i++)
        messages += t->records[i].record.kind == RECORD_SENT && t->records[i].record.at >= t->from;
    d.without_heartbeats = messages > MESSAGES_MAX;
    int height = draw_legend(&d) + 18;
    d.measures = false;
    painter->begin(out, d.width, height);
    if (t->width == 0)
        draw_title(&d);
    drawing_put_axis(&d);
    draw_faults(&d);
    for (node_id node = 0; node < d.lanes; node++)
        draw_lane(&d, node);
    events_draw(&d);
    draw_nonvoters(&d);
    for (node_id node = 0; node < d.lanes; node++)
        draw_violations(&d, node);
    const int below_axis = TOP + (int) d.lanes * LANE + 28;
    round_rows_draw(&d, below_axis);
    step_rows_draw(&d, below_axis + round_rows_height(&d));
    draw_legend(&d);
    painter->end(out);
}

void timeline_write_svg(FILE *out, const struct timeline *t, const struct run_record *run)
{
    timeline_paint(out, &svg_painter, t, run);
}
