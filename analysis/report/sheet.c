#include "analysis/report/sheet.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/base/json.h"
#include "analysis/base/markdown.h"
#include "analysis/plot/colours.h"

extern const char page_css[];

static const struct {
    const char *markdown, *open, *close;
} blocks[SHEET_BLOCK_COUNT] = {[SHEET_TITLE] = {"# ", "<h1>", "</h1>"},
                               [SHEET_SCOPE] = {"\n", "<p class=\"scenario\">", "</p>"},
                               [SHEET_HEADING] = {"\n## ", "<h2>", "</h2>"},
                               [SHEET_SUBHEADING] = {"\n### ", "<h3>", "</h3>"},
                               [SHEET_PARAGRAPH] = {"\n", "<p>", "</p>"},
                               [SHEET_PROBLEM] = {"\n", "<p class=\"harm\">", "</p>"},
                               [SHEET_NOTE] = {"\n", "<p class=\"note\">", "</p>"}};

void sheet_put_html(const struct sheet *sheet, const char *markup)
{
    fputs(sheet->markdown ? "" : markup, sheet->out);
}

void sheet_begin(const struct sheet *sheet, const char *title, const char *style)
{
    if (sheet->markdown)
        return;
    fputs("<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
          "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<title>",
          sheet->out);
    xml_escape(sheet->out, title);
    fputs(" — Conclave</title>\n<style>\n", sheet->out);
    colours_write_css(sheet->out);
    fprintf(sheet->out, "%s%s</style>\n</head>\n<body>\n<main>\n", page_css, style);
}

void sheet_end(const struct sheet *sheet)
{
    sheet_put_html(sheet, "</main>\n</body>\n</html>\n");
}

/* ---- Text ------------------------------------------------------------------------------------ */

/* At the begin of a line, Markdown takes "- ", "+ " and "1. " for the mark of a list. */
static const char *begin_block(const struct sheet *sheet, enum sheet_block block, const char *text)
{
    fputs(sheet->markdown ? blocks[block].markdown : blocks[block].open, sheet->out);
    if (!sheet->markdown || strchr(blocks[block].markdown, '#') != NULL)
        return text;
    text += strspn(text, " \t\r\n");
    const size_t digits = strspn(text, "0123456789");
    if (text[digits] == '\0' || strchr(digits > 0 ? ".)" : "-+", text[digits]) == NULL
        || (digits > 0 && text[digits + 1] != ' '))
        return text;
    fprintf(sheet->out, "%.*s\\%c", (int) digits, text, text[digits]);
    return text + digits + 1;
}

static void end_block(const struct sheet *sheet, enum sheet_block block)
{
    fprintf(sheet->out, "%s\n", sheet->markdown ? "" : blocks[block].close);
}

void sheet_put(const struct sheet *sheet, enum sheet_block block, const char *format, ...)
{
    va_list list;
    va_start(list, format);
    const char *text = begin_block(sheet, block, arena_format_list(sheet->arena, format, list));
    va_end(list);
    (sheet->markdown ? markdown_escape : xml_escape)(sheet->out, text);
    end_block(sheet, block);
}

void sheet_add_name(struct sheet *sheet, const char *path)
{
    for (; *path != '\0'; path += strspn(path, "/")) {
        const size_t length = strcspn(path, "/");
        const char *part = arena_format(sheet->arena, "%.*s", (int) length, path);
        if (strchr(part, '`') != NULL)
            ARRAY_APPEND(sheet->arena, sheet->names, sheet->name_count, part);
        path += length;
    }
}

/* The next backquote that is no part of a user's name; or the end of the text. */
static const char *next_mark(const struct sheet *sheet, const char *text)
{
    for (;;) {
        size_t name = 0;
        for (uint32_t i = 0; i < sheet->name_count; i++) {
            const size_t length = strlen(sheet->names[i]);
            if (length > name && strncmp(text, sheet->names[i], length) == 0)
                name = length;
        }
        if (name == 0 && (*text == '`' || *text == '\0'))
            return text;
        text += name > 0 ? name : 1;
    }
}

/* A part of a marked text: code without its backquotes, or plain text. */
struct span {
    const char *text;
    bool is_code;
};

static struct span take_span(const struct sheet *sheet, const char **text)
{
    const char *begin = *text;
    const bool opens = next_mark(sheet, begin) == begin;
    const char *end = next_mark(sheet, begin + opens);
    const bool is_code
        = opens && *end == '`' && end > begin + 1 && begin + strcspn(begin, "\r\n") > end;
    *text = end + is_code;
    begin += is_code;
    return (struct span){arena_format(sheet->arena, "%.*s", (int) (end - begin), begin), is_code};
}

/* Markdown cannot escape inside of code, so code with a backquote becomes plain text. */
static void write_marked(const struct sheet *sheet, FILE *out, const char *text)
{
    while (*text != '\0') {
        const struct span span = take_span(sheet, &text);
        if (!sheet->markdown) {
            fputs(span.is_code ? "<code>" : "", out);
            xml_escape(out, span.text);
            fputs(span.is_code ? "</code>" : "", out);
        } else if (span.is_code && strchr(span.text, '`') == NULL) {
            fprintf(out, "`%s`", span.text);
        } else {
            markdown_escape(out, span.text);
        }
    }
}

