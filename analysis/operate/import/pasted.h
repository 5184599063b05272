/* What mails, chats and terminals add to a file. Lines keep their numbers. */
#ifndef CONCLAVE_IMPORT_PASTED_H
#define CONCLAVE_IMPORT_PASTED_H

#include <stddef.h>
#include <stdint.h>

#include "scenarios/language/text/arena.h"

/* Removes a warning of Python at the top, and the marks `>` if most lines have them. Returns the
 * new length. */
size_t pasted_unwrap(char *text);

/* A code block, or the text between two of them. */
struct section {
    size_t begin, length;
    unsigned line; /* the first one */
    bool is_block;
};

struct sections {
    struct section *list; /* without blank ones */
    uint32_t count, block_count;
};

/* Replaces the fences of code blocks by blanks, and divides the text there. A script stays in one
 * piece. Only Markdown can have fences that are indented, or consist of `~`. */
struct sections pasted_remove_fences(struct arena *arena, char *text, bool is_markdown);

/* Two readings of a terminal's text. Both are as long as the text. */
struct session {
    const char *printed;    /* without the lines that have a prompt */
    const char *typed;      /* with the commands, but without their prompts */
    bool has_here_document; /* so the lines below a command need not be its output */
};

/* False if no line begins with a shell's prompt. */
bool pasted_session(struct arena *arena, const char *text, struct session *session);

/* A bundle is the output of `tail -n +1 FILE…`: several files, each below a heading
 * "==> PATH <==".
 *
 * If the line is a heading, returns its path, which has *length bytes; otherwise NULL. The line
 * ends with a newline or a NUL. Blanks, tabs and carriage returns can surround the heading. */
const char *bundle_heading(const char *line, size_t *length);

#endif
