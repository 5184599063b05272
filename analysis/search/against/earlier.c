#include "analysis/search/against/earlier.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "analysis/base/array.h"
#include "analysis/base/file_names.h"
#include "analysis/base/interrupt.h"
#include "analysis/runner/bases.h"
#include "analysis/search/against/partners.h"
#include "analysis/search/against/renames.h"
#include "analysis/suite/files.h"
#include "scenarios/language/read/input_supply.h"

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

/* ---- The old files --------------------------------------------------------------------------- */

struct search {
    struct arena *arena;
    struct earlier_suite *suite;
    struct git git;
    const char *new, *folder; /* as the user names it; and that, or the folder of that file */
    const char *root;         /* the old file or folder */
    struct partner_files sides[SIDE_COUNT];
    size_t old_test_count; /* the first old files are the tests of the old suite */
};

static void add_old(struct search *s, const char *path, const char *name)
{
    struct partner_files *old = &s->sides[SIDE_OLD];
    for (size_t i = 0; i < old->count; i++)
        if (strcmp(old->all[i].path, path) == 0)
            return;
    ARRAY_APPEND(s->arena, old->all, old->count, (struct partner_file){path, .name = name});
}

/* For one new file, the tests that still lie beside it are not its earlier versions. */
static bool add_old_tests(struct search *s, struct failure *failure)
{
    struct suite_files old;
    const bool is_suite = file_name_is_folder(s->new);
    if (!list_tests(s->arena, &(struct load_request){0}, s->root, &old, failure))
        return false;
    for (size_t i = 0; i < old.count; i++) {
        const char *name = name_below(s->root, old.paths[i]);
        if (is_suite || access(arena_format(s->arena, "%s/%s", s->folder, name), F_OK) != 0)
            add_old(s, old.paths[i], name);
    }
    s->old_test_count = is_suite ? s->sides[SIDE_OLD].count : 0;
    return true;
}

/* Such a file counts even if it was only a base. Returns whether each test has one. */
static bool add_same_paths(struct search *s)
{
    struct old_files *files = &s->suite->files;
    bool has_all = true;
    for (struct test_versions *t = s->suite->tests; t < s->suite->tests + s->suite->count; t++) {
        const char *path = arena_format(s->arena, "%s/%s", s->root, t->name);
        old_files_forget_misses(files);
        (void) input_supply(path, path);
        t->missing = old_files_lacking_submodule(files, s->arena);
        if (partners_can_read(path))
            add_old(s, path, t->name);
        else
            has_all = false;
    }
    return has_all;
}

/* A test can have come from anywhere in the repository. But an example that is adapted to become a
 * test is a new test. Without an old suite, nothing tells the two apart. */
static void add_deleted(struct search *s)
{
    struct old_files *files = &s->suite->files;
    struct git_lines deleted, yaml = {0};
    if (!revision_list_deleted(&files->copy.git, &files->revision, &deleted))
        return;
    for (size_t i = 0; i < deleted.count; i++)
        if (file_name_is_yaml(deleted.all[i]))
            ARRAY_APPEND(s->arena, yaml.all, yaml.count, deleted.all[i]);
    copy_fetch_all(&files->copy, yaml);
    struct partner_files *old = &s->sides[SIDE_OLD];
    const size_t first = old->count;
    for (size_t i = 0; i < yaml.count; i++)
        add_old(s, arena_format(s->arena, "%s/%s", files->copy.top, yaml.all[i]), NULL);
    for (size_t i = first; i < old->count; i++)
        old->all[i].is_outsider = s->old_test_count > 0;
}

/* Returns whether any test has an old version. It can set s->git.failure. */
static bool match(struct search *s)
{
    struct earlier_suite *suite = s->suite;
    bool has_any = false;
    partners_match(s->sides[SIDE_OLD], s->sides[SIDE_NEW]);
    if (interrupt_came())
        return failure_set(s->git.failure, "interrupted");
    if (!renames_match(&s->git, s->sides[SIDE_OLD], s->sides[SIDE_NEW]))
        return false;
    for (size_t i = 0; i < suite->count; i++) {
        struct test_versions *t = &suite->tests[i];
        const struct partner_file *old = s->sides[SIDE_NEW].all[i].partner;
        if (old == NULL)
            continue;
        has_any = true;
        t->files[SIDE_OLD] = old->path;
        t->missing = NULL;
        if (strcmp(file_name_of(old->path), file_name_of(t->name)) != 0)
            t->renamed_from = file_name_of(old->path);
    }
    for (size_t i = 0; i < s->old_test_count; i++)
        if (s->sides[SIDE_OLD].all[i].partner == NULL)
            ARRAY_APPEND(s->arena, suite->removed, suite->removed_count,
                         s->sides[SIDE_OLD].all[i].name);
    return has_any;
}

