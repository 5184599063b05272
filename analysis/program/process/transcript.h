/* What a run has exchanged with its processes. repetition.h tells what it is for. */
#ifndef CONCLAVE_PROGRAM_TRANSCRIPT_H
#define CONCLAVE_PROGRAM_TRANSCRIPT_H

#include "analysis/base/json_span.h"
#include "analysis/program/protocol/bytes.h"
#include "analysis/record/program_notes.h"
#include "sim/engine/inspect.h"

/* An event, without its text. */
struct turn {
    uint64_t number; /* from 1 */
    sim_ns at, now;  /* in true time, and on the node's clock */
    node_id node;
    uint32_t life;
    struct power_loss power_loss; /* before a start */
    bool is_start, has_own_process;
};

enum exchange_text {
    EXCHANGE_EVENT,
    EXCHANGE_ANSWER,
    EXCHANGE_PRINTED,
    EXCHANGE_LOSSES, /* see transcript_add_loss() */
    EXCHANGE_TEXT_COUNT
};

struct exchange {
    struct turn turn;
    struct json_span texts[EXCHANGE_TEXT_COUNT];
};

/* Does nothing if the transcript is full, so a long run has only its beginning. */
void transcript_add(struct bytes *transcript, const struct exchange *e);
/* Reads the exchange at *offset, and moves that behind it. False: there is no more. */
bool transcript_next(const struct bytes *transcript, size_t *offset, struct exchange *e);
/* Whether a node in the same state must answer this event as it did in the exchange. The name of
 * the run's folder does not count. The event ends with a zero. */
bool transcript_asks_same(const struct exchange *e, const struct turn *turn,
                          const struct bytes *event);

/* Adds a note of the kind NOTE_FILE_LOST to the losses of one start. */
void transcript_add_loss(struct bytes *losses, const struct program_note *note);
/* Removes the first of the losses, and makes its note again. False: there is no more. */
bool transcript_take_loss(struct exchange *e, struct program_note *note);

#endif
