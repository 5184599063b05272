/* Prepares the real process, and lets the real kernel refuse what the simulated one might miss. */
#ifndef CONCLAVE_NATIVE_CONFINE_H
#define CONCLAVE_NATIVE_CONFINE_H

/* Takes real sockets away, and makes addresses repeat. Returns what the machine lacks, or NULL. */
const char *confine_process(void);
/* If the kernel has Landlock, it refuses writes outside the real folder. */
void confine_writes(const char *folder);

#endif
