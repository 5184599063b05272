#include "analysis/program/server_file/placeholders.h"

#include <string.h>

#include "analysis/program/process/hosting.h"
#include "analysis/program/server_file/server.h"
#include "sim/observer.h"

#define NODE_FOLDER "/conclave" /* as in go/internal/machine */

enum word { NODE, NUMBER, ADDRESS, FOLDER, HERE, NODES, PEERS, SERVICES, INDEX, BIN, WORD_COUNT };
static const char *const words[WORD_COUNT]
    = {"node", "number", "address", "folder", "here", "nodes", "peers", "services", "index", "bin"};

/* ${name} or ${name:rest} */
struct placeholder {
    struct span name, rest;
    const char *end; /* NULL: the closing brace is missing */
};

static bool is(struct span span, const char *word)
{
    return span.length == strlen(word) && memcmp(span.text, word, span.length) == 0;
}

static struct placeholder parse(const char *dollar, const char *limit)
{
    struct placeholder p = {.name = {dollar + 2, strcspn(dollar + 2, ":} \n")}};
    const char *at = p.name.text + p.name.length;
    const char *rest = at + (*at == ':');
    for (int depth = 1; at < limit; at++) {
        depth += (*at == '{') - (*at == '}');
        if (depth == 0) {
            p.rest = (struct span){rest, (size_t) (at - rest)};
            p.end = at + 1;
            break;
        }
    }
    return p;
}

static bool fill(const struct placeholders *p, node_id node, struct span text, struct bytes *out,
                 struct placeholder *wrong);

/* Repeats the rest for each node of the list. The check looks at it once, also if it is empty. */
static bool fill_list(const struct placeholders *p, enum word list, struct span rest,
                      struct bytes *out, struct placeholder *wrong)
{
    static const char name[] = "${node}";
    const node_id first = list == SERVICES ? p->members : 0;
    const node_id end = list == SERVICES ? p->members + p->services : p->members;
    const char *separator = "";
    if (rest.length == 0)
        rest = (struct span){name, sizeof name - 1};
    if (p->hosting == NULL)
        return fill(p, 0, rest, out, wrong);
    for (node_id id = first; id < end; id++)
        if (list != PEERS || id != p->self) {
            bytes_add_text(out, separator);
            (void) fill(p, id, rest, out, wrong);
            separator = ",";
        }
    return true;
}

static const struct field *option_called(const struct placeholders *p, struct span name)
{
    for (uint32_t i = 0; i < p->hello->own_option_count; i++)
        if (is(name, p->hello->options[i].name))
            return &p->hello->options[i];
    return NULL;
}

static bool fill_option(const struct placeholders *p, struct placeholder found, struct bytes *out)
{
    const struct field *f = option_called(p, found.name);
    if (f == NULL || f->type == FIELD_RANGE)
        return false;
    const union program_option *value = (const void *) ((const char *) p->config + f->offset);
    if (f->type == FIELD_DURATION) {
        const bool is_number = is(found.rest, "ms");
        const bool is_whole = is_number || value->range.min % MILLISECOND == 0;
        bytes_add_number(out, "", value->range.min / (is_whole ? MILLISECOND : 1));
        if (!is_number)
            bytes_add_text(out, is_whole ? "ms" : "ns");
        return is_number || found.rest.length == 0;
    }
    if (f->type == FIELD_COUNT)
        bytes_add_number(out, "", value->count);
    else if (f->type == FIELD_CHOICE)
        bytes_add_text(out, f->choices[value->count]);
    else
        bytes_add_text(out, value->flag ? "true" : "false");
    return found.rest.length == 0;
}

static bool fill_one(const struct placeholders *p, node_id node, struct placeholder found,
                     struct bytes *out, struct placeholder *wrong)
{
    const bool is_service = node >= p->members;
    uint32_t number = node - p->members + 1;
    if (!is_service)
        number = hosting_number_of(p->hosting, node);
    enum word word = NODE;
    while (word < WORD_COUNT && !is(found.name, words[word]))
        word++;
    if (word >= INDEX && option_called(p, found.name) != NULL) /* older than these words */
        word = WORD_COUNT;
    switch (word) {
    case NODE:
        bytes_add_number(out, is_service ? "s" : "n", number);
        break;
    case NUMBER:
        bytes_add_number(out, "", number);
        break;
    case INDEX:
        bytes_add_number(out, "", number - 1);
        break;
    case ADDRESS:
        bytes_add_number(out, is_service ? "10.1." : "10.0.", number / 256);
        bytes_add_number(out, ".", number % 256);
        break;
    case FOLDER:
        bytes_add_text(out, NODE_FOLDER);
        break;
    case HERE:
        bytes_add_text(out, p->here);
        break;
    case BIN:
        if (p->program != NULL)
            bytes_add(out, p->program, (size_t) (strrchr(p->program, '/') - p->program));
        break;
    case NODES:
    case PEERS:
    case SERVICES:
        return fill_list(p, word, found.rest, out, wrong);
    case WORD_COUNT:
        return fill_option(p, found, out);
    }
    return found.rest.length == 0;
}

