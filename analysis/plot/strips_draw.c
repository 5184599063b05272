/* Draws strips, for gnuplot or with characters. Both get the same boxes and labels. */
#include <math.h>
#include <string.h>

#include "analysis/base/text.h"
#include "analysis/plot/colours.h"
#include "analysis/plot/scale.h"
#include "analysis/plot/strips.h"
#include "scenarios/language/text/characters.h"

#define WIDTH_MIN 0.2  /* the least width of a box, in em */
#define LABEL_GAP 0.25 /* in em */
#define LABELS_MAX 40u /* of a strip; the longest spans get them */
#define CELLS_MAX 100
#define LINES_OF_SCALE 8

static const struct {
    const char *legend, *glyph;
    enum colour_meaning colour;
    double top, bottom; /* as shares of the strip */
} looks[SPAN_KINDS] = {
    [SPAN_TEXT] = {NULL, NULL, COLOUR_FAULT, 0, 1},
    [SPAN_FAULT] = {NULL, "▔", COLOUR_OBJECTIVE, 0.2, 1},
    [SPAN_STORM] = {"election storm", "~", COLOUR_STORM, 0, 1},
    [SPAN_TARGET] = {"fault on this node", "▔", COLOUR_TARGET, 0, 1},
    [SPAN_NONVOTER] = {"non-voter", ":", COLOUR_PRE_CANDIDATE, 0.1, 0.9},
    [SPAN_REGIONAL] = {"regional leader", "r", COLOUR_SPURIOUS, 0.7, 1},
    [SPAN_LEADER] = {"leader", "─", COLOUR_AVAILABLE, 0.1, 0.9},
    [SPAN_ACTING] = {"acts as leader", "=", COLOUR_LEADER, 0.1, 0.9},
    [SPAN_PAUSED] = {"paused leader", "p", COLOUR_EXPIRED, 0.35, 0.65},
    [SPAN_WARM_UP] = {"warm-up: role without work", "/", COLOUR_LEADER, 0.1, 0.9},
    [SPAN_HANG] = {"hang: role without work", "#", COLOUR_OUTAGE, 0.1, 0.9},
    [SPAN_WIND_DOWN] = {"wind-down: work without role", "\\", COLOUR_FAILED, 0.1, 0.9},
    [SPAN_STALE] = {"stale leader: cannot commit", "s", COLOUR_STALE_LEADER, 0.1, 0.9},
    [SPAN_START] = {"start", ".", COLOUR_FOLLOWER, 0.1, 0.9},
    [SPAN_OVERLAP] = {"overlapping leaders", "?", COLOUR_CANDIDATE, 0.1, 0.9},
    [SPAN_SPLIT] = {"split brain: two leaders", "▒", COLOUR_SPLIT_BRAIN, 0.1, 0.9},
    [SPAN_OUTAGE] = {"no usable leader", "█", COLOUR_OUTAGE, 0.1, 0.9},
    [SPAN_STALE_WRITE] = {"late write", "w", COLOUR_OBJECTIVE, 0.7, 1},
    [SPAN_VIOLATION] = {"violation", "!", COLOUR_VIOLATION, 0, 1},
    [SPAN_FAILED] = {"failed round", "x", COLOUR_FAILED, 0, 1},
    [SPAN_WON] = {"won round", "o", COLOUR_WON, 0, 1},
};

/* The fill pattern of each hatched kind, in gnuplot's numbers. */
static const int patterns[SPAN_KINDS] = {[SPAN_WARM_UP] = 5, [SPAN_HANG] = 2, [SPAN_WIND_DOWN] = 4};

/* Draws one strip. x is a share of the time axis, and y a share of the strip, from its top. */
struct pen {
    const struct strips *s;
    const struct strip *strip;
    double across, top; /* in em, and in lines */
    FILE *out;
    int columns, lines;                               /* of a terminal; otherwise 0 */
    const char *cells[LINES_OF_SCALE + 1][CELLS_MAX]; /* each points to a character */
    struct phrase sums[LABELS_MAX];                   /* labels that no span has */
    unsigned char taken[STRIP_COLUMNS];               /* the topmost kind; SPAN_KINDS: a label */
};

