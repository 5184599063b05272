/* Text for people, fitted to the width of the terminal.
 *
 * A line never breaks inside a number, between a number and its unit, between an option and its
 * value, or inside a command. A command is `conclave …` in backticks, or the rest of a line from a
 * "conclave " that begins the line, or that follows a colon or two spaces. */
#ifndef CONCLAVE_BASE_TEXT_H
#define CONCLAVE_BASE_TEXT_H

#include <stdio.h>

/* The columns that a terminal needs for a UTF-8 text. Codes for colours need none. */
int text_width(const char *text);
/* The number for `%-*s` that pads the text to so many columns; printf() counts bytes. */
int text_field(const char *text, int columns);

/* Writes lines, and breaks those that are wider than `columns`. The rest of a broken line continues
 * below the line's last column; two spaces separate columns. Quoted source ("12 | …") stays. */
void text_fit(FILE *out, const char *text, int columns);
/* Writes the lines that are not empty, each after so many spaces. */
void text_indent(FILE *out, const char *text, int indent);

/* ---- The terminal ---------------------------------------------------------------------------- */

/* main() calls these two. The width is that of the variable COLUMNS, or else that of the terminal.
 * A pipe or a file has no width: its lines stay whole, so that grep finds them. */
void text_begin(void);
void text_end(void);

/* Lets the codes of colours pass to standard output, if that is a terminal that shows colours, and
 * the variable NO_COLOR is unset or empty. */
void text_begin_colours(void);
/* Turns colours off if a text from outside has an escape code, which would pass with them. */
void text_distrust(const char *text);
[[nodiscard]] bool text_has_colours(void);
/* Whether the file is a terminal that understands escape codes. */
[[nodiscard]] bool text_is_terminal(FILE *file);

/* The width of standard output, for the layout of tables: at least 40; INT_MAX if it has none. */
int text_columns(void);
/* The same, but not more than `most`. */
int text_columns_up_to(int most);

/* Standard output and standard error, through text_fit(). A line appears when it is complete, so
 * write all its pieces to the same stream. Never close these streams. JSON, CSV, YAML and traces go
 * to stdout itself. Each character that could control a terminal becomes a question mark, so all
 * text with names from users must go through these streams. */
FILE *text_out(void);
FILE *text_err(void);
#define text_printf(...) fprintf(text_out(), __VA_ARGS__)
/* Prints the text and a newline. */
void text_line(const char *text);

/* ---- Paragraphs ------------------------------------------------------------------------------ */

/* Words fill lines of `width` columns behind `indent`, or fewer in a narrow terminal. An empty line
 * stays an empty line. A line that begins with a space is not joined with others: a table, or a
 * command. */
void text_print(const char *text, int indent, int width);
/* The same for a text from a table. It has no capital and no full stop, because lists show it. */
void text_print_sentence(const char *text);
/* The same, with `name` in the indent of the first line; before the text if `name` is too long. */
void text_print_beside(const char *name, const char *text, int indent, int width);

#endif
