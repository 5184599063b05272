#include "analysis/advice/testbed/notebook.h"

#include <string.h>

#include "analysis/base/builder.h"
#include "sim/assert.h"

struct notebook_page {
    const char *changes, *question;
    void *answer;
    size_t size;
    struct notebook_page *next;
};

void *notebook_page(struct notebook *notebook, const struct scenario *scenario,
                    const char *question, size_t size)
{
    if (notebook == NULL)
        return NULL;
    for (const struct notebook_page *p = notebook->first; p != NULL; p = p->next)
        if (strcmp(p->question, question) == 0 && strcmp(p->changes, scenario->parameters) == 0) {
            sim_assert(p->size == size);
            return p->answer;
        }
    struct arena *arena = notebook->arena;
    const struct notebook_page page
        = {builder_format(arena, "%s", scenario->parameters), builder_format(arena, "%s", question),
           arena_take(arena, size), size, notebook->first};
    struct notebook_page *kept = arena_take(arena, sizeof *kept);
    if (arena->failed)
        return NULL;
    *kept = page;
    notebook->first = kept;
    return page.answer;
}
