#include "analysis/store/inputs.h"

#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/json.h"
#include "analysis/base/text.h"
#include "analysis/record/origins.h"
#include "scenarios/language/read/describe.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/wording.h"
#include "scenarios/language/text/yaml.h"
#include "sim/guest.h"

static void write_plugin(struct arena *arena, FILE *out, const struct algorithm *algorithm,
                         bool *first)
{
    const char *digest = algorithm == NULL ? NULL : plugin_digest(algorithm->name);
    if (digest == NULL)
        return;
    if (!*first)
        (void) fputc(',', out);
    json_quote(out, arena_format(arena, INPUTS_PLUG_IN "%s", algorithm->name));
    fprintf(out, ":\"%s\"", digest);
    *first = false;
}

const char *inputs_text(struct arena *arena, const struct scenario *s)
{
    const size_t files = strlen(s->inputs) - 1; /* without the last brace */
    bool first = files == 1;
    struct builder b;
    FILE *out = builder_open(&b, arena);
    (void) fwrite(s->inputs, 1, files, out);
    write_plugin(arena, out, s->algorithm, &first);
    write_plugin(arena, out, guest_in(s->algorithm, s->config), &first);
    (void) fputc('}', out);
    return builder_close(&b);
}

constexpr int DIGITS_COMPARED = 8; /* as in INPUTS_LINES_SQL */

static const char *with_line(struct arena *arena, const char *lines, const char *line,
                             size_t length)
{
    return arena_format(arena, "%s%s%.*s", lines, *lines != '\0' ? "\n" : "", (int) length, line);
}

const char *inputs_lines(struct arena *arena, const struct scenario *s)
{
    const char *json = inputs_text(arena, s), *lines = "";
    struct source *source = arena_take(arena, sizeof *source);
    struct diagnostics ignored = {};
    *source = (struct source){"inputs", json, strlen(json)};
    const struct yaml *map = yaml_read(arena, source, 0, &ignored);
    diagnostics_clear(&ignored);
    for (uint32_t i = 0; map != NULL && i < map->count; i++) {
        const char *line = arena_format(arena, "%s=%.*s", map->entries[i].key->text,
                                        DIGITS_COMPARED, map->entries[i].value->text);
        lines = with_line(arena, lines, line, strlen(line));
    }
    return lines;
}

/* With its `=`. A path may contain that character, a digest may not. */
static size_t name_length(const char *line)
{
    size_t length = strcspn(line, "\n");
    while (length > 0 && line[length - 1] != '=')
        length--;
    return length;
}

static bool has_line(const char *lines, const char *wanted)
{
    const size_t length = strcspn(wanted, "\n");
    for (const char *at = lines; *at != '\0'; at = line_after(at))
        if (strcspn(at, "\n") == length && strncmp(at, wanted, length) == 0)
            return true;
    return false;
}

static bool has_name(const char *lines, const char *wanted)
{
    const size_t length = name_length(wanted);
    for (const char *at = lines; *at != '\0'; at = line_after(at))
        if (name_length(at) == length && strncmp(at, wanted, length) == 0)
            return true;
    return false;
}

const char *inputs_changed(struct arena *arena, const char *known, const char *lines)
{
    for (const char *at = lines; *at != '\0'; at = line_after(at)) {
        if (name_length(at) == 0 || has_line(known, at) || !has_name(known, at))
            continue;
        const char *name = arena_text(arena, at, name_length(at) - 1);
        text_distrust(name);
        return name;
    }
    return NULL;
}

const char *inputs_join(struct arena *arena, const char *known, const char *lines)
{
    for (const char *at = lines; *at != '\0'; at = line_after(at))
        if (!has_line(known, at))
            known = with_line(arena, known, at, strcspn(at, "\n"));
    return known;
}

#define VALUE_MAX 4096

static void write_option(FILE *out, const struct scenario *s, const struct field *option,
                         const char *node, const char *value, bool *first)
{
    char key[256];
    (void) snprintf(key, sizeof key, "%s%s.%s", node, s->algorithm->name, option->name);
    (void) fputc(*first ? '{' : ',', out);
    json_quote(out, key);
    (void) fputc(':', out);
    json_quote(out, value);
    *first = false;
}

static void write_term(FILE *out, const char *usual, const char *own, bool *first)
{
    fprintf(out, "%s\"terms.%s\":", *first ? "{" : ",", usual);
    json_quote(out, own);
    *first = false;
}

/* Writes the options of one node that differ from the cluster's. */
static void write_own_options(FILE *out, const struct scenario *s, node_id id, bool *first)
{
    char node[NODE_TEXT_MAX + 1], value[VALUE_MAX], common[VALUE_MAX];
    write_node(node, id, s->nodes);
    (void) strcat(node, ".");
    for (uint32_t i = 0; i < s->algorithm->option_count; i++) {
        const struct field *option = &s->algorithm->options[i];
        field_write(common, sizeof common, option, s->config, s);
        field_write(value, sizeof value, option, s->configs[id], s);
        if (strcmp(common, value) != 0)
            write_option(out, s, option, node, value, first);
    }
}

const char *settings_text(struct arena *arena, const struct scenario *s)
{
    char value[VALUE_MAX];
    bool first = true;
    struct builder b;
    FILE *out = builder_open(&b, arena);
    for (uint32_t i = 0; i < s->algorithm->option_count; i++) {
        field_write(value, sizeof value, &s->algorithm->options[i], s->config, s);
        write_option(out, s, &s->algorithm->options[i], "", value, &first);
    }
    for (unsigned i = 0; i < WORDING_COUNT; i++)
        if (s->wording.own[i][0] != '\0')
            write_term(out, wording_names[i], s->wording.own[i], &first);
    for (node_id id = 0; id < s->nodes + s->services; id++)
        if (s->configs[id] != s->config)
            write_own_options(out, s, id, &first);
    (void) fputs(first ? "{}" : "}", out);
    return builder_close(&b);
}
