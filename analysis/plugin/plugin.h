/* Algorithms from shared libraries: --plugin FILE.so. */
#ifndef CONCLAVE_PLUGIN_PLUGIN_H
#define CONCLAVE_PLUGIN_PLUGIN_H

#include "analysis/base/failure.h"
#include "analysis/record/origins.h"
#include "sim/plugin.h"
#include "sim/scenario.h"

/* Loads one file, checks its algorithms and adds them to the catalog. Call it only before the first
 * scenario is read. False: *failure says what is wrong. */
bool plugin_load(const char *path, struct failure *failure);

/* The last step of that, also for the algorithm of a program. *origin is copied. */
bool plugin_add(const struct plugin_origin *origin, struct failure *failure);

/* Both return a text that says what is wrong, or NULL. The caller frees the text. Call
 * plugin_check_table() first, then add the algorithm to the catalog, and then check its defaults.
 */

char *plugin_check_table(const struct algorithm *algorithm);
char *plugin_check_defaults(const struct algorithm *algorithm);

struct library_file {
    char *bytes;
    size_t size;
};
/* Whether everything that the compiled plug-in uses is the same in this program. False: *failure
 * says what has changed, and what to do. */
bool plugin_fits(const struct conclave_plugin *plugin, const struct library_file *file,
                 const char *path, struct failure *failure);

#define PLUGIN_NAME_MAX 64 /* bytes for the name of a declaration */
/* Whether the plug-in, which dlopen() returned as `library`, defines a name that Conclave's headers
 * have declared only since it was built. If so, `name` is the first one. */
bool plugin_defines_later_name(const struct conclave_plugin *plugin, void *library,
                               char name[PLUGIN_NAME_MAX]);

#endif
