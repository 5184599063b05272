/* One run with a program: the processes that host its nodes, and their failures. */
#ifndef CONCLAVE_PROGRAM_HOSTING_H
#define CONCLAVE_PROGRAM_HOSTING_H

#include <pthread.h>

#include "analysis/base/json_span.h"
#include "analysis/program/disk/unsynced.h"
#include "analysis/program/process/child.h"
#include "analysis/program/process/transcript.h"
#include "analysis/program/protocol/hello.h"
#include "analysis/program/server_file/addressing.h"
#include "analysis/program/server_file/conduct.h"
#include "analysis/program/server_file/mishaps.h"
#include "analysis/program/server_file/peers.h"
#include "analysis/program/server_file/ports.h"
#include "analysis/record/message_fields.h"
#include "analysis/record/origins.h"
#include "analysis/record/program_notes.h"
#include "sim/engine/inspect.h"
#include "sim/guest.h"

struct program {
    const char *command;
    const char *file; /* the executable file, if `command` names one or a lab; or NULL */
    bool is_lab;      /* it starts anew for each run */
    double timeout, start_timeout; /* seconds for an answer, and for the first line */
    struct bytes first_line;
    struct hello hello;
    struct server *server; /* if `command` is a server file; else NULL */
    struct server *draft;  /* what `server` was before program_reload(); or NULL */
    struct program *next;

    pthread_mutex_t lock;    /* for the members below */
    struct child *idle;      /* children between two runs */
    struct distinct reasons; /* of failed runs; their results point to these texts */
    uint64_t failed_runs, unsupported_runs;
    uint64_t excused_runs; /* in which it crashed after a broken assumption */
    unsigned told_count;   /* different reasons of failed runs */
    unsigned checked;      /* the kinds of runs of which one was repeated */
    bool has_differed, has_named_busy_loop;
    struct second_vote { /* of a lab, in the run with the lowest seed */
        bool exists;
        uint64_t seed, term;
        node_id node;
        sim_ns at;
    } second_vote;
    const struct confirmed_run *confirmed; /* see repetition.h */
};

/* The present or last life of a member. */
struct life {
    struct child *child; /* with `fresh_process`; or NULL */
    uint32_t number;     /* from 1 */
    bool has_own_process;
    bool awaits_end;   /* the program still expects the event `end` */
    sim_ns began_at;   /* in true time */
    sim_ns now;        /* of its last event */
    uint64_t led_term; /* of its last leadership, also in an earlier life */
    struct unsynced unsynced;
    uint32_t ports_version;       /* that its kernel knows */
    char hostname[HOSTNAME_SIZE]; /* of the server file; or "" */

    /* What the lines of a server have told. Only `transfers` ends with the life. */
    uint64_t term;
    char own_id[64];
    bool transfers;
    struct bytes tail; /* the end of a server's output in this life */
};

struct hosting {
    struct program *program;
    const struct hosted_run *run;
    /* The run that waits while this one looks ahead for it; or NULL. Only that one is checked,
     * counted and explained. */
    struct hosting *outer;
    const struct guest_groups *groups; /* if it runs inside another algorithm; else NULL */
    struct bytes event;                /* the line for hosting_ask() */
    struct failure failure;            /* of the user: it continues the words "the program" */
    struct turn turn;                  /* the present one */

    struct child *shared;  /* for all nodes without `fresh_process`; or NULL */
    struct life *lives;    /* by node, services too */
    uint64_t highest_term; /* of all leaders so far */
    struct child *asked;   /* at the present event; or NULL */
    struct distinct texts;
    struct bytes scratch; /* for a text on its way to hosting_keep() */
    uint64_t text_bytes;
    struct bytes ranks;  /* that key of the event `start`; empty until a start needs it */
    struct bytes folder; /* for the files of the nodes; empty until the first start */
    struct bytes transcript;
    struct bytes losses; /* of files, before the present event */
    /* Its answers serve this run, which has no processes yet; or NULL. */
    const struct confirmed_run *model;
    size_t model_offset;
    struct child recalled; /* holds only the answer and the output of the model's node */
    struct mishaps mishaps;
    struct conduct conduct;
    struct peers peers;
    struct ports ports;
    struct json_span first_answer; /* if the repetition gave another one */
    bool repeats;                  /* the run is over, and new processes get its events */
    bool new_process_fixes;        /* two new processes agree at that event */
};

/* See struct plugin_origin. */
bool hosting_run(struct program *program, const struct hosted_run *run);
/* The run that this thread is in. */
struct hosting *hosting_present(void);

/* What the server file says about the node of h->turn. NULL: the program is no server. */
const struct server_part *hosting_part(const struct hosting *h);

/* Whether the node's kernel outlives its process: see sim/machine/kernel.h. */
bool hosting_keeps_kernel(const struct hosting *h, node_id node);

/* Gives h->event to the process of h->turn, which it starts if need be, and sets h->asked. False:
 * h->failure says why there is no answer. */
bool hosting_exchange(struct hosting *h);
/* Sends h->event to the present node, whose clock shows `now`. The answer is valid until the next
 * call. NULL: h->failure says why. */
const struct bytes *hosting_ask(struct hosting *h, bool is_start, sim_ns now, bool has_own_process);
/* Tells the program, if it has asked for that, that a node's life is over. Does nothing outside of
 * hosting_run(). */
void hosting_end_life(node_id node);
/* The number in the name of a member. Inside another algorithm, `id` is only a place in the group
 * of the present node. */
uint32_t hosting_number_of(const struct hosting *h, node_id id);
/* Adds `before`, and the name of a member of that group or of a service. */
void hosting_add_name(const struct hosting *h, struct bytes *out, const char *before, node_id id);
/* The same for a node of the whole cluster. */
void hosting_add_host(const struct hosting *h, struct bytes *out, const char *before, node_id node);
/* The number of hosts besides the members. To the programs, a client is the last service. */
unsigned hosting_host_count(const struct hosting *h, const struct node *self);
/* Reads the name of a member of the present node's group. False: h->failure says why. */
bool hosting_read_node(struct hosting *h, const struct node *self, struct json_span value,
                       const char *what, node_id *id);
/* The same, but the name can also be that of a service that runs the program's code. */
bool hosting_read_host(struct hosting *h, const struct node *self, struct json_span value,
                       const char *what, node_id *id);
/* Moves *value to memory that lives until the run ends. False: h->failure says why. */
bool hosting_keep(struct hosting *h, struct json_span *value);
/* The same for h->scratch, which is empty afterwards. */
bool hosting_keep_scratch(struct hosting *h, struct json_span *value);
/* Makes a message of a body. False: h->failure says why. */
bool hosting_keep_message(struct hosting *h, struct json_span body, struct json_message *message);
/* Shows the note in the trace, if there is one, and to `why`. */
void hosting_note(const struct hosting *h, const struct program_note *note);
/* The same for NOTE_FILE_LOST, which the transcript keeps, too. */
void hosting_note_loss(struct hosting *h, const struct program_note *note);
/* Shows a line that the present node has printed to `why`. */
void hosting_note_line(const struct hosting *h, const struct span *line, bool is_incidental);
/* Ends the run because of h->failure. */
void hosting_fail(struct hosting *h);

#endif
