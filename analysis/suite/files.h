/* Finds the scenario files of a suite. */
#ifndef CONCLAVE_SUITE_FILES_H
#define CONCLAVE_SUITE_FILES_H

#include "analysis/base/failure.h"
#include "analysis/base/text_list.h"
#include "analysis/runner/load.h"
#include "scenarios/language/text/arena.h"

/* Whether the arguments are several, or a folder: one of the user, or a shipped one such as
 * `stories/raft`. */
bool suite_is_meant(struct text_list arguments);

struct suite_files {
    const char **paths; /* as load_document() takes them */
    size_t count;
};

/* A folder stands for all its files *.yaml and *.yml and those of its subfolders, sorted by name.
 * Hidden names and links to folders are left out. Each file is claimed as an input. False: *failure
 * says why; a folder without scenarios is a failure. */
bool suite_find_files(struct arena *arena, struct text_list arguments, struct suite_files *files,
                      struct failure *failure);

/* Takes out the files that are only bases of other files, and returns their number. A base is a
 * test of its own if it is complete, and has goals. `load` has the changes of --set. */
size_t suite_drop_bases(struct arena *arena, const struct load_request *load,
                        struct suite_files *files);

/* Takes out the files that lack the variant. If none has it, all stay, and get their errors. */
void suite_select_variant(const char *variant, struct suite_files *files);

/* The path from the current folder or from the shipped scenarios, if the file is below one of
 * them. It is the same in every checkout. The result points into `path`. */
const char *suite_relative_path(const char *path);

#endif
