#include "analysis/program/native/core/shortcuts.h"

#include <link.h>
#include <string.h>

#include "analysis/program/native/core/processor.h"
#include "analysis/program/native/core/stacks.h"
#include "analysis/program/native/core/trap.h"

#define PATIENT_TRAPS 8 /* a change of the code costs about as much as these */
#define SITES_MAX 128
#define STUB_BYTES 16
#define MOVE_BYTES 5 /* as many as a jump has */
#define CALL_BYTES 2
#define HAS_XSAVE 1         /* UC_FP_XSTATE */
#define USER_SEGMENTS 0x33L /* CS of 64-bit code; a new thread takes it from these registers */

/* A place in the C library that makes one call. */
struct site {
    const unsigned char *after; /* the `syscall` */
    int number, traps;
};

struct frame {
    ucontext_t context;
    _Alignas(64) char vectors[2688]; /* what xsave writes for x87, SSE, AVX and AVX-512 */
};

__attribute__((used)) static struct site sites[SITES_MAX];
static int site_count;

/* ---- The way in and out ---------------------------------------------------------------------- */

#define TEXT(number) #number
#define VALUE(macro) TEXT(macro)
#define REGISTERS 40 /* offsets in the frame */
#define VECTORS 1024
static_assert(offsetof(struct frame, context.uc_mcontext.gregs) == REGISTERS, "see the assembly");
static_assert(offsetof(struct frame, vectors) == VECTORS, "see the assembly");
static_assert(sizeof(struct site) == STUB_BYTES, "see the assembly");
static_assert(sizeof(struct frame) <= STACKS_FRAME_BYTES, "the frame fits");

/* Like a `syscall`, a shortcut changes only rax, rcx and r11, and leaves the program's stack alone.
 * Its return address is gate_return, so unwinders take the frame for that of a signal. */
extern const char shortcut_stubs[];
// clang-format off
__asm__(".pushsection .text\n"
        ".set registers, " VALUE(REGISTERS) "; .set vectors, " VALUE(VECTORS) "\n"
        ".set saved_rsp, registers + 15 * 8; .set saved_rip, registers + 16 * 8\n"
        ".set saved_flags, registers + 17 * 8; .set vector_kinds, 0xe7\n"
        ".balign 16\n"
        "shortcut_stubs: .set at, 0; .rept " VALUE(SITES_MAX) "\n"
        "    lea sites + at(%rip), %r11; jmp shortcut_enter; .balign 16; .set at, at + 16\n"
        "    .endr\n"
        "shortcut_trap:\n"
        "    lea -2(%r11), %r11; jmp *%r11\n"
        "shortcut_enter:\n"
        "    mov 8(%r11), %eax; mov (%r11), %r11\n"
        "    mov stacks_free_frame(%rip), %rcx; jrcxz shortcut_trap\n"
        "    xchg %rcx, %rsp; pushfq; popq saved_flags(%rsp); cld\n"
        "    .set at, registers\n"
        "    .irp r, r8,r9,r10,r11,r12,r13,r14,r15,rdi,rsi,rbp,rbx,rdx,rax,r11,rcx,r11\n"
        "    mov %\\r, at(%rsp); .set at, at + 8\n"
        "    .endr\n"
        "    xor %edx, %edx; .irp at, 0,8,16,24,32,40,48,56\n" /* xrstor checks the header */
        "    mov %rdx, vectors + 512 + \\at(%rsp)\n"
        "    .endr\n"
        "    mov $vector_kinds, %eax; xsave64 vectors(%rsp)\n"
        "    mov %rsp, %rdi; lea gate_return(%rip), %rax; push %rax; jmp answer_shortcut\n"
        "shortcut_leave:\n"
        "    mov %rdi, %rsp; xor %edx, %edx; mov $vector_kinds, %eax; xrstor64 vectors(%rsp)\n"
        "    pushq saved_flags(%rsp); popfq\n"
        "    .set at, registers\n"
        "    .irp r, r8,r9,r10,r11,r12,r13,r14,r15,rdi,rsi,rbp,rbx,rdx,rax\n"
        "    mov at(%rsp), %\\r; .set at, at + 8\n"
        "    .endr\n"
        "    mov saved_rip(%rsp), %rcx; mov saved_rsp(%rsp), %rsp; jmp *%rcx\n"
        ".popsection");
// clang-format on

[[noreturn]] __attribute__((used)) static void answer_shortcut(struct frame *f)
{
    ucontext_t *context = &f->context;
    greg_t *registers = context->uc_mcontext.gregs;
    memset(context, 0, REGISTERS);
    memset(&registers[REG_CSGSFS], 0, (NGREG - REG_CSGSFS) * sizeof *registers);
    registers[REG_CSGSFS] = USER_SEGMENTS;
    context->uc_mcontext.fpregs = (fpregset_t) f->vectors;
    stacks_enter_kernel();
    trap_answer((int) registers[REG_RAX], context);
    stacks_arm();
    stacks_leave_kernel();
    __asm__ volatile("jmp shortcut_leave" : : "D"(f) : "memory");
    __builtin_unreachable();
}

/* ---- Sites ----------------------------------------------------------------------------------- */

/* Other code may be unmapped, moved or compared by its owner. */
static bool is_in_c_library(const unsigned char *code)
{
    static const char name[] = "/libc.so.6";
    static const struct link_map *library;
    for (const struct link_map *l = _r_debug.r_map; library == NULL && l != NULL; l = l->l_next) {
        const char *slash = strrchr(l->l_name, '/');
        library = slash != NULL && strcmp(slash, name) == 0 ? l : NULL;
    }
    return library != NULL && (uintptr_t) code > library->l_addr
           && (uintptr_t) code < (uintptr_t) library->l_ld;
}

/* The same five bytes could be the end of a longer move of the same number: to r8d, which has a
 * prefix from 0x40 on, or to memory, whose address has such a byte or follows c7 44. */
static bool is_move_of(const unsigned char *code, int number)
{
    const bool may_be_longer = (code[-1] & 0xf0) == 0x40 || memcmp(code - 3, "\xc7\x44", 2) == 0;
    return code[0] == 0xb8 && memcmp(code + 1, &number, sizeof number) == 0 && !may_be_longer;
}

/* NULL: there is no more room. */
static struct site *site_before(const unsigned char *after, int number)
{
    for (struct site *s = sites; s < sites + site_count; s++)
        if (s->after == after)
            return s;
    if (site_count == SITES_MAX)
        return NULL;
    sites[site_count] = (struct site){after, number, 0};
    return &sites[site_count++];
}

void shortcuts_count_trap(int number, const ucontext_t *context)
{
    const unsigned char *after = (const unsigned char *) context->uc_mcontext.gregs[REG_RIP];
    const unsigned char *move = after - CALL_BYTES - MOVE_BYTES;
    if ((context->uc_flags & HAS_XSAVE) == 0 || !is_in_c_library(move) || !is_move_of(move, number))
        return;
    struct site *s = site_before(after, number);
    if (s == NULL || s->traps == PATIENT_TRAPS || ++s->traps < PATIENT_TRAPS)
        return;
    const char *stub = shortcut_stubs + STUB_BYTES * (s - sites);
    const long distance = stub - (const char *) (move + MOVE_BYTES);
    char jump[MOVE_BYTES] = {(char) 0xe9};
    memcpy(jump + 1, &distance, sizeof(int32_t));
    if (distance == (int32_t) distance) /* else the site goes on trapping, as after a refusal */
        (void) processor_write_code(move, jump, sizeof jump);
}
