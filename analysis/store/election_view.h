/* The view with one row for each election: its run's algorithm, variant and seed, and its times in
 * milliseconds. It is for the users' SQL; no command reads it. */
#ifndef CONCLAVE_STORE_ELECTION_VIEW_H
#define CONCLAVE_STORE_ELECTION_VIEW_H

#include "analysis/store/names.h"

#define ELECTION_VIEW "conclave_election"
#define ELECTION_VIEW_SINCE 10

/* The statement that makes the view; free it with sqlite3_free(). A conversion must have chosen the
 * names of its new columns. */
char *election_view_sql(const struct names *names);

#endif
