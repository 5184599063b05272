#include "analysis/suite/files.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/array.h"
#include "analysis/base/claims.h"
#include "analysis/base/distinct.h"
#include "analysis/base/file_names.h"
#include "analysis/base/interrupt.h"
#include "analysis/base/memory.h"
#include "analysis/base/text.h"
#include "analysis/runner/bases.h"
#include "analysis/runner/not_scenario.h"
#include "analysis/runner/shipped.h"
#include "scenarios/language/read/variants.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/encoding.h"

/* The folder that the argument names, or NULL. A shipped scenario wins over a shipped folder. */
static const char *folder_of(struct arena *arena, const char *argument)
{
    if (strcmp(argument, "-") == 0 || *argument == '\0')
        return NULL;
    if (access(argument, F_OK) == 0 || *argument == '/' || strchr(argument, '.') != NULL)
        return file_name_is_folder(argument) ? argument : NULL;
    return shipped_find_group(arena, argument);
}

bool suite_is_meant(struct text_list arguments)
{
    struct arena arena = {0};
    const bool is_meant = arguments.count > 1 || folder_of(&arena, arguments.texts[0]) != NULL;
    arena_free(&arena);
    return is_meant;
}

static const char *below(const char *folder, const char *path)
{
    const size_t length = folder == NULL ? 0 : strlen(folder);
    const bool is_below = length > 0 && strncmp(path, folder, length) == 0 && path[length] == '/';
    return is_below ? path + length + 1 : path;
}

const char *suite_relative_path(const char *path)
{
    char here[PATH_MAX];
    path = shipped_relative_path(path);
    return below(".", below(getcwd(here, sizeof here), path));
}

static bool list_folder(struct arena *arena, const char *folder, struct suite_files *entries,
                        struct failure *failure)
{
    DIR *directory = opendir(folder);
    if (directory == NULL)
        return failure_set_user(failure, "%s: %s", folder, strerror(memory_check_error(errno)));
    const char *slash = folder[strlen(folder) - 1] == '/' ? "" : "/";
    for (const struct dirent *e; (e = readdir(directory)) != NULL;)
        if (*e->d_name != '.')
            ARRAY_APPEND(arena, entries->paths, entries->count,
                         arena_format(arena, "%s%s%s", folder, slash, e->d_name));
    (void) closedir(directory);
    if (entries->count > 0)
        qsort(entries->paths, entries->count, sizeof *entries->paths, file_names_compare);
    return true;
}

/* A pipe with such a name would block the whole suite. A broken link must be noticed. */
static bool is_scenario(const char *path)
{
    struct stat status;
    return file_name_is_yaml(path) && (stat(path, &status) != 0 || S_ISREG(status.st_mode));
}

/* A link can form a cycle, or lead to files that are no tests. */
static void note_link(const char *path)
{
    text_distrust(path);
    (void) cli_say(
        "note: %s is a link to a folder, and is left out; to include it, name it as an argument",
        path);
}

static bool add_folder(struct arena *arena, const char *folder, struct suite_files *files,
                       struct failure *failure)
{
    struct suite_files entries = {0};
    bool good = list_folder(arena, folder, &entries, failure);
    for (size_t i = 0; good && i < entries.count; i++) {
        if (!is_scenario(entries.paths[i]))
            continue;
        if (!claims_add(CLAIM_READ, entries.paths[i], NULL, failure))
            return false;
        ARRAY_APPEND(arena, files->paths, files->count, entries.paths[i]);
    }
    for (size_t i = 0; good && i < entries.count; i++) {
        struct stat status;
        if (lstat(entries.paths[i], &status) == 0 && S_ISDIR(status.st_mode))
            good = add_folder(arena, entries.paths[i], files, failure);
        else if (file_name_is_folder(entries.paths[i]))
            note_link(entries.paths[i]);
    }
    return good;
}

/* A user's folder replaces the shipped scenarios of its group only name by name. */
static bool add_group(struct arena *arena, const char *group, const char *folder,
                      struct suite_files *files, struct failure *failure)
{
    const bool is_on_disk = file_name_is_folder(folder);
    if (is_on_disk && !add_folder(arena, folder, files, failure))
        return false;
    const char *name;
    for (size_t i = 0; (name = shipped_member(group, i)) != NULL; i++) {
        const char *path = shipped_find(arena, name);
        const bool is_listed = is_on_disk && path != NULL && starts_with(path, folder);
        if (path != NULL && !is_listed)
            ARRAY_APPEND(arena, files->paths, files->count, path);
    }
    return true;
}

static bool add_argument(struct arena *arena, const char *argument, const char *folder,
                         struct suite_files *files, struct failure *failure)
{
    if (folder == NULL) {
        ARRAY_APPEND(arena, files->paths, files->count, argument);
        return true;
    }
    return folder == argument ? add_folder(arena, folder, files, failure)
                              : add_group(arena, argument, folder, files, failure);
}

bool suite_find_files(struct arena *arena, struct text_list arguments, struct suite_files *files,
                      struct failure *failure)
{
    *files = (struct suite_files){0};
    for (unsigned i = 0; i < arguments.count; i++) {
        const char *folder = folder_of(arena, arguments.texts[i]);
        const size_t before = files->count;
        if (!add_argument(arena, arguments.texts[i], folder, files, failure))
            return false;
        if (files->count == before)
            return failure_set_user(failure, "%s: this folder has no scenario (*.yaml)", folder);
    }
    return true;
}

