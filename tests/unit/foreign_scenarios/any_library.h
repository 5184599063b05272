/* Tests that every foreign Raft library must pass. */
#ifndef CONCLAVE_TESTS_FOREIGN_ANY_LIBRARY_H
#define CONCLAVE_TESTS_FOREIGN_ANY_LIBRARY_H

#include "tests/unit/scenarios/running.h"

/* The beginning of a scenario with five servers, 30 s, and a client. */
#define FIVE_SERVERS(algorithm_)                                                                   \
    "duration: 30s\ncluster: {nodes: 5}\nalgorithm: " algorithm_ "\n"                              \
    "network: {latency: \"uniform(1ms, 5ms)\"}\nworkload: {interval: 100ms, guard: quorum}\n"

/* The scenario `yaml` must crash the leader once. */
void elects_again_after_a_crash(struct running *r, const char *yaml);
/* Runs the example of each kind of fault, followed by a crash of the leader. `algorithm` is the
 * name of the algorithm with options. They must allow a new leader within a second. */
void lives_through_every_kind_of_fault(struct running *r, const char *algorithm);
/* A cluster of one server, which is a majority by itself, also after restarts. */
void a_lone_server_leads(struct running *r, const char *algorithm);
/* The scenario `yaml` must hand leadership to n3 in the end. */
void hands_over_to_n3_within_a_few_messages(struct running *r, const char *yaml);
/* Its options or its notes say of each technique whether it has it. */
void describes_each_technique(const struct algorithm *library);

#endif
