#include "analysis/plot/chart.h"

#include <math.h>
#include <stdarg.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/csv.h"
#include "analysis/base/json.h"
#include "sim/assert.h"

void chart_begin(struct chart *chart)
{
    *chart = (struct chart){0};
    chart->program = builder_open(&chart->program_builder, &chart->arena);
    chart->csv = builder_open(&chart->csv_builder, &chart->arena);
}

void chart_finish(struct chart *chart)
{
    if (chart->program != NULL) {
        chart->program_text = builder_close(&chart->program_builder);
        chart->csv_text = builder_close(&chart->csv_builder);
        chart->program_size = chart->program_builder.size;
        chart->csv_size = chart->csv_builder.size;
        chart->program = chart->csv = NULL;
    }
}

void chart_free(struct chart *chart)
{
    chart_finish(chart);
    arena_free(&chart->arena);
    *chart = (struct chart){0};
}

__attribute__((format(printf, 2, 0))) static const char *
words_of(struct chart *chart, const char *format, va_list arguments)
{
    char buffer[WORDING_TEXT_MAX];
    return arena_format_list(&chart->arena, wording_text(buffer, &chart->wording, format),
                             arguments);
}

bool chart_empty(struct chart *chart, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    chart->empty = words_of(chart, format, arguments);
    va_end(arguments);
    return true;
}

const char *chart_words(struct chart *chart, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    const char *text = words_of(chart, format, arguments);
    va_end(arguments);
    return text;
}

void chart_note(struct chart *chart, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    const char *note = words_of(chart, format, arguments);
    va_end(arguments);
    if (chart->notes == NULL)
        chart->notes = note;
    else if (strstr(chart->notes, note) == NULL)
        chart->notes = arena_format(&chart->arena, "%s %s", chart->notes, note);
}

static bool is_same(const char *a, const char *b)
{
    return a == NULL || b == NULL ? a == b : strcmp(a, b) == 0;
}

void chart_entry(struct chart *chart, struct chart_entry entry)
{
    for (unsigned i = 0; i < chart->legend_count; i++)
        if (is_same(chart->legend[i].text, entry.text)
            && is_same(chart->legend[i].point, entry.point))
            return;
    ARRAY_APPEND(&chart->arena, chart->legend, chart->legend_count, entry);
}

void chart_replace_title(struct chart *chart, const char *title)
{
    chart->title = title;
    if (chart->title_warning != NULL)
        chart_caution(chart, chart->title_warning);
}

void chart_caution(struct chart *chart, const char *text)
{
    for (unsigned i = 0; i < chart->caution_count; i++)
        if (is_same(chart->cautions[i], text))
            return;
    ARRAY_APPEND(&chart->arena, chart->cautions, chart->caution_count, text);
}

const char *chart_caption(struct chart *chart)
{
    if (chart->experiment == NULL || chart->notes == NULL) {
        const char *one = chart->notes != NULL ? chart->notes : chart->experiment;
        return one != NULL ? one : "";
    }
    return arena_format(&chart->arena, "%s %s", chart->experiment, chart->notes);
}

void chart_omit_setup(struct chart *chart)
{
    chart->scenario = NULL;
    for (unsigned i = 0; i < CHART_SETUPS; i++)
        chart->setups[i] = NULL;
}

void chart_remark(struct chart *chart, const char *text)
{
    chart_entry(chart, (struct chart_entry){.text = text});
}

struct chart_panel *chart_panel(struct chart *chart)
{
    sim_assert(chart->panel_count < CHART_PANELS_MAX);
    const long at = ftell(chart->program);
    struct chart_panel *panel = &chart->panels[chart->panel_count++];
    *panel = (struct chart_panel){
        .begin = at > 0 ? (size_t) at : 0, .height = 15, .least_height = 6, .least_width = 10};
    return panel;
}

void chart_add_tag(struct chart *chart, struct chart_panel *panel, struct chart_tag tag)
{
    ARRAY_APPEND(&chart->arena, panel->tags, panel->tag_count, tag);
}

void chart_bar(struct chart *chart, struct chart_panel *panel, struct chart_bar bar)
{
    if (isfinite(bar.x + bar.y + bar.end_x + bar.end_y))
        ARRAY_APPEND(&chart->arena, panel->bars, panel->bar_count, bar);
}

void chart_mark(struct chart *chart, struct chart_axis *axis, double at, const char *text)
{
    const struct chart_mark mark = {at, .text = arena_format(&chart->arena, "%s", text)};
    ARRAY_APPEND(&chart->arena, axis->marks, axis->mark_count, mark);
}

