/* Writes the results of `why` as keys of the open JSON object. Runs nothing. */
#ifndef CONCLAVE_EXPLAIN_WHY_JSON_H
#define CONCLAVE_EXPLAIN_WHY_JSON_H

#include "analysis/base/json.h"
#include "analysis/explain/election_diff.h"
#include "analysis/explain/why_election.h"

void why_json_election(struct json *j, const struct why_election *found);
void why_json_counterfactual(struct json *j, const struct election_diff *diff);

#endif
