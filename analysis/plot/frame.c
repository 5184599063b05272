#include "analysis/plot/frame.h"

#include <math.h>
#include <string.h>

#include "analysis/base/join.h"
#include "analysis/plot/colours.h"
#include "sim/assert.h"

#define PANEL_WIDTH 22.0 /* panels stand side by side if each gets so much */
#define COLUMNS_MAX 8u   /* of the legend */
#define TITLE_SIZE 1.15
#define NARROW_TITLE_SIZE 1.05
#define LEGEND_SHARE 0.2 /* of the height, if the chart limits it */
#define COLUMN_GAP 1.2
#define EVEN_SHARE 0.8

/* ---- The legend ------------------------------------------------------------------------------ */

static double sample_width(const struct chart *chart)
{
    for (unsigned i = 0; i < chart->legend_count; i++)
        if (chart->legend[i].line != NULL)
            return 3;
    return 1.6;
}

static struct lines entry_text(const struct sheet *s, const struct chart *chart, unsigned i)
{
    const double room = s->width - 2 * SHEET_EDGE - sample_width(chart);
    return letters_wrap(chart->legend[i].text, room, 6, s->cells);
}

/* `y` is the middle of the entry's first line. */
static void write_sample(const struct sheet *s, const struct chart_entry *entry, double x, double y,
                         double width)
{
    if (entry->line != NULL && !s->cells) {
        fprintf(s->out, "set arrow from %s to %s nohead %s\n", sheet_place(s, x, y).text,
                sheet_place(s, x + width, y).text, entry->line);
        /* In an SVG, gnuplot joins successive lines of one colour, and loses their dashes. */
        fputs("set arrow from screen 0, 0 to screen 0.001, 0 nohead linecolor 'white'\n", s->out);
    }
    if (entry->point != NULL && entry->letter != NULL && s->cells)
        sheet_put_text(s, entry->letter, (struct type){0}, x + width / 2, y, "center");
    else if (entry->point != NULL)
        fprintf(s->out, "set label \"\" at %s point %s front\n",
                sheet_place(s, x + width / 2, y).text, entry->point);
    if (entry->box != NULL)
        fprintf(s->out, "set object rectangle from %s to %s noclip %s\n",
                sheet_place(s, x, y - 0.4).text, sheet_place(s, x + width, y + 0.4).text,
                entry->box);
}

/* Writes columns of `rows` entries each. Returns the height, and sets *width. */
static double write_columns(const struct sheet *s, const struct chart *chart, unsigned rows,
                            double left, double top, double *width)
{
    const double sample = sample_width(chart);
    double x = left, y = 0, widest = 0, height = 0;
    for (unsigned i = 0; i < chart->legend_count; i++) {
        if (i > 0 && i % rows == 0) {
            x += sample + widest + COLUMN_GAP;
            y = widest = 0;
        }
        const struct lines text = entry_text(s, chart, i);
        if (s->out != NULL)
            write_sample(s, &chart->legend[i], x, top + y + SHEET_LINE / 2, sample - 0.5);
        y += sheet_put_lines(s, &text, x + sample, top + y, "left");
        widest = fmax(widest, text.width);
        height = fmax(height, y);
    }
    *width = x + sample + widest - left;
    return height;
}

/* The fewest rows with which the legend fits into `room`. Sets its width. */
static unsigned count_rows(const struct sheet *s, const struct chart *chart, double room,
                           double *width)
{
    struct sheet measure = *s;
    measure.out = NULL;
    const unsigned count = chart->legend_count;
    unsigned rows = (count + COLUMNS_MAX - 1) / COLUMNS_MAX;
    for (;; rows++) {
        (void) write_columns(&measure, chart, rows, 0, 0, width);
        if (*width <= room || rows >= count)
            return rows;
    }
}

/* The heading stands at the left of the entries, or else above them. Returns the height. */
static double write_legend(const struct sheet *s, const struct chart *chart, double top)
{
    const double room = s->width - 2 * SHEET_EDGE;
    const char *heading = chart->legend_heading != NULL ? chart->legend_heading : "";
    const struct type quiet = {.colour = COLOUR_QUIET};
    double height = sheet_put_paragraph(s, heading, quiet, SHEET_EDGE, top, room);
    if (chart->legend_count == 0)
        return height;
    double width = 0, indent = 0;
    const unsigned rows = count_rows(s, chart, room, &width);
    const double beside = sheet_text_width(s, heading, quiet) + COLUMN_GAP;
    if (*heading != '\0' && beside + width <= room) {
        indent = beside;
        height = 0;
    }
    return height + write_columns(s, chart, rows, SHEET_EDGE + indent, top + height, &width)
           + sheet_gap(s);
}

