/* The key `extends:`, with which a scenario builds on other scenarios, or on the configuration of a
 * real system. The caller reads the files. merge.h has the rules by which they combine. */
#ifndef CONCLAVE_LANGUAGE_READ_EXTENDS_H
#define CONCLAVE_LANGUAGE_READ_EXTENDS_H

#include "scenarios/language/read/reader.h"

#define EXTENDS_FILES_MAX 16u /* a scenario and all its bases */

/* Everything lives in the arena of the reader. */
struct base {
    const char *name;     /* its path from the working folder */
    const char *identity; /* equal for all paths of one file */
    const struct yaml *root;
    bool is_configuration;
    /* Of a configuration: a mapping with its `observed`, or NULL. That quotes the configuration, so
     * the text of the merged scenario lacks it. */
    const struct yaml *observed;
    const char *notes; /* of a configuration: whole lines about how it was read; or NULL */
    const char *gaps;  /* those of the notes that say what is not simulated; or NULL */
    /* "FILE:LINE" that names a further file of the configuration, which was not read; or NULL. */
    const char *unread;
};

struct bases { /* later ones win */
    struct base *all;
    uint32_t count;
};

struct base_request {
    const struct yaml *path; /* a scalar in the file that names the base */
    bool is_of_command_line;
    /* What the files that build on the base say about its cluster; each can be NULL. */
    const struct yaml *system, *nodes;
};

/* Returns false after a diagnostic, or if there is no memory. */
typedef bool base_reader(struct reader *r, const struct base_request *request, struct base *into);

/* The document with its bases, as one document whose text stands alone; `document` itself if it has
 * none. `replacement` is the value of `--set extends=…`, or NULL; as an override, that key changes
 * nothing else. `document` owns the result, and reads each replacement once, so only one thread may
 * call this. NULL after a diagnostic. */
const struct document *document_extended(struct document *document, const char *replacement,
                                         base_reader *read, struct diagnostics *diagnostics);

const struct source *document_source(const struct document *document);
struct bases document_bases(const struct document *document);
struct bases scenario_bases(const struct scenario *scenario);
/* The name of the base's file in which this part of the scenario's tree stands; or NULL. */
const char *scenario_base_file(const struct scenario *scenario, const struct yaml *part);

/* A stored scenario is merged with its bases, so the database holds the note on their
 * configuration. The document keeps a copy; false if there is no memory. */
bool document_set_stored_note(struct document *document, const char *note);
/* That note of the scenario's document; or NULL. */
const char *scenario_stored_note(const struct scenario *scenario);

#endif
