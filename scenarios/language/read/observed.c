/* Reads `observed:`, which says what the logs or files of a real cluster showed. */
#include <string.h>

#include "scenarios/language/read/reader.h"

#define MISTAKE_KIND_INFO(id, key, about, check) {key, about, check},
const struct mistake_kind_info mistake_kinds[MISTAKE_KIND_COUNT]
    = {MISTAKE_KINDS(MISTAKE_KIND_INFO)};

void read_observed_changes(struct reader *r, const struct yaml *value, void *base)
{
    uint64_t count;
    (void) base;
    if (!read_count_up_to(r, value, UINT32_MAX, &count))
        return;
    r->provenance.observed.has_changes = true;
    r->provenance.observed.changes = (uint32_t) count;
}

void read_observed_field(struct reader *r, const struct yaml *value, void *base)
{
    (void) base;
    (void) read_field(r, r->field, value, &r->provenance.observed);
}

void read_failed_failover(struct reader *r, const struct yaml *value, void *base)
{
    (void) base;
    if (need_scalar(r, value, "a reason"))
        r->provenance.observed.failed_failover = value->text;
}

void read_mistakes(struct reader *r, const struct yaml *value, void *base)
{
    (void) base;
    if (!need_kind(r, value, YAML_LIST, "a list of mistakes"))
        return;
    struct mistake *list = arena_array(r->arena, value->count, sizeof *list);
    for (uint32_t i = 0; list != NULL && i < value->count; i++) {
        const struct yaml *entry = value->entries[i].value;
        if (need_kind(r, entry, YAML_MAP, "a mistake like {kind: disk, says: n1's disk is full}"))
            read_map(r, entry, &mistake_keys, &list[i], NULL);
    }
    if (list != NULL)
        r->provenance.observed.mistakes = (struct mistakes){list, value->count};
}

void read_mistake_kind(struct reader *r, const struct yaml *value, void *base)
{
    struct mistake *m = base;
    struct names names = {0};
    if (!need_scalar(r, value, "a kind of mistake"))
        return;
    for (m->kind = 0; m->kind < MISTAKE_KIND_COUNT; m->kind++) {
        if (strcmp(value->text, mistake_kinds[m->kind].key) == 0)
            return;
        names_add(&names, mistake_kinds[m->kind].key);
    }
    complain(r, value, did_you_mean(r, value->text, value->length, &names),
             "unknown kind of mistake `%.80s`", value->text);
}

void read_mistake_says(struct reader *r, const struct yaml *value, void *base)
{
    if (need_scalar(r, value, "a text"))
        ((struct mistake *) base)->says = value->text;
}

void read_mistake_check(struct reader *r, const struct yaml *value, void *base)
{
    if (need_scalar(r, value, "a text"))
        ((struct mistake *) base)->check = value->text;
}

static void read_words(struct reader *r, const struct yaml *value, struct mistake_words *into)
{
    if (!need_kind(r, value, YAML_LIST, "a list"))
        return;
    const char **list = arena_array(r->arena, value->count, sizeof *list);
    into->list = list;
    for (uint32_t i = 0; list != NULL && i < value->count; i++)
        if (need_scalar(r, value->entries[i].value, "a text"))
            list[into->count++] = value->entries[i].value->text;
}

void read_mistake_members(struct reader *r, const struct yaml *value, void *base)
{
    read_words(r, value, &((struct mistake *) base)->members);
}

void read_mistake_evidence(struct reader *r, const struct yaml *value, void *base)
{
    read_words(r, value, &((struct mistake *) base)->evidence);
}
