/* Compares the roles that the log of a server gives its members with their traffic. A program can
 * change its role without a line, or with one that no pattern matches, and that is no bug. */
#ifndef CONCLAVE_PROGRAM_CONDUCT_H
#define CONCLAVE_PROGRAM_CONDUCT_H

#include "analysis/problems/server_notes.h"
#include "sim/algorithm.h"

#define CONDUCT_NODES_MAX 32u
#define CONDUCT_LINE_SIZE 160u

struct hosting;

/* Zeroed at the start of a run. */
struct conduct {
    struct member_conduct {
        sim_ns role_since;                  /* its last change of role, candidacy or start */
        sim_ns heard_at[CONDUCT_NODES_MAX]; /* the last data from each member; or 0 */
        char claim[CONDUCT_LINE_SIZE];      /* since then: an unmatched line that says it leads */
    } members[CONDUCT_NODES_MAX];
    bool has_traffic;    /* a member has sent data to another one */
    bool followers_talk; /* to each other, while one leader was undisputed */
    /* Clauses; or "". The first is about any time of the run, the others about its end. */
    char silent_leader[SERVER_LINE_SIZE];
    char hidden_leader[SERVER_LINE_SIZE], hidden_follower[SERVER_LINE_SIZE];
};

/* A packet with data has arrived. */
void conduct_note_data(struct hosting *h, node_id from, node_id to);
/* The present member is about to change its role, or to begin another candidacy. */
void conduct_note_role(struct hosting *h, bool has_led);
/* Returns the place for a line in which the present member says that it leads. */
char *conduct_note_claim(struct hosting *h);
/* At the end of the run: writes the clauses. */
void conduct_judge(struct hosting *h);

#endif