static double x_of(const struct strips *s, double time)
{
    return fmin(fmax((time - s->from) / (s->to - s->from), 0), 1);
}

static double y_of(const struct strip *t, double value)
{
    return (t->most - value) / (t->most - t->least);
}

static double panel_y(const struct pen *p, double y)
{
    return (p->top + y * p->strip->height) / p->s->height;
}

static int cell_at(double share, int count)
{
    return (int) fmin(fmax(share * count, 0), count - 1);
}

static bool is_drawn(const struct strips *s, const struct span *span, enum span_kind kind)
{
    const bool is_unseen = kind == SPAN_START && x_of(s, span->end) < 0.01;
    return span->kind == kind && strips_show(s, span) && !is_unseen;
}

/* ---- Boxes ----------------------------------------------------------------------------------- */

struct box {
    double left, right, top, bottom;
    int pattern; /* 0: solid */
};

static void put_box(struct pen *p, struct box b, enum colour_meaning colour, const char *glyph)
{
    const double least = WIDTH_MIN / p->across, left = fmin(b.left, 1 - least);
    if (p->columns == 0) {
        fprintf(p->out, "%.5f %.5f %.5f %.5f 0x%s", left, fmax(b.right, left + least),
                panel_y(p, b.top), panel_y(p, b.bottom), colours[colour].fill + 1);
        if (b.pattern > 0)
            fprintf(p->out, " %d", b.pattern);
        fputc('\n', p->out);
        return;
    }
    const int first = cell_at(b.left, p->columns);
    const int last = (int) fmax(first, cell_at(b.right - 0.5 / p->columns, p->columns));
    const bool is_short = colour == COLOUR_OUTAGE && (b.right - b.left) * p->columns < 0.5;
    for (int y = cell_at(b.top, p->lines); y <= cell_at(b.bottom, p->lines); y++)
        for (int x = first; x <= last; x++) {
            /* A short split brain shares its only cell with the end of the outage before it. */
            const bool hides_split_brain
                = colour == COLOUR_OUTAGE && p->cells[y][x] == looks[SPAN_SPLIT].glyph;
            if (p->cells[y][x] != glyph && !hides_split_brain)
                p->cells[y][x] = is_short ? "┃" : glyph;
        }
}

/* Many short spans, each widened to be seen, would look like a long one. */
static bool is_crowded(const struct strips *s, struct spans spans, enum span_kind kind)
{
    unsigned count = 0;
    EACH_SPAN (span, spans)
        count += is_drawn(s, span, kind) && span->end - span->begin < (s->to - s->from) / 300;
    return count > LABELS_MAX && (kind == SPAN_OUTAGE || kind == SPAN_SPLIT);
}

/* Merges the boxes that touch; `are_short` chooses those below the least width, or the others. */
static void put_boxes(struct pen *p, struct spans spans, enum span_kind kind, bool are_short,
                      bool as_shade)
{
    const enum colour_meaning colour = as_shade ? COLOUR_FAULT : looks[kind].colour;
    struct box b = {-1, -1, as_shade ? 0 : looks[kind].top, as_shade ? 1 : looks[kind].bottom,
                    patterns[kind]};
    if (are_short && is_crowded(p->s, spans, kind))
        *(kind == SPAN_OUTAGE ? &b.top : &b.bottom) = kind == SPAN_OUTAGE ? 0.65 : 0.35;
    EACH_SPAN (span, spans) {
        const double left = x_of(p->s, span->begin), right = x_of(p->s, span->end);
        if (!is_drawn(p->s, span, kind) || are_short != ((right - left) * p->across < WIDTH_MIN))
            continue;
        if (span->high > 0 || p->columns > 0 || left > b.right + 1.0 / STRIP_COLUMNS) {
            if (b.left >= 0)
                put_box(p, b, colour, looks[kind].glyph);
            b.left = b.right = left;
        }
        b.right = fmax(b.right, right);
        if (span->high > 0) {
            b.bottom = y_of(p->strip, span->low);
            b.top = fmin(y_of(p->strip, span->high), b.bottom - 0.02);
        }
    }
    if (b.left >= 0)
        put_box(p, b, colour, looks[kind].glyph);
}

