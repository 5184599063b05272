/* A sighting is one line's evidence about the state of one member, independent of the system. The
 * member wrote the line itself, or a reporter did: a peer that logs about it. */
#ifndef CONCLAVE_LOGS_SIGHTINGS_H
#define CONCLAVE_LOGS_SIGHTINGS_H

#include "analysis/operate/logs/read/log.h"

enum sighting_kind {
    SEEN_NOTHING,
    /* The member's own lines. */
    SEEN_START,
    SEEN_EXIT,
    SEEN_JOIN, /* it leads or follows */
    SEEN_CANDIDACY,
    SEEN_LINE,
    SEEN_TRACE, /* an unknown line in its log, which another program can have written */
    /* A reporter's lines. */
    SEEN_ANSWER,
    SEEN_RESET, /* of a connection, by a partition */
    SEEN_CLOSING,
    SEEN_REFUSAL,
    SEEN_SILENCE
};

struct sighting {
    sim_ns at, until; /* if a reporter logs only state changes, `until` is its next one */
    const struct log_event *event; /* NULL: the line is no event */
    uint32_t file, line;
    name_id member, reporter;
    uint8_t kind;
    bool is_first_try; /* the reporter has just started, and may have a wrong address */
};

/* Those of the members from `first` to `last`, in the order of members and then of time. */
struct sightings {
    name_id first, last;
    struct sighting *list; /* owned */
    uint32_t count;
};

/* Set `first` and `last` before. A further call replaces the list. */
void sightings_find(struct sightings *all, const struct log_events *log);

#endif
