/* The suggestion for a name that is no metric. Users paste suggestions, so one is made only for
 * another spelling of the same metric and statistic. Otherwise the hint says what exists. */
#ifndef CONCLAVE_LANGUAGE_METRIC_HINT_H
#define CONCLAVE_LANGUAGE_METRIC_HINT_H

#include <stddef.h>

#define METRIC_HINT_MAX 160

/* `word` need not end after `length` bytes. The result is `text`, or a constant. */
const char *metric_hint(char text[METRIC_HINT_MAX], const char *word, size_t length);

#endif
