/* The limits of Conclave: how much a user can ask for. `conclave describe limits` prints this
 * table, and each message about a limit is a sentence of this table. */
#ifndef CONCLAVE_LANGUAGE_LIMITS_H
#define CONCLAVE_LANGUAGE_LIMITS_H

#include <stddef.h>
#include <stdint.h>

#include "sim/base/pool.h"
#include "sim/scenario.h"

/* The limits that arrays need as constants. */
#define YAML_LENGTH_MAX ((size_t) 1024 * 1024)
#define YAML_DEPTH_MAX 64
#define SAMPLE_BYTES_MAX ((size_t) 16 * 1024 * 1024)
#define LOG_LINE_MAX 65536u
#define LOG_NAMES_MAX 30000u
#define PLUGIN_ALGORITHMS_MAX 64u
#define PROGRAM_NAMES_MAX 64u

/* An identifier, a name, the limit, and the sentence around the limit. */
#define LIMITS(X)                                                                                  \
    X(FILE_SIZE, "file size", YAML_LENGTH_MAX, "a scenario can have at most", "bytes")             \
    X(SAMPLES, "samples", SAMPLE_BYTES_MAX, "a file of samples can have at most", "bytes")         \
    X(NESTING, "nesting", YAML_DEPTH_MAX, "lists and mappings can be nested at most", "deep")      \
    X(NODES, "nodes", NODES_MAX, "a cluster can have at most", "nodes")                            \
    X(CHANGING_NODES, "changing members", CHANGING_NODES_MAX,                                      \
      "a cluster whose members change can have at most", "nodes and spares")                       \
    X(FIFO_LINKS, "fifo links", LINK_STATE_NODES_MAX, "with `order: fifo`, at most",               \
      "nodes and services are possible")                                                           \
    X(BURST_LINKS, "burst links", LINK_STATE_NODES_MAX, "with `loss: burst(…)`, at most",          \
      "nodes and services are possible")                                                           \
    X(TOPOLOGY_NODES, "topology nodes", 4096, "a topology can have at most", "nodes")              \
    X(TOPOLOGY_EDGES, "topology edges", 1000000, "a topology can have at most", "edges")           \
    X(REGIONS, "regions", 1000, "a cluster can have at most", "regions")                           \
    X(MACHINES, "machines", 1000, "`cluster.machines` can have at most", "machines")               \
    X(PROCESSES, "processes", 16, "a machine can have at most", "processes")                       \
    X(CLIENTS, "clients", LOCK_CLIENTS_MAX, "`clients` must be from 1 to", "")                     \
    X(RANDOM_FAULTS, "random faults", 1000000, "`chaos.faults` can be at most", "")                \
    X(REPETITIONS, "repetitions", 10000000, "a fault with `every` can begin at most", "times")     \
    X(FAULT_NAME, "fault name", 60, "the `name` of a fault can have at most", "bytes")             \
    X(EACH_FAULT, "--each-fault", 200, "with --each-fault, `faults` can have at most", "entries")  \
    X(HICCUP_SOURCES, "hiccups", 300000,                                                           \
      "the entries of `hiccups` times the nodes can be at most", "")                               \
    X(HICCUPS, "hiccups in a run", 1000000000, "a run can have at most", "hiccups")                \
    X(DRAWS, "draws", 1000, "`draw` can have at most", "keys")                                     \
    X(WEIGHT, "weight", 1000, "the weight of a value in `draw` can be at most", "")                \
    X(VARIANTS, "variants", 1000, "a scenario can have at most", "variants")                       \
    X(INITIAL_STATES, "initial states", 100, "`cluster.initial` can have at most", "keys")         \
    X(INITIAL_LOG, "initial log", 20, "a log in `cluster.initial` can have at most", "entries")    \
    X(EXPECTATIONS, "expectations", 1000, "a scenario can have at most", "expectations")           \
    X(STEPS, "steps", 1000, "a scenario can have at most", "steps")                                \
    X(STEP_NAMES, "names of steps", STEP_NAMES_MAX, "`as` can give at most", "names")              \
    X(STEP_NODES, "nodes with steps", 1000, "with `steps`, at most",                               \
      "nodes and services are possible")                                                           \
    X(TERMS, "expression", 1000, "an expression can have at most", "parts")                        \
    X(PARENTHESES, "parentheses", 64, "the parts of an expression can be nested at most", "deep")  \
    X(VARY, "--vary", 100000, "--vary can make at most", "variants")                               \
    X(VARY_SIZE, "--vary and file size", UINT64_C(256) * 1024 * 1024,                              \
      "with --vary, the variants times the size of the scenario can be at most", "bytes")          \
    X(RUNS, "runs", UINT64_C(1) << 40, "one command can make at most", "runs")                     \
    X(JOBS, "--jobs", 1024, "--jobs must be from 1 to", "")                                        \
    X(MESSAGES, "messages", POOL_SLOTS_MAX, "at most",                                             \
      "messages can be in flight at the same time")                                                \
    X(PROGRAM_NAMES, "program names", PROGRAM_NAMES_MAX, "a program can declare at most",          \
      "messages, options, or words of an option")                                                  \
    X(PROGRAM_LINE, "program line", UINT64_C(16) << 20, "a line of a program can have at most",    \
      "bytes")                                                                                     \
    X(SERVER_ANSWER, "server packets", UINT64_C(256) << 20,                                        \
      "the encoded packets that a server sends at one instant can have at most", "bytes")          \
    X(PROGRAM_TEXTS, "program data", UINT64_C(1) << 30,                                            \
      "the different messages and stored states of one run can have at most", "bytes")             \
    X(PROGRAM_SPINS, "program instant", 10000,                                                     \
      "at one instant, a node can wake up or send to itself at most", "times")                     \
    X(PROGRAM_PROCESSES, "program processes", 32, "with `fresh_process`, at most",                 \
      "nodes are possible")                                                                        \
    X(LOG_LINE, "log line", LOG_LINE_MAX, "of each line of a log, Conclave reads at most",         \
      "bytes")                                                                                     \
    X(LOG_EVENTS, "log events", 1000000, "logs can have at most", "events about elections")        \
    X(LOG_NAMES, "log names", LOG_NAMES_MAX, "logs can have at most", "names and addresses")       \
    X(LOG_JUMPS, "log jumps", LOG_NAMES_MAX, "the time in logs can jump back at most", "times")    \
    X(LOG_FAULTS, "log scenario", 1000, "a scenario from logs can have at most", "leader changes") \
    X(ALGORITHMS, "plug-ins", PLUGIN_ALGORITHMS_MAX, "plug-ins can add at most", "algorithms")     \
    X(MESSAGE_SIZE, "message size", MESSAGE_BODY_MAX, "a message of a plug-in can have at most",   \
      "bytes")                                                                                     \
    X(ALIASES, "aliases", YAML_LENGTH_MAX,                                                         \
      "with its aliases expanded, a scenario can have at most", "bytes")

#define LIMIT_ID(id, name, most, before, after) LIMIT_##id,
enum limit { LIMITS(LIMIT_ID) LIMIT_COUNT };
#undef LIMIT_ID

struct limit_info {
    const char *name;
    uint64_t most;
    const char *before, *after; /* the sentence around the number */
};
extern const struct limit_info limit_infos[LIMIT_COUNT];

#define LIMIT_TEXT_MAX 128
/* "a cluster can have at most 100000 nodes". Returns `text`. */
const char *limit_write(char text[LIMIT_TEXT_MAX], enum limit limit);

struct reader;
struct yaml;
/* Returns whether the number is within the limit. If not, a diagnostic at the value says so. */
bool keeps_limit(struct reader *r, const struct yaml *at, enum limit limit, uint64_t number);

#endif
