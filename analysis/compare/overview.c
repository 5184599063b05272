#include "analysis/compare/overview.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/markdown.h"
#include "analysis/base/text.h"
#include "analysis/compare/captions.h"
#include "analysis/compare/flaws.h"

double overview_remaining(const struct harms *harms)
{
    return fmax(flaws_stay_down(harms) ? harms->of[HARM_STAYS_DOWN].remaining : 0,
                harms->of[HARM_OUTAGE].remaining);
}

static struct phrase mean_of(const struct table *t, size_t row)
{
    return t->rows[row].count == 0
               ? phrase_format("-")
               : figure_text(t->metric->unit, t->rows[row].estimate, t->rows[row].at_least);
}

static struct phrase longest_of(const struct harms *harms)
{
    const struct harm *outage = &harms->of[HARM_OUTAGE];
    const double remaining = overview_remaining(harms);
    if (flaws_stay_down(harms))
        return phrase_format("stays down, %s", figure_text(UNIT_SECONDS, remaining, true).text);
    if (remaining == 0 && outage->longest == 0)
        return phrase_format("-");
    return figure_text(UNIT_SECONDS, fmax(outage->longest, remaining), remaining > 0);
}

static double down_of(const struct overview *o, size_t row)
{
    return harms_time_down(&o->harms[row]) / fmax((double) o->harms[row].runs, 1);
}

#define COMPARED_MAX 200u /* nobody compares more rows by eye */

/* Availability counts the start, and the time down does not. So a row can be better in one and
 * worse in the other. */
static bool start_changes_order(const struct overview *o)
{
    const struct table_row *share = o->availability->rows, *start = o->startup->rows;
    const size_t count = o->startup->count < COMPARED_MAX ? o->startup->count : COMPARED_MAX;
    for (size_t a = 0; a < count; a++)
        for (size_t b = 0; b < count; b++)
            if (start[a].count > 0 && start[b].count > 0 && share[a].estimate < share[b].estimate
                && is_noticeably_less(down_of(o, a), down_of(o, b))
                && down_of(o, a) + start[a].estimate > down_of(o, b) + start[b].estimate)
                return true;
    return false;
}

static struct phrase elections_of(const struct overview *o, size_t row)
{
    const struct harms *h = &o->harms[row];
    return h->runs == 0
               ? phrase_format("-")
               : flaws_number((double) h->of[HARM_LEADER_CHANGES].count / (double) h->runs);
}

/* Earlier versions counted only elections. */
static struct phrase moves_of(const struct overview *o, size_t row)
{
    const struct table_row *moves = &o->moves->rows[row];
    return moves->count == 0 ? elections_of(o, row) : flaws_number(moves->estimate);
}

/* The columns that stand only where they say something. */
struct extras {
    bool missed, elections, start, two_writers, lost_writes;
};

static struct extras extras_of(const struct overview *o)
{
    struct extras e = {.start = start_changes_order(o)};
    for (size_t i = 0; i < o->lost_time->count; i++) {
        e.missed |= o->missed[i] > 0;
        e.elections |= strcmp(elections_of(o, i).text, moves_of(o, i).text) != 0;
        e.two_writers |= harms_have(&o->harms[i], HARM_TWO_WRITERS);
        e.lost_writes |= harms_have(&o->harms[i], HARM_LOST_WRITES);
    }
    return e;
}

static void add_row(struct grid *g, const struct overview *o, size_t i, struct extras extras)
{
    const struct harms *h = &o->harms[i];
    const char *name = o->lost_time->rows[i].short_name;
    const double runs = fmax((double) h->runs, 1);
    GRID_CELL(g, .text = *name == '\0' ? "(all)" : name);
    grid_add(g, "%" PRIu64, h->runs);
    if (extras.missed)
        grid_add(g, "%" PRIu64, o->missed[i]);
    const bool is_open = overview_remaining(h) > 0;
    const struct table_row *lost = &o->lost_time->rows[i];
    grid_add(g, "%s",
             lost->count == 0
                 ? "-"
                 : figure_text(UNIT_SECONDS, lost->estimate, lost->at_least || is_open).text);
    grid_add(g, "%s", h->runs == 0 ? "-" : figure_text(UNIT_SECONDS, down_of(o, i), is_open).text);
    grid_add(g, "%s", moves_of(o, i).text);
    if (extras.elections)
        grid_add(g, "%s", elections_of(o, i).text);
    grid_add(g, "%s", longest_of(h).text);
    grid_add(g, "%s", mean_of(o->availability, i).text);
    if (extras.start)
        grid_add(g, "%s", mean_of(o->startup, i).text);
    if (extras.two_writers)
        grid_add(g, "%s", phrase_seconds(h->of[HARM_TWO_WRITERS].seconds / runs).text);
    if (extras.lost_writes && o->lost_writes->rows[i].count == 0)
        grid_add(g, "not counted");
    else if (extras.lost_writes)
        grid_add(g, "%s%s", harms_have(h, HARM_LOST_WRITES) ? "up to " : "",
                 phrase_seconds(h->of[HARM_LOST_WRITES].longest).text);
}

