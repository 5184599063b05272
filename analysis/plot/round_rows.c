#include "analysis/plot/round_rows.h"

#include <string.h>

#include "analysis/base/failed_rounds.h"

#define ROW 20
#define BAR 16
/* In tenths of a pixel: */
#define WIDTH_MIN 15
#define GAP 10 /* between two rounds */
#define MARGIN 60

static bool is_in_window(const struct drawing *d, sim_ns begin, sim_ns end)
{
    return begin <= d->t->to && end >= d->t->from;
}

bool round_rows_have_failures(const struct drawing *d)
{
    for (struct failed_round round = {0}; failed_round_next(&d->run->result, &round);)
        if (is_in_window(d, round.begin, round.end))
            return true;
    return false;
}

static bool has_storm(const struct drawing *d)
{
    const struct run_result *r = &d->run->result;
    for (uint32_t i = 0; i < r->storm_count; i++)
        if (is_in_window(d, r->storms[i].begin, r->storms[i].end))
            return true;
    return false;
}

int round_rows_height(const struct drawing *d)
{
    return ROW * (round_rows_have_failures(d) + has_storm(d));
}

struct bar {
    sim_ns begin, end;
    struct phrase words;
    const char *short_words; /* if `words` do not fit */
    const char *fill;
};

static void draw_bar(const struct drawing *d, const struct bar *bar, int y)
{
    if (!is_in_window(d, bar->begin, bar->end))
        return;
    const int64_t x = drawing_x(d, bar->begin < d->t->from ? d->t->from : bar->begin);
    const int64_t width = drawing_x(d, bar->end > d->t->to ? d->t->to : bar->end) - x - GAP;
    if (drawing_begin_group(d)) {
        fprintf(d->out, "%s %s", phrase_instant(bar->begin).text, bar->words.text);
        drawing_end_tooltip(d);
    }
    drawing_put_box(d, x, y, width > WIDTH_MIN ? width : WIDTH_MIN, BAR,
                    (struct ink){.fill = bar->fill});
    const double room = (double) (width - MARGIN) / drawing_lines(d, 1).letter;
    const char *text
        = (double) strlen(bar->words.text) <= room ? bar->words.text : bar->short_words;
    if ((double) strlen(text) <= room)
        drawing_put_text(d, x + MARGIN, y + 12, text, (struct lettering){"#FFFFFF", .size = 11});
    drawing_end_group(d);
}

void round_rows_draw(const struct drawing *d, int top)
{
    const struct run_result *r = &d->run->result;
    for (struct failed_round round = {0}; failed_round_next(r, &round);)
        draw_bar(d,
                 &(struct bar){round.begin, round.end, failed_round_words(&round), "failed",
                               FAILED_ROUND_COLOUR},
                 top);
    const int y = top + (round_rows_have_failures(d) ? ROW : 0);
    for (const struct storm_row *s = r->storms; s != NULL && s < r->storms + r->storm_count; s++)
        draw_bar(d, &(struct bar){s->begin, s->end, storm_row_words(s), "storm", "#8F2400"}, y);
}
