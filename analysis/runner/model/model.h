/* A scenario in words: the model that Conclave has understood. Its values are the effective ones,
 * so that the author sees a misreading before any run. */
#ifndef CONCLAVE_RUNNER_MODEL_H
#define CONCLAVE_RUNNER_MODEL_H

#include "scenarios/language/language.h"
#include "scenarios/language/text/arena.h"

/* A heading, an empty line, and rows of at most 100 columns. The text lives in the arena. It has
 * names from the user, so print it through text_out(), or escape it. */
const char *model_text(struct arena *arena, const struct scenario *scenario);

#endif
