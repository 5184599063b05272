#include "analysis/operate/import/items.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "scenarios/language/text/ascii.h"

#define WORK_MAX (6 * IMPORT_BYTES_MAX)
#define EXPANDED_MAX 8192u
#define SHOWN_MAX 40u
#define SCOPE_MAX 500u /* so many items before its use can define a variable */

bool input_good(const struct input *input)
{
    return !input->refused;
}

bool refuse(const struct text *text, unsigned line, const char *suggestion, const char *format, ...)
{
    char message[512];
    va_list arguments;
    if (text->depth > 0 || !input_good(text->input))
        return false;
    va_start(arguments, format);
    vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    diagnostics_add(text->input->wrong, text->file->name, line, 0, NULL, 0, suggestion, "%s",
                    message);
    text->input->refused = true;
    return false;
}

static void refuse_size(struct input *input, const struct import_file *file, unsigned line,
                        size_t limit, const char *what)
{
    const struct text whole = {.input = input, .file = file};
    (void) refuse(&whole, line, "give only the part that configures the cluster",
                  "the input is too large: it stands for more than %zu %s", limit, what);
}

bool input_spend(const struct text *text, size_t bytes)
{
    text->input->work += bytes;
    if (text->input->work > WORK_MAX)
        refuse_size(text->input, text->file, text->line, WORK_MAX >> 20, "MiB");
    return input_good(text->input);
}

/* ---- Processes ----------------------------------------------------------------------------- */

struct text begin_process(const struct text *text, enum process_kind kind, const char *name,
                          unsigned line)
{
    struct input *input = text->input;
    struct text own = *text;
    if (++input->process_count > IMPORT_PROCESSES_MAX)
        refuse_size(input, text->file, line, IMPORT_PROCESSES_MAX, "processes");
    if (!input_good(input))
        return own;
    struct process *p = arena_take(input->arena, sizeof *p);
    *p = (struct process){.kind = kind,
                          .name = name,
                          .file = text->file,
                          .line = line,
                          .flow = flow_at(text, line),
                          .replicas = 1,
                          .script = text->process,
                          .is_prose = text->role == TEXT_PROSE};
    *(input->last != NULL ? &input->last->next : &input->first) = p;
    own.process = input->last = p;
    return own;
}

struct text inner_text(const struct text *outer, struct word word)
{
    struct text inner = *outer;
    inner.depth++;
    inner.line = word.line;
    inner.text = inner.depth < 12 && input_spend(outer, strlen(word.text)) ? word.text : "";
    inner.length = strlen(inner.text);
    if (word.folded != NULL && outer->folded == NULL) {
        inner.folded = word.folded;
        inner.folded_line = word.line;
    }
    return inner;
}

void process_add(struct input *input, struct process *p, struct item *item)
{
    if (++input->item_count > IMPORT_ITEMS_MAX)
        refuse_size(input, item->file, item->line, IMPORT_ITEMS_MAX, "settings");
    if (!input_good(input))
        return;
    if (p->count >= p->capacity) {
        const uint32_t capacity = 2 * p->count + 16;
        struct item **items = arena_array(input->arena, capacity, sizeof(struct item *));
        if (p->count > 0)
            memcpy(items, p->items, p->count * sizeof(struct item *));
        p->items = items;
        p->capacity = capacity;
    }
    p->items[p->count++] = item;
}

void process_inherit(struct input *input, struct process *p, const struct process *from)
{
    const struct process own = *p;
    p->count = p->capacity = 0;
    for (uint32_t i = 0; i < from->count && input_good(input); i++)
        process_add(input, p, from->items[i]);
    for (uint32_t i = 0; i < own.count && input_good(input); i++)
        process_add(input, p, own.items[i]);
}

const struct item *process_item(const struct process *p, const char *path)
{
    for (uint32_t i = p->count; i > 0; i--)
        if (strcmp(p->items[i - 1]->path, path) == 0)
            return p->items[i - 1];
    return NULL;
}

/* ---- Items --------------------------------------------------------------------------------- */

static const char *next_mention(const char *text, const char *name)
{
    const char *at = strstr(text, name);
    while (at != NULL && *name != '\0' && at[strlen(name)] == '-')
        at = strstr(at + 1, name);
    return at;
}

/* The second item of a name stands where the text has this name for the second time. */
static unsigned line_in_folded(const struct text *text, const char *name)
{
    const struct process *p = text->process;
    const char *at = next_mention(text->folded, name);
    for (uint32_t i = p->count; at != NULL && *at != '\0' && i > 0 && p->count - i < SCOPE_MAX
                                && p->items[i - 1]->line >= text->folded_line;
         i--) {
        const char *next
            = strcmp(p->items[i - 1]->name, name) == 0 ? next_mention(at + 1, name) : at;
        if (next == NULL)
            break;
        at = next;
    }
    unsigned line = text->folded_line;
    for (const char *c = text->folded; at != NULL && c < at; c++)
        line += *c == '\n';
    return line;
}

