/* Turns documents of YAML and JSON into items, unless they are wrappers (containers.c). */
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/operate/import/tree.h"

const struct tree *tree_at(const struct tree *tree, const char *path)
{
    while (tree != NULL && *path != '\0') {
        const size_t length = strcspn(path, ".");
        tree = tree->first;
        while (tree != NULL && (strncmp(tree->key, path, length) != 0 || tree->key[length] != '\0'))
            tree = tree->next;
        path += length + (path[length] != '\0');
    }
    return tree;
}

const struct tree *tree_first(const struct tree *tree, const char *path)
{
    tree = tree_at(tree, path);
    return tree != NULL ? tree->first : NULL;
}

const char *tree_text(const struct tree *tree, const char *path)
{
    tree = tree_at(tree, path);
    return tree != NULL ? tree->word.text : "";
}

static void walk(const struct text *text, const char *path, const struct tree *tree,
                 unsigned depth);

static void walk_scalar(const struct text *text, const char *path, const struct tree *tree)
{
    const char *value = tree->word.text, *dot = strrchr(path, '.'), *end = strchr(value, '\n');
    const char *name = dot != NULL ? dot + 1 : path;
    if (is_capitals(name)) {
        add_variable(text, name, tree->word);
    } else if ((end != NULL && strpbrk(value, " =") != NULL) || *value == '{'
               || strstr(value, " --") != NULL) {
        const struct text inner = inner_text(text, tree->word);
        if (end != NULL && end[1] == '\0') /* or else a value that was folded */
            (void) items_add(text, tree->word.line, ITEM_SETTING, path, NULL, value);
        read_any(&inner);
    } else {
        (void) items_add(text, tree->word.line, tree->quoted ? ITEM_QUOTED : ITEM_SETTING, path,
                         NULL, value);
    }
}

/* `--name=value`, `name=value`, or `--name` and then its value. Returns the last entry taken. */
static const struct tree *walk_word(const struct text *text, const char *path,
                                    const struct tree *entry)
{
    struct arena *arena = text->input->arena;
    const char *word = entry->word.text, *begin = word + strspn(word, "-");
    const size_t length = strcspn(begin, "= \n");
    const char *name = text_copy(arena, begin, length), *value = "true";
    const unsigned line = entry->word.line;
    if (is_capitals(name) && add_assignment(text, entry->word))
        return entry;
    if (begin == word && (begin[length] != '=' || strchr(begin, ' ') != NULL)) {
        walk_scalar(text, path, entry);
        return entry;
    }
    if (begin[length] != '\0') {
        value = begin + length + 1;
    } else if (entry->next != NULL && *entry->next->word.text != '-') {
        entry = entry->next;
        value = entry->word.text;
    }
    const bool own = is_one_of(path, "args command");
    struct item *flag
        = items_add(text, line, ITEM_FLAG, path_join(arena, own ? "" : path, name), name, value);
    if (flag != NULL)
        flag->list_path = path;
    return entry;
}

/* An entry with a `name` has this name in its path, and others have their number. */
static void walk_list(const struct text *text, const char *path, const struct tree *list,
                      unsigned depth)
{
    struct arena *arena = text->input->arena;
    unsigned index = 0;
    ARRAY_APPEND(arena, text->process->list_paths, text->process->list_path_count, path);
    for (const struct tree *e = list->first; e != NULL && input_good(text->input);
         e = e->next, index++) {
        if (e->kind == TREE_SCALAR) {
            e = walk_word(text, path, e);
            continue;
        }
        const char *name = tree_text(e, "name");
        const struct tree *value = *name != '\0' ? tree_at(e, "value") : NULL;
        struct tree inside = value != NULL ? *value : *e;
        if (*inside.word.text != '\0' && strchr(inside.word.text, '\n') == NULL)
            inside.word.line = e->word.line;
        if (*name == '\0')
            name = arena_format(arena, "%u", index);
        walk(text, path_join(arena, path, name), &inside, depth + 1);
    }
}

static void walk(const struct text *text, const char *path, const struct tree *tree, unsigned depth)
{
    if (depth > IMPORT_DEPTH_MAX || !input_spend(text, strlen(path)))
        return;
    if (tree->kind == TREE_SCALAR)
        walk_scalar(text, path, tree);
    else if (tree->kind == TREE_LIST)
        walk_list(text, path, tree, depth);
    else
        for (const struct tree *e = tree->first; e != NULL; e = e->next)
            walk(text, path_join(text->input->arena, path, e->key), e, depth + 1);
}

static void read_document(const struct text *text, const struct tree *document, bool alone)
{
    if (text->process->kind == PROCESS_FILE
        && (read_compose(text, document) || keep_manifest(text, document)))
        return;
    const struct text own
        = alone ? *text : begin_process(text, PROCESS_FILE, "", document->word.line);
    walk(&own, "", document, 0);
}

void read_documents(const struct text *text, const struct tree *documents)
{
    for (const struct tree *d = documents->first; d != NULL; d = d->next) {
        const struct tree *entry = tree_first(d, "items");
        if (entry == NULL && *tree_text(d, "kind") != '\0')
            entry = tree_first(d, "objects"); /* a template of OpenShift */
        if (entry == NULL && d->kind != TREE_SCALAR)
            read_document(text, d, documents->first == documents->last);
        for (; entry != NULL; entry = entry->next)
            read_document(text, entry, false);
    }
}
