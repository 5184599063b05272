#include "scenarios/language/text/yaml.h"

#include <errno.h>
#include <libfyaml.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/language/text/arena_failure.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/characters.h"
#include "scenarios/language/text/token_text.h"
#include "scenarios/language/text/yaml_aliases.h"
#include "scenarios/language/text/yaml_errors.h"
#include "sim/assert.h"

#define CALL_LENGTH_MAX 512 /* limit for a call like uniform(5ms, 10ms) inside [ ] or { } */

struct frame {
    struct yaml *node;
    struct yaml_entry *entries;
    uint32_t capacity;
    const struct yaml *key; /* a key that still has no value */
};

struct builder {
    struct arena *arena;
    const struct source *source;
    size_t offset;  /* where the text begins in the source */
    size_t reached; /* end of the part that was parsed without an error */
    struct diagnostics *diagnostics;
    struct frame frames[YAML_DEPTH_MAX];
    unsigned depth;
    const struct yaml *root;
    struct yaml_anchor anchors;
    size_t repeated; /* the size of all that aliases have repeated so far */
    bool failed;
};

/* Nearly all letters are, so the checks of characters ask this first. */
static bool is_plain_ascii(char c)
{
    return c >= ' ' && c <= '~';
}

static void refuse(struct builder *b, size_t offset, const char *message)
{
    b->failed = true;
    yaml_complain(b->diagnostics, b->source, offset, NULL, "%s", message);
}

/* ---- Text that libfyaml is not shown ------------------------------------------------------- */

static bool text_is_clean(struct builder *b)
{
    const struct source *source = b->source;
    if (source->length > YAML_LENGTH_MAX) {
        char text[LIMIT_TEXT_MAX];
        diagnostics_add(b->diagnostics, source->name, 0, 0, NULL, 0, NULL, "%s",
                        limit_write(text, LIMIT_FILE_SIZE));
        return false;
    }
    for (size_t i = 0; i < source->length;) {
        if (is_plain_ascii(source->text[i])) {
            i++;
            continue;
        }
        size_t bytes = utf8_length((const unsigned char *) source->text + i, source->length - i);
        if (bytes == 0)
            refuse(b, i, "this is not UTF-8 text"); /* files get an error from encoding_read() */
        else if (is_control_character((const unsigned char *) source->text + i, source->length - i))
            refuse(b, i, "a scenario cannot contain control characters");
        if (b->failed)
            return false;
        i += bytes;
    }
    return true;
}

/* ---- Building the tree --------------------------------------------------------------------- */

static struct yaml *new_node(struct builder *b, struct fy_event *event, enum yaml_kind kind)
{
    struct yaml *node = arena_take(b->arena, sizeof *node);
    if (node == NULL) {
        b->failed = true;
        return NULL;
    }
    node->kind = kind;
    node->source = b->source;
    const struct fy_mark *mark = fy_event_start_mark(event);
    const struct fy_mark *end = fy_event_end_mark(event);
    node->line = 1;
    node->column = 1;
    node->begin = node->end = b->offset;
    if (mark != NULL) {
        node->begin = b->offset + mark->input_pos;
        node->line = (unsigned) mark->line + 1;
        node->column = (unsigned) mark->column + 1;
        if (mark->line == 0)
            node->column += (unsigned) b->offset;
    }
    node->end = end != NULL ? b->offset + end->input_pos : node->begin;
    return node;
}

/* The number of `(` minus the number of `)`. */
static int open_brackets(const char *text, size_t length)
{
    int open = 0;
    for (size_t i = 0; i < length; i++)
        open += text[i] == '(' ? 1 : text[i] == ')' ? -1 : 0;
    return open;
}

/* Whether the text begins like an expression of its own: `3 < elections`. */
static bool begins_expression(const char *text)
{
    text += strspn(text, "0123456789.%abcdefghijklmnopqrstuvwxyz");
    text += strspn(text, " ");
    return *text != '\0' && strchr("<>=!+-*/\xE2", *text) != NULL;
}

/* Whether the comma between the values is the point of a number. This is clear if the values cannot
 * stand alone: in `{loss: 0,5%}` the second one would be a key without a value, and in
 * `[availability > 99,9%]` an expression without a comparison. */
