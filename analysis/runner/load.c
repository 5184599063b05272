#include "analysis/runner/load.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "analysis/base/file_names.h"
#include "analysis/base/memory.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/runner/bases.h"
#include "analysis/runner/load_added.h"
#include "analysis/runner/not_scenario.h"
#include "analysis/runner/shipped.h"
#include "scenarios/language/read/absent_store.h"

#define SCENARIO_SIZE_MAX                                                                          \
    ((size_t) 16 << 20) /* above the language's own limit, so that the language reports it */

/* ---- Reading --------------------------------------------------------------------------------- */

static char *read_all(FILE *file, size_t *length)
{
    size_t capacity = 65536;
    char *text = NULL;
    *length = 0;
    for (;;) {
        text = memory_resize(text, capacity + 1, 1);
        size_t got = fread(text + *length, 1, capacity - *length, file);
        *length += got;
        if (*length < capacity || capacity >= SCENARIO_SIZE_MAX)
            break;
        capacity *= 2;
    }
    text[*length] = '\0';
    return text;
}

char *load_join(const char *folder, const char *name, const char *suffix)
{
    size_t size = strlen(folder) + strlen(name) + strlen(suffix) + 2;
    char *path = memory_array(size, 1);
    (void) snprintf(path, size, "%s/%s%s", folder, name, suffix);
    return path;
}

char *load_find_shipped(const char *name)
{
    if (access(name, F_OK) == 0 || *name == '/' || strchr(name, '.') != NULL)
        return NULL;
    struct arena arena = {0};
    const char *path = shipped_find(&arena, name);
    char *found = path == NULL ? NULL : memory_text(path);
    arena_free(&arena);
    return found;
}

/* Reports that the file does not exist, and suggests the shipped scenario with the nearest name. */
static enum exit_status no_file(const char *path)
{
    if (shipped_wrong_folder() != NULL)
        return cli_fail(EXIT_USAGE, "%s: %s; " WRONG_SCENARIO_FOLDER, path, strerror(ENOENT),
                        shipped_wrong_folder());
    struct shipped all = shipped_scenarios("");
    const char *near = nearest_name(path, strlen(path), (const char *const *) all.names, all.count);
    const enum exit_status status
        = cli_fail(EXIT_USAGE, "%s: %s%s `conclave list scenarios` for the shipped scenarios", path,
                   strerror(ENOENT), phrase_see(near).text);
    shipped_free(&all);
    return status;
}

static enum exit_status read_text(const char *path, struct loaded *loaded)
{
    const char *inside = shipped_text(path);
    if (inside != NULL) {
        loaded->text = memory_text(inside);
        loaded->source.length = strlen(inside);
        return EXIT_WELL;
    }
    bool standard = strcmp(path, "-") == 0;
    if (!standard && file_name_is_folder(path))
        return cli_fail(EXIT_USAGE, "%s: this is a directory; give a scenario file", path);
    FILE *file = standard ? stdin : fopen(path, "rb");
    if (file == NULL && errno == ENOENT)
        return no_file(path);
    if (file == NULL)
        return cli_fail(EXIT_USAGE, "%s: %s", path, strerror(memory_check_error(errno)));
    errno = 0;
    loaded->text = read_all(file, &loaded->source.length);
    bool failed = ferror(file) != 0;
    if (!standard)
        (void) fclose(file);
    if (failed)
        return cli_fail(EXIT_MACHINE, "%s: %s", path, strerror(errno));
    return EXIT_WELL;
}

/* Every SQLite file begins with these bytes, including the zero byte. */
static const char database_magic[] = "SQLite format 3";

static bool is_database(const char *bytes, size_t length)
{
    return length >= sizeof database_magic
           && memcmp(bytes, database_magic, sizeof database_magic) == 0;
}

bool load_is_database(const char *path)
{
    char start[sizeof database_magic];
    FILE *file = fopen(path, "rb");
    if (file == NULL)
        return false;
    const size_t length = fread(start, 1, sizeof start, file);
    (void) fclose(file);
    return is_database(start, length);
}

static enum exit_status no_scenario(const char *path)
{
    return cli_fail(
        EXIT_USAGE,
        "%s: this is a database, not a scenario. `conclave run DB N` repeats run N of the "
        "database; `why`, `timeline` and `replay` also take DB N. To list the runs: "
        "sqlite3 DB 'SELECT id, variant, seed FROM run'",
        path);
}

static enum exit_status report(struct diagnostics *diagnostics)
{
    diagnostics_print(diagnostics, text_err());
    diagnostics_clear(diagnostics);
    return EXIT_USAGE;
}

enum exit_status load_read(const char *path, struct loaded *loaded)
{
    *loaded = (struct loaded){0};
    loaded->path = load_find_shipped(path);
    const char *name = loaded->path == NULL ? path : loaded->path;
    enum exit_status status = read_text(name, loaded);
    if (status == EXIT_WELL && is_database(loaded->text, loaded->source.length))
        status = no_scenario(name);
    loaded->source.name = name;
    loaded->source.text = loaded->text;
    if (status != EXIT_WELL)
        load_free(loaded);
    return status;
}

