#include "analysis/program/server_file/server.h"

#include <errno.h>
#include <string.h>

#include "algorithms/shared/guard.h"
#include "analysis/base/builder.h"
#include "analysis/base/json.h"
#include "analysis/base/text.h"
#include "analysis/program/native/executable.h"
#include "analysis/program/server_file/addressing.h"
#include "analysis/program/server_file/launcher.h"
#include "analysis/program/server_file/placeholders.h"
#include "analysis/program/server_file/source.h"
#include "scenarios/language/text/encoding.h"
#include "scenarios/language/text/units.h"
#include "scenarios/language/text/yaml_aliases.h"

#define USER_NAME_MAX 32u
#define MARK " conclave-server-1 " /* gobuild puts it into each server */
/* Servers that start together tick together. Most tick at least ten times in a second. */
#define NATIVE_START_SPREAD (100 * MILLISECOND)

/* These keys go into a first line. Each one depends only on those before it. */
static const char *const declarations[]
    = {"name", "options", "patience", "needs", "assumes", "drift_bound", "invariants", NULL};
static const char *const part_keys[]
    = {"command",  "environment", "files",    "first_files", "start_spread",
       "start_at", "user",        "hostname", NULL};
static const char *const setup_keys[] = {"command", "environment", "files", NULL};
static const char *const file_keys[]
    = {"logs", "expected_exits", "service", "client", "setup", "overrides", "localhost",
       "id",   "nodes",          "folder",  NULL};
static const char *const service_keys[] = {"count", NULL};

static bool has_only_keys(struct reader *r, const struct yaml *map, const char *const *const *lists)
{
    struct names names = {0};
    for (; *lists != NULL; lists++)
        for (const char *const *name = *lists; *name != NULL; name++)
            names_add(&names, *name);
    if (!need_kind(r, map, YAML_MAP, "keys such as `command`"))
        return false;
    for (uint32_t i = 0; i < map->count; i++) {
        const struct yaml *key = map->entries[i].key;
        size_t k = 0;
        while (k < names.count && strcmp(key->text, names.items[k]) != 0)
            k++;
        if (k < names.count)
            continue;
        const char *hint = strcmp(key->text, "promises") == 0
                               ? "write `invariants`"
                               : did_you_mean(r, key->text, key->length, &names);
        complain(r, key, hint, "unknown key `%.80s`", key->text);
    }
    return !diagnostics_any(r->diagnostics);
}

static const struct yaml *required(struct reader *r, const struct yaml *map, const char *key)
{
    const struct yaml *value = yaml_find(map, key, NULL);
    if (value == NULL)
        complain(r, map, NULL, "the key `%s` is missing", key);
    return value;
}

/* ---- The declarations ------------------------------------------------------------------------ */

static void write_json(FILE *out, const struct yaml *value)
{
    if (value->kind == YAML_SCALAR) {
        const char *text = value->text;
        const bool is_count = *text != '\0' && text[strspn(text, "0123456789")] == '\0'
                              && (*text != '0' || text[1] == '\0');
        if (value->plain && (is_count || strcmp(text, "true") == 0 || strcmp(text, "false") == 0))
            fputs(text, out);
        else
            json_quote(out, text);
        return;
    }
    fputc(value->kind == YAML_MAP ? '{' : '[', out);
    for (uint32_t i = 0; i < value->count; i++) {
        fputs(i == 0 ? "" : ",", out);
        if (value->kind == YAML_MAP) {
            json_quote(out, value->entries[i].key->text);
            fputc(':', out);
        }
        write_json(out, value->entries[i].value);
    }
    fputc(value->kind == YAML_MAP ? '}' : ']', out);
}

/* Reads a first line with the first `count` declarations. An error is in the value `latest`. */
static bool declare(struct reader *r, const struct yaml *root, size_t count,
                    const struct yaml *latest, struct hello *hello)
{
    const struct yaml *service = yaml_find(root, "service", NULL);
    const struct yaml *services = service != NULL ? yaml_find(service, "count", NULL) : NULL;
    struct builder b;
    FILE *out = builder_open(&b, r->arena);
    /* Of two equal keys, the later one counts. */
    fputs("{\"invariants\":[],\"protocol\":1,\"folder\":true,"
          "\"events\":[\"synced\",\"disconnect\",\"stop\"],"
          "\"heartbeats\":[\"TCP-segment\",\"UDP-datagram\"]",
          out);
    if (service != NULL)
        fprintf(out, ",\"needs\":\"store\",\"services\":%s", services ? services->text : "1");
    for (size_t i = 0; i < count; i++) {
        const struct yaml *value = yaml_find(root, declarations[i], NULL);
        if (value != NULL) {
            fprintf(out, ",\"%s\":", declarations[i]);
            write_json(out, value);
        }
    }
    fputc('}', out);
    struct bytes line = {0};
    struct failure failure = {0};
    bytes_add_text(&line, builder_close(&b));
    distinct_free(&hello->texts);
    *hello = (struct hello){.is_server = true};
    const bool good = hello_read(hello, &line, &failure);
    if (failure.set)
        complain(r, latest, NULL, "the file %s", failure_text(&failure));
    failure_clear(&failure);
    bytes_free(&line);
    return good;
}