void sheet_put_marked(const struct sheet *sheet, enum sheet_block block, const char *text)
{
    write_marked(sheet, sheet->out, begin_block(sheet, block, text));
    end_block(sheet, block);
}

void sheet_put_led(const struct sheet *sheet, const char *lead, const char *text)
{
    fprintf(sheet->out, sheet->markdown ? "\n**%s** " : "<p><b>%s</b> ", lead);
    write_marked(sheet, sheet->out, text);
    end_block(sheet, SHEET_PARAGRAPH);
}

/* In a table of Markdown, code could not hold a `|`. So it is plain text there. */
void sheet_add_marked(const struct sheet *sheet, struct grid *grid, const char *text)
{
    struct builder b;
    FILE *out = builder_open(&b, sheet->arena);
    if (!sheet->markdown)
        write_marked(sheet, out, text);
    for (const char *at = text; sheet->markdown && *at != '\0';)
        fputs(take_span(sheet, &at).text, out);
    const char *built = builder_close(&b);
    GRID_CELL(grid, .text = sheet->markdown ? built : text, .markup = built);
}

/* In Markdown, each line of the block begins with `indent` spaces. */
static void put_code(const struct sheet *sheet, const char *lines, int indent)
{
    if (!sheet->markdown) {
        fputs("<pre>", sheet->out);
        xml_escape(sheet->out, lines);
        fputs("</pre>\n", sheet->out);
        return;
    }
    /* Only a fence that is at least as long can end the block. */
    size_t fence = 3;
    for (const char *at = lines; (at = strchr(at, '`')) != NULL; at += strspn(at, "`"))
        fence = strspn(at, "`") < fence ? fence : strspn(at, "`") + 1;
    fputc('\n', sheet->out);
    for (unsigned side = 0; side < 2; side++) {
        fprintf(sheet->out, "%*s", indent, "");
        for (size_t i = 0; i < fence; i++)
            fputc('`', sheet->out);
        fputc('\n', sheet->out);
        while (*lines != '\0') {
            const size_t length = strcspn(lines, "\r\n");
            fprintf(sheet->out, "%*s%.*s\n", indent, "", (int) length, lines);
            lines += length;
            lines += *lines == '\r';
            lines += *lines == '\n';
        }
    }
}

void sheet_put_code(const struct sheet *sheet, const char *lines)
{
    put_code(sheet, lines, 0);
}

static void put_step(const struct sheet *sheet, unsigned number, const struct sheet_step *step)
{
    const char *mark = sheet->markdown ? arena_format(sheet->arena, "%u. ", number) : "<li>";
    const int indent = (int) strlen(mark);
    fputs(mark, sheet->out);
    if (*step->warning != '\0') {
        fputs(sheet->markdown ? "**" : "<b class=\"warning\">", sheet->out);
        write_marked(sheet, sheet->out, step->warning);
        fputs(sheet->markdown ? "** " : "</b> ", sheet->out);
    }
    write_marked(sheet, sheet->out, step->text);
    fputs(sheet->markdown ? "\n" : "", sheet->out);
    if (*step->code != '\0')
        put_code(sheet, step->code, indent);
    if (*step->note != '\0') {
        if (sheet->markdown)
            fprintf(sheet->out, "\n%*s", indent, "");
        sheet_put_html(sheet, blocks[SHEET_NOTE].open);
        write_marked(sheet, sheet->out, step->note);
        end_block(sheet, SHEET_NOTE);
    }
    sheet_put_html(sheet, "</li>\n");
}

void sheet_put_steps(const struct sheet *sheet, const char *lead, const struct sheet_step *steps,
                     unsigned count)
{
    fprintf(sheet->out, sheet->markdown ? "\n**%s**\n\n" : "<p><b>%s</b></p>\n<ol>\n", lead);
    for (unsigned i = 0; i < count; i++)
        put_step(sheet, i + 1, &steps[i]);
    sheet_put_html(sheet, "</ol>\n");
}

/* ---- Containers ------------------------------------------------------------------------------ */

void sheet_put_table(const struct sheet *sheet, const struct grid *grid, const char *label)
{
    if (sheet->markdown) {
        fputc('\n', sheet->out);
        grid_write_markdown(sheet->out, grid);
    } else {
        grid_write_html(sheet->out, grid, label, "plain");
    }
}

/* The common viewers of Markdown show this element, too. */
void sheet_begin_fold(const struct sheet *sheet, const char *summary)
{
    fputs("\n<details><summary>", sheet->out);
    xml_escape(sheet->out, summary);
    fputs("</summary>\n", sheet->out);
}

void sheet_end_fold(const struct sheet *sheet)
{
    fputs("\n</details>\n", sheet->out);
}
