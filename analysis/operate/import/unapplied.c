#include "analysis/operate/import/unapplied.h"

#include <string.h>
#include <sys/stat.h>

#include "analysis/operate/import/election.h"
#include "analysis/operate/import/folder.h"
#include "analysis/operate/import/tree.h"
#include "analysis/operate/import/unread.h"
#include "scenarios/language/read/input_supply.h"
#include "scenarios/language/text/ascii.h"

#define PATCHES_MAX 256u /* of one key; more are not examined */
#define COMPOSE_FILES_MAX 64u
#define COMPOSE_SUGGESTION "extend the output of `docker compose config`"

/* ---- Files beside the input ------------------------------------------------------------------ */

static const char *path_beside(struct cluster *c, const struct import_file *file, const char *name)
{
    const int folder = (int) (base_name(file->name) - file->name);
    return arena_format(&c->arena, "%.*s%s", folder, file->name, name);
}

/* NULL if the input does not have this file. */
static const struct import_file *input_at(const struct cluster *c, const char *path)
{
    struct stat file;
    if (stat(path, &file) != 0)
        return NULL;
    for (unsigned i = 0; i < c->input.file_count; i++) {
        struct stat other;
        if (stat(c->input.files[i]->name, &other) == 0 && other.st_dev == file.st_dev
            && other.st_ino == file.st_ino)
            return c->input.files[i];
    }
    return NULL;
}

/* NULL if there is no such file, or if the input has it. The result has no text if it cannot be
 * read, or is a link or a path, which may lead out of the checkout. */
static const struct import_file *open_beside(struct cluster *c, const struct import_file *file,
                                             const char *name)
{
    const char *path = input_supply(file->name, path_beside(c, file, name));
    struct stat status;
    const bool exists = stat(path, &status) == 0 && S_ISREG(status.st_mode) && status.st_size > 0;
    if (!exists || input_at(c, path) != NULL || unread_is_ignored(c, name))
        return NULL;
    struct diagnostics ignored = {0};
    struct input own = {.arena = &c->arena, .wrong = &ignored, .notes = &ignored};
    const bool is_plain
        = strchr(name, '/') == NULL && lstat(path, &status) == 0 && S_ISREG(status.st_mode);
    struct import_file *found
        = is_plain ? input_open(&own, path, IMPORT_BYTES_MAX, BAD_BYTES_FEW) : NULL;
    diagnostics_clear(&ignored);
    if (found == NULL) {
        found = arena_take(&c->arena, sizeof *found);
        *found = (struct import_file){.name = path, .shown = name};
    }
    return found;
}

/* NULL if the file has no valid YAML. */
static const struct tree *documents_of(struct cluster *c, const struct import_file *file)
{
    if (file->text == NULL)
        return NULL;
    struct diagnostics ignored = {0};
    struct input own = {.arena = &c->arena, .wrong = &ignored, .notes = &ignored};
    const struct text text
        = {.input = &own, .file = file, .text = file->text, .length = file->length, .line = 1};
    const struct tree *documents = tree_parse(&text, false, false);
    diagnostics_clear(&ignored);
    return documents;
}

/* ---- Kustomize ------------------------------------------------------------------------------- */

static const char *const kustomization_names[]
    = {"kustomization.yaml", "kustomization.yml", "Kustomization", NULL};

bool is_kustomization(const struct import_file *file)
{
    for (const char *const *name = kustomization_names; *name != NULL; name++)
        if (strcmp(file->shown, *name) == 0)
            return true;
    return false;
}

/* These kinds have neither settings nor replicas. Any other one may be an operator's resource, or
 * a regular expression. */
static bool has_harmless_kind(const struct tree *resource)
{
    static const char kinds[]
        = "Service Ingress Namespace ServiceAccount Role RoleBinding ClusterRole "
          "ClusterRoleBinding "
          "CustomResourceDefinition MutatingWebhookConfiguration ValidatingWebhookConfiguration "
          "PodDisruptionBudget ServiceMonitor PodMonitor Certificate Issuer";
    return is_one_of(tree_text(resource, "kind"), kinds);
}

