/* Writes the misconfigurations of a real cluster: as JSON, as YAML and in words. */
#ifndef CONCLAVE_PROBLEMS_MISCONFIGURATION_H
#define CONCLAVE_PROBLEMS_MISCONFIGURATION_H

#include "analysis/base/json.h"
#include "scenarios/language/read/misconfiguration.h"

/* Sentences about what to check. */
const char *misconfiguration_check(const struct misconfiguration *m);

/* Writes the key "mistakes". */
void misconfigurations_json(struct json *j, const struct misconfigurations *misconfigurations);

/* Writes one entry of `observed.mistakes` on one line, without a line end. */
void misconfiguration_write_yaml(FILE *out, const struct misconfiguration *m);

/* Writes the clause, its places and what to check, without a line end: "e2's disk is full
 * (e2.log:88). Check the free space …" */
void misconfiguration_write(FILE *out, const struct misconfiguration *m);

#endif
