/* The steps of a scenario in a space-time diagram: a row for each, below the axis. */
#include "analysis/plot/drawing.h"
#include <inttypes.h>
#include <string.h>

#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "analysis/runner/summary/steps.h"

#define ROW 18
#define ROWS_MAX 40u /* the last ones */
#define GAP 60       /* between a bar and its text, in tenths of a pixel */
#define LETTERS_MAX 70

static sim_ns end_of(const struct drawing *d, const struct step_row *row)
{
    return row->end != TIME_NONE ? row->end : d->run->result.ended_at;
}

/* The steps from *first on, until before the result, lie in the window. */
static uint32_t find_shown(const struct drawing *d, uint32_t *first)
{
    const struct run_result *r = &d->run->result;
    uint32_t after = 0;
    while (after < r->step_count && r->steps[after].outcome != STEP_NOT_REACHED
           && r->steps[after].begin <= d->t->to)
        after++;
    *first = after;
    while (*first > 0 && after - *first < ROWS_MAX
           && end_of(d, &r->steps[*first - 1]) >= d->t->from)
        --*first;
    return after;
}

int step_rows_height(const struct drawing *d)
{
    uint32_t first;
    const uint32_t after = find_shown(d, &first);
    return after == first ? 0 : (int) (after - first) * ROW + 10;
}

static struct phrase label_of(const struct drawing *d, uint32_t index)
{
    const char *text = d->run->scenario->steps[index].text;
    const bool failed = d->run->result.steps[index].outcome > STEP_PASSED;
    size_t length = strlen(text) <= LETTERS_MAX ? strlen(text) : LETTERS_MAX;
    while ((text[length] & 0xC0) == 0x80)
        length--;
    return phrase_format("%s%" PRIu32 ". %.*s%s", failed ? "FAILED " : "", index + 1, (int) length,
                         text, text[length] != '\0' ? "…" : "");
}

/* The text stands after the bar, or else before it, or else on it. */
static void put_label(const struct drawing *d, const char *text, int64_t x, int64_t end, int y,
                      const char *colour)
{
    const struct name_lines lines = drawing_lines(d, 1);
    const int64_t length = (int64_t) (lines.letter * (double) strlen(text));
    const bool fits_after = end + GAP + length <= (int64_t) lines.width;
    const bool fits_before = x - GAP - length >= 0;
    const int64_t at = fits_after ? end + GAP : fits_before ? x - GAP : end - GAP;
    drawing_put_text(d, at, y + 11, text,
                     (struct lettering){colour, .anchor = fits_after ? ANCHOR_START : ANCHOR_END});
}

static void draw_step(const struct drawing *d, uint32_t index, int y)
{
    const struct step_row *row = &d->run->result.steps[index];
    const bool failed = row->outcome > STEP_PASSED;
    const sim_ns until = end_of(d, row);
    const int64_t x = drawing_x_within(d, row->begin), end = drawing_x_within(d, until);
    const bool is_short = end - x < 30;
    const struct ink red = {.stroke = colours[COLOUR_VIOLATION].fill, .width = 2};
    const char *fill = colours[is_short ? COLOUR_LEADER : COLOUR_AVAILABLE].fill;
    if (drawing_begin_group(d)) {
        xml_escape(d->out, d->run->scenario->steps[index].text);
        fprintf(d->out, ": %s at %s", steps_outcome_word(row->outcome), phrase_instant(until).text);
        drawing_end_tooltip(d);
    }
    drawing_put_box(d, is_short ? x - 15 : x, y, is_short ? 30 : end - x, 14,
                    (struct ink){failed ? red.stroke : fill, .transparency = failed ? 0.77 : 0});
    put_label(d, label_of(d, index).text, x, end, y, failed ? red.stroke : TEXT_COLOUR);
    if (failed && until <= d->t->to) {
        drawing_put_line(d, end, d->top, end, d->top + (int) d->lanes * LANE, red);
        drawing_put_line(d, end, y - 2, end, y + 16, red);
    }
    drawing_end_group(d);
}

void step_rows_draw(const struct drawing *d, int top)
{
    uint32_t first;
    const uint32_t after = find_shown(d, &first);
    for (uint32_t i = first; i < after; i++)
        draw_step(d, i, top + (int) (i - first) * ROW);
}
