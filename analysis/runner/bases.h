/* Reads the files that `extends` names. A scenario is untrusted, so they must lie in its git
 * checkout or, without one, in its own folder or the working folder. No message quotes a file that
 * is neither a scenario nor a configuration. */
#ifndef CONCLAVE_RUNNER_BASES_H
#define CONCLAVE_RUNNER_BASES_H

#include "scenarios/language/read/extends.h"

extern const struct base_readers bases_readers;

/* Without this call, a base that is no scenario is an error. */
void bases_read_configurations_with(configuration_reader *reader);

/* This folder counts like the working folder, in place of the one of an earlier call. */
void bases_add_working_folder(const char *folder);

/* For a file of the base's folder. False after a diagnostic. */
bool bases_allow(struct reader *r, const struct base *base, const char *path);

/* The folder of a file, with its last slash; "" for a plain name. */
const char *bases_folder_of(struct arena *arena, const char *file);
/* Whether the path, which may have links, is this base or lies in its folder. */
bool bases_cover(const char *identity, const char *path);
/* The same in two steps, for a path that is compared with many bases. NULL: it has no file. */
const char *bases_identity_of(struct arena *arena, const char *path);
bool bases_cover_identity(const char *identity, const char *other);
/* Takes the text of those bases out of the diagnostics that may be no scenarios. */
void bases_hide(struct bases bases, struct diagnostics *wrong);

#endif
