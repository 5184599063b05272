#include "analysis/plot/canvas.h"

#include <limits.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/text.h"
#include "analysis/plot/board/board.h"

#define POINTS_PER_CM (72 / 2.54)
#define PAPER_FONT 7.0 /* pt; DejaVu Sans is then as large as 8 pt of Times */
#define COLUMN (8.5 * POINTS_PER_CM / PAPER_FONT) /* in em */
#define NARROW_POINTS (8.51 * POINTS_PER_CM)      /* less has the narrow layout */
#define NARROW_PIXELS 600
#define PIPE_COLUMNS 100 /* if the output has no width */
#define TERMINAL_COLUMNS_MAX 240
#define USUAL_EMS 55 /* the width of a large picture whose size is given in pixels */
#define PLAIN_EMS 44 /* that of a single panel without a given size */
#define FEW_EMS 40   /* a phone of 390 pixels then shows letters of nearly 10 pixels */
#define SHRINK_STEP 0.97
#define SHRINK_STEPS_MAX 150u
#define SQUARE_STEPS_MAX 3u /* only to make a figure square; its letters keep 6.4 pt */
static constexpr double SVG_DOT = 0.842; /* only this terminal scales its points with the font */

static const struct {
    double per_point; /* of the medium's unit */
    double font;      /* in the usual size */
    const char *bold;
} media[] = {
    /* gnuplot ends the name of a label's font at a comma, so XML's escape must stand for it. */
    [MEDIUM_SVG] = {96.0 / 72, 16, "DejaVu Sans&#44;sans-serif Bold"},
    [MEDIUM_PNG] = {300.0 / 72, PAPER_FONT * 300 / 72, "DejaVu Sans:Bold"},
    [MEDIUM_PDF] = {1, PAPER_FONT, "DejaVu Sans:Bold"},
    [MEDIUM_TERMINAL] = {1, 1, ""},
};

/* ---- Reading a size -------------------------------------------------------------------------- */

/* Returns the text after the length. *points is the size of its unit: 0 for none, and -1 for px. */
static const char *read_length(const char *text, double *number, double *points)
{
    static const struct {
        const char *name;
        double points;
    } units[]
        = {{"cm", POINTS_PER_CM}, {"mm", POINTS_PER_CM / 10}, {"in", 72}, {"pt", 1}, {"px", -1}};
    char digits[16] = "", *end;
    const size_t length = strspn(text, "0123456789.");
    memcpy(digits, text, length < sizeof digits ? length : 0);
    *number = strtod(digits, &end);
    *number = *end == '\0' ? *number : 0;
    *points = 0;
    for (size_t i = 0; i < sizeof units / sizeof *units; i++)
        if (strncmp(text + length, units[i].name, 2) == 0)
            *points = units[i].points;
    return text + length + (*points != 0 ? 2 : 0);
}

bool canvas_size_read(const char *text, struct canvas_size *size, struct failure *failure)
{
    double width, height = 0, width_unit, height_unit = 0;
    const char *rest = read_length(text, &width, &width_unit);
    const bool has_height = *rest == 'x';
    if (has_height)
        rest = read_length(rest + 1, &height, &height_unit);
    width_unit = width_unit == 0 ? height_unit : width_unit; /* as in 8.5x6cm */
    const bool in_points = width_unit > 0;
    if (*rest != '\0' || width == 0
        || (has_height && (height == 0 || in_points != (height_unit > 0))))
        return failure_set_user(failure,
                                "--size takes WIDTHxHEIGHT or WIDTH, such as 800x600 (pixels), "
                                "8.5cmx6cm or 3.3inx2in, not `%s`",
                                text);
    *size = (struct canvas_size){in_points ? width * width_unit : width,
                                 in_points ? height * height_unit : height, in_points, 0};
    const double least = in_points ? 2 * POINTS_PER_CM : 100;
    const double most = in_points ? 60 * POINTS_PER_CM : 8000;
    if (fmax(size->width, size->height) > most || size->width < least
        || (has_height && size->height < least))
        return failure_set_user(failure, "--size `%s`: each side must be from %s", text,
                                in_points ? "2cm to 60cm"
                                          : "100 to 8000 pixels, or have a unit: cm or in");
    return true;
}

/* ---- Fitting --------------------------------------------------------------------------------- */

static int terminal_columns(void)
{
    return text_columns() == INT_MAX ? PIPE_COLUMNS : text_columns_up_to(TERMINAL_COLUMNS_MAX);
}

/* The picture becomes as wide as the chart needs. */
static struct frame grow(const struct chart *chart, struct sheet sheet)
{
    struct frame frame = frame_make(chart, sheet);
    for (unsigned round = 0; frame.lacks_width > 0 && round < 8; round++) {
        sheet.width += frame.lacks_width + 0.1;
        frame = frame_make(chart, sheet);
    }
    return frame;
}

/* A larger picture has larger letters, but also more room. */
static double font_for(const struct chart *chart, struct canvas_size size)
{
    if (size.in_points)
        return size.width < 12 * POINTS_PER_CM ? PAPER_FONT : fmax(PAPER_FONT + 1, size.width / 70);
    const double ems = chart->has_large_letters ? FEW_EMS : USUAL_EMS;
    return fmax(fmin(size.width / COLUMN, fmax(14, size.width / ems)), 9);
}

