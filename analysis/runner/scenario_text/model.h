/* A scenario in words: the model that Conclave has understood. Its values are the effective ones,
 * so that the author sees a misreading before any run. */
#ifndef CONCLAVE_RUNNER_SCENARIO_TEXT_MODEL_H
#define CONCLAVE_RUNNER_SCENARIO_TEXT_MODEL_H

#include "analysis/runner/sample_files.h"
#include "scenarios/language/language.h"
#include "scenarios/language/text/arena.h"
#include "sim/faults/fault.h"

/* A heading, an empty line, and rows of at most 100 columns. The text lives in the arena. It has
 * names from the user, so print it through text_out(), or escape it. */
const char *model_text(struct arena *arena, const struct scenario *scenario,
                       const struct sample_files *samples);

/* What a fault does, without its times: "the leader crashes". All commands describe a fault with
 * these words, which are fault_kind.words. `is_in_run`: the arguments name the nodes that one
 * occurrence hit. The text lives in the arena. */
const char *model_fault(struct arena *arena, const struct scenario *scenario,
                        const struct fault_spec *fault, bool is_in_run);
/* What stands before these words for this entry of `faults:`, so that "that node" has a meaning:
 * "whenever any node leads, ". "" if the entry has no `when`. */
const char *model_fault_trigger(struct arena *arena, const struct scenario *scenario,
                                uint32_t entry);
/* Whether the value of this kind is a quantity, as that of `loss` or `latency`. */
bool model_fault_has_value(const struct fault_kind *kind);

/* The parts of a brief, in the order in which a sentence lists them. */
enum model_fact {
    FACT_DESIGN,    /* the system, or else the algorithm */
    FACT_NODES,     /* "5 nodes" */
    FACT_TOPOLOGY,  /* "topology ring" */
    FACT_TIMEOUT,   /* "timeout 1 s" */
    FACT_TRANSPORT, /* "TCP" */
    FACT_LATENCY,   /* "latency 1..5 ms", where no link has its own */
    FACT_LINKS,     /* "40..130 ms between regions" */
    FACT_LOSS,      /* "2 % loss" */
    FACT_COUNT
};

#define BRIEF_FAULTS_MAX 3u /* a brief lists more without their times */
#define BRIEF_FAULT_FORMS (1u << BRIEF_FAULTS_MAX)
enum hiccup_form { HICCUPS_WHOLE, HICCUPS_WITHOUT_LENGTH, HICCUPS_WITHOUT_GAP, HICCUPS_ONE_WORD };
#define BRIEF_FORMS ((HICCUPS_ONE_WORD + 1) * BRIEF_FAULT_FORMS)

/* The same model in a few words, for the subtitle of a plot. "": there is nothing to say. */
struct model_brief {
    /* "the leader crashes for 30 s, then n2 pauses for 1 s". Bit i of the index leaves out the
     * length and the interval of fault i, and the higher bits are an enum hiccup_form. */
    const char *faults[BRIEF_FORMS];
    const char *schedule, *hiccups; /* the two parts of faults[0] */
    const char *facts[FACT_COUNT];
    const char *duration; /* of a run */
};
struct model_brief model_brief(struct arena *arena, const struct scenario *scenario);

#endif