static bool is_decimal_comma(const struct builder *b, const struct yaml *value,
                             const struct yaml *next, bool in_list)
{
    const char *text = b->source->text;
    if (next->begin != value->end + 1 || text[value->end] != ',' || !is_digit(text[next->begin])
        || !is_digit(text[value->end - 1]))
        return false;
    return !in_list || (strpbrk(value->text, "<>=\xE2") != NULL && !begins_expression(next->text));
}

/* No plain scalar begins with `*`. */
static bool is_alias(const struct builder *b, const struct yaml *scalar)
{
    return b->source->text[scalar->begin] == '*';
}

/* Inside [ ] and { }, YAML ends a value at a comma, even in `uniform(5ms, 10ms)` and `0,5%`. This
 * function joins the pieces again. It returns true if `next` was the rest of `last`. */
static bool join(struct builder *b, const struct yaml_entry *last, const struct yaml *next,
                 bool in_list)
{
    const struct yaml *value = last->value;
    if (value->kind != YAML_SCALAR || !value->plain || next->kind != YAML_SCALAR || !next->plain
        || value->length == 0 || next->length == 0)
        return false;
    if (is_alias(b, value) || next->uses_anchors)
        return false;
    if (open_brackets(value->text, value->length) <= 0
        && !is_decimal_comma(b, value, next, in_list))
        return false;
    if (next->end - value->begin > CALL_LENGTH_MAX)
        return false;
    char *text = arena_text(b->arena, b->source->text + value->begin, next->end - value->begin);
    if (text == NULL) {
        b->failed = true;
        return true;
    }
    struct yaml *joined = (struct yaml *) value; /* in place, because an anchor may name it */
    joined->end = next->end;
    joined->text = text;
    joined->length = next->end - value->begin;
    return true;
}

static void append(struct builder *b, struct frame *frame, const struct yaml *key,
                   const struct yaml *value)
{
    struct yaml *node = frame->node;
    if (node->count > 0) {
        struct yaml_entry *last = &frame->entries[node->count - 1];
        if (key == NULL
                ? join(b, last, value, true)
                : value->kind == YAML_SCALAR && value->length == 0 && join(b, last, key, false))
            return;
    }
    if (node->count == frame->capacity) {
        uint32_t capacity = frame->capacity * 2 + 4;
        struct yaml_entry *entries = arena_array(b->arena, capacity, sizeof *entries);
        if (entries == NULL) {
            b->failed = true;
            return;
        }
        if (node->count > 0)
            memcpy(entries, frame->entries, node->count * sizeof *entries);
        frame->entries = entries;
        frame->capacity = capacity;
    }
    frame->entries[node->count++] = (struct yaml_entry){key, value};
    node->entries = frame->entries;
}

/* Gives a missing value the place of its key. */
static void place_behind(struct yaml *nothing, const struct yaml *key)
{
    nothing->line = key->line;
    nothing->column = key->column;
    nothing->begin = nothing->end = key->begin;
}

static void add(struct builder *b, struct yaml *node)
{
    if (b->depth == 0) {
        b->root = node;
        return;
    }
    struct frame *frame = &b->frames[b->depth - 1];
    frame->node->uses_anchors |= node->uses_anchors;
    if (frame->node->kind == YAML_LIST) {
        append(b, frame, NULL, node);
    } else if (frame->key == NULL) {
        if (node->kind != YAML_SCALAR)
            refuse(b, node->begin, "a key must be text, not a list or a mapping");
        frame->key = node;
    } else {
        if (node->kind == YAML_SCALAR && node->length == 0 && node->plain)
            place_behind(node, frame->key);
        append(b, frame, frame->key, node);
        frame->key = NULL;
    }
}

/* `anchor` is NULL if the node has none. */
static bool name_node(struct builder *b, struct yaml *node, struct fy_token *anchor)
{
    if (anchor == NULL)
        return true;
    size_t length = 0;
    const char *name = token_text(anchor, &length);
    node->uses_anchors = true;
    if (name == NULL || !yaml_anchor_set(b->arena, &b->anchors, name, length, node))
        b->arena->failed = b->failed = true;
    return !b->failed;
}

