/* Finds the objects and the calls of MongoDB's shells in any text, because scripts of all languages
 * quote them: `{members: […]}`, `rs.add(…)` and `cfg.members[0].priority = 2`. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "analysis/operate/import/items.h"
#include "scenarios/language/text/ascii.h"

struct finder {
    const struct text *outer;
    struct text set; /* its process is that of the last set */
    const char *end;
    unsigned line, member_count;
    bool begun;
    bool loops; /* a call can then add any number of members */
};

/* Without lines of comments, and without the backslashes of a shell. */
static const char *unescaped(const struct text *text)
{
    char *copy = arena_take(text->input->arena, text->length + 1), *to = copy;
    for (const char *at = text->text; *at != '\0';) {
        const char *first = at + strspn(at, " \t"), *end = at + strcspn(at, "\n");
        for (; at < end; at++)
            if (*at != '\\' && *first != '#' && !starts_with(first, "//"))
                *to++ = *at;
        if (*at != '\0')
            *to++ = *at++;
    }
    return copy;
}

static void begin_set(struct finder *f)
{
    f->set = begin_process(f->outer, PROCESS_FILE, "", f->line);
    f->member_count = 0;
    f->begun = true;
}

static size_t read_at(struct finder *f, const char *at, unsigned line, const char *path)
{
    f->set.text = at;
    f->set.length = (size_t) (f->end - at);
    f->set.line = line;
    const size_t length = read_object(&f->set, path);
    (void) input_spend(&f->set, length > 0 ? length : f->set.length);
    return length;
}

static void read_set(struct finder *f, const char *brace, unsigned line)
{
    begin_set(f);
    const bool whole = read_at(f, brace, line, "") > 0;
    struct process *p = f->set.process;
    if (!whole && p != f->outer->process)
        p->count = 0;
    for (uint32_t i = 0; i < p->count; i++)
        f->member_count += path_matches("members.#.host", p->items[i]->path);
}

static void read_added(struct finder *f, const char *at, bool arbiter)
{
    struct arena *arena = f->outer->input->arena;
    if (!f->begun)
        begin_set(f);
    if (f->member_count == 0) { /* nothing shows the members that the set had before */
        (void) items_add(&f->set, f->line, ITEM_SETTING, "members.0.host", NULL, ANY_NUMBER);
        f->member_count++;
    }
    const char *path = arena_format(arena, "members.%u", f->member_count++);
    at += strspn(at, " \t");
    const char *host = path_join(arena, path, "host");
    if (*at == '{' || *at == '"' || *at == '\'') {
        at += read_at(f, at, f->line, *at == '{' ? path : host);
        arbiter |= starts_with(at + strspn(at, ", "), "true");
    }
    const struct item *added = process_item(f->set.process, host);
    if (added == NULL || (f->loops && is_placeholder(added->value)))
        (void) items_add(&f->set, f->line, ITEM_SETTING, host, NULL, ANY_NUMBER);
    if (arbiter)
        (void) items_add(&f->set, f->line, ITEM_SETTING, path_join(arena, path, "arbiterOnly"),
                         NULL, "true");
}

/* `members[0].priority = 2`, `settings.electionTimeoutMillis = 4000` */
static void read_assigned(struct finder *f, const char *at)
{
    char path[80];
    size_t length = 0;
    for (; *at != '\0' && length < sizeof path
           && (isalnum((unsigned char) *at) || strchr(".[]", *at) != NULL);
         at++)
        if (*at != ']')
            path[length++] = (char) (*at == '[' ? '.' : *at);
    at += strspn(at, " ");
    if (at[0] != '=' || at[1] == '=')
        return;
    if (!f->begun)
        begin_set(f);
    struct process *p = f->set.process;
    const uint32_t before = p->count;
    (void) read_at(f, at + 1 + strspn(at + 1, " "), f->line,
                   text_copy(f->outer->input->arena, path, length));
    /* The new value takes the place of the old one. */
    for (uint32_t i = 0; i < before && p->count == before + 1 && input_spend(&f->set, 1); i++)
        if (strcmp(p->items[i]->path, p->items[before]->path) == 0) {
            item_use(p->items[i]);
            p->items[i] = p->items[--p->count];
        }
}

static bool begins_members(const char *at)
{
    if (!starts_with(at, "members"))
        return false;
    at += 7 + strspn(at + 7, "\"' \t");
    return *at == ':' && at[1 + strspn(at + 1, " \t\r\n")] == '[';
}

void read_replica_sets(const struct text *text)
{
    struct word braces[IMPORT_DEPTH_MAX];
    unsigned depth = 0;
    if (text->searched
        || (strstr(text->text, "members") == NULL && strstr(text->text, "rs.") == NULL))
        return;
    const char *at = unescaped(text);
    struct finder f = {.outer = text, .set = *text, .end = at + strlen(at), .line = text->line};
    f.loops = strstr(at, "for ") != NULL || strstr(at, "for(") != NULL
              || strstr(at, "forEach") != NULL || strstr(at, "while") != NULL;
    for (char before = ' '; *at != '\0' && input_good(text->input); before = *at++) {
        const bool word = !isalnum((unsigned char) before);
        f.line += *at == '\n';
        if (*at == '{' && depth < IMPORT_DEPTH_MAX) {
            braces[depth++] = (struct word){at, f.line, NULL};
        } else if (*at == '}' && depth > 0) {
            depth--;
        } else if (word && depth > 0 && begins_members(at)) {
            read_set(&f, braces[depth - 1].text, braces[depth - 1].line);
        } else if (word && starts_with(at, "rs.initiate()")) {
            begin_set(&f);
            (void) items_add(&f.set, f.line, ITEM_SETTING, "members.0.host", NULL, "0.0.0.0");
            f.member_count = 1;
        } else if (word && (starts_with(at, "rs.add(") || starts_with(at, "rs.addArb("))) {
            read_added(&f, at + (at[6] == 'A' ? 10 : 7), at[6] == 'A');
        } else if (starts_with(at, ".members[") || starts_with(at, ".settings")) {
            read_assigned(&f, at + 1);
        }
    }
}