/* ---- A folder or a revision ------------------------------------------------------------------ */

/* Without git, or outside a repository, no name is a revision. */
static bool is_revision(struct git git, const char *folder, const char *name)
{
    struct failure ignored = {0};
    git.failure = &ignored;
    const bool is_known = git_commit_of(&git, folder, name) != NULL;
    failure_clear(&ignored);
    return is_known;
}

static bool search_folder(struct search *s, const char *against, struct failure *failure)
{
    const struct earlier_suite *suite = s->suite;
    const bool is_suite = file_name_is_folder(s->new);
    s->root = without_last_slashes(s->arena, against);
    earlier_allow_bases(s->arena, s->new, against);
    if (is_suite && !add_old_tests(s, failure))
        return false;
    if (!add_same_paths(s) && !is_suite && !add_old_tests(s, failure))
        return false;
    /* One file may be new, if the folder has the old versions of those beside it. */
    const bool may_be_new = !is_suite && s->sides[SIDE_OLD].count == 0;
    if (!match(s) && !may_be_new)
        return failure_set_user(failure, "%s has no old version of any test in %s", s->root,
                                s->new);
    for (const struct test_versions *t = suite->tests; t < suite->tests + suite->count; t++)
        if (t->files[SIDE_OLD] != NULL)
            earlier_allow_bases(s->arena, t->files[SIDE_NEW], t->files[SIDE_OLD]);
    return !failure->set;
}

/* The revision may have no test in that folder yet. */
static void add_tests_of_revision(struct search *s, struct failure *failure)
{
    struct failure own = {0};
    if (file_name_is_folder(s->root) && !add_old_tests(s, &own) && !own.user)
        failure_set(failure, "%s", failure_text(&own));
    failure_clear(&own);
}

static bool search_revision(struct search *s, const char *against, struct failure *failure)
{
    struct old_files *files = &s->suite->files;
    if (!revision_find(&s->git, s->folder, against, &files->revision))
        return false;
    s->suite->is_first_commit = files->revision.commit == NULL;
    if (s->suite->is_first_commit)
        return true;
    if (!copy_open(&files->copy, s->git, &files->revision))
        return false;
    s->root = without_last_slashes(
        s->arena, arena_format(s->arena, "%s/%s", files->copy.top, files->revision.folder));
    if (file_name_is_folder(s->new)) {
        copy_fetch_yaml(&files->copy, files->revision.folder);
        add_tests_of_revision(s, failure);
    }
    if (!add_same_paths(s))
        add_deleted(s);
    (void) match(s);
    /* Such a test would be new in every commit. */
    for (struct test_versions *t = s->suite->tests; t < s->suite->tests + s->suite->count; t++) {
        const bool has_old = t->files[SIDE_OLD] != NULL && partners_can_read(t->files[SIDE_OLD]);
        if (!has_old && !interrupt_came() && revision_ignores(&s->git, t->files[SIDE_NEW]))
            t->missing = "git ignores this test; commit it";
    }
    return !failure->set;
}

bool earlier_find(struct arena *arena, const struct load_request *load, const char *against,
                  const char *scratch, struct earlier_suite *suite, struct failure *failure)
{
    struct search s = {arena, suite, .new = load->path};
    struct partner_files *new = &s.sides[SIDE_NEW];
    struct suite_files files;
    *suite = (struct earlier_suite){0};
    old_files_open(&suite->files);
    if (access(s.new, F_OK) != 0)
        return failure_set_user(failure, "%s: %s", s.new, strerror(errno));
    if (file_name_is_yaml(against) && access(against, F_OK) != 0)
        return failure_set_user(failure, "%s: %s", against, strerror(errno));
    if (!list_tests(arena, load, s.new, &files, failure))
        return false;
    for (size_t i = 0; i < files.count; i++) {
        const struct partner_file file
            = {files.paths[i], .name = name_below(s.new, files.paths[i])};
        ARRAY_APPEND(arena, new->all, new->count, file);
        ARRAY_APPEND(arena, suite->tests, suite->count,
                     (struct test_versions){file.name, .files[SIDE_NEW] = file.path});
    }
    s.folder = file_name_is_folder(s.new)
                   ? s.new
                   : arena_format(arena, "%s.", bases_folder_of(arena, s.new));
    s.git = (struct git){&suite->files.arena, scratch, .failure = failure};
    if (access(against, F_OK) != 0)
        return search_revision(&s, against, failure);
    if (is_revision(s.git, s.folder, against))
        return failure_set_user(failure,
                                "`%s` is both a path and a git revision; write `./%s` for the "
                                "path, or `%s^0` for the revision",
                                against, against, against);
    return search_folder(&s, against, failure);
}

void earlier_close(struct earlier_suite *suite)
{
    old_files_close(&suite->files);
}