/* One more key in each round tells which key is wrong. */
static bool read_declarations(struct reader *r, const struct yaml *root, struct hello *hello)
{
    if (required(r, root, "name") == NULL || required(r, root, "invariants") == NULL)
        return false;
    for (size_t i = 0; declarations[i] != NULL; i++) {
        const struct yaml *value = yaml_find(root, declarations[i], NULL);
        if (value != NULL && !declare(r, root, i + 1, value, hello))
            return false;
    }
    /* A leader that has lost its majority may not know it yet, but it should commit nothing. If it
     * does, a client finds the lost writes. So its log alone proves no second writer. */
    if (hello->algorithm.needs == NULL)
        hello->algorithm.natural_guard = guard_by_quorum;
    if (hello->has_store)
        complain(r, yaml_find(root, "needs", NULL), NULL, "`needs: store` requires a `service`");
    return !hello->has_store;
}

/* ---- The programs ---------------------------------------------------------------------------- */

static bool has_mark(const struct bytes *text)
{
    const char *dash = strchr(MARK, '-'); /* rarer than a space */
    const size_t before = strcspn(MARK, "-"), after = strlen(dash);
    for (size_t at = before; at + after <= text->length; at++) {
        const char *found = memchr(text->at + at, '-', text->length - after + 1 - at);
        if (found == NULL)
            return false;
        if (memcmp(found - before, MARK, before + after) == 0)
            return true;
        at = (size_t) (found - text->at);
    }
    return false;
}

/* The user has not seen a draft, so its lines would explain nothing. */
static void print_diagnostics(struct diagnostics *d, FILE *out)
{
    for (unsigned i = 0; i < d->count; i++)
        if (strcmp(d->items[i].file, SERVER_DRAFT) == 0)
            d->items[i].line = 0;
    diagnostics_print(d, out);
}

static void warn(struct reader r, const struct yaml *at, const char *help, const char *text)
{
    struct diagnostics warning = {0};
    r.diagnostics = &warning;
    complain(&r, at, help, "warning: %s", text);
    print_diagnostics(&warning, text_err());
    diagnostics_clear(&warning);
}

/* Any other program would start as the real server, with real sockets and files. */
static void choose_native(const struct server *s, struct reader *r, const struct yaml *at,
                          struct executable file, struct server_part *part)
{
    const char *missing = NULL;
    part->is_native = true;
    part->start_spread = NATIVE_START_SPREAD;
    if (executable_obstacle(file.kind) != NULL)
        complain(r, at, "name a program such as python3", "%s %s", part->path,
                 executable_obstacle(file.kind));
    else if (s->beneath == NULL && strcmp(s->folder, "/tmp") == 0)
        complain(r, at, "move this file and the program into a folder of their own",
                 "each node has its own /tmp, so it would not see the files beside this one");
    else if ((part->launcher = launcher_find(r->arena, file.is_go, &missing)) == NULL)
        complain(r, at, "see program-servers.md", "this machine cannot simulate %s: %s", part->path,
                 missing);
    else if (file.kind == EXECUTABLE_SCRIPT && strstr(part->path, "/shims/") != NULL)
        warn(*r, at, "name the program itself, such as /usr/bin/python3",
             arena_format(r->arena,
                          "%s is the wrapper of a version manager, which makes each start slow",
                          part->path));
    else if (file.is_go && !file.is_known_go)
        warn(*r, at, NULL, arena_format(r->arena, "%s %s", part->path, executable_unknown_go));
}

static void choose_frozen(struct server *s, struct reader *r, const struct yaml *at)
{
    if (!s->has_frozen_kernel)
        warn(*r, at, "use the packaged program, or `go build`: see program-servers.md",
             "gobuild has put its own kernel into this server, so after kill, stop, pause or an "
             "exit, its machine answers no packet");
    s->has_frozen_kernel = true;
}

