/* The part of `why` about split brain and lost writes, and the JSON that every answer has. */
#ifndef CONCLAVE_EXPLAIN_WHY_HARM_H
#define CONCLAVE_EXPLAIN_WHY_HARM_H

#include "analysis/explain/story.h"

/* Prints the member `story` of a JSON object if `j` is not NULL, else text. */
void why_harm_print_story(const struct run_record *record, const struct story *story,
                          struct json *j);
/* Writes the members `harms`, `storms`, `assumptions` and `untested`. */
void why_harm_json(const struct run_record *record, struct json *j);

#endif
