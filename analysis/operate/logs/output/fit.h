/* Decides whether the runs of a generated scenario reproduce the incident in the logs. */
#ifndef CONCLAVE_LOGS_FIT_H
#define CONCLAVE_LOGS_FIT_H

#include "analysis/base/json.h"
#include "analysis/operate/logs/output/injections.h"

/* X(IDENTIFIER, key in JSON) */
#define FIT_VERDICTS(X)                                                                            \
    X(SAME, "same")                                                                                \
    X(UNTRIED, "untried")                                                                          \
    X(MISTAKE, "lacks_mistake")                                                                    \
    X(ENDING, "lacks_ending")                                                                      \
    X(REFUSAL, "lacks_refusal")                                                                    \
    X(TWO_LEADERS, "lacks_two_leaders") X(CHANGES, "other_changes") X(OUTAGE, "lacks_outage")
#define FIT_VERDICT_ID(id, key) FIT_##id,
enum fit_verdict { FIT_VERDICTS(FIT_VERDICT_ID) FIT_VERDICT_COUNT };

/* What the runs of one scenario showed. */
struct fit_runs {
    uint32_t seeds;                     /* 0: one run would take too long */
    uint32_t same;                      /* runs that reproduce the incident */
    uint32_t misses[FIT_VERDICT_COUNT]; /* the others, by their first difference */
    uint32_t least, most;               /* leader changes in a run */
};

struct fit {
    struct fit_runs runs;
    unsigned assumed;   /* a bit for each enum possible_fault that the scenario has */
    uint32_t guessed;   /* stalls whose length is an estimate */
    uint32_t left_out;  /* changes for which the scenario has no fault */
    bool defaults;      /* neither the logs nor --config gave all timeouts */
    bool guessed_size;  /* neither the logs, --config nor --nodes gave all members */
    bool no_pre_vote;   /* guessed from the behaviour */
    const char *fitted; /* the guessed value of the timeline's timeout; or NULL */
    const char *fix;    /* a sentence; NULL: none was sought, or none was found */
};

/* The scenario begins at the instant `zero`, and its startup is over after the time `from`. False:
 * t->log->failure says why. */
bool fit_measure(struct fit_runs *trial, const struct log_timeline *t,
                 const struct scenario *scenario, sim_ns zero, sim_ns from);

/* The line about a failed failover whose reason no scenario can model; or NULL. */
const struct log_event *fit_foreign_refusal(const struct log_timeline *t);
/* False if the logs show no problem, or a misconfiguration or refusal that no scenario models. */
bool fit_matters(const struct log_timeline *t);
enum fit_verdict fit_verdict(const struct log_timeline *t, const struct fit *fit);

void fit_print(FILE *out, const struct log_timeline *t, const struct fit *fit, const char *path);
void fit_json(struct json *j, const struct log_timeline *t, const struct fit *fit);

#endif