/* ---- The heading and the footer -------------------------------------------------------------- */

/* In less room if that needs no further line, so that the last line has more than a word. */
static double write_evenly(const struct sheet *s, const char *text, struct type type, double top)
{
    const struct sheet measure = {.cells = s->cells};
    const double room = s->width - 2 * SHEET_EDGE, less = EVEN_SHARE * room;
    const double height = sheet_put_paragraph(&measure, text, type, 0, 0, less);
    const bool fits = height < LINES_MAX * SHEET_LINE /* else it may be cut */
                      && height <= sheet_put_paragraph(&measure, text, type, 0, 0, room);
    return sheet_put_paragraph(s, text, type, SHEET_EDGE, top, fits && !s->cells ? less : room);
}

/* NULL: the chart has none. */
static const char *choose_setup(const struct sheet *s, const struct chart *chart)
{
    const char *setup = NULL;
    for (unsigned i = 0; i < CHART_SETUPS; i++) {
        if (setup != NULL
            && sheet_text_width(s, setup, (struct type){0}) <= s->width - 2 * SHEET_EDGE)
            break;
        setup = chart->setups[i] != NULL ? chart->setups[i] : setup;
    }
    return setup;
}

/* A title that needs several lines breaks at its first newline. Returns the height. */
static double write_title(const struct sheet *s, const char *title, double top)
{
    const struct type type = {s->is_narrow ? NARROW_TITLE_SIZE : TITLE_SIZE, .is_bold = true};
    const size_t first = strcspn(title, "\n");
    struct arena arena = {};
    char *text = join_lines(&arena, title);
    const char *rest = "";
    if (title[first] != '\0' && sheet_text_width(s, text, type) > s->width - 2 * SHEET_EDGE) {
        text[first] = '\0';
        rest = text + first + 1;
    }
    double height = write_evenly(s, text, type, top);
    height += write_evenly(s, rest, type, top + height);
    arena_free(&arena);
    return height;
}

/* The two texts share a line if they fit. Each can be NULL. Returns the height. */
static double write_setup(const struct sheet *s, const char *scenario, const char *setup,
                          double top)
{
    const struct type quiet = {.colour = COLOUR_QUIET};
    struct arena arena = {};
    if (scenario != NULL && setup != NULL) {
        const char *both = arena_format(&arena, "%s · %s", scenario, setup);
        if (sheet_text_width(s, both, quiet) <= s->width - 2 * SHEET_EDGE) {
            scenario = both;
            setup = NULL;
        }
    }
    double height = write_evenly(s, scenario, quiet, top);
    height += write_evenly(s, setup, quiet, top + height);
    arena_free(&arena);
    return height;
}

/* Returns the place at which the data can begin. */
static double write_heading(const struct sheet *s, const struct chart *chart)
{
    const bool has_title = chart->title != NULL && *chart->title != '\0';
    const double top = 1.5 * sheet_gap(s);
    double y = top + write_title(s, has_title ? chart->title : "", top);
    y += has_title ? sheet_gap(s) / 2 : 0;
    y += write_setup(s, has_title ? chart->scenario : NULL, choose_setup(s, chart), y);
    return y > top ? y + 2.5 * sheet_gap(s) : sheet_gap(s) / 2;
}

/* Returns the height of the cautions, with the picture's lower margin. */
static double write_footer(const struct sheet *s, const struct chart *chart, double top)
{
    struct arena arena = {0};
    const char *text = "";
    for (unsigned i = 0; i < chart->caution_count; i++)
        text = arena_format(&arena, "%s%s%s.", text, i > 0 ? " " : "", chart->cautions[i]);
    const double height = sheet_put_paragraph(s, text, (struct type){.colour = COLOUR_QUIET},
                                              SHEET_EDGE, top, s->width - 2 * SHEET_EDGE);
    arena_free(&arena);
    return height + sheet_gap(s);
}

/* ---- The whole ------------------------------------------------------------------------------- */

/* Returns the height of the legend and the footer. */
static double write_below(const struct sheet *s, const struct chart *chart, double top)
{
    const double height = sheet_gap(s) + write_legend(s, chart, top + sheet_gap(s));
    return height + write_footer(s, chart, top + height);
}

static unsigned count_columns(const struct frame *f)
{
    const double count = f->chart->panel_count;
    const double lines = ceil(count / fmax(floor(f->sheet.width / PANEL_WIDTH), 1));
    return f->chart->panel_metric == NULL ? 1 : (unsigned) ceil(count / lines);
}

/* Sets the margins, and returns what they leave for each panel between its axes. Panels above each
 * other have the same margins at the sides, and those side by side have the same at the top. */