struct chart_axis chart_names(unsigned count, bool downwards)
{
    return (struct chart_axis){.from = downwards ? count + 0.5 : 0.5,
                               .to = downwards ? 0.5 : count + 0.5,
                               .kind = MARKS_NAMES};
}

/* gnuplot copies "&#x" and "]]>" into an SVG, where they are markup. */
static bool begins_markup(const char *text, const char *end)
{
    return end - text >= 3 && (memcmp(text, "&#x", 3) == 0 || memcmp(text, "]]>", 3) == 0);
}

void chart_quote(FILE *out, const char *text, size_t length)
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                                " .,:;()/=+-_%<>*?!#";
    bool follows_zero_escape = false;
    fputc('"', out);
    for (const char *end = text + length; text < end;) {
        const size_t size = xml_character_length(text, (size_t) (end - text));
        const unsigned char c = (unsigned char) *text;
        /* After "\0", gnuplot up to 6.0.2 reads three more digits, and 6.0.5 reads two. They agree
         * if no digit follows such an escape sequence. */
        const bool is_ambiguous = follows_zero_escape && c >= '0' && c <= '9';
        follows_zero_escape = false;
        if (size == 0) { /* gnuplot would copy it into the SVG */
            fputc('?', out);
        } else if (c < ' ' || c == 0x7f) {
            fputc(' ', out);
        } else if (strchr(plain, c) != NULL && !is_ambiguous) {
            fputc(c, out);
        } else {
            for (size_t i = 0; i < size; i++)
                fprintf(out, "\\%03o", (unsigned) (unsigned char) text[i]);
            follows_zero_escape = c < 0100;
        }
        if (begins_markup(text, end))
            fputs("\\342\\200\\213", out); /* a space without width */
        text += size == 0 ? 1 : size;
    }
    fputc('"', out);
}

void chart_number(struct chart *chart, const char *name, double value)
{
    fprintf(chart->program, "%s = %.9g\n", name, value);
}

void chart_csv_block(struct chart *chart, const char *columns)
{
    chart->in_csv = true;
    if (!chart->has_columns)
        fprintf(chart->csv, "%s%s%s\n", columns, chart->panel_metric != NULL ? ",metric" : "",
                chart->has_caveats ? ",at_least,untested_runs" : "");
    chart->has_columns = true;
}

void chart_block(struct chart *chart, const char *name)
{
    chart->in_csv = false;
    fprintf(chart->program, "$%s << END_OF_DATA\n", name);
}

static void separate(struct chart *chart)
{
    if (chart->column++ > 0)
        fputc(chart->in_csv ? ',' : ' ', chart->in_csv ? chart->csv : chart->program);
}

void chart_cell(struct chart *chart, double value)
{
    separate(chart);
    if (chart->in_csv)
        csv_number(chart->csv, true, 9, value);
    else if (isfinite(value))
        fprintf(chart->program, "%.9g", value);
    else
        fputs("NaN", chart->program);
}

void chart_cell_text(struct chart *chart, const char *text)
{
    separate(chart);
    if (chart->in_csv) {
        csv_text(chart->csv, text);
        return;
    }
    fputc('"', chart->program);
    for (const char *c = text; *c != '\0'; c++) /* data blocks have no escape sequences */
        fputc(*c == '"'                  ? '\''
              : *c == '\\'               ? '/'
              : (unsigned char) *c < ' ' ? ' '
                                         : *c,
              chart->program);
    fputc('"', chart->program);
}

void chart_caveat_cells(struct chart *chart, bool at_least, unsigned untested)
{
    if (chart->panel_metric != NULL)
        fprintf(chart->csv, ",%s", chart->panel_metric->name);
    if (chart->has_caveats)
        fprintf(chart->csv, ",%d,%u", at_least, untested);
}

void chart_csv_row_end(struct chart *chart)
{
    fputc('\n', chart->csv);
    chart->column = 0;
}

void chart_row(struct chart *chart, const double *cells, size_t count)
{
    for (size_t i = 0; i < count; i++)
        chart_cell(chart, cells[i]);
    fputc('\n', chart->in_csv ? chart->csv : chart->program);
    chart->column = 0;
}

void chart_series_end(struct chart *chart)
{
    fputs("\n\n", chart->program);
}

void chart_block_end(struct chart *chart)
{
    fputs("END_OF_DATA\n", chart->program);
}