static void put_spans(struct pen *p)
{
    for (enum span_kind kind = SPAN_FAULT; kind < SPAN_KINDS; kind++) {
        put_boxes(p, p->strip->spans, kind, false, false);
        put_boxes(p, p->strip->spans, kind, true, false);
    }
}

/* ---- Labels ---------------------------------------------------------------------------------- */

static int character_size(const char *text)
{
    const size_t size = utf8_length((const unsigned char *) text, strnlen(text, 4));
    return size > 0 ? (int) size : 1;
}

/* In a terminal, labels have a line of their own, below the strip. */
static void put_text(struct pen *p, const char *text, double x, double y, const char *how,
                     const char *colour)
{
    if (p->columns == 0) {
        fputs("set label ", p->out);
        chart_quote(p->out, text, strlen(text));
        fprintf(p->out, " at first at(%.5f), graph %.5f %s textcolor rgb '%s' front\n", x,
                1 - panel_y(p, y), how, colour);
    }
    for (int at = cell_at(x, p->columns); p->columns > 0 && at < p->columns && *text != '\0';
         text += character_size(text)) {
        p->cells[p->lines][at++] = text;
        if (utf8_width(text, (size_t) character_size(text)) > 1 && at < p->columns)
            p->cells[p->lines][at++] = ""; /* its right half */
    }
}

static void take(struct pen *p, double left, double right, unsigned char kind)
{
    for (int i = cell_at(left, STRIP_COLUMNS); i <= cell_at(right, STRIP_COLUMNS); i++)
        p->taken[i] = kind > p->taken[i] ? kind : p->taken[i];
}

/* Takes the room, unless it has something that is drawn over `background`. */
static bool claim(struct pen *p, double left, double width, enum span_kind background)
{
    const double gap = (p->columns > 0 ? LETTERS_CELL : LABEL_GAP) / p->across;
    if (left < 0 || left + width > 1 + 1e-9)
        return false;
    for (int i = cell_at(left, STRIP_COLUMNS); i <= cell_at(left + width, STRIP_COLUMNS); i++)
        if (p->taken[i] > background)
            return false;
    take(p, left - gap, left + width + gap, SPAN_KINDS);
    return true;
}

static bool is_longer(const struct span *a, const struct span *b)
{
    const double difference = (a->end - a->begin) - (b->end - b->begin);
    return difference != 0 ? difference > 0 : a < b;
}

static double width_of(const struct pen *p, const char *text)
{
    return letters_width(text, strlen(text), p->columns > 0) / p->across;
}

static bool label_inside(struct pen *p, const struct span *span, const char *text)
{
    const double left = x_of(p->s, span->begin), right = x_of(p->s, span->end);
    const double width = width_of(p, text);
    const bool is_plain = span->kind == SPAN_TEXT || p->columns > 0;
    const bool ends_line = span->kind == SPAN_TEXT && right == 1;
    const double at = is_plain ? fmin(left, 1 - width) : (left + right - width) / 2;
    const double air = span->kind == SPAN_OUTAGE ? 1.15 : 1; /* the next label stands close by */
    if ((air * width > right - left && !ends_line)
        || !claim(p, at, width, is_plain ? SPAN_KINDS - 1 : span->kind))
        return false;
    put_text(p, text, is_plain ? at : at + width / 2, 0.5, is_plain ? "left" : "center",
             colours[looks[span->kind].colour].text);
    return true;
}

static void label_cut(struct pen *p, const struct span *span, struct phrase *text)
{
    for (int length = (int) strnlen(span->text, sizeof text->text - sizeof "…"); length > 2;
         length--) {
        *text = phrase_format("%.*s…", length, span->text);
        if ((span->text[length] & 0xC0) != 0x80 && label_inside(p, span, text->text))
            return;
    }
}

/* Whether another kind of problem begins in the period. A label after it would pass for its own. */
static bool meets_other_problem(const struct pen *p, enum span_kind kind, double from, double to)
{
    EACH_SPAN (other, p->strip->spans) {
        const bool is_problem = other->kind >= SPAN_OVERLAP && other->kind <= SPAN_OUTAGE;
        if (is_problem && other->kind != kind && other->begin > from && other->begin <= to)
            return true;
    }
    return false;
}

/* Close spans look like one, so the longest of them gets a label with their sum. False: that
 * label has no room. */
