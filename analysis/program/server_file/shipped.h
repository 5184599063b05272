/* The server files that come with Conclave. Each one begins with two comments: a sentence about the
 * server, and SHIPPED_INSTALL with what it needs. Its folder also holds scenarios. */
#ifndef CONCLAVE_PROGRAM_SHIPPED_H
#define CONCLAVE_PROGRAM_SHIPPED_H

#include "analysis/reference/list.h"
#include "scenarios/language/text/arena.h"

#define SHIPPED_INSTALL "# Install: "

/* Returns their number. They are sorted by name. */
size_t shipped_servers(struct arena *arena, struct shipped_server **all);
/* What follows SHIPPED_INSTALL in the text of any server file; or NULL. */
const char *shipped_install_line(struct arena *arena, const char *text);

#endif
