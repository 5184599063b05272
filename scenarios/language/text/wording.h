/* Texts in a system's own words: a leader of MongoDB is a primary.
 *
 * All texts about runs are written in the usual words. These functions replace the words `leader`,
 * `follower` and `term`, also in the plural, and `leads` by those of the system. They leave alone
 * what stands in backquotes, and the arguments of a format: names, titles and settings stay. */
#ifndef CONCLAVE_LANGUAGE_WORDING_H
#define CONCLAVE_LANGUAGE_WORDING_H

#include <stdarg.h>
#include <stdio.h>

#include "sim/scenario.h"

#ifdef __cplusplus
extern "C" {
#endif

#define WORDING_TEXT_MAX 2048u

extern const char *const wording_names[WORDING_COUNT]; /* the usual words: keys of `terms:` */

/* Sets a word. Returns false if it is too long, or has other characters than letters, blanks and
 * hyphens. */
bool wording_set(struct wording *w, enum wording_word word, const char *own);

/* Like fputs() and fprintf(). */
void wording_put(FILE *out, const struct wording *w, const char *text);
void wording_print(FILE *out, const struct wording *w, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void wording_print_list(FILE *out, const struct wording *w, const char *format, va_list list)
    __attribute__((format(printf, 3, 0)));
/* Writes the text into the buffer, and returns the buffer. */
const char *wording_text(char buffer[WORDING_TEXT_MAX], const struct wording *w, const char *text);

#ifdef __cplusplus
}
#endif

#endif
