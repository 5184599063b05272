/* Lays a board out as rows: the headings of the blocks and the names at the left, and as many
 * panels beside them as fit. Further panels repeat the rows below. */
#include <math.h>
#include <string.h>

#include "analysis/plot/board/layout.h"
#include "analysis/rate/words.h"
#include "analysis/record/labels.h"

#define PANEL_GAP 1.5
#define WORD_GAP 0.5
#define AXIS_MIN 4.0
#define AXIS_USUAL 17.0
#define STEPS_MAX 5u
#define NAME_SHARE 0.3 /* of the sheet, for each of the two columns; longer names get more lines */
#define NAME_WIDTH 15.0
#define USUAL_WIDTH 44.0 /* the least one that a board chooses */
#define FEW_ROWS 6u      /* so many get more room */
#define PITCH_MIN 1.12   /* of rows; the letters of two rows then just do not touch */
#define CLOSE_AIR 0.3    /* between more than FEW_ROWS rows */
#define BLOCK_GAP 0.45   /* of the pitch of close rows */
#define NEAR_LIMIT 0.5   /* of a limit; close rows have no room for a gap in its line */
static constexpr double LIMIT_ROOM = 10; /* lengthens an axis of rates, for the name of its limit */

struct column { /* of a panel */
    const struct board_panel *panel;
    double left, width;
    double length; /* of its axis; the texts of the longest bars take the rest */
    struct ruler ruler;
};

struct table_part { /* the panels that stand side by side */
    const struct board *board;
    const struct sheet *sheet;
    struct sheet measure; /* the same one, but it only measures */
    struct column columns[BOARD_PANELS_MAX];
    unsigned count;
    double headings, names; /* their widths, each with the gap after it */
    double pitch;           /* of the rows */
    double block_gap;
};

/* ---- What a row shows ------------------------------------------------------------------------ */

struct bar {
    const struct board_cell *cell;
    double end;           /* with the time of split brain */
    double reach;         /* where the texts begin */
    struct phrase hazard; /* in red, after the value */
    bool has_mark;        /* a rate that the tables give only as a bound has none */
};

/* In a block with more than two such red bars, the first one has the name for all. */
static bool shares_name(const struct board *b, unsigned at)
{
    unsigned earlier = 0, all = 0;
    for (unsigned other = at % b->facet_count; other < board_cell_count(b); other += b->facet_count)
        if (b->hazards[other].time > 0 && !b->hazards[other].is_worse) {
            earlier += other < at;
            all++;
        }
    return earlier > 0 && all > 2;
}

/* Only the first panel shows what is unsafe. */
static struct bar bar_of(const struct board *b, const struct board_panel *p, unsigned at)
{
    const struct board_hazard *hazard = &b->hazards[at];
    struct bar bar = {&p->cells[at], .end = p->cells[at].value};
    if (p->adds_split_brain && hazard->time > 0 && cell_has_value(bar.cell)) {
        bar.end += hazard->time;
        if (hazard->is_worse) /* one column has no room for both names; the heading has the first */
            bar.hazard = phrase_format("+ %s + %s", hazard->text, hazard->name);
        else if (shares_name(b, at))
            bar.hazard = phrase_format("+ %s", hazard->text);
        else
            bar.hazard = phrase_format("+ %s %s", hazard->text, hazard->name);
    } else if (p == b->panels && hazard->name != NULL) {
        bar.hazard = phrase_format("+ %s", hazard->name);
    }
    const bool lacks_point = p->kind == PANEL_RATE && bar.end < rate_display_floor(bar.cell->limit);
    bar.has_mark = cell_has_value(bar.cell) && !lacks_point;
    bar.reach = lacks_point ? 0 : fmax(bar.end, bar.cell->high);
    if (bar.reach > NEAR_LIMIT * bar.cell->limit && board_cell_count(b) > FEW_ROWS)
        bar.reach = fmax(bar.reach, bar.cell->limit);
    return bar;
}

