/* Unwraps the files of Docker Compose and the manifests of Kubernetes: each container becomes a
 * process with its image, replicas, variables, files and command. */
#include <stdlib.h>
#include <string.h>

#include "analysis/operate/import/replaced.h"
#include "analysis/operate/import/tree.h"
#include "analysis/operate/import/unapplied.h"
#include "scenarios/language/text/ascii.h"

struct manifest {
    struct text text;
    const struct tree *tree;
    bool mounted;
    struct manifest *next;
};

static void set_replicas(const struct text *text, const struct tree *number)
{
    const struct item *item = number != NULL ? items_add(text, number->word.line, ITEM_FACT,
                                                         "@replicas", "replicas", number->word.text)
                                             : NULL;
    if (item == NULL)
        return;
    const unsigned long count = strtoul(item->value, NULL, 10);
    text->process->replicas = count < REPLICAS_MAX ? (uint32_t) count : 0;
    text->process->replicas_item = item;
}

/* A command is a list of words, or a text that is split as a shell does. */
static void take_words(const struct text *text, const struct tree *tree, struct command_line *into)
{
    if (tree != NULL && tree->kind == TREE_SCALAR) {
        const struct text inner = inner_text(text, tree->word);
        const unsigned before = into->count;
        split_words(&inner, into);
        for (unsigned i = before; tree->word.folded != NULL && i < into->count; i++)
            into->words[i] = (struct word){into->words[i].text, tree->word.line, tree->word.folded};
    }
    for (const struct tree *e = tree_first(tree, ""); e != NULL && into->count < COMMAND_WORDS_MAX;
         e = e->next)
        into->words[into->count++] = e->word;
}

static void find_replica_sets(const struct text *text, const struct tree *command)
{
    if (command == NULL)
        return;
    const struct text whole = inner_text(text, command->word);
    read_replica_sets(&whole);
    for (const struct tree *e = command->first; e != NULL; e = e->next) {
        const struct text inner = inner_text(text, e->word);
        read_replica_sets(&inner);
    }
}

/* How many items these words give alone. A trial, which keeps no items and no processes. */
static uint32_t count_items(struct text text, const struct word *words, unsigned count)
{
    struct input *real = text.input;
    struct input trial = *real;
    struct process process = {.kind = text.process->kind, .name = "", .file = text.file};
    trial.first = trial.last = NULL;
    trial.manifests = trial.last_manifest = NULL;
    text.input = &trial;
    text.process = &process;
    read_command(&text, words, count);
    real->work = trial.work;
    real->refused = trial.refused;
    return process.count;
}

static void read_start(const struct text *text, const struct tree *program,
                       const struct tree *arguments)
{
    struct process *p = text->process;
    const unsigned lists
        = (program != NULL ? START_PROGRAM : 0u) | (arguments != NULL ? START_ARGUMENTS : 0u);
    replaced_drop(text->input, p, p, lists & p->lists); /* of a service that this one extends */
    p->lists |= lists;

    struct command_line line = {.count = 0};
    struct text command = *text;
    command.searched = true;
    take_words(text, program, &line);
    const uint32_t first = p->count;
    const uint32_t of_program
        = arguments != NULL ? count_items(command, line.words, line.count) : UINT32_MAX;
    take_words(text, arguments, &line);
    read_command(&command, line.words, line.count);
    for (uint32_t i = first; i < p->count; i++) {
        p->items[i]->list = i - first < of_program ? START_PROGRAM : START_ARGUMENTS;
        p->items[i]->starts = p;
    }
    find_replica_sets(text, program);
    find_replica_sets(text, arguments);
}

static void read_image(const struct text *text, const struct tree *container)
{
    const struct tree *image = tree_at(container, "image");
    if (image != NULL)
        add_image(text, image->word.line, image->word.text);
}

static const struct tree *entry_called(const struct tree *first, const char *key)
{
    while (first != NULL && strcmp(first->key, key) != 0)
        first = first->next;
    return first;
}

/* ---- Docker Compose ------------------------------------------------------------------------ */

static void read_mounts(const struct text *text, const struct tree *first,
                        const struct tree *configs)
{
    for (const struct tree *e = first; e != NULL && input_good(text->input); e = e->next) {
        const char *source = tree_text(e, e->kind == TREE_MAP ? "source" : "");
        const struct tree *config = entry_called(configs, source);
        const struct tree *content = tree_at(config, "content");
        if (content != NULL) {
            const struct text inner = inner_text(text, content->word);
            read_any(&inner);
            continue;
        }
        source = config != NULL ? tree_text(config, "file") : source;
        if (e->kind == TREE_MAP)
            source
                = arena_format(text->input->arena, "%.200s:%.200s", source, tree_text(e, "target"));
        add_fact(text, e->word.line, "@mount", or_empty(source));
    }
}

