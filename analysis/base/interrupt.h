/* Handles SIGINT, SIGTERM and SIGHUP. A sweep catches them and keeps its finished runs, and
 * `shrink` its best file. Most other commands end at once, and remove incomplete files. */
#ifndef CONCLAVE_BASE_INTERRUPT_H
#define CONCLAVE_BASE_INTERRUPT_H

/* After this call, the first signal only sets the flag of interrupt_came(). */
void interrupt_catch(void);
[[nodiscard]] bool interrupt_came(void);
/* Ends the program by the signal that came, so that a shell loop or a job script stops, too. Call
 * it last. Returns if no signal came. */
void interrupt_end(void);

/* Between these calls, the first signal only sets the flag of interrupt_came(), so that the caller
 * can do a cleanup that is unsafe in a handler. Pairs can overlap, also in several threads. The
 * last interrupt_allow() ends the program if a signal came, except after interrupt_catch(). */
void interrupt_defer(void);
void interrupt_allow(void);

/* A signal that ends the program removes this incomplete file. The path must stay valid until
 * interrupt_keep(), which ends that. */

void interrupt_remove(const char *path);
void interrupt_keep(const char *path);
/* Removes these files without a signal. */
void interrupt_remove_now(void);

#endif
