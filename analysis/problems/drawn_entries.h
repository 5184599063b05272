/* If `draw` changes the faults, an entry exists only in some runs. This counts those runs,
 * and tells the entries of several variants apart. */
#ifndef CONCLAVE_PROBLEMS_DRAWN_ENTRIES_H
#define CONCLAVE_PROBLEMS_DRAWN_ENTRIES_H

#include "scenarios/language/text/arena.h"
#include "sim/result.h"

#define DRAWN_ENTRIES_MAX 32u

struct drawn_entry {
    struct fault_entry entry;
    uint32_t kind; /* index into fault_kinds[], or FAULT_KIND_ANY */
    uint64_t runs;
    uint64_t alternative; /* a hash of drawn_entry_text(); or 0 */
};

/* All zero: no run has drawn its entries. */
struct drawn_entries {
    uint64_t runs; /* that have drawn their entries */
    struct drawn_entry all[DRAWN_ENTRIES_MAX];
    uint32_t count;
    bool is_incomplete; /* some entries found no room */
};

/* Fills a zeroed `one` with the entries of a single run. */
void drawn_entries_of(struct drawn_entries *one, const struct scenario *scenario);
/* Adds an entry to those of a single run, unless it is there. */
void drawn_entries_note(struct drawn_entries *one, struct fault_entry entry, uint32_t kind);
void drawn_entries_add(struct drawn_entries *sum, const struct drawn_entries *more);

/* The entry as YAML, if the seed has drawn it as a whole, or its list; else NULL. Each such
 * alternative is a fault of its own. */
const char *drawn_entry_text(struct arena *arena, const struct scenario *s,
                             struct fault_entry entry);
/* Gives that text to an entry of a single run. */
void drawn_entries_name(struct drawn_entries *one, struct fault_entry entry, const char *text);
uint64_t drawn_entries_alternative(const struct drawn_entries *one, struct fault_entry entry);

/* Each entry of a scenario, with a hash of its YAML. Variants can have other faults at the same
 * place, so only the text shows that they share one. */
struct written_entries {
    struct written_entry {
        struct fault_entry entry;
        uint64_t text;
    } * all;
    size_t count;
};
struct written_entries written_entries_of(struct arena *arena, const struct scenario *s);
/* The hash of this entry; or 0. */
uint64_t written_entries_text(const struct written_entries *w, struct fault_entry entry);

/* The number of runs that are known to lack this entry. Its `runs` do not matter. */
uint64_t drawn_entries_runs_without(const struct drawn_entries *d, struct drawn_entry entry);

#endif
