/* The suggestion for a word in an expression that is no metric. */
#ifndef CONCLAVE_LANGUAGE_METRIC_HINT_H
#define CONCLAVE_LANGUAGE_METRIC_HINT_H

#include <stddef.h>

#define METRIC_HINT_MAX 128

/* `word` need not end after `length` bytes. The result is `text`, or a constant. */
const char *metric_hint(char text[METRIC_HINT_MAX], const char *word, size_t length);

#endif
