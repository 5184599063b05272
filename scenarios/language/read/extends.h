/* The key `extends:`, with which a scenario builds on other scenarios, or on the configuration of a
 * real system. The caller reads the files. merge.h has the rules by which they combine. */
#ifndef CONCLAVE_LANGUAGE_READ_EXTENDS_H
#define CONCLAVE_LANGUAGE_READ_EXTENDS_H

#include "scenarios/language/read/configuration.h"

#define EXTENDS_FILES_MAX 16u /* a scenario and all its bases */

/* Everything lives in the arena of the reader. */
struct base {
    const char *name;        /* its path from the working folder */
    const char *identity;    /* equal for all paths of one file */
    const struct yaml *root; /* of a configuration: the values that its files give */
    bool is_configuration;
    const struct yaml *path;   /* where it is named */
    const struct source *file; /* NULL: it is a folder */
    const char *fence;         /* the real path of the folder that no link may leave; or NULL */
};

struct bases { /* later ones win */
    struct base *all;
    uint32_t count;
    const struct configuration_rules *rules;

    /* The rest is about all configurations together. Each is NULL if there is nothing to say. */

    /* A mapping with their `observed`. That quotes them, so the merged scenario's text lacks it. */
    const struct yaml *observed;
    const char *notes;  /* whole lines about how they were read */
    const char *gaps;   /* those of the notes that say what is not simulated */
    const char *unread; /* sentences about what may affect the election, but was not read */
    const char *fix;    /* settles that and the open questions; ends with a line to paste */
    bool needs_changes; /* they cannot be read without the changes of the command line */
};

struct base_request {
    const struct yaml *path; /* a scalar in the file that names the base */
    bool is_of_command_line;
    /* What the files that build on the base say about its cluster; each can be NULL. */
    const struct yaml *system, *nodes;
};

struct configuration_request {
    struct base_request last;    /* of the last configuration */
    const struct yaml *scenario; /* the file, merged with those bases that are scenarios */
    const struct override *changes;
    unsigned change_count;
};

/* Both return false after a diagnostic, or if there is no memory. The first leaves the `root` of a
 * configuration NULL. The second then reads all configurations together. */
typedef bool base_reader(struct reader *r, const struct base_request *request, struct base *into);
typedef bool configuration_reader(struct reader *r, const struct configuration_request *request,
                                  struct bases *bases);
struct base_readers {
    base_reader *base;
    configuration_reader *configurations;
};

/* The document with its bases, as one document whose text stands alone; `document` itself if it has
 * none. Of the changes, `extends` replaces the bases. The others only complete a configuration that
 * cannot be read without them, and the caller must still apply them. `document` owns the result, so
 * only one thread may call this. NULL after a diagnostic. */
const struct document *document_extended(struct document *document, const struct override *changes,
                                         unsigned change_count, const struct base_readers *read,
                                         struct diagnostics *diagnostics);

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
