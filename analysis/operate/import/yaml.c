/* Reads YAML and JSON with libfyaml. Unlike scenarios, configurations can have anchors, tags and
 * several documents. */
#include <errno.h>
#include <libfyaml.h>
#include <stdio.h>
#include <string.h>

#include "analysis/base/memory.h"
#include "analysis/operate/import/tree.h"
#include "scenarios/language/text/characters.h"
#include "scenarios/language/text/token_text.h"
#include "sim/assert.h"

#define VALUES_MAX 1000000u
#define FOLDED_MAX 16384u

struct anchor {
    const char *name;
    const struct tree *node;
    const struct anchor *next;
};

struct frame {
    struct tree *node;
    const char *key, *anchor;
    const struct tree *merged; /* the value of `<<` */
};

struct builder {
    const struct text *text;
    struct arena *arena;
    struct frame frames[IMPORT_DEPTH_MAX + 1]; /* the first one holds the documents */
    unsigned depth;
    const struct anchor *anchors;
    bool failed, reports;
};

/* ---- The tree ------------------------------------------------------------------------------ */

/* NULL: there is no such token. */
static const char *text_of(struct builder *t, struct fy_token *token)
{
    size_t length = 0;
    if (token == NULL)
        return NULL;
    const char *text = token_text(token, &length);
    return arena_text(t->arena, text, length);
}

static void name_node(struct builder *t, const char *name, const struct tree *node)
{
    if (name == NULL)
        return;
    struct anchor *anchor = arena_take(t->arena, sizeof *anchor);
    *anchor = (struct anchor){name, node, t->anchors};
    t->anchors = anchor;
}

static void append(struct builder *t, struct tree *parent, struct tree *node)
{
    *(parent->last != NULL ? &parent->last->next : &parent->first) = node;
    parent->last = node;
    node->next = NULL;
    parent->size += node->size;
    if (parent->size > VALUES_MAX)
        t->failed = !refuse(t->text, node->word.line, "write the values themselves",
                            "the aliases (`*name`) of this file make it too large");
}

/* Adds the node to the innermost list or mapping. In a mapping, every second node is a key. */
static void add(struct builder *t, struct tree *node)
{
    struct frame *frame = &t->frames[t->depth];
    if (frame->node->kind == TREE_MAP && frame->key == NULL) {
        frame->key = node->word.text;
        return;
    }
    node->key = or_empty(frame->key);
    frame->key = NULL;
    if (strcmp(node->key, "<<") == 0 && frame->merged == NULL)
        frame->merged = node;
    else
        append(t, frame->node, node);
}

/* Adds the entries of `from` whose keys the mapping lacks. */
static void merge(struct builder *t, struct tree *map, const struct tree *from)
{
    for (const struct tree *e = from->first; from->kind == TREE_MAP && e != NULL; e = e->next) {
        const struct tree *own = map->first;
        while (own != NULL && input_spend(t->text, 4) && strcmp(own->key, e->key) != 0)
            own = own->next;
        if (own == NULL && input_spend(t->text, sizeof *e)) {
            struct tree *copy = arena_take(t->arena, sizeof *copy);
            *copy = *e;
            append(t, map, copy);
        }
    }
}

static struct tree *new_node(struct builder *t, struct fy_event *event, enum tree_kind kind)
{
    struct tree *node = arena_take(t->arena, sizeof *node);
    const struct fy_mark *mark = fy_event_start_mark(event);
    *node = (struct tree){.kind = kind, .key = "", .word.text = "", .size = 1};
    node->word.line = t->text->line + (mark != NULL ? (unsigned) mark->line : 0);
    node->has_tag
        = is_one_of(or_empty(text_of(t, fy_event_get_tag_token(event))), "!reset !override");
    return node;
}

static void open_node(struct builder *t, struct fy_event *event, enum tree_kind kind,
                      struct fy_token *anchor)
{
    struct tree *node = new_node(t, event, kind);
    if (t->depth == IMPORT_DEPTH_MAX) {
        t->failed = true;
        (void) refuse(t->text, node->word.line, NULL,
                      "lists and mappings are nested more than %u deep", IMPORT_DEPTH_MAX);
        return;
    }
    t->frames[++t->depth] = (struct frame){.node = node, .anchor = text_of(t, anchor)};
}

static void close_node(struct builder *t)
{
    sim_assert(t->depth > 0); /* the parser only ends what it has begun */
    const struct frame frame = t->frames[t->depth--];
    if (frame.merged != NULL) {
        merge(t, frame.node, frame.merged);
        for (const struct tree *e = frame.merged->first;
             frame.merged->kind == TREE_LIST && e != NULL; e = e->next)
            merge(t, frame.node, e);
    }
    name_node(t, frame.anchor, frame.node);
    add(t, frame.node);
}

/* The scalar as the file has it, if its lines differ from those of its value; otherwise NULL. */
static const char *folded_text(struct builder *t, struct fy_event *event, const char *value)
{
    const struct fy_mark *begin = fy_event_start_mark(event), *end = fy_event_end_mark(event);
    if (begin == NULL || end == NULL || (begin->line == end->line && strchr(value, '\n') == NULL))
        return NULL;
    const size_t length = end->input_pos - begin->input_pos;
    return length <= FOLDED_MAX && end->input_pos <= t->text->length
               ? text_copy(t->arena, t->text->text + begin->input_pos, length)
               : "";
}

