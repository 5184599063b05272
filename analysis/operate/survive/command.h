/* `conclave survive`, from its request to its output. */
#ifndef CONCLAVE_SURVIVE_COMMAND_H
#define CONCLAVE_SURVIVE_COMMAND_H

#include "analysis/operate/survive/print.h"
#include "analysis/runner/plan.h"

struct survive_request {
    struct plan_request plan;
    struct text_list require;
    sim_ns budget; /* or 0 */
    unsigned jobs;
    const char *picture; /* its path, or NULL */
    bool json, markdown, details, quiet;
};

enum exit_status survive_scenario(const struct survive_request *request);

/* Whether surveys can be made of these variants. False: *failure says why, and names `command`. */
bool surveys_fit(const struct plan *plan, const char *command, struct failure *failure);
/* Sets the survey's verdict, after all trials. False: *failure says why. */
bool survey_judge(struct survey *v, struct failure *failure);

#endif