static void open_collection(struct builder *b, struct fy_event *event, enum yaml_kind kind,
                            struct fy_token *anchor)
{
    struct yaml *node = new_node(b, event, kind);
    if (node == NULL || !name_node(b, node, anchor))
        return;
    if (b->depth == YAML_DEPTH_MAX) {
        char text[LIMIT_TEXT_MAX];
        refuse(b, node->begin, limit_write(text, LIMIT_NESTING));
        return;
    }
    if (b->depth > 0 && b->frames[b->depth - 1].node->kind == YAML_MAP
        && b->frames[b->depth - 1].key == NULL) {
        refuse(b, node->begin, "a key must be text, not a list or a mapping");
        return;
    }
    b->frames[b->depth++] = (struct frame){.node = node};
}

static int by_text_then_place(const void *a, const void *b)
{
    const struct yaml *left = *(const struct yaml *const *) a;
    const struct yaml *right = *(const struct yaml *const *) b;
    int order = strcmp(left->text, right->text);
    return order != 0 ? order : left->begin < right->begin ? -1 : left->begin > right->begin;
}

static void refuse_duplicates(struct builder *b, const struct yaml *map)
{
    if (map->count < 2)
        return;
    const struct yaml **keys = arena_noted(malloc(map->count * sizeof *keys));
    if (keys == NULL) {
        b->diagnostics->out_of_memory = true;
        b->failed = true;
        return;
    }
    for (uint32_t i = 0; i < map->count; i++)
        keys[i] = map->entries[i].key;
    qsort(keys, map->count, sizeof *keys, by_text_then_place);
    for (uint32_t i = 1; i < map->count; i++) {
        if (strcmp(keys[i - 1]->text, keys[i]->text) != 0)
            continue;
        b->failed = true;
        yaml_complain(b->diagnostics, keys[i]->source, keys[i]->begin, NULL,
                      "duplicate key `%.80s`; the first one is in line %u", keys[i]->text,
                      keys[i - 1]->line);
    }
    free(keys);
}

static void close_collection(struct builder *b, struct fy_event *event)
{
    sim_assert(b->depth > 0); /* the parser only ends what it has begun */
    struct frame *frame = &b->frames[--b->depth];
    sim_assert(frame->node != NULL);
    const struct fy_mark *end = fy_event_end_mark(event);
    if (end != NULL && b->offset + end->input_pos > frame->node->end)
        frame->node->end = b->offset + end->input_pos;
    if (frame->node->kind == YAML_MAP)
        refuse_duplicates(b, frame->node);
    if (frame->node->kind == YAML_MAP && !b->failed)
        b->failed = !yaml_merge(b->arena, frame->node, b->diagnostics);
    add(b, frame->node);
}

/* Finds control characters that came from an escape like `"\e"`. Titles and names are printed to
 * terminals, so these characters are refused. */
static bool has_control_character(const char *text, size_t length)
{
    for (size_t i = 0; i < length; i++) {
        if (is_plain_ascii(text[i]))
            continue;
        if (text[i] == '\r' || is_control_character((const unsigned char *) text + i, length - i))
            return true;
    }
    return false;
}

static void add_scalar(struct builder *b, struct fy_event *event)
{
    struct yaml *node = new_node(b, event, YAML_SCALAR);
    if (node == NULL || !name_node(b, node, event->scalar.anchor))
        return;
    struct fy_token *token = event->scalar.value;
    size_t length = 0;
    const char *text = token != NULL ? token_text(token, &length) : "";
    node->plain = token == NULL || fy_token_scalar_style(token) == FYSS_PLAIN;
    if (text != NULL && memchr(text, '\0', length) != NULL) {
        refuse(b, node->begin, "a scenario cannot contain a NUL byte");
        return;
    }
    if (text != NULL && has_control_character(text, length)) {
        refuse(b, node->begin, "a scenario cannot contain control characters");
        return;
    }
    if (node->plain && b->depth > 0
        && !yaml_lines_are_indented(b->diagnostics, node, b->frames[b->depth - 1].node)) {
        b->failed = true;
        return;
    }
    /* `latency: >` with the value on the next line: the line's end is no part of the value. */
    bool block = token != NULL
                 && (fy_token_scalar_style(token) == FYSS_FOLDED
                     || fy_token_scalar_style(token) == FYSS_LITERAL);
    for (; block && length > 0 && text != NULL && text[length - 1] == '\n'; length--)
        node->final_newlines++;
    node->text = text != NULL ? arena_text(b->arena, text, length) : NULL;
    node->length = length;
    if (node->text == NULL) {
        b->arena->failed = true;
        b->failed = true;
        return;
    }
    add(b, node);
}