/* A sheet of the given size, for letters of `font` in the unit of that size. */
static struct sheet sheet_for(struct canvas_size size, double font)
{
    return (struct sheet){.width = size.width / font,
                          .height = size.height / font,
                          .is_narrow = size.in_points ? size.width < NARROW_POINTS
                                                      : size.width < NARROW_PIXELS};
}

/* A figure for one column of a paper is no taller than wide, if its texts allow that. */
static struct frame squared(struct frame tall)
{
    struct sheet square = tall.sheet;
    square.height = square.width;
    const struct frame frame = frame_make(tall.chart, square);
    square.height += frame.lacks_height;
    return frame.lacks_height > 0 ? frame_make(tall.chart, square) : frame;
}

static double usual_width(const struct chart *chart)
{
    if (chart->panels->board != NULL)
        return fmin(fmax(board_usual_width(chart->panels->board), COLUMN), 2 * COLUMN);
    return chart->wide ? USUAL_EMS : PLAIN_EMS;
}

static bool is_tall_column(const struct canvas *c, struct canvas_size size)
{
    const struct sheet *s = &c->frame.sheet;
    return size.height == 0 && size.in_points && s->is_narrow && s->height > s->width;
}

static bool lacks_room(const struct canvas *c)
{
    return c->frame.lacks_width > 0 || c->frame.lacks_height > 0;
}

/* A canvas of the given size, whose letters are so many steps smaller than usual. */
static struct canvas shrunk_by(const struct chart *chart, enum canvas_medium medium,
                               struct canvas_size size, unsigned steps)
{
    const double unit = size.in_points         ? media[medium].per_point
                        : medium == MEDIUM_PDF ? 1 / media[MEDIUM_SVG].per_point
                                               : 1;
    struct canvas c = {.medium = medium, .shrunk = pow(SHRINK_STEP, steps)};
    const double font = font_for(chart, size) * c.shrunk;
    c.font = font * unit;
    c.frame = frame_make(chart, sheet_for(size, font));
    if (is_tall_column(&c, size))
        c.frame = squared(c.frame);
    return c;
}

struct canvas canvas_make(const struct chart *chart, enum canvas_medium medium,
                          struct canvas_size size)
{
    struct canvas c = {.medium = medium, .font = media[medium].font, .shrunk = 1};
    if (medium == MEDIUM_TERMINAL) {
        c.frame = frame_make(
            chart, (struct sheet){.width = terminal_columns() * LETTERS_CELL, .cells = true});
        return c;
    }
    if (size.width == 0) {
        const double width = usual_width(chart);
        c.font *= chart->wide && medium != MEDIUM_PDF ? fmin(fmax(USUAL_EMS / width, 0.75), 1) : 1;
        c.frame = grow(chart, (struct sheet){.width = width, .is_narrow = width <= COLUMN});
        return c;
    }
    if (size.font > 0) {
        c.font = size.font;
        c.frame = grow(chart, sheet_for((struct canvas_size){.width = size.width}, size.font));
        return c;
    }
    unsigned steps = 0;
    do
        c = shrunk_by(chart, medium, size, steps++);
    while (lacks_room(&c) && steps < SHRINK_STEPS_MAX);
    /* Smaller letters would give a grid of curves more and narrower columns. */
    const bool has_rows = chart->panels->board != NULL && !chart->panels->board->has_curves;
    for (; has_rows && is_tall_column(&c, size) && steps <= SQUARE_STEPS_MAX; steps++) {
        const struct canvas smaller = shrunk_by(chart, medium, size, steps);
        if (!lacks_room(&smaller) && !is_tall_column(&smaller, size))
            return smaller;
    }
    return c;
}

/* ---- Writing --------------------------------------------------------------------------------- */

/* gnuplot's terminals measure letters, lines and points in different ways. The factors make them
 * look alike. */
void canvas_write(const struct canvas *c, FILE *out)
{
    const double width = c->frame.sheet.width * c->font, height = c->frame.sheet.height * c->font;
    const double line = 0.07 * c->font;
    fprintf(out, "bold = '%s'\nfont_size = %.2f\n", media[c->medium].bold,
            c->medium == MEDIUM_SVG ? c->font : 10);
    switch (c->medium) {
    case MEDIUM_SVG:
        fprintf(out,
                "set terminal svg size %.0f,%.0f font \"DejaVu Sans,sans-serif,%.2f\" linewidth "
                "%.2f noenhanced background '#ffffff'\ndot = %.3f\n",
                width, height, c->font, line, SVG_DOT);
        return;
    case MEDIUM_PNG:
        fprintf(out,
                "set terminal pngcairo size %.0f,%.0f font 'DejaVu Sans,10' fontscale %.4f "
                "linewidth %.2f dashlength %.2f noenhanced background '#ffffff'\ndot = %.3f\n",
                width, height, c->font * 0.075, line, 1.4 * line, c->font / 10);
        return;
    case MEDIUM_PDF:
        fprintf(out,
                "set terminal pdfcairo size %.3fcm,%.3fcm font 'DejaVu Sans,10' fontscale %.4f "
                "linewidth %.2f dashlength 1.8 noenhanced background '#ffffff'\ndot = %.3f\n",
                width / POINTS_PER_CM, height / POINTS_PER_CM, c->font * 0.075, 2 * line,
                c->font / 10);
        return;
    case MEDIUM_TERMINAL:
        fprintf(out, "set terminal dumb noenhanced size %d,%.0f\ndot = 1\n", terminal_columns(),
                c->frame.sheet.height / SHEET_LINE);
        return;
    }
}
