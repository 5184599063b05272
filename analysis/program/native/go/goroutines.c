#include "analysis/program/native/go/goroutines.h"

#include <string.h>
#include <sys/mman.h>

#include "analysis/program/native/core/trap.h"
#include "analysis/program/native/executable.h"
#include "analysis/program/native/go/functions.h"

#define PAGE 4096L
#define BRIDGE_STEP (1L << 20)
#define BRIDGE_REACH (1L << 30) /* below the code: near enough for a call */
#define BRIDGE_BYTES 32
#define CALL_OPCODE ((char) 0xe8)
#define CALL_BYTES 5

__attribute__((used)) static uint64_t coin;

/* Both go on at r13, which no call of Go needs. The argument of gogo is a runtime.gobuf, whose
 * third word is the goroutine. The third word of that is its stack limit, and -1314 means "yield".
 * 50 000 operations on a channel really take about a millisecond. */
static_assert(SLEEP_CALL == 511, "before_channel makes this call");
void before_gogo(void), before_channel(void);
__asm__(".pushsection .text\n"
        "before_gogo:\n"
        "    movabs $6364136223846793005, %rax; imul coin(%rip), %rax; inc %rax\n"
        "    mov %rax, coin(%rip); test %rax, %rax; js 1f\n"
        "    mov 8(%rsp), %rax; mov 16(%rax), %rax; movq $-1314, 16(%rax)\n"
        "1:  jmp *%r13\n"
        "before_channel:\n"
        "    incq trap_turns(%rip); cmpq $50000, trap_turns(%rip); jb 1b\n"
        "    push %rax; push %rcx; push %r11; push %rdi\n"
        "    mov $511, %eax; mov $1000000, %edi; syscall\n"
        "    pop %rdi; pop %r11; pop %rcx; pop %rax\n"
        "    jmp *%r13\n"
        ".popsection");

/* The first call of `callee` in `caller` goes through `code`. */
static const struct hook {
    const char *caller, *callee;
    void (*code)(void);
} hooks[] = {{"runtime.execute", "runtime.gogo", before_gogo},
             {"runtime.selectgo", "runtime.sellock", before_channel},
             {"runtime.selectnbrecv", "runtime.chanrecv", before_channel},
             {"runtime.chanrecv1", "runtime.chanrecv", before_channel},
             {"runtime.chanrecv2", "runtime.chanrecv", before_channel}};

/* NULL: the caller has no such call. */
static char *find_call(struct go_function caller, const char *callee)
{
    for (char *at = caller.begin; at + CALL_BYTES <= caller.end; at++) {
        int32_t distance;
        memcpy(&distance, at + 1, sizeof distance);
        if (*at == CALL_OPCODE && at + CALL_BYTES + distance == callee)
            return at;
    }
    return NULL;
}

static bool redirect(const struct hook *h, char *bridge)
{
    /* movabs $callee, %r13; jmp *0(%rip) */
    static const unsigned char jump[16] = {0x49, 0xbd, [10] = 0xff, 0x25};
    const struct go_function caller = go_function_named(h->caller);
    if (caller.begin == NULL) /* the linker has dropped it */
        return true;
    const char *callee = go_function_named(h->callee).begin;
    char *call = find_call(caller, callee);
    const long page = (long) call & -PAGE;
    if (call == NULL || real(mprotect, page, 2 * PAGE, PROT_READ | PROT_WRITE) != 0)
        return false;
    memcpy(bridge, jump, sizeof jump);
    memcpy(bridge + 2, (const void *) &callee, sizeof callee);
    memcpy(bridge + sizeof jump, (const void *) &h->code, sizeof h->code);
    memcpy(call + 1, &(int32_t){bridge - (call + CALL_BYTES)}, sizeof(int32_t));
    return real(mprotect, page, 2 * PAGE, PROT_READ | PROT_EXEC) == 0;
}

/* Maps a page that a call from `code` can reach; or returns NULL. Megabytes of relocations can lie
 * below the code, and Linux then takes a distant address instead of the given one. */
static char *map_bridges(long code)
{
    for (long place = (code & -BRIDGE_STEP) - BRIDGE_STEP;
         place >= 0 && code - place < BRIDGE_REACH; place -= BRIDGE_STEP) {
        const long page = real(mmap, place, PAGE, PROT_READ | PROT_WRITE | PROT_EXEC,
                               MAP_PRIVATE | MAP_ANONYMOUS, -1);
        if (page < 0)
            return NULL;
        if ((int32_t) (page - code) == page - code)
            return (char *) page;
        real(munmap, page, PAGE);
    }
    return NULL;
}

static bool add_hooks(void)
{
    char *bridges = map_bridges((long) go_function_named(hooks->caller).begin);
    bool works = bridges != NULL;
    coin = generator_draw(&machine->order);
    for (int i = 0; works && i < COUNT_OF(hooks); i++)
        works = redirect(&hooks[i], bridges + BRIDGE_BYTES * i);
    return works;
}

void goroutines_prepare(long entry)
{
    if (!self->process->is_go)
        return;
    const struct program_file file = exec_map(self->process->program);
    if (file.length < 0)
        return;
    const bool is_known = executable_read(file.bytes, file.length).is_known_go;
    go_functions_find(file, entry);
    exec_unmap(file);
    if (!is_known || !add_hooks())
        note("%s %s", strrchr(self->process->program, '/') + 1, executable_unknown_go);
}
