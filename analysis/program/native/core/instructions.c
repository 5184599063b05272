#include "analysis/program/native/core/instructions.h"

#include "analysis/program/native/core/machine.h"
#include "analysis/program/native/core/memory.h"

#define PREFIXES_MAX 5 /* the two bytes of the opcode and ModR/M must be in the same word */
#define ESCAPE 0x0f

/* Sets of the values of ModR/M's field `reg`, which extends some opcodes. */
#define ALL 0xff
#define NONE 0
#define ONLY(extension) (1 << (extension))
#define OR_AND_CMP (ONLY(1) | ONLY(4) | ONLY(7))

/* The opcodes `first` to `last`, with the extensions that are repeatable for each kind of operand.
 * A row with ALL for both also fits opcodes without ModR/M. */
static const struct opcodes {
    int first, last;
    int on_memory, on_register;
} repeatable[] = {
#define ARITHMETIC(base)                                                                           \
    {base, (base) + 1, NONE, ALL},                                                                 \
    {                                                                                              \
        (base) + 2, (base) + 5, ALL, ALL                                                           \
    }
    ARITHMETIC(0x00),                     /* add */
    {0x08, 0x0d, ALL, ALL},               /* or */
    ARITHMETIC(0x10),                     /* adc */
    ARITHMETIC(0x18),                     /* sbb */
    {0x20, 0x25, ALL, ALL},               /* and */
    ARITHMETIC(0x28),                     /* sub */
    ARITHMETIC(0x30),                     /* xor */
    {0x38, 0x3d, ALL, ALL},               /* cmp */
    {0x50, 0x5f, ALL, ALL},               /* push, pop */
    {0x63, 0x63, ALL, ALL},               /* movsxd */
    {0x68, 0x6b, ALL, ALL},               /* push, imul */
    {0x70, 0x7f, ALL, ALL},               /* jcc */
    {0x80, 0x83, OR_AND_CMP, ALL},        /* the same eight, with a constant */
    {0x84, 0x8b, ALL, ALL},               /* test, xchg, mov */
    {0x8d, 0x8d, ALL, ALL},               /* lea */
    {0x90, 0x99, ALL, ALL},               /* nop, pause, xchg, cdqe, cqo */
    {0xa8, 0xa9, ALL, ALL},               /* test */
    {0xb0, 0xbf, ALL, ALL},               /* mov */
    {0xc0, 0xc1, NONE, ALL},              /* shifts */
    {0xc3, 0xc3, ALL, ALL},               /* ret */
    {0xc6, 0xc7, ONLY(0), ONLY(0)},       /* mov */
    {0xc9, 0xc9, ALL, ALL},               /* leave */
    {0xd0, 0xd3, NONE, ALL},              /* shifts */
    {0xe8, 0xe9, ALL, ALL},               /* call, jmp */
    {0xeb, 0xeb, ALL, ALL},               /* jmp */
    {0xf6, 0xf7, ONLY(0), ALL},           /* test, not, neg, mul, div */
    {0xff, 0xff, ONLY(2) | ONLY(4), ALL}, /* inc, dec; 2 is call, and 4 is jmp */
    {0x0f1e, 0x0f1f, ALL, ALL},           /* endbr64, nop */
    {0x0f40, 0x0f4f, ALL, ALL},           /* cmovcc */
    {0x0f80, 0x0f9f, ALL, ALL},           /* jcc, setcc */
    {0x0fa3, 0x0fa3, ALL, ALL},           /* bt */
    {0x0faf, 0x0fb1, ALL, ALL},           /* imul, cmpxchg */
    {0x0fb6, 0x0fb7, ALL, ALL},           /* movzx */
    {0x0fbe, 0x0fbf, ALL, ALL},           /* movsx */
};

/* REX, segments, the sizes of operand and address, lock and rep. */
static bool is_prefix(int byte)
{
    const bool is_rex = (byte & 0xf0) == 0x40, is_old_segment = (byte & 0xe7) == 0x26;
    const bool is_segment_or_size = (byte & 0xfc) == 0x64;
    const bool is_lock_or_rep = byte == 0xf0 || byte == 0xf2 || byte == 0xf3;
    return is_rex || is_old_segment || is_segment_or_size || is_lock_or_rep;
}

bool instruction_is_repeatable(long address)
{
    if (!memory_is_readable((const long *) address))
        return false;
    const unsigned char *code = (const unsigned char *) address;
    for (int i = 0; i < PREFIXES_MAX && is_prefix(*code); i++)
        code++;
    int opcode = *code++;
    if (opcode == ESCAPE)
        opcode = ESCAPE << 8 | *code++;
    const bool has_register_operand = *code >> 6 == 3;
    const int extension = ONLY(*code >> 3 & 7);
    for (const struct opcodes *o = repeatable; o < repeatable + COUNT_OF(repeatable); o++)
        if (opcode >= o->first && opcode <= o->last)
            return ((has_register_operand ? o->on_register : o->on_memory) & extension) != 0;
    return false;
}
