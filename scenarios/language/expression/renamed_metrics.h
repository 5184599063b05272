/* The names of metrics that earlier releases had. In a scenario or an option, such a name is an
 * error that gives the present one. Stored runs still have them. */
#ifndef CONCLAVE_LANGUAGE_RENAMED_METRICS_H
#define CONCLAVE_LANGUAGE_RENAMED_METRICS_H

#include <stddef.h>

struct renamed_metric {
    const char *before, *now; /* NULL ends a list */
};
extern const struct renamed_metric renamed_metrics[];
/* These counts are no longer measured, and `now` is only the nearest one. So their stored rows keep
 * their names, and a stored goal on them is undecided. */
extern const struct renamed_metric removed_metrics[];
#define REMOVED_METRIC_WORDS "this version no longer measures its metric"

struct expression;
bool expression_has_removed_metric(const struct expression *expression);

/* The present name for the `length` bytes of `word`; NULL if they are no old name in the list. */
const char *renamed_metric_find(const struct renamed_metric *list, const char *word, size_t length);

#endif
