/* One process of the user's program. It reads lines from standard input, and answers on file
 * descriptor 3. Neither the process nor its own children outlive Conclave. */
#ifndef CONCLAVE_PROGRAM_CHILD_H
#define CONCLAVE_PROGRAM_CHILD_H

#include <sys/types.h>

#include "analysis/base/failure.h"
#include "analysis/program/protocol/bytes.h"

struct span; /* of analysis/patterns/patterns.h */

struct child {
    pid_t process, guard, group;                       /* 0: none */
    int events[2], answers[2], prints[2], lifeline[2]; /* pipes; -1: closed */
    struct bytes answer;                               /* the last one, without its newline */
    struct bytes printed; /* the end of standard output and error since the last question */
    /* Of a server's output we keep as much as a line may have, because it tells the role. After
     * SIGURG, a server prints the stack that does not wait, and fails. */
    bool is_server;
    bool is_late;           /* it has got that signal since the last question */
    bool has_crashed;       /* it has ended by itself, or has answered with `error` */
    bool has_run;           /* it has hosted the nodes of an earlier run */
    uint32_t starting_node; /* the number of its node while that starts; else 0 */
    double start_seconds;   /* for which we have waited meanwhile */
    unsigned core;          /* to which core_share() has bound it, counted from 1; 0: none */
    struct child *next;     /* in a list of idle children */
};

/* Starts a shell command. NULL: *failure says what the machine lacks. */
struct child *child_start(const char *command, struct failure *failure);
/* The same for an executable file. No character of its path has a meaning for the shell. */
struct child *child_start_file(const char *path, struct failure *failure);
/* The same for the launcher of native/, which needs no shell. NULL ends the words. */
struct child *child_start_launcher(char *const *words, struct failure *failure);

/* Writes a line, which can be empty, and waits for the answer, at most `timeout` seconds. After
 * false, the child is of no more use. A failure of the user continues the words "the program". */
bool child_ask(struct child *c, const char *line, size_t length, double timeout,
               struct failure *failure);

/* Whether the last answer is this text. */
bool child_has_answered(const struct child *c, const char *text, size_t length);
/* Moves *line to the next line of `printed`. Begin with a zeroed one. False: there is no more. */
bool child_next_line(const struct child *c, struct span *line);

/* Ends the input, and gives the process a second to end, so that tools can write their coverage. */
void child_dismiss(struct child *c);
/* Kills the process and its children. NULL is fine. */
void child_free(struct child *c);

#endif
