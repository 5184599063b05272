#include "scenarios/language/read/absent_store.h"

#include "scenarios/language/read/document.h"
#include "scenarios/language/read/reader.h"
#include "scenarios/language/read/variants.h"

/* ---- The key --------------------------------------------------------------------------------- */

static bool is_true(struct reader *r, const struct yaml *value)
{
    static const struct field key
        = {.name = IGNORE_STORE_KEY, .type = FIELD_BOOL, .about = "true or false"};
    bool is_set = false;
    return read_field(r, &key, value, &is_set) && is_set;
}

void read_ignore_store(struct reader *r, const struct yaml *value, void *)
{
    (void) is_true(r, value);
}

/* The key can follow the faults. read_ignore_store() reports its errors. */
static bool has_key(const struct reader *r)
{
    const struct yaml *value = yaml_find(r->root, IGNORE_STORE_KEY, NULL);
    struct diagnostics ignored = {};
    struct reader quiet = *r;
    quiet.diagnostics = &ignored;
    const bool is_set = value != NULL && is_true(&quiet, value);
    diagnostics_clear(&ignored);
    return is_set;
}

/* A script would go on as if its step had happened. */
bool take_absent_store(struct reader *r)
{
    const bool is_absent = r->services_known && r->scenario->services == 0;
    if (!is_absent || yaml_find(r->root, "steps", NULL) != NULL)
        return false;
    if (has_key(r))
        return true;
    r->ignores_store |= r->may_lack_store;
    return r->may_lack_store;
}

/* ---- Variants -------------------------------------------------------------------------------- */

/* The document's own settings count like a variant. */
static bool has_variant_with_store(const struct scenario_owner *owner)
{
    const struct document *document = owner->document;
    const struct making *m = &owner->making;
    bool has_store = false;
    for (unsigned i = 0; !has_store && i <= document->variant_count; i++) {
        struct diagnostics ignored = {};
        const char *name = i > 0 ? document_variant_name(document, i - 1) : NULL;
        struct scenario *other = document_make_scenario(
            document, name, m->overrides, m->override_count, &m->seed, true, &ignored);
        has_store = other != NULL && other->services > 0;
        scenario_free(other);
        diagnostics_clear(&ignored);
    }
    return has_store;
}

bool scenario_ignores_store(const struct scenario *scenario)
{
    return ((const struct scenario_owner *) scenario)->ignores_store;
}

bool scenario_needs_ignore_store(const struct scenario *scenario)
{
    const struct scenario_owner *owner = (const struct scenario_owner *) scenario;
    return owner->ignores_store && !has_variant_with_store(owner);
}

struct scenario *document_scenario(const struct document *document, const char *variant_name,
                                   const struct override *overrides, unsigned override_count,
                                   const uint64_t *seed, struct diagnostics *diagnostics)
{
    struct scenario *s
        = document_make_scenario(document, variant_name, overrides, override_count, seed,
                                 document->is_stored || document->variant_count > 0, diagnostics);
    if (s == NULL || document->is_stored)
        return s;
    if (!scenario_needs_ignore_store(s)) {
        struct scenario_owner *owner = (struct scenario_owner *) s;
        owner->making.may_lack_store = owner->ignores_store;
        return s;
    }
    scenario_free(s);
    return document_make_scenario(document, variant_name, overrides, override_count, seed, false,
                                  diagnostics);
}
