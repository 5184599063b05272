/* The files that `conclave tune -o` writes. */
#ifndef CONCLAVE_ADVICE_TUNE_FILES_H
#define CONCLAVE_ADVICE_TUNE_FILES_H

#include "analysis/advice/tune/answer.h"
#include "analysis/advice/tune/command.h"

/* Whether tune_write_file() will be able to write the output, so that nobody waits for nothing. */
enum exit_status tune_check_file(const struct tune_command_request *request);
/* Writes the trade-off as a picture, or the scenario with the present and the recommended settings
 * as its two variants. The ending of `path` decides. */
enum exit_status tune_write_file(const struct tune *t, const struct tune_command_request *request,
                                 const struct loaded *loaded, const char *path);

#endif