static enum exit_status open_into(struct loaded *loaded, struct diagnostics *wrong)
{
    if (!not_scenario_is_configuration(&loaded->source, wrong)) {
        loaded->document = document_open(&loaded->source, wrong);
        not_scenario_hide(&loaded->source, wrong);
    }
    if (loaded->document != NULL)
        return EXIT_WELL;
    load_free(loaded);
    return EXIT_USAGE;
}

enum exit_status load_open(struct loaded *loaded)
{
    struct diagnostics wrong = {0};
    const enum exit_status status = open_into(loaded, &wrong);
    return diagnostics_any(&wrong) ? report(&wrong) : status;
}

enum exit_status load_document_into(const char *path, struct loaded *loaded,
                                    struct diagnostics *wrong)
{
    const enum exit_status status = load_read(path, loaded);
    return status == EXIT_WELL ? open_into(loaded, wrong) : status;
}

enum exit_status load_document(const char *path, struct loaded *loaded)
{
    const enum exit_status status = load_read(path, loaded);
    return status == EXIT_WELL ? load_open(loaded) : status;
}

void load_free(struct loaded *loaded)
{
    if (loaded->document != NULL)
        document_free(loaded->document);
    free(loaded->text);
    free(loaded->path);
    *loaded = (struct loaded){0};
}

/* ---- Overrides ------------------------------------------------------------------------------- */

struct expression *load_expression(const char *option, const char *text, enum exit_status *status)
{
    struct diagnostics diagnostics = {0};
    size_t length = strlen(text);
    struct expression *expression
        = expression_parse(text, length, option, 1, 1, text, length, &diagnostics);
    if (expression == NULL)
        *status = report(&diagnostics);
    return expression;
}

/* Splits KEY=VALUE. Returns false after a message. The caller owns the key. */
static bool load_override(const char *text, const char *option, struct override *override)
{
    const char *equals = strchr(text, '='), *end = equals;
    text += strspn(text, " ");
    while (end != NULL && end > text && end[-1] == ' ')
        end--;
    if (equals == NULL || end <= text) {
        cli_fail(EXIT_USAGE, "%s needs KEY=VALUE, for example raft.pre_vote=true, not `%s`", option,
                 text);
        return false;
    }
    override->key = memory_needed(strndup(text, (size_t) (end - text)));
    override->value = equals + 1;
    return true;
}

/* The first *own changes own their keys. `algorithm` comes first, unless it is NULL. */
static struct override *gather(const struct load_request *request, const char *algorithm,
                               const struct override *more, unsigned more_count, unsigned *own,
                               enum exit_status *status)
{
    const struct text_list *set = &request->set;
    struct override *all = memory_array(set->count + more_count + 1, sizeof *all);
    *own = 0;
    *status = EXIT_WELL;
    if (algorithm != NULL)
        all[(*own)++] = (struct override){memory_text("algorithm"), algorithm};
    for (unsigned i = 0; *status == EXIT_WELL && i < set->count; i++) {
        if (load_override(set->texts[i], "--set", &all[*own]))
            ++*own;
        else
            *status = EXIT_USAGE;
    }
    for (unsigned i = 0; i < more_count; i++)
        all[*own + i] = more[i];
    return all;
}

bool load_keeps_seeds(const char *option, const struct override *changes, unsigned count)
{
    for (unsigned i = 0; i < count; i++)
        if (strcmp(changes[i].key, "seed") == 0) {
            cli_fail(EXIT_USAGE,
                     "%s cannot change the seed, because it compares runs with the same seeds; use "
                     "--seed or --seeds",
                     option);
            return false;
        }
    return true;
}

/* A suggestion that offers --set offers the option that the user has typed. */
static void suggest_option(struct diagnostic *d, const char *option)
{
    static const char offer[] = ", or --set ";
    const char *at = d->suggestion == NULL ? NULL : strstr(d->suggestion, offer);
    if (at == NULL)
        return;
    struct arena arena = {0};
    const char *text = arena_format(&arena, "%.*s, or %s %s", (int) (at - d->suggestion),
                                    d->suggestion, option, at + strlen(offer));
    free(d->suggestion);
    d->suggestion = memory_text(text);
    arena_free(&arena);
}

void load_name_changes(const char *option, const struct override *changes, unsigned count,
                       struct diagnostics *wrong)
{
    for (unsigned i = 0; i < wrong->count; i++) {
        struct diagnostic *d = &wrong->items[i];
        bool changed = false;
        for (unsigned k = 0; k < count && !changed && d->line_text != NULL; k++) {
            size_t length = strlen(changes[k].key);
            changed = strncmp(d->line_text, changes[k].key, length) == 0
                      && d->line_text[length] == '='
                      && strcmp(d->line_text + length + 1, changes[k].value) == 0;
        }
        if (changed && strcmp(d->file, "--set") == 0) {
            free(d->file);
            d->file = memory_text(option);
            suggest_option(d, option);
        }
    }
}

