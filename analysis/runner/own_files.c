#include "analysis/runner/own_files.h"

#include <string.h>

#include "analysis/base/output_kinds.h"
#include "analysis/base/phrase.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/reader.h"
#include "scenarios/language/samples/stalls.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/yaml_aliases.h"

/* ---- Scenarios ------------------------------------------------------------------------------- */

static void count_key(struct key_tally *t, const char *at, bool forgiving)
{
    static const char *const typical[] = {"duration", "algorithm", "system", "extends"};
    at += strspn(at, "\"'");
    const size_t length = strcspn(at, "\"' :\n");
    const struct phrase key = phrase_format("%.*s", length < 64 ? (int) length : 64, at);
    const char *name = NULL;
    if (at[length + strspn(at + length, "\"' ")] == ':')
        for (uint32_t i = 0; name == NULL && i < scenario_keys.count; i++) {
            const char *candidate = scenario_keys.keys[i].field.name;
            if (strcmp(key.text, candidate) == 0 || (forgiving && nearly_same(key.text, candidate)))
                name = candidate;
        }
    t->known += name != NULL;
    t->unknown += name == NULL;
    t->anchors += yaml_is_anchor_key(key.text);
    const bool is_section
        = catalog_find(key.text) != NULL || system_exists(key.text, strlen(key.text));
    t->sections += is_section && name == NULL && !yaml_is_anchor_key(key.text);
    for (size_t i = 0; name != NULL && i < sizeof typical / sizeof *typical; i++)
        t->typical += strcmp(name, typical[i]) == 0;
}

/* `{duration: 1m, cluster: {nodes: 3}}` has two keys. */
static void count_between_braces(struct key_tally *t, const char *at, bool forgiving)
{
    for (int depth = 0; *at != '\0'; at++) {
        depth += (*at == '{' || *at == '[') - (*at == '}' || *at == ']');
        if (depth == 1 && (*at == '{' || *at == ','))
            count_key(t, at + 1 + strspn(at + 1, " \t\r\n"), forgiving);
    }
}

struct key_tally own_file_count_keys(const char *text, bool forgiving)
{
    struct key_tally t = {0};
    const char *line = text;
    for (size_t margin = SIZE_MAX; *line != '\0'; line += strspn(line, "\n")) {
        const size_t indent = strspn(line, " \t");
        const char *at = line + indent;
        line += strcspn(line, "\n");
        if (*at == '{' && margin == SIZE_MAX) {
            count_between_braces(&t, at, forgiving);
            break;
        }
        const bool is_list_item = *at == '-' && margin != SIZE_MAX;
        /* Skips comments, `---`, deeper keys, and the items of a list below a key. */
        if (strchr("#\r\n", *at) != NULL || strncmp(at, "---", 3) == 0 || indent > margin
            || is_list_item)
            continue;
        margin = indent;
        count_key(&t, at, forgiving);
    }
    return t;
}

bool own_file_keys_show_scenario(struct key_tally tally)
{
    const unsigned foreign = tally.unknown - tally.anchors;
    return tally.typical >= 2 || (tally.typical > 0 && tally.known >= foreign);
}

/* ---- Outputs --------------------------------------------------------------------------------- */

#define PAGE "an HTML report of Conclave"
#define PICTURE "an image"
#define RESULT "a result of Conclave"
#define RULES "a file of alerting rules"
#define FIRST_KEY(key) "{\n  \"" key "\": "

/* How each output begins, in this and in earlier releases; see output_starts_like(). Outputs
 * that quote neither settings nor the scenario's title need no row. */
static const struct {
    const char *start, *kind;
} outputs[] = {
    {"<!doctype html>\n<html lang=\"en\">\n", PAGE},
    {"# *\n\nDesign review", PAGE},
    {"# *\n\nFrom the logs of ", PAGE},
    {"<?xml *\n<testsuites", RESULT},
    {"<?xml *\n<svg", PICTURE},
    {"<svg ", PICTURE},
    {STALLS_HEADING "\n", "a recording of stalls"},
    {FIRST_KEY("scenario"), RESULT},
    {FIRST_KEY("answer"), RESULT},
    {FIRST_KEY("verdicts"), RESULT},
    {FIRST_KEY("kind") "\"system\",\n", RESULT},
    {FIRST_KEY("system") "*\n  \"answer\": ", RESULT},
};

/* Users edit these files, so the comments at the top do not count. */
static bool has_rules(const char *text)
{
    while (*text == '#' || *text == '\n' || strncmp(text, "---", 3) == 0)
        text = line_after(text);
    return strncmp(text, "groups:", strlen("groups:")) == 0 && strstr(text, "- alert: ") != NULL;
}

const char *own_file_kind(const char *text)
{
    for (size_t i = 0; i < sizeof outputs / sizeof *outputs; i++)
        if (output_starts_like(text, outputs[i].start))
            return outputs[i].kind;
    if (has_rules(text))
        return RULES;
    /* A misspelt key shows nothing: Butane's files have `systemd` and `variant`. */
    return own_file_keys_show_scenario(own_file_count_keys(text, false)) ? "a scenario" : NULL;
}
