/* What the members' addresses show: their machines, and lists that contradict each other. */
#ifndef CONCLAVE_IMPORT_ADDRESSES_H
#define CONCLAVE_IMPORT_ADDRESSES_H

#include "analysis/operate/import/election.h"

bool is_loopback(const char *host);
/* Whether every machine can use this host for itself, as with 0.0.0.0. */
bool is_wildcard(const char *host);

/* The addresses in a value such as `10.0.0.1,127.0.0.1`, `127.0.0.1 -::1` or `10.0.0.1 6379 2`.
 * `item` is the place of the value. */
struct member_list addresses_in(struct cluster *c, const struct item *item, const char *value);

/* Whether the files of the chosen election prove that its members are on several machines. */
bool has_several_machines(struct cluster *c);

/* Whether two lists of members, whose entries have ids, cannot both be right. Members can know each
 * other under several names, unless `same_addresses` says that the system forbids it. */
bool lists_contradict(const struct member_list *a, const struct member_list *b,
                      bool same_addresses);

#endif
