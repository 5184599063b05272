#include "analysis/program/server_file/lines.h"

#define PCRE2_CODE_UNIT_WIDTH 8
#include <pcre2.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/colour_code.h"
#include "analysis/base/memory.h"

#define GROUPS_MAX 64u

struct line_pattern {
    enum line_kind kind;
    pcre2_code *code;
    int groups[PART_COUNT];
    const char *text;
    atomic_bool has_matched;
};

extern const char *const shipped_patterns[]; /* by the build: name, text, name, text, …, NULL */

static const char *list_systems(struct arena *arena)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    fputs("write a list of patterns, or name one of these systems: ", out);
    for (const char *const *file = shipped_patterns; *file != NULL; file += 2)
        fprintf(out, "%s%s", file == shipped_patterns ? "" : ", ", *file);
    return builder_close(&b);
}

static const struct yaml *shipped_list(struct reader *r, const struct yaml *name)
{
    struct names names = {0};
    const char *const *file = shipped_patterns;
    for (; *file != NULL && strcmp(*file, name->text) != 0; file += 2)
        names_add(&names, *file);
    if (*file == NULL) {
        const char *nearest = did_you_mean(r, name->text, name->length, &names);
        complain(r, name, nearest != NULL ? nearest : list_systems(r->arena),
                 "no system `%.80s` has patterns", name->text);
        return NULL;
    }
    struct source *source = arena_take(r->arena, sizeof *source);
    *source = (struct source){file[0], file[1], strlen(file[1])};
    const struct yaml *tree = yaml_read(r->arena, source, 0, r->diagnostics);
    return tree != NULL ? yaml_find(tree, "logs", NULL) : NULL;
}

static bool compile(struct reader *r, const struct yaml *value, struct line_pattern *into)
{
    const char *text = into->text = value->text;
    for (const struct line_part_info *part = line_parts; part < line_parts + PART_COUNT; part++) {
        const char *mark = arena_format(r->arena, "{%s}", part->name);
        const char *at = strstr(text, mark);
        if (at != NULL)
            text = arena_format(r->arena, "%.*s(?<%s>%s)%s", (int) (at - text), text, part->name,
                                part->expression, at + strlen(mark));
    }
    int error;
    size_t offset;
    into->code = pcre2_compile((PCRE2_SPTR) text, PCRE2_ZERO_TERMINATED,
                               PCRE2_CASELESS | PCRE2_NEVER_UTF, &error, &offset, NULL);
    if (error == PCRE2_ERROR_HEAP_FAILED)
        memory_is_out();
    if (into->code == NULL) {
        PCRE2_UCHAR message[160];
        (void) pcre2_get_error_message(error, message, sizeof message);
        complain(r, value, NULL, "wrong pattern: %s", (const char *) message);
        return false;
    }
    (void) pcre2_jit_compile(into->code, PCRE2_JIT_COMPLETE); /* else the interpreter matches */
    for (unsigned i = 0; i < PART_COUNT; i++)
        into->groups[i]
            = pcre2_substring_number_from_name(into->code, (PCRE2_SPTR) line_parts[i].name);
    return true;
}

/* A system's file also has keys and patterns that only `logs` can use. */
static bool read_entry(struct line_patterns *p, struct reader *r, const struct yaml *entry,
                       bool is_shipped)
{
    if (entry->kind != YAML_MAP || entry->count == 0 || (!is_shipped && entry->count > 1)) {
        complain(r, entry, NULL, "expected one event and its pattern, such as `leads: 'I lead'`");
        return false;
    }
    const struct yaml *key = entry->entries[0].key, *value = entry->entries[0].value;
    struct names names = {0};
    enum line_kind kind = LINE_IGNORE;
    for (; kind < LINE_KIND_COUNT && strcmp(key->text, line_kinds[kind].key) != 0; kind++)
        names_add(&names, line_kinds[kind].key);
    if (is_shipped
        && (kind == LINE_KIND_COUNT || yaml_find(entry, "then", NULL) != NULL
            || yaml_find(entry, "by", NULL) != NULL))
        return true;
    if (kind == LINE_KIND_COUNT) {
        complain(r, key, did_you_mean(r, key->text, key->length, &names), "unknown event `%.80s`",
                 key->text);
        return false;
    }
    struct line_pattern *added = &p->list[p->count++];
    added->kind = kind;
    return need_scalar(r, value, "a pattern") && compile(r, value, added);
}

