/* The trials of the search. A trial measures one candidate at a time, and never sees another
 * one. */
#ifndef CONCLAVE_ADVISER_TRIALS_H
#define CONCLAVE_ADVISER_TRIALS_H

#include "analysis/adviser/result.h"

#define TRIALS_MAX 48u

/* Every search begins with these. */
enum {
    TRIAL_CHECK,     /* the warnings and the limits; it needs no runs */
    TRIAL_WRITTEN,   /* the scenario as written */
    TRIAL_LONGER,    /* the same with longer faults, latencies and losses */
    TRIAL_MEANWHILE, /* the same with a crash of the leader; see meanwhile.h */
    /* The same for longer, if a candidate's timeout needs that; else it has no runs. */
    TRIAL_EXTENDED,
    TRIAL_COMPLETED, /* likewise, but no fault begins after the written end */
    TRIAL_CALM,      /* the same without faults */
    TRIAL_RATE,      /* the rate of false failovers in its everyday life; see rates.h */
    TRIAL_CRASH,     /* the first standard failure; the others follow */
};

enum trial_role {
    ROLE_OWN,      /* the user's scenario, or an option: its findings are the question */
    ROLE_EVIDENCE, /* it has no findings of its own */
    ROLE_STANDARD, /* a failure that Conclave adds: what the reference has in it is normal */
    ROLE_REMARK,   /* a good practice that some vendors do without: its findings are normal */
};

struct trial {
    const char *name; /* in the system's own words: "leader crash" */
    enum trial_role role;
    enum budget_part part;
    /* Gives job->result its counts. False: *job->failure says why. */
    bool (*measure)(const struct result_job *job, const struct trial *trial);
    const void *context;                        /* for `measure` */
    const char *target;                         /* the same */
    struct phrase (*words)(struct count count); /* of a result that counts no runs; or NULL */
    bool is_double; /* two failures at once, which no cluster has to survive */
    bool is_site;   /* the loss of a region */
    bool is_crash;  /* of the leader, or of a machine on which it can run */
    bool is_idle;   /* it has no writes */
    bool is_blip;   /* a fault so brief that a failover is worse than waiting */
    bool is_late;   /* it is added after the choice; see search_add_adjustments() */
};

/* Lists the trials that fit the scenario, and returns their number. If its faults are too rare for
 * its duration, or meet no write, the last trial brings them closer together, and adds writes. */
unsigned trials_list(struct trial trials[TRIALS_MAX], const struct bench *bench);

/* Whether the trial runs the user's scenario, or a variation of it. */
bool trial_varies_scenario(const struct trial *trial);

/* ---- failures.c */

/* Adds the standard failures that fit the cluster. The crash of the leader is the first. */
void trials_add_failures(struct trial trials[TRIALS_MAX], unsigned *count,
                         const struct bench *bench);

/* The fault of such a trial, as in "kill: leader"; `target` can follow it. "" for other
 * trials. */
const char *trial_fault(const struct trial *trial);

/* Whether the trial is a standard failure of the case's kind, and of its place if it has one. */
struct failure_case;
bool trial_tries_case(const struct trial *trial, const struct failure_case *c);

/* Gives an injection the times of a standard failure. Its `fault`, whose length is set, begins at a
 * random phase after the candidate's start. `first` is a planned stop before it, or NULL. False:
 * *job->failure says why. */
bool trial_plan_injection(const struct result_job *job, const char *first,
                          struct injection *injection);

#endif
