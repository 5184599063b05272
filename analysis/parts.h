/* The program is a core and two optional parts: analysis/operate, the tools for operators, and
 * analysis/program, which runs others' code. The core includes neither. They register their
 * commands and hooks with it. */
#ifndef CONCLAVE_PARTS_H
#define CONCLAVE_PARTS_H

/* Registers the parts of this build. Call it once, before the command line is read. */
void parts_register(void);

#endif