static unsigned type_of(const struct board_cell *cell)
{
    return cell->fails || cell->state == CELL_NO_LEADER ? TYPE_BOLD : TYPE_LEFT;
}

static double texts_width(const struct sheet *s, const struct bar *bar)
{
    const double hazard = pen_width(s, bar->hazard.text, TYPE_LEFT);
    return WORD_GAP + pen_width(s, bar->cell->text, type_of(bar->cell))
           + (hazard > 0 ? WORD_GAP + hazard : 0);
}

/* ---- Widths ---------------------------------------------------------------------------------- */

/* `text` can be NULL. */
static double widest_word(const struct sheet *s, const char *text)
{
    double widest = 0;
    for (const char *word = text; word != NULL && *word != '\0'; word += strspn(word, " ")) {
        const int length = (int) strcspn(word, " ");
        widest = fmax(widest, pen_width(s, phrase_format("%.*s", length, word).text, TYPE_BOLD));
        word += length;
    }
    return widest;
}

static struct table_part part_of(const struct board *b, const struct sheet *s)
{
    struct table_part t = {b, s, .measure = *s};
    const double most = fmin(NAME_SHARE * s->width, NAME_WIDTH);
    t.measure.out = NULL;
    for (unsigned i = 0; i < b->series_count; i++)
        t.names = fmax(t.names, pen_width(s, b->series[i].full_name, TYPE_BOLD));
    for (unsigned i = 0; i < b->facet_count; i++) {
        const char *heading = b->facets[i].heading;
        const double room = b->series_count > 1 ? 0.7 * most : most;
        t.headings = fmax(t.headings, letters_wrap(heading, room, LINES_MAX, s->cells).width);
    }
    t.names = fmax(t.names, widest_word(s, b->series_heading) - t.headings);
    t.names = fmin(t.names, most) + (s->cells ? 2 * LETTERS_CELL : WORD_GAP);
    t.headings += t.headings > 0 ? 1 : 0;
    return t;
}

static double least_width(const struct table_part *t, const struct board_panel *p)
{
    double texts = 0;
    for (unsigned at = 0; at < board_cell_count(t->board); at++) {
        const struct bar bar = bar_of(t->board, p, at);
        texts = fmax(texts, texts_width(t->sheet, &bar));
    }
    return AXIS_MIN + texts;
}

double rows_least_width(const struct board *b, const struct sheet *s)
{
    const struct table_part t = part_of(b, s);
    double widest = 0;
    for (unsigned i = 0; i < b->panel_count; i++)
        widest = fmax(widest, least_width(&t, &b->panels[i]));
    return 2 * SHEET_EDGE + t.headings + t.names + widest;
}

double rows_usual_width(const struct board *b)
{
    const struct sheet s = {.width = NAME_WIDTH / NAME_SHARE};
    const struct table_part t = part_of(b, &s);
    double width = 2 * SHEET_EDGE + t.headings + t.names + AXIS_USUAL - AXIS_MIN;
    for (unsigned i = 0; i < b->panel_count; i++)
        width += least_width(&t, &b->panels[i]) + (i > 0 ? PANEL_GAP + AXIS_MIN : 0);
    return fmax(width, USUAL_WIDTH);
}

static double place_of(const struct column *c, double value)
{
    return ruler_place(&c->ruler, ruler_clip(&c->ruler, value));
}

static bool ticks_have_room(const struct sheet *s, const struct column *c)
{
    for (const struct tick *t = c->ruler.ticks + 1; t < c->ruler.ticks + c->ruler.count; t++) {
        const double texts = pen_width(s, t->label.text, 0) + pen_width(s, t[-1].label.text, 0);
        if ((place_of(c, t->at) - place_of(c, t[-1].at)) * c->length < texts / 2 + 0.8)
            return false;
    }
    return true;
}

/* The names of rates are too long for a short axis, and each row has its own. So only the limit
 * gets one. */