static bool label_beside(struct pen *p, const struct span *span, struct phrase *text)
{
    const double near = LETTERS_CELL / p->across * (p->s->to - p->s->from);
    const struct span *longest = NULL;
    double begin = 0, end = -INFINITY, sum = 0;
    EACH_SPAN (other, p->strip->spans) {
        const bool is_apart = other->begin > end + (p->columns > 0 ? 2 : 1) * near;
        if (other->kind != span->kind || !strips_show(p->s, other) || (is_apart && other > span))
            continue;
        begin = is_apart ? other->begin : begin;
        sum = (is_apart ? 0 : sum) + other->end - other->begin;
        longest = is_apart || longest == NULL || is_longer(other, longest) ? other : longest;
        end = other->end;
    }
    const bool is_alone = begin == span->begin && end == span->end;
    *text = is_alone ? phrase_format("%s", span->brief)
                     : phrase_format("%s%s", phrase_seconds(sum).text,
                                     end - begin > near ? " total" : "");
    const double width = width_of(p, text->text), gap = (WIDTH_MIN + LABEL_GAP) / p->across;
    const bool is_partial_sum = p->strip->has_total && span->kind == SPAN_OUTAGE && !is_alone;
    if (longest != span || is_partial_sum)
        return true;
    const bool is_below = p->columns > 0;
    double at = is_below ? fmin(x_of(p->s, begin), 1 - width) : x_of(p->s, end) + gap;
    const double label_time = end + gap * (p->s->to - p->s->from);
    const bool is_cut_off = !is_below && meets_other_problem(p, span->kind, begin, label_time);
    if (is_cut_off || !claim(p, at, width, is_below ? SPAN_KINDS - 1 : SPAN_LEADER)) {
        at = x_of(p->s, begin) - gap - width;
        if (is_below || !claim(p, at, width, SPAN_LEADER))
            return false;
    }
    put_text(p, text->text, at, 0.5, "left",
             span->kind == SPAN_SPLIT ? colours[COLOUR_SPLIT_BRAIN].fill : "#000000");
    return true;
}

static void put_labels(struct pen *p)
{
    EACH_SPAN (span, p->strip->spans)
        if (strips_show(p->s, span) && span->kind < SPAN_STALE_WRITE)
            take(p, x_of(p->s, span->begin), x_of(p->s, span->end), (unsigned char) span->kind);
    const struct span *before = NULL;
    bool lacks_label = false; /* a shorter span's label would then pass for the worst */
    for (unsigned i = 0; i < LABELS_MAX; i++) {
        const struct span *next = NULL;
        EACH_SPAN (span, p->strip->spans) {
            const bool is_pending
                = span->text != NULL && (before == NULL || is_longer(before, span));
            if (is_pending && strips_show(p->s, span) && (next == NULL || is_longer(span, next)))
                next = span;
        }
        if (next == NULL)
            return;
        const bool is_inside = label_inside(p, next, next->text)
                               || (next->brief != NULL && label_inside(p, next, next->brief));
        const bool names_length
            = next->kind >= SPAN_OVERLAP || (next->kind == SPAN_STALE && next->term == 0);
        if (!is_inside && names_length && !lacks_label
            && !is_crowded(p->s, p->strip->spans, next->kind))
            lacks_label = !label_beside(p, next, &p->sums[i]);
        if (!is_inside && next->kind == SPAN_TEXT)
            label_cut(p, next, &p->sums[i]);
        before = next;
    }
}

void strips_explain(const struct strips *s)
{
    struct chart *chart = s->chart;
    for (enum span_kind kind = SPAN_STORM; kind < SPAN_KINDS; kind++) {
        char words[WORDING_TEXT_MAX];
        const char *legend
            = kind == SPAN_LEADER && s->has_leader_rows ? "usable leader" : looks[kind].legend;
        const struct phrase fill
            = span_is_hatched(kind) ? phrase_format("transparent pattern %d border", patterns[kind])
                                    : phrase_format("solid 1 noborder");
        const struct chart_entry entry
            = {chart_words(chart, "%s", wording_text(words, &chart->wording, legend)),
               .box = chart_words(chart, "fillcolor rgb '%s' fillstyle %s",
                                  colours[looks[kind].colour].fill, fill.text),
               .letter = looks[kind].glyph};
        for (unsigned i = 0; i < s->count; i++) {
            EACH_SPAN (span, s->all[i].spans)
                if (is_drawn(s, span, kind))
                    chart_entry(chart, entry);
            if (is_crowded(s, s->all[i].spans, kind))
                chart_note(chart, "Small marks are too short to draw to scale.");
        }
    }
}

