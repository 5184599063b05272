/* A field of a message, of an algorithm's options, or of a fault's arguments. One declaration
 * feeds parsing, validation, help, the JSON schema, the trace, its hash and the timeline. */
#ifndef CONCLAVE_SIM_FIELD_H
#define CONCLAVE_SIM_FIELD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

enum field_type {
    FIELD_BOOL,         /* bool */
    FIELD_COUNT,        /* uint32_t */
    FIELD_TERM,         /* uint64_t */
    FIELD_NODE,         /* uint32_t node_id; NODE_NONE prints as "-" */
    FIELD_DURATION,     /* sim_ns >= 0 */
    FIELD_SIGNED,       /* sim_ns of either sign, as in `by: -5s` */
    FIELD_RANGE,        /* struct sim_range: `A..B`, or a single duration */
    FIELD_RATE,         /* uint64_t in parts of 2^32; 2^32 itself is certainty */
    FIELD_FACTOR,       /* uint32_t in thousandths: `10x`, `1.5x`, `80%` */
    FIELD_DRIFT,        /* int64_t in parts of 10^9: `100ppm` */
    FIELD_CHOICE,       /* uint32_t index into `choices` */
    FIELD_QUORUM,       /* struct quorum_option */
    FIELD_COUNTS,       /* struct counts_option: a word of `choices`, or a list of counts */
    FIELD_ALGORITHM,    /* struct guest_option: a word of `choices`, or another algorithm */
    FIELD_DISTRIBUTION, /* struct distribution (sim/distribution.h) */
    FIELD_NODES,        /* struct selector (sim/cluster/select.h): whom a fault hits */
    FIELD_GROUPS,  /* struct groups (sim/cluster/select.h): how a partition divides the nodes */
    FIELD_PAIR,    /* struct selector_pair (sim/cluster/select.h): the two ends of links */
    FIELD_MESSAGES /* struct message_names (sim/faults/fault.h): kinds of message */
};

/* The same type, for a number that is no term: a request number, an index or a version. */
#define FIELD_UINT64 FIELD_TERM

/* The size of a value of this type, in bytes; 0 if `type` is no field type. */
size_t field_size(enum field_type type);

struct field {
    const char *name; /* as in a scenario; for a fault's main value, the kind's own name */
    enum field_type type;
    uint32_t offset;
    const char *default_text; /* as a person would write it; NULL: must be given */
    const char *about;
    const char *source; /* paper and section, or system and version; or NULL */
    /* FIELD_CHOICE, _COUNTS, _ALGORITHM: words, NULL last. The trace hash contains the index of a
     * message's word: add new words at the end. */
    const char *const *choices;
    /* Only for fields of messages. A remark explains the message to people: traces and timelines
     * show the remark, but the trace hash skips it. No receiver may act on a remark. */
    bool is_remark;
};

/* A field of struct `type_` with the name of its member:
 *
 *     static const struct field option_fields[] = {
 *         FIELD(struct options, interval, FIELD_DURATION, "200ms", "time between two heartbeats",
 * NULL),
 *     };
 *
 * `default_` is text, as a scenario would have it; NULL means that the value must be given.
 * `source_` is a paper's section or a system's version, or NULL. */
#define FIELD(type_, member_, kind_, default_, about_, source_)                                    \
    FIELD_NAMED(#member_, type_, member_, kind_, default_, about_, source_)
/* A field whose name differs from the name of its member. */
#define FIELD_NAMED(name_, type_, member_, kind_, default_, about_, source_)                       \
    {                                                                                              \
        name_, kind_, (uint32_t) offsetof(type_, member_), default_, about_, source_, NULL, false  \
    }
/* A field whose value is one of the words in `choices_`, a list that ends with NULL. */
#define FIELD_WORDS(type_, member_, kind_, default_, choices_, about_, source_)                    \
    {                                                                                              \
        .name = #member_, .type = kind_, .offset = (uint32_t) offsetof(type_, member_),            \
        .default_text = default_, .about = about_, .source = source_, .choices = choices_          \
    }
/* A field of a message. It has the name that the paper uses, and needs no default and no text. */
#define MESSAGE_FIELD(type_, member_, kind_) FIELD(type_, member_, kind_, NULL, NULL, NULL)
/* A message's field that is a remark for people. `choices_`: the words of a FIELD_CHOICE, or NULL.
 * A remark is no part of the trace hash, so adding one changes no hash. */
#define MESSAGE_REMARK(type_, member_, kind_, choices_)                                            \
    {                                                                                              \
        .name = #member_, .type = kind_, .offset = (uint32_t) offsetof(type_, member_),            \
        .choices = choices_, .is_remark = true                                                     \
    }

enum quorum_rule { QUORUM_MAJORITY, QUORUM_ALL, QUORUM_COUNT, QUORUM_WEIGHTED };
struct quorum_option { /* `majority | all | weighted`, or a count of nodes */
    uint32_t rule;     /* enum quorum_rule */
    uint32_t count;    /* for QUORUM_COUNT, at least 1 */
};

struct counts_option {
    uint32_t choice;        /* index into `choices` when values == NULL */
    uint32_t count;         /* of values; node i has values[i], later ones the last */
    const uint32_t *values; /* borrowed from the scenario, or NULL */
};

#ifdef __cplusplus
}
#endif

#endif
