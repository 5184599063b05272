/* The fourth step: puts a story into words, a database or a scenario. Without memory, the arena of
 * the story's log fails. */
#ifndef CONCLAVE_LOGS_TELL_H
#define CONCLAVE_LOGS_TELL_H

#include "analysis/logs/command.h"
#include "analysis/logs/tell/fit.h"
#include "analysis/store/writer.h"

/* Without `all`, a long story is shortened. */
void narrate_story(FILE *out, const struct story *s, bool all, int columns);
/* Writes keys into an open object. */
void narrate_json(struct json *j, const struct story *s);

/* A page for a postmortem, or Markdown for a ticket. Both have the same content; only the page has
 * a picture. Neither names a folder of this machine or an option. */
void page_write(FILE *out, const struct story *s, const struct fit *fit, bool markdown);
void page_draw(FILE *out, const struct story *s);

/* Adds one observed run to the tables of simulated runs, and commits it. False: the failure of the
 * story's log says why. */
bool story_store(const struct story *s, struct store *store);

/* Writes request->output, and recordings of stalls beside it. False: `wrong` or the failure of the
 * story's log says why; if neither does, memory is out. */
bool story_write_scenario(const struct story *s, const struct logs_request *request,
                          struct fit *fit, struct diagnostics *wrong);
/* Makes the same scenario without keeping it, and sets fit->cure if it reproduces the story.
 * Logs that give no scenario get a fit without runs. False: as above. */
bool story_find_cure(const struct story *s, const struct logs_request *request, struct fit *fit,
                     struct diagnostics *wrong);

#endif
