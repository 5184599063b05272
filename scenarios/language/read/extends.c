#include "scenarios/language/read/extends.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/language/read/document.h"
#include "scenarios/language/read/merge.h"
#include "scenarios/language/text/arena_failure.h"
#include "scenarios/language/text/text_stream.h"
#include "scenarios/language/text/yaml_path.h"

/* document_extended() removes the key, so this one stands where no base is read. */
void read_extends(struct reader *r, const struct yaml *value, void *)
{
    complain(r, value,
             "write it at the top level of a file that the program `conclave` reads; to compare "
             "bases, use --vary extends=A,B",
             "`extends` cannot read a base here");
}

/* ---- Finding the bases ----------------------------------------------------------------------- */

struct search {
    struct reader *r;
    const struct base_readers *read;
    struct bases *found;
    const char
        *open[EXTENDS_FILES_MAX]; /* the identities of the bases whose bases are being read */
    uint32_t open_count;
    struct configuration_request configurations;
    const char *chosen; /* see merge_bases() */
};

static bool add_bases(struct search *s, const struct yaml *value, struct base_request request);

static bool is_open(const struct search *s, const char *identity)
{
    for (uint32_t i = 0; i < s->open_count; i++)
        if (strcmp(s->open[i], identity) == 0)
            return true;
    return false;
}

static bool is_found(const struct search *s, const char *identity)
{
    for (uint32_t i = 0; i < s->found->count; i++)
        if (strcmp(s->found->all[i].identity, identity) == 0)
            return true;
    return false;
}

static const struct yaml *scalar_or_null(const struct yaml *value)
{
    return value != NULL && value->kind == YAML_SCALAR && !yaml_is_empty(value) ? value : NULL;
}

/* The nearest file that says something about the cluster counts. */
static struct base_request request_below(struct base_request above, const struct yaml *root)
{
    const struct yaml *system = scalar_or_null(yaml_find(root, "system", NULL));
    const struct yaml *nodes
        = scalar_or_null(yaml_find(yaml_find(root, "cluster", NULL), "nodes", NULL));
    return (struct base_request){.system = system != NULL ? system : above.system,
                                 .nodes = nodes != NULL ? nodes : above.nodes};
}

/* A base that several files name counts once, below all of them. */
static bool add_base(struct search *s, struct base_request request)
{
    struct base base = {0};
    if (!need_scalar(s->r, request.path, "the path of a file")
        || !s->read->base(s->r, &request, &base))
        return false;
    if (is_open(s, base.identity)) {
        complain(s->r, request.path, NULL, "the bases form a circle: `%.200s` extends itself",
                 base.name);
        return false;
    }
    if (is_found(s, base.identity))
        return true;
    if (s->found->count + s->open_count + 1 == EXTENDS_FILES_MAX) {
        complain(s->r, request.path, NULL, "a scenario and its bases can be at most %u files",
                 EXTENDS_FILES_MAX);
        return false;
    }
    if (base.is_configuration)
        s->configurations.last = request;
    s->open[s->open_count++] = base.identity;
    const bool good
        = add_bases(s, yaml_find(base.root, "extends", NULL), request_below(request, base.root));
    s->open_count--;
    s->found->all[s->found->count++] = base;
    return good;
}

static bool add_bases(struct search *s, const struct yaml *value, struct base_request request)
{
    if (value == NULL || yaml_is_empty(value))
        return true;
    const bool is_list = value->kind == YAML_LIST;
    if (is_list && value->count >= EXTENDS_FILES_MAX) {
        complain(s->r, value, NULL, "a scenario and its bases can be at most %u files",
                 EXTENDS_FILES_MAX);
        return false;
    }
    for (uint32_t i = 0; i < (is_list ? value->count : 1); i++) {
        request.path = is_list ? value->entries[i].value : value;
        if (!add_base(s, request))
            return false;
    }
    return true;
}

