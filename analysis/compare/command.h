/* `conclave compare`: the variant to choose, an overview, and a table for each metric. */
#ifndef CONCLAVE_COMPARE_COMMAND_H
#define CONCLAVE_COMPARE_COMMAND_H

#include "analysis/base/status.h"
#include "analysis/base/text_list.h"
#include "analysis/compare/layout/table_write.h"

struct compare_request {
    const char *db;
    struct text_list metrics;      /* none: the usual ones */
    struct text_list variants;     /* none: all */
    const char *baseline, *prefer; /* a variant and a metric; or NULL */
    struct view view;
    enum table_form form;
    const char *junit; /* a file for the objectives; or NULL */
    bool all;          /* a table for each usual metric, also in text */
    bool json;         /* instead of `form` */
    unsigned *strict_warnings; /* see struct load_request */
};

/* Prints the comparison. EXIT_FAILED: the database has no runs, or an objective fails. */
enum exit_status compare_variants(const struct compare_request *request);

#endif
