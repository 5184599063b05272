#include "analysis/operate/import/unread.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/operate/import/election.h"
#include "scenarios/language/text/ascii.h"

#define UNREAD_MAX 24u /* the others appear when these are settled */

bool unread_is_ignored(const struct cluster *c, const char *name)
{
    const struct configuration_rules *rules = c->request.rules;
    for (uint32_t i = 0; rules != NULL && i < rules->ignored_count; i++)
        if (strcmp(rules->ignored[i], name) == 0)
            return true;
    return false;
}

void unread_add(struct cluster *c, struct unread unread)
{
    if (c->request.rules == NULL || unread_is_ignored(c, unread.name))
        return;
    for (uint32_t i = 0; i < c->unread_count; i++) {
        if (strcmp(c->unread[i].name, unread.name) == 0) {
            c->unread[i].yields_to_observed &= unread.yields_to_observed;
            return;
        }
        if (c->unread[i].setting == unread.setting)
            unread.setting = NULL;
    }
    struct item *item = c->unread_count < UNREAD_MAX ? arena_take(&c->arena, sizeof *item) : NULL;
    if (item == NULL)
        return;
    *item = *unread.item;
    unread.item = item;
    (void) ARRAY_APPEND(&c->arena, c->unread, c->unread_count, unread);
}

/* ---- Files that a tool renders --------------------------------------------------------------- */

static bool is_kustomization(const struct import_file *file)
{
    return path_matches("kustomization.y*ml", file->shown)
           || strcmp(file->shown, "Kustomization") == 0;
}

static bool is_chart_template(const struct import_file *file)
{
    return strstr(file->text, "{{") != NULL && strstr(file->text, ".Values.") != NULL
           && strstr(file->name, "templates/") != NULL;
}

const char *unread_renderer(const struct import_file *file)
{
    if (is_kustomization(file))
        return "kustomize build FOLDER";
    return is_chart_template(file) ? "helm template CHART" : NULL;
}

static void find_patches(struct cluster *c, const struct import_file *file)
{
    static const char keys[]
        = "patches patchesStrategicMerge patchesJson6902 replicas replacements "
          "components helmCharts transformers";
    unsigned number = 1;
    for (const char *line = file->text; *line != '\0'; line = line_after(line), number++) {
        const char *key = text_copy(&c->arena, line, strspn(line, NAME_LETTERS));
        if (*key != '\0' && is_one_of(key, keys))
            unread_add(c, (struct unread){
                              &(struct item){.file = file, .line = number}, key,
                              .text = builder_format(
                                  &c->arena, "Conclave does not apply Kustomize's `%s`", key)});
    }
}

/* ---- Members --------------------------------------------------------------------------------- */

static void find_named_files(struct cluster *c, const struct process *p)
{
    const bool has_own_file = has_file(p);
    for (uint32_t i = 0; i < p->count; i++) {
        const struct item *item = p->items[i];
        if (!names_unread_file(item, has_own_file))
            continue;
        const char *path = text_copy(&c->arena, item->value, strcspn(item->value, ":"));
        if (*path == '\0' || path[strspn(path, NAME_LETTERS "-./*")] != '\0')
            path = builder_format(&c->arena, "%s:%u", item->file->shown, item->line);
        unread_add(c,
                   (struct unread){item, path,
                                   .text = "this names a file that is not among the input; if "
                                           "it has settings of the election, add it to `extends`"});
    }
}

static void find_missing_switch(struct cluster *c, const struct process *p)
{
    const bool needs_switch
        = profile_key(&c->profile, "on_if")->count > 0 && p->kind != PROCESS_FILE;
    if (needs_switch && profile_finds(&c->profile, "on_if", p, NULL) == NULL)
        unread_add(c,
                   (struct unread){&(struct item){.file = p->file, .line = p->line}, "election_off",
                                   .text = "nothing here turns the leader election on, and this "
                                           "program is not known to do so by default"});
}

