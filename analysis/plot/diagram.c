/* Draws the space-time diagram: a lane for each node, and time from left to right. The
 * picture depends only on the run, so the same run always gives the same bytes. */
#include <inttypes.h>
#include <string.h>

#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "analysis/plot/drawing.h"
#include "analysis/plot/timeline.h"
#include "analysis/record/nonvoters.h"
#include "analysis/runner/summary/fault_words.h"
#include "analysis/runner/summary/own_words.h"
#include "scenarios/language/read/describe.h"
#include "scenarios/language/text/wording.h"
#include "sim/faults/fault.h"
#include "sim/observe/properties.h"

#define WIDTH 1200 /* the usual width, in pixels */
#define TOP 74     /* holds the title and the names of faults */
#define SUBTITLE_LINE 17

static const struct {
    const char *name;
    enum colour_meaning meaning;
} role_styles[] = {
    [ROLE_FOLLOWER] = {"follower", COLOUR_FOLLOWER},
    [ROLE_PRE_CANDIDATE] = {"pre-candidate", COLOUR_PRE_CANDIDATE},
    [ROLE_CANDIDATE] = {"candidate", COLOUR_CANDIDATE},
    [ROLE_LEADER] = {"leader", COLOUR_LEADER},
};

static const struct {
    const char *name, *legend;
    enum colour_meaning meaning;
    bool rises, falls; /* the lines of its hatching */
} work_styles[] = {
    [WORK_WARM_UP] = {"warm-up", "warm-up: role without work", COLOUR_LEADER, true, false},
    [WORK_HANG] = {"hang", "hang: role without work", COLOUR_OUTAGE, true, true},
    [WORK_WIND_DOWN] = {"wind-down", "wind-down: work without role", COLOUR_FAILED, false, true},
};

/* ---- Nodes ----------------------------------------------------------------------------------- */

