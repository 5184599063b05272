/* The scenario language. It turns YAML text into checked scenarios. Only this module uses libfyaml.
 *
 * A document is read once. Each variant, and each set of overrides, makes a separate scenario from
 * it. This module never writes to stdout or stderr; it collects mistakes as diagnostics. */
#ifndef CONCLAVE_LANGUAGE_H
#define CONCLAVE_LANGUAGE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

#include "scenarios/language/diagnostic.h"
#include "sim/scenario.h"

#ifdef __cplusplus
extern "C" {
#endif

/* The text of a document. The document borrows the text and its name, so both must stay valid
 * longer than the document and its scenarios. */
struct source {
    const char *name; /* the file's name or "-", for messages */
    const char *text;
    size_t length;
};

/* One `--set KEY=VALUE`: the dotted path of a key, and its value as YAML text. */
struct override {
    const char *key, *value;
};

struct document;

/* Returns NULL and at least one diagnostic if the text is not a YAML mapping, or if `variants` is
 * wrong. Free the document with document_free(). */
struct document *document_open(const struct source *source, struct diagnostics *diagnostics);
void document_free(struct document *document);

/* The names of `variants:`, in the order of the file. */
unsigned document_variant_count(const struct document *document);
const char *document_variant_name(const struct document *document, unsigned index);

/* Makes the scenario of one variant; NULL means the document without a variant. First `draw:`
 * selects values for `seed`; if `seed` is NULL, the scenario's own seed counts. Then the variant
 * applies, and then the overrides in their order. If the scenario is wrong, the function returns
 * NULL and reports all independent mistakes, at least 1 and at most 20. The caller owns the
 * scenario and frees it with scenario_free(). The document must stay valid. */
struct scenario *document_scenario(const struct document *document, const char *variant,
                                   const struct override *overrides, unsigned override_count,
                                   const uint64_t *seed, struct diagnostics *diagnostics);
void scenario_free(struct scenario *scenario);
/* The variant ("" for none) and the overrides that the scenario was made with. The scenario owns
 * both. */
const char *scenario_base(const struct scenario *scenario);
const struct override *scenario_overrides(const struct scenario *scenario, unsigned *count);
/* Whether the scenario has `draw:` or shuffled priorities, so that it differs between seeds. */
bool scenario_draws(const struct scenario *scenario);
/* Makes the scenario of another seed from the same document, variant and overrides. The new
 * scenario borrows the variant's name. Returns NULL after at least one diagnostic. */
struct scenario *scenario_of_seed(const struct scenario *scenario, uint64_t seed,
                                  struct diagnostics *diagnostics);
/* Makes the same scenario with more changes. The new scenario borrows the variant's name. Returns
 * NULL after at least one diagnostic if the changes do not fit. */
struct scenario *scenario_changed(const struct scenario *scenario, const struct override *changes,
                                  unsigned count, struct diagnostics *diagnostics);
/* The tree (see yaml.h) that the scenario was made from. It includes the variant and all overrides,
 * and it still has the key `variants`. The scenario and its document own the tree. */
struct yaml;
const struct yaml *scenario_tree(const struct scenario *scenario);

/* Settings of a system that have another effect than their value; NULL at the end of the list. */
struct remark {
    const struct yaml *at;
    const char *text;
    const struct remark *next;
    bool is_of_version; /* the system's file lacks that version, which no user can repair */
};
const struct remark *scenario_remarks(const struct scenario *scenario);

/* Writes the JSON schema of the language, from the same tables as the parser. */
void language_write_schema(FILE *out);

#ifdef __cplusplus
}
#endif

#endif
