/* The bugs of a lock's client that took effect in a run. An option alone is no evidence. */
#ifndef CONCLAVE_EXPLAIN_LOCK_BUGS_H
#define CONCLAVE_EXPLAIN_LOCK_BUGS_H

#include "analysis/base/json.h"
#include "analysis/explain/history/lock_incidents.h"

#define CLIENT_BUG_KINDS 6u

struct client_bugs {
    struct client_bug {
        uint64_t count; /* of its incidents */
        struct timed_incident first;
    } of[CLIENT_BUG_KINDS]; /* the worst kind first */
};

/* Repeats a run of `lock`; other algorithms have no such bugs. False: *failure says why. */
bool client_bugs_find(const struct run_record *record, struct client_bugs *bugs,
                      struct failure *failure);
/* Writes a line for each bug. */
void client_bugs_print(FILE *out, const struct scenario *s, const struct client_bugs *bugs);
/* Writes the array `client_bugs`, unless it would be empty. */
void client_bugs_json(struct json *j, const struct scenario *s, const struct client_bugs *bugs);

#endif
