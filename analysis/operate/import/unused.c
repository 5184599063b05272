/* Not understood is not the same as absent. This check reads the files themselves, so it also finds
 * what every parser has missed. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "analysis/operate/import/election.h"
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

static void look_for(struct cluster *c, const struct import_file *file, const char *name,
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

void cluster_note_unused(struct cluster *c)
{
    const struct yaml *words = profile_key(&c->profile, "mentions");
    const char *nodes = arena_format(&c->arena, "%u", c->nodes.count);
    for (unsigned f = 0; f < c->input.file_count; f++) {
        for (uint32_t i = 0; i < c->setting_count; i++) {
            const struct given *g = &c->given[i];
            const struct yaml *others = yaml_find(g->setting->value, "other_names", NULL);
            if (!profile_has(&c->profile, "common_words", g->setting->key->text))
                look_for(c, c->input.files[f], g->setting->key->text, given_value(c, g));
            for (uint32_t k = 0; others != NULL && k < others->count; k++)
                look_for(c, c->input.files[f], others->entries[k].value->text, given_value(c, g));
        }
        for (uint32_t i = 0; i < words->count; i++) {
            const char *word = words->entries[i].value->text;
            const bool counts = profile_has(&c->profile, "count", word);
            if (!counts || c->request.nodes == 0)
                look_for(c, c->input.files[f], word, counts ? nodes : NULL);
        }
    }
}
