/* What the words of a log line suggest about the role of its node. That is only a guess: it may
 * choose among lines, or raise a doubt, but it supports no finding. */
#ifndef CONCLAVE_PROGRAM_ROLE_WORDS_H
#define CONCLAVE_PROGRAM_ROLE_WORDS_H

#include "analysis/patterns/patterns.h"

#define LEADS_SCORE_CLEAR 4 /* such as "elected leader" */
#define LEADS_SCORE_MAX 5   /* "I am the leader", "became leader": the node speaks of itself */

struct role_words {
    int leads;         /* 0: it does not say that the node leads */
    bool steps_down;   /* or is a follower */
    bool names_leader; /* "the new leader is 3" */
    bool stands;
    struct span subject;   /* the 3 of "node 3 became leader"; or absent */
    struct span name;      /* the 3 of "the leader is 3"; or absent */
    struct span term;      /* its digits; or absent */
    const char *term_word; /* where the word before these begins */
    size_t begin, end;     /* of the part of the line that has these words */
};

struct role_words role_words_read(struct span line);
/* Whether the node clearly says that it leads. It is quick for most other lines. */
bool role_words_claim(struct span line);
/* The number or initial of the leader that the line names; or absent. It is as quick. */
struct span role_words_named_leader(struct span line);

#endif