/* Whether the value may be repeated at this byte; if not, there is a diagnostic. */
static bool may_repeat(struct builder *b, const struct yaml *value, size_t at)
{
    char text[LIMIT_TEXT_MAX];
    for (unsigned i = 0; i < b->depth; i++)
        if (b->frames[i].node == value) {
            refuse(b, at, "an alias cannot stand inside the value that it names");
            return false;
        }
    const struct yaml_extent extent = yaml_extent(value);
    b->repeated += extent.size;
    if (b->source->length + b->repeated > limit_infos[LIMIT_ALIASES].most)
        refuse(b, at, limit_write(text, LIMIT_ALIASES));
    else if (b->depth + extent.depth > YAML_DEPTH_MAX)
        refuse(b, at, limit_write(text, LIMIT_NESTING));
    return !b->failed;
}

/* The alias keeps its own place for diagnostics, and shares the entries of its anchor. */
static void add_alias(struct builder *b, struct fy_event *event)
{
    size_t length = 0;
    const char *name = token_text(event->alias.anchor, &length);
    struct yaml *node = new_node(b, event, YAML_SCALAR);
    if (name == NULL || node == NULL) {
        b->arena->failed = b->failed = true;
        return;
    }
    if (node->begin > b->offset && b->source->text[node->begin - 1] == '*') {
        node->begin--;
        node->column--;
    }
    const struct yaml place = *node, *value = yaml_anchor_get(&b->anchors, name, length);
    if (value == NULL) {
        b->failed = true;
        yaml_complain(b->diagnostics, b->source, place.begin,
                      "an alias needs an earlier anchor in the same text; put quotes around a "
                      "text that begins with `*`",
                      "unknown alias `*%.*s`", (int) (length < 80 ? length : 80), name);
    } else if (may_repeat(b, value, place.begin)) {
        *node = *value;
        node->begin = place.begin;
        node->end = place.end;
        node->line = place.line;
        node->column = place.column;
        add(b, node);
    }
}

static bool has_no_tag(struct builder *b, struct fy_token *tag)
{
    if (tag == NULL)
        return true;
    const struct fy_mark *mark = fy_token_start_mark(tag);
    size_t at = b->offset + (mark != NULL ? mark->input_pos : 0);
    if (at > b->offset && b->source->text[at - 1] == '!')
        at--;
    refuse(b, at, "tags (`!name`) are not supported; remove the tag");
    return false;
}

static void take_event(struct builder *b, struct fy_event *event)
{
    switch (event->type) {
    case FYET_ALIAS:
        add_alias(b, event);
        return;
    case FYET_SCALAR:
        if (has_no_tag(b, event->scalar.tag))
            add_scalar(b, event);
        return;
    case FYET_SEQUENCE_START:
        if (has_no_tag(b, event->sequence_start.tag))
            open_collection(b, event, YAML_LIST, event->sequence_start.anchor);
        return;
    case FYET_MAPPING_START:
        if (has_no_tag(b, event->mapping_start.tag))
            open_collection(b, event, YAML_MAP, event->mapping_start.anchor);
        return;
    case FYET_SEQUENCE_END:
    case FYET_MAPPING_END:
        close_collection(b, event);
        return;
    case FYET_DOCUMENT_START:
        if (b->root != NULL) {
            const struct fy_mark *mark = fy_event_start_mark(event);
            refuse(b, b->offset + (mark != NULL ? mark->input_pos : 0),
                   "a scenario must be one YAML document; a second document begins here");
        }
        return;
    case FYET_NONE:
    case FYET_STREAM_START:
    case FYET_STREAM_END:
    case FYET_DOCUMENT_END:
        return;
    }
}