/* False: *wrong is the first wrong placeholder. "$${" stands for "${". */
static bool fill(const struct placeholders *p, node_id node, struct span text, struct bytes *out,
                 struct placeholder *wrong)
{
    for (const char *at = text.text, *end = at + text.length; at < end;) {
        if (strncmp(at, "${", 2) != 0) {
            const bool is_escape = strncmp(at, "$${", 3) == 0;
            const bool ends_word = p->splits && strchr(" \t\n", *at) != NULL;
            bytes_add(out, ends_word ? "" : at, 1);
            at += 1 + is_escape;
            continue;
        }
        *wrong = parse(at, end);
        at = wrong->end;
        if (at == NULL || !fill_one(p, node, *wrong, out, wrong))
            return false;
    }
    return true;
}

void placeholders_check(const struct placeholders *p, struct reader *r, const struct yaml *text)
{
    struct bytes out = {0};
    struct placeholder wrong = {0};
    struct names names = {0};
    const bool good = fill(p, 0, (struct span){text->text, text->length}, &out, &wrong);
    bytes_free(&out);
    if (good)
        return;
    for (uint32_t i = 0; i < WORD_COUNT + p->hello->own_option_count; i++)
        names_add(&names, i < WORD_COUNT ? words[i] : p->hello->options[i - WORD_COUNT].name);
    bool is_known = false;
    for (size_t i = 0; i < names.count; i++)
        is_known |= is(wrong.name, names.items[i]);
    const int length = (int) wrong.name.length;
    if (wrong.end == NULL)
        complain(r, text, NULL, "`${%.*s` lacks its `}`", length, wrong.name.text);
    else if (is_known)
        complain(r, text, "a text can follow only a list, and `ms` a duration; a range has no form",
                 "cannot fill in `${%.*s`", (int) (wrong.end - wrong.name.text), wrong.name.text);
    else
        complain(r, text, did_you_mean(r, wrong.name.text, wrong.name.length, &names),
                 "unknown placeholder `${%.*s}`", length, wrong.name.text);
}

void placeholders_fill(const struct placeholders *p, node_id node, const struct yaml *text,
                       struct bytes *out)
{
    struct placeholder wrong;
    (void) fill(p, node, (struct span){text->text, text->length}, out, &wrong);
}

/* ---- JSON ------------------------------------------------------------------------------------ */

static struct bytes filled_in(const struct placeholders *p, const struct yaml *text)
{
    struct bytes filled = {0};
    placeholders_fill(p, p->self, text, &filled);
    return filled;
}

/* A file keeps the newlines at the end of its block scalar, because some parsers need one. */
enum use { AS_VALUE, AS_FILE };

static void add_filled(const struct placeholders *p, const struct yaml *text, enum use use,
                       struct bytes *out)
{
    struct bytes filled = filled_in(p, text);
    for (uint32_t i = 0; use == AS_FILE && i < text->final_newlines; i++)
        bytes_add_text(&filled, "\n");
    bytes_add_string(out, filled.at, filled.length);
    bytes_free(&filled);
}

/* Only white space in the text separates words, not that in a value. Empty words are dropped. */
static void add_words(struct placeholders p, const struct yaml *text, struct bytes *out)
{
    p.splits = true;
    struct bytes filled = filled_in(&p, text);
    const char *separator = "";
    for (size_t at = 0; at < filled.length; at += strlen(filled.at + at) + 1)
        if (filled.at[at] != '\0') {
            bytes_add_text(out, separator);
            bytes_add_string(out, filled.at + at, strlen(filled.at + at));
            separator = ",";
        }
    bytes_free(&filled);
}

static void add_entries(const struct placeholders *p, const struct yaml *all, enum use use,
                        struct bytes *out)
{
    for (uint32_t i = 0; all != NULL && i < all->count; i++) {
        const struct yaml *key = all->entries[i].key;
        bytes_add_text(out, i == 0 ? "" : ",");
        if (key != NULL) {
            bytes_add_string(out, key->text, key->length);
            bytes_add_text(out, ":");
        }
        add_filled(p, all->entries[i].value, use, out);
    }
}