/* ---- For gnuplot ----------------------------------------------------------------------------- */

static void write_curves(struct pen *p)
{
    const struct strip *t = p->strip;
    fprintf(p->out, "curves = %u\n$curves << END_OF_DATA\n", t->curve_count);
    for (unsigned c = 0; c < t->curve_count; c++) {
        const double *v = t->curves[c].values;
        for (unsigned i = 0, end = 0; i < STRIP_COLUMNS; i = end) {
            const double y = panel_y(p, y_of(t, v[i]));
            for (end++; end < STRIP_COLUMNS && v[end] == v[i];)
                end++;
            if (!isnan(y))
                fprintf(p->out, "%.5f %.5f\n%.5f %.5f\n", (i + 1.0) / STRIP_COLUMNS, y,
                        (double) end / STRIP_COLUMNS, y);
            else if (i == 0 || !isnan(v[i - 1]))
                fputs("0 NaN\n", p->out);
        }
        fputs("\n\n", p->out);
    }
    fputs("END_OF_DATA\n", p->out);
    for (unsigned c = 0; c < t->curve_count; c++) {
        const struct strip_curve *curve = &t->curves[c];
        const double x = (double) curve->named_at / STRIP_COLUMNS, width = width_of(p, curve->name);
        if (curve->named_at >= 0 && claim(p, x - width, width, SPAN_TEXT))
            put_text(p, curve->name, x,
                     y_of(t, curve->values[curve->named_at])
                         + (curve->lags ? 0.8 : -0.6) / t->height,
                     "right", colour_of_look(c));
    }
}

static void write_patterns(const struct strips *s, FILE *out)
{
    fputs("patterns = '", out);
    for (enum span_kind kind = SPAN_WARM_UP; span_is_hatched(kind); kind++) {
        bool is_used = false;
        for (unsigned i = 0; i < s->count; i++)
            EACH_SPAN (span, s->all[i].spans)
                is_used |= is_drawn(s, span, kind);
        if (is_used)
            fprintf(out, " %d", patterns[kind]);
    }
    fputs("'\n", out);
}

void strips_write(const struct chart *chart, const struct panel_box *box, FILE *out)
{
    const struct strips *s = chart->strips;
    const double across = fmax(box->width - box->left - box->right, 1);
    enum { SHADE, BOXES, LABELS };
    const struct chart_axis *x = &chart->panels->x;
    fprintf(out, "at(share) = %.12g + share * %.12g\n", x->from, x->to - x->from);
    write_patterns(s, out);
    fputs("curves = 0\n$boxes << END_OF_DATA\n0 1 0 1 0xFFFFFF\n", out);
    for (int pass = SHADE; pass <= LABELS; pass++) {
        double top = 0;
        for (unsigned i = 0; i < s->count; i++) {
            struct strip strip = s->all[i];
            struct pen p = {s, &strip, across, top, .out = out};
            top += strip.height;
            if (pass == BOXES) {
                for (int half = 0; strip.most > 0 && half <= 2; half++)
                    put_box(&p, (struct box){0, 1, half / 2.0, half / 2.0 + 0.07 / strip.height, 0},
                            COLOUR_FOLLOWER, NULL);
                put_spans(&p);
            } else if (pass == LABELS) {
                (strip.curve_count > 0 ? write_curves : put_labels)(&p);
            } else if (i == 0 || s->all[i - 1].shade.all != strip.shade.all) {
                for (unsigned k = i + 1; k < s->count && s->all[k].shade.all == strip.shade.all;
                     k++)
                    strip.height += s->all[k].height;
                put_boxes(&p, strip.shade, SPAN_FAULT, false, true);
                if (strip.shade.count <= LABELS_MAX)
                    put_boxes(&p, strip.shade, SPAN_FAULT, true, true);
            }
        }
        fputs(pass == BOXES ? "END_OF_DATA\n" : "", out);
    }
}

