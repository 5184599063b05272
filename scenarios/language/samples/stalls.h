/* Reads a recording of stalls, as `conclave probe` writes it:
 *
 *     kind,start_unix,length_ms
 *     begin,1798168041.6060,0
 *     fsync,1798168091.5228,115.7
 *     wake,1798168154.9874,>=1000
 *     end,1798168701.6060,0
 *
 * `>=` marks a length that is only a lower bound, and `~` an estimate. In both cases the stall can
 * have been longer, which `lower_bounds` records. The lines can have any order. */
#ifndef CONCLAVE_LANGUAGE_STALLS_H
#define CONCLAVE_LANGUAGE_STALLS_H

#include "scenarios/language/samples/samples.h"

#define STALLS_HEADING "kind,start_unix,length_ms"
/* Without `begin` or `end`, the recording reaches so far beyond its stalls. */
#define STALLS_MARGIN (30 * SECOND)

enum stall_kind { STALL_WAKE, STALL_FSYNC, STALL_CUT, STALL_KIND_COUNT };
extern const char *const stall_words[STALL_KIND_COUNT];  /* in the file */
extern const char *const stall_faults[STALL_KIND_COUNT]; /* the faults that play them */

/* All times count from 1970. */
struct stall_file {
    struct recorded_stall *stalls[STALL_KIND_COUNT]; /* in the order of time */
    uint32_t counts[STALL_KIND_COUNT];
    sim_ns begin, end;
    bool has_span; /* the file has the lines `begin` and `end` */
    bool lower_bounds;
    struct slice text; /* that was read */
};

/* The result lies in the arena. False: *error says why. */
bool stalls_read(struct arena *arena, struct slice text, struct stall_file *into,
                 struct file_error *error);

#endif
