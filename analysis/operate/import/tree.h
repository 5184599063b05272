/* YAML and JSON as a tree, and the wrappers that are written in them. */
#ifndef CONCLAVE_IMPORT_TREE_H
#define CONCLAVE_IMPORT_TREE_H

#include "analysis/operate/import/items.h"

enum tree_kind { TREE_SCALAR, TREE_LIST, TREE_MAP };

/* Aliases and merge keys are resolved; an alias shares the entries of its anchor. */
struct tree {
    enum tree_kind kind;
    bool quoted;
    bool has_tag;                     /* `!reset` or `!override` of Compose */
    const char *key;                  /* in a mapping; otherwise "" */
    struct word word;                 /* the text is "" unless this is a scalar */
    size_t size;                      /* number of values, with those that aliases repeat */
    struct tree *first, *last, *next; /* its entries; the entry behind this one */
};

/* yaml.c: the list of the text's documents. NULL if the text is not valid; with `reports`, there is
 * a diagnostic then. */
const struct tree *tree_parse(const struct text *text, bool json, bool reports);

/* documents.c. These three accept NULL. Dots separate the keys of a path. */
const struct tree *tree_at(const struct tree *tree, const char *path);
const struct tree *tree_first(const struct tree *tree, const char *path); /* its first entry */
const char *tree_text(const struct tree *tree, const char *path);         /* "" if there is none */
void read_documents(const struct text *text, const struct tree *documents);

/* containers.c. Each returns false if the document is of another kind. */
bool read_compose(const struct text *text, const struct tree *document);
bool keep_manifest(const struct text *text, const struct tree *document);
/* Reads the kept manifests, which can refer to those of other files. */
void read_manifests(struct input *input);

#endif
