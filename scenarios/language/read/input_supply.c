#include "scenarios/language/read/input_supply.h"

#include <stddef.h>

static struct input_supplier present;

void input_supply_with(struct input_supplier supplier)
{
    present = supplier;
}

const char *input_supply(const char *owner, const char *path)
{
    return present.supply != NULL ? present.supply(present.context, owner, path) : path;
}

void input_supply_miss(void)
{
    if (present.miss != NULL)
        present.miss(present.context);
}
