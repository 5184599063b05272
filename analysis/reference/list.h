/* `conclave list`: the names of everything that the user can choose, from the tables. */
#ifndef CONCLAVE_REFERENCE_LIST_H
#define CONCLAVE_REFERENCE_LIST_H

#include "analysis/base/status.h"
#include "scenarios/language/text/arena.h"

/* Prints the list with this name; NULL: all lists. Text has only the headline metrics, unless `all`
 * is set. EXIT_USAGE: there is no such list, or it is not built in. */
enum exit_status list_print(const char *wanted, bool as_json, bool all);

/* The name of the n-th list of `conclave list`; NULL after the last one. */
const char *list_name(unsigned n);

struct shipped_server {
    const char *name; /* with ".yaml" */
    const char *path, *about, *install;
};

/* Returns the number of server files. */
typedef size_t server_finder(struct arena *arena, struct shipped_server **all);
/* Call one of these. `why` is a constant: "not built in: …". */
void list_find_servers_with(server_finder *finder);
void list_lack_servers(const char *why);

#endif
