/* The steps of a scenario, and what became of them in a run: plain data. */
#ifndef CONCLAVE_SIM_STEP_H
#define CONCLAVE_SIM_STEP_H

#include "sim/observer.h"
#include "sim/result.h"
#include "sim/scenario.h"

#define STEP_NAMES_MAX 64u /* a set of names is a word of bits */
#define STEP_NO_NAME UINT32_MAX

/* ---- Conditions ------------------------------------------------------------------------------ */

/* The nodes that a word of a condition means. */
enum who_kind {
    WHO_NODE,   /* index: the node */
    WHO_LEADER, /* see select_leader() */
    WHO_NAME,   /* index: into scenario.step_names */
    WHO_REGION, /* index: the region */
    WHO_ALL,    /* the members that run */
    WHO_ANY     /* the same, but one of them is enough */
};
struct who {
    enum who_kind kind;
    uint32_t index;
};

/* X(NAME, word, type, the enum view_field that the algorithm must have, meaning) */
#define NODE_FIELDS(X)                                                                             \
    X(ROLE, "role", ROLE, 0, "follower, pre_candidate, candidate or leader")                       \
    X(TERM, "term", NUMBER, VIEW_TERM, "the node's present term")                                  \
    X(LEADER, "leader", NODE, 0, "the leader that the node follows; a leader follows itself")      \
    X(VOTE, "vote", NODE, VIEW_VOTE, "the node for which it has voted in its present term")        \
    X(LAST_INDEX, "last_index", NUMBER, VIEW_LOG, "the index of the last entry of its log")        \
    X(LAST_TERM, "last_term", NUMBER, VIEW_LOG, "the term of that entry")                          \
    X(COMMIT_INDEX, "commit_index", NUMBER, VIEW_LOG | VIEW_COMMIT,                                \
      "the last index that it knows as committed")                                                 \
    X(TERM_BEFORE, "term_before", NUMBER, VIEW_TERM,                                               \
      "of a name: the highest term of its nodes just before they got the name")
#define NODE_FIELD_ENUM(name, word, type, needs, about) NODE_FIELD_##name,
enum node_field { NODE_FIELDS(NODE_FIELD_ENUM) NODE_FIELD_COUNT };
#undef NODE_FIELD_ENUM

enum clause_kind {
    CLAUSE_CONSTANT, /* `number`: a number, or an enum role */
    CLAUSE_NONE,
    CLAUSE_COUNT,          /* of the members that run, are not paused, and have the role `number` */
    CLAUSE_USABLE_LEADERS, /* their number */
    CLAUSE_NODE,           /* `who` itself */
    CLAUSE_FIELD,          /* the field `number` of `who` */
    CLAUSE_ADD,
    CLAUSE_SUBTRACT,
    CLAUSE_LESS,
    CLAUSE_LESS_EQUAL,
    CLAUSE_GREATER,
    CLAUSE_GREATER_EQUAL,
    CLAUSE_EQUAL,
    CLAUSE_NOT_EQUAL,
    CLAUSE_ACTION, /* `who` has just made a record of the kind `number` */
    CLAUSE_NOT,
    CLAUSE_AND,
    CLAUSE_OR
};

/* A word in a comparison that can mean several nodes. */
struct clause_group {
    struct who who;
    bool one_is_enough; /* else the comparison must hold for each node */
};
#define CLAUSE_GROUPS_MAX 2u

/* A condition, or a part of one. */
struct clause {
    enum clause_kind kind;
    int64_t number;
    bool is_role; /* of a constant */
    struct who who;
    const struct clause *left, *right;
    /* Of a comparison: */
    struct clause_group groups[CLAUSE_GROUPS_MAX];
    uint32_t group_count;
    /* Of an action: */
    bool has_peer;
    struct who peer;
    const char *message; /* as for `only`; NULL: any */
};

/* ---- Steps ----------------------------------------------------------------------------------- */

enum step_kind { STEP_FAULT, STEP_PICK, STEP_END, STEP_SLEEP, STEP_WAIT, STEP_CHECK, STEP_WRITE };

struct scenario_step {
    enum step_kind kind;
    uint32_t line;
    uint32_t stream;   /* names its draws, which so stay the same when other steps come or go */
    const char *text;  /* as written, on one line: "wait: leaders == 1, within: 5s" */
    uint32_t fault;    /* of STEP_FAULT: index into scenario.faults */
    uint32_t ended_by; /* of STEP_FAULT: the STEP_END that ends it, from 1; or 0 */
    uint32_t name;     /* that `as` gives, or STEP_NO_NAME */
    struct selector picked;         /* of STEP_PICK and STEP_WRITE */
    const struct clause *condition; /* of STEP_WAIT and STEP_CHECK */
    /* The length of a sleep, the `within` of a wait, or the `for` of a check; else 0. */
    struct sim_range time;
    bool is_given; /* a STEP_WAIT for a precondition of the test */
};

enum step_outcome {
    STEP_NOT_REACHED,
    STEP_UNDER_WAY, /* in a result: a limit or a broken rule has ended the run */
    STEP_PASSED,
    /* All that follow are failures. */
    STEP_FALSE,     /* the condition of a check */
    STEP_TIMED_OUT, /* the condition of a wait did not become true */
    STEP_NOBODY,    /* a selector has selected no node */
    STEP_MISSED,    /* the fault has done nothing: see fault_row.miss */
    STEP_TOO_LATE,  /* `duration` was over */
    STEP_NO_LEADER  /* a write was for a node that does not act as leader */
};

struct step_row {
    enum step_outcome outcome;
    sim_ns begin, end;          /* TIME_NONE until then */
    uint32_t fault;             /* of STEP_FAULT: as record.fault; 0: none has begun */
    struct selector_item empty; /* of STEP_NOBODY */
    /* Of STEP_FALSE and STEP_TIMED_OUT: a `!=` was false only because a value was missing. */
    bool met_none;
};

/* A node at the moment at which a step failed. */
struct step_node {
    struct node_view view; /* only if it runs */
    bool runs, is_paused;
    uint64_t names; /* bit i: it has the name i */
};

/* The row of the step that failed, or NULL. The steps end there, so no other one has failed. */
static inline const struct step_row *steps_failed(const struct run_result *r)
{
    for (uint32_t i = 0; i < r->step_count; i++)
        if (r->steps[i].outcome > STEP_PASSED)
            return &r->steps[i];
    return NULL;
}

/* Whether a step has failed that only sets the test up. Then the run says nothing about the rule
 * that the test is for. */
static inline bool steps_failed_in_setup(const struct scenario *s, const struct run_result *r)
{
    const struct step_row *row = steps_failed(r);
    if (row == NULL || row->outcome == STEP_TOO_LATE)
        return false;
    const struct scenario_step *step = &s->steps[row - r->steps];
    return step->is_given || step->condition == NULL;
}

/* The rows of a run that still goes on: scenario.step_count of them. */
const struct step_row *world_steps(const struct world *w);

#endif