static bool read_configurations(struct search *s, const struct yaml *own)
{
    struct base scenarios[EXTENDS_FILES_MAX];
    uint32_t count = 0;
    struct configuration_rules *rules = arena_take(s->r->arena, sizeof *rules);
    if (rules == NULL)
        return false;
    s->found->rules = rules;
    for (const struct base *b = s->found->all; b < s->found->all + s->found->count; b++) {
        if (!configuration_add(s->r, b->root, rules))
            return false;
        if (!b->is_configuration)
            scenarios[count++] = *b;
    }
    if (!configuration_add(s->r, own, rules))
        return false;
    if (count == s->found->count) {
        if (rules->key != NULL)
            complain(s->r, rules->key, "remove it, or extend the files of a real system",
                     "`configuration` has no effect, because no base is a configuration");
        return rules->key == NULL;
    }
    /* The final merge reports the errors. */
    struct diagnostics ignored = {0};
    struct reader quiet = {.arena = s->r->arena, .diagnostics = &ignored};
    s->configurations.scenario
        = merge_bases(&quiet, (struct bases){.all = scenarios, .count = count}, own, s->chosen);
    diagnostics_clear(&ignored);
    return !s->r->arena->failed && s->read->configurations(s->r, &s->configurations, s->found);
}

/* ---- The merged document --------------------------------------------------------------------- */

/* `system: etcd` only says what to read, so the configuration's `etcd 3.4` stays. */
static const struct yaml *with_version(const struct search *s, const struct yaml *root)
{
    const struct yaml *key, *system = yaml_find(root, "system", &key);
    const struct yaml *given = NULL;
    for (uint32_t i = 0; i < s->found->count; i++)
        if (s->found->all[i].is_configuration)
            given = yaml_find(s->found->all[i].root, "system", NULL);
    if (system == NULL || system != s->configurations.last.system || given == NULL)
        return root;
    const bool adds_version = strncmp(given->text, system->text, system->length) == 0
                              && given->text[system->length] == ' ';
    if (!adds_version || strchr(system->text, '/') != NULL)
        return root;
    return merge_set(s->r->arena, root, (struct yaml_entry){key, given});
}

static void write_entry(FILE *out, const struct yaml_entry *entry)
{
    const struct yaml *value = entry->value;
    const bool has_items = value->kind == YAML_LIST && value->count > 0;
    yaml_write(out, entry->key);
    fputs(has_items ? ":" : ": ", out);
    for (uint32_t i = 0; has_items && i < value->count; i++) {
        fputs("\n  - ", out);
        yaml_write(out, value->entries[i].value);
    }
    if (!has_items)
        yaml_write(out, value);
    fputc('\n', out);
}

/* False after a diagnostic, or if there is no memory. */
static bool write_text(struct reader *r, struct document *d)
{
    char *text = NULL;
    size_t length = 0;
    FILE *out = text_stream(&text, &length);
    for (uint32_t i = 0; out != NULL && i < d->root->count; i++)
        write_entry(out, &d->root->entries[i]);
    const bool is_written = out != NULL && ferror(out) == 0;
    const bool is_whole = out != NULL && fclose(out) == 0 && is_written && text != NULL;
    d->source.text = is_whole ? arena_text(&d->arena, text, length) : NULL;
    d->source.length = length;
    free(text);
    d->arena.failed |= d->source.text == NULL;
    return d->source.text != NULL && keeps_limit(r, d->root, LIMIT_FILE_SIZE, length);
}

static const struct yaml *read_replacement(struct reader *r, const char *replacement)
{
    static const char key[] = "extends=";
    struct source *source = arena_take(r->arena, sizeof *source);
    const char *text = arena_format(r->arena, "%s%s", key, replacement);
    if (source == NULL || text == NULL)
        return NULL;
    *source = (struct source){"--set", text, strlen(text)};
    return yaml_read(r->arena, source, strlen(key), r->diagnostics);
}

