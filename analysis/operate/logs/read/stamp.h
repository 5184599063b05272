/* Times as logs write them. Instants are nanoseconds since 1970, in UTC. All texts end with NUL. */
#ifndef CONCLAVE_LOGS_STAMP_H
#define CONCLAVE_LOGS_STAMP_H

#include <stddef.h>

#include "analysis/base/phrase.h"
#include "sim/result.h"

#define STAMP_YEAR_MIN 1971
#define STAMP_YEAR_MAX 2200
#define QUARTER (900 * SECOND) /* all zones differ by quarters of an hour */

struct stamp {
    int year;       /* 0: the line has none */
    int month, day; /* from 1; month 0: there is no stamp */
    sim_ns clock;   /* since midnight */
    int offset;     /* seconds east of UTC */
    bool has_zone, has_fraction;
};

/* Reads a time at the beginning of the text. Returns the text behind it, or NULL. */
const char *stamp_read(const char *text, struct stamp *into);
/* Reads "Dez 02 10:00:00", as journalctl writes it in the user's language. Returns the text behind
 * it, or NULL. If the name of the month is unknown, the stamp has the month 0. */
const char *stamp_read_local(const char *text, struct stamp *into);
/* Whether a time begins the text, at most behind a bracket or a weekday. */
bool stamp_begins(const char *text);
/* Finds the time of a message: in a usual key of JSON, or in the first `reach` bytes. */
struct stamp stamp_find(const char *message, size_t reach);

/* Completes the stamps that lack a year or a zone. */
struct calendar {
    int year;         /* of the first line; 0: the last year that is possible before `written` */
    sim_ns written;   /* when the file was changed */
    sim_ns last;      /* the previous result for a stamp that had or was given its year; or 0 */
    bool has_zone;    /* the user has given it */
    bool named_zone;  /* the variable TZ has the zone */
    int offset;       /* of the zone, in seconds */
    sim_ns offset_at; /* the local quarter of an hour that `offset` belongs to */
    /* Of that quarter of an hour. Without a zone, these are guesses from the usual dates. */
    sim_ns repeats_after; /* not 0: clocks go back, so it occurs again; `offset` is the first */
    bool is_near_change;  /* clocks go back within two hours */
};

/* Accepts UTC, +02:00 and Europe/Berlin. A name changes the variable TZ of the process. */
bool calendar_set_zone(struct calendar *c, const char *zone);

enum { STAMP_NO_YEAR = 1, STAMP_NO_ZONE = 2, STAMP_WHOLE_SECONDS = 4 };
/* The time of a line from its own or its wrapper's stamp, or TIME_NONE. Sets the flags *lacks. */
sim_ns calendar_instant(struct calendar *c, struct stamp own, struct stamp wrapper, uint8_t *lacks);

/* A length as Go and Java write it: 1m2.5s, 1200 ms. At most a day. */
sim_ns stamp_length(const char *text, size_t length);

/* RFC 3339: 2026-12-25T03:08:11.733513Z. The time of day begins at STAMP_CLOCK. */
#define STAMP_CLOCK 11
struct phrase stamp_text(sim_ns instant, char separator); /* 'T' or ' ' */

#endif
