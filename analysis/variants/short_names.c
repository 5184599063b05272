#include "analysis/variants/short_names.h"

#include <ctype.h>
#include <string.h>

#include "analysis/base/distinct.h"
#include "analysis/variants/captions.h"
#include "sim/assert.h"

/* The length of a part's key with its equals sign; 0 if the part is no setting. */
static size_t key_length(const char *part)
{
    const size_t length = strspn(part, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                       "0123456789_.-");
    return length > 0 && part[length] == '=' ? length + 1 : 0;
}

/* A comma inside of brackets ends no part. A user's name need not close its brackets. */
static size_t part_length(const char *name)
{
    size_t length = 0;
    int depth = 0;
    for (; name[length] != '\0' && (depth > 0 || name[length] != ','); length++)
        depth += (strchr("([{", name[length]) != NULL) - (strchr(")]}", name[length]) != NULL);
    return depth > 0 ? strcspn(name, ",") : length;
}

static const char *next_part(const char *name)
{
    name += part_length(name);
    return name + strspn(name, ", ");
}

static const char *joined(struct arena *arena, const char *text, const char *part, size_t length)
{
    return arena_format(arena, "%s%s%.*s", text, *text == '\0' ? "" : ", ", (int) length, part);
}

static bool has_part(const char *name, const char *part, size_t length)
{
    while (*name != '\0' && (part_length(name) != length || strncmp(name, part, length) != 0))
        name = next_part(name);
    return *name != '\0';
}

const char *names_take_common(struct arena *arena, const char **names, size_t count)
{
    const char *common = "";
    for (const char *part = names[0]; *part != '\0'; part = next_part(part)) {
        size_t i = 1;
        while (i < count && has_part(names[i], part, part_length(part)))
            i++;
        if (i == count)
            common = joined(arena, common, part, part_length(part));
    }
    for (size_t i = 0; *common != '\0' && i < count; i++) {
        const char *own = "";
        for (const char *part = names[i]; *part != '\0'; part = next_part(part))
            if (!has_part(common, part, part_length(part)))
                own = joined(arena, own, part, part_length(part));
        names[i] = *own == '\0' ? names[i] : own;
    }
    return common;
}

/* ---- Keys ------------------------------------------------------------------------------------ */

bool names_are_settings(const char *name)
{
    while (*name != '\0' && key_length(name) > 0)
        name = next_part(name);
    return *name == '\0';
}

const char *name_next_key(struct arena *arena, const char **name)
{
    while (**name != '\0') {
        const char *part = *name;
        *name = next_part(part);
        if (key_length(part) > 0)
            return arena_format(arena, "%.*s", (int) key_length(part) - 1, part);
    }
    return NULL;
}

const char *name_in_words(struct arena *arena, const char *name, const char *known)
{
    const size_t section = strlen(known);
    const char *text = "";
    for (const char *part = name; *part != '\0'; part = next_part(part)) {
        const size_t length = part_length(part), key = key_length(part);
        const char *words = joined(arena, "", part + key, length - key);
        const bool is_known
            = section < key && strncmp(part, known, section) == 0 && part[section] == '.';
        const size_t skipped = is_known ? section + 1 : 0;
        if (key > 0 && *words != '\0' && words[strspn(words, "0123456789")] == '\0')
            words = arena_format(arena, "%s%s", words,
                                 caption_plain_unit(arena, joined(arena, "", part, key - 1)));
        /* A single letter is a symbol, as in a variant that its user has called "f=1". */
        if (key > 2)
            words = caption_in_words(arena, joined(arena, "", part + skipped, key - 1 - skipped),
                                     words);
        else
            words = caption_name(arena, joined(arena, "", part, length));
        text = joined(arena, text, words, strlen(words));
    }
    return text;
}

static const char *find_setting(const char *name, const char *key)
{
    const size_t length = strlen(key);
    for (; *name != '\0'; name = next_part(name))
        if (strncmp(name, key, length) == 0 && name[length] == '=')
            return name;
    return NULL;
}

