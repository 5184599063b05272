/* Watches the servers of one run for exits, gaps, busy loops, a `setup` that fails, and patterns
 * that match nothing. analysis/problems/server_notes.h has the words. */
#ifndef CONCLAVE_PROGRAM_MISHAPS_H
#define CONCLAVE_PROGRAM_MISHAPS_H

#include "analysis/base/json_span.h"
#include "analysis/problems/server_notes.h"
#include "analysis/program/protocol/bytes.h"
#include "analysis/program/server_file/own_lines.h"
#include "sim/time.h"

struct hosting;
struct line_event;
struct program;
struct span;

/* Zeroed at the start of a run. */
struct mishaps {
    struct server_notes *notes;     /* NULL until the first one */
    bool is_unsupported;            /* that has ended the run */
    sim_ns added_time;              /* the most that one thread has got for polling */
    bool has_seen_leader;           /* a pattern `leads` or `serves` has matched */
    struct own_lines own_lines;     /* until then */
    struct pattern_use *uses;       /* by pattern of the server file; NULL until the first line */
    char garbled[SERVER_LINE_SIZE]; /* the client's first `found` line of the wrong form; or "" */
    bool has_doubtful_step_down;    /* see struct server_notes */
    bool has_output;                /* a member has printed a line */
    bool has_traffic;               /* a node has sent a packet to another one */
    struct bytes refusals;          /* see causes.h */
    struct setup_progress {
        bool has_succeeded;
        uint32_t failures;
        char status[16];              /* of the last failure: "status 1" */
        struct bytes lines, previous; /* of the present attempt, and of the last one that failed */
    } setup;
};

/* Takes what the present node has printed in this event, also if it has failed. */
void mishaps_watch_output(struct hosting *h);
/* After that. `exits`: the life of the present node ends. */
void mishaps_watch(struct hosting *h, bool exits);
/* Writes the last lines of the present node, which has failed, and what may explain that. */
void mishaps_explain(FILE *out, const struct hosting *h);
/* False: the last answer says that the run needs what Conclave or its host cannot provide. That is
 * then noted, and h->failure is set. */
bool mishaps_is_supported(struct hosting *h);
/* Takes the value of `polled`, if the answer has one: the time that the kernel has added for a
 * thread since it last waited. `call` is that of `polls_with`. False: h->failure says why. */
bool mishaps_note_polling(struct hosting *h, struct json_span polled, struct json_span call);
/* Takes one of these lines, and the `count` events that the patterns found in it. */
void mishaps_watch_line(struct hosting *h, struct span line, const struct line_event *events,
                        int count);
/* The client has printed a line for which client_may_have_found() is true. */
void mishaps_note_garbled(struct hosting *h, struct span line);
/* Whether the failure of the run is a program that did not start. That is then noted. */
bool mishaps_note_failed_start(struct hosting *h);
/* Whether the failure of the run is a server that did not answer in time. That is then noted. */
bool mishaps_note_stuck(struct hosting *h);
/* Hands the notes to h->run. */
void mishaps_end(struct hosting *h);

/* After the last run: names those patterns of a server file that have matched in no run, unless a
 * summary has done so. */
void mishaps_name_idle_patterns(const struct program *p);

#endif
