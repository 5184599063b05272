/* Algorithms from libraries of other projects, if they were installed when Conclave was built. */
#ifndef CONCLAVE_FOREIGN_REGISTER_H
#define CONCLAVE_FOREIGN_REGISTER_H

/* Adds them to the catalog, or to its list of missing algorithms. Call it once, before the first
 * scenario is read. */
void foreign_register(void);

/* Calls `work` on this thread, inside the foreign runtime if one is loaded. Otherwise each call to
 * a foreign library would enter and leave the runtime, which is slow. */

void foreign_run(void (*work)(void *context), void *context);

#endif
