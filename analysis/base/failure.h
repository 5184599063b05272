/* An error message from the place that knows the cause, such as a full disk or a locked database.
 */
#ifndef CONCLAVE_BASE_FAILURE_H
#define CONCLAVE_BASE_FAILURE_H

/* All zero means no failure. `user`: it is a user error (exit status 2). Else the machine
 * failed (exit status 3). */
struct failure {
    char *text; /* owned */
    bool set, user;
    bool is_over_budget; /* nothing is wrong, but the work has reached its limit */
};

/* Set the message, in printf's format. Only the first failure is kept. Both always return false, so
 * that a caller can write `return failure_set(…)`. */

bool failure_set(struct failure *f, const char *format, ...) __attribute__((format(printf, 2, 3)));
bool failure_set_user(struct failure *f, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
const char *failure_text(const struct failure *f);
void failure_clear(struct failure *f);

#endif
