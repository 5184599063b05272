/* Compares the roles that the log of a server gives its members with their traffic. A program can
 * change its role without a line, or with one that no pattern matches, and that is no bug. */
#ifndef CONCLAVE_PROGRAM_CONDUCT_H
#define CONCLAVE_PROGRAM_CONDUCT_H

#include "analysis/problems/server_notes.h"
#include "sim/algorithm.h"

#define CONDUCT_NODES_MAX SERVER_MEMBERS_MAX
#define CONDUCT_LINE_SIZE 160u

struct hosting;
struct line_event;
struct span;

/* Zeroed at the start of a run. */
struct conduct {
    struct member_conduct {
        sim_ns role_since;                  /* its last change of role, candidacy or start */
        sim_ns heard_at[CONDUCT_NODES_MAX]; /* the last data from each member; or 0 */
        char claim[CONDUCT_LINE_SIZE];      /* since then: an unmatched line that says it leads */
        bool claims_in_reply;               /* it printed that line when data of a leader arrived */
        sim_ns stood_at, broadcast_at; /* the last time that all others heard from it at once */
        sim_ns printed_at;             /* its last line */
    } members[CONDUCT_NODES_MAX];
    sim_ns elected_at;     /* when a member last became leader */
    uint64_t leader_shape; /* of the last line that a pattern `leads` has matched; or 0 */
    /* The last unmatched line that has named another leader than the one before it. */
    char named_leader[32], naming_line[CONDUCT_LINE_SIZE];
    sim_ns named_at;
    uint32_t candidacies, broadcasts; /* before the first leader */
    bool has_other_line;              /* a candidate has printed what may be the result */
    bool has_traffic;                 /* a member has sent data to another one */
    bool followers_talk;              /* to each other, while one leader was undisputed */
    /* Clauses; or "". The first is about any time of the run, the others about its end. */
    char silent_leader[SERVER_LINE_SIZE];
    char hidden_leader[SERVER_LINE_SIZE], hidden_follower[SERVER_LINE_SIZE];
    char named_successor[SERVER_LINE_SIZE], sign_of_leader[SERVER_LINE_SIZE];
    char misplaced_leader[SERVER_LINE_SIZE];
    bool has_no_winner; /* elections go on until the end, and there is no other traffic */
};

/* 0 if there are too many, and inside another algorithm, where the members are in groups. */
node_id conduct_count_members(const struct hosting *h);
/* A packet with data has arrived. */
void conduct_note_data(struct hosting *h, node_id from, node_id to);
/* The present member is about to change its role, or to begin another candidacy. */
void conduct_note_role(struct hosting *h, bool has_led, enum role role);
/* Takes a line of the present member before the first leader, and its first event or NULL. */
void conduct_note_early_line(struct hosting *h, struct span line, const struct line_event *event);
/* Whether an unmatched line is that of an earlier leader, but with other numbers. */
bool conduct_resembles_leader(const struct hosting *h, struct span line);
/* Returns the place for a line in which the present member says that it leads. */
char *conduct_note_claim(struct hosting *h);
/* Returns the place for a line that names a leader; or NULL if the last one has named the same. */
char *conduct_note_name(struct hosting *h, struct span name);
/* At the end of the run: writes the clauses. */
void conduct_judge(struct hosting *h);

#endif