/* ---- libfyaml ------------------------------------------------------------------------------ */

/* The byte offset of a line and column. Both count from 1 in the parsed text. */
static size_t offset_of(const struct builder *b, int line, int column)
{
    size_t at = b->offset;
    for (; line > 1 && at < b->source->length; at++)
        line -= b->source->text[at] == '\n';
    for (; column > 1 && at < b->source->length && b->source->text[at] != '\n'; column--) {
        at++;
        while (at < b->source->length && ((unsigned char) b->source->text[at] & 0xC0) == 0x80)
            at++;
    }
    return at;
}

/* libfyaml stops without a message if it runs out of memory, and for some texts like `%YAML
 * 9.9`. */
static void report_errors(struct builder *b, struct fy_diag *diag)
{
    void *state = NULL;
    const struct fy_diag_error *error = fy_diag_errors_iterate(diag, &state);
    if (errno == ENOMEM)
        arena_note_failure();
    if (error == NULL && errno == ENOMEM) {
        b->diagnostics->out_of_memory = true;
        return;
    }
    if (error == NULL) {
        refuse(b, b->reached, "invalid YAML, or an unsupported version of YAML");
        return;
    }
    /* Only the first error is reported, because the others may follow from it. */
    yaml_complain_invalid(b->diagnostics, b->source, offset_of(b, error->line, error->column),
                          error->msg);
}

static void parse(struct builder *b, struct fy_parser *parser)
{
    struct fy_event *event;
    while (!b->failed && (event = fy_parser_parse(parser)) != NULL) {
        bool last = event->type == FYET_STREAM_END;
        const struct fy_mark *end = fy_event_end_mark(event);
        if (end != NULL)
            b->reached = b->offset + end->input_pos;
        take_event(b, event);
        fy_parser_event_free(parser, event);
        if (last)
            return;
    }
}

static void ignore_output(struct fy_diag *, void *, const char *, size_t)
{
}

const struct yaml *yaml_read(struct arena *arena, const struct source *source, size_t offset,
                             struct diagnostics *diagnostics)
{
    struct builder b = {.arena = arena,
                        .source = source,
                        .offset = offset,
                        .reached = offset,
                        .diagnostics = diagnostics};
    if (!text_is_clean(&b))
        return NULL;
    struct fy_diag_cfg diag_config;
    fy_diag_cfg_default(&diag_config);
    diag_config.fp = NULL;
    diag_config.output_fn = ignore_output;
    struct fy_diag *diag = arena_noted(fy_diag_create(&diag_config));
    if (diag == NULL) {
        diagnostics->out_of_memory = true;
        return NULL;
    }
    fy_diag_set_collect_errors(diag, true);
    struct fy_parse_cfg config
        = {.flags = FYPCF_QUIET | FYPCF_JSON_NONE | FYPCF_DEFAULT_VERSION_1_2, .diag = diag};
    struct fy_parser *parser = fy_parser_create(&config);
    if (parser == NULL
        || fy_parser_set_string(parser, source->text + offset, source->length - offset) != 0) {
        arena_note_failure();
        diagnostics->out_of_memory = true;
        b.failed = true;
    } else {
        errno = 0;
        parse(&b, parser);
        if (!b.failed && fy_parser_get_stream_error(parser)) {
            report_errors(&b, diag);
            b.failed = true;
        }
    }
    if (parser != NULL)
        fy_parser_destroy(parser);
    fy_diag_destroy(diag);
    if (arena->failed)
        diagnostics->out_of_memory = true;
    if (!b.failed && b.root == NULL) {
        struct yaml *nothing = arena_take(arena, sizeof *nothing);
        if (nothing == NULL) {
            diagnostics->out_of_memory = true;
            return NULL;
        }
        *nothing = (struct yaml){.plain = true,
                                 .source = source,
                                 .begin = offset,
                                 .end = offset,
                                 .line = 1,
                                 .column = (unsigned) offset + 1,
                                 .text = ""};
        return nothing;
    }
    return b.failed ? NULL : b.root;
}
