/* Writes what a variant, --set, --vary and `draw:` changed in a scenario, as JSON for
 * `run.parameters`. */
#ifndef CONCLAVE_LANGUAGE_PARAMETERS_H
#define CONCLAVE_LANGUAGE_PARAMETERS_H

#include "scenarios/language/read/reader.h"

/* One change of the tree. Messages show the key's place. */
struct change {
    const struct yaml *key; /* a dotted key */
    const struct yaml *value;
    const struct yaml *section; /* if `key` is written inside this section; or NULL */
    bool is_file_addition;      /* the file has `add_faults`, and this is the whole new list */
};

/* Writes a JSON string at *at, without a NUL, and moves *at behind it. It needs up to 6 bytes for
 * each byte of the text, and 2 for the quotes. */
void write_json_text(char **at, const char *text, size_t length);

/* Writes each key once, with its last value, in the order of the last change of each key. The
 * reader's arena owns the text. Returns NULL if there is no memory. */
const char *write_parameters(struct reader *r, const struct change *changes, uint32_t change_count);

/* The first `drawn_count` changes come from `draw:`. If memory is out, the arena knows that. */
void note_drawn_keys(struct reader *r, const struct change *changes, uint32_t change_count,
                     uint32_t drawn_count);
/* The keys of scenario->parameters whose values the seed has drawn, and then NULL. A key that a
 * variant or an override sets is not among them, but `faults` is if a variant only adds to drawn
 * faults. The scenario owns the list. */
const char *const *scenario_drawn_keys(const struct scenario *scenario);
/* What the seed has drawn for the key, before any other change; or NULL. */
const struct yaml *scenario_drawn_value(const struct scenario *scenario, const char *key);

#endif