static bool read_program(struct server *s, struct reader *r, const struct yaml *at,
                         const char *name, struct server_part *part)
{
    struct bytes text = {0};
    part->path = source_find_program(s, r->arena, name);
    const int error = part->path != NULL ? source_read_whole(part->path, SIZE_MAX, &text) : 0;
    const char *install
        = s->install != NULL ? arena_format(r->arena, "install it: %s", s->install) : NULL;
    const char *where
        = error == ENOENT ? "the path is relative to `folder`, or else to this file" : NULL;
    if (part->path == NULL)
        complain(r, at, install, "the program `%.80s` is neither beside this file nor in the PATH",
                 name);
    else if (error != 0)
        complain(r, at, install != NULL ? install : where, "cannot read the program %s: %s",
                 part->path, strerror(error));
    else if (has_mark(&text))
        choose_frozen(s, r, at);
    else
        choose_native(s, r, at, executable_read(text.at, text.length), part);
    bytes_free(&text);
    return !diagnostics_any(r->diagnostics);
}

static bool has_texts(struct reader *r, const struct yaml *all, enum yaml_kind kind,
                      const char *expected, const struct placeholders *sample)
{
    if (all == NULL)
        return true;
    if (!need_kind(r, all, kind, expected))
        return false;
    for (uint32_t i = 0; i < all->count; i++) {
        const struct yaml *value = all->entries[i].value;
        if (value->kind != YAML_SCALAR)
            complain(r, value, NULL, "expected a text");
        else
            placeholders_check(sample, r, value);
    }
    return !diagnostics_any(r->diagnostics);
}

static bool has_files(struct reader *r, const struct server_part *part,
                      const struct placeholders *sample)
{
    static const char expected[] = "names and contents of files";
    if (!has_texts(r, part->files, YAML_MAP, expected, sample)
        || !has_texts(r, part->first_files, YAML_MAP, expected, sample))
        return false;
    for (uint32_t i = 0; part->first_files != NULL && i < part->first_files->count; i++) {
        const struct yaml *name = part->first_files->entries[i].key;
        if (yaml_find(part->files, name->text, NULL) != NULL)
            complain(r, name, NULL, "`%.80s` is also under `files`, which each start writes",
                     name->text);
    }
    return !diagnostics_any(r->diagnostics);
}

static bool read_time(struct reader *r, const struct yaml *value, sim_ns *time)
{
    const char *why = NULL;
    if (value == NULL)
        return true;
    if (!need_scalar(r, value, "a duration, such as 2s"))
        return false;
    if (!read_duration(value->text, value->length, time, &why))
        complain(r, value, why, "expected a duration, such as 2s, but found `%.80s`", value->text);
    return !diagnostics_any(r->diagnostics);
}

static const struct yaml *own_or_common(const struct yaml *own, const struct yaml *common,
                                        const char *key)
{
    const struct yaml *value = yaml_find(own, key, NULL);
    return value != NULL ? value : yaml_find(common, key, NULL);
}

static void warn_of_quotes(struct reader r, const struct yaml *command)
{
    if (command != NULL && command->kind == YAML_SCALAR && strpbrk(command->text, "'\"") != NULL)
        warn(r, command, "write the command as a list, such as [sh, -c, 'echo a b']",
             "no shell reads this command, so its quotes become part of the arguments");
}

static bool read_user(struct reader *r, const struct yaml *name, struct server_part *part)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyz_0123456789-";
    if (name == NULL)
        return true;
    if (!need_scalar(r, name, "the name of a user"))
        return false;
    const bool is_name = *name->text >= '_' && name->length <= USER_NAME_MAX
                         && strspn(name->text, letters) == name->length;
    if (!is_name)
        complain(r, name, NULL, "expected a user's name, such as postgres, but found `%.80s`",
                 name->text);
    else if (!part->is_native)
        complain(r, name, "use the packaged program, or `go build`",
                 "a program that gobuild has built cannot have a `user`");
    part->user = name->text;
    return !diagnostics_any(r->diagnostics);
}

