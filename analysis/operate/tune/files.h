/* The files that `conclave tune -o` writes. */
#ifndef CONCLAVE_TUNE_FILES_H
#define CONCLAVE_TUNE_FILES_H

#include "analysis/operate/tune/answer.h"
#include "analysis/operate/tune/command.h"

/* Checks early that tune_write_file() knows the format, so that no search is wasted. */
enum exit_status tune_check_file(const struct tune_command_request *request);
/* Writes a plot of the trade-off, or the scenario with the present and the recommended settings as
 * its two variants. The extension of `path` decides. */
enum exit_status tune_write_file(const struct tune *t, const struct tune_command_request *request,
                                 const struct loaded *loaded, const char *path);

#endif
