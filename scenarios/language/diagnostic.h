/* Diagnostics: what is wrong in a text, where it is, and what the user probably meant. */
#ifndef CONCLAVE_LANGUAGE_DIAGNOSTIC_H
#define CONCLAVE_LANGUAGE_DIAGNOSTIC_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

#ifdef __cplusplus
extern "C" {
#endif

#define DIAGNOSTICS_MAX 20

struct diagnostic {
    char *file;            /* name of the source, or "--set", "--for" … */
    unsigned line, column; /* from 1; 0: unknown */
    char *line_text;       /* the line of the text, to print a caret below; or NULL */
    char *message;         /* "unknown key `heartbeat_intervall`" */
    char *suggestion;      /* "did you mean `heartbeat_interval`?" or NULL */
};

/* A list with up to DIAGNOSTICS_MAX items; more diagnostics are only counted. All zero is an empty
 * list. The list owns its strings until diagnostics_clear(). Every item has a file and a message,
 * even if memory ran out. */
struct diagnostics {
    struct diagnostic items[DIAGNOSTICS_MAX];
    unsigned count;   /* number of items */
    unsigned omitted; /* number of diagnostics beyond DIAGNOSTICS_MAX */
    bool out_of_memory;
    /* From 1: the first item that says that the algorithm cannot do what the scenario asks for;
     * 0: there is none. */
    unsigned unfit;
};

/* Adds a diagnostic. The format is that of printf(). `line_text` need not end with a NUL.
 * `suggestion` can be NULL. */
void diagnostics_add(struct diagnostics *d, const char *file, unsigned line, unsigned column,
                     const char *line_text, size_t line_length, const char *suggestion,
                     const char *format, ...) __attribute__((format(printf, 8, 9)));
bool diagnostics_any(const struct diagnostics *d);
/* Prints `file:line:column: message`, the line, a caret and the suggestion. */
void diagnostics_print(const struct diagnostics *d, FILE *out);
void diagnostics_clear(struct diagnostics *d);

/* The candidate with the smallest edit distance to `word`. If no candidate is similar, the first
 * one that begins with `word` or contains it; otherwise NULL. */
const char *nearest_name(const char *word, size_t length, const char *const *candidates,
                         size_t count);

/* Whether one is the other with one or two mistakes of typing. Short names differ too easily. `-`
 * and `_`, and capitals and small letters, count as the same. */
bool nearly_same(const char *a, const char *b);

#ifdef __cplusplus
}
#endif

#endif