/* ---- Bases ----------------------------------------------------------------------------------- */

static bool is_readable(const char *path)
{
    struct stat status;
    return stat(path, &status) == 0 && S_ISREG(status.st_mode) && access(path, R_OK) == 0;
}

/* Says nothing about a wrong file, and leaves a pipe unread: the suite comes to both later. */
static bool open_quietly(const char *path, struct loaded *loaded)
{
    struct diagnostics wrong = {0};
    *loaded = (struct loaded){0};
    const bool is_open = is_scenario(path) && is_readable(path)
                         && load_document_into(path, loaded, &wrong) == EXIT_WELL;
    diagnostics_clear(&wrong);
    return is_open;
}

/* By its keys alone, so also if invalid. A file that cannot be read must get its error, too. */
static bool may_be_scenario(const char *path)
{
    struct loaded loaded = {0};
    struct arena arena = {0};
    const bool may_be = !is_readable(path) || load_read(path, &loaded) != EXIT_WELL
                        || !encoding_read(&arena, &loaded.source, BAD_BYTES_FEW, NULL)
                        || not_scenario_seems_scenario(&loaded.source);
    arena_free(&arena);
    load_free(&loaded);
    return may_be;
}

/* A folder gives only its configurations, and the tests can lie among them. */
static bool is_part_of(const struct base *base, const char *path, const char *identity)
{
    return bases_cover_identity(base->identity, identity)
           && !(file_name_is_folder(base->identity) && may_be_scenario(path));
}

struct marking {
    const char **identities; /* by file */
    bool *is_base;           /* by file */
    struct distinct seen;    /* the bases whose files are marked */
};

/* Marks the other files that are bases of the one with this index. */
static void mark_bases(const struct load_request *load, const struct suite_files *files,
                       size_t index, struct marking *m)
{
    struct loaded loaded;
    struct diagnostics wrong = {0};
    const struct document *document = open_quietly(files->paths[index], &loaded)
                                          ? load_with_bases(load, &loaded, NULL, 0, &wrong)
                                          : NULL;
    const struct bases bases = document != NULL ? document_bases(document) : (struct bases){0};
    for (const struct base *b = bases.all; b != NULL && b < bases.all + bases.count; b++) {
        if (distinct_entry(&m->seen, b->identity, strlen(b->identity))->value++ > 0)
            continue;
        for (size_t i = 0; i < files->count; i++)
            m->is_base[i] |= i != index && is_part_of(b, files->paths[i], m->identities[i]);
    }
    diagnostics_clear(&wrong);
    load_free(&loaded);
}

static bool has_any(const struct yaml *root, const char *const *keys)
{
    for (; *keys != NULL; keys++) {
        const struct yaml *value = yaml_find(root, *keys, NULL);
        if (value != NULL && value->count > 0)
            return true;
    }
    return false;
}

/* It asks the tree, so that an invalid test still counts, and gets its error. */
static bool is_test(const struct load_request *load, const char *path)
{
    static const char *const goals[] = {"expect", "objectives", "steps", NULL};
    struct loaded loaded;
    struct diagnostics wrong = {0};
    const struct document *document
        = open_quietly(path, &loaded) ? load_with_bases(load, &loaded, NULL, 0, &wrong) : NULL;
    const bool is_complete = document != NULL && document_is_complete(document);
    const bool tests = is_complete && has_any(document_tree(document), goals);
    diagnostics_clear(&wrong);
    load_free(&loaded);
    return tests;
}

size_t suite_drop_bases(struct arena *arena, const struct load_request *load,
                        struct suite_files *files)
{
    const size_t count = files->count;
    if (count < 2)
        return 0;
    struct marking m = {(const char **) arena_array(arena, count, sizeof *m.identities),
                        .is_base = arena_array(arena, count, sizeof *m.is_base)};
    for (size_t i = 0; i < count; i++)
        m.identities[i] = bases_identity_of(arena, files->paths[i]);
    for (size_t i = 0; i < count && !interrupt_came(); i++)
        mark_bases(load, files, i, &m);
    distinct_free(&m.seen);
    files->count = 0;
    for (size_t i = 0; i < count; i++)
        if (!m.is_base[i] || is_test(load, files->paths[i]))
            files->paths[files->count++] = files->paths[i];
    return count - files->count;
}

/* ---- --variant ------------------------------------------------------------------------------- */

/* TRUTH_UNDECIDED: the file cannot be opened. */
static enum truth has_variant(const char *path, const char *variant)
{
    struct loaded loaded;
    enum truth has = open_quietly(path, &loaded) ? TRUTH_FALSE : TRUTH_UNDECIDED;
    for (unsigned i = 0; has == TRUTH_FALSE && i < document_variant_count(loaded.document); i++)
        if (strcmp(document_variant_name(loaded.document, i), variant) == 0)
            has = TRUTH_TRUE;
    load_free(&loaded);
    return has;
}

void suite_select_variant(const char *variant, struct suite_files *files)
{
    size_t first = 0, kept = 0;
    while (first < files->count && has_variant(files->paths[first], variant) != TRUTH_TRUE)
        first++;
    if (first == files->count)
        return;
    for (size_t i = 0; i < files->count; i++)
        if (has_variant(files->paths[i], variant) != TRUTH_FALSE)
            files->paths[kept++] = files->paths[i];
    files->count = kept;
}