/* Whether the service publishes ports, and has neither the host's network nor a fixed address. */
static bool is_bridged(const struct tree *service)
{
    bool has_address = tree_at(service, "network_mode") != NULL;
    for (const struct tree *e = tree_first(service, "networks"); e != NULL; e = e->next)
        has_address |= tree_at(e, "ipv4_address") != NULL;
    return !has_address && tree_at(service, "ports") != NULL;
}

static bool has_tag_within(const struct text *text, const struct tree *tree, unsigned depth)
{
    bool has_tag = tree->has_tag;
    for (const struct tree *e = tree->first;
         e != NULL && depth < IMPORT_DEPTH_MAX && input_spend(text, 1); e = e->next)
        has_tag = has_tag || has_tag_within(text, e, depth + 1);
    return has_tag;
}

/* Marks where an override takes values or the whole service away, for unapplied.c. */
static void mark_removals(const struct text *text, const struct tree *service)
{
    if (service->has_tag)
        add_fact(text, service->word.line, "@removal", "true");
    for (const struct tree *e = service->first; e != NULL; e = e->next) {
        const bool has_profile = strcmp(e->key, "profiles") == 0 && e->first != NULL;
        const bool disables = has_profile && is_override(text->process);
        if (has_profile && !disables)
            add_fact(text, e->word.line, "@optional", "true");
        const bool may_have_tag
            = is_one_of(e->key, "command entrypoint build " HARMLESS_SERVICE_KEYS);
        if (disables || (!may_have_tag && has_tag_within(text, e, 0)))
            add_fact(text, e->word.line, "@removal", "true");
    }
}

static void read_service(const struct text *text, const struct tree *service,
                         const struct tree *document)
{
    const struct tree *files = tree_at(service, "env_file");
    read_image(text, service);
    if (tree_at(service, "build") != NULL)
        add_fact(text, tree_at(service, "build")->word.line, "@build", "true");
    if (is_bridged(service))
        add_fact(text, service->word.line, "@bridged", "true");
    add_fact(text, service->word.line, "@host", tree_text(service, "hostname"));
    add_fact(text, service->word.line, "@host", tree_text(service, "container_name"));
    set_replicas(text, tree_at(service, "scale"));
    set_replicas(text, tree_at(service, "deploy.replicas"));
    if (strcmp(tree_text(service, "deploy.mode"), "global") == 0)
        text->process->replicas = 0;
    if (files != NULL)
        add_fact(text, files->word.line, "@include", files->word.text);
    for (const struct tree *e = tree_first(files, ""); e != NULL; e = e->next)
        add_fact(text, e->word.line, "@include", tree_text(e, e->kind == TREE_MAP ? "path" : ""));
    for (const struct tree *e = tree_first(service, "environment"); e != NULL; e = e->next)
        if (*e->key != '\0')
            add_variable(text, e->key, e->word);
        else if (!add_assignment(text, e->word))
            add_fact(text, e->word.line, "@inherits", e->word.text);
    read_mounts(text, tree_first(service, "volumes"), NULL);
    read_mounts(text, tree_first(service, "configs"), tree_first(document, "configs"));
    read_start(text, tree_at(service, "entrypoint"), tree_at(service, "command"));
    find_replica_sets(text, tree_at(service, "healthcheck.test"));
}

/* The first format of Compose has its services at the top. */
static bool are_services(const struct tree *first)
{
    bool runs = false;
    for (const struct tree *e = first; e != NULL; e = e->next) {
        if (*tree_text(e, "image") == '\0' && tree_at(e, "build") == NULL)
            return false;
        runs |= tree_at(e, "command") != NULL || tree_at(e, "environment") != NULL
                || tree_at(e, "ports") != NULL;
    }
    return runs;
}

static const char *profile_name(const struct tree *service)
{
    return tree_text(tree_first(service, "profiles"), "");
}

/* A service with a profile runs only on request. The services of one profile are one branch. */
static struct text in_profile(const struct text *text, const struct tree *first,
                              const struct tree *service)
{
    struct text own = *text;
    if (*profile_name(service) == '\0')
        return own;
    while (strcmp(profile_name(first), profile_name(service)) != 0 && input_spend(text, 16))
        first = first->next;
    own.flow.branch = first->word.line;
    return own;
}

