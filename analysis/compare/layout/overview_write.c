/* Lays the overview out as text, Markdown or HTML. */
#include <limits.h>
#include <math.h>
#include <string.h>

#include "analysis/base/markdown.h"
#include "analysis/base/palette.h"
#include "analysis/base/text.h"
#include "analysis/compare/layout/overview.h"

#define GAP 2 /* between two columns of text */
#define SCREEN_LINES 50u
#define NEXT_STEP_LINES 2u /* that `sweep` adds below */
#define FAILURE_LINES 4u   /* the same if a variant fails */
#define PART_COLUMNS (GRID_COLUMNS_MAX - 1u)

static const char *const remarks[REMARK_COUNT] = {
    [REMARK_SPLIT_BRAIN] = "Split brain hides outages, so such a variant looks better than it is.",
    [REMARK_START] = "Availability includes the start.",
    [REMARK_MARGIN] = "±: the longer side of the 95 % confidence interval.",
    [REMARK_STUDENT] = "±: the 95 % confidence interval of a mean, by Student's t.",
    [REMARK_OPEN] = "≥ is a lower bound: a run ended first.",
    [REMARK_FEW_SAMPLES] = (P99_IS_LONGEST "."),
    [REMARK_SOME_RUNS] = OUTAGE_SHARE_NOTE,
    [REMARK_UNDECIDED] = "too few runs: the limit lies within the 95 % interval; use --runs auto.",
    [REMARK_NOT_TESTED] = "not tested: no run had anything to measure.",
    [REMARK_OBSTACLE] = "not tested: more runs do not help; `run` tells why.",
    [REMARK_SHARD] = "not tested: a shard has only a part of the runs.",
    [REMARK_MIXED]
    = "This mixes failovers with takeovers or transfers; `compare --all` splits them.",
    [REMARK_NO_LOG] = "n/a: lost writes need a replicated log to be measured.",
    [REMARK_UNEQUAL_LOGS]
    = "Lost writes are not measured for the variants without a replicated log.",
    [REMARK_NOT_STORED] = "n/a: the version that made these runs did not measure this.",
    [REMARK_PER_RUN] = "k/n: in k of n runs. Counts are means per run.",
};

/* `describe verdict` has these, too. */
#define USUAL_REMARKS (REMARK(SPLIT_BRAIN) | REMARK(PER_RUN))

static unsigned remarks_of(const struct overview *o, const struct overview_column *columns,
                           size_t count)
{
    unsigned needed = 0;
    for (size_t c = 0; c < count; c++)
        for (uint32_t i = 0; i < o->row_count; i++)
            needed |= columns[c].cells[o->rows[i]].remarks;
    return needed;
}

static unsigned remarks_of_grid(const struct overview *o)
{
    return remarks_of(o, &o->grid, 1) | remarks_of(o, o->further, o->further_count);
}

/* The caveats that the reader gets. */
static struct overview_notes caveats_of(const struct overview *o)
{
    const struct answer *a = o->answer;
    struct overview_notes notes = {.count = 0};
    for (unsigned i = 0; i < CAVEAT_COUNT; i++)
        if (a->caveats[i] != NULL && (o->has_all_notes || !a->is_minor[i]))
            notes.lines[notes.count++] = a->caveats[i];
    return notes;
}

static struct overview_notes with_remarks(struct overview_notes notes, unsigned needed)
{
    for (unsigned i = 0; i < REMARK_COUNT; i++)
        if ((needed >> i & 1) != 0)
            notes.lines[notes.count++] = remarks[i];
    return notes;
}

/* ---- Cells ----------------------------------------------------------------------------------- */

static int larger(int a, int b)
{
    return a > b ? a : b;
}

static const char *or_empty(const char *text)
{
    return text == NULL ? "" : text;
}

struct cell_widths {
    int value, verdict, both;
};

static struct cell_widths measure(const struct overview *o, const struct overview_column *column)
{
    struct cell_widths w = {0};
    for (uint32_t i = 0; i < o->row_count; i++) {
        const struct overview_cell *cell = &column->cells[o->rows[i]];
        w.value = larger(w.value, text_width(or_empty(cell->value)));
        w.verdict = larger(w.verdict, text_width(or_empty(cell->verdict)));
    }
    w.both = w.value + w.verdict + (w.value > 0 && w.verdict > 0 ? GAP : 0);
    return w;
}

