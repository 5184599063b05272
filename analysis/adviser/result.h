/* What the runs of one candidate have shown in one trial. */
#ifndef CONCLAVE_ADVISER_RESULT_H
#define CONCLAVE_ADVISER_RESULT_H

#include "analysis/adviser/symptoms.h"
#include "analysis/adviser/testbed/budget.h"
#include "analysis/problems/problem_table.h"
#include "analysis/problems/untested.h"
#include "analysis/rate/rule.h"
#include "analysis/settings/value_ranges.h"

#define FAULT_BITS 64u

/* Each depth continues the one before it, but DEPTH_VERIFY has a result of its own, with fresh
 * seeds. Only the variations of the scenario and the rate get DEPTH_GLANCE, because their runs are
 * long. */
enum depth { DEPTH_NONE, DEPTH_GLANCE, DEPTH_SCREEN, DEPTH_SAMPLE, DEPTH_VERIFY };

/* One symptom in one result. All zero: not measured. */
struct count {
    uint64_t runs;
    uint64_t failing; /* runs that have it */
    uint64_t touched; /* runs that have at least a trace of it, or leave it undecided */
    double amount;    /* its mean size in a run; only amounts of one symptom can be compared */
    bool is_open;     /* of a goal: no run fails it, but the runs do not show that it holds */
};

/* Over the runs that have a storm. */
struct storm_sums {
    uint64_t runs;
    uint64_t rounds, wins;          /* of their storms */
    uint64_t other_false_failovers; /* outside these */
};

struct trial_result {
    enum depth depth;
    struct seeds seeds;      /* of its runs */
    uint64_t events;         /* that they have cost */
    double seconds;          /* that they have simulated */
    uint64_t unled_runs;     /* whose faults began before the cluster had agreed on a leader */
    uint64_t unexcused_runs; /* with clearly long outages, but no failover that had to be */
    bool lacks_store;        /* a run stays down because the store has lost its quorum */
    uint64_t digest;      /* of the first runs: it differs if a change has had any effect on them */
    struct count *counts; /* by symptom */
    /* Of TRIAL_CHECK: by symptom, the warning with this candidate's values, or NULL. */
    const char **warnings;
    struct problems problems;
    struct goal_sample goals;
    struct fix_changes set; /* with which `run` repeats the runs, besides the candidate's changes */
    double *outages;        /* of a standard failure: the longest one of each run */
    struct metric_sum {
        double sum;
        uint64_t runs; /* that have a value */
    } *metrics;        /* by metric */
    /* Of the scenario and its variations: */
    struct untested untested;
    struct count unasked; /* false failovers, also those that are left to the rate */
    struct storm_sums storms;
    uint64_t marks[TOPIC_COUNT];        /* runs with this mark of the summary */
    uint64_t marked_seeds[TOPIC_COUNT]; /* of the first such run */
    uint64_t faults_met; /* bits for the first FAULT_BITS entries of `faults` that any run had */
    /* A majority vote of the runs on who led when each of these entries first began. */
    struct leader_vote {
        node_id node;
        uint32_t margin;
    } leaders[FAULT_BITS];
};

/* The times of a candidate. The standard failures are timed by them, so that no timeout outlasts
 * one. */
struct pace {
    sim_ns timeout;   /* see times_timeout() */
    sim_ns settled;   /* by this time the start is over; 0: not measured yet */
    double size;      /* of the main timeout; see value_ranges_timeout() */
    sim_ns overtime;  /* that the crash of the leader needs to decide the goals */
    struct rate rate; /* of false failovers, as far as it is estimated; see rates.h */
};

/* What all results of a search share. */
struct bench {
    const struct scenario *scenario; /* with the present settings */
    struct symptoms symptoms;
    struct value_ranges ranges;
    struct budget *budget;
    unsigned jobs;
    double usual_failover;   /* of the reference, in seconds; 0 while it is measured */
    sim_ns duration;         /* of the scenario; less if the budget allows no whole run */
    uint64_t runs;           /* so far */
    struct rate_limit limit; /* of false failovers */
    uint64_t rate_events;    /* that their estimates have cost */
    double present_per_day;  /* the rate of the present settings; 0: unknown */
    struct arena *arena;
};

/* The order to run a candidate in a trial, up to a depth. */
struct result_job {
    struct bench *bench;
    const struct scenario *scenario; /* with the candidate's changes */
    struct pace *pace;
    struct trial_result *result;
    enum depth depth;
    struct failure *failure;
    /* See result_scenario(); or NULL. */
    void (*alter)(const void *context, struct scenario *scenario);
    const void *alter_context;
};