/* The patch is inline or in a file. NULL if it cannot be read. */
static const struct tree *documents_of_patch(struct cluster *c,
                                             const struct import_file *kustomization,
                                             const struct tree *patch)
{
    const bool is_scalar = patch->kind == TREE_SCALAR; /* as in `patchesStrategicMerge` */
    struct import_file source = {.name = kustomization->name,
                                 .shown = kustomization->shown,
                                 .text = tree_text(patch, is_scalar ? "" : "patch")};
    source.length = strlen(source.text);
    const char *name = tree_text(patch, is_scalar ? "" : "path");
    name += starts_with(name, "./") ? 2 : 0;
    const struct import_file *file = input_at(c, path_beside(c, kustomization, name));
    if (file == NULL)
        file = open_beside(c, kustomization, name);
    if (file != NULL)
        source = *file;
    const struct text place = {.input = &c->input, .file = kustomization, .line = patch->word.line};
    return input_spend(&place, source.length) ? documents_of(c, &source) : NULL;
}

/* Without a `target`, each document of a patch names the resource that it changes. */
static bool is_harmless_patch(struct cluster *c, const struct import_file *kustomization,
                              const struct tree *patch)
{
    if (tree_at(patch, "options.allowKindChange") != NULL)
        return false;
    if (tree_at(patch, "target") != NULL)
        return has_harmless_kind(tree_at(patch, "target"));
    const struct tree *first = tree_first(documents_of_patch(c, kustomization, patch), "");
    for (const struct tree *document = first; document != NULL; document = document->next)
        if (!has_harmless_kind(document))
            return false;
    return first != NULL;
}

static bool are_harmless_patches(struct cluster *c, const struct import_file *kustomization,
                                 const struct tree *patches)
{
    unsigned count = 0;
    for (const struct tree *e = patches->first; e != NULL; e = e->next)
        if (++count > PATCHES_MAX || !is_harmless_patch(c, kustomization, e))
            return false;
    return patches->kind == TREE_LIST;
}

static bool is_harmless_in_kustomization(struct cluster *c, const struct import_file *file,
                                         const struct tree *entry)
{
    static const char keys[]
        = "apiVersion kind metadata resources bases crds images namespace namePrefix nameSuffix "
          "labels commonLabels commonAnnotations buildMetadata sortOptions generatorOptions "
          "configurations";
    const bool is_empty
        = entry->kind == TREE_SCALAR ? strcmp(entry->word.text, "null") == 0 : entry->first == NULL;
    if (is_one_of(entry->key, "patches patchesJson6902 patchesStrategicMerge"))
        return is_empty || are_harmless_patches(c, file, entry);
    if (!is_one_of(entry->key, "configMapGenerator secretGenerator"))
        return is_empty || is_one_of(entry->key, keys);
    /* A new ConfigMap changes none that was read. A member that needs it names a missing file. */
    for (const struct tree *e = entry->first; e != NULL; e = e->next)
        if (is_one_of(tree_text(e, "behavior"), "merge replace"))
            return false;
    return true;
}

bool unapplied_has_patch(struct cluster *c, const struct import_file *file)
{
    if (!is_kustomization(file))
        return false;
    const struct tree *document = tree_first(documents_of(c, file), "");
    for (const struct tree *e = tree_first(document, ""); e != NULL; e = e->next)
        if (!is_harmless_in_kustomization(c, file, e) && !unread_is_ignored(c, clean_name(e->key)))
            return true;
    return false;
}

static void add_patches(struct cluster *c, const struct import_file *file,
                        const struct tree *documents)
{
    for (const struct tree *e = tree_first(tree_first(documents, ""), ""); e != NULL; e = e->next) {
        if (is_harmless_in_kustomization(c, file, e))
            continue;
        const char *key = clean_name(e->key);
        const char *text = arena_format(&c->arena, "Conclave does not apply Kustomize's `%s`", key);
        const struct item place = {.file = file, .line = e->word.line};
        unread_add(c, (struct unread){&place, key, .text = text});
    }
}

/* A generator names its files as `KEY=PATH`. */
static bool names_file(const struct tree *tree, const char *name, unsigned depth)
{
    const char *equals = strchr(tree->word.text, '=');
    const char *path = equals != NULL ? equals + 1 : tree->word.text;
    bool names = strcmp(starts_with(path, "./") ? path + 2 : path, name) == 0;
    for (const struct tree *e = tree->first; e != NULL && depth < IMPORT_DEPTH_MAX; e = e->next)
        names = names || names_file(e, name, depth + 1);
    return names;
}

