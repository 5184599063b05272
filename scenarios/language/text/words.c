#include "scenarios/language/text/words.h"

#include <string.h>

#include "algorithms/shared/other_names.h"

enum word_kind {
    WORD_VALUE,  /* a value of the option `where`; `ours`: a sentence */
    WORD_OPTION, /* `ours`: name of the option in Conclave */
    WORD_NEAR,   /* a setting without a model; `ours`: the option that comes nearest */
    WORD_KEY,    /* a key in the section `where`; `ours`: its name in Conclave */
    /* the same, but no key takes its value, or it stands beside the option `where`; `ours`: a
     * sentence */
    WORD_IDEA,
    WORD_RTT,     /* a key in the section `where` whose value is twice that of `ours` */
    WORD_METRIC,  /* `ours`: a sentence */
    WORD_TARGET,  /* `ours`: a selector */
    WORD_FAULT,   /* a fault whose target is nodes; `ours`: its kind */
    WORD_COMMAND, /* `ours`: a command */
    WORD_FLAG,    /* an option of a command; `ours`: its spelling */
    WORD_PAGE     /* `ours`: the page that `describe` has, or an option of several algorithms */
};

#define MANY_SEEDS                                                                                 \
    "a scenario has one `seed`; remove this line, and add --runs 50 or --seeds 1..50 to the "      \
    "command"
#define JITTER                                                                                     \
    "a distribution of `latency` gives jitter: write `latency: 3ms..7ms`, or `latency: "           \
    "normal(5ms, 2ms)`"
#define THROTTLE                                                                                   \
    "a CPU limit pauses the process in each period: write `{every: 100ms, for: 90ms, pause: n1}`"
#define DRIFT "that is a fault: write `faults: [{at: 0s, clock_drift: n1, to: 1%}]`"
#define OTHERS "the nodes that a `partition` does not list form one more group: write `[[n1, n2]]`"
#define FLAP "repeat a partition: write `{every: 10s, for: 2s, isolate: n3}`"

