/* Compares Conclave with the cluster fixture of the C Raft library (Debian's libraft-dev). Both
 * simulate five Raft servers with heartbeats every 50 ms and without faults. Prints simulated hours
 * per second and the ratios. The fixture computes no trace hash, so Conclave runs without its
 * hash, too. */
#define _POSIX_C_SOURCE 200809L
#include <stdio.h>

#ifndef CONCLAVE_HAVE_LIBRAFT

int main(void)
{
    puts("libraft-dev is not installed: no comparison");
    return 0;
}

#else

#include <math.h>
#include <raft.h>
#include <raft/fixture.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "analysis/runner/run_one.h"
#include "scenarios/language/language.h"

#define SERVERS 5
#define HOURS_OURS 2
#define MINUTES_RIVAL 10
#define TRIES 5

static double now(void)
{
    struct timespec t;
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &t);
    return (double) t.tv_sec + (double) t.tv_nsec * 1e-9;
}

static int apply(struct raft_fsm *, const struct raft_buffer *, void **result)
{
    *result = NULL;
    return 0;
}

static void require(int status)
{
    if (status != 0)
        exit(3);
}

static double rival(void)
{
    static struct raft_fixture fixture;
    struct raft_fsm fsms[SERVERS];
    struct raft_configuration configuration;
    memset(&fixture, 0, sizeof fixture);
    memset(fsms, 0, sizeof fsms);
    for (unsigned i = 0; i < SERVERS; i++) {
        fsms[i].version = 1;
        fsms[i].apply = apply;
    }
    require(raft_fixture_initialize(&fixture));
    for (unsigned i = 0; i < SERVERS; i++)
        require(raft_fixture_grow(&fixture, &fsms[i]));
    require(raft_fixture_configuration(&fixture, SERVERS, &configuration));
    require(raft_fixture_bootstrap(&fixture, &configuration));
    raft_configuration_close(&configuration);
    require(raft_fixture_start(&fixture));
    for (unsigned i = 0; i < SERVERS; i++) {
        raft_set_heartbeat_timeout(raft_fixture_get(&fixture, i), 50);
        raft_set_election_timeout(raft_fixture_get(&fixture, i), 150);
        raft_fixture_set_network_latency(&fixture, i, 3);
        raft_fixture_set_disk_latency(&fixture, i, 0);
    }
    if (!raft_fixture_step_until_has_leader(&fixture, 60000))
        exit(3);
    double begun = now();
    raft_fixture_step_until_elapsed(&fixture, MINUTES_RIVAL * 60 * 1000);
    double took = now() - begun;
    raft_fixture_close(&fixture);
    return MINUTES_RIVAL / 60.0 / took;
}

static double ours(bool without_hash)
{
    static const char text[] = "duration: 2h\ncluster: {nodes: 5}\nalgorithm: raft\n"
                               "raft: {heartbeat_interval: 50ms}\nnetwork: {latency: 3ms}\n";
    struct source source = {.name = "bench", .text = text, .length = sizeof text - 1};
    struct diagnostics d = {0};
    struct document *document = document_open(&source, &d);
    struct scenario *s = document_scenario(document, NULL, NULL, 0, NULL, &d);
    struct worker *w = worker_create_with(
        s, &(struct worker_options){MEMORY_MAX_DEFAULT, .without_hash = without_hash});
    struct run_record record;
    double begun = now();
    if (!worker_run(w, 1, UINT64_MAX, &record))
        exit(3);
    double took = now() - begun;
    run_record_free(&record);
    worker_free(w);
    scenario_free(s);
    document_free(document);
    return HOURS_OURS / took;
}

/* The fastest of several tries in turn, because other programs can only slow a run down. */
int main(void)
{
    double hashed = 0, plain = 0, them = 0;
    for (int i = 0; i < TRIES; i++) {
        hashed = fmax(hashed, ours(false));
        plain = fmax(plain, ours(true));
        them = fmax(them, rival());
    }
    printf("steady 50 ms heartbeats, five servers, simulated hours a second:\n"
           "  libraft's fixture         %8.2f\n"
           "  conclave with the hash    %8.2f %6.1fx\n"
           "  conclave without the hash %8.2f %6.1fx\n",
           them, hashed, hashed / them, plain, plain / them);
    return 0;
}

#endif
