/* The list `objectives:` of a scenario, or of a stored run. */
#ifndef CONCLAVE_LANGUAGE_READ_OBJECTIVES_H
#define CONCLAVE_LANGUAGE_READ_OBJECTIVES_H

#include "scenarios/language/expression/objective.h"

struct objectives {
    struct objective {
        const char *text; /* as written */
        const struct objective_term *root;
    } * all;
    uint32_t count;
};

/* The result lives in the arena, and borrows nothing. It is empty if the arena fails. */
struct objectives scenario_objectives(struct arena *arena, const struct scenario *scenario);
/* The same without the rest of the scenario, whose files and plug-ins may be gone. It is also empty
 * after a diagnostic. */
struct objectives source_objectives(struct arena *arena, const struct source *source,
                                    const struct override *overrides, unsigned override_count,
                                    struct diagnostics *diagnostics);

/* Whether it has objectives, expectations, or steps that check something. Otherwise it is an
 * experiment. */
bool scenario_has_goals(const struct scenario *scenario);
bool scenario_has_objectives(const struct scenario *scenario);

/* For the table of keys: reports the errors of the list. */
struct reader;
void read_objectives(struct reader *r, const struct yaml *value, void *base);

#endif
