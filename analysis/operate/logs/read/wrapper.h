/* Removes what journalctl, syslog, kubectl, stern, Docker, logcli and grep put before a message. */
#ifndef CONCLAVE_LOGS_WRAPPER_H
#define CONCLAVE_LOGS_WRAPPER_H

#include "analysis/operate/logs/read/stamp.h"
#include "analysis/patterns/patterns.h"

struct wrapped {
    struct span message; /* a NUL follows it */
    struct span label;   /* the pod, container, host or file that wrote the message */
    struct stamp stamp;  /* the wrapper's */
};

#define WRAPPER_WORDS_MAX 3u

/* Removes colours, and white space at the end. A NUL follows the line, and the result. */
struct span wrapper_clean(char *line, size_t length);
/* The length of the line number that `grep -n` or `cat -n` has put before the text, with its
 * separator; or 0. `separators` lists those that count: ":" for a match, "-" for its context. */
size_t wrapper_number_length(const char *text, const char *separators);
/* Removes the prefixes that a line shows by itself. */
void wrapper_strip(struct wrapped *line);
/* Removes so many names of Kubernetes; the last but one is the pod. False: they are not there. */
bool wrapper_strip_words(struct wrapped *line, unsigned count);
/* The time in the message of a line without prefixes. */
struct stamp wrapper_own_stamp(const struct wrapped *line);

#endif
