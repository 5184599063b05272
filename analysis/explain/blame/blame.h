/* Uses counterfactual runs to decide which faults caused a symptom: one election, outage,
 * violation, split brain or loss of writes. */
#ifndef CONCLAVE_EXPLAIN_BLAME_BLAME_H
#define CONCLAVE_EXPLAIN_BLAME_BLAME_H

#include <stdio.h>

#include "analysis/base/json.h"
#include "analysis/explain/blame/counterfactual.h"
#include "analysis/explain/election/cause.h"

enum run_symptom_kind {
    RUN_SYMPTOM_ELECTION,
    RUN_SYMPTOM_NO_LEADER,
    RUN_SYMPTOM_NO_WRITES,
    RUN_SYMPTOM_VIOLATION, /* this and the following ones are of safety */
    RUN_SYMPTOM_SPLIT_BRAIN,
    RUN_SYMPTOM_STALE_WRITES,
    RUN_SYMPTOM_LOST_WRITES
};

struct run_symptom {
    enum run_symptom_kind kind;
    sim_ns begin, end;
    sim_ns caused_by; /* a fault that begins later is no cause */
    /* Only for RUN_SYMPTOM_SPLIT_BRAIN and RUN_SYMPTOM_STALE_WRITES. */
    const struct scenario *scenario;
};

enum blame_outcome {
    BLAME_NO_FAULTS,   /* no fault had begun, so there is nothing to omit */
    BLAME_CONFIRMED,   /* the symptom disappears without `fault` */
    BLAME_INDIRECT,    /* the same, but `fault` had long been over; see fault_is_past() */
    BLAME_EITHER,      /* it disappears only without both `fault` and `second` */
    BLAME_UNCONFIRMED, /* it stays without `fault` */
    BLAME_SEVERAL,     /* it disappears without all faults, but no single one was found */
    BLAME_USUAL,       /* the run has such symptoms without any fault, too */
    BLAME_UNTESTED     /* the limit of counterfactual runs was reached */
};

struct blame {
    struct run_symptom symptom;
    enum blame_outcome outcome;
    uint32_t fault; /* a row of the result, or NO_FAULT */
    /* See BLAME_EITHER; else a fault that made an outage longer, or is also needed; or NO_FAULT. */
    uint32_t second;
    sim_ns left;  /* the part of an outage that stays without `fault` */
    sim_ns share; /* the part that disappears without `second` */
    bool stuck;   /* no timeout could have ended the outage, so `share` is not random variation */
};

/* Tests the fault that the causal chain points at. If that is NO_FAULT, or if the symptom remains
 * without it, tries the faults that are nearest in time. */
struct blame blame_find(struct counterfactuals *x, struct run_symptom symptom, uint32_t traced);
/* Whether the symptom disappears without this fault. */
bool blame_confirms(struct counterfactuals *x, struct run_symptom symptom, uint32_t fault);
/* As blame_find(), for an election. Corrects *cause and *fault. */
struct blame blame_election(struct counterfactuals *x, const struct election_row *row,
                            enum root_cause *cause, uint32_t *fault);
/* As explain_again(), but counterfactual runs test the cause, and correct it in *e. */
bool explain_and_test(const struct run_record *record, const struct election_row *row,
                      struct history *h, struct explanation *e, struct blame *blame,
                      struct failure *failure);
/* Looks for a second fault without which at least a third of an outage disappears. Random timeouts
 * alone make outages differ, so that part must also exceed half a timeout, or a whole one if the
 * fault had ended before. It needs no minimum if the outage ends when the fault ends. */
void blame_length(struct counterfactuals *x, struct blame *b);
/* Looks for the fault without which the first leader comes at least twice as soon. */
struct blame blame_start(struct counterfactuals *x, struct run_symptom symptom);

/* Writes `before` and the result of the counterfactual runs, in whole sentences; or nothing if
 * there were no faults. It omits a result that only confirms `known`: the fault that the text has
 * already described and tested, or NO_FAULT. */
void blame_print(FILE *out, const char *before, const struct run_record *record,
                 const struct blame *b, uint32_t known);
/* fault_print_aside() for the blamed fault, after the words of a cause. It omits a fault whose
 * effect may be indirect, because those words are then about something else. */
void blame_print_aside(FILE *out, const struct run_record *record, const struct blame *b,
                       uint32_t known);
/* Writes lines with the fault behind a safety problem, and its test. */
void blame_print_cause(FILE *out, const struct run_record *record, const struct blame *b);
/* Writes the number of a fault, from 1; null for NO_FAULT. */
void fault_json(struct json *j, const char *key, uint32_t fault);
/* Writes the members `experiment` and `second_fault`. */
void blame_json(struct json *j, const struct blame *b);

#endif
