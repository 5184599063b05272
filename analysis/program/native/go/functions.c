#include "analysis/program/native/go/functions.h"

#include <elf.h>
#include <string.h>

#include "analysis/program/native/executable.h"

#define MAGIC_OF_1_18 0xfffffff0
#define MAGIC_OF_1_20 0xfffffff1
#define MODULE_TEXT 22 /* the word of runtime.moduledata that has the address of the code */

/* runtime.pcHeader. The last five are offsets from its own address. */
static const struct {
    uint32_t magic, sizes;
    long count, file_count, text;
    long names, units, file_names, lines, entries;
} * table;

/* One more entry marks the end of the last function. */
static const struct entry {
    uint32_t code;    /* from `text` */
    uint32_t details; /* from `entries`; their second word is the offset of the name */
} * entries;
static char *text;

static const void *section(struct program_file file, long entry, const char *name)
{
    const long address = executable_section(file.bytes, file.length, name).address;
    const long base = entry - ((const Elf64_Ehdr *) file.bytes)->e_entry;
    return address != 0 ? (const void *) (base + address) : NULL;
}

void go_functions_find(struct program_file file, long entry)
{
    const long *module = section(file, entry, ".go.module");
    table = section(file, entry, ".gopclntab");
    if (table == NULL || (table->magic != MAGIC_OF_1_18 && table->magic != MAGIC_OF_1_20))
        return;
    const bool has_module = module != NULL && *module == (long) table; /* from Go 1.26 on */
    text = (char *) (has_module ? module[MODULE_TEXT] : table->text);
    /* The address is wrong if the program's own loader has yet to relocate it. */
    if (text >= (const char *) section(file, entry, ".text") && text < (const char *) table)
        entries = (const struct entry *) ((const char *) table + table->entries);
}

static const char *name_of(const struct entry *e)
{
    const int *details = (const int *) ((const char *) entries + e->details);
    return (const char *) table + table->names + details[1];
}

struct go_function go_function_named(const char *name)
{
    for (const struct entry *e = entries; e != NULL && e < entries + table->count; e++)
        if (strcmp(name, name_of(e)) == 0)
            return (struct go_function){text + e[0].code, text + e[1].code};
    return (struct go_function){NULL, NULL};
}

const char *go_function_at(long address)
{
    const long offset = address - (long) text;
    for (const struct entry *e = entries; e != NULL && e < entries + table->count; e++)
        if (offset >= e[0].code && offset < e[1].code)
            return name_of(e);
    return NULL;
}