/* One that does not name the file cannot change it. The file may be its output. */
static void find_kustomization(struct cluster *c, const struct import_file *file)
{
    for (const char *const *name = kustomization_names; *name != NULL; name++) {
        const struct import_file *beside = open_beside(c, file, *name);
        if (beside == NULL)
            continue;
        const struct tree *documents = documents_of(c, beside);
        if (documents == NULL)
            unread_add(c, (struct unread){&(struct item){.file = beside, .line = 1}, *name,
                                          .text = "this kustomization was not read"});
        else if (names_file(documents, base_name(file->name), 0))
            add_patches(c, beside, documents);
    }
}

/* Conclave reads all files of a folder, but Kustomize only those that it is given. */
static void find_unlisted_workloads(struct cluster *c, const struct import_file *kustomization)
{
    const struct tree *documents = documents_of(c, kustomization);
    FOR_EACH_PARTICIPANT (participant, c->election) {
        const struct process *p = &participant->process;
        const bool is_member = participant->role == PARTICIPANT_VOTER && p->container != NULL;
        if (!is_member || !p->file->is_of_folder || !is_beside(kustomization, p->file))
            continue;
        if (documents != NULL && !names_file(documents, base_name(p->file->name), 0))
            unread_add(c, (struct unread){
                              &(struct item){.file = kustomization, .line = 1}, "resources",
                              .text = arena_format(
                                  &c->arena, "`resources` lacks %s, but the runs have its members",
                                  p->file->shown)});
    }
}

/* ---- Compose's overrides --------------------------------------------------------------------- */

static void add_loaded(struct cluster *c, const struct item *place, const char *name)
{
    const char *text = arena_format(
        &c->arena, "Compose also loads %s; add it to `extends`, or " COMPOSE_SUGGESTION, name);
    unread_add(c, (struct unread){place, name, .text = text});
}

/* Whether the input has this service, and it takes part in no election. */
static bool is_bystander(const struct cluster *c, const char *service)
{
    for (const struct election *e = c->elections; e != NULL; e = e->next)
        FOR_EACH_PARTICIPANT (participant, e)
            if (strcmp(participant->process.name, service) == 0)
                return false;
    for (const struct process *p = c->input.first; p != NULL; p = p->next)
        if (strcmp(p->name, service) == 0)
            return true;
    return false;
}

static bool may_take_part(const struct election *e, const struct process *p)
{
    if (evidence_for(e->profile, p) > EVIDENCE_HINTS)
        return true;
    const struct item *image = process_item(p, "@image");
    FOR_EACH_PARTICIPANT (participant, e) {
        const struct item *its = process_item(&participant->process, "@image");
        const bool shares_image
            = image != NULL && its != NULL && strcmp(image->value, its->value) == 0;
        if (shares_image || strcmp(participant->process.name, p->name) == 0)
            return true;
    }
    return image != NULL && is_similar_image(e->profile, base_name(image->value));
}

/* Whether neither a variable nor another file decides what the service is. Its tag may vary. */
static bool is_self_contained(const struct tree *service)
{
    for (const struct tree *e = service->first; e != NULL; e = e->next)
        if (is_one_of(e->key, "build extends env_file"))
            return false;
    const char *image = tree_text(service, "image"), *name = base_name(image);
    const char *tag = name + strcspn(name, ":@");
    return *image != '\0' && image + strcspn(image, "$") >= tag;
}

/* Reads the service alone, and looks for signs of the input's elections. */
static bool is_unrelated(struct cluster *c, const struct import_file *file,
                         const struct tree *service)
{
    if (!is_self_contained(service))
        return false;
    struct tree alone = *service;
    alone.next = NULL;
    struct tree services = {.kind = TREE_MAP, .key = "services", .first = &alone};
    const struct tree document = {.kind = TREE_MAP, .key = "", .first = &services};
    struct diagnostics ignored = {0};
    struct input own = {.arena = &c->arena, .wrong = &ignored, .notes = &ignored};
    struct process whole = {.kind = PROCESS_FILE, .name = file->name, .file = file};
    const struct text text
        = {.input = &own, .process = &whole, .file = file, .text = "", .line = 1};
    const bool is_read = read_compose(&text, &document) && input_good(&own);
    diagnostics_clear(&ignored);
    for (const struct process *p = own.first; p != NULL; p = p->next)
        for (const struct election *e = c->elections; e != NULL; e = e->next)
            if (may_take_part(e, p))
                return false;
    return is_read && input_spend(&(struct text){.input = &c->input, .file = file}, own.work);
}

