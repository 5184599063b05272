/* Writes a sketch as YAML. */
#include <inttypes.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/search/shrink/sketch.h"
#include "scenarios/language/read/describe.h"
#include "scenarios/language/text/units.h"
#include "scenarios/language/text/yaml.h"

#define VALUE_MAX 512
#define FLOW_WIDTH_MAX 80u /* of the keys and values of a section that takes one line */

static void write_nodes(FILE *out, const struct sketch *s, const struct node_list *list)
{
    if (list->count != 1)
        fputc('[', out);
    for (uint32_t i = 0; i < list->count; i++) {
        char name[NODE_TEXT_MAX];
        write_node(name, list->ids[i], s->nodes);
        fprintf(out, "%s%s", i == 0 ? "" : ", ", name);
    }
    if (list->count != 1)
        fputc(']', out);
}

static void write_groups(FILE *out, const struct sketch *s, const struct sketch_fault *f)
{
    bool first = true;
    if (f->ring) {
        fputs("ring", out);
        return;
    }
    fputc('[', out);
    for (uint32_t i = 0; i < f->list_count; i++) {
        if (f->lists[i].count == 0)
            continue;
        fputs(first ? "" : ", ", out);
        first = false;
        if (f->lists[i].count == 1)
            fputc('[', out);
        write_nodes(out, s, &f->lists[i]);
        if (f->lists[i].count == 1)
            fputc(']', out);
    }
    fputc(']', out);
}

static void write_field(FILE *out, const struct sketch *s, const struct sketch_fault *f,
                        const struct field *field, uint32_t list)
{
    char value[VALUE_MAX];
    if (field->type == FIELD_GROUPS) {
        write_groups(out, s, f);
    } else if (field->type == FIELD_PAIR) {
        fputc('[', out);
        write_nodes(out, s, &f->lists[0]);
        fputs(", ", out);
        write_nodes(out, s, &f->lists[1]);
        fputc(']', out);
    } else if (field->type == FIELD_NODES && f->says_leader) {
        fputs("leader", out);
    } else if (field->type == FIELD_NODES) {
        write_nodes(out, s, &f->lists[list]);
    } else {
        field_write(value, sizeof value, field, f->arguments, s->scenario);
        if (field->type == FIELD_DISTRIBUTION)
            yaml_write_text(out, value);
        else
            fputs(value, out);
    }
}

static bool is_default(const struct sketch *s, const struct sketch_fault *f,
                       const struct field *field)
{
    char value[VALUE_MAX];
    const bool is_pair = f->arguments != NULL && f->arguments->between.ends[0].count > 0;
    if (is_pair && field->type == FIELD_NODES)
        return true;
    if (field->default_text == NULL || field->type == FIELD_GROUPS)
        return false;
    if (f->arguments == NULL) /* a fault that `shrink` has made names only nodes */
        return true;
    const void *argument = (const char *) f->arguments + field->offset;
    if (field->type == FIELD_NODES)
        return ((const struct selector *) argument)->count == 0;
    if (field->type == FIELD_PAIR)
        return ((const struct selector_pair *) argument)->ends[0].count == 0;
    if (field->type == FIELD_DISTRIBUTION && *field->default_text == '\0') /* 0 means absent */
        return distribution_upper(argument) == 0;
    field_write(value, sizeof value, field, f->arguments, s->scenario);
    return strcmp(value, field->default_text) == 0;
}

static void write_fault(FILE *out, const struct sketch *s, const struct sketch_fault *f)
{
    const struct fault_kind *kind = fault_kinds[f->kind];
    char text[UNIT_TEXT_MAX];
    fputs("  - {", out);
    if (f->name != NULL) {
        fputs("name: ", out);
        yaml_write_text(out, f->name);
        fputs(", ", out);
    }
    write_duration(text, f->at);
    fprintf(out, "at: %s", text);
    if (f->has_for) {
        write_duration(text, f->lasting);
        fprintf(out, ", for: %s", text);
    }
    if (kind->value_is_map)
        fprintf(out, ", %s: {", kind->name);
    bool first = kind->value_is_map;
    for (uint32_t i = 0, list = 0; i < kind->field_count; i++) {
        const struct field *field = &kind->fields[i];
        bool main = i == 0 && !kind->value_is_map;
        if (!main && is_default(s, f, field))
            continue;
        fprintf(out, "%s%s: ", first ? "" : ", ", field->name);
        first = false;
        write_field(out, s, f, field, list);
        list += field->type == FIELD_NODES;
    }
    fputs(kind->value_is_map ? "}}\n" : "}\n", out);
}

static bool same_text(const char *a, const char *b)
{
    return a == b || (a != NULL && b != NULL && strcmp(a, b) == 0);
}

static bool is_kept_in(const struct setting *t, const char *section)
{
    return t->kept && strcmp(t->section, section) == 0;
}

/* Whether the section is a short mapping of plain values. */
static bool fits_one_line(const struct sketch *s, const char *section)
{
    size_t width = 0;
    for (uint32_t i = 0; i < s->setting_count; i++) {
        const struct setting *t = &s->settings[i];
        if (!is_kept_in(t, section))
            continue;
        const bool is_nested = t->item || t->entry != NULL;
        if (t->key == NULL || is_nested)
            return false;
        width += strlen(t->key) + strlen(t->value) + strlen(": , ");
    }
    return width <= FLOW_WIDTH_MAX;
}

