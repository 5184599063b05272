/* Reads HCL, the language of Consul, Nomad and Vault, and objects as MongoDB's shells print them:
 * with bare keys, `Long("0")` and comments. */
#include <ctype.h>
#include <string.h>

#include "analysis/operate/import/items.h"

struct braces {
    const struct text *text;
    struct arena *arena;
    const char *at, *end;
    unsigned line, depth;
    unsigned typical, foreign; /* statements at the top that only HCL has, and that it has not */
    bool is_script;            /* so `name="value"` is an assignment of a shell */
};

static bool read_value(struct braces *b, const char *path);

static bool starts(const struct braces *b, const char *word)
{
    const size_t length = strlen(word);
    return (size_t) (b->end - b->at) >= length && memcmp(b->at, word, length) == 0;
}

static void step(struct braces *b)
{
    b->line += *b->at == '\n';
    b->at++;
}

/* Skips comments and the letters in `blanks`. */
static void skip(struct braces *b, const char *blanks)
{
    while (b->at < b->end) {
        if (*b->at == '#' || starts(b, "//")) {
            while (b->at < b->end && *b->at != '\n')
                b->at++;
        } else if (starts(b, "/*")) {
            while (b->at < b->end && !starts(b, "*/"))
                step(b);
            b->at += starts(b, "*/") ? 2 : 0;
        } else if (strchr(blanks, *b->at) != NULL && *b->at != '\0') {
            step(b);
        } else {
            return;
        }
    }
}

static bool is_name_letter(char c)
{
    return isalnum((unsigned char) c) || (c != '\0' && strchr("_-.$", c) != NULL);
}

/* A text in quotes. Returns NULL after a diagnostic. */
static const char *take_quoted(struct braces *b)
{
    const char quote = *b->at++;
    const unsigned line = b->line;
    size_t length = 0;
    const char *begin = b->at;
    while (b->at < b->end && *b->at != quote) {
        if (*b->at == '\\' && b->at + 1 < b->end)
            step(b);
        step(b);
    }
    if (b->at == b->end) {
        (void) refuse(b->text, line, "give the whole file", "the quote is never closed");
        return NULL;
    }
    char *text = arena_take(b->arena, (size_t) (b->at - begin) + 1);
    for (const char *c = begin; c < b->at; c++) {
        c += *c == '\\' && c + 1 < b->at;
        text[length++] = *c;
    }
    b->at++;
    return text;
}

static const char *take_name(struct braces *b)
{
    const char *begin = b->at;
    if (*b->at == '"' || *b->at == '\'')
        return take_quoted(b);
    /* Only a command has a flag and a variable outside of all blocks. */
    if (b->depth == 0 && *b->at == '-' && !b->is_script) {
        const size_t rest = strcspn(b->at, "$\n");
        b->is_script = input_spend(b->text, rest) && b->at[rest] == '$';
    }
    while (b->at < b->end && is_name_letter(*b->at))
        b->at++;
    return arena_text(b->arena, begin, (size_t) (b->at - begin));
}

/* ---- Values -------------------------------------------------------------------------------- */

/* <<EOF … EOF */
static const char *take_heredoc(struct braces *b)
{
    b->at += starts(b, "<<-") ? 3 : 2;
    const char *word = b->at;
    while (b->at < b->end && is_name_letter(*b->at))
        b->at++;
    const size_t length = (size_t) (b->at - word);
    while (b->at < b->end && *b->at != '\n')
        b->at++;
    const char *begin = b->at;
    while (b->at < b->end) {
        step(b);
        const char *line = b->at;
        while (b->at < b->end && strchr(" \t", *b->at) != NULL)
            b->at++;
        if ((size_t) (b->end - b->at) >= length && memcmp(b->at, word, length) == 0) {
            b->at += length;
            return arena_text(b->arena, begin, (size_t) (line - begin));
        }
        while (b->at < b->end && *b->at != '\n')
            b->at++;
    }
    return arena_text(b->arena, begin, (size_t) (b->at - begin));
}

static bool is_at_end_of_value(const struct braces *b)
{
    return strchr(",;}]#", *b->at) != NULL || starts(b, "//");
}

/* A number, a word, or a call like NumberLong(0), whose argument is the value. */
static const char *take_bare(struct braces *b)
{
    const char *begin = b->at, *open = NULL;
    int depth = 0;
    while (b->at < b->end && *b->at != '\n' && (depth > 0 || !is_at_end_of_value(b))) {
        if (*b->at == '(' && depth++ == 0)
            open = b->at + 1;
        depth += starts(b, "${");
        depth -= (*b->at == ')' || *b->at == '}') && depth > 0;
        b->at++;
    }
    const char *end = b->at;
    while (end > begin && strchr(" \t\r", end[-1]) != NULL)
        end--;
    if (open != NULL && end > open && end[-1] == ')') {
        begin = open;
        end--;
        if (end - begin >= 2 && (*begin == '"' || *begin == '\'') && end[-1] == *begin) {
            begin++;
            end--;
        }
    }
    return arena_text(b->arena, begin, (size_t) (end - begin));
}

