/* The summary of one run or many: a short table with the same rows every time. `run`, `sweep` and
 * the report show it as checks (problem_checks.h), JSON or HTML. */
#ifndef CONCLAVE_PROBLEMS_PROBLEM_TABLE_H
#define CONCLAVE_PROBLEMS_PROBLEM_TABLE_H

#include "analysis/base/json.h"
#include "analysis/problems/sums.h"
#include "analysis/record/labels.h"
#include "scenarios/language/text/arena.h"

/* X(NAME, key in JSON, label), the worst first. */
#define PROBLEM_TOPICS(X)                                                                          \
    X(INVARIANTS, "invariants", LABEL_INVARIANTS)                                                  \
    X(SPLIT_BRAIN, "split_brain", LABEL_SPLIT_BRAIN)                                               \
    X(DOUBLE_GRANTS, "double_grants", "double grants")                                             \
    X(LOST_WRITES, "lost_writes", LABEL_LOST_WRITES)                                               \
    X(STORMS, "storms", "election storms")                                                         \
    X(DOWNTIME, "downtime", LABEL_DOWNTIME)                                                        \
    X(LEADER_CHANGES, "leader_changes", LABEL_LEADER_CHANGES)

#define TOPIC_ENUM(name, key, label) TOPIC_##name,
enum problem_topic { PROBLEM_TOPICS(TOPIC_ENUM) TOPIC_COUNT };
#undef TOPIC_ENUM
extern const char *const problem_keys[TOPIC_COUNT], *const problem_labels[TOPIC_COUNT];

struct problem_row {
    enum problem_topic topic;
    uint64_t runs;     /* in which it is a problem; the row is marked if there are any */
    uint64_t seed;     /* of the worst of these runs */
    const char *label; /* in the system's own words */
    const char *text;  /* one or more lines, without a final newline */
    /* The expectation that would fail for this problem, if the scenario has none; or NULL. */
    const char *missing_expectation;
    const char *unchecked; /* what the runs did not check, and why: "liveness (…)"; or NULL */
    const char *work;      /* of downtime: the lines of `text` about warm-ups and hangs */
};

struct problem_table {
    uint64_t runs;
    struct problem_row rows[TOPIC_COUNT]; /* the problems first */
    unsigned count, problem_count;        /* see summary_row_of() for the missing rows */
    struct excused excused;               /* the row of invariants has it in words */
    struct problems problems;             /* from which the rows were made, as is the next one */
    struct problem_sums sums;
};

/* Both summaries are of the same runs; but `sums` lacks those that 0.6.0 or earlier stored. The
 * texts live in the arena. */
struct problem_table problem_table_of(struct arena *arena, const struct wording *wording,
                                      const struct problems *problems,
                                      const struct problem_sums *sums);
struct problem_table problem_table_of_run(struct arena *arena, const struct run_record *record);

/* TOPIC_COUNT if the table marks no problem. */
enum problem_topic summary_worst_topic(const struct problem_table *table);
/* The row of this topic; NULL for lost writes that were not measured, and for double grants that
 * did not occur. */
const struct problem_row *summary_row_of(const struct problem_table *table,
                                         enum problem_topic topic);
/* The row to show if none is marked: the downtime, or else the leader changes. Plain failovers can
 * add up to much downtime, so no sentence may say that such a run has no problem. */
const struct problem_row *problems_unmarked_row(const struct problem_table *table,
                                                const struct problems *problems);

/* Writes the key "summary". */
void problem_table_write_json(struct json *j, const struct problem_table *table);
/* Writes the key "storms". */
void problem_write_storms_json(struct json *j, const struct run_result *result);

#endif
