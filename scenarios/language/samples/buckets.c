/* Finds the buckets of histograms in the two formats of Prometheus. */
#include <string.h>

#include "scenarios/language/samples/histograms.h"
#include "scenarios/language/samples/lines.h"

#define SUFFIX "_bucket"
#define LABELS_MAX 4096u /* bytes */

struct reading {
    struct arena *arena;
    struct bucket_values *into;
    struct file_error *error;
    struct bucket_value value;
    char labels[LABELS_MAX];
    size_t used;
};

static bool refuse(struct reading *r, struct slice text, const char *what)
{
    *r->error = (struct file_error){r->value.line, text, what, NULL};
    return false;
}

static bool is_bucket(struct slice name)
{
    const size_t length = strlen(SUFFIX);
    return name.length > length && memcmp(name.text + name.length - length, SUFFIX, length) == 0;
}

static void begin_series(struct reading *r, struct slice name, unsigned line)
{
    r->used = 0;
    r->value = (struct bucket_value){
        .metric
        = is_bucket(name) ? arena_text(r->arena, name.text, name.length - strlen(SUFFIX)) : "",
        .instance = "",
        .line = line};
}

static bool add_label(struct reading *r, struct slice name, struct slice value)
{
    if (is_word(name, "le")) {
        r->value.bound = value;
        return true;
    }
    if (is_word(name, "instance"))
        r->value.instance = arena_text(r->arena, value.text, value.length);
    if (r->used + value.length + 1 > LABELS_MAX)
        return refuse(r, (struct slice){NULL, 0}, "has labels that are too long");
    memcpy(r->labels + r->used, value.text, value.length);
    r->used += value.length;
    r->labels[r->used++] = '\n';
    return true;
}

static bool add_value(struct reading *r, struct slice count)
{
    struct bucket_values *v = r->into;
    if (r->value.labels == NULL)
        r->value.labels = arena_text(r->arena, r->labels, r->used);
    v->list = with_room(r->arena, v->list, sizeof *v->list, v->count, &v->capacity);
    if (r->arena->failed)
        return false;
    r->value.count = count;
    r->value.order = v->count;
    v->list[v->count++] = r->value;
    return true;
}

/* `name_bucket{label="text",le="0.5"} 7` */
static bool read_line(struct reading *r, struct slice line, unsigned number)
{
    struct slice rest = after(line, "{");
    if (rest.text == NULL || line.text[0] == '#')
        return true;
    const struct slice name = trimmed(line.text, line.length - rest.length - 1);
    if (!is_bucket(name))
        return true;
    begin_series(r, name, number);
    while (rest.length > 0 && rest.text[0] != '}') {
        const struct slice value = after(rest, "=\"");
        size_t length = 0;
        while (length < value.length && value.text[length] != '"')
            length += value.text[length] == '\\' ? 2 : 1;
        if (length >= value.length)
            return refuse(r, (struct slice){NULL, 0}, "has no valid labels");
        if (!add_label(r, trimmed(rest.text, rest.length - value.length - 2),
                       (struct slice){value.text, length}))
            return false;
        rest = behind(value, length + 1);
        while (rest.length > 0 && (rest.text[0] == ',' || rest.text[0] == ' '))
            rest = behind(rest, 1);
    }
    rest = behind(rest, rest.length > 0);
    return r->value.bound.text == NULL || add_value(r, next_word(&rest));
}

/* [TIME, "VALUE"] */
static bool add_pair(struct reading *r, const struct yaml *pair)
{
    return add_value(r, scalar_text(pair->count == 2 ? pair->entries[1].value : NULL));
}

static bool read_series(struct reading *r, const struct yaml *series)
{
    const struct yaml *labels = yaml_find(series, "metric", NULL);
    const struct yaml *one = yaml_find(series, "value", NULL);
    const struct yaml *many = yaml_find(series, "values", NULL);
    if (yaml_find(labels, "le", NULL) == NULL)
        return true;
    begin_series(r, scalar_text(yaml_find(labels, "__name__", NULL)), series->line);
    bool good = r->value.metric != NULL;
    for (uint32_t i = 0; good && i < labels->count; i++)
        good = add_label(r, scalar_text(labels->entries[i].key),
                         scalar_text(labels->entries[i].value));
    if (good && many != NULL && *r->value.metric == '\0')
        return refuse(r, (struct slice){"values", 6},
                      "has no metric, so its numbers can be counters or rates");
    good = good && (one == NULL || add_pair(r, one));
    for (uint32_t i = 0; good && many != NULL && i < many->count; i++)
        good = add_pair(r, many->entries[i].value);
    return good;
}

static bool read_answer(struct reading *r, struct slice text)
{
    const struct slice brace = {"{", 1};
    unsigned wrong_line;
    r->value.line = 1;
    if (text.length > YAML_LENGTH_MAX)
        return refuse(r, brace, "begins more than 1 MiB of JSON; query with a longer step");
    const struct yaml *root = read_json_text(r->arena, text, &wrong_line);
    const struct yaml *result = yaml_find(yaml_find(root, "data", NULL), "result", NULL);
    if (result == NULL)
        return !r->arena->failed && refuse(r, brace, "is not the start of a Prometheus response");
    bool good = true;
    for (uint32_t i = 0; good && i < result->count; i++)
        good = read_series(r, result->entries[i].value);
    return good;
}

bool buckets_read(struct arena *arena, struct slice text, struct bucket_values *into,
                  struct file_error *error)
{
    struct reading r = {.arena = arena, .into = into, .error = error};
    const struct slice whole = trimmed(text.text, text.length);
    const char *end = text.text + text.length;
    unsigned number = 0;
    *error = (struct file_error){0};
    if (whole.length > 0 && whole.text[0] == '{')
        return read_answer(&r, whole);
    for (const char *next = text.text; next < end;)
        if (!read_line(&r, next_line(&next, end), ++number))
            return false;
    return true;
}