static bool has_term(const struct line_pattern *p)
{
    return p->groups[PART_TERM] > 0 || p->groups[PART_HEX_TERM] > 0;
}

bool line_patterns_need_terms(struct line_patterns *p, struct reader *r, const struct yaml *at)
{
    /* A pattern `term` may match only the terms that a node learns from others. */
    for (const struct line_pattern *one = p->list; one < p->list + p->count; one++)
        p->has_terms |= one->kind == LINE_STANDS && has_term(one);
    if (!p->has_terms)
        complain(
            r, at,
            "add a pattern such as `stands: 'candidate in term {term}'`; if no line has the term, "
            "write `invariants: []`",
            "these invariants need terms, but no pattern `leads` or `stands` has {term}");
    return p->has_terms;
}

bool line_patterns_read(struct line_patterns *p, struct reader *r, const struct yaml *logs)
{
    const bool is_shipped = logs->kind == YAML_SCALAR;
    const struct yaml *list = is_shipped ? shipped_list(r, logs) : logs;
    if (list == NULL || !need_kind(r, list, YAML_LIST, "a system, or a list of patterns"))
        return false;
    p->list = arena_array(r->arena, list->count, sizeof *p->list);
    for (uint32_t i = 0; i < list->count; i++)
        if (!read_entry(p, r, list->entries[i].value, is_shipped))
            return false;
    p->system = is_shipped ? logs->text : NULL;
    bool finds_leaders = false;
    for (const struct line_pattern *one = p->list; one < p->list + p->count; one++)
        if (one->kind == LINE_LEADS) {
            finds_leaders = true;
            p->has_terms |= has_term(one);
        } else if (one->kind == LINE_STANDS || one->kind == LINE_TERM) {
            p->has_candidate_terms |= has_term(one);
        }
    if (!finds_leaders)
        complain(r, logs, NULL, "no pattern `leads` tells when the server becomes leader");
    return finds_leaders;
}

bool line_patterns_read_plain(struct line_patterns *p, struct reader *r, const struct yaml *list)
{
    if (list == NULL)
        return true;
    if (!need_kind(r, list, YAML_LIST, "a list of patterns"))
        return false;
    p->list = arena_array(r->arena, list->count, sizeof *p->list);
    for (; p->count < list->count; p->count++) {
        const struct yaml *value = list->entries[p->count].value;
        if (!need_scalar(r, value, "a pattern"))
            return false;
        p->list[p->count].kind = LINE_STOPS;
        if (!compile(r, value, &p->list[p->count]))
            return false;
    }
    return true;
}

bool line_patterns_show_step_down(const struct line_patterns *p)
{
    for (const struct line_pattern *one = p->list; one < p->list + p->count; one++) {
        const bool ends = (line_kinds[one->kind].traits & TRAIT_ENDS) != 0;
        const bool is_of_process
            = one->kind == LINE_STARTS || one->kind == LINE_STOPS || one->kind == LINE_CRASHED;
        if (one->kind == LINE_FOLLOWS || (ends && !is_of_process && one->kind != LINE_STANDS))
            return true;
    }
    return false;
}

struct line_pattern_facts line_pattern_at(const struct line_patterns *p, uint32_t index)
{
    struct line_pattern *one = &p->list[index];
    return (struct line_pattern_facts){one->kind, one->text, atomic_load(&one->has_matched)};
}

