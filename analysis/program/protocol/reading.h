/* Reads the lines of a program, and says what is wrong with them. Each failure continues the words
 * "the program". Each list of names ends with NULL. */
#ifndef CONCLAVE_PROGRAM_READING_H
#define CONCLAVE_PROGRAM_READING_H

#include "analysis/base/failure.h"
#include "analysis/base/json_span.h"
#include "analysis/program/protocol/bytes.h"
#include "sim/time.h"

bool reading_line(const struct bytes *line, struct json_span *value, struct failure *failure);
/* Sets values[i] to the value of keys[i], if the object has it. Other keys are errors. */
bool reading_object(struct json_span object, const char *what, const char *const *keys,
                    struct json_span *values, struct failure *failure);
/* Finds the value among the names. */
bool reading_choice(struct json_span value, const char *what, const char *const *names,
                    unsigned *index, struct failure *failure);
/* Whether the value is a list, or null. */
bool reading_list(struct json_span value, const char *what, struct failure *failure);
/* Whether the value is true or false; no value means false. */
bool reading_flag(struct json_span value, const char *what, bool *flag, struct failure *failure);
/* Whether the value is a time or a duration; null means SIM_FOREVER. */
bool reading_time(struct json_span value, const char *what, sim_ns *time, struct failure *failure);
/* Whether the `error` of an answer is null. */
bool reading_error(struct json_span value, struct failure *failure);
/* Reports a value that is wrong or missing. Returns false. */
bool reading_refuse(struct json_span value, const char *what, const char *expected,
                    struct failure *failure);

#endif
