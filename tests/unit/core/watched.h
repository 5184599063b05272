/* A finished run with its whole history, for tests that explain elections. */
#ifndef CONCLAVE_TESTS_WATCHED_H
#define CONCLAVE_TESTS_WATCHED_H

#include "analysis/explain/election/cause.h"
#include "analysis/runner/run_one.h"
#include "scenarios/language/language.h"

#define RAFT                                                                                       \
    "duration: 30s\ncluster: {nodes: 5}\nalgorithm: raft\n"                                        \
    "raft: {election_timeout: 150ms..300ms, heartbeat_interval: 75ms}\nworkload: {interval: 0s}\n"

struct watched {
    struct document *document;
    struct scenario *scenario;
    struct history history;
    struct run_record record;
};

/* Runs the text of a scenario. Free the run with unwatch(). */
void watch(struct watched *w, const char *text, uint64_t seed);
void unwatch(struct watched *w);

/* Explains the election with this number. Numbers begin at 1. */
struct explanation explain(const struct watched *w, uint32_t number);

#endif
