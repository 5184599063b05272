#include "analysis/search/against/renames.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "analysis/base/memory.h"

static bool is_left_over(const struct partner_file *file)
{
    return file->partner == NULL && file->is_scenario && !file->is_outsider;
}

static bool has_leftovers(struct partner_files files)
{
    for (size_t i = 0; i < files.count; i++)
        if (is_left_over(&files.all[i]))
            return true;
    return false;
}

/* Without carriage returns, which a checkout may add. */
static bool copy_file(const char *from, const char *to)
{
    FILE *in = fopen(from, "rb");
    if (in == NULL)
        return false;
    FILE *out = fopen(to, "wb");
    bool good = out != NULL;
    for (int c; good && (c = getc(in)) != EOF;)
        good = c == '\r' || putc(c, out) != EOF;
    good = good && !ferror(in);
    if (out != NULL)
        good = fclose(out) == 0 && good;
    (void) fclose(in);
    return good;
}

/* The copy of the file with the index 7 is `old/old7` or `new/new7`, so no two share a name. */
static bool copy_leftovers(struct git *g, struct partner_files files, const char *side)
{
    const char *folder = arena_format(g->arena, "%s/%s", g->scratch, side);
    if (mkdir(folder, 0700) != 0)
        return failure_set(g->failure, "%s: %s", folder, strerror(memory_check_error(errno)));
    for (size_t i = 0; i < files.count; i++) {
        const struct partner_file *file = &files.all[i];
        if (is_left_over(file)
            && !copy_file(file->path, arena_format(g->arena, "%s/%s%zu", folder, side, i)))
            return failure_set(g->failure, "cannot copy %s to %s: %s", file->path, folder,
                               strerror(memory_check_error(errno)));
    }
    return true;
}

static struct partner_file *file_of(struct partner_files files, const char *copy)
{
    const size_t index = strtoul(copy + strcspn(copy, "0123456789"), NULL, 10);
    sim_assert(index < files.count);
    return &files.all[index];
}

bool renames_match(struct git *g, struct partner_files old, struct partner_files new)
{
    if (!has_leftovers(old) || !has_leftovers(new))
        return true;
    if (!copy_leftovers(g, old, "old") || !copy_leftovers(g, new, "new"))
        return false;
    /* Its status is 1 for any difference. Without -l0, it skips the search among many files. */
    (void) GIT(g, g->scratch, "diff", "--no-index", "--name-status", "-z", "-M", "-l0", "old",
               "new");
    if (g->output_size == 0)
        return failure_set(g->failure, "git cannot find the renamed tests: %s", g->errors);
    const struct git_lines lines = git_lines(g);
    for (size_t i = 0; i + 2 < lines.count; i += 2) {
        if (*lines.all[i] != 'R') /* a status, and one path */
            continue;
        struct partner_file *before = file_of(old, lines.all[i + 1]);
        struct partner_file *after = file_of(new, lines.all[i + 2]);
        i++;
        /* Short tests of two algorithms share half of their lines. */
        if (before->subject != after->subject)
            continue;
        before->partner = after;
        after->partner = before;
    }
    return !g->failure->set;
}
