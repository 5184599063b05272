/* Prepares the real process, and lets the real kernel refuse what the simulated one might miss. */
#ifndef CONCLAVE_NATIVE_CONFINE_H
#define CONCLAVE_NATIVE_CONFINE_H

/* Takes real sockets away, and makes addresses repeat. Returns what the machine lacks, or NULL. Go
 * chooses the addresses of its heap itself, so it can do without that. */
const char *confine_process(bool is_go);
/* REAL_LIFELINE is a pipe that only Conclave can write to. Asks Linux to kill the launcher's
 * process group when it closes, so that no process outlives Conclave, even after SIGKILL. Returns
 * what the machine lacks, or NULL. */
const char *confine_lifetime(void);
/* If the kernel has Landlock, it refuses writes outside the real folder. */
void confine_writes(const char *folder);

#endif
