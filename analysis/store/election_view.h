/* The view with one row for each election: its run's algorithm, variant and seed, and its times in
 * milliseconds. It is for the users' SQL; no command reads it. */
#ifndef CONCLAVE_STORE_ELECTION_VIEW_H
#define CONCLAVE_STORE_ELECTION_VIEW_H

#include "analysis/store/names.h"

#define ELECTION_VIEW "conclave_election"
#define ELECTION_VIEW_SINCE 10

/* election_is_failover() in SQL, for the table `election AS e`. Logs, and runs before 0.15.0, also
 * have failovers after a timeout; they are the runs without the metric `flapping`. */
/* Since 0.16.0, a timeout that ends the hang of a leader is a failover, too. */
#define ELECTION_IS_FAILOVER                                                                       \
    "e.vacant_ns IS NOT NULL AND (e.trigger IS NOT 'timeout' OR NOT EXISTS"                        \
    " (SELECT 1 FROM metric m WHERE m.run_id = e.run_id AND m.name = 'flapping')"                  \
    " OR (EXISTS (SELECT 1 FROM metric m WHERE m.run_id = e.run_id AND m.name = "                  \
    "'false_failovers')"                                                                           \
    " AND EXISTS (SELECT 1 FROM conclave_leader_loss l WHERE l.run_id = e.run_id"                  \
    " AND l.begin_ns = e.vacant_ns AND l.outcome = 'successor')))"

/* The statement that makes the view; free it with sqlite3_free(). A conversion must have chosen the
 * names of its new columns. */
char *election_view_sql(const struct names *names);

#endif
