/* Options of several commands. An option of one command stands in that command's file. */
#ifndef CONCLAVE_CLI_SHARED_OPTIONS_H
#define CONCLAVE_CLI_SHARED_OPTIONS_H

/* X(name, the fields of struct cli_option) */
#define SHARED_OPTIONS(X)                                                                          \
    X(seed, "--seed", VALUE_NUMBER, FILE_NONE, "N",                                                \
      "seed of the run; default: the scenario's seed")                                             \
    X(seeds, "--seeds", VALUE_SEEDS, FILE_NONE, "A..B", "seeds from A to B, both included")        \
    X(runs, "--runs", VALUE_NUMBER, FILE_NONE, "N", "run the seeds 1..N")                          \
    X(set, "--set", VALUE_LIST, FILE_NONE, "KEY=VALUE",                                            \
      "change a field of the scenario, for example raft.pre_vote=true; repeatable")                \
    X(vary, "--vary", VALUE_LIST, FILE_NONE, "KEY=V1,V2,…",                                        \
      "make a variant for each value; repeatable: a variant for each combination")                 \
    X(variant, "--variant", VALUE_LIST, FILE_NONE, "VARIANT",                                      \
      "use only this variant; repeatable if the command compares variants")                        \
    X(db, "--db", VALUE_TEXT, FILE_DATABASE, "FILE", "store the results in this SQLite database")  \
    X(jobs, "--jobs", VALUE_NUMBER, FILE_NONE, "N",                                                \
      "number of worker threads; default: one for each usable core")                               \
    X(shard, "--shard", VALUE_SHARD, FILE_NONE, "I/N",                                             \
      "do only part I of N of the runs; I counts from 0")                                          \
    X(condition, "--for", VALUE_TEXT, FILE_NONE, "EXPRESSION",                                     \
      "the condition to look for, for example 'downtime.max > 1s'")                                \
    X(max_events, "--max-events", VALUE_NUMBER, FILE_NONE, "N",                                    \
      "end a run with outcome event_limit after N events; default 1000000000")                     \
    X(max_memory, "--max-memory", VALUE_SIZE, FILE_NONE, "SIZE",                                   \
      "end a run that needs more memory; default 2G")                                              \
    X(json, "--json", VALUE_FLAG, FILE_PRINTED, NULL, "print the result as JSON")                  \
    X(quiet, "--quiet", VALUE_FLAG, FILE_NONE, NULL, "print only problems")                        \
    X(all, "--all", VALUE_FLAG, FILE_NONE, NULL, "print all details")                              \
    X(strict, "--strict", VALUE_FLAG, FILE_NONE, NULL,                                             \
      "exit with status 1 also for a warning about the file")                                      \
    X(junit, "--junit", VALUE_TEXT, FILE_JUNIT, "FILE",                                            \
      "write JUnit XML, with a test case for each expectation")                                    \
    X(trace, "--trace", VALUE_TEXT, FILE_TRACE, "FILE",                                            \
      "write a line for every event of the run; - means standard output")                          \
    X(output, "-o", VALUE_TEXT, FILE_WRITTEN, "FILE",                                              \
      "output file; its ending selects the format")                                                \
    X(metric, "--metric", VALUE_LIST, FILE_NONE, "METRIC",                                         \
      "metric to show; repeatable where several make sense")                                       \
    X(series, "--series", VALUE_TEXT, FILE_NONE, "KEY",                                            \
      "varied key for the curves, or a table's columns; default: the algorithm")                   \
    X(x_axis, "--x", VALUE_TEXT, FILE_NONE, "KEY",                                                 \
      "varied key for the x axis, or a table's rows; default: the number with most values")        \
    X(interval, "--interval", VALUE_TEXT, FILE_NONE, "KIND",                                       \
      "confidence intervals of means: conservative (default), or standard for Student's t")        \
    X(run, "--run", VALUE_NUMBER, FILE_NONE, "ID", "use this run of the database")                 \
    X(format, "--format", VALUE_TEXT, FILE_NONE, "FORMAT", "output format")                        \
    X(prefer, "--prefer", VALUE_TEXT, FILE_NONE, "METRIC",                                         \
      "choose the variant by this metric; see `conclave describe verdict`")                        \
    X(require, "--require", VALUE_LIST, FILE_NONE, "EXPRESSION",                                   \
      "keep only settings for which this holds in every run; repeatable")                          \
    X(twin, "--twin", VALUE_LIST, FILE_NONE, "KEY=VALUE",                                          \
      "make a counterfactual run with this change, and show which elections differ; repeatable")   \
    X(violation, "--violation", VALUE_NUMBER, FILE_NONE, "N",                                      \
      "explain the N-th invariant violation of the run")                                           \
    X(election, "--election", VALUE_NUMBER, FILE_NONE, "N", "show the N-th election of the run")   \
    X(system, "--system", VALUE_TEXT, FILE_NONE, "SYSTEM",                                         \
      "the system, if its files do not show it; for example `etcd 3.4`")                           \
    X(name, "--name", VALUE_TEXT, FILE_NONE, "NAME",                                               \
      "the election to import, if the files have several")                                         \
    X(nodes, "--nodes", VALUE_NUMBER, FILE_NONE, "N",                                              \
      "number of servers, if the files do not show it")                                            \
    X(ping, "--ping", VALUE_TEXT, FILE_READ, "FILE",                                               \
      "output of ping, fping or mtr, or a table of round trips between sites")                     \
    X(metrics, "--metrics", VALUE_LIST, FILE_READ, "[MEMBER=]FILE",                                \
      "Prometheus histograms, as the text of /metrics or the JSON of a query; repeatable")         \
    X(stalls, "--stalls", VALUE_LIST, FILE_READ, "[MEMBER=]FILE",                                  \
      "a recording of `conclave probe`; repeatable")                                               \
    X(budget, "--budget", VALUE_TEXT, FILE_NONE, "DURATION",                                       \
      "10d allows ten times the default work, and simulates ten days without faults")              \
    X(ride_out, "--ride-out", VALUE_TEXT, FILE_NONE, "DURATION",                                   \
      "a pause, disk stall or partition of this length must not cause a leader change")            \
    X(plugin, "--plugin", VALUE_LIST, FILE_READ, "FILE.so",                                        \
      "load the algorithms of this shared library, too; repeatable; its code runs inside the "     \
      "program")                                                                                   \
    X(program, "--program", VALUE_LIST, FILE_COMMAND, "COMMAND",                                   \
      "add the algorithm of a command, a server file or a Raft lab's folder; repeatable")          \
    X(program_timeout, "--program-timeout", VALUE_TEXT, FILE_NONE, "DURATION",                     \
      "real time that the command of --program may take for one event; default 10s")               \
    X(help, "--help", VALUE_FLAG, FILE_NONE, NULL, "print this help; also -h")

#endif
