#include "analysis/reference/measured.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/record/origins.h"

extern const char algorithms_csv[]; /* results/algorithms.csv; the build makes it a string */

const unsigned measured_nodes[MEASURED_SIZES] = {3, 5, 7, 9};

/* Returns the next cell of a line, and moves *line past it. */
static size_t take_cell(const char **line, const char **cell)
{
    size_t length = strcspn(*line, ",\r\n");
    *cell = *line;
    *line += length + ((*line)[length] == ',');
    return length;
}

static struct measured_number take_number(const char **line)
{
    const char *cell;
    size_t length = take_cell(line, &cell);
    return (struct measured_number){.known = length > 0,
                                    .value = length > 0 ? strtod(cell, NULL) : 0};
}

bool measured_find(const struct algorithm *a, struct measured *measured)
{
    *measured = (struct measured){0};
    if (plugin_origin_of_algorithm(a) != NULL)
        return false;
    for (const char *line = algorithms_csv; *line != '\0';) {
        const char *cell, *rest = line;
        size_t length = take_cell(&rest, &cell);
        if (length == strlen(a->name) && memcmp(cell, a->name, length) == 0) {
            for (unsigned i = 0; i < MEASURED_SIZES; i++)
                measured->messages[i] = take_number(&rest);
            length = take_cell(&rest, &cell);
            (void) snprintf(measured->complexity, sizeof measured->complexity, "%.*s", (int) length,
                            cell);
            measured->failover = take_number(&rest);
            return true;
        }
        line += strcspn(line, "\n");
        line += *line != '\0';
    }
    return false;
}
