/* What went wrong with the real servers of a run, although no invariant was violated, and the words
 * for it. Every answer tells this first, because the values of such a run describe something else
 * than the user expects. */
#ifndef CONCLAVE_PROBLEMS_SERVER_NOTES_H
#define CONCLAVE_PROBLEMS_SERVER_NOTES_H

#include <stdio.h>

#include "analysis/base/json.h"

enum server_note_kind {
    SERVER_NOT_STARTED,  /* a server or the client failed at its start, which ended the run */
    SERVER_SETUP_FAILED, /* the command `setup` never succeeded */
    SERVER_EXITED,       /* by itself, and its file does not expect that */
    SERVER_STUCK,        /* it did not answer within --program-timeout */
    SERVER_UNMATCHED,    /* no line matched a pattern `leads` */
    SERVER_UNSUPPORTED,  /* it needed what Conclave or its host cannot provide */
    SERVER_POLLED,       /* the kernel added a notable time for a thread that never waited */
    SERVER_MISSPELLED,   /* a pattern matched no line, but resembles one that no pattern matched */
    SERVER_GARBLED,      /* the client printed a value that it found in the wrong form */
    SERVER_SILENT, /* a leader behaved as a follower of another one, without a line about it */
    SERVER_NOTE_KINDS
};
extern const char *const server_note_names[SERVER_NOTE_KINDS + 1];

#define SERVER_LAST_LINES 8u
#define SERVER_LINE_SIZE 400u

/* The first occurrence of one kind in a run. */
struct server_note {
    uint32_t count;              /* of all occurrences; 0: the rest is empty */
    char text[SERVER_LINE_SIZE]; /* a clause: "n2 exited with status 1 at 11 s" */
    char lines[SERVER_LAST_LINES * SERVER_LINE_SIZE]; /* the last ones, each with its newline */
};

#define SERVER_UNUSED_MAX 16u
#define SERVER_CAUSES_SIZE 4096u

/* A member has waited for another one, from which no data came meanwhile. */
struct peer_wait {
    int64_t length; /* 0: there is no such wait */
    int64_t until;
    uint32_t node, peer;
    bool connects; /* else it receives */
};

/* What has kept the members from exchanging any data, according to the simulated kernel. */
enum server_obstacle {
    OBSTACLE_NONE,
    OBSTACLE_NAME,    /* a host name is unknown */
    OBSTACLE_PORT,    /* several members have bound one port of the shared localhost */
    OBSTACLE_TERMINAL /* a member waits for input */
};

#define SERVER_NAME_SIZE 72u
#define SERVER_MEMBERS_MAX 32u

struct server_notes {
    struct server_note of[SERVER_NOTE_KINDS];
    char causes[SERVER_CAUSES_SIZE]; /* lines that may explain the first note; or "" */
    bool has_likely_cause;           /* among these lines */
    /* The first patterns of the server file that matched no line. That is no mishap, because their
     * events need not happen in every run. The texts stay until the process ends. */
    struct unused_pattern {
        const char *event, *pattern;
    } unused[SERVER_UNUSED_MAX];
    uint32_t unused_count;
    bool hides_split_brain; /* the log does not show each step-down */
    /* Why the roles at the end of the run may not be the true ones, as clauses; or "". */
    char hidden_leader[SERVER_LINE_SIZE], hidden_follower[SERVER_LINE_SIZE];
    char misplaced_leader[SERVER_LINE_SIZE], named_successor[SERVER_LINE_SIZE];
    char sign_of_leader[SERVER_LINE_SIZE]; /* too weak to doubt a line that successors print */
    char absent_peer[SERVER_LINE_SIZE]; /* why the cluster may lack members, as a clause; or "" */
    /* The longest wait given up since the last election, and the longest unfinished one. */
    struct peer_wait ended_wait, open_wait;
    enum server_obstacle obstacle;
    char hostname[SERVER_NAME_SIZE]; /* a value of that key for OBSTACLE_NAME; or "" */
    char log_files[SERVER_MEMBERS_MAX][SERVER_NAME_SIZE]; /* the likeliest of each member; or "" */
    char second_file[SERVER_NAME_SIZE]; /* the next one to which n1 appends; or "" */
    bool has_no_winner;                 /* lines and traffic show only elections that fail */
    bool lists_own_lines;               /* SERVER_UNMATCHED has lines that only one node printed */
    bool has_unmatched_claim;           /* one of these says that its node leads */
    bool has_doubtful_step_down; /* a leader followed an unknown {peer}, which may be itself */
    uint32_t exited_node;        /* these two are of SERVER_EXITED */
    int64_t exited_at;
};

/* The notes of several runs. All zero: there are none. */
struct server_tally {
    struct server_example {
        uint64_t runs;
        uint64_t seed; /* the lowest of these runs; the next two describe that run */
        char text[SERVER_LINE_SIZE], last_line[SERVER_LINE_SIZE];
    } of[SERVER_NOTE_KINDS];
};

/* Adds one run that has a note. `text` and `lines` are as in struct server_note. */
void server_tally_note(struct server_tally *t, enum server_note_kind kind, uint64_t seed,
                       const char *text, const char *lines);
void server_tally_add(struct server_tally *sum, const struct server_tally *more);
/* The number of runs whose note tells why they ended early. */
uint64_t server_tally_ended_early(const struct server_tally *t);
/* Writes a line for each kind. `runs` counts all runs. */
void server_tally_write(FILE *out, const struct server_tally *t, uint64_t runs);
/* Writes the key "servers", if there are notes. */
void server_tally_put(struct json *j, const struct server_tally *t);

/* Writes the notes of one run, with all last lines. False: there are none. Here and below,
 * `notes` can be NULL. */
bool server_notes_write(FILE *out, const struct server_notes *notes);
/* Writes an empty line and a sentence about the unused patterns, if there are any. */
void server_notes_write_unused(FILE *out, const struct server_notes *notes);
/* Writes the key "unused_patterns", if there are any. */
void server_notes_put_unused(struct json *j, const struct server_notes *notes);
/* Whether server_notes_write_unused() has named a pattern, so that nobody needs to repeat it. */
bool server_notes_have_named_unused(void);

#endif
