/* Matches the sites of a table of round trips with the members of a cluster. */
#ifndef CONCLAVE_IMPORT_SITES_H
#define CONCLAVE_IMPORT_SITES_H

#include "analysis/operate/import/cluster.h"

/* Whether the site is the member's name, host or node (`n1`). Case does not matter. */
bool site_is_member(const struct cluster *cluster, uint32_t node, const char *site);

/* Whether the site is the member, or a part of its name or host. */
bool site_names_member(const struct cluster *cluster, uint32_t node, const char *site);

/* Whether the words of the site follow each other in the name, or form one of its words. So
 * `East US` is a part of `db-east-us-1` and of `db1.eastus.example`. Case does not matter. */
bool site_is_part_of(const char *site, const char *name);

/* The words of the site with hyphens between them: `East-US`. */
const char *site_hyphenated(struct arena *arena, const char *site);

#endif