/* `headed`: the heading and a first key are already written. */
static void write_flow(FILE *out, const struct sketch *s, const char *section, bool headed)
{
    for (uint32_t i = 0; i < s->setting_count; i++) {
        const struct setting *t = &s->settings[i];
        if (!is_kept_in(t, section))
            continue;
        if (!headed)
            fprintf(out, "%s: {", section);
        fprintf(out, "%s%s: %s", headed ? ", " : "", t->key, t->value);
        headed = true;
    }
    if (headed)
        fputs("}\n", out);
}

static void write_block(FILE *out, const struct sketch *s, const char *section, bool headed)
{
    const char *key = NULL;
    for (uint32_t i = 0; i < s->setting_count; i++) {
        const struct setting *t = &s->settings[i];
        if (!is_kept_in(t, section))
            continue;
        bool list = t->item && t->key == NULL, alone = t->key == NULL && !list;
        if (alone) {
            fprintf(out, "%s: %s\n", section, t->value);
            continue;
        }
        if (!headed)
            fprintf(out, "%s:\n", section);
        headed = true;
        bool below = !list && (t->item || t->entry != NULL);
        if (list)
            fprintf(out, "  - %s\n", t->value);
        else if (!below)
            fprintf(out, "  %s: %s\n", t->key, t->value);
        else if (!same_text(key, t->key))
            fprintf(out, "  %s:\n", t->key);
        if (below && t->item)
            fprintf(out, "    - %s\n", t->value);
        else if (below)
            fprintf(out, "    %s: %s\n", t->entry, t->value);
        key = t->key;
    }
}

static bool is_first_of_section(const struct sketch *s, uint32_t at)
{
    for (uint32_t i = 0; i < at; i++)
        if (strcmp(s->settings[i].section, s->settings[at].section) == 0)
            return false;
    return true;
}

uint32_t sketch_kept_faults(const struct sketch *s)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < s->fault_count; i++)
        count += s->faults[i].kept;
    return count;
}

static void write_cluster(FILE *out, const struct sketch *s)
{
    const uint32_t members
        = s->nodes - (sketch_has(s, "cluster", "spares") ? s->scenario->spares : 0);
    if (s->omits_nodes) {
        write_block(out, s, "cluster", false);
    } else if (fits_one_line(s, "cluster")) {
        fprintf(out, "cluster: {nodes: %" PRIu32, members);
        write_flow(out, s, "cluster", true);
    } else {
        fprintf(out, "cluster:\n  nodes: %" PRIu32 "\n", members);
        write_block(out, s, "cluster", true);
    }
}

void sketch_write(FILE *out, const struct sketch *s)
{
    char text[UNIT_TEXT_MAX];
    write_block(out, s, "scenario", false);
    write_duration(text, s->duration);
    if (!s->scenario->ends_with_steps)
        fprintf(out, "duration: %s\n", text);
    fprintf(out, "seed: %" PRIu64 "\n", s->seed);
    write_cluster(out, s);
    for (uint32_t i = 0; i < s->setting_count; i++) {
        const char *section = s->settings[i].section;
        const bool is_written = strcmp(section, "scenario") == 0 || strcmp(section, "cluster") == 0;
        if (is_written || !is_first_of_section(s, i))
            continue;
        if (fits_one_line(s, section))
            write_flow(out, s, section, false);
        else
            write_block(out, s, section, false);
    }
    if (sketch_kept_faults(s) > 0)
        fputs("faults:\n", out);
    for (uint32_t i = 0; i < s->fault_count; i++)
        if (s->faults[i].kept)
            write_fault(out, s, &s->faults[i]);
    if (s->expectation == NULL)
        return;
    fputs("expect:\n  - ", out);
    yaml_write_text(out, s->expectation);
    fputc('\n', out);
}

const char *sketch_text(struct sketch *s)
{
    struct builder b;
    sketch_write(builder_open(&b, &s->arena), s);
    return builder_close(&b);
}

/* `runs` is no setting of a sketch that was read. */
static bool has_settings_of(const struct sketch *s, const struct sketch *other)
{
    for (const struct setting *a = other->settings; a < other->settings + other->setting_count;
         a++) {
        bool is_found = !a->kept || strcmp(a->section, "runs") == 0;
        for (const struct setting *b = s->settings; b < s->settings + s->setting_count; b++)
            is_found |= is_kept_in(b, a->section) && same_text(a->key, b->key)
                        && same_text(a->entry, b->entry) && same_text(a->value, b->value);
        if (!is_found)
            return false;
    }
    return true;
}

bool sketch_describes(struct sketch *s, const struct scenario *scenario)
{
    const struct yaml *tree = scenario_tree(scenario);
    const bool has_more
        = scenario_expect_count(scenario) != 1 || yaml_find(tree, "objectives", NULL) != NULL
          || yaml_find(tree, "draw", NULL) != NULL
          || (yaml_find(tree, "runs", NULL) != NULL && !sketch_has(s, "runs", NULL));
    struct sketch other;
    sketch_open_as_written(&other, scenario, s->seed, NULL);
    const bool is_same = !has_more && other.nodes == s->nodes && has_settings_of(s, &other)
                         && has_settings_of(&other, s);
    sketch_free(&other);
    return is_same;
}
