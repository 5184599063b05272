/* Reads the files that `extends` names. A scenario is untrusted, so they must lie in its git
 * checkout or, without one, below the working folder. No message quotes a file that is neither a
 * scenario nor a configuration. */
#ifndef CONCLAVE_RUNNER_BASES_H
#define CONCLAVE_RUNNER_BASES_H

#include "scenarios/language/read/extends.h"

base_reader bases_read;

/* A base that is no scenario. */
struct configuration_request {
    const struct base_request *asked;
    const char *name;
    const struct source *file; /* NULL: `name` is a folder */
    const char *fence;         /* the real path of the folder that no link may leave; or NULL */
};
/* Sets `root`, `observed` and `notes`. False after a diagnostic, or if there is no memory. */
typedef bool configuration_reader(struct reader *r, const struct configuration_request *request,
                                  struct base *into);
/* Without this call, such a base is an error. */
void bases_read_configurations_with(configuration_reader *reader);

/* For a file of the folder. False after a diagnostic, or if there is no memory. */
bool bases_allow(struct reader *r, const struct configuration_request *request, const char *path);
/* Reports that the base is neither a scenario nor a configuration. Returns false. */
bool bases_refuse(struct reader *r, const struct configuration_request *request);

/* The folder of a file, with its last slash; "" for a plain name. */
const char *bases_folder_of(struct arena *arena, const char *file);
/* Whether the path, which may have links, is this base or lies in its folder. */
bool bases_cover(const char *identity, const char *path);
/* Takes the text of those bases out of the diagnostics that may be no scenarios. */
void bases_hide(struct bases bases, struct diagnostics *wrong);

#endif
