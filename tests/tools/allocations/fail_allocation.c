/* The dynamic linker loads this library before the C library. The allocation number FAIL_AT of
 * conclave then fails; or all from number FAIL_FROM on; or all of more than FAIL_ABOVE bytes.
 * Programs that conclave starts are not affected. If COUNT_INTO names a file, it receives the
 * number of all allocations at the end. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

extern void *__libc_malloc(size_t size);
extern void *__libc_calloc(size_t count, size_t size);
extern void *__libc_realloc(void *old, size_t size);

static atomic_long number;

/* In fy_parser_set_string(), libfyaml 0.7.12 and 0.8 use a new input without checking that it was
 * allocated, and a caller cannot prevent that. So the allocations of this call never fail here. */
static _Thread_local int is_exempt;

int fy_parser_set_string(void *parser, const char *text, size_t length)
{
    int (*real)(void *, const char *, size_t);
    is_exempt = 1;
    const void *symbol = dlsym(RTLD_NEXT, "fy_parser_set_string");
    memcpy(&real, &symbol, sizeof real);
    const int result = real(parser, text, length);
    is_exempt = 0;
    return result;
}

static int is_ours(void)
{
    return strcmp(program_invocation_short_name, "conclave") == 0;
}

static long setting(const char *name)
{
    const char *text = is_ours() ? getenv(name) : NULL;
    return text == NULL ? LONG_MAX : strtol(text, NULL, 10);
}

static int fails(size_t size)
{
    static long at, from, above;
    if (at == 0) {
        at = setting("FAIL_AT");
        from = setting("FAIL_FROM");
        above = setting("FAIL_ABOVE");
    }
    const long own = atomic_fetch_add(&number, 1) + 1;
    if (is_exempt || (own != at && own < from && size <= (size_t) above))
        return 0;
    errno = ENOMEM;
    return 1;
}

void *malloc(size_t size)
{
    return fails(size) ? NULL : __libc_malloc(size);
}

void *calloc(size_t count, size_t size)
{
    return fails(count * size) ? NULL : __libc_calloc(count, size);
}

void *realloc(void *old, size_t size)
{
    return fails(size) ? NULL : __libc_realloc(old, size);
}

__attribute__((destructor)) static void tell(void)
{
    const char *path = is_ours() ? getenv("COUNT_INTO") : NULL;
    char text[32];
    int file = path == NULL ? -1 : open(path, O_WRONLY | O_CREAT | O_TRUNC, 0644);
    if (file < 0)
        return;
    int length = snprintf(text, sizeof text, "%ld\n", atomic_load(&number));
    if (write(file, text, (size_t) length) != length)
        abort();
    close(file);
}
