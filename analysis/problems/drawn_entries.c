#include "analysis/problems/drawn_entries.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "scenarios/language/read/parameters.h"
#include "scenarios/language/text/yaml_path.h"
#include "sim/base/rng.h"

static bool is_at(const struct drawn_entry *e, struct fault_entry entry)
{
    return e->entry.list == entry.list && e->entry.index == entry.index;
}

/* Returns d->count if there is none. */
static uint32_t place_of(const struct drawn_entries *d, struct drawn_entry wanted)
{
    for (uint32_t i = 0; i < d->count; i++) {
        const struct drawn_entry *e = &d->all[i];
        if (is_at(e, wanted.entry) && e->kind == wanted.kind
            && e->alternative == wanted.alternative)
            return i;
    }
    return d->count;
}

static void add_entry(struct drawn_entries *d, struct drawn_entry more)
{
    const uint32_t place = place_of(d, more);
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
    const struct drawn_entry new = {entry, kind, .runs = 1};
    if (place_of(one, new) == one->count)
        add_entry(one, new);
}

static const char *text_of(struct arena *arena, const struct yaml *value, uint32_t index)
{
    if (value->kind == YAML_LIST && index < value->count)
        value = value->entries[index].value;
    struct builder b;
    yaml_write(builder_open(&b, arena), value);
    return builder_close(&b);
}

const char *drawn_entry_text(struct arena *arena, const struct scenario *s,
                             struct fault_entry entry)
{
    const char *list = entry_list_names[entry.list];
    const struct phrase path = phrase_format("%s.%u", list, entry.index);
    const struct yaml *value = NULL;
    for (const char *const *key = scenario_drawn_keys(s); *key != NULL; key++) {
        const struct yaml *drawn = scenario_drawn_value(s, *key);
        const bool is_added
            = drawn != NULL && drawn->kind == YAML_LIST && entry.index >= drawn->count;
        if (drawn != NULL && !is_added && path_is_within(path.text, *key))
            value = drawn;
    }
    return value != NULL ? text_of(arena, value, entry.index) : NULL;
}

void drawn_entries_name(struct drawn_entries *one, struct fault_entry entry, const char *text)
{
    for (uint32_t i = 0; text != NULL && i < one->count; i++)
        if (is_at(&one->all[i], entry))
            one->all[i].alternative = rng_key(text, strlen(text));
}

uint64_t drawn_entries_alternative(const struct drawn_entries *one, struct fault_entry entry)
{
    for (uint32_t i = 0; i < one->count; i++)
        if (is_at(&one->all[i], entry))
            return one->all[i].alternative;
    return 0;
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
    struct arena arena = {0};
    for (uint32_t i = 0; i < one->count; i++)
        drawn_entries_name(one, one->all[i].entry, drawn_entry_text(&arena, s, one->all[i].entry));
    arena_free(&arena);
}

void drawn_entries_add(struct drawn_entries *sum, const struct drawn_entries *more)
{
    sum->runs += more->runs;
    sum->is_incomplete |= more->is_incomplete;
    for (uint32_t i = 0; i < more->count; i++)
        add_entry(sum, more->all[i]);
}

uint64_t drawn_entries_runs_without(const struct drawn_entries *d, struct drawn_entry entry)
{
    if (d->is_incomplete)
        return 0;
    const uint32_t place = place_of(d, entry);
    return d->runs - (place < d->count ? d->all[place].runs : 0);
}

struct written_entries written_entries_of(struct arena *arena, const struct scenario *s)
{
    struct written_entries w = {0};
    struct arena scratch = {0};
    for (uint32_t list = 0; scenario_tree(s) != NULL && entry_list_names[list] != NULL; list++) {
        const struct yaml *value = yaml_find(scenario_tree(s), entry_list_names[list], NULL);
        if (value == NULL)
            continue;
        for (uint32_t i = 0; i < (value->kind == YAML_LIST ? value->count : 1); i++) {
            const char *text = text_of(&scratch, value, i);
            const struct written_entry new = {{list, i}, rng_key(text, strlen(text))};
            ARRAY_APPEND(arena, w.all, w.count, new);
        }
    }
    arena_free(&scratch);
    return w;
}

uint64_t written_entries_text(const struct written_entries *w, struct fault_entry entry)
{
    for (size_t i = 0; i < w->count; i++)
        if (w->all[i].entry.list == entry.list && w->all[i].entry.index == entry.index)
            return w->all[i].text;
    return 0;
}
