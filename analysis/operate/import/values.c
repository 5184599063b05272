/* Reads the values of settings as the system itself does. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/operate/import/chosen.h"
#include "analysis/operate/import/election.h"

static bool is_number(const struct cluster *c, const struct yaml_entry *setting)
{
    const char *standard = setting_default(&c->profile, setting);
    return yaml_find(setting->value, "unit", NULL) != NULL || isdigit((unsigned char) *standard);
}

/* The text with which a value continues after its digits: "s" in `5s`. */
static const char *behind_digits(const char *value)
{
    value += *value == '-';
    return value + strspn(value, "0123456789");
}

static const char *suggestion_for(const struct item *item, const char *usual)
{
    return item->file->text != NULL && value_goes_on(item->value) ? VALUE_GOES_ON_SUGGESTION
                                                                  : usual;
}

/* `numbers: leading`: C's atoi() ignores what follows the digits. */
static bool read_leading(struct cluster *c, struct given *g)
{
    const char *name = g->setting->key->text, *rest = behind_digits(g->item->value);
    if (*rest == '\0')
        return true;
    g->value = arena_text(&c->arena, g->item->value, (size_t) (rest - g->item->value));
    if (*g->value == '\0' || strcmp(g->value, "-") == 0)
        return cluster_refuse(c, g->item, "write a whole number without a unit",
                              "%s does not start: the value of `%s` is not a number",
                              c->profile.system.name, name);
    if (strchr(rest, ' ') != NULL)
        cluster_note(c, g->item,
                     "more words follow the value of `%s`. The scenario uses %s, but %s may refuse "
                     "this line",
                     name, g->value, c->profile.system.name);
    else
        cluster_note(c, g->item, "%s reads `%s` as %s%s%s: it ignores what follows the digits",
                     c->profile.system.name, value_shown(g->item->value).text, g->value,
                     *setting_unit(g->setting) ? " " : "", setting_unit(g->setting));
    return true;
}

/* `numbers: else default`: a bad value is reported in the log, and the default counts. */
static bool read_or_default(struct cluster *c, struct given *g)
{
    const char *value = g->item->value, *name = g->setting->key->text;
    /* A weight can have a sign, but a time cannot. */
    const char *number = value + (*value == '-' && *setting_unit(g->setting) == '\0');
    const size_t digits = strspn(number, "0123456789.");
    if (digits > 0 && number[digits] == '\0')
        return true;
    g->value = setting_default(&c->profile, g->setting);
    cluster_note(c, g->item, "%s does not understand `%s: %s`, and uses its default, %s%s%s",
                 c->profile.system.name, name, value_shown(value).text, g->value,
                 *setting_unit(g->setting) ? " " : "", setting_unit(g->setting));
    return true;
}

/* `numbers: whole`: anything else is an error. */
static bool read_whole(struct cluster *c, const struct given *g)
{
    const bool top = strchr(g->item->path, '.') == NULL;
    const bool quoted = g->item->kind == ITEM_QUOTED && top;
    if (*g->item->value != '\0' && *behind_digits(g->item->value) == '\0' && !quoted)
        return true;
    return cluster_refuse(c, g->item,
                          suggestion_for(g->item, quoted ? "remove the quotes"
                                                         : "write a whole number without a unit"),
                          "%s does not start: `%s` needs a whole number%s%s, not `%s%s%s`",
                          c->profile.system.name, g->setting->key->text,
                          *setting_unit(g->setting) ? " of " : "", setting_unit(g->setting),
                          quoted ? "\"" : "", value_shown(g->item->value).text, quoted ? "\"" : "");
}

/* `numbers: with unit`: durations of Go, such as 15s or 1m30s. */
static bool read_with_unit(struct cluster *c, const struct given *g)
{
    const char *value = g->item->value;
    const bool has_unit = *behind_digits(value) != '\0' && isdigit((unsigned char) *value);
    if (*setting_unit(g->setting) == '\0' || strcmp(value, "0") == 0
        || profile_lists(&c->profile, "without_unit", g->item) || has_unit)
        return true;
    const char *suggestion = "write a duration with its unit, for example `15s`";
    if (c->request.rules != NULL)
        suggestion
            = arena_format(&c->arena,
                           "%s. If your program takes seconds here, add `configuration: "
                           "{read: {%s: {from: %s, unit: s}}}`",
                           suggestion, g->setting->key->text, chosen_name_of(&c->arena, g->item));
    return cluster_refuse(c, g->item, suggestion_for(g->item, suggestion),
                          "%s does not start: `%s` needs a unit, not `%s`", c->profile.system.name,
                          g->setting->key->text, value_shown(value).text);
}

/* Only --set can use the units of a scenario. The system itself would not understand them. */
static bool read_plain_size(struct cluster *c, const struct given *g)
{
    uint64_t bytes;
    const char *why;
    if (g->item->file->text == NULL || read_count(g->value, strlen(g->value), &bytes, &why))
        return true;
    return cluster_refuse(c, g->item, "write a whole number without a unit",
                          "%s needs a whole number of bytes for `%s`, not `%.40s`",
                          c->profile.system.name, g->setting->key->text, g->value);
}

/* `rounds: {advert_int: {version: 3}}`: the system rounds this number, unless the other setting has
 * the other value. */
