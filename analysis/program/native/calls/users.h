/* The user of a node's processes: the real one, or the one that `user` of the server file names.
 * That one is only pretended, so the real user's permissions still hold. */
#ifndef CONCLAVE_NATIVE_USERS_H
#define CONCLAVE_NATIVE_USERS_H

#define USERS_ORDINARY_ID 1000 /* of each pretended user but root, and of its group */

long users_user(void);
long users_group(void);
/* Whether each of these ids is the present one, or -1. */
bool users_are_present(int user, int group);

#endif
