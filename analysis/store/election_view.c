#include "analysis/store/election_view.h"

#include <sqlite3.h>

char *election_view_sql(const struct names *names)
{
    return sqlite3_mprintf(
        "CREATE VIEW IF NOT EXISTS " ELECTION_VIEW " AS SELECT"
        " r.id AS run_id, r.scenario, r.system, r.algorithm, r.variant, r.seed, r.nodes,"
        " r.parameters, r.outcome AS run_outcome,"
        " e.number, e.trigger, e.%scause AS cause, f.kind AS fault, e.outcome,"
        " e.previous_leader, e.winner, e.term, e.rounds, e.candidates, e.messages,"
        " e.vacant_ns / 1e6 AS vacant_ms,"
        " e.started_ns / 1e6 AS started_ms,"
        " e.decided_ns / 1e6 AS decided_ms,"
        " e.recognized_ns / 1e6 AS recognized_ms,"
        " CASE WHEN e.started_ns >= e.vacant_ns AND " ELECTION_IS_FAILOVER
        " THEN (e.started_ns - e.vacant_ns) / 1e6 END"
        " AS detection_ms,"
        " (e.decided_ns - e.started_ns) / 1e6 AS election_ms,"
        " CASE WHEN " ELECTION_IS_FAILOVER " THEN (e.decided_ns - e.vacant_ns) / 1e6 END"
        " AS failover_ms,"
        " r.duration_ns / 1e6 AS run_end_ms"
        " FROM election AS e JOIN run AS r ON r.id = e.run_id"
        " LEFT JOIN fault AS f ON f.run_id = e.run_id AND f.%snumber = e.%sfault",
        names_prefix_of(names, TABLE_ELECTION, "cause"),
        names_prefix_of(names, TABLE_FAULT, "number"),
        names_prefix_of(names, TABLE_ELECTION, "fault"));
}
