#include "analysis/operate/import/edit.h"

#include <ctype.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "scenarios/language/text/ascii.h"

/* What the edited text must have more often than before. */
struct attempt {
    struct input *input;
    const struct import_file *file;
    const char *before; /* the paths of the settings begin with this */
    const struct new_setting *settings;
    unsigned count;
    bool adds;
};

/* ---- Lines ----------------------------------------------------------------------------------- */

static const char *start_of_line(const struct import_file *file, unsigned line)
{
    const char *at = file->text;
    for (; line > 1 && *at != '\0'; at++)
        line -= *at == '\n';
    return at;
}

static const char *line_of(const struct attempt *a, unsigned line)
{
    const char *start = line > 0 ? start_of_line(a->file, line) : "";
    return text_copy(a->input->arena, start, strcspn(start, "\r\n"));
}

static bool is_word_letter(char c)
{
    return is_in_identifier(c) || c == '.';
}

/* The first place from `at` on where the word is no part of a longer one; or NULL. */
static const char *find_word(const char *line, const char *at, const char *word)
{
    const size_t length = strlen(word);
    for (; length > 0 && (at = strstr(at, word)) != NULL; at++) {
        const bool goes_on = is_word_letter(at[length]) || at[length] == '-';
        const bool follows_hyphen = at > line + 1 && at[-1] == '-' && is_word_letter(at[-2]);
        const bool follows = at > line && (is_word_letter(at[-1]) || follows_hyphen);
        if (!goes_on && !follows)
            return at;
    }
    return NULL;
}

/* The same for a key, which is in no comment. */
static const char *find_key(const char *line, const char *key)
{
    const char *at = find_word(line, line, key), *comment = line + strcspn(line, "#");
    return at != NULL && at < comment && !starts_with(line + strspn(line, " \t"), "//") ? at : NULL;
}

static bool ends_with(const char *line, char letter)
{
    size_t length = strlen(line);
    while (length > 0 && isspace((unsigned char) line[length - 1]))
        length--;
    return length > 0 && line[length - 1] == letter;
}

/* ---- The trial ------------------------------------------------------------------------------- */

struct census {
    bool is_read;
    uint32_t processes;
    uint32_t wanted, rarest; /* items with the new settings: all, and those of the rarest one */
    uint64_t others;         /* a sum over the paths of the items that must stay */
};

static bool is_setting(const struct attempt *a, const struct new_setting *s,
                       const struct item *item)
{
    const size_t length = strlen(a->before);
    return strncmp(item->path, a->before, length) == 0 && strcmp(item->path + length, s->name) == 0
           && strcmp(item->value, s->value) == 0;
}

static uint64_t hash_of(const struct item *item)
{
    uint32_t hash = item->kind;
    for (const char *at = item->path; *at != '\0'; at++)
        hash = (uint32_t) (((uint64_t) hash * 131 + (unsigned char) *at) % UINT32_MAX);
    return hash;
}

static void count_items(const struct attempt *a, const struct input *input, struct census *c)
{
    for (const struct new_setting *s = a->settings; s < a->settings + a->count; s++) {
        uint32_t count = 0;
        for (const struct process *p = input->first; p != NULL; p = p->next)
            for (uint32_t i = 0; i < p->count; i++)
                count += is_setting(a, s, p->items[i]);
        c->wanted += count;
        if (count < c->rarest)
            c->rarest = count;
    }
    for (const struct process *p = input->first; p != NULL; p = p->next)
        for (uint32_t i = 0; i < p->count; i++) {
            bool is_new = false;
            for (unsigned k = 0; a->adds && k < a->count; k++)
                is_new |= is_setting(a, &a->settings[k], p->items[i]);
            c->others += is_new ? 0 : hash_of(p->items[i]);
        }
}

static struct census census_of(const struct attempt *a, const char *text)
{
    struct arena arena = {0};
    struct diagnostics wrong = {0}, notes = {0};
    struct input input = {.arena = &arena, .wrong = &wrong, .notes = &notes};
    struct census c = {input_read_text(&input, text, strlen(text)), .rarest = UINT32_MAX};
    c.processes = input.process_count;
    count_items(a, &input, &c);
    diagnostics_clear(&wrong);
    diagnostics_clear(&notes);
    arena_free(&arena);
    return c;
}