static bool is_harmless_service(struct cluster *c, const struct import_file *file,
                                const struct tree *service)
{
    bool is_harmless = !service->has_tag;
    for (const struct tree *e = service->first; e != NULL; e = e->next)
        is_harmless &= is_one_of(e->key, HARMLESS_SERVICE_KEYS);
    return is_harmless || is_bystander(c, service->key) || is_unrelated(c, file, service);
}

static bool is_harmless_override(struct cluster *c, const struct import_file *file)
{
    const struct tree *documents = documents_of(c, file);
    for (const struct tree *d = tree_first(documents, ""); d != NULL; d = d->next) {
        for (const struct tree *e = d->first; e != NULL; e = e->next)
            if (!is_one_of(e->key, "version name services volumes") && !starts_with(e->key, "x-"))
                return false;
        for (const struct tree *e = tree_first(d, "services"); e != NULL; e = e->next)
            if (!is_harmless_service(c, file, e))
                return false;
    }
    return documents != NULL;
}

static void find_override(struct cluster *c, const struct import_file *file, const char *stem)
{
    static const char *const endings[] = {"yml", "yaml", NULL};
    for (const char *const *ending = endings; *ending != NULL; ending++) {
        const char *name = arena_format(&c->arena, "%s.override.%s", stem, *ending);
        const struct import_file *beside = open_beside(c, file, name);
        if (beside != NULL && !is_harmless_override(c, beside))
            add_loaded(c, &(struct item){.file = file, .line = 1}, name);
    }
}

/* Compose combines each of its default names with each of the default overrides. */
static void find_overrides(struct cluster *c, const struct import_file *file)
{
    if (!path_matches("*compose.y*ml", file->shown))
        return;
    const char *stem
        = text_copy(&c->arena, file->shown, (size_t) (strrchr(file->shown, '.') - file->shown));
    if (is_one_of(stem, "compose docker-compose")) {
        find_override(c, file, "compose");
        find_override(c, file, "docker-compose");
    } else {
        find_override(c, file, stem);
    }
}

/* Conclave only adds the values of an override to a service, and removes nothing. */
static void find_removals(struct cluster *c, const struct process *p)
{
    for (uint32_t i = 0; i < p->count; i++) {
        const struct item *item = p->items[i];
        if (strcmp(item->path, "@removal") == 0)
            unread_add(c, (struct unread){item, "compose_removals",
                                          .text
                                          = "Conclave does not apply `!reset`, `!override`, or the "
                                            "`profiles` of an override; " COMPOSE_SUGGESTION});
    }
}

/* ---- Compose's variables --------------------------------------------------------------------- */

/* The text from the value on, if a line of the file defines the variable; otherwise NULL. */
static const char *definition_of(const struct import_file *variables, const char *name,
                                 size_t length)
{
    const char *value = NULL;
    for (const char *line = variables->text; *line != '\0'; line = line_after(line)) {
        const char *at = line + strspn(line, " \t");
        at += starts_with(at, "export ") ? strlen("export ") : 0;
        if (strspn(at, NAME_LETTERS) == length && strncmp(at, name, length) == 0)
            value = at + length + strspn(at + length, " \t=:\"'");
    }
    return value;
}

/* Passwords, ports and the tags of images do not. */
static bool decides_election(const struct cluster *c, const struct item *item)
{
    static const char *const keys[]
        = {"members", "joins", "count", "voter_count", "votes_if", "on_if", "off", NULL};
    for (const char *const *key = keys; *key != NULL; key++)
        if (profile_lists(&c->profile, *key, item))
            return true;
    const bool is_setting = item->is_chosen || setting_for(&c->profile, item) != NULL;
    return is_setting || item->joined || is_one_of(item->path, "@replicas @program");
}

/* Whether the definition only repeats the default in `rest`, the end of `${NAME:-default}`. */
static bool repeats_default(const char *value, const char *rest)
{
    rest += *rest == ':';
    const size_t length = strcspn(value, "\"'\r\n");
    return *rest == '-' && strncmp(rest + 1, value, length) == 0 && rest[1 + length] == '}';
}

