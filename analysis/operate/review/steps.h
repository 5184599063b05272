/* How people make a change: the rollout of the system's file, fitted to the user's input. */
#ifndef CONCLAVE_REVIEW_STEPS_H
#define CONCLAVE_REVIEW_STEPS_H

#include "analysis/base/json.h"
#include "analysis/operate/advice/rollout.h"
#include "analysis/operate/import/ways.h"

struct change_step {
    struct rollout_step words; /* with edits, `lines` has their texts */
    const struct edit *edits;
    uint32_t edit_count;
    const char *run_in;   /* `lines` are commands for this program, such as "shell"; or NULL */
    const char *wait_for; /* the command in `where` that shows a member back; or NULL */
};

/* A plain algorithm has no steps. */
struct change_steps {
    struct change_step *list;
    uint32_t count;
    struct cluster *cluster;         /* NULL: the user gave a scenario */
    const struct yaml *placeholders; /* of the system's file; or NULL */
    struct arena *arena;
};

/* For the candidate's adjustments, which make these changes. `cluster` can be NULL. */
struct change_steps change_steps_of(struct advice_search *search, const struct candidate *candidate,
                                    const struct fix_changes *changes, struct cluster *cluster);

/* ---- steps_words.c --------------------------------------------------------------------------- */

/* A sentence, and the lines that follow it. */
struct step_part {
    const char *say, *lines; /* either can be NULL */
};

/* Gives the part with this index, from 0. False: there is none. Equal edits of several files are
 * one part. */
bool change_step_part(const struct change_steps *all, const struct change_step *step,
                      uint32_t index, struct step_part *part);
/* Writes the key "steps". */
void change_steps_json(struct json *j, const struct change_steps *all);

#endif
