#include "analysis/problems/drawn_entries.h"

#include "scenarios/language/read/parameters.h"
#include "scenarios/language/text/yaml_path.h"

/* Returns d->count if there is none. */
static uint32_t place_of(const struct drawn_entries *d, struct fault_entry entry, uint32_t kind)
{
    for (uint32_t i = 0; i < d->count; i++) {
        const struct drawn_entry *e = &d->all[i];
        if (e->entry.list == entry.list && e->entry.index == entry.index && e->kind == kind)
            return i;
    }
    return d->count;
}

static void add_entry(struct drawn_entries *d, struct drawn_entry more)
{
    const uint32_t place = place_of(d, more.entry, more.kind);
    if (place < d->count)
        d->all[place].runs += more.runs;
    else if (d->count < DRAWN_ENTRIES_MAX)
        d->all[d->count++] = more;
    else
        d->is_incomplete = true;
}

void drawn_entries_note(struct drawn_entries *one, struct fault_entry entry, uint32_t kind)
{
    sim_assert(one->runs == 1);
    if (place_of(one, entry, kind) == one->count)
        add_entry(one, (struct drawn_entry){entry, kind, .runs = 1});
}

static bool draws_entries(const struct scenario *s)
{
    for (const char *const *key = scenario_drawn_keys(s); *key != NULL; key++)
        for (const char *const *list = entry_list_names; *list != NULL; list++)
            if (path_is_within(*key, *list))
                return true;
    return false;
}

void drawn_entries_of(struct drawn_entries *one, const struct scenario *s)
{
    if (!draws_entries(s))
        return;
    one->runs = 1;
    for (uint32_t i = 0; i < s->fault_count; i++)
        drawn_entries_note(one, fault_entry_of(s, i), s->faults[i].kind);
    if (s->chaos.faults > 0)
        drawn_entries_note(one, (struct fault_entry){ENTRY_CHAOS, 0}, FAULT_KIND_ANY);
    for (uint32_t i = 0; i < s->hiccup_count; i++) {
        const struct hiccup_source *h = &s->hiccups[i];
        drawn_entries_note(one, (struct fault_entry){ENTRY_HICCUPS, h->entry}, h->fault.kind);
    }
}

void drawn_entries_add(struct drawn_entries *sum, const struct drawn_entries *more)
{
    sum->runs += more->runs;
    sum->is_incomplete |= more->is_incomplete;
    for (uint32_t i = 0; i < more->count; i++)
        add_entry(sum, more->all[i]);
}

uint64_t drawn_entries_runs_without(const struct drawn_entries *d, struct fault_entry entry,
                                    uint32_t kind)
{
    if (d->is_incomplete)
        return 0;
    const uint32_t place = place_of(d, entry, kind);
    return d->runs - (place < d->count ? d->all[place].runs : 0);
}
