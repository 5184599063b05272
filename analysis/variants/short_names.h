/* Shortens the names of variants to what tells them apart. A name has parts, as in
 * "plain, network.latency=uniform(1ms, 5ms)". All texts live in the arena. */
#ifndef CONCLAVE_VARIANTS_SHORT_NAMES_H
#define CONCLAVE_VARIANTS_SHORT_NAMES_H

#include "scenarios/language/text/arena.h"

/* Takes the parts that all names have out of them, and returns these parts. A name that has no
 * other part stays. */
const char *names_take_common(struct arena *arena, const char **names, size_t count);

/* Does the same, and also takes out a key that all names have, or the beginning that all keys
 * share. So `raft.election_timeout=1s` and `raft.election_timeout=2s` become "1s" and "2s" under
 * the heading "raft.election_timeout". Settings with words of their own get them: "5 nodes".
 * Different names stay different. Returns the heading, or "". */
const char *names_shorten(struct arena *arena, const char **names, size_t count);

/* If all names have the same keys in the same order, takes these out, and returns them as a
 * heading: "a=1, b=2" becomes "1, 2" under "a, b". Otherwise NULL. */
const char *names_take_keys(struct arena *arena, const char **names, size_t count);

/* The key of the next setting in *name, which moves behind that part; or NULL. */
const char *name_next_key(struct arena *arena, const char **name);
/* If all names have a setting with this key, takes it out of them, and returns true. `values` then
 * has the value of each name. */
bool names_take_setting(struct arena *arena, const char **names, size_t count, const char *key,
                        const char **values);

/* The name with words in place of its settings, for a picture: "PreVote on, 5 nodes". Keys lose the
 * section `known`, such as "raft", which can be "". */
const char *name_in_words(struct arena *arena, const char *name, const char *known);

/* Whether each part of the name is a setting, such as "network.loss=1%". */
bool names_are_settings(const char *name);
/* Whether a sentence can use the short name without its heading: "2" and "true" say nothing. */
bool name_stands_alone(const char *short_name);

#endif
