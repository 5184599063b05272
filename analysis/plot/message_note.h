/* What a space-time diagram writes beside the line of a message. */
#ifndef CONCLAVE_PLOT_MESSAGE_NOTE_H
#define CONCLAVE_PLOT_MESSAGE_NOTE_H

#include "sim/scenario.h"

struct message_note {
    char text[12]; /* "granted", "refused", the id that the message carries, or "" */
    bool refuses;
};

/* The names of the message and of its fields decide, so plug-ins and programs have notes, too.
 * `body` can be NULL. */
struct message_note message_note(const struct scenario *s, const struct message_kind *kind,
                                 const void *body);

#endif