static bool extend(struct document *d, const struct document *own, const char *replacement,
                   struct search s, struct diagnostics *diagnostics)
{
    struct reader r = {.arena = &d->arena, .diagnostics = diagnostics};
    s.r = &r;
    s.found = &d->bases;
    struct base_request request = request_below((struct base_request){0}, own->root);
    request.is_of_command_line = replacement != NULL;
    const unsigned errors = diagnostics->count + diagnostics->omitted;
    const struct yaml *value = replacement != NULL ? read_replacement(&r, replacement)
                                                   : yaml_find(own->root, "extends", NULL);
    d->source.name = own->source.name;
    d->bases.all = arena_array(&d->arena, EXTENDS_FILES_MAX, sizeof *d->bases.all);
    if (value == NULL || d->bases.all == NULL || !add_bases(&s, value, request)
        || !read_configurations(&s, own->root))
        return false;
    d->root = merge_bases(&r, d->bases, own->root, s.chosen);
    if (d->root != NULL)
        d->root = with_version(&s, d->root);
    if (d->root == NULL || diagnostics->count + diagnostics->omitted > errors)
        return false;
    if (!document_complete(d, diagnostics) || !write_text(&r, d))
        return false;
    if (d->bases.observed != NULL)
        d->root = merge_maps(&d->arena, d->bases.observed, d->root);
    return !d->arena.failed;
}

static bool is_same_text(const char *a, const char *b)
{
    return a == NULL || b == NULL ? a == b : strcmp(a, b) == 0;
}

/* The section of the last algorithm or system among the changes; or NULL. */
static const char *chosen_section(struct arena *arena, const struct override *changes,
                                  unsigned count)
{
    while (count > 0 && !path_chooses_algorithm(changes[count - 1].key))
        count--;
    if (count == 0)
        return NULL;
    const char *text = changes[count - 1].value;
    const struct source source = {"--set", text, strlen(text)};
    struct diagnostics ignored = {0}; /* they come again when the change is applied */
    const struct yaml *name = yaml_read(arena, &source, 0, &ignored);
    arena->failed |= ignored.out_of_memory;
    diagnostics_clear(&ignored);
    return name != NULL && name->kind == YAML_SCALAR ? section_of(arena, name) : NULL;
}

const struct document *document_extended(struct document *document, const struct override *changes,
                                         unsigned change_count, const struct base_readers *read,
                                         struct diagnostics *diagnostics)
{
    const char *replacement = NULL;
    for (unsigned i = 0; i < change_count; i++)
        if (strcmp(changes[i].key, "extends") == 0)
            replacement = changes[i].value;
    if (replacement == NULL && yaml_find(document->root, "extends", NULL) == NULL)
        return document;
    const struct search search
        = {.read = read,
           .configurations = {.changes = changes, .change_count = change_count},
           .chosen = chosen_section(&document->arena, changes, change_count)};
    for (const struct extension *e = document->extensions; e != NULL; e = e->next)
        if (is_same_text(e->replacement, replacement) && is_same_text(e->chosen, search.chosen)
            && !e->document->bases.needs_changes)
            return e->document;
    struct extension *made = arena_take(&document->arena, sizeof *made);
    const char *copy = replacement == NULL
                           ? NULL
                           : arena_text(&document->arena, replacement, strlen(replacement));
    struct document *d = document->arena.failed ? NULL : arena_noted(calloc(1, sizeof *d));
    if (d != NULL && extend(d, document, replacement, search, diagnostics)) {
        *made = (struct extension){copy, search.chosen, d, document->extensions};
        document->extensions = made;
        return d;
    }
    diagnostics->out_of_memory |= d == NULL || d->arena.failed;
    document_free(d);
    return NULL;
}

/* ---- Questions ------------------------------------------------------------------------------- */

const struct source *document_source(const struct document *document)
{
    return &document->source;
}

struct bases document_bases(const struct document *document)
{
    return document->bases;
}

struct bases scenario_bases(const struct scenario *scenario)
{
    return ((const struct scenario_owner *) scenario)->document->bases;
}

const char *scenario_base_file(const struct scenario *scenario, const struct yaml *part)
{
    const struct bases bases = scenario_bases(scenario);
    /* The parts of a configuration have a source for each of its files, and all share one text. */
    for (uint32_t i = 0; part != NULL && i < bases.count; i++)
        if (part->source->text == bases.all[i].root->source->text)
            return part->source->name;
    return NULL;
}

/* ---- Stored scenarios ------------------------------------------------------------------------ */

bool document_set_stored_note(struct document *document, const char *note)
{
    document->stored_note = arena_text(&document->arena, note, strlen(note));
    return document->stored_note != NULL;
}

const char *scenario_stored_note(const struct scenario *scenario)
{
    return ((const struct scenario_owner *) scenario)->document->stored_note;
}
