/* Warnings about settings that are valid but probably do not do what the user expects: times that
 * do not fit together, and settings without an effect. A scenario with such settings still runs. */
#ifndef CONCLAVE_LANGUAGE_WARNINGS_H
#define CONCLAVE_LANGUAGE_WARNINGS_H

#include <stdio.h>

#include "scenarios/language/diagnostic.h"
#include "sim/scenario.h"

enum warning_topic : unsigned {
    WARNING_ON_CLUSTER = 1, /* its settings and its network: this concerns every answer */
    WARNING_ON_FAULTS = 2,  /* the scenario's own faults and stalls */
    WARNING_ON_FILE = 4,    /* the rest, which matters only if the scenario runs as it is written */
    WARNING_ON_EFFECTS = 8, /* the remarks of scenario_remarks(); they concern every answer, too */
    WARNING_ON_SPELLING = 16, /* a value could be written more clearly: a note, and no warning */
    /* Also a note. An answer that skips WARNING_ON_FILE names the gap among its assumptions. */
    WARNING_ON_GAPS = WARNING_ON_FILE | WARNING_ON_SPELLING,
    WARNING_ON_MODEL = WARNING_ON_EFFECTS | WARNING_ON_SPELLING, /* a note: no user can repair it */
    WARNING_FOR_AUTHOR = 32, /* of no use to somebody who runs a shipped scenario */
    WARNING_ON_NAMES
    = WARNING_ON_GAPS | WARNING_FOR_AUTHOR, /* a metric may not be the intended one */
};

/* One kind of warning: its name, and one sentence about the problem. */
struct warning_kind {
    const char *name, *about;
    enum warning_topic topic;
};
extern const struct warning_kind warning_kinds[]; /* ends with a NULL name */

/* What short runs of a scenario have shown about its healthy leaders and its disks. */
struct short_runs {
    sim_ns simulated;   /* time of all runs */
    uint64_t elected;   /* elections with a winner */
    uint64_t deposed;   /* so often a healthy leader lost leadership */
    uint64_t seed;      /* of the first run in which that happened */
    uint32_t election;  /* in which it happened */
    uint64_t disturbed; /* leaders that were deposed after a fault; they are not among `deposed` */
    /* The first disk stall of the runs, if no write ever waited for a stalled disk; or NULL. */
    const struct fault_spec *idle_stall;
    bool write_waited;
    /* The key of pre-vote, if the same runs with it depose no healthy leader; else "". */
    char pre_vote[128];
};

struct warning_entry; /* a warning or a note in a list */

/* All zero is an empty list. The list owns its contents until warning_list_clear(). */
struct warning_list {
    struct warning_entry *items;
    size_t count;
    /* Of the scenario that warning_list_add() adds next, to compare the advice of its system's
     * makers with; or NULL. Borrowed. */
    const struct short_runs *trial;
    unsigned skipped; /* bits of enum warning_topic: warning_list_add() omits these */
    bool sums_seeds;  /* the answer comes from several seeds, so a fixed time can bias it */
};

enum warning_basis { BASIS_MODEL, BASIS_MAKERS, BASIS_ROUND_TRIP, BASIS_COUNT };
/* Adds the warnings about a scenario; each place gets one warning of each kind. The variants
 * of a document share its settings. So a setting without an effect in one scenario is not reported
 * if another scenario of the list uses the setting. If `tells` is false, the function only records
 * which settings this scenario uses. */
void warning_list_add(struct warning_list *list, const struct scenario *scenario, bool tells);
/* Whether some of the warnings would disappear if another scenario used the setting. */
bool warning_list_may_be_used(const struct warning_list *list);
/* The number of warnings that warning_list_print() prints. Notes do not count. */
unsigned warning_list_count(const struct warning_list *list);
/* The same without the warnings of this kind. */
unsigned warning_list_count_without(const struct warning_list *list, const char *kind);
/* One warning of a list, which owns its texts. */
struct warning {
    const struct warning_kind *kind;
    const char *words;
    const char *setting; /* that it is about, in the user's words; or NULL */
    bool is_idle;        /* it only says that something has no effect */
    enum warning_basis basis;
};
/* Entry `index` of the list. False: that entry is no warning. The last two bases are advice of the
 * makers, too. */
bool warning_list_entry(const struct warning_list *list, size_t index, struct warning *warning);
/* The values of this key came from `option`, such as --vary, and not from --set. Call it after the
 * last warning_list_add(). `key` ends at its first `=`. */
void warning_list_name_option(struct warning_list *list, const char *option, const char *key);
/* Adds a diagnostic "warning: …" or "note: …" for each entry. */
void warning_list_collect(const struct warning_list *list, struct diagnostics *all);
/* The same without these first words, in a list for each. */
void warning_list_collect_apart(const struct warning_list *list, struct diagnostics *warnings,
                                struct diagnostics *notes);
/* Prints `file:line:column: warning: …`, then the line and a caret. */
void warning_list_print(const struct warning_list *list, FILE *out);
/* Prints one line for each, in its short form if it has one. A text appears only once. */
void warning_list_print_briefly(const struct warning_list *list, FILE *out);
void warning_list_clear(struct warning_list *list);

/* An option that the algorithm takes for an upper bound of the latency, although more than 1 % of
 * the messages on some link take longer. */
struct broken_bound {
    const char *option; /* NULL: there is no such option, and the rest is 0 */
    sim_ns given;
    sim_ns needed;    /* in whole milliseconds; about 0.1 % of the messages can still take longer */
    unsigned percent; /* of the messages on the worst link take longer than `given` */
};
/* Samples the network without faults; the result does not depend on a seed. A bound that follows
 * the network is never broken. */
struct broken_bound scenario_broken_bound(const struct scenario *scenario);

#endif
