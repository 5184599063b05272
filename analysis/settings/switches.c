#include "analysis/settings/switches.h"

#include <stdio.h>
#include <string.h>

#include "algorithms/techniques.h"
#include "analysis/runner/summary/own_words.h"
#include "scenarios/language/language.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/describe.h"
#include "scenarios/language/systems/system.h"

/* An option that the algorithm does not list as a technique, but that prevents elections. */
static const struct technique further[] = {
    {.name = "check_quorum", .options = {{"check_quorum", NULL, false, 0}}},
    {.name = NULL},
};

static bool has_word(const struct field *field, const char *word)
{
    for (const char *const *w = field->choices; w != NULL && *w != NULL; w++)
        if (strcmp(*w, word) == 0)
            return true;
    return false;
}

/* Adds the technique if it is off, and if one value of one option turns it on. */
static unsigned add(const struct technique *t, const struct scenario *s,
                    struct technique_switch *entry)
{
    char now[SWITCH_TEXT_MAX];
    struct technique_answer answer = technique_of(t, s->algorithm);
    const struct field *option = answer.state == TECHNIQUE_BY_OPTION && t->everywhere == NULL
                                     ? catalog_option(s->algorithm, answer.key, strlen(answer.key))
                                     : NULL;
    if (option == NULL || (option->type != FIELD_BOOL && option->type != FIELD_CHOICE))
        return 0;
    const char *word = answer.word != NULL ? answer.word : "true";
    if (option->type == FIELD_CHOICE && !has_word(option, word))
        return 0;
    field_write(now, sizeof now, option, s->config, s);
    bool is_off = answer.word != NULL ? strcmp(now, answer.word) != 0 : strcmp(now, "false") == 0;
    if (!is_off)
        return 0;
    (void) snprintf(entry->name, sizeof entry->name, "%s", t->name);
    for (char *c = entry->name; *c != '\0'; c++)
        if (*c == '_')
            *c = '-';
    entry->option = option->name;
    write_option_key(entry->key, sizeof entry->key, s, option->name);
    (void) snprintf(entry->value, sizeof entry->value, "%s", word);
    const bool has_setting = *s->system == '\0' || own_words_setting(s, option->name) != NULL;
    entry->upgrade = has_setting ? NULL : own_words_upgrade(s, option->name, word);
    return 1;
}

unsigned switches_list(const struct scenario *scenario, struct technique_switch list[SWITCHES_MAX])
{
    unsigned count = 0;
    for (const struct technique *t = techniques; t->name != NULL && count < SWITCHES_MAX; t++)
        count += add(t, scenario, &list[count]);
    for (const struct technique *t = further; t->name != NULL && count < SWITCHES_MAX; t++)
        count += add(t, scenario, &list[count]);
    return count;
}

struct scenario *switch_apply(const struct technique_switch *entry, const struct scenario *scenario)
{
    struct diagnostics ignored = {0};
    char key[SWITCH_TEXT_MAX]; /* the scenario can be another one than that of the list */
    write_option_key(key, sizeof key, scenario, entry->option);
    const struct override change = {key, entry->value};
    struct scenario *changed = scenario_changed(scenario, &change, 1, &ignored);
    diagnostics_clear(&ignored);
    return changed;
}
