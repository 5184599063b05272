#include "analysis/store/read/runs.h"

#include "analysis/store/inputs.h"

struct selection select_runs(struct database *d, struct listed_run *row, struct failure *failure)
{
    selected_columns columns = {INTO(&row->id, "id"),
                                INTO(&row->seed, "seed"),
                                INTO(&row->configuration, database_configuration(d)),
                                INTO(&row->duration, "duration_ns / 1e9"),
                                INTO(&row->trace_hash, "trace_hash"),
                                INTO(&row->events, "events")};
    return selection_open(d, columns, ALL_RUNS, failure, "run ORDER BY id");
}

struct selection select_named_runs(struct database *d, struct named_run *row,
                                   struct failure *failure)
{
    selected_columns columns
        = {INTO(&row->id, "id"),
           INTO(&row->seed, "seed"),
           INTO(&row->nodes, "nodes"),
           INTO(&row->duration, "duration_ns / 1e9"),
           INTO(&row->scenario, "scenario"),
           INTO(&row->variant, "variant"),
           INTO(&row->algorithm, "algorithm"),
           INTO(&row->system, "system"),
           INTO(&row->parameters, "parameters"),
           INTO(&row->limited,
                "outcome IN ('event_limit', 'program_timeout', 'unsupported', 'not_started')")};
    return selection_open(d, columns, ALL_RUNS, failure, "run ORDER BY id");
}

struct selection select_parameters(struct database *d, int64_t run, struct stored_parameter *row,
                                   struct failure *failure)
{
    selected_columns columns
        = {INTO(&row->key, "j.key"), INTO(&row->value, "ifnull(j.value, 'null')")};
    return selection_open(d, columns, run, failure,
                          "run, json_each(run.parameters) AS j WHERE run.id = ?1 ORDER BY j.key");
}

struct selection select_settings(struct database *d, int64_t run, struct stored_setting *row,
                                 struct failure *failure)
{
    selected_columns columns
        = {INTO(&row->key, "j.key"), INTO(&row->value, "ifnull(j.value, 'null')"),
           INTO(&row->is_drawn, "j.key IN (SELECT value FROM json_each(run.drawn))")};
    return selection_open(d, columns, run, failure,
                          "run, json_each(run.parameters) AS j WHERE run.id = ?1 ORDER BY j.id");
}

struct selection select_settings_in(struct database *d, const char *parameters,
                                    struct stored_setting *row, struct failure *failure)
{
    selected_columns columns
        = {INTO(&row->key, "key"), INTO(&row->value, "value"), INTO(&row->is_drawn, "0")};
    return selection_open(d, columns, ALL_RUNS, failure, "json_each(%Q) ORDER BY id", parameters);
}

/* A run may have no row in `origin`. */
#define ORIGIN(column) "(SELECT " column " FROM origin WHERE run_id = run.id)"

struct selection select_contents(struct database *d, int64_t run, struct run_contents *row,
                                 struct failure *failure)
{
    selected_columns columns
        = {INTO(&row->scenario, "scenario"),
           INTO(&row->scenario_text, "scenario_text"),
           INTO(&row->variant, "variant"),
           INTO(&row->algorithm, "algorithm"),
           INTO(&row->seed, "seed"),
           INTO(&row->knows_drawn_keys, "drawn IS NOT NULL"),
           INTO(&row->version, "version || ifnull('+' || nullif(" ORIGIN("build") ", ''), '')"),
           INTO(&row->inputs, INPUTS_LINES_SQL(ORIGIN("inputs")))};
    return selection_open(d, columns, run, failure, "run WHERE id = ?1");
}

/* All columns of `run` and `origin` that select_contents() and select_settings() read, but the
 * seed. */
#define CONTENTS_OF(id)                                                                            \
    "(SELECT scenario, scenario_text, variant, algorithm, parameters, version, " ORIGIN(           \
        "build") ", " ORIGIN("inputs") " FROM run WHERE run.id = " id ")"

struct selection select_equal_predecessor(struct database *d, int64_t run, int64_t *predecessor,
                                          struct failure *failure)
{
    selected_columns columns = {INTO(predecessor, "id")};
    return selection_open(d, columns, run, failure, "run WHERE id = ?1 - 1 AND %s IS %s",
                          CONTENTS_OF("?1 - 1"), CONTENTS_OF("?1"));
}

struct selection select_description(struct database *d, int64_t run, struct run_description *row,
                                    struct failure *failure)
{
    selected_columns columns = {
        INTO(&row->algorithm, "CASE WHEN system IN ('', algorithm) THEN algorithm ELSE system || "
                              "' (' || algorithm || ')' END"),
        INTO(&row->settings, "ifnull((SELECT group_concat(key || '=' || value, ', ') FROM "
                             "json_each(parameters)), 'none')"),
        INTO(&row->version, "version"), INTO(&row->nodes, "nodes"),
        INTO(&row->duration, "duration_ns / 1e9")};
    return selection_open(d, columns, run, failure, "run WHERE id = ?1");
}

struct selection select_changed_settings(struct database *d, int64_t run, const char *now,
                                         const char **changes, struct failure *failure)
{
    selected_columns columns = {INTO(
        changes, "group_concat(a.key || ' was ' || a.value || ' and is now ' || b.value, ', ')")};
    return selection_open(
        d, columns, run, failure,
        "origin, json_each(settings) AS a JOIN json_each(%Q) AS b ON a.key = b.key AND a.value <> "
        "b.value WHERE run_id = ?1 AND a.key NOT LIKE 'terms.%%'",
        now);
}

bool select_other_texts(struct database *d, int64_t *runs, struct failure *failure)
{
    selected_columns columns = {INTO(runs, "count(*)")};
    return selection_first(
        selection_open(d, columns, ALL_RUNS, failure,
                       "run AS other JOIN run AS newest USING (scenario, variant)"
                       " WHERE newest.id = (SELECT max(id) FROM run)"
                       " AND other.scenario_text <> newest.scenario_text"));
}

bool select_overview(struct database *d, struct stored_overview *row, struct failure *failure)
{
    selected_columns columns = {INTO(&row->scenarios, "count(DISTINCT scenario)"),
                                INTO(&row->algorithms, "count(DISTINCT algorithm)"),
                                INTO(&row->cluster_sizes, "count(DISTINCT nodes)"),
                                INTO(&row->seeds, "count(DISTINCT seed)"),
                                INTO(&row->first_seed, "min(seed)"),
                                INTO(&row->last_seed, "max(seed)"),
                                INTO(&row->simulated, "total(duration_ns) / 1e9")};
    return selection_first(selection_open(d, columns, ALL_RUNS, failure, "run"));
}

struct selection select_early_ends(struct database *d, struct stored_early_end *row,
                                   struct failure *failure)
{
    selected_columns columns
        = {INTO(&row->run, "id"), INTO(&row->at, "duration_ns / 1e9"),
           INTO(&row->at_event_limit, "outcome = 'event_limit'"),
           INTO(&row->message, "(SELECT message FROM traffic WHERE run_id = id AND sent > 0"
                               " ORDER BY sent DESC, message LIMIT 1)"),
           INTO(&row->share, "(SELECT max(sent) / total(sent) FROM traffic WHERE run_id = id)")};
    return selection_open(d, columns, ALL_RUNS, failure,
                          "run WHERE outcome NOT IN ('completed', 'observed') ORDER BY id");
}
