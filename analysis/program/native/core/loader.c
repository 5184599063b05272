#include "analysis/program/native/core/loader.h"

#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>

#include "analysis/program/native/calls/exec.h"
#include "analysis/program/native/calls/paths.h"
#include "analysis/program/native/core/gaps.h"
#include "analysis/program/native/go/goroutines.h"

#define PAGE 4096L
#define DOWN(address) ((address) & -PAGE)
#define UP(address) DOWN((address) + PAGE - 1)
#define SEGMENTS_MAX 64

struct image {
    long base, entry, headers, header_count;
    char interpreter[256];
};

static void need(bool holds, const char *what)
{
    if (!holds)
        gap_end_run("the kernel cannot %s of %s", what, self->process->program);
}

static int access_of(const Elf64_Phdr *s)
{
    return ((s->p_flags & PF_R) != 0 ? PROT_READ : 0) | ((s->p_flags & PF_W) != 0 ? PROT_WRITE : 0)
           | ((s->p_flags & PF_X) != 0 ? PROT_EXEC : 0);
}

/* Zeros follow the bytes of the file. */
static void map_segment(long fd, const Elf64_Phdr *s, long base)
{
    const long at = base + s->p_vaddr, filled = at + s->p_filesz, end = UP(at + s->p_memsz);
    const int access = access_of(s), flags = MAP_PRIVATE | MAP_FIXED;
    long rest = DOWN(at);
    if (s->p_filesz > 0) {
        need(real(mmap, rest, filled - rest, access, flags, fd, DOWN(s->p_offset)) >= 0,
             "map a segment");
        rest = UP(filled);
        if (s->p_memsz > s->p_filesz && (access & PROT_WRITE) != 0)
            memset((char *) filled, 0, rest - filled);
    }
    if (end > rest)
        need(real(mmap, rest, end - rest, access, flags | MAP_ANONYMOUS, -1) >= 0, "map a segment");
}

/* Returns what must be added to the addresses of the file. */
static long reserve(const Elf64_Ehdr *head, const Elf64_Phdr *all)
{
    unsigned long low = ULONG_MAX, high = 0;
    for (const Elf64_Phdr *s = all; s < all + head->e_phnum; s++)
        if (s->p_type == PT_LOAD) {
            low = MIN(low, DOWN(s->p_vaddr));
            high = MAX(high, UP(s->p_vaddr + s->p_memsz));
        }
    const bool is_fixed = head->e_type == ET_EXEC;
    const long at = real(mmap, is_fixed ? low : 0, high - low, PROT_NONE,
                         MAP_PRIVATE | MAP_ANONYMOUS | (is_fixed ? MAP_FIXED_NOREPLACE : 0), -1);
    need(at >= 0, "reserve the addresses");
    return at - low;
}

static struct image map_file(const char *path)
{
    static struct place place;
    Elf64_Ehdr head = {0};
    Elf64_Phdr all[SEGMENTS_MAX] = {{0}};
    const long fd
        = path_resolve(AT_FDCWD, path, 0, &place) == 0 ? real(open, place.real, O_RDONLY) : -1;
    if (fd < 0)
        fail("cannot load %s: %s is missing", self->process->program, path);
    need(real(read, fd, &head, sizeof head) == sizeof head && head.e_phnum <= SEGMENTS_MAX,
         "read the header");
    const long size = head.e_phnum * sizeof *all;
    need(real(pread64, fd, all, size, head.e_phoff) == size, "read the segments");
    const long base = reserve(&head, all);
    struct image image = {base, base + head.e_entry, 0, head.e_phnum, ""};
    for (const Elf64_Phdr *s = all; s < all + head.e_phnum; s++) {
        if (s->p_type == PT_INTERP)
            real(pread64, fd, image.interpreter, MIN(s->p_filesz, sizeof image.interpreter - 1),
                 s->p_offset);
        if (s->p_type == PT_LOAD)
            map_segment(fd, s, base);
        if (s->p_type == PT_LOAD && head.e_phoff - s->p_offset < s->p_filesz)
            image.headers = base + s->p_vaddr + head.e_phoff - s->p_offset;
    }
    real(close, fd);
    return image;
}

void loader_run(long *stack, Elf64_auxv_t *facts)
{
    const struct image program = map_file(self->process->program);
    const bool is_alone = *program.interpreter == '\0';
    const struct image first = is_alone ? program : map_file(program.interpreter);
    for (Elf64_auxv_t *f = facts; f->a_type != AT_NULL; f++)
        if (f->a_type == AT_PHDR)
            f->a_un.a_val = program.headers;
        else if (f->a_type == AT_PHNUM)
            f->a_un.a_val = program.header_count;
        else if (f->a_type == AT_ENTRY)
            f->a_un.a_val = program.entry;
        else if (f->a_type == AT_BASE)
            f->a_un.a_val = is_alone ? 0 : first.base;
    /* The program's own loader must not see LD_PRELOAD. */
    static_assert(EXEC_ADDED_VARIABLES % 2 == 0, "the stack stays aligned");
    const long kept = (long *) facts - 1 - EXEC_ADDED_VARIABLES - stack;
    stack = memmove(stack + EXEC_ADDED_VARIABLES, stack, kept * sizeof *stack);
    goroutines_prepare(program.entry);
    self->robust_locks = NULL;
    self->clears_at_exit = NULL;
    __asm__ volatile("mov %0, %%rsp; xor %%edx, %%edx; jmp *%1"
                     :
                     : "a"(stack), "c"(first.entry)
                     : "memory");
    __builtin_unreachable();
}
