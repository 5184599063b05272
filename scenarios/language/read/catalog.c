#include "scenarios/language/read/catalog.h"

#include <string.h>

#include "algorithms/shared/facts.h"

#define CATALOG_MAX 127u
#define ABSENT_MAX 15u

/* Set once when the program starts, and only read afterwards. */
static const struct algorithm *entries[CATALOG_MAX + 1];
static bool is_program[CATALOG_MAX]; /* by entry */
static size_t entry_count;
static struct absent_algorithm absents[ABSENT_MAX + 1];
static size_t absent_count;

static void take_registry(void)
{
    while (entry_count < CATALOG_MAX && algorithms[entry_count] != NULL) {
        entries[entry_count] = algorithms[entry_count];
        entry_count++;
    }
}

const struct algorithm *const *catalog(void)
{
    return entry_count == 0 ? algorithms : entries;
}

static const struct algorithm *find_in(const struct algorithm *const *list, const char *name)
{
    while (*list != NULL && strcmp((*list)->name, name) != 0)
        list++;
    return *list;
}

const struct algorithm *catalog_find(const char *name)
{
    return find_in(catalog(), name);
}

const struct algorithm *catalog_find_built_in(const char *name)
{
    return find_in(algorithms, name);
}

const struct field *catalog_option(const struct algorithm *algorithm, const char *name,
                                   size_t length)
{
    for (uint32_t i = 0; i < algorithm->option_count; i++) {
        const char *option = algorithm->options[i].name;
        if (strlen(option) == length && memcmp(option, name, length) == 0)
            return &algorithm->options[i];
    }
    return NULL;
}

static enum catalog_status add(const struct algorithm *algorithm, bool as_program)
{
    const struct algorithm *namesake = catalog_find(algorithm->name);
    if (namesake != NULL && !facts_of(namesake)->yields_name)
        return CATALOG_NAME_TAKEN;
    if (entry_count == 0)
        take_registry();
    size_t place = 0;
    while (entries[place] != namesake) /* without one, this finds the end */
        place++;
    if (place == CATALOG_MAX)
        return CATALOG_FULL;
    entries[place] = algorithm;
    is_program[place] = as_program;
    if (namesake == NULL)
        entry_count++;
    return CATALOG_ADDED;
}

enum catalog_status catalog_add(const struct algorithm *algorithm)
{
    return add(algorithm, false);
}

enum catalog_status catalog_add_program(const struct algorithm *algorithm)
{
    return add(algorithm, true);
}

bool catalog_is_program(const char *name)
{
    for (size_t i = 0; i < entry_count; i++)
        if (strcmp(entries[i]->name, name) == 0)
            return is_program[i];
    return false;
}

enum catalog_status catalog_add_absent(const struct absent_algorithm *absent)
{
    if (absent_count == ABSENT_MAX)
        return CATALOG_FULL;
    absents[absent_count++] = *absent;
    return CATALOG_ADDED;
}

const struct absent_algorithm *catalog_absent(void)
{
    return absents;
}

const struct absent_algorithm *catalog_find_absent(const char *name)
{
    for (const struct absent_algorithm *a = absents; a->name != NULL; a++)
        if (strcmp(a->name, name) == 0)
            return a;
    return NULL;
}
