/* The identity of a variant: all that determines its runs, except for the seed and the settings
 * that the seed draws. Only runs with the same identity are pooled, resumed or merged. */
#ifndef CONCLAVE_STORE_IDENTITY_H
#define CONCLAVE_STORE_IDENTITY_H

#include "analysis/store/read/runs.h"
#include "scenarios/language/text/arena.h"
#include "sim/scenario.h"

struct variant_identity {
    const char *scenario, *scenario_text, *variant;
    const char *algorithm; /* "drawn" if the seed draws it */
    const char *settings;  /* a line "key=value" for each changed setting that is not drawn */
    const char *version;   /* of the program, with the digest of the build */
};

/* It must not move while it is open. */
struct identity_reader {
    struct run_contents row; /* of the last run */
    const struct yaml *draw; /* that section of its scenario; or NULL */

    struct database *database;
    struct failure *failure;
    struct selection contents, settings;
    struct stored_setting setting; /* the row of `settings` */
    const char *parsed;            /* the text that `draw` is from */
    struct arena tree, scratch;
};

void identity_open(struct identity_reader *reader, struct database *database,
                   struct failure *failure);
/* This function and the next two return false with the reader's failure. */
[[nodiscard]] bool identity_close(struct identity_reader *reader);

/* The texts are valid until the reader's next use. Runs before 0.12.0 do not record which of their
 * settings were drawn, so all keys of `draw` count as drawn, even if --set has fixed them. */
[[nodiscard]] bool identity_of_run(struct identity_reader *reader, int64_t run,
                                   struct variant_identity *identity);
/* What identity_of_run() will give for the runs of a scenario. The texts are in the arena, or are
 * borrowed from the scenario. */
[[nodiscard]] bool identity_of_scenario(const struct identity_reader *reader,
                                        const struct scenario *scenario, struct arena *arena,
                                        struct variant_identity *identity);

struct variant_identity identity_copy(struct arena *arena, const struct variant_identity *from);
/* What `own` has, such as "the algorithm `bully` instead of `raft`". NULL: both are the same.
 * Input files are no part of an identity, because each seed can draw others; callers check that no
 * file has changed. */
const char *identity_difference(struct arena *arena, const struct variant_identity *own,
                                const struct variant_identity *other);

#endif
