/* Algorithms from libraries of other projects, if they were installed when Conclave was built. */
#ifndef CONCLAVE_FOREIGN_REGISTER_H
#define CONCLAVE_FOREIGN_REGISTER_H

/* Adds them to the catalog, or to its list of missing algorithms. Call it once, before the first
 * scenario is read. */
void foreign_register(void);

#endif
