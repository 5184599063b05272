/* Others' code in the simulator: programs, real servers, and Raft libraries. */
#ifndef CONCLAVE_PROGRAM_REGISTER_H
#define CONCLAVE_PROGRAM_REGISTER_H

/* Adds --program, the server files and the algorithms of the libraries to the core. */
void program_register(void);

#endif