/* In `"db" + i`, the text is only the beginning of the value. */
static const char *with_sum(struct braces *b, const char *value)
{
    skip(b, " \t");
    return value != NULL && starts(b, "+")
               ? arena_format(b->arena, "%s${%s}", value, or_empty(take_bare(b)))
               : value;
}

static bool read_list(struct braces *b, const char *path)
{
    const unsigned line = b->line;
    unsigned index = 0;
    b->at++;
    for (;; index++) {
        skip(b, " \t\r\n,");
        if (b->at == b->end)
            return refuse(b->text, line, "give the whole file",
                          "the list that begins here never ends");
        if (*b->at == ']') {
            b->at++;
            return true;
        }
        const char *inside = strchr("{[", *b->at) != NULL
                                 ? arena_format(b->arena, "%.512s.%u", path, index)
                                 : path;
        const char *before = b->at;
        if (!read_value(b, inside))
            return false;
        if (b->at == before) /* a stray letter, such as `}` */
            step(b);
    }
}

/* Reads `name = value`, `name: value` and `name "label" { … }` up to the closing brace, or to the
 * end of the text if the body is the whole text. */
static bool read_body(struct braces *b, const char *path, bool whole)
{
    const unsigned line = b->line;
    for (;;) {
        skip(b, " \t\r\n,;");
        if (b->at == b->end)
            return whole
                   || refuse(b->text, line, "give the whole file",
                             "the block that begins here never ends");
        if (*b->at == '}' && !whole) {
            b->at++;
            return true;
        }
        if (!is_name_letter(*b->at) && strchr("\"'", *b->at) == NULL) {
            b->foreign += whole;
            step(b);
            continue;
        }
        const char *name = take_name(b);
        const char *inside = name != NULL ? path_join(b->arena, path, name) : NULL;
        skip(b, " \t\r");
        while (inside != NULL && b->at < b->end
               && (is_name_letter(*b->at) || strchr("\"'", *b->at) != NULL)) {
            const char *label = take_name(b);
            inside = label != NULL ? path_join(b->arena, inside, label) : NULL;
            skip(b, " \t\r");
        }
        if (inside == NULL)
            return false;
        const bool sets = b->at < b->end && (*b->at == '=' || *b->at == ':');
        const bool is_name_of_other_language = whole
                                               && (is_capitals(name) || strchr(name, '.') != NULL
                                                   || is_one_of(name, "var let const"));
        b->foreign += whole && ((*b->at != '=' && *b->at != '{') || is_name_of_other_language);
        b->at += sets;
        skip(b, sets && !whole ? " \t\r\n" : " \t\r");
        b->typical += whole && b->at < b->end && strchr("{[\"", *b->at) != NULL;
        if ((sets || (b->at < b->end && *b->at == '{')) && !read_value(b, inside))
            return false;
    }
}

static bool read_value(struct braces *b, const char *path)
{
    const unsigned line = b->line;
    if (b->at == b->end)
        return true;
    if (b->depth == IMPORT_DEPTH_MAX)
        return refuse(b->text, line, NULL, "blocks are nested more than %u deep", IMPORT_DEPTH_MAX);
    bool good = true;
    b->depth++;
    if (*b->at == '{') {
        b->at++;
        good = read_body(b, path, false);
    } else if (*b->at == '[') {
        good = read_list(b, path);
    } else {
        const bool quoted = *b->at == '"' || *b->at == '\'';
        const char *value = quoted            ? take_quoted(b)
                            : starts(b, "<<") ? take_heredoc(b)
                                              : take_bare(b);
        good = items_add(b->text, line, quoted ? ITEM_QUOTED : ITEM_SETTING, path, NULL,
                         quoted ? with_sum(b, value) : value)
               != NULL;
    }
    b->depth--;
    return good;
}

static struct braces braces_of(const struct text *text)
{
    return (struct braces){.text = text,
                           .arena = text->input->arena,
                           .at = text->text,
                           .end = text->text + text->length,
                           .line = text->line};
}

size_t read_object(const struct text *text, const char *path)
{
    struct braces b = braces_of(text);
    return read_value(&b, path) ? (size_t) (b.at - text->text) : 0;
}

bool is_hcl(const struct text *text)
{
    struct process scratch = {.count = 0};
    struct text quiet = *text;
    quiet.process = &scratch;
    quiet.depth++;
    struct braces trial = braces_of(&quiet);
    (void) read_body(&trial, "", true);
    text->input->item_count -= scratch.count;
    return !trial.is_script && trial.typical > 4 * trial.foreign;
}

bool read_braces(const struct text *text)
{
    struct braces b = braces_of(text);
    skip(&b, " \t\r\n");
    if (starts(&b, "{"))
        return read_value(&b, "");
    return is_hcl(text) && read_body(&b, "", true);
}
