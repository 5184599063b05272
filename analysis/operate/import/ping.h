/* Turns measured round trips into latencies and losses for a scenario. */
#ifndef CONCLAVE_IMPORT_PING_H
#define CONCLAVE_IMPORT_PING_H

#include "analysis/operate/import/cluster.h"

/* The round trips to one host, or between two sites. */
struct measured {
    const char *from; /* as in the file; "": the machine that sent the pings */
    const char *to;
    const char *address; /* the address behind the name; or "" */
    int64_t *times;      /* one-way latencies in ns, sorted */
    uint32_t count;
    double lost; /* share of the round trips, or of the packets in a one-way table; NAN: unknown */
    unsigned line;
    uint32_t sent;     /* 0: unknown */
    const char *doubt; /* why the times are not the measured ones; or NULL */
};

struct measurements {
    const struct import_file *file;
    struct measured *list;
    uint32_t count;
    uint32_t skipped; /* rows without a time */
    bool table; /* between sites, and not from one machine */
    bool is_one_way;    /* the times of a table belong to one direction */
    const char **sites; /* the different names in a table */
    uint32_t site_count;
};

/* As the scenario writes them; `loss` is "" if nothing was lost. */
struct ping_values {
    const char *latency, *loss;
};

struct ping_link {
    const char *from, *to; /* n1, or the name of a region */
    struct ping_values values;
    const char *comment; /* or NULL */
    bool is_directed;
};

struct ping_region {
    const char *name, *nodes; /* "[n1, n2]" */
};

struct ping {
    struct ping_values all; /* of all links without an own entry */
    const char *comment;
    struct ping_link *links;
    struct ping_region *regions;
    uint32_t link_count, region_count;
    uint32_t placed; /* members at the sites of a table */
};

/* Reads the output of ping, fping or mtr, or a table of round trips between sites, and matches its
 * hosts with the members. Returns false after a diagnostic. */
bool ping_read(struct cluster *cluster, const struct import_file *file, struct ping *into);

/* Sorted times as a distribution. They stand in the scenario itself, so that it needs no other
 * file. */
const char *samples_text(struct arena *arena, const int64_t *times, uint32_t count);

/* measurements.c: the first step of ping_read(). */
bool measurements_read(struct cluster *cluster, const struct import_file *file,
                       struct measurements *into);

#endif
