/* What happened when in one stored run, as spans of time. All pictures over time read it. */
#ifndef CONCLAVE_PLOT_HISTORY_H
#define CONCLAVE_PLOT_HISTORY_H

#include "analysis/plot/runs.h"

/* A later kind is drawn over an earlier one. */
enum span_kind {
    SPAN_TEXT, /* only its text is drawn */
    SPAN_FAULT,
    SPAN_STORM,
    SPAN_TARGET, /* a fault, in the row of a node that it hit */
    SPAN_NONVOTER,
    SPAN_REGIONAL,
    SPAN_LEADER,
    SPAN_ACTING, /* a leader in its own row, below the lane */
    SPAN_PAUSED,
    SPAN_WARM_UP, /* these three are hatched; see enum work_state */
    SPAN_HANG,
    SPAN_WIND_DOWN,
    SPAN_STALE,
    SPAN_START,   /* until the first leader */
    SPAN_OVERLAP, /* two leaders acted; whether both could commit is not known */
    SPAN_SPLIT,
    SPAN_OUTAGE,
    SPAN_STALE_WRITE,
    SPAN_VIOLATION,
    SPAN_FAILED,
    SPAN_WON,
    SPAN_KINDS
};

struct span {
    enum span_kind kind;
    double begin, end;        /* in s */
    const char *text, *brief; /* its label, and one for less room; each can be NULL */
    const char *node;         /* a leader, or the targets of a fault; or NULL */
    int64_t term;             /* of a leader */
    double elected;           /* the begin of a leader's whole leadership */
    uint64_t rounds;          /* of a storm */
    double low, high;         /* of a bar of rounds, on its strip's scale */
    const char *entry;        /* of a fault: see each_fault_label(); or NULL */
    const char *by_role;      /* of a fault: its label if it hit the leader, "crash leader" */
    bool is_named;            /* the user has named the entry */
    bool awaits_restart;      /* a fault such as a crash without `for` */
};

struct spans {
    struct span *all;
    unsigned count;
};

/* Each list is sorted by begin. */
struct history {
    /* The state of the cluster: SPAN_LEADER, with the start, outages and split brain over it. Logs
     * do not tell it. */
    struct spans lane;
    /* Leaderships and wind-downs, cut into SPAN_LEADER, SPAN_PAUSED, SPAN_OVERLAP and the hatched
     * kinds. */
    struct spans leaders;
    struct spans faults; /* `text` is a name, "crash n2" or "crash leader"; `brief` is the kind */
    struct spans storms;
    double heals_at;        /* `settle` then ends all faults; else the end of the run */
    bool has_stale_leaders; /* else each overlap is split brain or a handover */
    bool lacks_work;        /* it can have hatched spans, but the run could not be repeated */
};

/* Everything lives in the arena. False: *failure says why. */
bool history_read(struct database *database, const char *path, const struct plot_run *run,
                  struct arena *arena, struct history *history, struct failure *failure);

/* Adds what a SPAN_OVERLAP of `leaders` was for its node. It is split brain where the lane says so.
 * Elsewhere, the older leader may be stale. Call it in the order of `leaders`. *lane begins as
 * history->lane, and loses the spans that are over. */
void history_add_overlap(const struct history *history, struct spans *lane, const struct span *part,
                         struct arena *arena, struct spans *row);

/* When one of history->faults ends for this target. */
double history_fault_end(const struct history *history, const struct span *fault, const char *node);

static inline bool span_is_hatched(enum span_kind kind)
{
    return kind >= SPAN_WARM_UP && kind <= SPAN_WIND_DOWN;
}

bool span_hits(const struct span *fault, const char *node);
void spans_add(struct arena *arena, struct spans *spans, struct span span);
/* By begin, node, kind and end. */
void spans_sort(struct spans *spans);

#define EACH_SPAN(each, spans)                                                                     \
    for (struct span * (each) = (spans).all;                                                       \
         (each) != NULL && (each) < (spans).all + (spans).count; (each)++)

#endif