/* Keeps the edit if it gives the settings their values, and neither adds nor loses other items. */
static bool try_edit(const struct attempt *a, unsigned line, const char *old, const char *text,
                     struct edit *edit)
{
    const char *whole = a->file->text, *at = start_of_line(a->file, line);
    if (old != NULL)
        at = strstr(at, old);
    if (at == NULL)
        return false;
    const char *edited = arena_format(a->input->arena, "%.*s%s%s%s", (int) (at - whole), whole,
                                      text, old == NULL ? "\n" : "", at + strlen(or_empty(old)));
    const struct census before = census_of(a, whole), after = census_of(a, edited);
    *edit = (struct edit){a->file, line, old, text};
    const bool keeps_the_rest
        = after.is_read && after.processes == before.processes && after.others == before.others;
    return keeps_the_rest && after.rarest > 0 && after.wanted >= before.wanted + a->count;
}

/* ---- Replacing ------------------------------------------------------------------------------- */

/* Where the text to replace begins: at the name, or else at the word before the value. */
static const char *begin_of_old(const char *line, const char *name, size_t length,
                                const char *value)
{
    static const char signs[] = " \t=:,\"'\\";
    const char *begin = value;
    if (name != NULL && name + length + strspn(name + length, signs) == value)
        begin = name;
    while (begin > line && begin != name && strchr(signs, begin[-1]) != NULL)
        begin--;
    while (begin > line && (is_word_letter(begin[-1]) || begin[-1] == '-'))
        begin--;
    return begin - (begin > line && strchr("\"'", begin[-1]) != NULL);
}

bool edit_replace(struct input *input, const struct item *item, const char *value,
                  struct edit *edit)
{
    const struct new_setting wanted = {item->path, value};
    const struct attempt a = {input, item->file, "", &wanted, 1, false};
    if (item_doubt(item) != NULL || item->variable != NULL || value_goes_on(item->value))
        return false;
    /* In a list, the value can stand below its name. */
    for (unsigned number = item->line; number <= item->line + 1; number++) {
        const char *line = line_of(&a, number), *name = find_word(line, line, item->name);
        const char *at = find_word(line, name != NULL ? name : line, item->value);
        if (at == NULL)
            continue;
        const char *begin = begin_of_old(line, name, strlen(item->name), at);
        const char *end = at + strlen(item->value);
        const bool closes = *end != '\0' && strchr("\"'", *end) != NULL
                            && memchr(begin, *end, (size_t) (at - begin)) != NULL;
        if (try_edit(&a, number, text_copy(input->arena, begin, (size_t) (end + closes - begin)),
                     arena_format(input->arena, "%.*s%s%.*s", (int) (at - begin), begin, value,
                                  closes, end),
                     edit))
            return true;
    }
    return false;
}

/* ---- Adding keys ----------------------------------------------------------------------------- */

/* How a file writes its keys. The key beside which the new ones go shows it. */
struct syntax {
    const char *quote, *sign;
    const char *indent; /* NULL: all goes into one line, with commas */
};

static void write_keys(FILE *out, const struct attempt *a, struct syntax s, const char *sections)
{
    const bool is_yaml = *s.sign == ':' && s.indent != NULL;
    const char *indent = or_empty(s.indent);
    int depth = 0;
    for (const char *at = sections; *at != '\0'; depth++) {
        const int length = (int) strcspn(at, ".");
        if (s.indent == NULL)
            fprintf(out, "%s%.*s%s%s {", s.quote, length, at, s.quote, *s.sign == ':' ? ":" : "");
        else
            fprintf(out, "%s%*s%.*s%s\n", indent, 2 * depth, "", length, at, is_yaml ? ":" : " {");
        at += length + (at[length] != '\0');
    }
    for (const struct new_setting *n = a->settings; n < a->settings + a->count; n++) {
        const bool is_plain = path_matches("#", n->value) || is_one_of(n->value, "true false");
        const char *quote = !is_plain && (*s.quote != '\0' || s.sign[1] == '=') ? "\"" : "";
        if (n > a->settings)
            fputs(s.indent == NULL ? ", " : "\n", out);
        fprintf(out, "%s%*s%s%s%s%s%s%s%s", indent, s.indent != NULL ? 2 * depth : 0, "", s.quote,
                n->name, s.quote, s.sign, quote, n->value, quote);
    }
    while (!is_yaml && depth-- > 0)
        if (s.indent == NULL)
            fputc('}', out);
        else
            fprintf(out, "\n%s%*s}", indent, 2 * depth, "");
}