struct item *items_add(const struct text *text, unsigned line, enum item_kind kind,
                       const char *path, const char *name, const char *value)
{
    if (path == NULL || value == NULL || !input_spend(text, strlen(value)))
        return NULL;
    struct item *item = arena_take(text->input->arena, sizeof *item);
    if (strlen(path) >= IMPORT_PATH_MAX)
        path = name = "?";
    const char *dot = strrchr(path, '.');
    if (name == NULL)
        name = dot != NULL ? dot + 1 : path;
    *item = (struct item){.path = path,
                          .name = name,
                          .part = text->part,
                          .file = text->file,
                          .line = text->folded != NULL ? line_in_folded(text, name) : line,
                          .kind = kind,
                          .written = value};
    item->flow = flow_at(text, item->line);
    item->value = expand(text, value, item);
    process_add(text->input, text->process, item);
    return item;
}

void add_fact(const struct text *text, unsigned line, const char *fact, const char *value)
{
    if (*value != '\0' && strlen(value) < IMPORT_PATH_MAX)
        (void) items_add(text, line, ITEM_FACT, fact, fact + 1, value);
}

const char *item_doubt(const struct item *item)
{
    return item->flow.branch != 0 ? "only under a condition"
           : item->fallback       ? "unless the variable is set"
                                  : NULL;
}

void item_use(const struct item *item)
{
    for (unsigned depth = 0; item != NULL && depth < IMPORT_DEPTH_MAX; depth++) {
        if (item->file->used != NULL && item->line <= item->file->line_count)
            item->file->used[item->line] = true;
        item = item->variable;
    }
}

/* ---- Variables ----------------------------------------------------------------------------- */

static const struct item *defined_in(const struct process *p, const char *name, size_t length)
{
    for (; p != NULL; p = p->script)
        for (uint32_t i = p->count; i > 0 && p->count - i < SCOPE_MAX; i--) {
            const struct item *item = p->items[i - 1];
            if (item->kind == ITEM_VARIABLE && strncmp(item->path, name, length) == 0
                && item->path[length] == '\0')
                return item;
        }
    return NULL;
}

/* without_tags() has made `$__ttl___` of `{{ ttl }}`. Ansible takes the value from a YAML file such
 * as defaults/main.yml. NULL if no file has it, or if two files differ. */
static const struct item *defined_for_template(const struct text *text, const char *name,
                                               size_t length)
{
    const size_t before = strspn(name, "_");
    if (!is_ansible_template(text->file) || before == 0 || before >= length)
        return NULL;
    while (name[length - 1] == '_')
        length--;
    const char *path = text_copy(text->input->arena, name + before, length - before);
    const struct item *found = NULL;
    for (const struct process *p = text->input->first; p != NULL; p = p->next) {
        const bool has_variables = p->kind == PROCESS_FILE && path_matches("*.y*ml", p->name);
        const struct item *item
            = has_variables && input_spend(text, p->count) ? process_item(p, path) : NULL;
        if (item == NULL)
            continue;
        if (found != NULL && strcmp(found->value, item->value) != 0)
            return NULL;
        found = item;
    }
    return found;
}

bool is_ansible_template(const struct import_file *file)
{
    return path_matches("*.j2", file->name);
}

/* Whether the value is unknown, and says less than the name of its variable would in an address. */
static bool is_opaque(const char *value)
{
    return strcmp(value, ANY_NUMBER) == 0 || starts_with(value, "$(") || *value == '`';
}

/* The value of the reference at *at, which then moves behind it. NULL if it has no known value. */
static const char *take_reference(const struct text *text, const char **at, struct item *into)
{
    const char *name = *at + 1 + ((*at)[1] == '$'); /* Compose hands $$ to the shell as $ */
    const int close = *name == '{' ? '}' : *name == '(' ? ')' : '\0';
    name += close != '\0';
    const char *end = name, *standard = NULL;
    while (is_in_identifier(*end))
        end++;
    const size_t length = (size_t) (end - name);
    const char *sign = end + (*end == ':');
    if (close == '}' && (*sign == '-' || *sign == '=')) {
        standard = sign + 1;
        end = standard + strcspn(standard, "{}");
    }
    if (length == 0 || (close != '\0' && *end != close) || !input_spend(text, SCOPE_MAX))
        return NULL;
    const struct item *item = defined_in(text->process, name, length);
    item = item != NULL ? item : defined_in(text->input->environment, name, length);
    if (item == NULL) {
        item = defined_for_template(text, name, length);
        into->fallback |= item != NULL; /* the inventory can set the variable, too */
    }
    const bool is_host = end[close != '\0'] == ':';
    if (item == NULL ? standard == NULL : is_host && is_opaque(item->value))
        return NULL;
    *at = end + (close != '\0');
    into->fallback |= item == NULL || item->fallback;
    into->variable = item;
    return item != NULL ? item->value
                        : text_copy(text->input->arena, standard, (size_t) (end - standard));
}

