/* Draws the space-time diagram as SVG: a lane for each node, and time from left to right. The
 * picture depends only on the run, so the same run always gives the same bytes. */
#include <inttypes.h>
#include <string.h>

#include "analysis/base/json.h"
#include "analysis/base/message_fields.h"
#include "analysis/base/nonvoters.h"
#include "analysis/base/phrase.h"
#include "analysis/plot/drawing.h"
#include "analysis/plot/svg_steps.h"
#include "analysis/plot/timeline.h"
#include "analysis/runner/summary/fault_words.h"
#include "analysis/runner/summary/own_words.h"
#include "analysis/runner/summary/remark.h"
#include "analysis/runner/summary/trace_text.h"
#include "scenarios/language/read/describe.h"
#include "scenarios/language/text/wording.h"
#include "sim/faults/fault.h"
#include "sim/observe/properties.h"

#define WIDTH 1200        /* the usual width, in pixels */
#define MESSAGES_MAX 600u /* with more messages than this, the picture leaves out heartbeats */

/* Okabe and Ito's colours, which colour-blind readers can distinguish, too. */
static const char *const message_colours[]
    = {"#D55E00", "#E69F00", "#CC79A7", "#882255", "#999999", "#BBBBBB", "#56B4E9", "#0072B2"};
#define COLOURS (sizeof message_colours / sizeof *message_colours)

struct role_style {
    const char *name, *colour;
};
static const struct role_style role_styles[] = {
    [ROLE_FOLLOWER] = {"follower", "#C8D3DA"},
    [ROLE_PRE_CANDIDATE] = {"pre-candidate", "#F5DE8F"},
    [ROLE_CANDIDATE] = {"candidate", "#F0C000"},
    [ROLE_LEADER] = {"leader", "#009E73"},
};

static void put_instant(const struct drawing *d, sim_ns at)
{
    fputs(phrase_instant(at).text, d->out);
}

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
    fprintf(d->out, "<text class=\"band%s\"", s->role == ROLE_LEADER ? " lead" : "");
    drawing_put_x(d, "x", x + MARGIN);
    fprintf(d->out, " y=\"%d\">%s</text>", drawing_y(s->node) + 4, words);
}

static void draw_band(const struct drawing *d, const struct timeline_state *s, sim_ns until)
{
    sim_ns from = s->at < d->t->from ? d->t->from : s->at;
    if (until <= from)
        return;
    int64_t x = drawing_x(d, from), width = drawing_x(d, until) - x;
    fputs("<rect", d->out);
    drawing_put_x(d, "x", x);
    drawing_put_x(d, "width", width);
    const char *colour = s->running ? role_styles[s->role].colour : "none";
    fprintf(d->out, " y=\"%d\" height=\"16\" fill=\"%s\"%s><title>", drawing_y(s->node) - 8, colour,
            !s->running ? " stroke=\"#999\" stroke-dasharray=\"3 3\""
            : s->paused ? " stroke=\"#000\" stroke-dasharray=\"2 2\" opacity=\"0.5\""
                        : "");
    char name[NODE_TEXT_MAX], role[WORDING_TEXT_MAX];
    write_node(name, s->node, d->run->scenario->nodes);
    if (s->running) {
        fprintf(d->out, "%s %s", name,
                wording_text(role, &d->run->scenario->wording, role_styles[s->role].name));
        own_words_put_term(d->out, d->run->scenario, ",", s->term);
        fputs(s->paused ? ", paused, from " : ", from ", d->out);
    } else {
        fprintf(d->out, "%s down, from ", name);
    }
    put_instant(d, s->at);
    fputs("</title></rect>", d->out);
    if (s->running && s->role != ROLE_FOLLOWER)
        put_band_words(d, s, x, width);
    fputc('\n', d->out);
}