static struct syntax syntax_of(const char *line, const char *key, size_t length)
{
    const char *quote = key > line && key[-1] == '"' && key[length] == '"' ? "\"" : "";
    const char *behind = key + length + strlen(quote), *sign = behind + strspn(behind, " \t");
    if (*sign == ':')
        return (struct syntax){quote, ": ", NULL};
    if (*sign == '=' && sign == behind)
        return (struct syntax){quote, "=", NULL};
    return (struct syntax){quote, *sign != '\0' && strchr("={\"", *sign) != NULL ? " = " : " ",
                           NULL};
}

/* The new keys, inside the `sections` that are missing, go before `key`. That is the item's name,
 * or a section above the item. */
static bool add_keys(const struct attempt *a, const struct item *item, const char *key,
                     const char *sections, struct edit *edit)
{
    struct arena *arena = a->input->arena;
    const char *line = "", *at = NULL;
    unsigned number = item->line + 1;
    while (at == NULL && number > 1 && item->line + 1 - number < IMPORT_PATH_MAX)
        at = find_key(line = line_of(a, --number), key);
    if (at == NULL)
        return false;
    struct syntax s = syntax_of(line, at, strlen(key));
    const char *begin = at - strlen(s.quote),
               *indent = text_copy(arena, line, (size_t) (begin - line));
    const bool is_first = indent[strspn(indent, " \t")] == '\0';
    struct builder b;
    if (is_first && *s.quote == '\0') {
        write_keys(builder_open(&b, arena), a, (struct syntax){"", s.sign, indent}, sections);
        if (try_edit(a, number, NULL, builder_close(&b), edit))
            return true;
    }
    if (*s.sign != ':' && s.sign[1] != '=')
        return false;
    write_keys(builder_open(&b, arena), a, s, sections);
    const char *keys = builder_close(&b);
    if (is_first)
        return try_edit(a, number, NULL, arena_format(arena, "%s%s,", indent, keys), edit);
    const char *old = arena_format(arena, "%s%s%s", s.quote, key, s.quote);
    return try_edit(a, number, old, arena_format(arena, "%s, %s", keys, old), edit);
}

/* The length of the whole sections with which both paths begin, with the dot behind them. */
static size_t common_sections(const char *path, const char *before)
{
    size_t common = 0;
    for (size_t i = 0; path[i] != '\0' && path[i] == before[i]; i++)
        if (path[i] == '.')
            common = i + 1;
    return common;
}

static bool mentions_key(const struct attempt *a, const char *key)
{
    for (const char *at = a->file->text; *at != '\0'; at += strspn(at, "\n")) {
        const char *line = text_copy(a->input->arena, at, strcspn(at, "\n"));
        const char *found = find_key(line, key);
        const char *behind = found != NULL ? found + strlen(key) : "";
        behind += strspn(behind, "\" \t");
        if (*behind != '\0' && strchr(":={", *behind) != NULL)
            return true;
        at += strcspn(at, "\n");
    }
    return false;
}

