/* Words from other systems, and words that users try. One table gives Conclave's name for each of
 * them, or the page that explains it. Upper case, spaces, `-` and `_` make no difference. */
#ifndef CONCLAVE_LANGUAGE_WORDS_H
#define CONCLAVE_LANGUAGE_WORDS_H

#include "sim/field.h"

/* Compares only letters, in lower case, and digits. So Omni-Paxos and omni_paxos are the same. */
bool is_same_word(const char *a, const char *b);

/* Conclave's names, in backquotes, for an algorithm or a system that uses one; or NULL. */
const char *word_of_algorithm(const char *word);

/* A sentence about a value that this option does not accept; or NULL. */
const char *word_of_value(const char *option, const char *word);

/* The one of these options that has the other name `word`; or NULL. */
const char *word_of_option(const struct field *options, uint32_t count, const char *word);
/* The option that comes nearest to a real system's setting which has no model; or NULL. */
const char *word_of_nearest_option(const char *word);

/* Conclave's name for a key that users try in a section, which is "" at the top level; or NULL. */
const char *word_of_key(const char *section, const char *word);
/* For such a key without a counterpart, a sentence about what to write; or NULL. */
const char *word_of_idea(const char *section, const char *word);
/* Whether users write this key for a round-trip time, where Conclave has the one-way `latency`. */
bool word_is_round_trip(const char *section, const char *word);

/* A sentence about what to write in place of a metric that does not exist; or NULL. */
const char *word_of_metric(const char *word);

/* Conclave's selector for this target of a fault; or NULL. */
const char *word_of_target(const char *word);

/* The fault that this word means if its target is nodes, not groups; or NULL. */
const char *word_of_node_fault(const char *word);

/* Conclave's command for that of another tool; or NULL. */
const char *word_of_command(const char *word);
/* Conclave's option for one that users try first; or NULL. Not every command has it. */
const char *word_of_flag(const char *word);

/* The page of `describe` that explains the word; or NULL. */
const char *word_page(const char *word);

#endif