static void add_cell(struct grid *g, const struct overview_cell *cell, int value_width,
                     struct palette p)
{
    const char *text = cell->verdict != NULL ? cell->verdict : or_empty(cell->value);
    if (cell->value != NULL && cell->verdict != NULL)
        text = arena_format(g->arena, "%s%*s%s", cell->value,
                            larger(value_width + GAP - text_width(cell->value), 1), "",
                            cell->verdict);
    const char *colour = cell->is_problem ? p.bad : "";
    if (!cell->is_problem && cell->verdict != NULL)
        colour = strcmp(cell->verdict, "PASS") == 0 ? p.good : p.doubt;
    if (*colour != '\0')
        text = arena_format(g->arena, "%s%s%s", colour, text, p.plain);
    /* Cells hold no text of users. HTML has no gap to keep "0" apart from "too few runs". */
    const char *markup = cell->is_problem ? arena_format(g->arena, "<mark>%s</mark>", text) : NULL;
    if (markup == NULL && cell->value != NULL && cell->verdict != NULL)
        markup = arena_format(g->arena, "%s · %s", cell->value, cell->verdict);
    GRID_CELL(g, .text = text, .note = cell->detail, .markup = markup,
              .order = isnan(cell->order) ? "" : arena_format(g->arena, "%.12g", cell->order));
}

/* ---- Headings of text ------------------------------------------------------------------------ */

/* An operator stays with its limit. */
static int word_length(const char *text)
{
    size_t length = strspn(text, "<>=!");
    length += strspn(text + length, " ");
    return (int) (length + strcspn(text + length, " "));
}

static int longest_word(const char *text)
{
    int longest = 0;
    for (; *text != '\0'; text += strspn(text, " ")) {
        longest = larger(longest, word_length(text));
        text += word_length(text);
    }
    return longest;
}

/* Returns the length of the first line, and moves *text to the next one. */
static int take_line(const char **text, int width)
{
    const char *begin = *text;
    int length = 0;
    while (**text != '\0' && (length == 0 || *text - begin + word_length(*text) <= width)) {
        *text += word_length(*text);
        length = (int) (*text - begin);
        *text += strspn(*text, " ");
    }
    return length;
}

static size_t line_count(const char *text, int width)
{
    size_t count = 0;
    for (; *text != '\0'; count++)
        (void) take_line(&text, width);
    return count;
}

/* All headings end on the last line. */
static void add_headings(struct grid *g, const char **headings, const int *widths, size_t count)
{
    for (size_t c = 0; c < count; c++)
        if (line_count(headings[c], widths[c]) > g->heading_count)
            g->heading_count = line_count(headings[c], widths[c]);
    for (size_t left = g->heading_count; left > 0; left--)
        for (size_t c = 0; c < count; c++) {
            const char *line = headings[c];
            const int length
                = line_count(line, widths[c]) == left ? take_line(&headings[c], widths[c]) : 0;
            grid_add(g, "%.*s", length, line);
        }
}

static int column_width(const char *heading, int cells, bool wraps)
{
    return larger(cells, wraps ? longest_word(heading) : (int) strlen(heading));
}

static int names_width(const struct overview *o, bool wraps)
{
    int widest = 0;
    for (uint32_t i = 0; i < o->row_count; i++)
        widest = larger(widest, text_width(o->names[o->rows[i]]));
    return column_width(o->heading, widest, wraps);
}

static int table_width(const struct overview *o, bool wraps)
{
    int width = GAP + names_width(o, wraps);
    for (size_t c = 0; c < o->column_count; c++)
        width += GAP + column_width(o->columns[c].heading, measure(o, &o->columns[c]).both, wraps);
    return width;
}

/* ---- Tables ---------------------------------------------------------------------------------- */

/* A grid has room for PART_COLUMNS columns, from `first` on. */
static void write_part(FILE *out, const struct overview *o, size_t first, enum grid_form form,
                       bool wraps)
{
    const struct overview_column *columns = o->columns + first;
    const size_t left = o->column_count - first, count = left < PART_COLUMNS ? left : PART_COLUMNS;
    char alignment[GRID_COLUMNS_MAX + 2] = "l";
    const char *headings[GRID_COLUMNS_MAX] = {o->heading};
    int widths[GRID_COLUMNS_MAX] = {names_width(o, wraps)}, value_widths[PART_COLUMNS] = {0};
    struct grid g = {o->arena, alignment, .heading_count = 1, .sortable = true, .labelled = true};
    for (size_t c = 0; c < count; c++) {
        const struct cell_widths w = measure(o, &columns[c]);
        alignment[c + 1] = w.verdict > 0 || columns[c].need == NEED_INTERVAL ? 'l' : 'r';
        headings[c + 1] = columns[c].heading;
        widths[c + 1] = column_width(columns[c].heading, w.both, wraps);
        value_widths[c] = form == GRID_AS_TEXT ? w.value : 0;
    }
    add_headings(&g, headings, widths, count + 1);
    const bool has_players = o->players != NULL && first == 0;
    if (has_players) {
        alignment[count + 1] = 'l';
        GRID_CELL(&g, .text = "worst run");
    }
    for (uint32_t i = 0; i < o->row_count; i++) {
        GRID_CELL(&g, .text = o->names[o->rows[i]]);
        for (size_t c = 0; c < count; c++)
            add_cell(&g, &columns[c].cells[o->rows[i]], value_widths[c],
                     form == GRID_AS_TEXT ? palette_for(out) : palette(false));
        if (has_players)
            GRID_CELL(&g, .text = "", .markup = o->players[o->rows[i]]);
    }
    if (form == GRID_AS_HTML)
        grid_write_html(out, &g, "Variants", "sortable values");
    else if (form == GRID_AS_MARKDOWN)
        grid_write_markdown(out, &g);
    else
        overview_write_text(out, &g, text_columns());
}

