/* execve. It is real, and the loader then brings the simulated kernel into the new program. */
#ifndef CONCLAVE_NATIVE_EXEC_H
#define CONCLAVE_NATIVE_EXEC_H

/* Does the rest of the call, in the new program. */
void exec_finish(void);

#endif
