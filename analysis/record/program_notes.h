/* What the nodes of a program (--program) keep. The records of a run do not show it. */
#ifndef CONCLAVE_RECORD_PROGRAM_NOTES_H
#define CONCLAVE_RECORD_PROGRAM_NOTES_H

#include "analysis/base/json_span.h"
#include "sim/algorithm.h"

enum program_note_kind {
    NOTE_STATE_STORED, /* by a member; `value` is the state */
    NOTE_LINE_PRINTED, /* `value` is the line, and no JSON */
    NOTE_KEY_SET,      /* by a node of the store, like the next two */
    NOTE_KEY_DELETED,
    NOTE_KEY_EXPIRED, /* the store notices that at its next request or heartbeat */
    /* At a start: the crash at the time `at` has undone writes to the file `key`. `value` continues
     * the words "n2 lost". Both are no JSON. */
    NOTE_FILE_LOST
};

/* It belongs to the latest event of the run. The texts are valid only during the call. */
struct program_note {
    enum program_note_kind kind;
    node_id node;
    node_id client;              /* the member that set or deleted the key */
    struct json_span key, value; /* of a key that is gone, the last value */
    sim_ns at;                   /* when a line was printed */
    bool is_incidental;          /* a line of a server that is not about its role */
    sim_ns expired_at;           /* in true time */
};

typedef void program_note_reader(void *context, const struct program_note *note);

/* `reader` gets the notes of this thread's runs, until a call with NULL. */
void program_notes_read(program_note_reader *reader, void *context);
void program_notes_add(const struct program_note *note);

#endif