static const struct {
    enum word_kind kind;
    const char *word, *where, *ours;
} words[] = {
    {WORD_VALUE, "adaptive", "timeouts",
     "the adaptive timeouts are phi_accrual and, in raft, dynatune"},
    {WORD_VALUE, "accrual", "timeouts", "the name in Conclave is phi_accrual"},
    {WORD_VALUE, "phi", "timeouts", "the name in Conclave is phi_accrual"},
    {WORD_VALUE, "random", "timeouts", "the name in Conclave is randomized"},
    {WORD_VALUE, "static", "timeouts", "the name in Conclave is fixed"},
    {WORD_VALUE, "escape", "timeouts", "Conclave does not have ESCAPE from arXiv 2202.09434"},
    {WORD_VALUE, "weights", "quorum", "the name in Conclave is weighted"},
    {WORD_VALUE, "half", "quorum", "the name in Conclave is majority"},

    {WORD_OPTION, "quorum", NULL, "require_majority"},
    {WORD_OPTION, "prevote", NULL, "pre_vote"},
    {WORD_OPTION, "prevote", NULL, "dry_run"},
    {WORD_OPTION, "dryrun", NULL, "pre_vote"},
    {WORD_OPTION, "lease", NULL, "leader_lease"},
    {WORD_OPTION, "priorities", NULL, "priority_timeouts"},
    {WORD_OPTION, "priorities", NULL, "rank"},
    {WORD_OPTION, "electiontimeout", NULL, "detection_timeout"},
    {WORD_OPTION, "electiontimeout", NULL, "view_change_timeout"},
    {WORD_OPTION, "electiontimeout", NULL, "session_timeout"},
    {WORD_OPTION, "electiontimeout", NULL, "lease_duration"},
    {WORD_OPTION, "heartbeatinterval", NULL, "commit_interval"},
    {WORD_OPTION, "heartbeatinterval", NULL, "heartbeat_delay"},
    {WORD_OPTION, "timeout", NULL, "election_timeout"},
    {WORD_OPTION, "timeout", NULL, "detection_timeout"},
    {WORD_OPTION, "timeout", NULL, "view_change_timeout"},
    {WORD_OPTION, "timeout", NULL, "session_timeout"},
    {WORD_OPTION, "timeout", NULL, "lease_duration"},
    {WORD_OPTION, "ttl", NULL, "lease_duration"},
    {WORD_OPTION, "ttl", NULL, "session_timeout"},
    {WORD_OPTION, "renewinterval", NULL, "retry_period"},
    {WORD_OPTION, "renewperiod", NULL, "retry_period"},
    {WORD_OPTION, "leaseduration", NULL, "ttl"},
    {WORD_OPTION, "retryperiod", NULL, "renew_interval"},

    {WORD_NEAR, "monitorretries", NULL, "steps_down"},

    {WORD_KEY, "name", "", "scenario"},
    {WORD_KEY, "title", "", "scenario"},
    {WORD_KEY, "description", "", "about"},
    {WORD_KEY, "expectations", "", "expect"},
    {WORD_KEY, "assertions", "", "expect"},
    {WORD_KEY, "failures", "", "faults"},
    {WORD_KEY, "nemesis", "", "faults"},
    {WORD_KEY, "events", "", "faults"},
    {WORD_KEY, "faults+", "", "add_faults"},
    {WORD_KEY, "+faults", "", "add_faults"},
    {WORD_KEY, "extrafaults", "", "add_faults"},
    {WORD_KEY, "morefaults", "", "add_faults"},
    {WORD_KEY, "additionalfaults", "", "add_faults"},
    {WORD_KEY, "appendfaults", "", "add_faults"},
    {WORD_KEY, "assert", "", "expect"},
    {WORD_KEY, "checks", "", "expect"},
    {WORD_KEY, "thresholds", "", "expect"},
    {WORD_KEY, "timeout", "", "failure_timeout"},
    {WORD_KEY, "preset", "", "system"},
    {WORD_KEY, "protocol", "", "algorithm"},
    {WORD_KEY, "time", "", "duration"},
    {WORD_KEY, "zones", "cluster", "regions"},
    {WORD_KEY, "datacenters", "cluster", "regions"},
    {WORD_KEY, "members", "cluster", "nodes"},
    {WORD_KEY, "servers", "cluster", "nodes"},
    {WORD_KEY, "size", "cluster", "nodes"},
    {WORD_KEY, "replicas", "cluster", "nodes"},
    {WORD_KEY, "packetloss", "network", "loss"},
    {WORD_KEY, "droprate", "network", "loss"},
    {WORD_KEY, "latencies", "network", "latency"},
    {WORD_KEY, "delay", "network", "latency"},
    {WORD_KEY, "duration", "faults", "for"},
    {WORD_KEY, "restartafter", "faults", "for"},
    {WORD_KEY, "healafter", "faults", "for"},
    {WORD_KEY, "time", "faults", "at"},
    {WORD_KEY, "start", "faults", "at"},
    {WORD_KEY, "interval", "faults", "every"},
    {WORD_KEY, "period", "faults", "every"},
    {WORD_KEY, "interval", "rolling_restart", "pause_between"},
    {WORD_KEY, "period", "rolling_restart", "pause_between"},
    {WORD_KEY, "delay", "rolling_restart", "pause_between"},

    {WORD_RTT, "rtt", "", "latency"},
    {WORD_RTT, "rtt", "network", "latency"},
    {WORD_RTT, "ping", "network", "latency"},
    {WORD_RTT, "roundtrip", "network", "latency"},
    {WORD_RTT, "rtt", "faults", "latency"},

    {WORD_IDEA, "seeds", "", MANY_SEEDS},
    {WORD_IDEA, "runs", "", MANY_SEEDS},
    {WORD_IDEA, "include", "", "write `extends: FILE`"},
    {WORD_IDEA, "algorithms", "",
     "write `algorithm: raft`; to compare several, run: conclave sweep FILE --vary "
     "algorithm=raft,bully"},
    {WORD_IDEA, "clockdrift", "", DRIFT},
    {WORD_IDEA, "clockdrift", "cluster", DRIFT},
    {WORD_IDEA, "clockdrift", "network", DRIFT},
    {WORD_IDEA, "renew", "retry_period",
     "`retry_period` is the time between renewals; `renew_deadline` is how long they may fail"},
    {WORD_IDEA, "latency", "disk", "the time of an fsync is `sync`"},
    {WORD_IDEA, "rate", "workload",
     "write the time between two operations, as in `interval: 100ms`"},
    {WORD_IDEA, "rest", "nodes", OTHERS},
    {WORD_IDEA, "others", "nodes", OTHERS},
    {WORD_IDEA, "jitter", "network", JITTER},
    {WORD_IDEA, "jitter", "faults", JITTER},
    {WORD_IDEA, "flap", "faults", FLAP},
    {WORD_IDEA, "flapping", "faults", FLAP},
    {WORD_IDEA, "throttle", "faults", THROTTLE},

    {WORD_METRIC, "leader", NULL,
     "only `steps` can name the leader: write `steps: [{wait: leader == n1, within: 10s}]`"},
    {WORD_METRIC, "leaders", NULL,
     "only `steps` can count leaders; to forbid split brain, write `split_brain == 0`"},
    {WORD_METRIC, "failover", NULL,
     "write `failover_time`; a condition needs a statistic, as in `failover_time.p99`"},
    {WORD_METRIC, "maxleaders", NULL, "to forbid split brain, write `split_brain == 0`"},
    {WORD_METRIC, "uptime", NULL, "write `availability`"},
    {WORD_METRIC, "dataloss", NULL, "write `lost_writes`"},
    /* The columns of `compare` that show no metric. */
    {WORD_METRIC, "invariantviolated", NULL, "that column counts runs; see `safety_violations`"},
    {WORD_METRIC, "latewrites", NULL, "that column counts runs; see `stale_writes`"},
    {WORD_METRIC, "staysdown", NULL, "that column counts runs; see `downtime.max`"},
    {WORD_METRIC, "timeout", NULL, "that column shows a setting; see `detection_time.max`"},
    {WORD_METRIC, "unstable", NULL, "that column counts runs; see `availability`"},

    {WORD_TARGET, "apiserver", NULL, "store"},
    {WORD_TARGET, "kubeapiserver", NULL, "store"},
    {WORD_TARGET, "dcs", NULL, "store"},
    {WORD_TARGET, "consul", NULL, "store"},
    {WORD_TARGET, "redis", NULL, "store"},
    {WORD_TARGET, "postgres", NULL, "store"},
    {WORD_TARGET, "postgresql", NULL, "store"},

    {WORD_FAULT, "partition", NULL, "isolate"},
    {WORD_FAULT, "flap", NULL, "isolate"},

    {WORD_COMMAND, "test", NULL, "run"},
    {WORD_COMMAND, "simulate", NULL, "run"},
    {WORD_COMMAND, "validate", NULL, "check"},
    {WORD_COMMAND, "lint", NULL, "check"},

    {WORD_FLAG, "n", NULL, "--runs"},
    {WORD_FLAG, "iterations", NULL, "--runs"},
    {WORD_FLAG, "repeat", NULL, "--runs"},
    {WORD_FLAG, "threads", NULL, "--jobs"},
    {WORD_FLAG, "parallel", NULL, "--jobs"},
    {WORD_FLAG, "out", NULL, "-o"},
    {WORD_FLAG, "output", NULL, "-o"},
    {WORD_FLAG, "type", NULL, "--kind"},
    {WORD_FLAG, "exportjson", NULL, "--json"},
    {WORD_FLAG, "worst", NULL, "--strongest"},

    {WORD_PAGE, "adaptive", NULL, "raft.timeouts"},
    {WORD_PAGE, "escape", NULL, "raft.timeouts"},
    {WORD_PAGE, "timeouts", NULL, "raft.timeouts"},
    {WORD_PAGE, "timeout", NULL, "failure_timeout"},
    {WORD_PAGE, "heartbeat", NULL, "heartbeat_interval"},
    {WORD_PAGE, "heartbeats", NULL, "heartbeat_interval"},
    {WORD_PAGE, "weights", NULL, "cluster.weights"},
    {WORD_PAGE, "weighted", NULL, "quorum"},
    {WORD_PAGE, "regions", NULL, "cluster.regions"},
    {WORD_PAGE, "rtt", NULL, "network.latency"},
    {WORD_PAGE, "jitter", NULL, "network.latency"},
    {WORD_PAGE, "graph", NULL, "network.topology"},
    {WORD_PAGE, "locks", NULL, "distributed_lock"},
    {WORD_PAGE, "prevote", NULL, "pre_vote"},
    {WORD_PAGE, "selector", NULL, "selectors"},
    {WORD_PAGE, "nodes", NULL, "selectors"},
    {WORD_PAGE, "region", NULL, "selectors"},
    {WORD_PAGE, "groups", NULL, "selectors"},
    {WORD_PAGE, "unit", NULL, "units"},
    {WORD_PAGE, "range", NULL, "units"},
    {WORD_PAGE, "rate", NULL, "units"},
    {WORD_PAGE, "factor", NULL, "units"},
    {WORD_PAGE, "drift", NULL, "units"},
    {WORD_PAGE, "distributions", NULL, "units"},
    {WORD_PAGE, "expression", NULL, "expressions"},
    {WORD_PAGE, "and", NULL, "expressions"},
    {WORD_PAGE, "or", NULL, "expressions"},
    {WORD_PAGE, "not", NULL, "expressions"},
    {WORD_PAGE, "quantile", NULL, "expressions"},
    {WORD_PAGE, "quantiles", NULL, "expressions"},
    {WORD_PAGE, "p99", NULL, "expressions"},
    {WORD_PAGE, "sometimes", NULL, "expect"},
    {WORD_PAGE, "expectation", NULL, "expect"},
    {WORD_PAGE, "expectations", NULL, "expect"},
    {WORD_PAGE, "variant", NULL, "variants"},
    {WORD_PAGE, "override", NULL, "overrides"},
    {WORD_PAGE, "set", NULL, "overrides"},
    {WORD_PAGE, "vary", NULL, "overrides"},
    {WORD_PAGE, "fault", NULL, "faults"},
    {WORD_PAGE, "yaml", NULL, "language"},
    {WORD_PAGE, "keys", NULL, "language"},
};

