/* Which versions measure a metric in the same way. Versions have the form "0.14.0", with or without
 * the digest of a build. */
#ifndef CONCLAVE_RUNNER_VERSION_CHANGES_H
#define CONCLAVE_RUNNER_VERSION_CHANGES_H

#define ELECTION_MESSAGES "election.messages" /* a column, in the place of a metric */

/* The last version that changed the metric, if that is later than `version`; else NULL. */
const char *version_that_changed(const char *metric, const char *version);

/* False only if both versions are known to measure the metric in the same way. */
bool versions_may_differ_in(const char *metric, const char *one, const char *other);

/* Whether two versions count split brain by different rules. */
bool versions_differ_in_split_brain(const char *one, const char *other);
#define SPLIT_BRAIN_RULES_DIFFER                                                                   \
    "These versions count split brain by different rules; repeat the old runs."

#endif