bool read_compose(const struct text *text, const struct tree *document)
{
    const struct tree *first = tree_first(document, "services");
    if (first == NULL && are_services(document->first))
        first = document->first;
    if (first == NULL || (first->kind != TREE_MAP && !first->has_tag) || *first->key == '\0')
        return false;
    for (const struct tree *s = first; s != NULL && input_good(text->input); s = s->next) {
        const struct text place = in_profile(text, first, s);
        const struct text own = begin_process(&place, PROCESS_CONTAINER, s->key, s->word.line);
        const char *file = tree_text(s, "extends.file"), *name = tree_text(s, "extends.service");
        const struct tree *base
            = entry_called(first, *name != '\0' ? name : tree_text(s, "extends"));
        add_fact(&own, s->word.line, "@include", file);
        if (base != NULL && *file == '\0')
            read_service(&own, base, document);
        read_service(&own, s, document);
        mark_removals(&own, s);
        add_fact(&own, s->word.line, "@host", s->key);
    }
    return true;
}

/* ---- Kubernetes ---------------------------------------------------------------------------- */

static const struct tree *pod_of(const struct tree *resource)
{
    static const char *const places[]
        = {"spec", "spec.template.spec", "spec.jobTemplate.spec.template.spec"};
    for (size_t i = 0; i < sizeof places / sizeof *places; i++)
        if (tree_first(tree_at(resource, places[i]), "containers") != NULL)
            return tree_at(resource, places[i]);
    return NULL;
}

bool keep_manifest(const struct text *text, const struct tree *document)
{
    struct input *input = text->input;
    const char *kind = tree_text(document, "kind");
    if (is_one_of(kind, "CustomResourceDefinition Secret Service ServiceAccount Role RoleBinding "
                        "ClusterRole ClusterRoleBinding"))
        return true;
    if ((pod_of(document) == NULL && is_one_of(kind, "StatefulSet Deployment"))
        || path_matches("kustomize.config.*", tree_text(document, "apiVersion")))
        diagnostics_add(input->notes, text->file->name, document->word.line, 0, NULL, 0,
                        "import the output of `kubectl kustomize`",
                        "note: this changes other resources, but Conclave applies no patches");
    if (pod_of(document) == NULL && strcmp(kind, "ConfigMap") != 0)
        return false;
    struct manifest *m = arena_take(input->arena, sizeof *m);
    *m = (struct manifest){.text = *text, .tree = document};
    *(input->last_manifest != NULL ? &input->last_manifest->next : &input->manifests) = m;
    input->last_manifest = m;
    return true;
}

/* The first entry of a ConfigMap, or NULL. *there reads its entries into the process of `text`. */
static const struct tree *open_map(const struct text *text, const char *name, struct text *there)
{
    *there = *text;
    for (struct manifest *m = text->input->manifests;
         *name != '\0' && m != NULL && input_spend(text, 8); m = m->next)
        if (pod_of(m->tree) == NULL && strcmp(tree_text(m->tree, "metadata.name"), name) == 0) {
            m->mounted = true;
            there->file = m->text.file;
            return tree_first(m->tree, "data");
        }
    return NULL;
}

static void read_variables(const struct text *text, const struct tree *container)
{
    struct text there;
    for (const struct tree *e = tree_first(container, "envFrom"); e != NULL; e = e->next) {
        const struct tree *entry = open_map(text, tree_text(e, "configMapRef.name"), &there);
        if (entry == NULL)
            add_fact(text, e->word.line, "@include", tree_text(e, "configMapRef.name"));
        for (; entry != NULL; entry = entry->next)
            add_variable(&there, entry->key, entry->word);
    }
    for (const struct tree *e = tree_first(container, "env"); e != NULL; e = e->next) {
        const struct tree *from = tree_at(e, "valueFrom.configMapKeyRef"),
                          *own = tree_at(e, "value");
        const struct tree *entry
            = entry_called(open_map(text, tree_text(from, "name"), &there), tree_text(from, "key"));
        struct word value = own != NULL ? own->word : (struct word){.text = "${}"};
        if (strchr(value.text, '\n') == NULL && value.folded == NULL)
            value.line = e->word.line;
        if (entry != NULL)
            item_use(&(struct item){.file = text->file, .line = e->word.line});
        add_variable(entry != NULL ? &there : text, tree_text(e, "name"),
                     entry != NULL ? entry->word : value);
    }
}