#define WORD_COUNT (sizeof words / sizeof *words)

/* The next letter or digit, in lower case; *at moves behind it. */
static int next_letter(const char **at)
{
    while (**at == '-' || **at == '_' || **at == ' ')
        ++*at;
    const int letter = **at >= 'A' && **at <= 'Z' ? **at - 'A' + 'a' : **at;
    *at += letter != '\0';
    return letter;
}

bool is_same_word(const char *a, const char *b)
{
    for (;;) {
        const int letter = next_letter(&a);
        if (letter != next_letter(&b))
            return false;
        if (letter == '\0')
            return true;
    }
}

static const char *find(enum word_kind kind, const char *where, const char *word)
{
    for (size_t i = 0; i < WORD_COUNT; i++)
        if (words[i].kind == kind && (where == NULL || strcmp(words[i].where, where) == 0)
            && is_same_word(word, words[i].word))
            return words[i].ours;
    return NULL;
}

const char *word_of_algorithm(const char *word)
{
    for (const struct other_name *n = algorithm_other_names; n->word != NULL; n++)
        if (is_same_word(word, n->word))
            return n->ours;
    return NULL;
}

const char *word_of_value(const char *option, const char *word)
{
    return find(WORD_VALUE, option, word);
}

const char *word_of_option(const struct field *options, uint32_t count, const char *word)
{
    for (size_t i = 0; i < WORD_COUNT; i++)
        for (uint32_t k = 0; k < count; k++)
            if (words[i].kind == WORD_OPTION && is_same_word(word, words[i].word)
                && strcmp(options[k].name, words[i].ours) == 0)
                return options[k].name;
    return NULL;
}

const char *word_of_nearest_option(const char *word)
{
    return find(WORD_NEAR, NULL, word);
}

const char *word_of_key(const char *section, const char *word)
{
    return find(WORD_KEY, section, word);
}

const char *word_of_idea(const char *section, const char *word)
{
    return find(WORD_IDEA, section, word);
}

bool word_is_round_trip(const char *section, const char *word)
{
    return find(WORD_RTT, section, word) != NULL;
}

const char *word_of_metric(const char *word)
{
    return find(WORD_METRIC, NULL, word);
}

const char *word_of_target(const char *word)
{
    return find(WORD_TARGET, NULL, word);
}

const char *word_of_node_fault(const char *word)
{
    return find(WORD_FAULT, NULL, word);
}

const char *word_of_command(const char *word)
{
    return find(WORD_COMMAND, NULL, word);
}

const char *word_of_flag(const char *word)
{
    return find(WORD_FLAG, NULL, word);
}

const char *word_page(const char *word)
{
    return find(WORD_PAGE, NULL, word);
}
