/* Short pages for `conclave describe`, which fit on a screen. describe.h has the whole pages. */
#ifndef CONCLAVE_REFERENCE_OVERVIEW_H
#define CONCLAVE_REFERENCE_OVERVIEW_H

/* The algorithm of this name in at most 60 lines, or the system that has its name. False: there is
 * no such algorithm. */
bool overview_of_algorithm(const char *name);
/* A line for each key inside a key of a scenario, such as `network`; nothing if it has none. */
void overview_of_keys(const char *path);

/* Prints one line of at most 100 columns: `left`, and from column `indent` on as much of the
 * text's beginning as makes sense. */
void overview_line(const char *left, int indent, const char *text);

#endif
