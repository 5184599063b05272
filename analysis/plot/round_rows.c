/* The rows below the axis of a space-time diagram: split brain, failed rounds and storms. */
#include "analysis/plot/drawing.h"
#include "analysis/problems/failed_rounds.h"

#define ROW 20
#define BAR 16
#define GAP 10 /* between two rounds, in tenths of a pixel */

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

bool round_rows_have_split_brain(const struct drawing *d)
{
    const struct run_result *r = &d->run->result;
    for (uint32_t i = 0; i < r->overlap_count; i++)
        if (is_in_window(d, r->overlaps[i].begin, r->overlaps[i].end)
            && r->overlaps[i].is_split_brain)
            return true;
    return false;
}

int round_rows_height(const struct drawing *d)
{
    return ROW * (round_rows_have_split_brain(d) + round_rows_have_failures(d) + has_storm(d));
}

struct row {
    int y;
    enum colour_meaning meaning;
    const char *short_words;
    struct drawing_span span;
};

static bool draw_bar(const struct drawing *d, struct row *row, sim_ns begin, sim_ns end,
                     struct phrase words)
{
    if (!drawing_next_span(d, begin, end, &row->span))
        return false;
    if (drawing_begin_group(d)) {
        fprintf(d->out, "%s %s", phrase_instant(begin).text, words.text);
        drawing_end_tooltip(d);
    }
    const struct colour *colour = &colours[row->meaning];
    drawing_put_box(d, row->span.x, row->y, row->span.end - row->span.x - GAP, BAR,
                    (struct ink){.fill = colour->fill});
    drawing_put_label(d, row->span, row->y + 12, words.text, row->short_words, colour->text);
    drawing_end_group(d);
    return true;
}

void round_rows_draw(const struct drawing *d, int top)
{
    const struct run_result *r = &d->run->result;
    struct row row = {top, COLOUR_SPLIT_BRAIN, "split brain", {0}};
    for (uint32_t i = 0; i < r->overlap_count; i++) {
        const struct overlap_row *o = &r->overlaps[i];
        if (o->is_split_brain
            && draw_bar(d, &row, o->begin, o->end,
                        phrase_format("split brain for %s%s", o->open ? "at least " : "",
                                      phrase_time(o->end - o->begin).text)))
            drawing_put_box(d, row.span.x, d->top, row.span.end - row.span.x - GAP,
                            (int) d->lanes * LANE,
                            (struct ink){colours[row.meaning].fill, .transparency = 0.7});
    }
    row = (struct row){row.y + ROW * round_rows_have_split_brain(d), COLOUR_FAILED, "failed", {0}};
    for (struct failed_round round = {0}; failed_round_next(r, &round);)
        (void) draw_bar(d, &row, round.begin, round.end, failed_round_words(&round));
    row = (struct row){row.y + ROW * round_rows_have_failures(d), COLOUR_STORM, "storm", {0}};
    for (uint32_t i = 0; i < r->storm_count; i++)
        (void) draw_bar(d, &row, r->storms[i].begin, r->storms[i].end,
                        storm_row_words(&r->storms[i]));
}
