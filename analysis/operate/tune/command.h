/* `conclave tune`: loads a scenario, searches better settings, and prints and stores the answer. */
#ifndef CONCLAVE_TUNE_COMMAND_H
#define CONCLAVE_TUNE_COMMAND_H

#include "analysis/operate/tune/tune.h"
#include "analysis/runner/load.h"

struct tune_command_request {
    struct load_request load;
    struct adviser_request advice; /* without the scenario, the goals and the progress */
    const char *unwanted;          /* --for; or NULL */
    struct text_list require;      /* expressions */
    const char *db, *output;       /* files to write, or NULL */
    bool json, quiet;
};

/* EXIT_FAILED: the settings that it recommends fail; see advice/judge.h. */
enum exit_status tune_scenario(const struct tune_command_request *request);

#endif