bool edit_add_below(struct input *input, const struct process *process,
                    const struct import_file *file, const char *section,
                    const struct new_setting *settings, unsigned count, struct edit *edit)
{
    const char *before = arena_format(input->arena, "%s%s", section, *section != '\0' ? "." : "");
    const struct attempt a = {input, file, before, settings, count, true};
    const struct item *nearest = NULL;
    size_t common = 0;
    for (uint32_t i = 0; i < process->count; i++) {
        const struct item *item = process->items[i];
        const bool is_plain_line
            = item->file == file && item->kind <= ITEM_QUOTED && item->flow.branch == 0;
        if (is_plain_line && (nearest == NULL || common_sections(item->path, before) > common)) {
            nearest = item;
            common = common_sections(item->path, before);
        }
    }
    if (nearest == NULL)
        return false;
    const char *key = nearest->path + common, *missing = before + common;
    /* An empty section has no items, and a second one of its name breaks the file. */
    if (*missing != '\0'
        && mentions_key(&a, text_copy(input->arena, missing, strcspn(missing, "."))))
        return false;
    return add_keys(&a, nearest, text_copy(input->arena, key, strcspn(key, ".")), missing, edit);
}

/* ---- Adding flags and variables -------------------------------------------------------------- */

/* Each setting stands between `before` and `after`, and `between` separates them. */
struct word_form {
    const char *before, *sign, *after, *between;
};

static const char *words_of(const struct attempt *a, struct word_form f)
{
    struct builder b;
    FILE *out = builder_open(&b, a->input->arena);
    for (const struct new_setting *n = a->settings; n < a->settings + a->count; n++)
        fprintf(out, "%s%s%s%s%s%s", n > a->settings ? f.between : "", f.before, n->name, f.sign,
                n->value, f.after);
    return builder_close(&b);
}

/* Whether the text before a flag or a variable can also begin the line of another one. */
static bool can_repeat(struct arena *arena, const char *lead)
{
    char *bare = arena_take(arena, strlen(lead) + 1), *to = bare;
    for (; *lead != '\0'; lead++)
        if (strchr(" \t\"'-", *lead) == NULL)
            *to++ = *lead;
    return *bare == '\0' || is_one_of(bare, "Environment= export e env ENV name:");
}

static bool add_words(const struct attempt *a, const struct item *item, struct edit *edit)
{
    static const char *const joints[] = {" ", ", ", " -e "};
    struct arena *arena = a->input->arena;
    const char *line = line_of(a, item->line), *name = find_key(line, item->name);
    if (name == NULL)
        return false;
    const char *begin = name, *lead = text_copy(arena, line, (size_t) (name - line));
    while (item->kind == ITEM_FLAG && begin > line && begin[-1] == '-')
        begin--;
    const bool is_quoted = begin > line && strchr("\"'", begin[-1]) != NULL;
    const bool is_key = name[strlen(item->name)] == ':', is_entry = strstr(lead, "name:") != NULL;
    const char *quote = text_copy(arena, begin - is_quoted, is_quoted);
    struct word_form f = {lead, is_key ? ": \"" : "=", is_key ? "\"" : quote, "\n"};
    if (is_entry) {
        f.sign = arena_format(arena, "%s\n%*svalue: \"", quote, (int) strcspn(lead, "n"), "");
        f.after = "\"";
    }
    const char *tail = ends_with(line_of(a, item->line - 1), '\\') ? " \\"
                       : ends_with(line, ',')                      ? ","
                                                                   : "";
    struct word_form own_line = f;
    own_line.after = arena_format(arena, "%s%s", f.after, tail);
    if (can_repeat(arena, lead) && try_edit(a, item->line, NULL, words_of(a, own_line), edit))
        return true;
    f.before = text_copy(arena, begin - is_quoted, (size_t) (name - begin) + is_quoted);
    const char *old = arena_format(arena, "%s%s", f.before, item->name);
    for (size_t i = 0; !is_entry && i < sizeof joints / sizeof *joints; i++) {
        f.between = joints[i];
        if (try_edit(a, item->line, old,
                     arena_format(arena, "%s%s%s", words_of(a, f), f.between, old), edit))
            return true;
    }
    return false;
}

bool edit_add_beside(struct input *input, const struct item *item,
                     const struct new_setting *settings, unsigned count, struct edit *edit)
{
    const size_t before = strlen(item->path) - strlen(item->name);
    const struct attempt a
        = {input, item->file, text_copy(input->arena, item->path, before), settings, count, true};
    if (item->flow.branch != 0)
        return false;
    return item->kind <= ITEM_QUOTED ? add_keys(&a, item, item->name, "", edit)
                                     : add_words(&a, item, edit);
}
