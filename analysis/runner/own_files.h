/* Tells Conclave's own files from all others. Many of them quote the settings of a real system, but
 * they are no configuration and no log. */
#ifndef CONCLAVE_RUNNER_OWN_FILES_H
#define CONCLAVE_RUNNER_OWN_FILES_H

/* What the text is, for a message: "a scenario", "a page of Conclave". NULL if it is none of our
 * files. The start of a long file is enough. */
const char *own_file_kind(const char *text);

/* The keys at the top of a file, which may be broken. */
struct key_tally {
    unsigned known, unknown; /* whether a scenario has such a key */
    unsigned typical;        /* those of the known keys that nearly every scenario has */
    unsigned anchors;        /* those of the unknown keys that a scenario ignores */
    unsigned sections;       /* those of the unknown keys that name an algorithm or a system */
};

/* With `forgiving`, a misspelt key counts as known. */
struct key_tally own_file_count_keys(const char *text, bool forgiving);
bool own_file_keys_show_scenario(struct key_tally tally);

#endif
