/* Turns a story into a scenario. Where lines allow several causes, runs decide. */
#ifndef CONCLAVE_LOGS_SCENARIO_H
#define CONCLAVE_LOGS_SCENARIO_H

#include "analysis/logs/command.h"
#include "analysis/logs/tell/fit.h"

/* Writes request->output, and recordings of stalls beside it. False: `wrong` or the failure of the
 * story's log says why; if neither does, memory is out. */
bool story_write_scenario(const struct story *s, const struct logs_request *request,
                          struct fit *fit, struct diagnostics *wrong);

/* Makes the same scenario without keeping it, and sets fit->cure if it reproduces the story.
 * Logs that give no scenario get a fit without runs. False: as above. */
bool story_find_cure(const struct story *s, const struct logs_request *request, struct fit *fit,
                     struct diagnostics *wrong);

#endif
