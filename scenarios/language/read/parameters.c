#include "scenarios/language/read/parameters.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/language/read/document.h"
#include "scenarios/language/text/text_stream.h"
#include "scenarios/language/text/yaml_path.h"

struct parameter {
    const char *key, *value;
    size_t value_length;
};

void write_json_text(char **at, const char *text, size_t length)
{
    char *out = *at;
    *out++ = '"';
    for (size_t i = 0; i < length; i++) {
        unsigned char c = (unsigned char) text[i];
        if (c == '"' || c == '\\') {
            *out++ = '\\';
            *out++ = (char) c;
        } else if (c < 0x20 || c == 0x7F) {
            out += sprintf(out, "\\u%04x", c);
        } else {
            *out++ = (char) c;
        }
    }
    *out++ = '"';
    *at = out;
}

/* A list over several lines needs the indentation of its first line, too. Otherwise the lines would
 * not belong together when the text is read again. */
static size_t begin_of(const struct yaml *value)
{
    const char *text = value->source->text;
    size_t begin = value->begin;
    if (memchr(text + begin, '\n', value->end - begin) == NULL)
        return begin;
    while (begin > 0 && text[begin - 1] == ' ')
        begin--;
    return begin == 0 || text[begin - 1] == '\n' ? begin : value->begin;
}

static const char *in_flow_style(struct arena *arena, const struct yaml *value)
{
    char *text = NULL;
    size_t length = 0;
    FILE *out = text_stream(&text, &length);
    if (out != NULL)
        yaml_write(out, value);
    const bool is_written = out != NULL && ferror(out) == 0;
    const bool is_whole = out != NULL && fclose(out) == 0 && is_written && text != NULL;
    const char *copy = is_whole ? arena_text(arena, text, length) : NULL;
    free(text);
    arena->failed |= copy == NULL;
    return copy != NULL ? copy : "";
}

static struct parameter as_written(const struct change *change)
{
    const struct yaml *value = change->value;
    struct parameter p = {change->key->text, value->text, value->length};
    if (value->kind == YAML_SCALAR)
        return p;
    p.value = value->source->text + begin_of(value);
    p.value_length = value->end - begin_of(value);
    while (p.value_length > 0 && strchr(" \r\n", p.value[p.value_length - 1]) != NULL)
        p.value_length--;
    return p;
}

/* Whether `--set KEY=VALUE` gives this value. A text can need its quotes, and a block can end only
 * behind the next key. */
static bool reads_back(struct arena *arena, struct parameter p, const struct yaml *value)
{
    const bool is_flow = p.value_length > 0 && strchr("[{", p.value[0]) != NULL;
    const bool is_delimited = value->kind == YAML_SCALAR ? value->plain : is_flow;
    if (is_delimited && memchr(p.value, '\n', p.value_length) == NULL)
        return true;
    const char *text = arena_format(arena, "%s=%.*s", p.key, (int) p.value_length, p.value);
    if (text == NULL)
        return false;
    struct diagnostics d = {0};
    const struct source source = {"--set", text, strlen(text)};
    const struct yaml *again = yaml_read(arena, &source, strlen(p.key) + 1, &d);
    arena->failed |= d.out_of_memory;
    diagnostics_clear(&d);
    return again != NULL && strcmp(in_flow_style(arena, again), in_flow_style(arena, value)) == 0;
}

/* A parameter is read again without the rest of its file. Users' SQL compares its text, so that
 * stays as written wherever it can. */
static struct parameter parameter_of(struct arena *arena, const struct change *change)
{
    if (change->value->kind == YAML_SCALAR || !change->value->uses_anchors) {
        const struct parameter written = as_written(change);
        if (reads_back(arena, written, change->value))
            return written;
    }
    const char *text = in_flow_style(arena, change->value);
    return (struct parameter){change->key->text, text, strlen(text)};
}

static bool lies_below(const char *key, const char *section)
{
    const size_t length = strlen(section);
    return strncmp(key, section, length) == 0 && key[length] == '.';
}

/* Removes an earlier change of the key. The changes below it that came since are void, and could
 * not apply without it. Returns the new count. */
static uint32_t drop_replaced(struct parameter *parameters, uint32_t count, const char *key)
{
    uint32_t kept = 0;
    while (kept < count && strcmp(parameters[kept].key, key) != 0)
        kept++;
    for (uint32_t i = kept + 1; i < count; i++)
        if (!lies_below(parameters[i].key, key))
            parameters[kept++] = parameters[i];
    return kept;
}

const char *write_parameters(struct reader *r, const struct change *changes, uint32_t change_count)
{
    struct parameter *parameters = arena_array(r->arena, change_count, sizeof *parameters);
    if (parameters == NULL)
        return NULL;
    uint32_t count = 0;
    size_t size = 3;
    for (uint32_t i = 0; i < change_count; i++) {
        count = drop_replaced(parameters, count, changes[i].key->text);
        parameters[count++] = parameter_of(r->arena, &changes[i]);
    }
    for (uint32_t i = 0; i < count; i++)
        size += 6 * (strlen(parameters[i].key) + parameters[i].value_length) + 8;
    char *text = arena_take(r->arena, size), *at = text;
    if (text == NULL)
        return NULL;
    *at++ = '{';
    for (uint32_t i = 0; i < count; i++) {
        if (i > 0)
            *at++ = ',';
        write_json_text(&at, parameters[i].key, strlen(parameters[i].key));
        *at++ = ':';
        write_json_text(&at, parameters[i].value, parameters[i].value_length);
    }
    *at++ = '}';
    *at = '\0';
    return text;
}

/* Then the parameter `faults` differs from seed to seed, and the variant's name alone stands for
 * what was added. An addition by --set has no such name, so its list must count as a setting. */
static bool variant_adds_to_drawn_faults(const struct change *changes, uint32_t change_count,
                                         uint32_t drawn_count)
{
    bool draws = false, adds = false;
    for (uint32_t i = 0; i < drawn_count; i++)
        draws |= path_is_within(changes[i].key->text, "faults");
    for (uint32_t i = drawn_count; i < change_count; i++) {
        if (strcmp(changes[i].key->text, "faults") == 0 && !changes[i].is_file_addition)
            return false;
        adds |= changes[i].is_file_addition;
    }
    return draws && adds;
}

void note_drawn_keys(struct reader *r, const struct change *changes, uint32_t change_count,
                     uint32_t drawn_count)
{
    const char **keys = arena_array(r->arena, (size_t) drawn_count + 2, sizeof *keys);
    ((struct scenario_owner *) r->scenario)->drawn_keys = keys;
    for (uint32_t i = 0; keys != NULL && i < drawn_count; i++) {
        bool is_set_again = false;
        for (uint32_t k = i + 1; k < change_count; k++)
            is_set_again |= strcmp(changes[k].key->text, changes[i].key->text) == 0;
        if (!is_set_again)
            *keys++ = changes[i].key->text;
    }
    if (keys != NULL && variant_adds_to_drawn_faults(changes, change_count, drawn_count))
        *keys = "faults";
}

const char *const *scenario_drawn_keys(const struct scenario *scenario)
{
    return ((const struct scenario_owner *) scenario)->drawn_keys;
}

const struct yaml *scenario_drawn_value(const struct scenario *scenario, const char *key)
{
    const struct scenario_owner *owner = (const struct scenario_owner *) scenario;
    for (uint32_t i = 0; i < owner->drawn_change_count; i++)
        if (strcmp(owner->changes.items[i].key->text, key) == 0)
            return owner->changes.items[i].value;
    return NULL;
}