static void add_scalar(struct builder *t, struct fy_event *event)
{
    struct tree *node = new_node(t, event, TREE_SCALAR);
    struct fy_token *value = event->scalar.value;
    const char *text = text_of(t, value);
    node->word.text = text != NULL ? text : "";
    const enum fy_scalar_style style = value != NULL ? fy_token_scalar_style(value) : FYSS_PLAIN;
    node->quoted = style == FYSS_SINGLE_QUOTED || style == FYSS_DOUBLE_QUOTED;
    if (style == FYSS_PLAIN && (*node->word.text == '\0' || strcmp(node->word.text, "~") == 0))
        node->word.text = "null";
    if (style != FYSS_LITERAL)
        node->word.folded = folded_text(t, event, node->word.text);
    name_node(t, text_of(t, event->scalar.anchor), node);
    add(t, node);
}

static void add_alias(struct builder *t, struct fy_event *event)
{
    struct tree *node = new_node(t, event, TREE_SCALAR);
    const char *name = text_of(t, event->alias.anchor);
    const struct anchor *anchor = t->anchors;
    while (anchor != NULL && name != NULL && input_spend(t->text, 1)
           && strcmp(anchor->name, name) != 0)
        anchor = anchor->next;
    if (anchor != NULL)
        *node = *anchor->node;
    add(t, node);
}

static void take_event(struct builder *t, struct fy_event *event)
{
    switch (event->type) {
    case FYET_ALIAS:
        add_alias(t, event);
        return;
    case FYET_SCALAR:
        add_scalar(t, event);
        return;
    case FYET_SEQUENCE_START:
        open_node(t, event, TREE_LIST, event->sequence_start.anchor);
        return;
    case FYET_MAPPING_START:
        open_node(t, event, TREE_MAP, event->mapping_start.anchor);
        return;
    case FYET_SEQUENCE_END:
    case FYET_MAPPING_END:
        close_node(t);
        return;
    case FYET_DOCUMENT_START:
    case FYET_DOCUMENT_END:
    case FYET_NONE:
    case FYET_STREAM_START:
    case FYET_STREAM_END:
        return;
    }
}

/* ---- libfyaml ------------------------------------------------------------------------------ */

static void ignore_output(struct fy_diag *, void *, const char *, size_t)
{
}

/* The parser's message can quote the text, so only its place counts. Letters that nobody sees are a
 * frequent cause. */
static bool report(const struct builder *t, struct fy_diag *diag)
{
    const struct text *text = t->text;
    void *state = NULL;
    const struct fy_diag_error *error = fy_diag_errors_iterate(diag, &state);
    (void) memory_check_error(errno);
    if (!t->reports)
        return false;
    const unsigned before = error != NULL && error->line > 0 ? (unsigned) error->line - 1 : 0;
    const char *line = text->text, *suggestion = NULL;
    for (unsigned i = 0; i < before && strchr(line, '\n') != NULL; i++)
        line = strchr(line, '\n') + 1;
    const size_t length = strcspn(line, "\n");
    if (memchr(line, '\t', length) != NULL && strspn(line, " \t") > strspn(line, " "))
        suggestion = "YAML does not allow tabs as indentation; use spaces";
    else
        suggestion = invisible_character(line, length);
    return refuse(
        text, text->line + before,
        suggestion != NULL
            ? suggestion
            : "give the whole file; check indentation, quotes and brackets near this line",
        "this is not valid YAML");
}

/* In JSON, libfyaml counts CR LF as two lines. A blank has the same meaning there as CR. */
static const char *without_returns(struct builder *t)
{
    if (memchr(t->text->text, '\r', t->text->length) == NULL)
        return t->text->text;
    char *copy = arena_text(t->arena, t->text->text, t->text->length);
    for (size_t i = 0; i < t->text->length; i++)
        if (copy[i] == '\r')
            copy[i] = ' ';
    return copy;
}

static bool parse(struct builder *t, struct fy_parser *parser, struct fy_diag *diag, bool json)
{
    struct fy_event *event;
    const char *text = json ? without_returns(t) : t->text->text;
    errno = 0;
    if (fy_parser_set_string(parser, text, t->text->length) != 0)
        memory_is_out();
    while (!t->failed && input_good(t->text->input) && (event = fy_parser_parse(parser)) != NULL) {
        const bool last = event->type == FYET_STREAM_END;
        take_event(t, event);
        fy_parser_event_free(parser, event);
        if (last)
            break;
    }
    if (!t->failed && input_good(t->text->input) && fy_parser_get_stream_error(parser))
        return report(t, diag);
    return !t->failed && input_good(t->text->input);
}

const struct tree *tree_parse(const struct text *text, bool json, bool reports)
{
    struct arena *arena = text->input->arena;
    struct tree *documents = arena_take(arena, sizeof *documents);
    struct fy_diag_cfg diag_config;
    fy_diag_cfg_default(&diag_config);
    diag_config.fp = NULL;
    diag_config.output_fn = ignore_output;
    struct fy_diag *diag = memory_needed(fy_diag_create(&diag_config));
    fy_diag_set_collect_errors(diag, true);
    const struct fy_parse_cfg config
        = {.flags = FYPCF_QUIET | (json ? FYPCF_JSON_FORCE : FYPCF_JSON_NONE)
                    | FYPCF_SLOPPY_FLOW_INDENTATION,
           .diag = diag};
    struct fy_parser *parser = memory_needed(fy_parser_create(&config));
    *documents = (struct tree){.kind = TREE_LIST, .key = "", .word.text = ""};
    struct builder t
        = {.text = text, .arena = arena, .frames = {{.node = documents}}, .reports = reports};
    const bool good = parse(&t, parser, diag, json);
    fy_parser_destroy(parser);
    fy_diag_destroy(diag);
    return good ? documents : NULL;
}
