/* Fixes that change where the members are, how many there are, or their priorities. The arena owns
 * their texts. */
#ifndef CONCLAVE_SETTINGS_LAYOUTS_H
#define CONCLAVE_SETTINGS_LAYOUTS_H

#include "analysis/settings/fixes.h"

/* Adds what every cluster can try: a third site, distinct priorities if equal ones tie, more
 * members, and more sentinels or servers of the store. */
void layouts_list(struct fix_list *list, const struct scenario *scenario);

/* With two regions, one of them holds the majority. This adds the change that moves the machine of
 * one voter out, if a majority then outlives each region. */
void layouts_move_to_third_site(const struct scenario *scenario, struct arena *arena,
                                struct fix_changes *changes);
/* Lets *fix raise the number of members. Each new member gets a region, if there are any. */
void layouts_grow(const struct scenario *scenario, uint32_t members, struct arena *arena,
                  struct fix *fix);

/* An arbiter votes, but has no data, and never leads. */
bool node_is_arbiter(const struct scenario *s, node_id id);

#endif