/* Checks the command, the environment and the files of the part, and finds its program. */
static bool read_command(struct server *s, struct reader *r, const struct hello *hello,
                         struct server_part *part)
{
    const struct program_config config = {0};
    const struct placeholders sample = {.hello = hello, .config = &config, .here = s->folder};
    const struct yaml *first = part->command;
    if (!has_texts(r, part->environment, YAML_MAP, "names and values", &sample)
        || !has_files(r, part, &sample))
        return false;
    if (first->kind == YAML_LIST && first->count > 0) {
        if (!has_texts(r, first, YAML_LIST, "a command", &sample))
            return false;
        first = first->entries[0].value;
    } else if (need_scalar(r, first, "a command, or a list of its words")) {
        placeholders_check(&sample, r, first);
    }
    if (diagnostics_any(r->diagnostics))
        return false;
    const size_t length = first == part->command ? strcspn(first->text, " \t\n") : first->length;
    return read_program(s, r, first, arena_format(r->arena, "%.*s", (int) length, first->text),
                        part);
}

/* The keys of `own`, which can be NULL, replace those of `map`. */
static bool read_part(struct server *s, struct reader *r, const struct yaml *map,
                      const struct yaml *own, const struct hello *hello, struct server_part *part)
{
    part->command = own_or_common(own, map, "command");
    part->environment = own_or_common(own, map, "environment");
    part->files = own_or_common(own, map, "files");
    part->first_files = own_or_common(own, map, "first_files");
    warn_of_quotes(*r, yaml_find(own != NULL ? own : map, "command", NULL));
    if (required(r, map, "command") == NULL || !read_command(s, r, hello, part))
        return false;
    const struct yaml *count = own == NULL ? yaml_find(map, "count", NULL) : NULL;
    const bool is_common = part == &s->members || (count != NULL && *count->text != '1');
    return read_user(r, own_or_common(own, map, "user"), part)
           && addressing_read_hostname(r, own_or_common(own, map, "hostname"), hello, is_common,
                                       part)
           && read_time(r, own_or_common(own, map, "start_spread"), &part->start_spread)
           && read_time(r, own_or_common(own, map, "start_at"), &part->start_at);
}

static bool has_service_shape(struct reader *r, const struct yaml *service)
{
    if (!has_only_keys(r, service, (const char *const *[]){part_keys, service_keys, NULL}))
        return false;
    const struct yaml *count = yaml_find(service, "count", NULL);
    if (count != NULL
        && (count->kind != YAML_SCALAR || count->length != 1 || *count->text < '1'
            || *count->text > '0' + PROGRAM_SERVICES_MAX))
        complain(r, count, NULL, "expected a count from 1 to %d", PROGRAM_SERVICES_MAX);
    return !diagnostics_any(r->diagnostics);
}

static bool read_node_name(struct reader *r, const struct yaml *name, bool has_services,
                           uint32_t nodes, struct server_override *o)
{
    uint64_t number = 0;
    const char *why;
    o->is_service = *name->text == 's';
    const bool is_name = (o->is_service || *name->text == 'n') && name->text[1] != '0'
                         && read_count(name->text + 1, name->length - 1, &number, &why);
    if (!is_name || number > NODES_MAX)
        complain(r, name, NULL, "expected a node such as n1, but found `%.80s`", name->text);
    else if (!o->is_service && nodes != 0 && number > nodes)
        complain(r, name, NULL, "unknown node %.80s; this file has `nodes: %u`", name->text, nodes);
    else if (o->is_service && !has_services)
        complain(r, name, NULL, "unknown service %.80s; this file has no `service`", name->text);
    o->number = (uint32_t) number;
    return !diagnostics_any(r->diagnostics);
}

static bool read_own_parts(struct server *s, struct reader *r, const struct yaml *root,
                           const struct hello *hello)
{
    const struct yaml *all = yaml_find(root, "overrides", NULL),
                      *service = yaml_find(root, "service", NULL);
    if (all == NULL)
        return true;
    if (!need_kind(r, all, YAML_MAP, "names of nodes, such as n1"))
        return false;
    s->overrides = arena_array(r->arena, all->count, sizeof *s->overrides);
    for (; s->override_count < all->count; s->override_count++) {
        struct server_override *o = &s->overrides[s->override_count];
        const struct yaml *own = all->entries[s->override_count].value;
        if (!read_node_name(r, all->entries[s->override_count].key, service != NULL, s->nodes, o)
            || !has_only_keys(r, own, (const char *const *[]){part_keys, NULL})
            || !read_part(s, r, o->is_service ? service : root, own, hello, &o->part))
            return false;
    }
    return true;
}

