#include "analysis/program/native/core/padding.h"

#include <elf.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/program/native/core/machine.h"

#define PAGE 4096L
#define TOTAL (500 * PAGE) /* Linux aligns a mapping of 2 MiB, which would leave a gap */

static_assert(REAL_PADDING == 1014, "PADDING_PRELOAD names this descriptor");

struct library {
    Elf64_Ehdr head;
    Elf64_Phdr segments[3];
    Elf64_Dyn dynamic[5];
    Elf64_Sym no_symbol; /* also the empty tables of strings and of hashes */
};

static struct library library_of(long size)
{
    const long dynamic = offsetof(struct library, dynamic),
               zeros = offsetof(struct library, no_symbol);
    return (struct library){
        .head
        = {.e_ident = {ELFMAG0, ELFMAG1, ELFMAG2, ELFMAG3, ELFCLASS64, ELFDATA2LSB, EV_CURRENT},
           .e_type = ET_DYN,
           .e_machine = EM_X86_64,
           .e_version = EV_CURRENT,
           .e_phoff = sizeof(Elf64_Ehdr),
           .e_ehsize = sizeof(Elf64_Ehdr),
           .e_phentsize = sizeof(Elf64_Phdr),
           .e_phnum = 3},
        .segments = {{PT_LOAD, PF_R | PF_W, 0, 0, 0, sizeof(struct library), size, PAGE},
                     {PT_DYNAMIC, PF_R | PF_W, dynamic, dynamic, dynamic, zeros - dynamic,
                      zeros - dynamic, 8},
                     {.p_type = PT_GNU_STACK, .p_flags = PF_R | PF_W}},
        .dynamic
        = {{DT_SYMTAB, {zeros}}, {DT_STRTAB, {zeros}}, {DT_STRSZ, {1}}, {DT_HASH, {zeros}}}};
}

bool padding_make(void)
{
    struct stat cache;
    if (stat(LOADER_CACHE, &cache) == 0)
        machine->loader_cache_size = (cache.st_size + PAGE - 1) / PAGE * PAGE;
    const struct library library = library_of(MAX(TOTAL - machine->loader_cache_size, PAGE));
    const int fd = memfd_create("padding", 0);
    return fd >= 0 && write(fd, &library, sizeof library) == sizeof library
           && dup2(fd, REAL_PADDING) >= 0 && close(fd) == 0;
}

/* Linux takes the highest gap that is large enough. */
void padding_fill_gap(void)
{
    real(mmap, NULL, machine->loader_cache_size, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1);
}
