#include "analysis/search/against/earlier.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/array.h"
#include "analysis/base/file_names.h"
#include "analysis/run/suite_files.h"
#include "analysis/runner/bases.h"
#include "analysis/search/against/revision.h"

static const char *file_name_of(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash == NULL ? path : slash + 1;
}

/* `path` is `root`, or lies below it. */
static const char *name_below(const char *root, const char *path)
{
    const char *rest = path + strlen(root);
    return *rest == '\0' ? file_name_of(path) : rest + strspn(rest, "/");
}

static const char *without_last_slashes(struct arena *arena, const char *path)
{
    size_t length = strlen(path);
    while (length > 1 && path[length - 1] == '/')
        length--;
    return arena_text(arena, path, length);
}

void earlier_allow_bases(struct arena *arena, const char *new, const char *old)
{
    const char *own = suite_relative_path(without_last_slashes(arena, new));
    old = without_last_slashes(arena, old);
    if (strlen(old) <= strlen(own))
        return;
    const size_t length = strlen(old) - strlen(own);
    if (old[length - 1] == '/' && strcmp(old + length, own) == 0)
        bases_add_working_folder(arena_text(arena, old, length));
}

static bool list_tests(struct arena *arena, const struct load_request *load, const char *root,
                       struct suite_files *files, struct failure *failure)
{
    const struct text_list arguments = {(const char *const[]){root, NULL}, 1};
    if (!suite_find_files(arena, arguments, files, failure))
        return false;
    (void) suite_drop_bases(arena, load, files);
    return true;
}

/* A pipe would block. */
static bool is_regular(const char *path)
{
    struct stat status;
    return stat(path, &status) == 0 && S_ISREG(status.st_mode);
}

/* The only new test that has the file's name; or NULL. */
static struct test_versions *moved_test(const struct earlier_suite *suite, const char *path)
{
    struct test_versions *found = NULL;
    for (struct test_versions *t = suite->tests; t < suite->tests + suite->count; t++) {
        if (t->files[SIDE_OLD] != NULL || strcmp(file_name_of(t->name), file_name_of(path)) != 0)
            continue;
        if (found != NULL)
            return NULL;
        found = t;
    }
    return found;
}

static bool has_test(const struct earlier_suite *suite, const char *name)
{
    for (size_t i = 0; i < suite->count; i++)
        if (strcmp(suite->tests[i].name, name) == 0)
            return true;
    return false;
}

static size_t count_namesakes(const struct suite_files *files, const char *path)
{
    size_t count = 0;
    for (size_t i = 0; i < files->count; i++)
        count += strcmp(file_name_of(files->paths[i]), file_name_of(path)) == 0;
    return count;
}

static void match_names(struct arena *arena, const char *folder, struct earlier_suite *suite)
{
    for (struct test_versions *t = suite->tests; t < suite->tests + suite->count; t++) {
        const char *old = arena_format(arena, "%s/%s", folder, t->name);
        t->files[SIDE_OLD] = is_regular(old) ? old : NULL;
    }
}

/* Each old test that is left has moved, or was removed. */
static void match_others(struct arena *arena, const char *root, const struct suite_files *old,
                         struct earlier_suite *suite)
{
    struct suite_files left = {0};
    for (size_t i = 0; i < old->count; i++)
        if (!file_name_is_folder(root) || !has_test(suite, name_below(root, old->paths[i])))
            ARRAY_APPEND(arena, left.paths, left.count, old->paths[i]);
    for (size_t i = 0; i < left.count; i++) {
        const char *path = left.paths[i];
        struct test_versions *moved = moved_test(suite, path);
        if (moved != NULL && count_namesakes(&left, path) == 1)
            moved->files[SIDE_OLD] = path;
        else
            ARRAY_APPEND(arena, suite->removed, suite->removed_count, name_below(root, path));
    }
}

static bool match(struct arena *arena, const char *new, const char *root,
                  struct earlier_suite *suite, struct failure *failure)
{
    struct suite_files old = {0};
    root = without_last_slashes(arena, root);
    if (file_name_is_folder(root))
        match_names(arena, root, suite);
    if (!file_name_is_folder(new))
        return true;
    if (!list_tests(arena, &(struct load_request){0}, root, &old, failure)) {
        if (suite->copy == NULL || !failure->user)
            return false;
        failure_clear(failure); /* the revision has no test there yet */
        old.count = 0;
    }
    match_others(arena, root, &old, suite);
    return true;
}

bool earlier_find(struct arena *arena, const struct load_request *load, const char *against,
                  const char *scratch, struct earlier_suite *suite, struct failure *failure)
{
    const char *new = load->path;
    struct suite_files files;
    struct revision_copy copy;
    *suite = (struct earlier_suite){0};
    if (access(new, F_OK) != 0)
        return failure_set_user(failure, "%s: %s", new, strerror(errno));
    if (file_name_is_yaml(against) && access(against, F_OK) != 0)
        return failure_set_user(failure, "%s: %s", against, strerror(errno));
    if (!list_tests(arena, load, new, &files, failure))
        return false;
    for (size_t i = 0; i < files.count; i++) {
        const struct test_versions test
            = {name_below(new, files.paths[i]), {[SIDE_NEW] = files.paths[i]}};
        ARRAY_APPEND(arena, suite->tests, suite->count, test);
    }
    const char *folder
        = file_name_is_folder(new) ? new : arena_format(arena, "%s.", bases_folder_of(arena, new));
    if (access(against, F_OK) == 0) {
        earlier_allow_bases(arena, new, against);
        if (!match(arena, new, against, suite, failure))
            return false;
        for (const struct test_versions *t = suite->tests; t < suite->tests + suite->count; t++)
            if (t->files[SIDE_OLD] != NULL)
                earlier_allow_bases(arena, t->files[SIDE_NEW], t->files[SIDE_OLD]);
        return true;
    }
    if (!revision_copy(arena, folder, against, scratch, &copy, failure))
        return false;
    suite->copy = copy.top;
    suite->is_first_commit = copy.top == NULL;
    return copy.top == NULL || !file_name_is_folder(copy.folder)
           || match(arena, new, copy.folder, suite, failure);
}