void overview_print(FILE *out, struct arena *arena, const struct overview *o, bool markdown)
{
    const struct extras extras = extras_of(o);
    const char *const headings[] = {o->lost_time->heading,
                                    "runs",
                                    extras.missed ? "missed" : NULL,
                                    "lost_time",
                                    "time down",
                                    "changes",
                                    extras.elections ? "elections" : NULL,
                                    "longest outage",
                                    "availability",
                                    extras.start ? "start" : NULL,
                                    extras.two_writers ? "two writers" : NULL,
                                    extras.lost_writes ? "lost writes" : NULL};
    char alignment[GRID_COLUMNS_MAX + 1] = "l";
    for (size_t i = 1, count = 1; i < sizeof headings / sizeof *headings; i++)
        if (headings[i] != NULL)
            alignment[count++] = 'r';
    struct grid g = {.arena = arena, .alignment = alignment, .heading_count = 1};
    for (size_t i = 0; i < sizeof headings / sizeof *headings; i++)
        if (headings[i] != NULL)
            grid_add(&g, "%s", headings[i]);
    for (size_t i = 0; i < o->lost_time->count; i++)
        add_row(&g, o, i, extras);
    fputc('\n', out);
    if (markdown)
        grid_write_markdown(out, &g);
    else
        grid_write_text(out, &g, text_columns());
    if (arena->failed)
        return;
    fprintf(out, "%sPer run; lost_time is the time down, plus `leader_change_cost` for each %s.\n",
            markdown ? "\n" : "  ", extras.elections ? "election" : "change");
    if (extras.missed)
        fprintf(out,
                "%sMissed: runs in which a fault did not hit. They flatter the other figures.\n",
                markdown ? "" : "  ");
    if (extras.start)
        fprintf(out, "%sAvailability counts the start, too; the time down does not.\n",
                markdown ? "" : "  ");
}

/* ---- Curves ---------------------------------------------------------------------------------- */

static const struct {
    enum harm_kind harm;
    const char *sign, *note;
} signs[] = {
    {HARM_TWO_WRITERS, "*", "* Two leaders can write."},
    {HARM_STAYS_DOWN, "!", "! In some runs, the trouble does not end."},
};
#define SIGN_COUNT (sizeof signs / sizeof *signs)

/* Adds the values from `first` on, as many as the grid has columns. */
static void fill_curves(struct grid *g, const struct curves *c, unsigned first,
                        const struct table *table, const struct harms *harms)
{
    const unsigned end = first + (unsigned) strlen(g->alignment) - 1;
    grid_add(g, "%s", caption_key(g->arena, c->key));
    for (unsigned at = first; at < end; at++)
        grid_add(g, "%s", c->values[at]);
    for (unsigned i = 0; i < c->count; i++) {
        grid_add(g, "%s", c->names[i]);
        for (unsigned at = first; at < end; at++) {
            const uint32_t group = curves_group(c, i, at);
            struct phrase cell = mean_of(table, group);
            for (size_t k = 0; k < SIGN_COUNT; k++)
                if (harms_have(&harms[group], signs[k].harm))
                    cell = phrase_format("%s%s", signs[k].sign, cell.text);
            grid_add(g, "%s", cell.text);
        }
    }
}

static void add_note(struct curve_table *made, struct arena *arena, const struct table *table,
                     const char *note)
{
    char words[WORDING_TEXT_MAX];
    note = builder_format(arena, "%s", wording_text(words, &table->wording, note));
    (void) ARRAY_APPEND(arena, made->notes.all, made->notes.count, note);
}

void overview_of_curves(struct curve_table *made, struct arena *arena, const struct curves *c,
                        const struct table *table, const struct harms *harms)
{
    char words[WORDING_TEXT_MAX];
    const char *remark = caption_remark(table->metric);
    struct harms all = {0};
    *made = (struct curve_table){
        .title = builder_format(
            arena,
            "%s:", wording_text(words, &table->wording, caption_metric(table->metric).text))};
    for (unsigned at = 0; at < c->value_count && !arena->failed; at += GRID_COLUMNS_MAX - 1) {
        struct grid *g = &made->grids[made->grid_count++];
        const int columns = (int) fmin(c->value_count - at, GRID_COLUMNS_MAX - 1);
        *g = (struct grid){.arena = arena,
                           .alignment = builder_format(arena, "l%.*s", columns, "rrrrrrrrrrrrrrr"),
                           .heading_count = 1};
        if (!arena->failed)
            fill_curves(g, c, at, table, harms);
    }
    for (size_t i = 0; i < table->count; i++)
        harms_add(&all, &harms[i]);
    if (remark != NULL)
        add_note(made, arena, table, remark);
    for (size_t k = 0; k < SIGN_COUNT; k++)
        if (harms_have(&all, signs[k].harm))
            add_note(made, arena, table, signs[k].note);
}

static void print_lines(FILE *out, struct sentences lines, unsigned first, const char *before,
                        bool markdown)
{
    for (unsigned i = first; i < lines.count; i++) {
        fputs(before, out);
        if (markdown)
            markdown_escape(out, lines.all[i]);
        else
            fputs(lines.all[i], out);
        fputc('\n', out);
    }
}

void overview_print_curves(FILE *out, struct arena *arena, const struct verdict *verdict,
                           const struct table *table, bool markdown)
{
    struct curve_table made;
    overview_of_curves(&made, arena, &verdict->curves, table, verdict->harms);
    if (arena->failed)
        return;
    fprintf(out, "\n%s\n", made.title);
    for (unsigned i = 0; i < made.grid_count; i++) {
        fputs(markdown || i > 0 ? "\n" : "", out);
        if (markdown)
            grid_write_markdown(out, &made.grids[i]);
        else
            grid_write_text(out, &made.grids[i], text_columns());
    }
    print_lines(out, made.notes, 0, markdown ? "\n" : "  ", markdown);
    if (verdict->details.count > 0)
        fputc('\n', out);
    print_lines(out, verdict->details, 0, "- ", markdown);
    print_lines(out, verdict->flaws, 1, "- ", markdown);
}