/* Writes "candidate, term 2" into a band. If that is too long, writes "term 2" or nothing. */
static void put_band_words(const struct drawing *d, const struct timeline_state *s,
                           struct drawing_span span)
{
    char role[WORDING_TEXT_MAX], term[WORDING_TEXT_MAX];
    const struct wording *wording = &d->run->scenario->wording;
    (void) wording_text(role, wording, role_styles[s->role].name);
    const struct phrase text = phrase_format("%.31s, %.31s %" PRIu64, role,
                                             wording_text(term, wording, "term"), s->term);
    const bool has_terms = own_words_have_terms(d->run->scenario);
    drawing_put_label(d, span, drawing_y(d, s->node) + 4, has_terms ? text.text : role,
                      has_terms ? text.text + strlen(role) + 2 : role,
                      s->paused ? NULL : colours[role_styles[s->role].meaning].text);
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

static void put_hatching(const struct drawing *d, struct drawing_span span, int top, int height,
                         enum work_state state)
{
    enum { PITCH = 60 };
    const struct ink ink = {.stroke = colours[work_styles[state].meaning].fill};
    drawing_put_box(d, span.x, top, span.end - span.x, height,
                    (struct ink){"#FFFFFF", .stroke = ink.stroke});
    for (int64_t x = span.x; x + PITCH <= span.end; x += PITCH) {
        if (work_styles[state].rises)
            drawing_put_line(d, x, top + height, x + PITCH, top, ink);
        if (work_styles[state].falls)
            drawing_put_line(d, x, top, x + PITCH, top + height, ink);
    }
}

/* The label stands above the band, because it could not be read on the hatching. */
static void draw_work(const struct drawing *d, const struct timeline_state *s,
                      struct drawing_span span, enum work_state state)
{
    char role[WORDING_TEXT_MAX];
    const char *name = work_styles[state].name;
    const int y = drawing_y(d, s->node);
    (void) wording_text(role, &d->run->scenario->wording, role_styles[s->role].name);
    if (drawing_begin_group(d))
        put_band_tooltip(d, s);
    put_hatching(d, span, y - 8, 16, state);
    drawing_end_group(d);
    drawing_put_label(d, span, y - 12,
                      s->running ? phrase_format("%.31s, %s", role, name).text : name, name, NULL);
}

static void draw_role(const struct drawing *d, const struct timeline_state *s, sim_ns from,
                      sim_ns until)
{
    if (until <= from)
        return;
    int64_t x = drawing_x(d, from), width = drawing_x(d, until) - x;
    struct ink ink = {.fill = colours[role_styles[s->role].meaning].fill};
    if (!s->running)
        ink = (struct ink){.stroke = "#999999", .dashed = true};
    else if (s->paused)
        ink = (struct ink){ink.fill, "#777777", .transparency = 0.5, .dashed = true};
    if (drawing_begin_group(d))
        put_band_tooltip(d, s);
    drawing_put_box(d, x, drawing_y(d, s->node) - 8, width, 16, ink);
    drawing_end_group(d);
    if (s->running && s->role != ROLE_FOLLOWER)
        put_band_words(d, s, (struct drawing_span){x, x + width});
}

/* Hatches the parts in which the node's work differs from its role, unless it is paused. */
static void draw_band(const struct drawing *d, const struct timeline_state *s, sim_ns until)
{
    const struct run_result *r = &d->run->result;
    /* cppcheck-suppress ctunullpointer ; draw_bands() gets NULL only with a count of 0 */
    sim_ns from = s->at < d->t->from ? d->t->from : s->at;
    for (uint32_t i = 0; !s->paused && i < r->work_period_count; i++) {
        const struct work_row *row = &r->work_periods[i];
        const sim_ns begin = row->begin > from ? row->begin : from;
        const sim_ns end = row->end < until ? row->end : until;
        if (row->node != s->node || begin >= end)
            continue;
        draw_role(d, s, from, begin);
        draw_work(d, s, (struct drawing_span){drawing_x(d, begin), drawing_x(d, end)}, row->state);
        from = end;
    }
    draw_role(d, s, from, until);
}

/* Draws `count` states from *s on as one band. */
static void draw_bands(const struct drawing *d, const struct timeline_state *s, size_t count,
                       sim_ns until)
{
    if (count == 1)
        draw_band(d, s, until);
    if (count <= 1)
        return;
    const struct drawing_span span = {drawing_x_within(d, s->at), drawing_x(d, until)};
    const int y = drawing_y(d, s->node);
    drawing_put_box(d, span.x, y - 8, span.end - span.x, 16,
                    (struct ink){.fill = colours[COLOUR_MANY_STATES].fill});
    drawing_put_label(d, span, y + 4, phrase_format("%zu state changes", count).text,
                      phrase_format("%zu", count).text, colours[COLOUR_MANY_STATES].text);
}

/* Neighbouring states that are narrower than this become one band. 0: the budget allows all. */
static int64_t band_width_min(const struct drawing *d)
{
    const size_t budget = (size_t) d->width, count = d->t->state_count;
    return count > budget && d->t->states[count - budget].at >= d->t->from ? 10 * d->lanes : 0;
}

static void draw_states(const struct drawing *d, node_id node)
{
    const struct timeline *t = d->t;
    const struct timeline_state *last = NULL, *narrow = NULL;
    size_t count = 0; /* of states from `narrow` on */
    for (size_t i = 0; i <= t->state_count; i++) {
        const struct timeline_state *s = i < t->state_count ? &t->states[i] : NULL;
        if (s != NULL && s->node != node)
            continue;
        const sim_ns until = s != NULL ? s->at : t->to;
        if (last != NULL && until > t->from) {
            if (drawing_x(d, until) - drawing_x_within(d, last->at) < band_width_min(d)) {
                narrow = count++ == 0 ? last : narrow;
            } else {
                draw_bands(d, narrow, count, last->at);
                draw_band(d, last, until);
                count = 0;
            }
        }
        last = s;
    }
    draw_bands(d, narrow, count, t->to);
}

/* A store's band names the holder of the lease, and its expiry. */
static void draw_lease(const struct drawing *d, const struct timeline_lease *l,
                       struct drawing_span *span)
{
    const char *title = d->run->scenario->algorithm->lease_title;
    const int y = drawing_y(d, l->store);
    const bool expires = l->expires <= l->end && l->expires != SIM_FOREVER;
    const bool has_expired = expires && l->expires <= d->t->to;
    char holder[NODE_TEXT_MAX];
    write_node_of(holder, l->holder, d->run->scenario);
    const struct phrase name = phrase_format("%s's %.31s", holder, title != NULL ? title : "lease");
    const struct phrase words
        = expires ? phrase_format("%s, %suntil %s", name.text, l->is_renewed ? "renewed " : "",
                                  phrase_instant(l->expires).text)
                  : name;
    if (l->begin < l->expires
        && drawing_next_span(d, l->begin, expires ? l->expires : l->end, span)) {
        if (drawing_begin_group(d)) {
            xml_escape(d->out, words.text);
            drawing_end_tooltip(d);
        }
        drawing_put_box(
            d, span->x, y - 8, span->end - span->x, 16,
            (struct ink){colours[COLOUR_AVAILABLE].fill, .stroke = colours[COLOUR_LEADER].fill});
        drawing_put_label(d, *span, y + 4, words.text, holder, NULL);
        drawing_end_group(d);
    }
    if (has_expired
        && drawing_next_span(d, l->expires > l->begin ? l->expires : l->begin, l->end, span)) {
        drawing_put_box(d, span->x, y - 8, span->end - span->x, 16,
                        (struct ink){.fill = colours[COLOUR_EXPIRED].fill});
        drawing_put_label(d, *span, y + 4, phrase_format("%s has expired", name.text).text,
                          "expired", colours[COLOUR_EXPIRED].text);
    }
}

/* Messages carry the names of nodes, but the priorities decide who is higher. Those of a system are
 * in other units than its users know. */
static void put_priority(const struct drawing *d, node_id node)
{
    const struct scenario *s = d->run->scenario;
    const bool fits = d->t->width == 0 && *s->system == '\0' && node < s->nodes;
    if (fits && s->priorities != NULL && s->priorities[node] != 0)
        drawing_put_text(d, 20, drawing_y(d, node) + 22,
                         phrase_format("priority %" PRId32, s->priorities[node]).text,
                         (struct lettering){"#555555", .size = 10});
}

static void draw_lane(const struct drawing *d, node_id node)
{
    char name[NODE_TEXT_MAX];
    write_node_of(name, node, d->run->scenario);
    drawing_put_text(d, 10 * LEFT - 120, drawing_y(d, node) + 5, name,
                     (struct lettering){.anchor = ANCHOR_END, .bold = true});
    put_priority(d, node);
    draw_states(d, node);
    struct drawing_span span = {0};
    for (size_t i = 0; i < d->t->lease_count; i++)
        if (d->t->leases[i].store == node)
            draw_lease(d, &d->t->leases[i], &span);
}

static void draw_nonvoters(const struct drawing *d)
{
    for (struct nonvoter p = {0}; nonvoter_next(d->run, &p);) {
        const int64_t x = drawing_x_within(d, p.begin), end = drawing_x_within(d, p.end);
        const int y = drawing_y(d, p.node) + 17;
        const struct ink ink = {.stroke = "#555555"};
        if (x >= end || timeline_lane(d->t, p.node) < 0)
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

/* Writes the user's name, or "crash n1". A long name ends with dots, after a whole character. */
static void name_fault(const struct drawing *d, const struct fault_row *f,
                       char text[FAULT_NAME_MAX])
{
    const struct phrase label = fault_words_label_in_run(d->run, f);
    const char *own = scenario_fault_name(d->run->scenario, f->spec);
    const char *name = own != NULL ? own : label.text;
    const bool fits = strlen(name) < FAULT_NAME_MAX;
    size_t length = fits ? strlen(name) : FAULT_NAME_MAX - sizeof "...";
    while (((unsigned char) name[length] & 0xC0) == 0x80)
        length--;
    (void) snprintf(text, FAULT_NAME_MAX, "%.*s%s", (int) length, name, fits ? "" : "...");
}

/* A fault's shade reaches up to its name. Without room for the name, only its tooltip has it; and
 * beyond the budget, such shades merge. The names come in a second pass, so no shade hides them. */
static void draw_faults(const struct drawing *d, bool names)
{
    const struct run_result *r = &d->run->result;
    const int bottom = d->top + (int) d->lanes * LANE;
    struct name_lines lines = drawing_lines(d, NAME_LINES_MAX);
    struct drawing_span merged = {0};
    int budget = d->width / 8;
    for (uint32_t i = 0; i < r->fault_count; i++) {
        const struct fault_row *f = &r->faults[i];
        if (f->begin > d->t->to || f->end < d->t->from)
            continue;
        const int64_t x = drawing_x_within(d, f->begin), end = drawing_x_within(d, f->end);
        char name[FAULT_NAME_MAX];
        name_fault(d, f, name);
        const struct name_place place = name_lines_place(&lines, (double) x + 30, strlen(name));
        const int y = place.line < 0 ? d->top : d->top - 8 - 15 * place.line;
        const bool moved = place.from < (double) x;
        if (names && place.line >= 0)
            drawing_put_text(
                d, moved ? (int64_t) lines.width - 20 : (int64_t) place.from, y - 2, name,
                (struct lettering){.size = 11, .anchor = moved ? ANCHOR_END : ANCHOR_START});
        if (names
            || (place.line < 0 && budget-- <= 0
                && !drawing_next_span(d, f->begin, f->end, &merged)))
            continue;
        if (drawing_begin_group(d)) {
            (void) fault_words_write(d->out, d->run, f);
            drawing_end_tooltip(d);
        }
        drawing_put_box(d, x, y, end - x > 10 ? end - x : 10, bottom - y,
                        (struct ink){colours[COLOUR_FAULT].fill, .stroke = "#BBBBBB"});
        drawing_end_group(d);
    }
}

static void draw_violation(const struct drawing *d, const struct violation_row *v, uint32_t number,
                           struct name_lines *lines)
{
    const int64_t x = drawing_x(d, v->at);
    const int y = drawing_y(d, v->node == NODE_NONE ? d->t->shown[0] : v->node);
    char name[80];
    (void) snprintf(name, sizeof name, "violation %" PRIu32 ": %s", number,
                    property_name(v->property));
    const struct ink ink = {.stroke = colours[COLOUR_VIOLATION].fill, .width = 2};
    if (drawing_begin_group(d)) {
        xml_escape(d->out, v->detail);
        drawing_end_tooltip(d);
    }
    drawing_put_line(d, x, d->top, x, d->top + (int) d->lanes * LANE, ink);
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
            && (v->node == NODE_NONE ? d->t->shown[0] : v->node) == lane)
            draw_violation(d, v, number, &lines);
    }
}

/* ---- Around it ------------------------------------------------------------------------------- */

#define LEGEND_LINE 22

enum symbol {
    SYMBOL_BAND,
    SYMBOL_WORK,
    SYMBOL_VOTE,
    SYMBOL_TIMER,
    SYMBOL_CROSS,
    SYMBOL_LINE,
    SYMBOL_NONE
};

/* `which` is the meaning of a band, an enum work_state, or the kind of a message. */
static void put_symbol(const struct drawing *d, int64_t x, int y, enum symbol symbol,
                       uint32_t which)
{
    if (symbol == SYMBOL_BAND)
        drawing_put_box(d, x, y - 4, 180, 9, (struct ink){.fill = colours[which].fill});
    else if (symbol == SYMBOL_WORK)
        put_hatching(d, (struct drawing_span){x, x + 180}, y - 4, 9, (enum work_state) which);
    else if (symbol == SYMBOL_VOTE)
        events_put_vote(d, x + 90, y);
    else if (symbol == SYMBOL_TIMER)
        events_put_timer(d, x + 90, y);
    else if (symbol == SYMBOL_CROSS)
        events_put_cross(d, x + 90, y, (struct ink){.stroke = TEXT_COLOUR});
    else if (symbol == SYMBOL_LINE)
        events_put_message(d, x + 90, y, which);
}

/* Writes an item of the legend at (*x, *y), and moves this position behind the item. An item that
 * does not fit begins a new line. */
static void put_legend_item(const struct drawing *d, int *x, int *y, enum symbol symbol,
                            uint32_t which, const char *text)
{
    int width = 40 + (d->t->width > 0 ? 8 : 7) * (int) strlen(text);
    if (*x > LEFT && *x + width > d->width) {
        *x = LEFT;
        *y += LEGEND_LINE;
    }
    if (!d->measures) {
        put_symbol(d, 10 * (int64_t) *x, *y, symbol, which);
        drawing_put_text(d, 10 * (int64_t) (symbol == SYMBOL_NONE ? *x : *x + 24), *y + 4, text,
                         (struct lettering){0});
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

static bool shows_work(const struct drawing *d, enum work_state state)
{
    for (uint32_t i = 0; i < d->run->result.work_period_count; i++) {
        const struct work_row *row = &d->run->result.work_periods[i];
        const bool is_in_window = row->begin < d->t->to && row->end > d->t->from;
        if (row->state == state && is_in_window && timeline_lane(d->t, row->node) >= 0)
            return true;
    }
    return false;
}

/* Returns the vertical position of the legend's last line. */
static int draw_legend(const struct drawing *d)
{
    const struct algorithm *a = d->run->scenario->algorithm;
    int x = LEFT,
        y = d->top + (int) d->lanes * LANE + 40 + round_rows_height(d) + step_rows_height(d);
    char name[WORDING_TEXT_MAX];
    for (enum role role = ROLE_FOLLOWER; role <= ROLE_LEADER; role++)
        if (shows_role(d, role))
            put_legend_item(d, &x, &y, SYMBOL_BAND, role_styles[role].meaning,
                            wording_text(name, &d->run->scenario->wording, role_styles[role].name));
    for (enum work_state state = WORK_WARM_UP; state <= WORK_WIND_DOWN; state++)
        if (shows_work(d, state))
            put_legend_item(d, &x, &y, SYMBOL_WORK, state, work_styles[state].legend);
    if (events_have(d, RECORD_VOTED))
        put_legend_item(d, &x, &y, SYMBOL_VOTE, 0, "vote");
    if (events_have(d, RECORD_TIMER_FIRED) || events_have(d, RECORD_DISCONNECTED))
        put_legend_item(d, &x, &y, SYMBOL_TIMER, 0, "timer fired");
    if (events_have(d, RECORD_LOST))
        put_legend_item(d, &x, &y, SYMBOL_CROSS, 0, "lost");
    if (round_rows_have_failures(d))
        put_legend_item(d, &x, &y, SYMBOL_BAND, COLOUR_FAILED, "failed round");
    if (round_rows_have_split_brain(d))
        put_legend_item(d, &x, &y, SYMBOL_BAND, COLOUR_SPLIT_BRAIN, "split brain");
    if (band_width_min(d) > 0)
        put_legend_item(d, &x, &y, SYMBOL_BAND, COLOUR_MANY_STATES, "many state changes");
    if (d->t->lease_count > 0) {
        put_legend_item(d, &x, &y, SYMBOL_BAND, COLOUR_AVAILABLE,
                        a->lease_title != NULL ? a->lease_title : "lease");
        put_legend_item(d, &x, &y, SYMBOL_BAND, COLOUR_EXPIRED, "expired");
    }
    x = LEFT;
    y += LEGEND_LINE;
    for (uint32_t kind = 0; kind < a->message_count; kind++)
        if (events_have_message(d, kind))
            put_legend_item(d, &x, &y, SYMBOL_LINE, kind, a->messages[kind].name);
    if (d->without_heartbeats)
        put_legend_item(d, &x, &y, SYMBOL_NONE, 0, "other messages are left out");
    if (d->part.max > 0)
        put_legend_item(d, &x, &y, SYMBOL_NONE, 0,
                        phrase_format("events only %s to %s", phrase_instant(d->part.min).text,
                                      phrase_instant(d->part.max).text)
                            .text);
    if (d->t->shows_few)
        put_legend_item(d, &x, &y, SYMBOL_NONE, 0,
                        phrase_format("only %" PRIu32 " of %" PRIu32 " nodes", d->lanes,
                                      scenario_node_total(d->run->scenario))
                            .text);
    return y;
}

static void draw_title(const struct drawing *d)
{
    drawing_put_text(d, (int64_t) 10 * LEFT, 20, d->t->title,
                     (struct lettering){.size = 15, .bold = true});
    for (unsigned i = 0; i < d->t->subtitle_count; i++)
        drawing_put_text(d, (int64_t) 10 * LEFT, 22 + (int) (i + 1) * SUBTITLE_LINE,
                         d->t->subtitle[i], (struct lettering){COLOUR_QUIET, .size = 13});
}

void timeline_paint(FILE *out, const struct painter *painter, const struct timeline *t,
                    const struct run_record *run)
{
    struct timeline focused = *t;
    struct drawing d
        = {.out = out,
           .painter = painter,
           .t = &focused,
           .run = run,
           .lanes = t->shows_few ? TIMELINE_LANES_FEW : scenario_node_total(run->scenario),
           .width = t->width > 0 ? t->width : WIDTH,
           .top = TOP + (int) t->subtitle_count * SUBTITLE_LINE,
           .measures = true};
    if (events_choose(&d))
        focused.focus = d.part;
    d.zoom = drawing_zoom(&focused);
    int height = draw_legend(&d) + 18;
    d.measures = false;
    painter->begin(out, d.width, height);
    if (t->title != NULL)
        draw_title(&d);
    const int below_axis = d.top + (int) d.lanes * LANE + 28;
    draw_faults(&d, false);
    draw_faults(&d, true);
    round_rows_draw(&d, below_axis);
    drawing_put_axis(&d);
    for (uint32_t i = 0; i < d.lanes; i++)
        draw_lane(&d, t->shows_few ? t->shown[i] : i);
    events_draw(&d);
    draw_nonvoters(&d);
    for (uint32_t i = 0; i < d.lanes; i++)
        draw_violations(&d, t->shows_few ? t->shown[i] : i);
    step_rows_draw(&d, below_axis + round_rows_height(&d));
    draw_legend(&d);
    painter->end(out);
}