/* ---- In a terminal --------------------------------------------------------------------------- */

/* Returns whether the line had something to print. */
static bool print_cells(const struct pen *p, int line, const char *name, int margin, bool always)
{
    int end = p->columns;
    while (end > 0 && p->cells[line][end - 1] == NULL)
        end--;
    if (end == 0 && !always)
        return false;
    if (text_width(name) >= margin)
        fprintf(p->out, "%s\n%*s", name, margin, "");
    else
        fprintf(p->out, "%*s%s ", margin - 1 - text_width(name), "", name);
    for (int x = 0; x < end; x++) {
        const char *cell = p->cells[line][x] != NULL ? p->cells[line][x] : " ";
        fprintf(p->out, "%.*s", character_size(cell), cell);
    }
    return fputc('\n', p->out) != EOF;
}

static void print_strip(struct pen p, int margin)
{
    const struct strip *t = p.strip;
    const char *name = t->name != NULL ? t->name : "";
    p.lines = t->most > 0 ? LINES_OF_SCALE : 1;
    put_spans(&p);
    put_labels(&p);
    for (unsigned c = 0; c + 1 < t->curve_count; c++)
        for (int x = 0; x < p.columns; x++) {
            const double v = t->curves[c].values[cell_at((x + 1.0) / p.columns, STRIP_COLUMNS)];
            const char **cell = &p.cells[cell_at(y_of(t, v), p.lines)][x];
            if (!isnan(v))
                *cell = *cell != NULL ? "*" : &"12345678"[c];
        }
    for (int y = 0; t->most > 0 && y < p.lines; y++) {
        const struct phrase number = phrase_format("%.15g", y == 0 ? t->most : t->least);
        (void) print_cells(&p, y, y == 0 || y + 1 == p.lines ? number.text : "", margin, true);
    }
    if (t->most == 0 && print_cells(&p, 0, name, margin, false))
        name = "";
    (void) print_cells(&p, p.lines, name, margin, *name != '\0');
}

static void print_legend(const struct chart *chart, int width, FILE *out)
{
    int used = 0;
    for (unsigned i = 0; i < chart->legend_count; i++) {
        const struct chart_entry *e = &chart->legend[i];
        const int length = text_width(e->text) + 5;
        const bool breaks = used > 0 && used + length - 3 > width;
        fprintf(out, "%s%s %s", breaks ? "\n" : used > 0 ? "   " : "", e->letter, e->text);
        used = (breaks ? 0 : used) + length;
    }
    fputc('\n', out);
    for (unsigned i = 0; i < chart->caution_count; i++)
        fprintf(out, "%s\n", chart->cautions[i]);
}

void strips_print(const struct chart *chart, FILE *out)
{
    const struct strips *s = chart->strips;
    const struct chart_panel *panel = chart->panels;
    const int width = text_columns_up_to(CELLS_MAX);
    int margin = 1;
    for (unsigned i = 0; i < panel->y.mark_count; i++)
        if (text_width(panel->y.marks[i].text) < width / 4)
            margin = (int) fmax(margin, text_width(panel->y.marks[i].text) + 1);
    out = out == stdout ? text_out() : out;
    struct pen p
        = {s, .across = (width - margin) * LETTERS_CELL, .out = out, .columns = width - margin};
    const char *headings[] = {chart->title, chart->legend_heading, panel->y.label};
    for (unsigned i = 0; i < sizeof headings / sizeof *headings; i++)
        if (headings[i] != NULL && *headings[i] != '\0')
            fprintf(out, "%s\n", headings[i]);
    for (p.strip = s->all; p.strip < s->all + s->count; p.strip++)
        print_strip(p, margin);
    struct ticks ticks;
    ticks_choose(&ticks, &panel->x, p.across / 2, false);
    for (struct tick *t = ticks.all; t < ticks.all + ticks.count; t++) {
        t->label = phrase_format("%s %s", t->label.text, s->unit);
        const double last = 1 - (text_width(t->label.text) - 0.5) / p.columns;
        put_text(&p, t->label.text, fmin(ticks_place(&panel->x, t->at), last), 0, "", "");
    }
    (void) print_cells(&p, 0, "", margin, true);
    print_legend(chart, width, out);
}
