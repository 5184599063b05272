/* `conclave review`, from its request to its output. */
#ifndef CONCLAVE_REVIEW_COMMAND_H
#define CONCLAVE_REVIEW_COMMAND_H

#include "analysis/operate/import/import.h"
#include "analysis/runner/plan.h"

struct review_request {
    struct import_request import; /* the files, and the options of `import` except --set */
    struct plan_request plan;
    struct text_list require;
    double min_tolerance; /* in seconds; or 0 */
    sim_ns budget;        /* or 0 */
    unsigned jobs;
    const char *page, *alerts; /* paths, or NULL */
    bool markdown;             /* the form of the report */
    bool json, quiet;
};

enum exit_status review_cluster(const struct review_request *request);

#endif