/* In the list `environment`, a name without a value means `NAME=$NAME`. */
static struct item spelt_out(struct cluster *c, const struct item *item)
{
    struct item copy = *item;
    if (strcmp(item->path, "@inherits") == 0) {
        copy.kind = ITEM_VARIABLE;
        copy.path = copy.name = item->value;
        copy.written = copy.value = arena_format(&c->arena, "$%s", item->value);
    }
    return copy;
}

/* Whether the variables fill in a value that matters, or add flags. */
static bool changes_item(struct cluster *c, const struct import_file *variables,
                         const struct item *item, bool matters)
{
    const struct text place = {.input = &c->input, .file = item->file, .line = item->line};
    const char *at = or_empty(item->written);
    while ((at = strchr(at, '$')) != NULL && input_spend(&place, variables->length)) {
        if (variables->text == NULL)
            return matters;
        at += 1 + (at[1] == '{');
        const size_t length = strspn(at, NAME_LETTERS);
        const char *value = length > 0 ? definition_of(variables, at, length) : NULL;
        const bool has_default = item->fallback && item->variable == NULL;
        if (value == NULL || (has_default && repeats_default(value, at + length)))
            continue;
        if (matters || *value == '-')
            return true;
    }
    return false;
}

static void find_variables(struct cluster *c, const struct import_file *file)
{
    const struct import_file *variables = open_beside(c, file, ENVIRONMENT_FILE);
    if (variables == NULL)
        return;
    FOR_EACH_PARTICIPANT (participant, c->election) {
        const struct process *p = &participant->process;
        const bool is_service = p->kind == PROCESS_CONTAINER && p->container == NULL;
        for (uint32_t i = 0; is_service && i < p->count; i++) {
            const struct item own = spelt_out(c, p->items[i]);
            const bool matters = decides_election(c, &own);
            for (const struct item *item = &own; item != NULL; item = item->variable)
                if (item->file == file && changes_item(c, variables, item, matters))
                    add_loaded(c, item, ENVIRONMENT_FILE);
        }
    }
}

/* The value of COMPOSE_FILE in the .env beside the file, or else in that of the input; or "". */
static const char *compose_files(struct cluster *c, const struct import_file *file)
{
    static const char name[] = "COMPOSE_FILE";
    const struct import_file *variables = open_beside(c, file, ENVIRONMENT_FILE);
    if (variables == NULL && c->input.environment != NULL)
        variables = c->input.environment->file;
    if (variables == NULL || variables->text == NULL)
        return "";
    const char *value = or_empty(definition_of(variables, name, strlen(name)));
    return text_copy(&c->arena, value, strcspn(value, " \t\"'\r\n"));
}

/* A file that is not listed and has no default name may be the output of Compose. */
static void find_listed_files(struct cluster *c, const struct import_file *file)
{
    const char *at = compose_files(c, file);
    const bool has_default_name = path_matches("compose.y*ml", file->shown)
                                  || path_matches("docker-compose.y*ml", file->shown);
    if (!has_default_name && strstr(at, file->shown) == NULL)
        return;
    for (unsigned i = 0; *at != '\0' && i < COMPOSE_FILES_MAX; i++) {
        const char *name = text_copy(&c->arena, at, strcspn(at, ":;,"));
        at += strlen(name);
        at += *at != '\0';
        const struct import_file *listed = open_beside(c, file, name);
        if (listed != NULL && !is_harmless_override(c, listed))
            add_loaded(c, &(struct item){.file = file, .line = 1}, name);
    }
}

void unapplied_find(struct cluster *c)
{
    for (unsigned i = 0; i < c->input.file_count; i++) {
        const struct import_file *file = c->input.files[i];
        if (is_kustomization(file)) {
            add_patches(c, file, documents_of(c, file));
            find_unlisted_workloads(c, file);
        }
        if (file->is_of_folder) /* the files beside it are read, or ignored on purpose */
            continue;
        find_kustomization(c, file);
        find_overrides(c, file);
        find_variables(c, file);
        find_listed_files(c, file);
    }
    FOR_EACH_PARTICIPANT (participant, c->election)
        if (participant->role <= PARTICIPANT_UNSTATED)
            find_removals(c, &participant->process);
}
