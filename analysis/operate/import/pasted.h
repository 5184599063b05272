/* What mails, chats and terminals add to a file. Lines keep their numbers. */
#ifndef CONCLAVE_IMPORT_PASTED_H
#define CONCLAVE_IMPORT_PASTED_H

#include <stdbool.h>
#include <stddef.h>

#include "scenarios/language/text/arena.h"

/* Removes the fences ``` of code blocks, a warning of Python at the top, and the marks `>` if most
 * lines have them. Returns the new length. */
size_t pasted_unwrap(char *text);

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