bool names_take_setting(struct arena *arena, const char **names, size_t count, const char *key,
                        const char **values)
{
    const size_t skipped = strlen(key) + 1;
    for (size_t i = 0; i < count; i++)
        if (find_setting(names[i], key) == NULL)
            return false;
    for (size_t i = 0; i < count; i++) {
        const char *setting = find_setting(names[i], key), *rest = "";
        sim_assert(setting != NULL);
        values[i] = joined(arena, "", setting + skipped, part_length(setting) - skipped);
        for (const char *part = names[i]; *part != '\0'; part = next_part(part))
            if (part != setting)
                rest = joined(arena, rest, part, part_length(part));
        names[i] = rest;
    }
    return true;
}

/* What all keys begin with, up to a dot or the equals sign. "" if a name has no key. */
static const char *common_beginning(struct arena *arena, const char *const *names, size_t count)
{
    const char *first = NULL;
    size_t length = 0;
    for (size_t i = 0; i < count; i++) {
        bool has_key = false;
        for (const char *part = names[i]; *part != '\0'; part = next_part(part)) {
            if (key_length(part) == 0)
                continue;
            has_key = true;
            length = first == NULL ? key_length(part) : length;
            first = first == NULL ? part : first;
            while (
                length > 0
                && (strncmp(first, part, length) != 0 || strchr(".=", first[length - 1]) == NULL))
                length--;
        }
        if (!has_key)
            return "";
    }
    return arena_format(arena, "%.*s", (int) length, first);
}

static const char *without(struct arena *arena, const char *name, const char *beginning)
{
    const char *text = "";
    for (const char *part = name; *part != '\0'; part = next_part(part)) {
        const size_t skipped = key_length(part) > 0 ? strlen(beginning) : 0;
        text = joined(arena, text, part + skipped, part_length(part) - skipped);
    }
    return text;
}

static bool are_different(const char *const *names, size_t count)
{
    struct distinct seen = {0};
    bool all_named = true;
    for (size_t i = 0; i < count; i++) {
        (void) distinct_entry(&seen, names[i], strlen(names[i]));
        all_named = all_named && *names[i] != '\0';
    }
    const bool different = all_named && seen.count == count;
    distinct_free(&seen);
    return different;
}

const char *names_shorten(struct arena *arena, const char **names, size_t count)
{
    if (count < 2)
        return "";
    const char **brief = (const char **) arena_array(arena, count, sizeof *brief);
    for (size_t i = 0; i < count; i++)
        brief[i] = caption_variant(arena, names[i]);
    const char *heading = names_take_common(arena, brief, count);
    const char *beginning = common_beginning(arena, brief, count);
    if (*beginning != '\0') {
        heading = joined(arena, heading, beginning, strlen(beginning) - 1);
        for (size_t i = 0; i < count; i++)
            brief[i] = without(arena, brief[i], beginning);
    }
    if (!are_different(brief, count))
        return "";
    memcpy((void *) names, (const void *) brief, count * sizeof *names);
    return heading;
}

static const char *keys_of(struct arena *arena, const char *name)
{
    const char *keys = "";
    for (const char *part = name; *part != '\0'; part = next_part(part)) {
        const size_t length = key_length(part);
        const size_t number = strcspn(part, " ") + 1; /* "5 nodes" has its key at the end */
        if (length > 0)
            keys = joined(arena, keys, part, length - 1);
        else if (isdigit((unsigned char) *part) && number < part_length(part))
            keys = joined(arena, keys, part + number, part_length(part) - number);
        else
            keys = joined(arena, keys, "variant", strlen("variant"));
    }
    return keys;
}

const char *names_take_keys(struct arena *arena, const char **names, size_t count)
{
    const char *keys = keys_of(arena, names[0]);
    for (size_t i = 1; i < count; i++)
        if (strcmp(keys_of(arena, names[i]), keys) != 0)
            return NULL;
    for (size_t i = 0; i < count; i++) {
        const char *values = "";
        for (const char *part = names[i]; *part != '\0'; part = next_part(part))
            values = joined(arena, values, part + key_length(part),
                            part_length(part) - key_length(part));
        names[i] = values;
    }
    return keys;
}

bool name_stands_alone(const char *name)
{
    static const char *const empty[] = {"true", "false", "auto", "none", "on", "off", "[]"};
    for (const char *part = name; *part != '\0'; part = next_part(part)) {
        if (strspn(part, "0123456789.-") >= part_length(part))
            return false;
        for (size_t i = 0; i < sizeof empty / sizeof *empty; i++)
            if (part_length(part) == strlen(empty[i]) && has_part(empty[i], part, strlen(empty[i])))
                return false;
    }
    return *name != '\0';
}
