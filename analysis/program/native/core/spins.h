/* Detects a spin-wait: a loop without system calls that only another thread can end.
 *
 * A probe single-steps the program. If two iterations have the same registers at each instruction,
 * and only store bits that the registers determine, the state of the process is periodic. The
 * probe then stops at an instruction that depends only on that cycle. So the real time at which a
 * probe begins does not change the run. */
#ifndef CONCLAVE_NATIVE_SPINS_H
#define CONCLAVE_NATIVE_SPINS_H

#include <ucontext.h>

/* Each function takes the registers of a real signal's context, and may change their trap flag. */

/* After the return from the signal, each instruction raises SIGTRAP, until the probe ends. */
void spins_begin_probe(greg_t *registers);
/* Handles such a SIGTRAP. True: the thread is in a spin-wait, and the probe has ended. */
bool spins_step(greg_t *registers);
/* Does nothing if there is no probe. */
void spins_end_probe(greg_t *registers);
bool spins_is_probing(void);

#endif
