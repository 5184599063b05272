#include "analysis/runner/sample_files.h"

#include <string.h>

#include "analysis/base/array.h"
#include "scenarios/language/read/inputs.h"
#include "scenarios/language/samples/samples.h"

static bool are_equal(const struct sample_file *a, const struct sample_file *b)
{
    const bool has_same_column = a->column == NULL || b->column == NULL
                                     ? a->column == b->column
                                     : strcmp(a->column, b->column) == 0;
    return strcmp(a->path, b->path) == 0 && has_same_column && a->median == b->median
           && a->max == b->max;
}

/* The newest input comes first in its list. */
static void add_inputs(struct arena *arena, struct sample_files *files,
                       const struct shared_input *input)
{
    if (input == NULL)
        return;
    add_inputs(arena, files, input->next);
    const struct measured_times *t = input->times;
    if (t == NULL)
        return;
    const sim_ns lower = t->table[(t->count - 1) / 2], upper = t->table[t->count / 2];
    struct sample_file file
        = {input->path, t->column, t->count, lower + (upper - lower) / 2, t->table[t->count - 1]};
    for (size_t i = 0; i < files->count; i++)
        if (are_equal(&files->all[i], &file))
            return;
    file.path = arena_format(arena, "%s", file.path);
    if (file.column != NULL)
        file.column = arena_format(arena, "%s", file.column);
    ARRAY_APPEND(arena, files->all, files->count, file);
}

void sample_files_add(struct arena *arena, struct sample_files *files, const struct scenario *s)
{
    add_inputs(arena, files, scenario_shared_inputs(s));
}
