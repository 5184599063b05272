/* Warnings about rates, about settings of a system, and about rules that belong together. */
#include <string.h>

#include "scenarios/language/read/inputs.h"
#include "scenarios/language/systems/translation.h"
#include "scenarios/language/warnings/look.h"

static const char *const rates[] = {"loss", "duplicate", "lie"};

/* `loss`, or `network.loss` in the settings of a single node */
static bool is_rate(const char *key)
{
    const char *dot = strrchr(key, '.');
    for (size_t i = 0; i < sizeof rates / sizeof *rates; i++)
        if (strcmp(dot != NULL ? dot + 1 : key, rates[i]) == 0)
            return true;
    return false;
}

static void look_below(struct look *l, const struct yaml *value)
{
    for (uint32_t i = 0; i < value->count; i++) {
        const struct yaml *key = value->entries[i].key, *inner = value->entries[i].value;
        if (inner->kind != YAML_SCALAR)
            look_below(l, inner);
        else if (key != NULL && is_rate(key->text) && strcmp(inner->text, "1") == 0)
            tell(l, inner, "`%s: 1` means 100%%; write `1%%` or `100%%`", key->text);
    }
}

void look_at_ones(struct look *l)
{
    static const char *const sections[] = {"cluster", "network", "disk", "faults", "steps"};
    for (size_t i = 0; i < sizeof sections / sizeof *sections; i++) {
        const struct yaml *section = yaml_find(l->root, sections[i], NULL);
        if (section != NULL)
            look_below(l, section);
    }
}

/* A guessed default is nobody's choice. */
static bool is_guessed(const struct scenario *s, const struct yaml *value)
{
    const struct provenance *p = scenario_provenance(s);
    for (uint32_t i = 0; i < p->guess_count; i++)
        if (p->guesses[i].setting != NULL && p->guesses[i].setting->given == value)
            return true;
    return false;
}

static void look_at_lies(struct look *l)
{
    const struct yaml *disk = yaml_find(l->root, "disk", NULL);
    const struct yaml *lie = disk != NULL ? yaml_find(disk, "lie", NULL) : NULL;
    if (lie != NULL && l->scenario->disk_lie > 0 && l->scenario->algorithm->sends_bytes)
        tell_idle(l, lie, "`disk.lie` has no effect on the files of a real server");
}

void look_at_effects(struct look *l)
{
    look_at_lies(l);
    const char *variant = l->scenario->variant;
    for (const struct remark *remark = scenario_remarks(l->scenario); remark != NULL;
         remark = remark->next)
        if (!remark->is_of_version && !is_guessed(l->scenario, remark->at))
            tell(l, remark->at, "%s%s%.120s%s", remark->text,
                 *variant == '\0' ? "" : " in the variant `", variant, *variant == '\0' ? "" : "`");
}

void look_at_versions(struct look *l)
{
    for (const struct remark *remark = scenario_remarks(l->scenario); remark != NULL;
         remark = remark->next)
        if (remark->is_of_version)
            tell(l, remark->at, "%s", remark->text);
}

void look_at_samples(struct look *l)
{
    l->is_about_value = true;
    for (const struct remark *note = scenario_file_notes(l->scenario); note != NULL;
         note = note->next)
        tell(l, note->at, "%s", note->text);
    l->is_about_value = false;
}

void look_at_rules(struct look *l)
{
    for (unsigned i = 0; i < l->part_count; i++) {
        const struct part *p = &l->parts[i];
        const struct field *pre_vote = option_of(p->algorithm, "pre_vote");
        const struct field *rules = option_of(p->algorithm, "rules");
        const struct yaml *at = yaml_find(p->section, "pre_vote", NULL);
        if (pre_vote == NULL || rules == NULL || at == NULL
            || yaml_find(p->section, "rules", NULL) != NULL
            || !option_is_on(l, p, pre_vote, "etcd"))
            continue;
        tell(l, at,
             "`pre_vote: etcd` is only one of etcd's rules; write `rules: etcd` to follow all of "
             "them, or `rules: paper` if this is meant");
    }
}