static void name_only_limit(const struct board *b, struct column *c)
{
    c->ruler.count = 0;
    for (unsigned at = 0; at < board_cell_count(b) && c->ruler.count == 0; at++) {
        const struct rate_limit limit
            = {.per_day = c->panel->cells[at].limit, .period_days = c->panel->period_days};
        if (ruler_holds(&c->ruler, limit.per_day))
            c->ruler.ticks[c->ruler.count++] = (struct tick){
                limit.per_day, phrase_format("limit: %s", rate_limit_cell(limit).text)};
    }
}

/* The longest axis that leaves room for all texts, with as many ticks as fit. */
static void choose_axis(const struct table_part *t, struct column *c)
{
    const struct extent extent = ruler_extent(t->board, c->panel, 0, t->board->facet_count);
    unsigned steps = STEPS_MAX;
    do {
        c->ruler = ruler_make(c->panel, &extent, steps--);
        if (c->panel->kind == PANEL_RATE && c->panel->range.to == 0)
            c->ruler.from /= LIMIT_ROOM;
        c->length = c->width - 2; /* the last number overhangs */
        for (unsigned at = 0; at < board_cell_count(t->board); at++) {
            const struct bar bar = bar_of(t->board, c->panel, at);
            if (cell_has_value(bar.cell) && place_of(c, bar.reach) > 0)
                c->length = fmin(c->length,
                                 (c->width - texts_width(t->sheet, &bar)) / place_of(c, bar.reach));
        }
    } while (steps >= 2 && !ticks_have_room(t->sheet, c));
    if (c->panel->kind == PANEL_RATE) {
        name_only_limit(t->board, c);
    } else if (!ticks_have_room(t->sheet, c)) {
        c->ruler.ticks[1] = c->ruler.ticks[c->ruler.count - 1];
        c->ruler.count = 2;
    }
}

/* Takes the panels from panel `next` on that fit, and returns the first panel that remains. The
 * first one gets twice the spare room of each other one. */
static unsigned fill_part(struct table_part *t, unsigned next)
{
    double left = SHEET_EDGE + t->headings + t->names;
    double spare = t->sheet->width - SHEET_EDGE - left + PANEL_GAP;
    for (t->count = 0; next < t->board->panel_count; next++) {
        const struct board_panel *p = &t->board->panels[next];
        const struct column c = {p, .width = least_width(t, p)};
        if (t->count > 0 && c.width + PANEL_GAP > spare)
            break;
        t->columns[t->count++] = c;
        spare -= c.width + PANEL_GAP;
    }
    for (struct column *c = t->columns; c < t->columns + t->count; c++) {
        c->width += fmax(spare, 0) * (c == t->columns ? 2 : 1) / (t->count + 1);
        c->left = left;
        left += c->width + PANEL_GAP;
        choose_axis(t, c);
    }
    return next;
}

/* ---- Heights --------------------------------------------------------------------------------- */

struct row { /* all zero: before the first one */
    unsigned facet, series, number;
    unsigned at; /* see board_index() */
    bool begins_block;
    double block_top, top, bottom; /* from the top of the first block */
};

static double write_block_heading(const struct table_part *t, const struct sheet *s, unsigned facet,
                                  double top)
{
    return pen_paragraph(s, SHEET_EDGE, top, t->headings - 0.9, t->board->facets[facet].heading,
                         COLOUR_INK, TYPE_LEFT);
}

static double write_name(const struct table_part *t, const struct sheet *s, const struct row *row,
                         double top)
{
    return pen_paragraph(s, SHEET_EDGE + t->headings, top, t->names - WORD_GAP,
                         t->board->series[row->series].full_name, COLOUR_INK,
                         row->at == t->board->choice ? TYPE_BOLD : TYPE_LEFT);
}

/* A heading can have more lines than its block has rows. */
static double block_bottom(const struct table_part *t, const struct row *row)
{
    return fmax(row->bottom, row->block_top + write_block_heading(t, &t->measure, row->facet, 0));
}

