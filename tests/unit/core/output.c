#include "analysis/base/output.h"

#include <criterion/criterion.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tests/unit/core/finished.h"

/* Two traces, so that each may replace the other. */
#define OLD "0.100000000 #1 old"
#define NEW "0.200000000 #2 new"

static void write_over(const char *path, bool keep)
{
    struct output o;
    struct failure failure = {0};
    cr_assert(output_open(&o, path, OUTPUT_TRACE, &failure));
    fputs(NEW, o.file);
    cr_assert(output_flush(&o, &failure));
    cr_assert(output_close(&o, keep, &failure));
}

static void write_file(const char *path, const char *text)
{
    FILE *file = fopen(path, "w");
    cr_assert_not_null(file);
    fputs(text, file);
    (void) fclose(file);
}

static void expect_contents(const char *path, const char *wanted)
{
    char *text = contents_of(path);
    cr_assert_not_null(text);
    cr_expect_str_eq(text, wanted);
    free(text);
}

Test(output, a_file_appears_at_the_close_and_not_before)
{
    char *folder = make_folder(), *path = path_in(folder, "a");
    struct output o;
    struct failure failure = {0};
    cr_assert(output_open(&o, path, OUTPUT_TRACE, &failure));
    fputs(NEW, o.file);
    cr_expect_neq(access(path, F_OK), 0);
    cr_assert(output_close(&o, true, &failure));
    expect_contents(path, NEW);
    free(path);
    remove_folder(folder);
}

Test(output, a_file_that_is_not_kept_leaves_the_old_one_and_nothing_beside_it)
{
    char *folder = make_folder(), *path = path_in(folder, "a"), *part = path_in(folder, "a.part");
    write_file(path, OLD);
    write_over(path, false);
    expect_contents(path, OLD);
    cr_expect_neq(access(part, F_OK), 0);
    free(path);
    free(part);
    remove_folder(folder);
}

static mode_t mode_of(const char *path)
{
    struct stat status;
    cr_assert_eq(stat(path, &status), 0);
    return status.st_mode & 07777;
}

Test(output, a_replaced_file_keeps_its_mode_also_while_it_is_written)
{
    static const mode_t modes[] = {0600, 0664, 0444, 0755};
    char *folder = make_folder(), *path = path_in(folder, "a");
    (void) umask(027);
    write_over(path, true);
    cr_expect_eq(mode_of(path), 0640, "a new file follows the umask");
    for (unsigned i = 0; i < sizeof modes / sizeof *modes; i++) {
        struct output o;
        struct failure failure = {0};
        cr_assert_eq(chmod(path, modes[i]), 0);
        cr_assert(output_open(&o, path, OUTPUT_TRACE, &failure));
        cr_expect_eq(mode_of(o.temporary), modes[i]);
        cr_assert(output_close(&o, true, &failure));
        cr_expect_eq(mode_of(path), modes[i]);
    }
    free(path);
    remove_folder(folder);
}

Test(output, a_symbolic_link_stays_one_and_its_file_is_replaced)
{
    char *folder = make_folder(), *path = path_in(folder, "a"), *link = path_in(folder, "l");
    struct stat status;
    write_file(path, OLD);
    cr_assert_eq(symlink(path, link), 0);
    write_over(link, true);
    cr_assert_eq(lstat(link, &status), 0);
    cr_expect(S_ISLNK(status.st_mode));
    expect_contents(path, NEW);
    free(path);
    free(link);
    remove_folder(folder);
}

/* The test writes to a pipe of its own and not to a real device, so that a bug cannot destroy
 * one. */
Test(output, a_pipe_or_device_is_written_directly)
{
    char *folder = make_folder(), *path = path_in(folder, "p");
    struct stat status;
    cr_assert_eq(mkfifo(path, 0600), 0);
    int reader = open(path, O_RDWR | O_NONBLOCK);
    cr_assert_geq(reader, 0);
    write_over(path, true);
    char got[sizeof NEW] = "";
    cr_expect_eq(read(reader, got, sizeof NEW - 1), sizeof NEW - 1);
    cr_expect_str_eq(got, NEW);
    cr_assert_eq(stat(path, &status), 0);
    cr_expect(S_ISFIFO(status.st_mode));
    (void) close(reader);
    free(path);
    remove_folder(folder);
}

Test(output, of_two_new_files_with_one_name_the_first_stays)
{
    char *folder = make_folder(), *path = path_in(folder, "a");
    struct output first, second;
    struct failure failure = {0};
    cr_assert(output_open_new(&first, path, OUTPUT_TRACE, &failure));
    cr_assert(output_open_new(&second, path, OUTPUT_TRACE, &failure));
    cr_expect(!output_exists(path));
    cr_expect(output_finish_with(&first, "one", &failure));
    cr_expect(!output_finish_with(&second, "two", &failure));
    expect_contents(path, "one");
    cr_expect(unlink(path) == 0 && rmdir(folder) == 0, "a temporary file is left");
    failure_clear(&failure);
    free(path);
    free(folder);
}