const struct document *load_with_bases(const struct load_request *request,
                                       const struct loaded *loaded, const struct override *more,
                                       unsigned more_count, struct diagnostics *wrong)
{
    struct arena arena = {0};
    struct override *changes
        = arena_array(&arena, request->set.count + more_count + 1, sizeof *changes);
    unsigned count = 0;
    for (unsigned i = 0; i < request->set.count; i++) {
        const char *text = request->set.texts[i], *equals = strchr(text, '=');
        text += strspn(text, " ");
        if (equals != NULL) /* gather() reports the others */
            changes[count++]
                = (struct override){arena_text(&arena, text, strcspn(text, " =")), equals + 1};
    }
    for (unsigned i = 0; i < more_count; i++)
        changes[count++] = more[i];
    const struct document *document
        = document_extended(loaded->document, changes, count, &bases_readers, wrong);
    arena_free(&arena);
    return document;
}

struct scenario *load_scenario_into(const struct load_request *request, const struct loaded *loaded,
                                    const char *variant, const struct override *more,
                                    unsigned more_count, struct diagnostics *wrong,
                                    enum exit_status *status)
{
    unsigned own;
    const char *option = request->counterfactual.count > 0 ? "--twin" : "--vary";
    if (!load_keeps_seeds(option, more, more_count)) {
        *status = EXIT_USAGE;
        return NULL;
    }
    const struct document *document = load_with_bases(request, loaded, more, more_count, wrong);
    if (document == NULL) {
        load_name_changes(option, more, more_count, wrong);
        not_scenario_hide(&loaded->source, wrong);
        *status = EXIT_USAGE;
        return NULL;
    }
    const char *algorithm = load_added_default(document_source(document));
    struct override *all = gather(request, algorithm, more, more_count, &own, status);
    struct scenario *scenario = NULL;
    if (*status == EXIT_WELL) {
        const unsigned count = own + more_count;
        if (request->may_lack_store)
            scenario
                = document_make_scenario(document, variant, all, count, request->seed, true, wrong);
        else
            scenario = document_scenario(document, variant, all, count, request->seed, wrong);
        load_name_changes(option, more, more_count, wrong);
        bases_hide(document_bases(document), wrong);
        not_scenario_hide(&loaded->source, wrong);
        if (scenario == NULL)
            *status = EXIT_USAGE;
        else
            load_added_note(scenario);
    }
    for (unsigned i = 0; i < own; i++)
        free((char *) (uintptr_t) all[i].key);
    free(all);
    return scenario;
}

struct scenario *load_scenario(const struct load_request *request, const struct loaded *loaded,
                               const char *variant, const struct override *more,
                               unsigned more_count, enum exit_status *status)
{
    struct diagnostics wrong = {0};
    struct scenario *scenario
        = load_scenario_into(request, loaded, variant, more, more_count, &wrong, status);
    if (scenario == NULL && diagnostics_any(&wrong))
        *status = report(&wrong);
    return scenario;
}

struct scenario *load_asked(const struct load_request *request, struct loaded *loaded,
                            enum exit_status *status)
{
    *status = load_document(request->path, loaded);
    if (*status != EXIT_WELL)
        return NULL;
    return load_scenario(request, loaded, request->variant, NULL, 0, status);
}

uint64_t load_seed(const struct load_request *request, const struct scenario *scenario)
{
    return request->seed != NULL ? *request->seed : scenario->seed;
}

struct scenario *load_if_right(const struct load_request *request, const struct loaded *loaded,
                               const char *variant)
{
    enum exit_status status;
    struct diagnostics wrong = {0};
    struct scenario *scenario
        = load_scenario_into(request, loaded, variant, NULL, 0, &wrong, &status);
    diagnostics_clear(&wrong);
    return scenario;
}

/* ---- Lists of changes ------------------------------------------------------------------------ */

bool load_changes_key(const char *change, const char *key)
{
    change += strspn(change, " ");
    return strcspn(change, " =") == strlen(key) && strncmp(change, key, strlen(key)) == 0;
}

enum exit_status load_changes(const char *option, const struct text_list *words,
                              struct override **changes, unsigned *count)
{
    *count = 0;
    *changes = memory_array((size_t) words->count + 1, sizeof **changes);
    while (*count < words->count) {
        if (!load_override(words->texts[*count], option, &(*changes)[*count]))
            return EXIT_USAGE;
        ++*count;
    }
    return EXIT_WELL;
}

void load_changes_free(struct override *changes, unsigned count)
{
    for (unsigned i = 0; i < count; i++)
        free((char *) (uintptr_t) changes[i].key);
    free(changes);
}
