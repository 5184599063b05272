/* A program with a function of its own that has an everyday name. */
#include <stdio.h>
#include <string.h>

#include "scenarios/language/simulation.h"

int has(const char *text, const char *word)
{
    return strstr(text, word) != NULL;
}

int main(int count, char **arguments)
{
    if (count != 2 || !has(arguments[1], ".yaml"))
        return 2;
    struct simulation *s = simulation_open(arguments[1], stderr);
    if (s == NULL || simulation_run(s, 1) == NULL)
        return 1;
    printf("%g\n", simulation_metric(s, "elections"));
    simulation_close(s);
}