static bool read_client(struct server *s, struct reader *r, const struct yaml *root,
                        struct hello *hello)
{
    const struct yaml *client = yaml_find(root, "client", NULL);
    hello->algorithm.has_client = client != NULL;
    if (client != NULL)
        return has_only_keys(r, client, (const char *const *[]){part_keys, NULL})
               && read_part(s, r, client, NULL, hello, &s->client);
    if ((hello->algorithm.promises & WRITES_SURVIVE) != 0)
        complain(r, yaml_find(root, "invariants", NULL), "see program-servers.md",
                 "the invariant writes_survive needs a `client`");
    return !diagnostics_any(r->diagnostics);
}

static bool read_setup(struct server *s, struct reader *r, const struct yaml *setup,
                       struct hello *hello)
{
    bool good;
    hello->algorithm.has_setup = setup != NULL;
    if (setup == NULL)
        return true;
    if (setup->kind == YAML_MAP) {
        good = has_only_keys(r, setup, (const char *const *[]){setup_keys, NULL})
               && read_part(s, r, setup, NULL, hello, &s->setup);
    } else {
        warn_of_quotes(*r, s->setup.command = setup);
        good = read_command(s, r, hello, &s->setup);
    }
    if (good && s->has_frozen_kernel)
        complain(r, setup, "use the packaged programs, or `go build`",
                 "a file with a program that gobuild has built cannot have a `setup`");
    return good && !s->has_frozen_kernel;
}

static bool read_tree(struct server *s, struct reader *r, struct hello *hello)
{
    struct source *file = arena_take(r->arena, sizeof *file);
    *file = s->source; /* which keeps the bytes, for the digest */
    if (!encoding_read(r->arena, file, BAD_BYTES_NONE, r->diagnostics))
        return false;
    const struct yaml *root = yaml_read(r->arena, file, 0, r->diagnostics);
    if (root != NULL && root->kind == YAML_MAP && yaml_find(root, "services", NULL) != NULL
        && yaml_find(root, "command", NULL) == NULL) {
        complain(r, root, SERVER_NODE_HINT,
                 "this seems to be a Compose file, which Conclave cannot run");
        return false;
    }
    if (root != NULL && root->kind == YAML_MAP)
        root = yaml_without_anchor_keys(r->arena, root, NULL, NULL);
    if (root == NULL
        || !has_only_keys(r, root,
                          (const char *const *[]){declarations, part_keys, file_keys, NULL}))
        return false;
    const struct yaml *service = yaml_find(root, "service", NULL),
                      *logs = required(r, root, "logs");
    if (logs == NULL || (service != NULL && !has_service_shape(r, service))
        || !read_declarations(r, root, hello) || !line_patterns_read(&s->patterns, r, logs))
        return false;
    if (!line_patterns_read_plain(&s->expected_exits, r, yaml_find(root, "expected_exits", NULL)))
        return false;
    if ((hello->algorithm.promises & INVARIANTS_OF_TERMS) != 0
        && !line_patterns_need_terms(&s->patterns, r, yaml_find(root, "invariants", NULL)))
        return false;
    if (!addressing_read_folder(r, root, s) || !read_part(s, r, root, NULL, hello, &s->members)
        || !addressing_read(r, root, hello, s)
        || (service != NULL && !read_part(s, r, service, NULL, hello, &s->services)))
        return false;
    return read_own_parts(s, r, root, hello) && read_client(s, r, root, hello)
           && read_setup(s, r, yaml_find(root, "setup", NULL), hello);
}

bool server_read(struct server *s, const char *path, const char *draft, struct hello *hello,
                 struct failure *failure)
{
    struct diagnostics wrong = {0};
    struct reader reader = {.arena = &s->arena, .diagnostics = &wrong};
    if (!source_load(s, path, draft, failure))
        return false;
    const bool good = read_tree(s, &reader, hello);
    if (!good) {
        struct builder b;
        print_diagnostics(&wrong, builder_open(&b, &s->arena));
        const char *text = builder_close(&b);
        (void) failure_set_user(failure, "%.*s", (int) strlen(text) - 1, text);
    }
    diagnostics_clear(&wrong);
    return good;
}

const struct server_part *server_part_of(const struct server *s, const struct scenario *scenario,
                                         node_id node)
{
    const bool is_service = node >= scenario->nodes;
    const uint32_t number = (is_service ? node - scenario->nodes : node) + 1;
    if (node == scenario_client(scenario))
        return s->client.path != NULL ? &s->client : &s->setup;
    for (uint32_t i = 0; i < s->override_count; i++)
        if (s->overrides[i].is_service == is_service && s->overrides[i].number == number)
            return &s->overrides[i].part;
    return is_service ? &s->services : &s->members;
}
