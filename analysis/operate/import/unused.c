/* Not understood is not the same as absent. This check reads the files themselves, so it also finds
 * what every parser has missed. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/operate/import/chosen.h"
#include "analysis/operate/import/election.h"
#include "analysis/operate/import/unread.h"
#include "scenarios/language/text/ascii.h"

#define LINES_SHOWN 6u

static bool is_word_letter(char c)
{
    return is_in_identifier(c) || c == '-' || c == '.';
}

/* The length of the line without its comment. */
static size_t code_length(const char *line)
{
    size_t i = strspn(line, " \t");
    if (line[i] == '!' || line[i] == ';' || line[i] == '*' || starts_with(line + i, "/*"))
        return 0;
    for (; line[i] != '\0' && line[i] != '\n'; i++)
        if ((i == 0 || isspace((unsigned char) line[i - 1]))
            && (line[i] == '#' || starts_with(line + i, "//")))
            break;
    return i;
}

/* Whether the line gives the name another value than the one that counts, which can be NULL. */
static bool line_differs(const char *line, size_t length, const char *name, const char *value)
{
    const bool is_short = strlen(name) < 9; /* `ttl` is also the end of `token_ttl` */
    for (size_t i = 0; i < length; i++) {
        if (tolower((unsigned char) line[i]) != tolower((unsigned char) *name))
            continue;
        const char *rest = behind_name(line + i, name);
        if (rest == NULL || islower((unsigned char) *rest))
            continue;
        const bool is_inside_word
            = i > 0 && islower((unsigned char) line[i]) && is_letter(line[i - 1]);
        if (is_short && (is_word_letter(*rest) || is_inside_word))
            continue;
        rest += strspn(rest, " \t=:\"'\\");
        if (value == NULL || !starts_with(rest, value) || is_word_letter(rest[strlen(value)]))
            return true;
    }
    return false;
}

/* A name that belongs to the election. */
struct sought {
    const char *name;
    const char *value;           /* that counts; or NULL */
    const struct given *setting; /* NULL: the name is no setting */
};

/* ---- For a scenario that extends the files --------------------------------------------------- */

/* Whether the chosen election reads the item, or knows why it has no effect. */
static bool is_understood(const struct cluster *c, const struct item *item)
{
    const struct yaml_entry *setting = setting_for(&c->profile, item);
    if (setting == NULL)
        return false;
    const struct item *winner = c->given[setting - c->profile.settings->entries].item;
    if (winner == item)
        return true;
    const bool is_settled = winner != NULL && (winner->is_chosen || winner->file->text == NULL);
    if (item_is_unfilled(item))
        return is_settled;
    return !is_settled && item->flow.branch == 0;
}

/* The items of another election are left to the note about that election. */
static bool is_accounted_for(struct cluster *c, const struct item *item)
{
    const struct text place = {.input = &c->input, .file = item->file};
    bool is_own = false, is_foreign = false;
    for (const struct election *e = c->elections; e != NULL; e = e->next)
        FOR_EACH_PARTICIPANT (participant, e) {
            const struct process *p = &participant->process;
            const bool takes_part = e == c->election && participant->role != PARTICIPANT_OFF;
            for (uint32_t i = 0; i < p->count && input_spend(&place, 1); i++) {
                if (p->items[i]->variable == item
                    && (p->items[i]->is_chosen || is_understood(c, p->items[i])))
                    return true;
                is_own |= p->items[i] == item && takes_part;
                is_foreign |= p->items[i] == item && !takes_part;
            }
        }
    if (item->is_chosen || item->is_replaced)
        return true;
    return is_own ? is_understood(c, item) : is_foreign;
}

static void add_unread_item(struct cluster *c, const struct item *item, struct sought sought)
{
    const char *name = chosen_name_of(&c->arena, item);
    if (item->is_replaced && sought.setting != NULL)
        cluster_note_gap(c, item, arena_format(&c->arena, "a later base replaces this `%s`", name));
    const bool has_same_value = sought.value != NULL && strcmp(item->value, sought.value) == 0;
    const bool is_given = sought.setting == NULL || sought.setting->item != NULL;
    if ((has_same_value && is_given) || is_accounted_for(c, item))
        return;
    const bool can_read = !is_given && chosen_accepts(item->value);
    const char *meant = sought.setting != NULL ? sought.setting->setting->key->text : sought.name;
    const char *text
        = strcmp(name + strspn(name, "-"), meant) == 0
              ? arena_format(&c->arena, "this `%s` was not read", name)
              : arena_format(&c->arena, "`%s` was not read, but resembles `%s`", name, meant);
    unread_add(c, (struct unread){item, name, text, .setting = can_read ? sought.setting : NULL});
}

struct item_list {
    const struct item **all;
    uint32_t count;
};

/* In a script or a shell session, the line `key: 5,` of an object also passes for a property of
 * the whole file. Only the object's item counts. */