/* Appends the signs to the values of the column that has them. In text, the values end in line. */
static void add_signs(struct overview *o, enum grid_form form)
{
    for (struct overview_column *c = o->columns; c < o->columns + o->column_count; c++) {
        if (!c->has_signs)
            continue;
        const uint32_t count = o->groups->count;
        struct overview_cell *cells = arena_array(o->arena, count, sizeof *cells);
        const char **signs = (const char **) arena_array(o->arena, count, sizeof *signs);
        int width = 0;
        for (uint32_t i = 0; i < count; i++) {
            signs[i] = marks_signs(o->arena, o->answer, i, c->cells[i].has_star);
            width = larger(width, form == GRID_AS_TEXT ? (int) strlen(signs[i]) : 0);
        }
        for (uint32_t i = 0; i < count; i++) {
            cells[i] = c->cells[i];
            cells[i].value = arena_format(o->arena, "%s%-*s", cells[i].value, width, signs[i]);
        }
        c->cells = cells;
    }
}

/* Context goes column by column, from the right. Intervals go together: one alone would mislead. */
static struct overview fitted(const struct overview *whole, enum grid_form form, int width)
{
    struct overview o = *whole;
    o.columns = arena_array(o.arena, o.column_count, sizeof *o.columns);
    memcpy(o.columns, whole->columns, o.column_count * sizeof *o.columns);
    o.grid.cells = NULL;
    add_signs(&o, form);
    for (enum column_need need = NEED_ALL_CLEAR;
         need > NEED_ALWAYS && table_width(&o, true) > width; need--)
        for (size_t c = o.column_count; c-- > 0;)
            if (o.columns[c].need == need
                && (need != NEED_CONTEXT || table_width(&o, true) > width))
                memmove(o.columns + c, o.columns + c + 1,
                        (--o.column_count - c) * sizeof *o.columns);
    return o;
}

static void write_line(FILE *out, enum grid_form form, const char *before, const char *text,
                       const char *after)
{
    if (form == GRID_AS_MARKDOWN) {
        fputs(before, out);
        markdown_escape(out, text);
        fputs(after, out);
    } else {
        text_fit(out, text, text_columns_up_to(PIPE_COLUMNS));
    }
    fputc('\n', out);
}

static void write_headlines(FILE *out, const struct overview *o, enum grid_form form)
{
    const struct headlines *h = &o->answer->headlines;
    int width = 0;
    for (unsigned i = 0; i < h->count; i++)
        width = larger(width, text_width(h->all[i].label) + 1 + GAP);
    for (const struct headline *line = h->all; line < h->all + h->count; line++) {
        const char *label = arena_format(o->arena, "%s:", line->label);
        if (form == GRID_AS_MARKDOWN) {
            write_line(out, form, arena_format(o->arena, "- **%s** ", label),
                       headline_joined(o->arena, line), "");
            continue;
        }
        for (unsigned i = 0; i < line->count; i++, label = "")
            write_line(out, form, "",
                       arena_format(o->arena, "  %-*s%s", text_field(label, width), label,
                                    line->entries[i]),
                       "");
    }
}

static void write_answer(FILE *out, const struct overview *o, enum grid_form form)
{
    const struct answer *a = o->answer;
    const bool is_markdown = form == GRID_AS_MARKDOWN;
    write_line(out, form, "**", a->sentence, "**");
    if (is_markdown && a->detail_count + a->headlines.count > 0)
        fputc('\n', out);
    for (unsigned i = 0; i < a->detail_count; i++)
        write_line(out, form, "- ",
                   arena_format(o->arena, "%s%s", is_markdown ? "" : "  ", a->details[i]), "");
    write_headlines(out, o, form);
}

