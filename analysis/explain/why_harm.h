/* The part of `why` about grave harms: those that are worse than an outage. */
#ifndef CONCLAVE_EXPLAIN_WHY_HARM_H
#define CONCLAVE_EXPLAIN_WHY_HARM_H

#include "analysis/explain/story.h"

/* Prints the sentence of a harm that the run has, as a line. */
void why_harm_print(const struct run_record *record, enum harm_kind harm);
/* Prints a line for each grave harm of the run that is less bad than `explained`. */
void why_harm_print_others(const struct run_record *record, enum harm_kind explained);
/* Prints a line about the worst harm of the run, if it is grave and worse than `explained`. */
void why_harm_print_worse(const struct run_record *record, enum harm_kind explained);
/* Prints the member `story` of a JSON object if `j` is not NULL, else text. */
void why_harm_print_story(const struct run_record *record, const struct story *story,
                          struct json *j);
/* Writes the members `harms` and `assumptions`. */
void why_harm_json(const struct run_record *record, struct json *j);

#endif