/* Moves on to the next row. False: there is none. */
static bool next_row(const struct table_part *t, struct row *row)
{
    const struct board *b = t->board;
    const unsigned first = row->number == 0 ? 0 : row->facet * b->series_count + row->series + 1;
    for (unsigned i = first; i < b->facet_count * b->series_count; i++) {
        struct row next = {i / b->series_count, i % b->series_count, row->number + 1,
                           .block_top = row->block_top, .top = row->bottom};
        if (!board_shows(b, b->panels, next.facet, next.series))
            continue;
        next.at = board_index(b, next.facet, next.series, 0);
        next.begins_block = row->number == 0 || next.facet != row->facet;
        if (next.begins_block && row->number > 0)
            next.block_top = next.top = block_bottom(t, row) + t->block_gap;
        const double name = write_name(t, &t->measure, &next, 0);
        next.bottom
            = next.top + fmax(t->pitch, name > SHEET_LINE ? name + pen_space(t->sheet, 0.5) : 0);
        *row = next;
        return true;
    }
    return false;
}

/* A terminal has no line between two lines. */
static double middle_of(const struct table_part *t, const struct row *row)
{
    return t->sheet->cells ? row->top + SHEET_LINE / 2 : (row->top + row->bottom) / 2;
}

/* ---- Drawing --------------------------------------------------------------------------------- */

static void write_names(const struct table_part *t, double top)
{
    const struct sheet *s = t->sheet;
    for (struct row row = {0}; next_row(t, &row);) {
        const double rule = top + row.top - t->block_gap / 2;
        if (row.begins_block)
            (void) write_block_heading(t, s, row.facet,
                                       top + row.top + (t->pitch - SHEET_LINE) / 2);
        if (row.begins_block && row.number > 1)
            pen_rule(s, (struct area){SHEET_EDGE, rule, s->width - SHEET_EDGE, rule}, COLOUR_GRID);
        const double height = write_name(t, &t->measure, &row, 0);
        (void) write_name(t, s, &row, top + (row.top + row.bottom - height) / 2);
    }
}

/* In a terminal, gnuplot would round data to other lines than texts, so a bar is a text. */
static void write_letters(const struct table_part *t, const struct column *c, struct bar bar,
                          double y)
{
    const double cells = c->length / LETTERS_CELL;
    const bool has_bar = cell_has_value(bar.cell) && bar.end > 0;
    const unsigned length = has_bar ? (unsigned) lround(cells * place_of(c, bar.end)) : 0;
    struct arena arena = {0};
    char *letters = arena_array(&arena, length + 1, 1);
    for (unsigned i = 0; i < length; i++)
        letters[i] = i + 0.5 <= cells * place_of(c, bar.cell->value) ? '=' : '#';
    pen_text(t->sheet, c->left, y,
             arena_format(&arena, "%s%s%s %s", letters, length > 0 ? " " : "", bar.cell->text,
                          bar.hazard.text),
             COLOUR_INK, TYPE_LEFT);
    arena_free(&arena);
}

/* Its line leaves a gap for the texts. */
static void write_limit(const struct table_part *t, const struct column *c, const struct row *row,
                        const struct bar *bar)
{
    const double limit = bar->cell->limit, y = middle_of(t, row);
    const double distance = (place_of(c, limit) - place_of(c, bar->reach)) * c->length;
    const bool crosses = distance > 0 && distance < texts_width(t->sheet, bar);
    const double parts[2][2] = {{row->top, crosses ? y - SHEET_LINE / 2 : row->bottom},
                                {y + SHEET_LINE / 2, row->bottom}};
    for (unsigned i = 0; i < (crosses ? 2u : 1u); i++) {
        pen_only_if(t->sheet, phrase_format("has_x(%.9g)", limit));
        fprintf(t->sheet->out, "set arrow from %.9g, %.2f to %.9g, %.2f nohead back %s\n", limit,
                parts[i][0], limit, parts[i][1], bar->cell->limit_style);
    }
}

