/* Reads `observed:`, which says what the logs or files of a real cluster showed. */
#include <string.h>

#include "scenarios/language/read/reader.h"
#include "scenarios/language/text/characters.h"

#define MISCONFIGURATION_KIND_INFO(id, key, about, check) {key, about, check},
const struct misconfiguration_kind_info misconfiguration_kinds[MISCONFIGURATION_KIND_COUNT]
    = {MISCONFIGURATION_KINDS(MISCONFIGURATION_KIND_INFO)};

#define POSSIBLE_FAULT_INFO(id, key, words) {key, words},
const struct possible_fault_info possible_faults[POSSIBLE_FAULT_COUNT]
    = {POSSIBLE_FAULTS(POSSIBLE_FAULT_INFO)};

void read_observed_changes(struct reader *r, const struct yaml *value, void *)
{
    uint64_t count;
    if (!read_count_up_to(r, value, UINT32_MAX, &count))
        return;
    r->provenance.observed.has_changes = true;
    r->provenance.observed.changes = (uint32_t) count;
}

void read_observed_field(struct reader *r, const struct yaml *value, void *)
{
    (void) read_field(r, r->field, value, &r->provenance.observed);
}

void read_failed_failover(struct reader *r, const struct yaml *value, void *)
{
    if (need_scalar(r, value, "a reason"))
        r->provenance.observed.failed_failover = value->text;
}

/* NULL for an empty text, and after a complaint. */
static const char *read_sentences(struct reader *r, const struct yaml *value)
{
    if (!need_scalar(r, value, "a text"))
        return NULL;
    const unsigned char *text = (const unsigned char *) value->text;
    for (size_t i = 0; i < value->length; i++)
        if (text[i] < ' ' || is_control_character(text + i, value->length - i)) {
            complain(r, value, NULL, "this text has a control character");
            return NULL;
        }
    return value->length > 0 ? value->text : NULL;
}

void read_unexplained(struct reader *r, const struct yaml *value, void *)
{
    r->provenance.observed.unexplained = read_sentences(r, value);
}

void read_question(struct reader *r, const struct yaml *value, void *)
{
    r->provenance.observed.question = read_sentences(r, value);
}

static unsigned read_fault_set(struct reader *r, const struct yaml *value)
{
    struct names names = {0};
    unsigned set = 0;
    for (unsigned f = 0; f < POSSIBLE_FAULT_COUNT; f++)
        names_add(&names, possible_faults[f].key);
    if (!need_kind(r, value, YAML_LIST, "a list like [pause, cut]"))
        return 0;
    for (uint32_t i = 0; i < value->count; i++) {
        const struct yaml *entry = value->entries[i].value;
        unsigned f = 0;
        if (!need_scalar(r, entry, "a kind of fault"))
            continue;
        while (f < POSSIBLE_FAULT_COUNT && strcmp(entry->text, possible_faults[f].key) != 0)
            f++;
        if (f < POSSIBLE_FAULT_COUNT)
            set |= 1u << f;
        else
            complain(r, entry, did_you_mean(r, entry->text, entry->length, &names),
                     "unknown kind of fault `%.80s`", entry->text);
    }
    return set;
}

void read_possible_faults(struct reader *r, const struct yaml *value, void *)
{
    r->provenance.observed.possible_faults = read_fault_set(r, value);
}

void read_assumed_faults(struct reader *r, const struct yaml *value, void *)
{
    r->provenance.observed.assumed_faults = read_fault_set(r, value);
}

void read_mistakes(struct reader *r, const struct yaml *value, void *)
{
    if (!need_kind(r, value, YAML_LIST, "a list of misconfigurations"))
        return;
    struct misconfiguration *list = arena_array(r->arena, value->count, sizeof *list);
    for (uint32_t i = 0; list != NULL && i < value->count; i++) {
        const struct yaml *entry = value->entries[i].value;
        if (need_kind(r, entry, YAML_MAP,
                      "a misconfiguration like {kind: disk, says: n1's disk is full}"))
            read_map(r, entry, &misconfiguration_keys, &list[i], NULL);
    }
    if (list != NULL)
        r->provenance.observed.mistakes = (struct misconfigurations){list, value->count};
}

void read_misconfiguration_kind(struct reader *r, const struct yaml *value, void *base)
{
    struct misconfiguration *m = base;
    struct names names = {0};
    if (!need_scalar(r, value, "a kind of misconfiguration"))
        return;
    for (m->kind = 0; m->kind < MISCONFIGURATION_KIND_COUNT; m->kind++) {
        if (strcmp(value->text, misconfiguration_kinds[m->kind].key) == 0)
            return;
        names_add(&names, misconfiguration_kinds[m->kind].key);
    }
    complain(r, value, did_you_mean(r, value->text, value->length, &names),
             "unknown kind of misconfiguration `%.80s`", value->text);
}

void read_misconfiguration_says(struct reader *r, const struct yaml *value, void *base)
{
    if (need_scalar(r, value, "a text"))
        ((struct misconfiguration *) base)->says = value->text;
}

void read_misconfiguration_check(struct reader *r, const struct yaml *value, void *base)
{
    if (need_scalar(r, value, "a text"))
        ((struct misconfiguration *) base)->check = value->text;
}

static void read_words(struct reader *r, const struct yaml *value,
                       struct misconfiguration_words *into)
{
    if (!need_kind(r, value, YAML_LIST, "a list"))
        return;
    const char **list = arena_array(r->arena, value->count, sizeof *list);
    into->list = list;
    for (uint32_t i = 0; list != NULL && i < value->count; i++)
        if (need_scalar(r, value->entries[i].value, "a text"))
            list[into->count++] = value->entries[i].value->text;
}

void read_misconfiguration_members(struct reader *r, const struct yaml *value, void *base)
{
    read_words(r, value, &((struct misconfiguration *) base)->members);
}

void read_misconfiguration_evidence(struct reader *r, const struct yaml *value, void *base)
{
    read_words(r, value, &((struct misconfiguration *) base)->evidence);
}
