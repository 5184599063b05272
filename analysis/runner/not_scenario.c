#include "analysis/runner/not_scenario.h"

#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/base/shell.h"
#include "analysis/runner/own_files.h"
#include "scenarios/language/text/encoding.h"

static configuration_recogniser *recognise;

void not_scenario_recognise_with(configuration_recogniser *recogniser)
{
    recognise = recogniser;
}

/* Whether the text has this key, in block style or between braces. */
static bool has_key(const char *text, const char *key)
{
    const size_t length = strlen(key);
    for (const char *at = text; (at = strstr(at, key)) != NULL; at++)
        if ((at == text || strchr("\n{, \"'\t", at[-1]) != NULL)
            && at[length + strspn(at + length, "\"' ")] == ':')
            return true;
    return false;
}

bool not_scenario_is_configuration(const struct source *file, struct diagnostics *wrong)
{
    if (recognise == NULL)
        return false;
    if (has_key(file->text, "duration") || has_key(file->text, "algorithm"))
        return false; /* a scenario, or our own file */
    const char *system = recognise(file->text, file->length);
    if (system == NULL)
        return false;
    struct arena arena = {0};
    struct builder b;
    FILE *out = builder_open(&b, &arena);
    fputs("make a scenario of it: conclave import", out);
    shell_put_path(out, file->name);
    fputs(" -o scenario.yaml", out);
    diagnostics_add(wrong, file->name, 0, 0, NULL, 0, builder_close(&b),
                    "this is a configuration of %s, not a scenario", system);
    arena_free(&arena);
    return true;
}

static struct key_tally keys_of(const struct source *file)
{
    struct arena arena = {0};
    struct source read = *file;
    const bool is_text = encoding_read(&arena, &read, BAD_BYTES_FEW, NULL);
    const struct key_tally t = own_file_count_keys(is_text ? read.text : "", true);
    arena_free(&arena);
    return t;
}

bool not_scenario_seems_scenario(const struct source *file)
{
    return own_file_keys_show_scenario(keys_of(file));
}

bool not_scenario_seems_base(const struct source *file)
{
    const struct key_tally t = keys_of(file);
    const unsigned own = t.known + t.sections, foreign = t.unknown - t.anchors - t.sections;
    if (own_file_keys_show_scenario(t) || (own > 0 && foreign == 0))
        return true;
    /* The file of Patroni has a key `etcd`, and that of MongoDB a key `net`. */
    return own > foreign && (recognise == NULL || recognise(file->text, file->length) == NULL);
}

/* Messages put the user's text into backquotes. */
static bool quotes_file(const char *message, const char *text)
{
    for (const char *at = strchr(message, '`'), *end; at != NULL; at = strchr(end + 1, '`')) {
        end = strchr(at + 1, '`');
        if (end == NULL)
            return true;
        /* A quotation can be cut, or lack the escapes of the file. So its start decides. */
        const int length = end - at > 4 ? 3 : (int) (end - at - 1);
        if (strstr(text, phrase_format("%.*s", length, at + 1).text) != NULL)
            return true;
    }
    return false;
}

void not_scenario_hide(const struct source *file, struct diagnostics *wrong)
{
    unsigned i = 0;
    while (i < wrong->count && strcmp(wrong->items[i].file, file->name) != 0)
        i++;
    if (i == wrong->count)
        return;
    struct arena arena = {0};
    const struct key_tally t = keys_of(file);
    const char *hint
        = !quotes_file(wrong->items[i].message, file->text)
              ? arena_format(&arena, "; as one, it has this error: %s", wrong->items[i].message)
              : "";
    if (!own_file_keys_show_scenario(t) && t.known < t.unknown) {
        const struct diagnostic first = wrong->items[i];
        diagnostics_clear(wrong);
        diagnostics_add(
            wrong, file->name, first.line, first.column, NULL, 0,
            "`conclave list scenarios` shows examples; `conclave import` reads the configuration "
            "of a real system",
            "this is not a scenario, which has keys such as `duration` and `algorithm`%s", hint);
    }
    arena_free(&arena);
}

void not_scenario_hide_base(const struct source *file, struct diagnostics *wrong)
{
    if (wrong->count == 0 || not_scenario_seems_scenario(file))
        return;
    struct diagnostics all = *wrong;
    *wrong = (struct diagnostics){.omitted = all.omitted, .unfit = all.unfit};
    for (const struct diagnostic *d = all.items; d < all.items + all.count; d++)
        if (strcmp(d->file, file->name) == 0)
            diagnostics_add(wrong, d->file, d->line, d->column, NULL, 0,
                            "a base without a key such as `duration` or `algorithm` may hold "
                            "secrets, so its text is not shown",
                            "%s",
                            quotes_file(d->message, file->text) ? "this is not valid in a scenario"
                                                                : d->message);
        else
            diagnostics_add(wrong, d->file, d->line, d->column, d->line_text,
                            d->line_text != NULL ? strlen(d->line_text) : 0, d->suggestion, "%s",
                            d->message);
    diagnostics_clear(&all);
}