static double align_panels(struct frame *f, unsigned columns)
{
    const unsigned count = f->chart->panel_count;
    double room = f->sheet.width;
    for (unsigned i = 0; i < count; i++) {
        f->boxes[i].left = panel_left(&f->sheet, &f->chart->panels[i], &f->boxes[i]);
        panel_margins(&f->sheet, &f->chart->panels[i], &f->boxes[i]);
    }
    for (struct panel_box *a = f->boxes; a < f->boxes + count; a++) {
        for (const struct panel_box *b = f->boxes; b < f->boxes + count; b++) {
            a->left = fmax(a->left, a->column == b->column ? b->left : 0);
            a->right = fmax(a->right, a->column == b->column ? b->right : 0);
            a->top = fmax(a->top, a - a->column == b - b->column ? b->top : 0);
        }
        room -= a < f->boxes + columns ? a->left + a->right : 0;
    }
    for (struct panel_box *a = f->boxes; a < f->boxes + count; a++)
        a->width = a->left + room / columns + a->right;
    return room / columns;
}

/* Places the panels, whose `inner` is set. Returns the height of the whole picture. */
static double place_panels(struct frame *f, unsigned columns)
{
    const struct chart *chart = f->chart;
    double bottom = write_heading(&f->sheet, chart);
    (void) align_panels(f, columns); /* the margins depend on the widths that this finds */
    const double across = align_panels(f, columns);
    f->lacks_width = 0;
    for (unsigned i = 0; i < chart->panel_count; i++) {
        struct panel_box *box = &f->boxes[i];
        box->x = box->column == 0 ? 0 : box[-1].x + box[-1].width;
        box->y = box->column == 0 ? bottom + (i > 0) * 2 * sheet_gap(&f->sheet) : box[-1].y;
        bottom = fmax(bottom, box->y + box->top + box->inner + box->bottom);
        f->lacks_width = fmax(f->lacks_width,
                              columns * (panel_least_width(&f->sheet, &chart->panels[i]) - across));
    }
    f->legend_top = bottom;
    return bottom + write_below(&f->sheet, chart, bottom);
}

struct frame frame_make(const struct chart *chart, struct sheet sheet)
{
    sim_assert(chart->panel_count > 0);
    struct frame f = {.chart = chart, .sheet = sheet};
    f.sheet.out = NULL;
    const unsigned columns = count_columns(&f);
    unsigned rows = 0;
    double least = 0, inner = 0;
    for (unsigned i = 0; i < chart->panel_count; i++) {
        const unsigned column = i % columns;
        f.boxes[i] = (struct panel_box){
            .width = sheet.width / columns, .name_room = sheet.width / columns, .column = column};
        rows += column == 0;
        least = fmax(least, panel_least_height(&sheet, &chart->panels[i], f.boxes[i].name_room));
        inner = fmax(inner, fmax(least, chart->panels[i].height));
    }
    if (sheet.cells && chart->panels->board == NULL)
        inner = ceil(1.5 * inner / SHEET_LINE) * SHEET_LINE;
    /* The margins depend a little on the height, so a given height needs a few rounds. */
    double height = 0;
    for (unsigned round = 0; round < (sheet.height > 0 ? 4 : 1); round++) {
        if (round > 0)
            inner = fmax(inner + (sheet.height - height) / rows, least);
        for (unsigned i = 0; i < chart->panel_count; i++)
            f.boxes[i].inner = inner;
        height = place_panels(&f, columns);
    }
    if (chart->limits_legend && sheet.height == 0 && !sheet.cells) {
        const double lacking = write_legend(&f.sheet, chart, 0) / LEGEND_SHARE - height;
        f.boxes[0].inner += fmin(fmax(lacking, 0), 1.5 * inner); /* it must still fit on a page */
        height = place_panels(&f, columns);
    }
    f.sheet.height = sheet.height > 0 ? sheet.height : height;
    f.lacks_height = height - f.sheet.height < 0.01 ? 0 : height - f.sheet.height;
    return f;
}

void frame_write(const struct frame *frame)
{
    for (unsigned look = 0; look < CHART_LOOKS; look++)
        if (frame->chart->shades[look] != NULL)
            fprintf(frame->sheet.out, "set linetype %u linecolor rgb '%s'\n", look + 1,
                    frame->chart->shades[look]);
    for (unsigned look = 0; look < CHART_LOOKS; look++)
        if (frame->chart->is_dotted[look])
            fprintf(frame->sheet.out, "set linetype %u dashtype " DASHES_UNSAFE "\n", look + 1);
    (void) write_heading(&frame->sheet, frame->chart);
    (void) write_below(&frame->sheet, frame->chart, frame->legend_top);
}