/* A template serves all hosts, but a member's own settings go to one node only. */
static void find_shared_settings(struct cluster *c, const struct config *config)
{
    const struct item *name = profile_finds(&c->profile, "own_name", config->process, NULL);
    const bool is_template
        = is_ansible_template(config->process->file) || name == NULL || is_placeholder(name->value);
    for (uint32_t i = 0; is_template && i < c->setting_count; i++) {
        const struct given *g = &config->given[i];
        const char *setting = g->setting->key->text;
        const bool differs = strcmp(given_value(c, g), given_value(c, &c->given[i])) != 0;
        const bool is_of_file = g->item != NULL && g->item->file->text != NULL;
        if (differs && is_of_file && profile_has(&c->profile, "own", setting))
            unread_add(
                c,
                (struct unread){
                    g->item, setting,
                    .text = builder_format(
                        &c->arena,
                        "this file may give `%s` to every member, but the runs give it only to n%u",
                        setting, config->node + 1)});
    }
}

void unread_find(struct cluster *c)
{
    if (c->request.rules == NULL)
        return;
    FOR_EACH_PARTICIPANT (participant, c->election) {
        const struct process *p = &participant->process;
        if (participant->role > PARTICIPANT_UNSTATED)
            continue;
        if (is_chart_template(p->file))
            unread_add(c,
                       (struct unread){
                           &(struct item){.file = p->file, .line = p->line > 0 ? p->line : 1},
                           "helm_templates", .text = "Conclave does not render Helm's templates"});
        find_named_files(c, p);
        find_missing_switch(c, p);
    }
    for (uint32_t i = 0; c->config_count < c->nodes.count && i < c->config_count; i++)
        find_shared_settings(c, &c->configs[i]);
    for (unsigned i = 0; i < c->input.file_count; i++)
        if (is_kustomization(c->input.files[i]))
            find_patches(c, c->input.files[i]);
}

/* ---- The remedy ------------------------------------------------------------------------------ */

static bool ends_with_word(const char *name, const char *word)
{
    const size_t length = strlen(name), size = strlen(word);
    return length >= size && behind_name(name + length - size, word) != NULL;
}

/* The unit that a plain number probably has; NULL if the value needs none. */
static const char *likely_unit(const struct unread *u)
{
    const char *own = setting_unit(u->setting->setting);
    if (!path_matches("#", u->item->value) || !is_one_of(own, "s ms"))
        return NULL;
    if (ends_with_word(u->name, "ms") || ends_with_word(u->name, "millis")
        || ends_with_word(u->name, "milliseconds"))
        return "ms";
    return ends_with_word(u->name, "seconds") || ends_with_word(u->name, "sec") ? "s" : own;
}

/* NULL for NULL, and if there is no memory. */
static const struct yaml *scalar_of(struct cluster *c, const char *text)
{
    struct yaml *scalar = text != NULL ? arena_take(&c->arena, sizeof *scalar) : NULL;
    if (scalar != NULL)
        *scalar = (struct yaml){.kind = YAML_SCALAR, .text = text, .length = strlen(text)};
    return scalar;
}

const char *unread_remedy(struct cluster *c)
{
    const struct configuration_rules *now = c->request.rules;
    struct configuration_rules rules = *now;
    for (const struct unread *u = c->unread; u < c->unread + c->unread_count; u++) {
        const char *renderer = unread_renderer(u->item->file);
        if (renderer != NULL)
            return builder_format(&c->arena,
                                  "Run `%s > rendered.yaml` before the test, and extend that "
                                  "file:\nextends: rendered.yaml",
                                  renderer);
        if (u->setting != NULL && rules.read_count < CONFIGURATION_ENTRIES_MAX)
            rules.reads[rules.read_count++] = (struct configuration_read){
                u->setting->setting->key, scalar_of(c, u->name), scalar_of(c, likely_unit(u))};
        else if (rules.ignored_count < CONFIGURATION_ENTRIES_MAX)
            rules.ignored[rules.ignored_count++] = u->name;
    }
    if (c->arena.failed)
        return "";
    const bool reads = rules.read_count > now->read_count;
    const bool ignores = rules.ignored_count > now->ignored_count;
    struct builder b;
    FILE *out = builder_open(&b, &c->arena);
    fputs("If ", out);
    if (reads)
        fprintf(out, "`read` below names the right settings%s", ignores ? ", and " : "");
    if (ignores)
        fputs("the entries of `ignore` do not affect this election", out);
    fputs(now->key != NULL ? ", replace the scenario's `configuration` with this line:\n"
                           : ", add this line to the scenario:\n",
          out);
    configuration_write(out, &rules);
    return builder_close(&b);
}
