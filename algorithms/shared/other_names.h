/* Other names that people know algorithms by. An error about such a name suggests ours. They are no
 * part of struct algorithm, because a name can mean two algorithms, or one that a build lacks. */
#ifndef CONCLAVE_ALGORITHMS_SHARED_OTHER_NAMES_H
#define CONCLAVE_ALGORITHMS_SHARED_OTHER_NAMES_H

#include <stdbool.h>

struct algorithm;

struct other_name {
    const char *word; /* only letters and digits, in lower case */
    const char *ours; /* as the error shows it */
};

extern const struct other_name algorithm_other_names[]; /* word NULL at the end */

/* Whether this is an algorithm of Conclave whose name users' code may have had first. A plug-in or
 * a program of that name replaces it. */
bool algorithm_yields_name(const struct algorithm *algorithm);
/* Whether this is such a plug-in or program. What Conclave knows by its name is not about it. */
bool algorithm_replaces_ours(const struct algorithm *algorithm);

#endif