/* The texts of a row, and its marks that are no data. */
static void write_texts(const struct table_part *t, const struct column *c, const struct row *row)
{
    const struct sheet *s = t->sheet;
    const struct bar bar = bar_of(t->board, c->panel, row->at);
    const struct board_cell *cell = bar.cell;
    const double x = cell_has_value(cell) ? bar.reach : 0;
    const double y = middle_of(t, row);
    const double offsets[] = {WORD_GAP, 2 * WORD_GAP + pen_width(s, cell->text, type_of(cell))};
    struct phrase places[2];
    for (unsigned i = 0; i < 2; i++)
        places[i] = phrase_format("clip_x(%.9g), %.2f offset screen %.4f, 0", x, y,
                                  offsets[i] / s->width);
    pen_text_at(s, places[0], cell->text, cell->state == CELL_EMPTY ? COLOUR_QUIET : COLOUR_INK,
                type_of(cell));
    pen_text_at(s, places[1], bar.hazard.text, colours[COLOUR_SPLIT_BRAIN].fill, TYPE_LEFT);
    if (cell_has_value(cell) && ruler_holds(&c->ruler, cell->limit))
        write_limit(t, c, row, &bar);
    for (size_t i = 0; i < c->panel->overlay_count; i++) {
        const struct board_point *p = &c->panel->overlay[i];
        if (p->y != row->number || !ruler_holds(&c->ruler, p->x))
            continue;
        pen_only_if(s, phrase_format("has_x(%.9g)", p->x));
        fprintf(s->out, "set label \"\" at %.9g, %.2f point %s front\n", p->x, y, p->style);
    }
}

/* Returns whether any row has a value. */
static bool write_data(const struct table_part *t, const struct column *c)
{
    FILE *out = t->sheet->out;
    const bool is_rate = c->panel->kind == PANEL_RATE;
    bool has_values = false;
    fprintf(out, "# %s: value, low, high, with split brain, place, colour\n$rows << END_OF_DATA\n",
            c->panel->name);
    for (struct row row = {0}; next_row(t, &row);) {
        const struct bar bar = bar_of(t->board, c->panel, row.at);
        const char *own = board_colour(t->board, row.facet, row.series);
        if (!bar.has_mark)
            continue;
        has_values = true;
        fprintf(out, "%.9g %.9g %.9g %.9g %.2f 0x%s\n", bar.cell->value,
                is_rate ? fmax(bar.cell->low, c->ruler.from) : bar.cell->low, bar.cell->high,
                bar.end, middle_of(t, &row), (c->panel->fill != NULL ? c->panel->fill : own) + 1);
    }
    fputs("END_OF_DATA\n", out);
    return has_values;
}

/* With a changed range, any bar can reach the end of the axis, and its texts need room there. */
static void begin_panel(const struct table_part *t, const struct column *c, double top,
                        double height)
{
    const struct sheet *s = t->sheet;
    const double shortest = c->width - (least_width(t, c->panel) - AXIS_MIN);
    pen_begin_panel(s, (struct area){c->left, top, c->left + c->length, top + height}, &c->ruler,
                    &(struct ruler){.from = height});
    fprintf(s->out, "if (x_changed) set rmargin at screen %.4f\n",
            (c->left + fmin(shortest, c->length)) / s->width);
}

