/* What a person does after a failure that does not heal by itself: `recovery:` in the system's
 * file. */
#ifndef CONCLAVE_ADVICE_REVIEW_RECOVERY_H
#define CONCLAVE_ADVICE_REVIEW_RECOVERY_H

#include "analysis/advice/review/review.h"

/* X(NAME, the word for `after`, heading) */
#define EMERGENCIES(X)                                                                             \
    X(LOST_QUORUM, "lost_quorum", "The quorum is lost")                                            \
    X(NO_STORE, "no_store", "The store is away")                                                   \
    X(NO_CANDIDATE, "no_candidate", "Nobody takes over")                                           \
    X(TWO_LEADERS, "two_leaders", "Two leaders accept writes")                                     \
    X(LOST_WRITES, "lost_writes", "Acknowledged writes are lost")

#define EMERGENCY_ENUM(name, ...) EMERGENCY_##name,
enum emergency { EMERGENCIES(EMERGENCY_ENUM) EMERGENCY_COUNT };
#undef EMERGENCY_ENUM

struct recovery {
    const char *key, *heading;
    const char *failures; /* of the review that end like this, in words; "": none does */
    const char *recognise, *action, *source; /* all NULL if the system's file has no entry */
    const char *const *steps;                /* the parts of `action`, if the file has a list */
    unsigned step_count;
};

/* The review's arena owns the texts. */
struct recovery recovery_of(const struct review *review, enum emergency emergency);

#endif
