#include "analysis/variants/fairness.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/variants/captions.h"
#include "scenarios/language/warnings/warnings.h"

#define UNFAIR "The comparison may be unfair"

static void add_warning(struct handicaps *list, const char *algorithm, uint32_t group,
                        const struct warning *w)
{
    for (unsigned i = 0; i < list->count; i++)
        if (list->all[i].kind == w->kind && list->all[i].algorithm == algorithm) {
            list->all[i].variants++;
            return;
        }
    const struct handicap new
        = {w->kind, algorithm, arena_format(&list->arena, "%s", w->words), group, 1};
    ARRAY_APPEND(&list->arena, list->all, list->count, new);
}

void handicaps_add(struct handicaps *list, const struct run_groups *groups, uint32_t group,
                   const struct scenario *scenario)
{
    struct warning_list advice = {.skipped = ~(unsigned) (WARNING_ON_CLUSTER | WARNING_ON_FAULTS)};
    const struct warning_kind *last = NULL; /* the advice of one kind stands together */
    warning_list_add(&advice, scenario, true);
    for (size_t i = 0; i < advice.count; i++) {
        struct warning w;
        if (!warning_list_entry(&advice, i, &w) || w.is_idle || w.basis == BASIS_MAKERS
            || w.kind == last)
            continue;
        add_warning(list, groups->groups[group].texts[GROUP_ALGORITHM], group, &w);
        last = w.kind;
    }
    warning_list_clear(&advice);
}

static bool is_shared(const struct handicaps *list, const struct handicap *h, uint32_t all)
{
    uint32_t variants = 0;
    for (unsigned i = 0; i < list->count; i++)
        variants += strcmp(list->all[i].words, h->words) == 0 ? list->all[i].variants : 0;
    return variants >= all;
}

static const char *subject_of(const struct handicap *h, const struct run_groups *groups,
                              struct arena *arena)
{
    uint32_t same = 0;
    for (uint32_t i = 0; i < groups->count; i++)
        same += groups->groups[i].texts[GROUP_ALGORITHM] == h->algorithm;
    if (h->variants > 1 && h->variants == same)
        return h->algorithm;
    const char *name = caption_variant(arena, groups->groups[h->group].name);
    if (h->variants == 1)
        return name;
    return arena_format(arena, "%s, and to %s of %s", name,
                        phrase_counted(h->variants - 1, "more variant").text, h->algorithm);
}

static const char *opening_of(const struct handicap *h, const struct run_groups *groups,
                              struct arena *arena)
{
    /* An algorithm that keeps its own times can gain from them. */
    if (strcmp(h->kind->name, "unequal_timeouts") == 0)
        return UNFAIR ", because the timeouts are not equal";
    return arena_format(arena, UNFAIR " to %s", subject_of(h, groups, arena));
}

/* The first handicap, or NULL; *count becomes their number. */
static const struct handicap *first_of(const struct handicaps *list,
                                       const struct run_groups *groups, unsigned *count)
{
    const struct handicap *first = NULL;
    *count = 0;
    for (unsigned i = 0; i < list->count; i++)
        if (!is_shared(list, &list->all[i], groups->count) && (*count)++ == 0)
            first = &list->all[i];
    return first;
}

const char *handicaps_opening(const struct handicaps *list, const struct run_groups *groups,
                              struct arena *arena)
{
    unsigned count;
    const struct handicap *first = first_of(list, groups, &count);
    return first == NULL ? NULL : opening_of(first, groups, arena);
}

const char *handicaps_sentence(const struct handicaps *list, const struct run_groups *groups,
                               struct arena *arena)
{
    unsigned count;
    const struct handicap *first = first_of(list, groups, &count);
    if (first == NULL)
        return NULL;
    const struct phrase more
        = phrase_format(" (and %s)", phrase_counted(count - 1, "more warning").text);
    return arena_format(arena, "%s: %s%s.", opening_of(first, groups, arena), first->words,
                        count > 1 ? more.text : "");
}