static struct span part_of(const struct line_pattern *p, enum line_part part, struct span line,
                           pcre2_match_data *data, int groups)
{
    const size_t *at = pcre2_get_ovector_pointer(data);
    const size_t k = 2 * (size_t) p->groups[part];
    if (p->groups[part] <= 0 || p->groups[part] >= groups || at[k] == PCRE2_UNSET)
        return (struct span){0};
    return (struct span){line.text + at[k], at[k + 1] - at[k]};
}

static struct line_event event_of(const struct line_pattern *p, struct span line,
                                  pcre2_match_data *data, int groups)
{
    struct line_event e = {.kind = p->kind,
                           .me = part_of(p, PART_ME, line, data, groups),
                           .peer = part_of(p, PART_PEER, line, data, groups)};
    if (e.peer.length == 0)
        e.peer = part_of(p, PART_PEER_NAME, line, data, groups);
    for (enum line_part part = PART_TERM; part <= PART_HEX_TERM; part++) {
        const struct span digits = part_of(p, part, line, data, groups);
        char text[19] = "";
        if (digits.length == 0 || digits.length >= sizeof text)
            continue;
        memcpy(text, digits.text, digits.length);
        e.has_term = true;
        e.term = strtoull(text, NULL, part == PART_TERM ? 10 : 16);
    }
    return e;
}

static int match_bytes(const struct line_pattern *pattern, struct span line, pcre2_match_data *data)
{
    const int groups = pcre2_match(pattern->code, (PCRE2_SPTR) line.text, line.length, 0,
                                   PCRE2_NOTEMPTY, data, NULL);
    if (groups == PCRE2_ERROR_NOMEMORY)
        memory_is_out();
    return groups;
}

/* Tries the line as it was printed, and then without colours. The groups are parts of `line`. */
static int match(const struct line_pattern *pattern, struct span line, pcre2_match_data *data)
{
    int groups = match_bytes(pattern, line, data);
    if (groups > 0 || line.length == 0 || memchr(line.text, '\033', line.length) == NULL)
        return groups;
    char *plain = memory_array(line.length, 1);
    const size_t length = colour_codes_remove(plain, line.text, line.length);
    groups = match_bytes(pattern, (struct span){plain, length}, data);
    free(plain);
    size_t *bounds = pcre2_get_ovector_pointer(data);
    for (int i = 0; i < groups; i++, bounds += 2)
        if (bounds[0] < bounds[1]) {
            bounds[0] = colour_codes_offset(line.text, line.length, bounds[0]);
            bounds[1] = colour_codes_offset(line.text, line.length, bounds[1] - 1) + 1;
        }
    return groups;
}

bool line_patterns_ignore(const struct line_patterns *p, struct span line)
{
    pcre2_match_data *data = memory_needed(pcre2_match_data_create(GROUPS_MAX, NULL));
    bool ignores = false;
    for (uint32_t i = 0; !ignores && i < p->count; i++)
        ignores = p->list[i].kind == LINE_IGNORE && match(&p->list[i], line, data) > 0;
    pcre2_match_data_free(data);
    return ignores;
}

int line_patterns_match(const struct line_patterns *p, struct span line,
                        struct line_event events[PATTERNS_PER_LINE_MAX])
{
    pcre2_match_data *data = memory_needed(pcre2_match_data_create(GROUPS_MAX, NULL));
    int count = 0;
    for (uint32_t i = 0; count < (int) PATTERNS_PER_LINE_MAX && i < p->count; i++) {
        const int groups = match(&p->list[i], line, data);
        if (groups > 0 && p->list[i].kind == LINE_IGNORE) {
            count = 0;
            break;
        }
        if (groups > 0) {
            atomic_store_explicit(&p->list[i].has_matched, true, memory_order_relaxed);
            events[count] = event_of(&p->list[i], line, data, groups);
            events[count++].pattern = i;
        }
    }
    pcre2_match_data_free(data);
    return count;
}
