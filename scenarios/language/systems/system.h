/* Systems such as etcd, in their own words: `system: etcd`. Each system is a file in
 * scenarios/systems, which README.md there explains. */
#ifndef CONCLAVE_LANGUAGE_SYSTEM_H
#define CONCLAVE_LANGUAGE_SYSTEM_H

#include "scenarios/language/read/reader.h"

/* The files that the program contains: name, text, name, text, …, NULL. The build makes this list
 * from the folder. */
extern const char *const shipped_systems[];

struct system {
    const char *name;    /* etcd */
    const char *version; /* the one in the scenario, or the default; "" if there are none */
    const struct yaml *file;
    const struct algorithm *algorithm;
};

/* Finds and reads the system that `system:` names: `etcd`, `etcd 3.4` or `./cockroach.yaml`.
 * Returns false after a diagnostic. */
bool system_open(struct reader *r, const struct yaml *value, struct system *into);
/* The name of the system that people also call `word`; or NULL. */
const char *system_called(struct reader *r, const char *word);

/* Whether the program contains a system of this name. */
bool system_exists(const char *name, size_t length);
/* Reads a system that the program contains. Returns false if there is no such system, or after a
 * diagnostic. */
bool system_read_shipped(struct reader *r, const char *name, struct system *into);
/* Reads the file of this shipped system, and those that can replace it, into r->kept_systems. Other
 * names change nothing. Readers on any thread can share that list as long as r->arena lives.
 * Returns false after a diagnostic, or if there is no memory. */
bool system_keep(struct reader *r, const char *name);

/* Whether the file has only the keys that keys.c names, with values of the right kinds. Returns
 * false after a diagnostic. */
bool system_has_shape(struct reader *r, const struct yaml *file);

/* Compares `3.10` with `3.9` by their numbers. A version that only has more numbers is equal, so
 * 3.4.20 is 3.4. A blank ends a version. */
int system_compare_versions(const char *a, const char *b);
/* Whether the scenario's version is older than `version`. 3.4.20 counts as 3.4. */
bool system_is_older_than(const struct system *system, const char *version);

/* A value that can depend on the version: `{"3.4": false, "3.5": true}` has a value for each
 * version from which on it holds. A key like "3.5.37+" counts only for versions with three
 * numbers. */
const struct yaml *system_value_of(const struct system *system, const struct yaml *value);

/* The later version that turns this option of the algorithm on; NULL if there is none. */
const char *system_version_with(const struct system *system, const char *option);

/* What the system calls a leader, a follower and a term. */
struct wording system_wording(const struct system *system);

/* Writes the key that sets this option of the scenario's algorithm: `raft.pre_vote`, or, if the
 * scenario names a system, `etcd.pre-vote`. */
void write_option_key(char *text, size_t size, const struct scenario *scenario, const char *option);

/* Replaces `system:` and its section by `algorithm:` and the options that they mean, also in
 * `cluster.overrides`. Does nothing if the scenario names an algorithm. Returns false after a
 * diagnostic, or if there is no memory. */
bool resolve_system(struct reader *r);
/* scenario_tree() before that replacement. It still has `assumed` and `observed`. */
const struct yaml *scenario_written_tree(const struct scenario *scenario);

#endif
