#include <stdio.h>

#include "scenarios/language/simulation.h"

int main(int count, char **arguments)
{
    struct simulation *s = count == 2 ? simulation_open(arguments[1], stderr) : NULL;
    if (s == NULL || simulation_run(s, 7) == NULL)
        return 2;
    printf("longest outage: %g s\n", simulation_metric(s, "downtime.max"));
    simulation_close(s);
}
