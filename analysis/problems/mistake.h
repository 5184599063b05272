/* Writes the mistakes in the set-up of a real cluster: as JSON, as YAML and in words. */
#ifndef CONCLAVE_PROBLEMS_MISTAKE_H
#define CONCLAVE_PROBLEMS_MISTAKE_H

#include "analysis/base/json.h"
#include "scenarios/language/read/mistake.h"

/* Sentences about what to check. */
const char *mistake_check(const struct mistake *m);

/* Writes the key "mistakes". */
void mistakes_json(struct json *j, const struct mistakes *mistakes);

/* Writes one entry of `observed.mistakes` on one line, without a line end. */
void mistake_write_yaml(FILE *out, const struct mistake *m);

/* Writes the clause, its places and what to check, without a line end: "e2's disk is full
 * (e2.log:88). Check the free space …" */
void mistake_write(FILE *out, const struct mistake *m);

#endif