static bool is_script(const struct tree *entry)
{
    return path_matches("*.sh", entry->key) || starts_with(entry->word.text, "#!");
}

/* Whether the command names the file. Marks the items that do. */
static bool names_file(const struct text *text, const char *name)
{
    bool any = false;
    for (uint32_t i = 0; i < text->process->count && input_spend(text, 1); i++) {
        struct item *item = text->process->items[i];
        if (strcmp(base_name(item->value), name) == 0)
            item->joined = any = true;
    }
    return any;
}

/* Containers share their ConfigMaps. So a script counts only if the command names it, and other
 * files count unless the command names another one. */
static void read_volume(const struct text *text, const struct tree *mount,
                        const struct tree *volume)
{
    struct text there;
    const char *map = tree_text(volume, "configMap.name"), *only = tree_text(mount, "subPath");
    const struct tree *first = open_map(text, map, &there);
    bool chooses = false;
    if (first == NULL && *map != '\0')
        add_fact(text, mount->word.line, "@include", map);
    if (first != NULL)
        (void) names_file(text, base_name(tree_text(mount, "mountPath")));
    for (const struct tree *e = first; e != NULL; e = e->next)
        chooses |= !is_script(e) && names_file(text, e->key);
    for (const struct tree *e = first; e != NULL; e = e->next) {
        if (*only != '\0' ? strcmp(only, e->key) != 0
                          : (chooses || is_script(e)) && !names_file(text, e->key))
            continue;
        const struct text inner = inner_text(&there, e->word);
        read_any(&inner);
    }
}

static void read_container(const struct manifest *m, const struct tree *container,
                           enum process_kind kind)
{
    const struct tree *pod = pod_of(m->tree);
    const char *name = tree_text(m->tree, "metadata.name");
    const struct text own = begin_process(&m->text, kind, name, container->word.line);
    own.process->container = tree_text(container, "name");
    if (container->next != NULL || container != tree_first(pod, "containers"))
        name = path_join(own.input->arena, name, tree_text(container, "name"));
    if (kind == PROCESS_CONTAINER)
        add_fact(&own, container->word.line, "@workload", name);
    set_replicas(&own, tree_at(m->tree, "spec.replicas"));
    if (strcmp(tree_text(m->tree, "kind"), "DaemonSet") == 0)
        own.process->replicas = 0;
    read_image(&own, container);
    read_variables(&own, container);
    read_start(&own, tree_at(container, "command"), tree_at(container, "args"));
    find_replica_sets(&own, tree_at(container, "lifecycle.postStart.exec.command"));
    for (const struct tree *e = tree_first(container, "volumeMounts"); e != NULL; e = e->next)
        for (const struct tree *v = tree_first(pod, "volumes"); v != NULL && input_spend(&own, 8);
             v = v->next)
            if (strcmp(tree_text(v, "name"), tree_text(e, "name")) == 0)
                read_volume(&own, e, v);
}

static void read_unmounted(const struct manifest *m)
{
    const struct text variables = begin_process(&m->text, PROCESS_FILE, "", m->tree->word.line);
    for (const struct tree *e = tree_first(m->tree, "data"); e != NULL; e = e->next) {
        if (strpbrk(e->word.text, "\n{") == NULL) {
            add_variable(&variables, e->key, e->word);
            continue;
        }
        const struct text own = begin_process(&m->text, PROCESS_FILE, e->key, e->word.line);
        const struct text inner = inner_text(&own, e->word);
        read_any(&inner);
    }
}

void read_manifests(struct input *input)
{
    for (const struct manifest *m = input->manifests; m != NULL && input_good(input); m = m->next) {
        const struct tree *pod = pod_of(m->tree);
        const enum process_kind kind = is_one_of(tree_text(m->tree, "kind"), "Job CronJob")
                                           ? PROCESS_HELPER
                                       : pod == tree_at(m->tree, "spec") ? PROCESS_COMMAND
                                                                         : PROCESS_CONTAINER;
        for (const struct tree *e = tree_first(pod, "containers"); e != NULL; e = e->next)
            read_container(m, e, kind);
        for (const struct tree *e = tree_first(pod, "initContainers"); e != NULL; e = e->next)
            read_container(m, e, PROCESS_HELPER);
    }
    for (const struct manifest *m = input->manifests; m != NULL && input_good(input); m = m->next)
        if (!m->mounted && pod_of(m->tree) == NULL)
            read_unmounted(m);
}