void given_round(struct cluster *c, const struct given *all, struct given *g)
{
    const struct yaml *rules = yaml_find(c->profile.import, "rounds", NULL);
    const struct yaml *unless = yaml_find(rules, g->setting->key->text, NULL);
    if (unless == NULL || unless->kind != YAML_MAP || strchr(g->value, '.') == NULL)
        return;
    for (uint32_t i = 0; i < c->setting_count; i++) {
        const struct given *other = &all[i];
        if (other->value != NULL
            && strcmp(other->setting->key->text, unless->entries[0].key->text) == 0
            && strcmp(other->value, unless->entries[0].value->text) == 0)
            return;
    }
    const double whole = strtod(g->value, NULL) + 0.5;
    g->value = arena_format(&c->arena, "%u", whole < 1 || whole > 1e6 ? 1 : (unsigned) whole);
    cluster_note(c, g->item, "%s rounds `%s: %s` to %s", c->profile.system.name,
                 g->setting->key->text, value_shown(g->item->value).text, g->value);
}

bool item_is_unfilled(const struct item *item)
{
    return *item->value == '\0' ? item->kind != ITEM_VARIABLE : is_placeholder(item->value);
}

/* Where the item is, for a message that begins with the place of `first`. */
static const char *place_beside(struct cluster *c, const struct item *item,
                                const struct item *first)
{
    if (item->file->text == NULL)
        return item->file->name;
    if (item->file == first->file)
        return arena_format(&c->arena, "line %u", item->line);
    return arena_format(&c->arena, "%s:%u", input_short_name(&c->input, item->file), item->line);
}

/* The shortest name that ends with the setting's, and has a value; or else "NAME". */
static const char *likely_source(struct cluster *c, const char *setting)
{
    const struct item *best = NULL;
    for (const struct process *p = c->input.first; p != NULL; p = p->next)
        for (uint32_t i = 0; i < p->count; i++) {
            const struct item *item = p->items[i];
            const bool is_shorter = best == NULL || strlen(item->path) < strlen(best->path);
            if (!is_shorter || !chosen_accepts(item->value))
                continue;
            for (const char *at = clean_name(item->path); *at != '\0'; at++) {
                const char *rest = behind_name(at, setting);
                best = rest != NULL && *rest == '\0' ? item : best;
            }
        }
    return best != NULL ? chosen_name_of(&c->arena, best) : "NAME";
}

bool given_refuse_unfilled(struct cluster *c, const struct given *all)
{
    const struct given *first = NULL;
    const char *names = "", *options = "", *reads = "";
    unsigned count = 0, empty = 0;
    for (const struct given *g = all; g < all + c->setting_count; g++) {
        if (g->item == NULL)
            continue;
        const char *name = g->setting->key->text;
        first = first != NULL ? first : g;
        names = arena_format(&c->arena, "%s%s`%s` (%s)", names, count > 0 ? ", " : "", name,
                             place_beside(c, g->item, first->item));
        options
            = arena_format(&c->arena, "%s%s--set %s=VALUE", options, count > 0 ? " " : "", name);
        reads = arena_format(&c->arena, "%s%s%s: %s", reads, count > 0 ? ", " : "", name,
                             likely_source(c, name));
        empty += *g->item->value == '\0';
        count++;
    }
    if (first == NULL)
        return true;
    const char *suggestion
        = arena_format(&c->arena,
                       "fill in the template first, or add `%s`; if another file "
                       "defines %s value, import it, too",
                       options, count > 1 ? "a" : "the");
    if (c->request.rules != NULL)
        suggestion = arena_format(
            &c->arena,
            "extend the rendered file, or write a fixed value into the scenario's section `%s`. If "
            "a file of `extends` has the value, check and add `configuration: {read: {%s}}`",
            c->profile.system.name, reads);
    const char *found = empty == 0       ? "a placeholder"
                        : empty == count ? "nothing"
                                         : "a placeholder or nothing";
    if (count == 1)
        return cluster_refuse(c, first->item, suggestion, "`%s` has %s instead of a value",
                              first->setting->key->text, found);
    return cluster_refuse(c, first->item, suggestion, "%u settings have %s instead of a value: %s",
                          count, found, names);
}

bool given_read(struct cluster *c, struct given *g)
{
    const char *numbers = profile_text(&c->profile, "numbers");
    g->value = g->item->value;
    g->why = item_doubt(g->item);
    if ((strcmp(g->value, "null") == 0 && g->item->kind != ITEM_QUOTED)
        || (*g->value == '\0' && g->item->kind == ITEM_VARIABLE)) {
        cluster_note(c, g->item, "`%s` has no value, so its default applies",
                     g->setting->key->text);
        *g = (struct given){.setting = g->setting};
        return true;
    }
    if (!is_number(c, g->setting)) {
        g->value = value_spelt_like(setting_default(&c->profile, g->setting), g->value);
        return true;
    }
    if (strcmp(g->value, "0") == 0 && strcmp(profile_text(&c->profile, "zero"), "default") == 0) {
        cluster_note(c, g->item, "0 means the default of `%s`", g->setting->key->text);
        *g = (struct given){.setting = g->setting};
        return true;
    }
    if (setting_is_size(g->setting->value))
        return read_plain_size(c, g);
    if (strcmp(numbers, "leading") == 0)
        return read_leading(c, g);
    if (strcmp(numbers, "else default") == 0)
        return read_or_default(c, g);
    if (strcmp(numbers, "whole") == 0)
        return read_whole(c, g);
    return strcmp(numbers, "with unit") != 0 || read_with_unit(c, g);
}
