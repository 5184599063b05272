#include "analysis/logs/cure.h"

#include "analysis/advice/cure/words.h"
#include "analysis/base/builder.h"

bool cure_describe(const struct scenario *scenario, struct arena *arena, const char **sentence,
                   struct failure *failure)
{
    struct cures cures;
    const bool good = cures_find(
        &cures, &(struct cure_request){scenario, .budget = CURE_BUDGET_FULL, .thorough = true},
        failure);
    *sentence = NULL;
    if (good && cures_best(&cures) != NULL) {
        struct builder b;
        cures_write_sentence(builder_open(&b, arena), &cures);
        *sentence = builder_close(&b);
    }
    cures_close(&cures);
    return good && arena_check(arena, failure);
}