/* Which symptoms a trial counts, besides safety, staying down and false failovers. */
struct counting {
    bool is_scenario; /* outages, storms and leader changes, and all goals */
    bool has_goals;   /* without `is_scenario`: the goals on the failover */
    double slow;      /* above 0: a longer median outage, in seconds, is a slow failover */
    double stretch;   /* with `is_scenario`: the faults last this many times as long as written */
    sim_ns crash_at;  /* with `is_scenario`, above 0: somebody must win after this time */
    bool is_blip;     /* without `is_scenario`: each leader change is a false failover */
};

/* Close it before the bench's arena ends. */
struct trial_result *result_create(const struct bench *bench);
void result_close(struct trial_result *result);
/* Drops its runs. */
void result_reset(struct trial_result *result, const struct bench *bench);

/* The job's scenario with the changes of a trial, and then those of job->alter. The caller owns
 * it; see change_apply(). */
struct scenario *result_scenario(const struct result_job *job, const struct fix_changes *changes);

/* Runs the next seeds of this scenario, as many as the depth asks for and the budget allows.
 * False: *job->failure says why. */
bool result_run(const struct result_job *job, const struct scenario *scenario,
                struct counting counting);

/* The same for an injection into the job's scenario; see testbed/injection.h. The result gets no
 * runs if the cluster lacks the fault, as a server lacks a health check. */
struct injection;
bool result_run_injection(const struct result_job *job, const struct injection *injection,
                          struct counting counting);

/* For a trial whose runs are not those that the user's goals are meant for. */
void result_forget_goals(const struct result_job *job);

/* The most events of a single run. */
uint64_t result_run_events(const struct budget *budget);

/* Adds one run with this amount of the symptom; 0: it does not have it. */
void count_add(struct count *count, double amount);

/* Counts safety and staying down in the runs of *problems, which become the result's. For a trial
 * that makes its own runs. */
void result_take_problems(struct trial_result *result, const struct problems *problems);

/* Who led in a clear majority of the runs when this entry of `faults` first began; or NODE_NONE. */
node_id result_leader_at(const struct trial_result *result, unsigned entry);

/* The mean seconds without service in a run; NAN without runs. */
double result_downtime(const struct trial_result *result);

/* The mean number in a run; NAN without runs. */
double result_leader_changes(const struct trial_result *result);

/* Of the runs that have a value; NAN if none has. */
double result_mean(const struct trial_result *result, const struct metric_info *metric);

/* The median outage of a standard failure, in seconds; INFINITY if the cluster stays down in most
 * runs, and NAN without runs. A few runs suffice to find a failover that is much too slow. To print
 * one, see candidate_failover(). */
double result_failover(const struct trial_result *result);
/* Sets the count of SYMPTOM_SLOW. Outages above `limit` seconds fail if the median is one of them,
 * or if those that are also much longer than the median are clearly more than OFTEN_SHARE of all.
 * The amount is the median of the failing runs, or else of all runs. */
void result_count_slow(struct trial_result *result, double limit);
/* Whether some failovers were slow, and only more runs can tell whether they are frequent. */
bool result_may_be_slow(const struct trial_result *result);

/* ---- excuses.c: what the faults of a run may cost */

struct election_causes {
    uint64_t unforced;   /* neither false failovers nor after a failure, such as takeovers */
    uint64_t of_store;   /* after a failure of the store, or a stall of it that happens once */
    uint64_t excused;    /* after a fault that happens once; they may cost a failover */
    uint64_t repeated;   /* the same after recurring crashes */
    double store_outage; /* seconds of the outages of the store that happen once */
};

/* `present` draws the line between a stall and a failure, so that a longer timeout does not merely
 * rename a failure. */
struct election_causes election_causes_of(const struct run_record *record,
                                          const struct scenario *present);

/* Whether this false failover followed a recurring stall of the leader, which the rate judges. */
bool election_is_left_to_rate(const struct scenario *scenario, const struct election_row *election);

/* Whether the run has faults, and all of them began before anybody led. */
bool faults_precede_leaders(const struct run_result *result);

/* Whether a link of the scenario loses messages all the time. */
bool scenario_loses_messages(const struct scenario *scenario);

/* Whether this entry of the scenario's `faults` ends within this time. */
bool fault_ends_within(const struct scenario *scenario, const struct fault_spec *fault,
                       double time);

/* Whether a fault or a stall of the scenario ends within this time. */
bool scenario_has_fault_within(const struct scenario *scenario, double time);

#endif
