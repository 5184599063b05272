/* What a verdict needs to know about a run's scenario. The database holds it, because the scenario
 * cannot be rebuilt without its program or plug-in. */
#ifndef CONCLAVE_STORE_STORED_FACTS_H
#define CONCLAVE_STORE_STORED_FACTS_H

#include "analysis/record/run_record.h"
#include "analysis/store/read/run_rows.h"
#include "analysis/store/rows.h"
#include "analysis/store/stored_scenario.h"
#include "sim/scenario.h"

struct scenario_facts {
    bool is_known; /* false: the other members are 0 */
    sim_ns settle, timeout, write_interval;
    unsigned constants; /* scenario_constants() */
    sim_ns extension;   /* of one run; see runner/extension.h */
};

struct scenario_facts scenario_facts_of(const struct scenario *scenario);
/* The same, with the extension of this run. */
struct scenario_facts scenario_facts_of_run(const struct run_record *record);

/* Puts the columns of the table `conclave_summary` from `settle_ns` to `extension_ns`. */
void stored_facts_put(struct row *row, const struct run_record *record);
/* Puts the column `drawn` of the table `run`. */
void stored_facts_put_drawn(struct row *row, const struct scenario *scenario);

/* The facts of a run, from RUN_ROWS_FACTS. They are unknown for a run before schema 10. */
struct scenario_facts stored_facts_next(struct run_rows *rows, int64_t run);
/* What the rebuilt scenario of such a run tells. `timeout` is 0 without its original files. */
struct scenario_facts stored_facts_rebuilt(const struct stored_scenario *stored);

/* The expectations that must hold in every run of a variant. */
struct binding_expectations {
    const char **texts;
    size_t count;
};

/* Adds those of one run. Before schema 10, only the scenario says which are `sometimes`: it is
 * rebuilt into *stored. If its text is unreadable, all of them bind. False with *failure. */
[[nodiscard]] bool binding_read(struct database *d, int64_t run, struct stored_scenario *stored,
                                struct arena *arena, struct binding_expectations *into,
                                struct failure *failure);
[[nodiscard]] bool binding_has(const struct binding_expectations *binding, const char *text);

#endif