/* Adds the keys of a part, without braces. */
static void add_part(const struct placeholders *of_node, const struct server_part *part,
                     struct bytes *out)
{
    struct placeholders of_part = *of_node;
    const struct placeholders *p = &of_part;
    of_part.program = part->path;
    bytes_add_text(out, "\"command\":[");
    if (part->command->kind == YAML_SCALAR)
        add_words(*p, part->command, out);
    else
        add_entries(p, part->command, AS_VALUE, out);
    bytes_add_text(out, "],\"environment\":{");
    add_entries(p, part->environment, AS_VALUE, out);
    bytes_add_text(out, "},\"files\":{");
    add_entries(p, part->files, AS_FILE, out);
    bytes_add_text(out, "}");
    if (part->first_files != NULL) {
        bytes_add_text(out, ",\"first_files\":{");
        add_entries(p, part->first_files, AS_FILE, out);
        bytes_add_text(out, "}");
    }
    const sim_ns delay = part->start_at - world_now(p->hosting->run->world);
    if (delay > 0)
        bytes_add_number(out, ",\"start_delay\":", delay);
    if (part->start_spread > 0)
        bytes_add_number(out, ",\"start_spread\":", part->start_spread);
    if (part->is_native) {
        bytes_add_text(out, ",\"program\":");
        bytes_add_string(out, part->path, strlen(part->path));
        bytes_add_text(out, ",\"here\":");
        bytes_add_string(out, p->here, strlen(p->here));
    }
    const char *beneath = p->hosting->program->server->beneath;
    if (beneath != NULL) {
        bytes_add_text(out, ",\"beneath\":");
        bytes_add_string(out, beneath, strlen(beneath));
    }
    if (part->user != NULL) {
        bytes_add_text(out, ",\"user\":");
        bytes_add_string(out, part->user, strlen(part->user));
    }
}

/* The client's host runs `setup` first. Without a client, that is its only command. */
static void add_setup(const struct placeholders *p, const struct server_part *part,
                      struct bytes *out)
{
    const struct server *s = p->hosting->program->server;
    if (part == &s->setup) {
        bytes_add_text(out, ",\"is_setup\":true");
    } else if (part == &s->client && s->setup.path != NULL) {
        bytes_add_text(out, ",\"setup\":{");
        add_part(p, &s->setup, out);
        bytes_add_text(out, "}");
    }
}

/* The lives keep the names, because a pattern's {peer} can be one. */
static void add_hostnames(const struct placeholders *p, struct bytes *out)
{
    const struct hosting *h = p->hosting;
    const struct scenario *s = world_scenario(h->run->world);
    const char *before = "\"";
    bytes_add_text(out, ",\"hostnames\":{");
    for (node_id id = 0; id < p->members + p->services + scenario_has_client_host(s); id++) {
        const node_id node = id < p->members ? hosting_number_of(h, id) - 1 : id;
        const struct yaml *text = server_part_of(h->program->server, s, node)->hostname;
        char *kept = h->lives[node].hostname;
        struct bytes name = {0};
        if (text == NULL)
            continue;
        placeholders_fill(p, id, text, &name);
        (void) snprintf(kept, HOSTNAME_SIZE, "%s", name.length > 0 ? name.at : "");
        bytes_free(&name);
        hosting_add_host(h, out, before, node);
        bytes_add_text(out, "\":");
        bytes_add_string(out, kept, strlen(kept));
        before = ",\"";
    }
    bytes_add_text(out, "}");
}

static void keep_ids(const struct placeholders *p)
{
    const struct hosting *h = p->hosting;
    for (node_id id = 0; h->program->server->id != NULL && id < p->members; id++) {
        struct life *life = &h->lives[hosting_number_of(h, id) - 1];
        struct bytes text = {0};
        placeholders_fill(p, id, h->program->server->id, &text);
        (void) snprintf(life->own_id, sizeof life->own_id, "%s", text.length > 0 ? text.at : "");
        bytes_free(&text);
    }
}

void placeholders_write(const struct placeholders *p, const struct server_part *part,
                        struct bytes *out)
{
    bytes_add_text(out, ",\"server\":{");
    add_part(p, part, out);
    add_setup(p, part, out);
    keep_ids(p);
    if (part->is_native)
        add_hostnames(p, out);
    bytes_add_text(out, "}");
}