const char *expand(const struct text *text, const char *value, struct item *item)
{
    char result[EXPANDED_MAX];
    size_t used = 0;
    if (strchr(value, '$') == NULL)
        return value;
    for (const char *at = value; *at != '\0';) {
        const char *known = *at == '$' ? take_reference(text, &at, item) : NULL;
        const size_t length = known != NULL ? strlen(known) : 1;
        if (used + length >= sizeof result)
            return value;
        if (known != NULL)
            used += (size_t) snprintf(result + used, sizeof result - used, "%s", known);
        else
            result[used++] = *at++;
    }
    return input_spend(text, used) ? text_copy(text->input->arena, result, used) : value;
}

/* Whether a name that begins with a capital stands between two of these marks. */
static bool has_marked_name(const char *value, const char *mark)
{
    const char *name = strstr(value, mark);
    name = name != NULL ? name + strspn(name, mark) : "";
    return isupper((unsigned char) *name) && strstr(name, mark) != NULL;
}

bool is_placeholder(const char *value)
{
    const char *angle = strchr(value, '<');
    const bool has_template_sign = strpbrk(value, "$`") != NULL || strstr(value, "{{") != NULL;
    const bool is_between_marks = has_marked_name(value, "%") || has_marked_name(value, "__")
                                  || (*value == '@' && has_marked_name(value, "@"));
    const bool is_in_angles = angle != NULL && strchr(angle, '>') != NULL;
    return has_template_sign || is_between_marks || is_in_angles;
}

bool is_named_placeholder(const char *value)
{
    return is_placeholder(value) && strstr(value, ANY_NUMBER) == NULL;
}

/* ---- Values in messages -------------------------------------------------------------------- */

/* The length of a number, a duration or a name such as `1,000`, `"5s"` or `true`. */
static size_t first_word_length(const char *value)
{
    const bool quoted = *value == '"' || *value == '\'';
    const char *at = value + quoted;
    for (;;) {
        const bool is_sign = *at != '\0' && strchr("._+-%", *at) != NULL;
        const bool is_comma_in_number = *at == ',' && is_digit(at[1]);
        if (starts_with(at, "µ"))
            at += strlen("µ");
        else if (isalnum((unsigned char) *at) || is_sign || is_comma_in_number)
            at++;
        else
            return (size_t) (at - value) + (quoted && *at == *value);
    }
}

bool value_goes_on(const char *value)
{
    return value[first_word_length(value)] != '\0';
}

struct phrase value_shown(const char *value)
{
    const size_t word = first_word_length(value), length = word < SHOWN_MAX ? word : SHOWN_MAX;
    return phrase_format("%.*s%s", (int) length, value, value[length] != '\0' ? "…" : "");
}

/* ---- Paths and words ----------------------------------------------------------------------- */

const char *value_spelt_like(const char *expected, const char *value)
{
    if (!is_one_of(expected, "true false"))
        return value;
    if (is_one_of(value, "True TRUE yes Yes YES on On ON 1"))
        return "true";
    return is_one_of(value, "False FALSE no No NO off Off OFF 0") ? "false" : value;
}

bool path_matches(const char *pattern, const char *path)
{
    const char *behind_star = NULL, *retry = NULL;
    while (*pattern != '\0' || *path != '\0') {
        if (*pattern == '*') {
            behind_star = ++pattern;
            retry = path;
            continue;
        }
        const size_t length = *pattern == '%'   ? strcspn(path, ".")
                              : *pattern == '#' ? strspn(path, "0123456789")
                                                : (size_t) (*pattern == *path);
        if (length > 0) {
            pattern++;
            path += length;
        } else if (retry != NULL && *retry != '\0') {
            pattern = behind_star;
            path = ++retry;
        } else {
            return false;
        }
    }
    return true;
}

const char *path_capture(struct arena *arena, const char *pattern, const char *path)
{
    const size_t before = strcspn(pattern, "*%#");
    size_t length = 0;
    if (!path_matches(pattern, path))
        return NULL;
    if (pattern[before] == '\0')
        return "";
    while (!path_matches(pattern + before + 1, path + before + length))
        length++;
    return text_copy(arena, path + before, length);
}

const char *or_empty(const char *text)
{
    return text != NULL ? text : "";
}

const char *text_copy(struct arena *arena, const char *text, size_t length)
{
    return arena_text(arena, text, length);
}

const char *path_join(struct arena *arena, const char *path, const char *name)
{
    const int most = IMPORT_PATH_MAX;
    return *path == '\0' ? name : arena_format(arena, "%.*s.%.*s", most, path, most, name);
}

const char *base_name(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash != NULL ? slash + 1 : path;
}

bool is_one_of(const char *word, const char *list)
{
    while (*list != '\0') {
        const size_t length = strcspn(list, " ");
        if (strncmp(word, list, length) == 0 && word[length] == '\0')
            return true;
        list += length + (list[length] != '\0');
    }
    return false;
}

bool is_capitals(const char *name)
{
    return isupper((unsigned char) *name)
           && name[strspn(name, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_")] == '\0';
}
