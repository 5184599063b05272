/* The files that a scenario reads, as JSON: `origin.inputs`. */
#ifndef CONCLAVE_LANGUAGE_INPUTS_H
#define CONCLAVE_LANGUAGE_INPUTS_H

#include "scenarios/language/read/reader.h"
#include "scenarios/language/text/digest.h"

/* A file that a scenario has read. */
struct input_place {
    const char *path;  /* as written */
    const char *owner; /* the scenario or the base in whose folder it lies */
    const char *text;  /* with a NUL behind it */
    size_t length;
    char digest[DIGEST_TEXT_SIZE]; /* of the file as it was saved */
    const struct input_place *next;
    bool is_copy; /* see document_add_input() */
};
/* The file in whose folder a path lies that stands at `at`. */
const char *input_owner(const struct reader *r, const struct yaml *at, const char *path);
/* Notes the file, and adds its digest to scenario->inputs, as {"latencies":"3a7bd3e2360a3d29"}.
 * Returns a copy of the place; NULL after a diagnostic, or if memory is out. */
const struct input_place *note_input_place(struct reader *r, const struct yaml *at,
                                           struct input_place place);
/* The files that the scenario has read; NULL if there are none. */
const struct input_place *scenario_inputs(const struct scenario *scenario);
/* For a document whose text was written from the scenario, which must outlive it: it finds the
 * files that the scenario's bases name. */
void document_borrow_inputs(struct document *document, const struct scenario *scenario);
/* From now on, the document's scenarios read a copy of this text instead of the file with its name.
 * False: out of memory. */
bool document_add_input(struct document *document, const struct source *file);
/* The same for a text that stands for a file with this digest: its excerpts, or a conversion. */
bool document_add_stored_input(struct document *document, const struct source *file,
                               const char *digest);
/* Whether any file was added or borrowed. `document` can be NULL. */
bool document_has_inputs(const struct document *document);
/* An added copy, whose digest it notes; or NULL. It reads no file, and tells no watcher. */
const struct input_place *use_input_copy(struct reader *r, const char *path);

/* What a database or a page needs of a file to repeat the scenario. */
struct shared_input {
    const char *path, *digest;
    const char *excerpt; /* its name (see excerpt.h); "": the text is the whole file */
    const char *text;
    size_t length;
    const struct measured_times *times; /* of a file of samples; else NULL */
    const struct shared_input *next;
};
/* Adds an excerpt, or with "" and NULL the whole file, unless the scenario has that already. Does
 * nothing if memory is out; the arena knows that. */
void share_input(struct reader *r, const struct input_place *place, const char *excerpt,
                 const char *text, const struct measured_times *times);
const struct shared_input *scenario_shared_inputs(const struct scenario *scenario);

/* The watcher hears the path of every such file, from any thread. It returns NULL, or a text that
 * says why the scenario must not use the file. Call this before the first scenario is read. */
typedef const char *input_watcher(const char *path, struct arena *arena);
void inputs_watch(input_watcher *watcher);

/* What was skipped or assumed in files of samples and graphs. The scenario owns the list. */
const struct remark *scenario_file_notes(const struct scenario *scenario);

#endif
