/* A causal chain: the events that led to a symptom, as sentences with their times. The chain of an
 * election is ordered latest first, so each step is followed by its cause. */
#ifndef CONCLAVE_EXPLAIN_ELECTION_CHAIN_H
#define CONCLAVE_EXPLAIN_ELECTION_CHAIN_H

#include <stdio.h>

#include "analysis/base/builder.h"
#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "analysis/explain/election/cause.h"
#include "analysis/runner/run_one.h"
#include "scenarios/language/text/arena.h"

struct chain_step {
    sim_ns at;
    const char *text;
};

/* All zero is empty. Free it with chain_clear(). */
struct chain {
    struct arena arena;
    struct chain_step *steps;
    size_t count;
    struct builder open; /* the step that is being written */
};

/* The stream takes the text of one step. The chain must not move until that step has ended. */
FILE *chain_begin_step(struct chain *chain);
/* Ends the step, and inserts it into a chain that is ordered earliest first. It comes after the
 * steps with the same time, or before them if it `is_first`. */
void chain_insert(struct chain *chain, sim_ns at, bool is_first);
/* The same for a chain that is ordered latest first. Its first step, the symptom, stays first. */
void chain_insert_cause(struct chain *chain, sim_ns at, bool is_first);
/* Fills an empty chain with the steps that led to an election. */
void chain_add_election(struct chain *chain, const struct history *h,
                        const struct run_record *record, const struct explanation *e);
/* Continues "n2 stepped down" with a blank and the reason. */
void step_down_print(FILE *out, const struct history *h, const struct run_record *record,
                     const struct record *r);
/* Writes what happened to a message that was lost or late, without a full stop. */
void missed_message_print(FILE *out, const struct history *h, const struct run_record *record,
                          struct missed_message message);
/* Writes the steps with their times. Equal steps in a row share a line. */
void chain_print_steps(FILE *out, const struct chain *chain);
/* Writes the steps below a heading. */
void chain_print(FILE *out, const struct chain *chain);
/* Writes the steps as a JSON array, and one element of such an array. */
void chain_json(struct json *j, const char *key, const struct chain *chain);
void chain_step_json(struct json *j, sim_ns at, const char *text);
void chain_clear(struct chain *chain);

/* The entry of the scenario behind a fault_row's `spec`, with the user's name if it has one:
 * `faults.1` "leader pauses". */
struct phrase fault_entry_name(const struct scenario *s, uint32_t spec);
/* The one name of a row of the run's faults: that of its entry, or its step. */
struct phrase fault_name(const struct run_record *record, uint32_t row);
/* The same with its time, if the entry recurs. */
struct phrase fault_occurrence_name(const struct run_record *record, uint32_t row);
/* Writes its name and what it did: "`faults.1`: n3 is isolated from 4 s to 6 s". */
void fault_print(FILE *out, const struct run_record *record, uint32_t row);
/* The same in parentheses, after a blank; nothing for NO_FAULT, and only the name for `known`. */
void fault_print_aside(FILE *out, const struct run_record *record, uint32_t row, uint32_t known);
/* Only the part after the colon. */
void fault_print_itself(FILE *out, const struct run_record *record, uint32_t row);
/* Only its time, after a blank: " from 4 s to 6 s". */
void fault_print_time(FILE *out, const struct fault_row *f);

#endif
