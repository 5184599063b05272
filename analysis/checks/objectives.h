/* Judges `objectives:` over all runs of a variant. A metric stands for its 95 % interval, as
 * table.h computes it. Every command takes its verdicts and their words from here. */
#ifndef CONCLAVE_CHECKS_OBJECTIVES_H
#define CONCLAVE_CHECKS_OBJECTIVES_H

#include "analysis/base/check_list.h"
#include "analysis/base/json.h"
#include "analysis/base/junit.h"
#include "analysis/base/palette.h"
#include "analysis/rate/rule.h"
#include "analysis/variants/table.h"

/* From the best to the worst. */
enum objective_result {
    OBJECTIVE_PASS,         /* it holds on the whole interval */
    OBJECTIVE_TOO_FEW_RUNS, /* the limit lies within the interval */
    OBJECTIVE_NOT_TESTED,   /* more runs would not help */
    OBJECTIVE_FAIL          /* it holds nowhere on the interval */
};

/* With `and` or `or`, the values are those of the comparison that decides. */
struct objective_verdict {
    const char *text; /* as written */
    enum objective_result result;
    const struct metric_info *metric;
    double limit;             /* in the unit of `estimate` */
    double per;               /* of a rate: `estimate` counts per so many seconds; otherwise 0 */
    struct estimate estimate; /* only with samples */
    uint64_t samples;         /* single times for a percentile, and otherwise runs */
    bool is_joined;           /* it has `and` or `or` */
    bool is_moot;             /* it passes without samples: an expectation forbids the failover */
    bool is_upper;            /* the value must stay below the limit */
    bool is_sequential;       /* `--runs auto` made the runs */
    bool is_of_shard;         /* which tests no objective */
    uint64_t runs, ended_early;
    uint64_t never_led;   /* runs without any leader, which fail every objective */
    uint64_t never_wrote; /* of a write outage: runs without a successful write, likewise */
    uint64_t endless;     /* times that never end, because the cluster stays down */
    uint64_t runs_needed; /* for an upper end, if these runs give none; else 0 */
    double unseen;        /* seconds of the outage that the interval allows for; or 0 */
    double uptime;        /* if that metric meets the limit that `availability` misses; else 0 */
    bool has_worst;       /* a run has a value */
    uint64_t worst_seed;
    bool is_removed;      /* as in struct objective_bound */
    const char *obstacle; /* why it is not tested, although there may be a value; or NULL */
    bool is_of_estimate;  /* that of the rate of false failovers, and not of these runs */
    const char *repeat;   /* the command that shows one of them; or NULL */
    const char *rate_cell; /* stands for a rate without a number, as "none found" does; or NULL */
    const char *leader_words; /* rate_leader_words() of any other rate; or NULL */
};

struct objective_verdicts { /* of one variant, in the order of its scenario */
    struct objective_verdict *all;
    size_t count;
    struct rate_limit rate_limit; /* for the choice of a timeout */
    struct rate rate;             /* unknown unless an objective needs it */
};

/* An entry for each group, in the arena. Groups can have different objectives, or none. NULL:
 * *failure says why. */
struct objective_verdicts *objectives_read(struct database *d, const struct run_groups *groups,
                                           struct arena *arena, struct failure *failure);

/* OBJECTIVE_PASS if there are none. */
enum objective_result objectives_worst(const struct objective_verdicts *verdicts);
/* Whether none has failed, and more runs could decide one. */
bool objectives_need_runs(const struct objective_verdicts *verdicts);

/* "PASS", "too few runs", "not tested", "FAIL" */
const char *objective_result_word(enum objective_result result);
/* For JSON: "passed", "too_few_runs", "not_tested", "failed" */
const char *objective_result_key(enum objective_result result);
/* "1.34 s", "1.1/d"; "-" without samples. */
struct phrase objective_value(const struct objective_verdict *verdict);
/* "1.34 s, 95 % interval 1.29 s .. 1.41 s, 400 samples", or why there is no value. */
const char *objective_evidence(struct arena *arena, const struct objective_verdict *verdict);
/* The end of that text, if `uptime` meets the limit that `availability` misses. */
struct phrase objective_uptime_words(double uptime);
struct check_line objective_line(struct arena *arena, const struct objective_verdict *verdict);
/* Adds each objective whose result is `from` or worse. */
void objectives_add_lines(struct check_list *list, const struct objective_verdicts *verdicts,
                          enum objective_result from);
/* Writes the key "objectives". */
void objectives_put(struct json *j, const struct objective_verdicts *verdicts);
const char *objective_case_name(struct arena *arena, const char *text);

#endif
