/* The scenario files of a sweep. Each of several files is a variant, named like the file.
 * --variant names a file, one variant of a file as "file, variant", or a variant of all files. */
#ifndef CONCLAVE_SEARCH_SWEEP_SCENARIOS_H
#define CONCLAVE_SEARCH_SWEEP_SCENARIOS_H

#include "analysis/search/sweep/command.h"

struct swept_file {
    struct plan_request request;
    struct loaded loaded;
    bool is_left_out; /* by --variant */
    unsigned end; /* of its scenarios in the plan; with --each-fault, of the undivided ones */
};

struct swept_files {
    struct swept_file *all;
    unsigned count;
    struct plan plan, left_out;
    struct text_list variants; /* those of --variant, each with the label of its file */
    struct sweep_files selection;
    struct arena arena;
};

/* Reads the files, and makes their plan. Errors go to standard error. Call swept_files_close() in
 * any case. */
enum exit_status swept_files_open(const struct sweep_request *request, struct swept_files *files);
void swept_files_close(struct swept_files *files);
/* Prints the warnings and notes of each file. Returns the warnings that fail --strict. */
const char *swept_files_advise(struct swept_files *files, bool quiet);
/* "storm" for "scenarios/storm.yaml". */
const char *swept_file_stem(struct arena *arena, const char *path);

#endif
