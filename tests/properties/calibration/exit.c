/* Lets a program link the statistics and base/memory.c without the rest of Conclave. */
#include <stdio.h>
#include <stdlib.h>

#include "analysis/base/leftovers.h"

void leftovers_exit(const char *line)
{
    fputs(line, stderr);
    abort();
}
