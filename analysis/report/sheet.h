/* A document that comes out as a self-contained web page or as Markdown. Its texts may hold users'
 * text: both forms escape it. */
#ifndef CONCLAVE_REPORT_SHEET_H
#define CONCLAVE_REPORT_SHEET_H

#include <stdint.h>

#include "analysis/base/grid.h"

struct sheet {
    FILE *out;
    struct arena *arena;
    bool markdown;
    /* Users' names, such as those of files. Their backquotes mark no code in any text. */
    const char **names;
    uint32_t name_count;
};

enum sheet_block {
    SHEET_TITLE,
    SHEET_SCOPE, /* the line below the title */
    SHEET_HEADING,
    SHEET_SUBHEADING,
    SHEET_PARAGRAPH,
    SHEET_PROBLEM,
    SHEET_NOTE,
    SHEET_BLOCK_COUNT
};

/* Adds each part of a path, or another name, to `names`. */
void sheet_add_name(struct sheet *sheet, const char *path);

/* `title` is for the browser's tab; `style` follows the style of the report. */
void sheet_begin(const struct sheet *sheet, const char *title, const char *style);
void sheet_end(const struct sheet *sheet);

/* A block of plain text. */
void sheet_put(const struct sheet *sheet, enum sheet_block block, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* The same, but what stands in backquotes is code. */
void sheet_put_marked(const struct sheet *sheet, enum sheet_block block, const char *text);
/* A paragraph like this, after a few bold words of our own. */
void sheet_put_led(const struct sheet *sheet, const char *lead, const char *text);
/* In all texts but `code`, what stands in backquotes is code. Each one may be empty. */
struct sheet_step {
    const char *warning; /* in bold, before the text */
    const char *text;
    const char *code; /* lines to copy */
    const char *note; /* about the code */
};
/* The bold words, then a numbered list. */
void sheet_put_steps(const struct sheet *sheet, const char *lead, const struct sheet_step *steps,
                     unsigned count);
/* Adds a cell in which what stands in backquotes is code. */
void sheet_add_marked(const struct sheet *sheet, struct grid *grid, const char *text);
/* Lines to copy. */
void sheet_put_code(const struct sheet *sheet, const char *lines);
void sheet_put_table(const struct sheet *sheet, const struct grid *grid, const char *label);
/* What stands between these two calls is folded away. */
void sheet_begin_fold(const struct sheet *sheet, const char *summary);
void sheet_end_fold(const struct sheet *sheet);
/* Writes markup to a web page, and nothing to Markdown. */
void sheet_put_html(const struct sheet *sheet, const char *markup);

#endif