/* Returns the remarks of the columns that it has room for. */
static unsigned write_columns(FILE *out, const struct overview *whole, enum grid_form form)
{
    if (whole->is_comparison)
        overview_write_title(out, form,
                             phrase_format("Variants (%s)", answer_runs(whole->groups).text).text);
    const bool has_width = form == GRID_AS_TEXT && text_columns() != INT_MAX;
    const int width = has_width ? text_columns() : PIPE_COLUMNS;
    const struct overview o = fitted(whole, form, form == GRID_AS_MARKDOWN ? INT_MAX : width);
    const bool wraps
        = form == GRID_AS_TEXT && table_width(&o, false) > text_columns_up_to(NOTED_COLUMNS);
    for (size_t first = 0; first < o.column_count; first += PART_COLUMNS) {
        fputs(first > 0 ? "\n" : "", out);
        write_part(out, &o, first, form, wraps);
    }
    if (whole->is_comparison)
        overview_write_legend(out, &o, o.columns, o.column_count, form);
    return remarks_of(&o, o.columns, o.column_count);
}

static void write_notes(FILE *out, enum grid_form form, struct overview_notes notes)
{
    fputs(notes.count > 0 ? "\n" : "", out);
    for (unsigned i = 0; i < notes.count; i++)
        write_line(out, form, "- ", notes.lines[i], "");
}

/* A command is never wrapped. */
static void write_example(FILE *out, const struct overview *o, enum grid_form form)
{
    if (o->answer->example != NULL && form == GRID_AS_TEXT)
        fprintf(out, "See one: %s\n", o->answer->example);
    if (o->answer->why_command != NULL && form == GRID_AS_TEXT)
        fprintf(out, "Ask why: %s\n", o->answer->why_command);
}

void overview_write(FILE *out, const struct overview *whole, enum grid_form form)
{
    struct overview_notes notes = caveats_of(whole);
    write_answer(out, whole, form);
    if (overview_has_series_columns(whole)) {
        fputc('\n', out);
        overview_write_grid(out, whole, form);
        write_notes(out, form, with_remarks(notes, remarks_of_grid(whole)));
        notes.count = 0;
    }
    fputc('\n', out);
    write_notes(out, form, with_remarks(notes, write_columns(out, whole, form)));
    write_example(out, whole, form);
}

/* Writes the grid if there is one, and else the table. Returns the notes of the short text. */
static struct overview_notes write_values(FILE *out, const struct overview *whole,
                                          enum grid_form form, bool has_warned)
{
    struct answer a = *whole->answer;
    struct overview o = *whole;
    o.answer = &a;
    if (has_warned && a.unfairness != NULL)
        a.caveats[CAVEAT_UNFAIR] = arena_format(o.arena, "%s: see the warnings.", a.unfairness);
    if (overview_has_named_grid(&o))
        a.caveats[CAVEAT_MISSED] = NULL; /* the cells say so */
    const bool has_grid = o.grid.cells != NULL;
    if (has_grid)
        overview_write_grid(out, &o, form);
    const unsigned needed = has_grid ? remarks_of_grid(&o) : write_columns(out, &o, form);
    return with_remarks(caveats_of(&o), needed & ~USUAL_REMARKS);
}

struct overview_notes overview_write_html(FILE *out, const struct overview *o)
{
    return write_values(out, o, GRID_AS_HTML, false);
}

static void write_short(FILE *out, const struct overview *whole, bool has_warned)
{
    write_answer(out, whole, GRID_AS_TEXT);
    fputc('\n', out);
    write_notes(out, GRID_AS_TEXT, write_values(out, whole, GRID_AS_TEXT, has_warned));
    write_example(out, whole, GRID_AS_TEXT);
}

static bool fits_screen(const struct overview *o, bool has_warned)
{
    struct builder b;
    unsigned lines = has_warned ? NEXT_STEP_LINES : 0;
    if (o->answer->checks.variants_with[CHECK_FAILED] > 0)
        lines += FAILURE_LINES;
    write_short(builder_open(&b, o->arena), o, has_warned);
    for (const char *at = builder_close(&b); *at != '\0'; at++)
        lines += *at == '\n';
    return lines <= SCREEN_LINES;
}

bool overview_exceeds_screen(const struct overview *whole)
{
    return overview_has_series_columns(whole)
           && factors_first(&whole->answer->factors, FACTOR_PANEL) != NULL
           && !fits_screen(whole, true);
}

void overview_write_short(FILE *out, const struct overview *whole, bool has_warned)
{
    struct answer answer = *whole->answer;
    struct overview o = *whole;
    o.answer = &answer;
    bool can_shrink = overview_has_series_columns(&o);
    while (can_shrink && !fits_screen(&o, has_warned))
        can_shrink = answer_fix_factor(&answer, o.groups, o.arena);
    write_short(out, &o, has_warned);
}
