#include "analysis/store/stored_invariants.h"

#include <string.h>

#include "sim/observe/properties.h"

enum { EXCUSED = 1, VIOLATED, ASSUMPTIONS }; /* the columns of RUN_ROWS_EXCUSED */

#define LIST_MAX 512u /* bytes; the names of all properties fit */

static void row_names(struct row *row, const struct property_info *infos, uint32_t set)
{
    char list[LIST_MAX];
    size_t used = 0;
    for (const struct property_info *p = infos; p->name != NULL; p++) {
        if ((set & p->bit) == 0)
            continue;
        const size_t length = strlen(p->name);
        sim_assert(used + 1 + length < sizeof list);
        if (used > 0)
            list[used++] = ',';
        memcpy(list + used, p->name, length);
        used += length;
    }
    list[used] = '\0';
    row_copied_text(row, list);
}

void stored_invariants_put(struct row *row, struct invariant_outcomes outcomes)
{
    row_names(row, property_infos, outcomes.in_force);
    row_names(row, property_infos, outcomes.excused);
    row_names(row, property_infos, outcomes.violated);
    row_names(row, assumption_infos, outcomes.assumptions);
}

/* Users can edit a database, so the list may be NULL, or have unknown names. */
static uint32_t set_of(const struct property_info *infos, const char *list)
{
    uint32_t set = 0;
    for (const char *at = list; at != NULL && *at != '\0'; at += strspn(at, ",")) {
        const size_t length = strcspn(at, ",");
        for (const struct property_info *p = infos; p->name != NULL; p++)
            if (strlen(p->name) == length && memcmp(p->name, at, length) == 0)
                set |= p->bit;
        at += length;
    }
    return set;
}

struct excused stored_invariants_next(struct run_rows *reader, int64_t run, uint64_t seed)
{
    const struct database_row *row = run_rows_next(reader, run);
    if (row == NULL)
        return (struct excused){0};
    const struct invariant_outcomes outcomes
        = {.excused = set_of(property_infos, row_text(row, EXCUSED)),
           .violated = set_of(property_infos, row_text(row, VIOLATED)),
           .assumptions = set_of(assumption_infos, row_text(row, ASSUMPTIONS))};
    return excused_of(outcomes, seed);
}