/* An axis that does not begin at 0 has points instead of bars. */
static void write_panel(const struct table_part *t, const struct column *c, double top,
                        double height)
{
    const struct sheet *s = t->sheet;
    const double half = fmin(0.36 * t->pitch, 0.95);
    if (!s->cells)
        begin_panel(t, c, top, height);
    for (struct row row = {0}; next_row(t, &row);)
        if (s->cells)
            write_letters(t, c, bar_of(t->board, c->panel, row.at), top + middle_of(t, &row));
        else
            write_texts(t, c, &row);
    if (s->cells)
        return;
    const bool has_values = write_data(t, c);
    const bool is_rate = c->panel->kind == PANEL_RATE;
    pen_ticks(s, 'x', c->ruler.ticks, has_values || is_rate ? c->ruler.count : 0, true);
    if (!is_rate)
        pen_free_ticks(s, 'x', has_values ? c->ruler.count : 0, c->ruler.is_logarithmic,
                       pen_format(c->panel));
    fputs("unset grid\n", s->out);
    pen_begin_plot(s);
    if (has_values && c->ruler.from == 0)
        fprintf(s->out,
                ", \\\n    $rows using 1:5:(0):1:($5 - %.2f):($5 + %.2f):6 with boxxyerror "
                "fillstyle solid noborder fillcolor rgb variable, \\\n"
                "    $rows using 1:5:1:4:($5 - %.2f):($5 + %.2f) with boxxyerror "
                "fillstyle solid noborder fillcolor rgb split_colour",
                half, half, half, half);
    else if (has_values)
        fputs(", \\\n    $rows using 1:5:6 with points pointtype 7 pointsize dot linecolor rgb "
              "variable",
              s->out);
    if (has_values)
        fputs(
            ", \\\n    $rows using 2:5:($3 - $2):(0) with vectors nohead linetype 1 linewidth 1.2 "
            "linecolor rgb black",
            s->out);
    pen_end_plot(s);
}

/* The heading names both parts of a bar, in the order of their numbers. */
static double write_heading(const struct table_part *t, const struct column *c, double top)
{
    struct board_panel p = *c->panel;
    const struct phrase both = phrase_format("%s + " LABEL_SPLIT_BRAIN, p.title);
    for (unsigned at = 0; at < board_cell_count(t->board); at++)
        if (bar_of(t->board, c->panel, at).end > p.cells[at].value)
            p.title = both.text;
    return pen_heading(t->sheet, c->left, top, c->width, &p);
}

static double write_part(const struct table_part *t, double top)
{
    const struct sheet *s = t->sheet;
    double headings = 0, label = 0;
    struct row last = {0};
    while (next_row(t, &last))
        continue;
    for (const struct column *c = t->columns; c < t->columns + t->count; c++)
        headings = fmax(headings, write_heading(t, c, top));
    headings = fmax(headings, pen_paragraph(s, SHEET_EDGE, top, t->headings + t->names - WORD_GAP,
                                            t->board->series_heading, COLOUR_QUIET, TYPE_LEFT));
    top += headings + pen_space(s, 0.4);
    const double height = block_bottom(t, &last) + pen_space(s, 0.3);
    const double bottom = top + height + (s->cells ? 0 : 1.8);
    if (s->out != NULL)
        write_names(t, top);
    for (const struct column *c = t->columns; c < t->columns + t->count; c++) {
        if (s->out != NULL)
            write_panel(t, c, top, height);
        if (c->panel->kind == PANEL_METRIC)
            label = fmax(label, pen_paragraph(s, c->left + c->width / 2, bottom, c->width,
                                              t->board->x.label, COLOUR_INK, TYPE_CENTRE));
    }
    return bottom + label;
}

double rows_write(const struct board *b, const struct sheet *s, double top, double stretch)
{
    struct table_part t = part_of(b, s);
    const double usual = SHEET_LINE + (board_cell_count(b) <= FEW_ROWS ? 1.7 : CLOSE_AIR);
    t.pitch = s->cells ? SHEET_LINE : PITCH_MIN + stretch * (usual - PITCH_MIN);
    t.block_gap = s->cells ? SHEET_LINE : BLOCK_GAP * fmin(t.pitch, SHEET_LINE + CLOSE_AIR);
    for (unsigned next = 0; next < b->panel_count;) {
        top += next > 0 ? pen_space(s, 1) : 0;
        next = fill_part(&t, next);
        top = write_part(&t, top);
    }
    return top;
}