static bool is_read_as_object(struct cluster *c, const struct process *own, const struct item *item)
{
    const struct text text = {.input = &c->input, .file = item->file};
    if (item->kind != ITEM_SETTING || strcmp(item->path, item->name) != 0)
        return false;
    for (const struct process *p = own->next; p != NULL; p = p->next)
        for (uint32_t i = 0; i < p->count && input_spend(&text, 1); i++) {
            const struct item *other = p->items[i];
            const bool has_same_place = other->file == item->file && other->line == item->line;
            const bool is_nested = strcmp(other->path, other->name) != 0;
            if (has_same_place && is_nested && strcmp(other->name, item->name) == 0)
                return true;
        }
    return false;
}

static struct item_list items_at(struct cluster *c, const struct item *place)
{
    const struct text text = {.input = &c->input, .file = place->file};
    struct item_list list = {0};
    for (const struct process *p = c->input.first; p != NULL; p = p->next)
        for (uint32_t i = 0; i < p->count && input_spend(&text, 1); i++)
            if (p->items[i]->file == place->file && p->items[i]->line == place->line
                && !is_read_as_object(c, p, p->items[i]))
                ARRAY_APPEND(&c->arena, list.all, list.count, p->items[i]);
    return list;
}

/* A line can have several flags or keys, of which only some were read. So its items decide, if it
 * has any with the name. */
static void add_unread_line(struct cluster *c, struct item place, const char *line,
                            struct sought sought)
{
    const struct item_list items = items_at(c, &place);
    bool *is_used = &place.file->used[place.line], is_shared = false, has_item = false;
    for (uint32_t i = 1; i < items.count && sought.setting != NULL; i++)
        is_shared |= strcmp(items.all[i]->path, items.all[0]->path) != 0;
    for (uint32_t i = 0; i < items.count && (is_shared || !*is_used); i++) {
        const char *path = clean_name(items.all[i]->path);
        if (!line_differs(path, strlen(path), sought.name, NULL))
            continue;
        has_item = true;
        add_unread_item(c, items.all[i], sought);
    }
    if (has_item || *is_used || !line_differs(line, code_length(line), sought.name, sought.value))
        return;
    *is_used = true;
    unread_add(
        c, (struct unread){&place, arena_format(&c->arena, "%s/%s", place.file->shown, sought.name),
                           .text = arena_format(&c->arena, "this line names `%s`, but was not read",
                                                sought.name)});
}

static void add_unread_lines(struct cluster *c, const struct import_file *file,
                             struct sought sought)
{
    unsigned number = 1;
    for (const char *line = file->text; *line != '\0'; line = line_after(line), number++)
        if (file->own_kind == NULL && line_differs(line, code_length(line), sought.name, NULL))
            add_unread_line(c, (struct item){.file = file, .line = number}, line, sought);
}

/* ---- For `import` ---------------------------------------------------------------------------- */

static void note_lines(struct cluster *c, const struct import_file *file, const char *name,
                       const char *value)
{
    struct item first = {.file = file};
    char others[128] = "";
    unsigned count = 0, number = 1;
    for (const char *line = file->text; *line != '\0'; number++) {
        if (!file->used[number] && line_differs(line, code_length(line), name, value)) {
            const size_t used = strlen(others);
            file->used[number] = true;
            if (count++ == 0)
                first.line = number;
            else if (count <= LINES_SHOWN)
                (void) snprintf(others + used, sizeof others - used, "%s%u",
                                used == 0 ? "; nor that of line " : ", ", number);
        }
        line = line_after(line);
    }
    if (count > 0)
        diagnostics_add(c->input.notes, file->name, first.line, 0, NULL, 0, NULL,
                        "note: this line names `%s`, but the scenario does not use its value%s%s",
                        name, others, count > LINES_SHOWN ? " and others" : "");
}

static void look_for(struct cluster *c, const struct import_file *file, struct sought sought)
{
    if (c->request.rules != NULL)
        add_unread_lines(c, file, sought);
    else
        note_lines(c, file, sought.name, sought.value);
}

void cluster_note_unused(struct cluster *c)
{
    const struct yaml *words = profile_key(&c->profile, "mentions");
    const char *nodes = arena_format(&c->arena, "%u", c->nodes.count);
    for (unsigned f = 0; f < c->input.file_count; f++) {
        for (uint32_t i = 0; i < c->setting_count; i++) {
            const struct given *g = &c->given[i];
            const struct yaml *others = yaml_find(g->setting->value, "other_names", NULL);
            if (!profile_has(&c->profile, "common_words", g->setting->key->text))
                look_for(c, c->input.files[f],
                         (struct sought){g->setting->key->text, given_value(c, g), g});
            for (uint32_t k = 0; others != NULL && k < others->count; k++)
                look_for(c, c->input.files[f],
                         (struct sought){others->entries[k].value->text, given_value(c, g), g});
        }
        for (uint32_t i = 0; i < words->count; i++) {
            const char *word = words->entries[i].value->text;
            const bool counts = profile_has(&c->profile, "count", word);
            if (!counts || c->request.nodes == 0)
                look_for(c, c->input.files[f], (struct sought){word, counts ? nodes : NULL, NULL});
        }
    }
}
