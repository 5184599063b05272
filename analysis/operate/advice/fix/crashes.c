#include "analysis/operate/advice/fix/crashes.h"

struct crashes_entry {
    const struct fix_changes *changes;
    const struct crash *sample;
    struct crashes_entry *next;
};

void crashes_add(struct crashes *all, const struct fix_changes *changes, const struct crash *sample)
{
    static const struct fix_changes none;
    struct crashes_entry *entry = all != NULL ? arena_take(all->arena, sizeof *entry) : NULL;
    if (entry == NULL)
        return;
    *entry = (struct crashes_entry){changes != NULL ? changes : &none, sample, all->first};
    all->first = entry;
}

/* A sample ends early when the cluster stays down, and that result overrides a larger sample. */
static bool knows_more(const struct crash *a, const struct crash *b)
{
    if (crash_stays_down(a) != crash_stays_down(b))
        return crash_stays_down(a);
    return a->problems.runs > b->problems.runs;
}

const struct crash *crashes_best(const struct crashes *all, const struct fix_changes *changes,
                                 const struct crash *own)
{
    for (const struct crashes_entry *e = all != NULL ? all->first : NULL; e != NULL; e = e->next)
        if (fix_changes_are_equal(e->changes, changes) && knows_more(e->sample, own))
            own = e->sample;
    return own;
}