static void draw_lane(const struct drawing *d, node_id node)
{
    char name[NODE_TEXT_MAX];
    write_node(name, node, d->run->scenario->nodes);
    fprintf(d->out, "<text class=\"node\" x=\"%d\" y=\"%d\">%s</text>\n", LEFT - 12,
            drawing_y(node) + 5, name);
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
        const int64_t x = drawing_x(d, p.begin < d->t->from ? d->t->from : p.begin) / 10;
        const int64_t end = drawing_x(d, p.end > d->t->to ? d->t->to : p.end) / 10;
        if (x < end)
            fprintf(d->out,
                    "<path d=\"M%" PRId64 " %dv6H%" PRId64 "v-6\" fill=\"none\" stroke=\"#555\"/>"
                    "<text x=\"%" PRId64 "\" y=\"%d\">%s</text>\n",
                    x, drawing_y(p.node) + 11, end, x + 3, drawing_y(p.node) + 30,
                    end - x > 60 ? p.status : "");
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
            write_node(name, id, d->run->scenario->nodes);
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
        fputs("<rect class=\"fault\"", d->out);
        drawing_put_x(d, "x", x);
        drawing_put_x(d, "width", end - x > 10 ? end - x : 10);
        fprintf(d->out, " y=\"%d\" height=\"%d\"><title>", y, bottom - y);
        (void) fault_words_write(d->out, d->run, f);
        fputs("</title></rect>", d->out);
        if (place.line >= 0) {
            const bool moved = place.from < (double) x;
            fprintf(d->out, "<text class=\"fault\"%s", moved ? " text-anchor=\"end\"" : "");
            drawing_put_x(d, "x", moved ? (int64_t) lines.width - 20 : (int64_t) place.from);
            fprintf(d->out, " y=\"%d\">%s</text>", y + 1, name);
        }
        fputc('\n', d->out);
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
    fputs("<g class=\"violation\" stroke=\"#C00000\" stroke-width=\"2\"><title>", d->out);
    xml_escape(d->out, v->detail);
    fputs("</title>", d->out);
    drawing_put_line(d, x, TOP, x, TOP + (int) d->lanes * LANE);
    if (v->node != NODE_NONE) {
        fputs("<circle", d->out);
        drawing_put_x(d, "cx", x);
        fprintf(d->out, " cy=\"%d\" r=\"12\"/>", y);
    }
    const struct name_place place = name_lines_place(lines, (double) x + 80, strlen(name));
    if (place.line >= 0) {
        fputs("<text stroke=\"none\" style=\"fill:#C00000;font-weight:bold\"", d->out);
        drawing_put_x(d, "x", (int64_t) place.from);
        fprintf(d->out, " y=\"%d\">%s</text>", place.line == 0 ? y - 18 : y + 42, name);
    }
    fputs("</g>\n", d->out);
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

/* ---- Messages -------------------------------------------------------------------------------- */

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

static void put_message_title(const struct drawing *d, const struct timeline_record *sent,
                              const struct record *end)
{
    const struct scenario *s = d->run->scenario;
    const struct message_kind *kind = &s->algorithm->messages[sent->record.detail];
    char from[NODE_TEXT_MAX], to[NODE_TEXT_MAX];
    write_node(from, sent->record.node, s->nodes);
    write_node(to, sent->record.peer, s->nodes);
    fprintf(d->out, "<title>%s %s → %s, sent ", kind->name, from, to);
    put_instant(d, sent->record.at);
    const struct record *delay = delay_of(d->t, sent);
    if (delay != NULL)
        fputs(delay->kind == RECORD_RETRANSMITTED ? ", sent again" : ", held back", d->out);
    fputs(end->kind == RECORD_LOST ? ", lost " : ", delivered ", d->out);
    put_instant(d, end->at);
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
    fputs("</title>", d->out);
}

static void put_cross(const struct drawing *d, int64_t x, int y)
{
    drawing_put_line(d, x - 40, y - 4, x + 40, y + 4);
    drawing_put_line(d, x - 40, y + 4, x + 40, y - 4);
}

/* The line of a lost message ends after a third of the way. The line of a message to a stopped node
 * reaches the node. */
static void draw_message(const struct drawing *d, const struct record *end)
{
    const struct timeline_record *sent = timeline_sending(d->t, end->cause);
    node_id receiver = end->kind == RECORD_LOST ? end->peer : end->node;
    if (sent == NULL || sent->record.node == sent->record.peer)
        return;
    bool for_election = d->run->scenario->algorithm->messages[end->detail].for_election;
    if (d->without_heartbeats && !for_election)
        return;
    int y1 = drawing_y(sent->record.node), y2 = drawing_y(receiver);
    int64_t x1 = drawing_x(d, sent->record.at), x2 = drawing_x(d, end->at);
    y1 += y2 > y1 ? 8 : -8;
    y2 += y2 > y1 ? -8 : 8;
    fprintf(d->out, "<g stroke=\"%s\" stroke-width=\"%s\">", message_colours[end->detail % COLOURS],
            for_election ? "1.8" : "1");
    put_message_title(d, sent, end);
    if (end->kind == RECORD_LOST && end->flags != LOSS_NOT_RUNNING) {
        x2 = x1 + 60;
        y2 = y1 + (y2 - y1) / 3;
    }
    drawing_put_line(d, x1, y1, x2, y2);
    if (end->kind == RECORD_LOST) {
        put_cross(d, x2, y2);
    } else {
        fputs("<circle", d->out);
        drawing_put_x(d, "cx", x2);
        fprintf(d->out, " cy=\"%d\" r=\"2.2\" fill=\"%s\" stroke=\"none\"/>", y2,
                message_colours[end->detail % COLOURS]);
    }
    fputs("</g>\n", d->out);
}

static void draw_mark(const struct drawing *d, const struct record *r)
{
    int64_t x = drawing_x(d, r->at);
    int y = drawing_y(r->node);
    bool vote = r->kind == RECORD_VOTED;
    fprintf(d->out, "<path class=\"%s\" d=\"M%" PRId64 ".%d %d", vote ? "vote" : "timer", x / 10,
            (int) (x % 10), vote ? y - 6 : y + 2);
    fputs(vote ? "l5 6l-5 6l-5 -6z\"><title>" : "l5 8h-10z\"><title>", d->out);
    put_instant(d, r->at);
    if (vote)
        wording_print(d->out, &d->run->scenario->wording,
                      " n%" PRIu32 " votes for n%" PRIu32 " in term %" PRIu64, r->node + 1,
                      r->peer + 1, r->term);
    else if (r->kind == RECORD_DISCONNECTED)
        fprintf(d->out, " n%" PRIu32 " lost its connection to n%" PRIu32 ": %s", r->node + 1,
                r->peer + 1, trace_detail_text(d->run->scenario, r));
    else
        fprintf(d->out, " %s timer fired", trace_detail_text(d->run->scenario, r));
    fputs("</title></path>\n", d->out);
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

static void draw_records(const struct drawing *d)
{
    for (size_t i = 0; i < d->t->count; i++) {
        const struct record *r = &d->t->records[i].record;
        if (r->at < d->t->from)
            continue;
        if (r->kind == RECORD_DELIVERED || r->kind == RECORD_LOST)
            draw_message(d, r);
    }
    for (size_t i = 0; i < d->t->count; i++) {
        const struct record *r = &d->t->records[i].record;
        const bool event = (r->kind == RECORD_TIMER_FIRED || r->kind == RECORD_DISCONNECTED)
                           && (!d->without_heartbeats || acts_in_election(d, &d->t->records[i]));
        if (r->at >= d->t->from && (event || r->kind == RECORD_VOTED))
            draw_mark(d, r);
    }
}

/* ---- Around it ------------------------------------------------------------------------------- */

#define LEGEND_LINE 22

/* Writes an item of the legend at (*x, *y), and moves this position behind the item. An item that
 * does not fit begins a new line. */
static void put_legend_item(const struct drawing *d, int *x, int *y, const char *symbol,
                            const char *colour, const char *text)
{
    int width = 40 + (d->t->width > 0 ? 8 : 7) * (int) strlen(text);
    if (*x > LEFT && *x + width > d->width) {
        *x = LEFT;
        *y += LEGEND_LINE;
    }
    if (!d->measures) {
        fprintf(d->out, symbol, *x, *y, colour);
        fprintf(d->out, "<text x=\"%d\" y=\"%d\">", *x + 24, *y + 4);
        xml_escape(d->out, text);
        fputs("</text>\n", d->out);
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
    int x = LEFT, y = TOP + (int) d->lanes * LANE + 40 + svg_steps_height(d);
    char name[WORDING_TEXT_MAX];
    for (enum role role = ROLE_FOLLOWER; role <= ROLE_LEADER; role++)
        if (shows_role(d, role))
            put_legend_item(d, &x, &y,
                            "<rect x=\"%d\" y=\"%d\" width=\"18\" height=\"9\" fill=\"%s\" "
                            "transform=\"translate(0,-4)\"/>",
                            role_styles[role].colour,
                            wording_text(name, &d->run->scenario->wording, role_styles[role].name));
    if (shows_votes(d))
        put_legend_item(d, &x, &y,
                        "<path transform=\"translate(%d,%d)\" fill=\"%s\" "
                        "d=\"M9 -6l5 6l-5 6l-5 -6z\"/>",
                        "#000", "vote");
    put_legend_item(d, &x, &y,
                    "<path transform=\"translate(%d,%d)\" fill=\"%s\" d=\"M9 -4l5 8h-10z\"/>",
                    "#555", "timer fired");
    put_legend_item(d, &x, &y,
                    "<path transform=\"translate(%d,%d)\" stroke=\"%s\" d=\"M5 -4l8 8M5 4l8 -8\"/>",
                    "#000", "lost");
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
        put_legend_item(
            d, &x, &y,
            "<path transform=\"translate(%d,%d)\" stroke=\"%s\" stroke-width=\"2\" d=\"M0 0h18\"/>",
            message_colours[kind % COLOURS], a->messages[kind].name);
    }
    if (d->without_heartbeats)
        put_legend_item(d, &x, &y, "<text x=\"%d\" y=\"%d\" fill=\"%s\">…</text>", "#555",
                        "other messages are left out");
    return y;
}

static void draw_title(const struct drawing *d)
{
    fprintf(d->out, "<text class=\"title\" x=\"%d\" y=\"20\">", LEFT);
    xml_escape(d->out, d->run->scenario->title);
    if (*d->run->scenario->variant != '\0') {
        fputs(", ", d->out);
        xml_escape(d->out, d->run->scenario->variant);
    }
    fprintf(d->out, ", %s, seed %" PRIu64, d->run->scenario->algorithm->name, d->run->result.seed);
    fputs("</text>\n", d->out);
}

static const char style[]
    = "text{font:12px sans-serif;fill:#222}.title{font-size:15px}.node{text-anchor:end;font-weight:"
      "bold}.band{font-size:11px}.lead{fill:#fff}.axis line{stroke:#ddd}.axis "
      "text{text-anchor:middle}"
      "rect.fault{fill:#D55E00;opacity:.12}text.fault{fill:#A04000;font-size:11px}"
      ".vote{fill:#000}.timer{fill:#555}g{fill:none}.axis text{fill:#222}";

void timeline_write_svg(FILE *out, const struct timeline *t, const struct run_record *run)
{
    struct drawing d = {.out = out,
                        .t = t,
                        .run = run,
                        .lanes = run->scenario->nodes + run->scenario->services,
                        .width = t->width > 0 ? t->width : WIDTH,
                        .zoom = drawing_zoom(t),
                        .measures = true};
    unsigned messages = 0;
    for (size_t i = 0; i < t->count; i++)
        messages += t->records[i].record.kind == RECORD_SENT && t->records[i].record.at >= t->from;
    d.without_heartbeats = messages > MESSAGES_MAX;
    int height = draw_legend(&d) + 18;
    d.measures = false;
    fprintf(
        out,
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" width=\"%d\" "
        "height=\"%d\" role=\"img\">\n<style>%s</style>\n<rect width=\"100%%\" height=\"100%%\" "
        "fill=\"#fff\"/>\n",
        d.width, height, d.width, height, style);
    if (t->width > 0)
        fputs("<style>text,.band,text.fault{font-size:14px}</style>\n", out);
    else
        draw_title(&d);
    drawing_put_axis(&d);
    fprintf(
        out,
        "<clipPath id=\"window\"><rect x=\"%d\" y=\"0\" width=\"%d\" height=\"%d\"/></clipPath>\n",
        LEFT, d.width - LEFT - RIGHT + 4, height);
    draw_faults(&d);
    for (node_id node = 0; node < d.lanes; node++)
        draw_lane(&d, node);
    fputs("<g clip-path=\"url(#window)\">\n", out);
    draw_records(&d);
    fputs("</g>\n", out);
    draw_nonvoters(&d);
    for (node_id node = 0; node < d.lanes; node++)
        draw_violations(&d, node);
    svg_steps_draw(&d, TOP + (int) d.lanes * LANE + 28);
    draw_legend(&d);
    fputs("</svg>\n", out);
}
