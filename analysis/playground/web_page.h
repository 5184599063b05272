/* The playground's page as a file. `./bootstrap playground` builds the page without a scenario. */
#ifndef CONCLAVE_PLAYGROUND_WEB_PAGE_H
#define CONCLAVE_PLAYGROUND_WEB_PAGE_H

#include <stdio.h>

#include "analysis/base/failure.h"
#include "scenarios/language/language.h"

/* The page without a scenario. The caller frees the text. NULL: *failure says why, and how to get
 * the page. */
char *web_page_read(struct failure *failure);

/* Describes a run for the page, as JSON: the scenario with its variant and changes, the files that
 * it reads, and a seed. `seed` NULL: the page uses the scenario's own seed. `others` are scenarios
 * of the same document, whose files the page needs, too. The caller frees the text. */
char *web_page_data(const struct scenario *scenario, const char *name, const uint64_t *seed,
                    struct scenario *const *others, unsigned other_count);

/* Writes the page with the run inside. */
bool web_page_write(FILE *out, const char *page, const char *data, struct failure *failure);

#endif
