/* `conclave import`: makes a scenario from the configuration of a real system. */
#ifndef CONCLAVE_IMPORT_H
#define CONCLAVE_IMPORT_H

#include <stddef.h>
#include <stdint.h>

#include "analysis/base/failure.h"
#include "scenarios/language/language.h"
#include "scenarios/language/read/misconfiguration.h"
#include "scenarios/language/warnings/warnings.h"

struct import_request {
    const char *const *files; /* paths; "-" is standard input */
    unsigned file_count;
    const struct source *first; /* the first file, if the caller has read it; else NULL */
    const char *system;         /* `etcd 3.4`, or ./FILE.yaml; NULL: the files show it */
    const char *name;           /* of the election; NULL: the first one */
    uint32_t nodes;             /* 0: the files show it */
    const char *ping;           /* a file with measurements, or NULL */
    const char *const *set;     /* settings, each `NAME=VALUE` */
    unsigned set_count;
    const char *output; /* where the scenario will be, because a system's own file is beside it */
    /* Histograms of Prometheus, and recordings of `conclave probe`; each is [MEMBER=]FILE.
     * import_save() copies those outside the folder of `output` into it. */
    const char *const *metrics, *const *stalls;
    unsigned metrics_count, stalls_count;
};

struct import_result {
    const char *text; /* the scenario */
    size_t size;
    const char *summary; /* the members and settings with their origins, in lines */
    /* with the files' names as given; the scenario has short ones */
    struct misconfigurations misconfigurations;
    bool is_unrecognised;    /* no file configures the system, so its defaults count */
    struct cluster *cluster; /* owns these texts */
    struct diagnostics wrong, notes;
    struct warning_list warnings; /* those of `check`, without its short runs */
};

/* Returns false if there is no scenario; then result->wrong says why. Free the result in any case.
 */
bool import_make(const struct import_request *request, struct import_result *result);
/* Writes the scenario, and copies its recordings. `path` is the request's `output`, or "-". */
bool import_save(const struct import_result *result, const char *path, struct failure *failure);
void import_free(struct import_result *result);

/* The name of the system whose configuration this text is, perhaps one with errors; NULL if it is
 * none. The name is valid as long as the program runs. */
const char *import_recognise(const char *text, size_t length);
/* The same for a file, which may be missing or unreadable. */
const char *import_recognise_file(const char *path);

#endif
