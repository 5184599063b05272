/* A part of every test program. Criterion starts libgit2 in the process of each test, and libgit2
 * then reads all certificates of the system. That takes longer than most tests. Criterion needs the
 * library only for the differences that <criterion/new/assert.h> prints, which no test includes. */

__attribute__((visibility("default"))) int git_libgit2_init(void)
{
    return 1;
}

__attribute__((visibility("default"))) int git_libgit2_shutdown(void)
{
    return 0;
}
