#include "analysis/variants/early_ends.h"

#include "analysis/base/array.h"
#include "analysis/base/phrase.h"
#include "analysis/store/read/runs.h"

static const char *describe(struct arena *arena, const struct stored_early_end *end)
{
    const char *when = arena_format(arena, "at %s%s", phrase_seconds(end->at).text,
                                    end->at_event_limit ? " (--max-events)" : "");
    if (!end->at_event_limit || *end->message == '\0')
        return when;
    return arena_format(arena, "%s; %.0f %% of its messages were %s", when, 100 * end->share,
                        end->message);
}

bool early_ends_read(struct database *database, const struct run_groups *groups,
                     struct arena *arena, struct early_ends *ends, struct failure *failure)
{
    *ends = (struct early_ends){.complete = *groups};
    struct stored_early_end end;
    int64_t *ids = NULL;
    size_t count = 0;
    const char *first = NULL;
    struct selection rows = select_early_ends(database, &end, failure);
    while (selection_next(&rows))
        if (groups_of(groups, end.run) != GROUP_NONE) {
            ARRAY_APPEND(arena, ids, count, end.run);
            first = first != NULL ? first : describe(arena, &end);
        }
    if (!selection_close(&rows))
        return false;
    if (count == 0)
        return true;
    struct run_groups *complete = &ends->complete;
    complete->runs = arena_array(arena, groups->run_count, sizeof *complete->runs);
    complete->run_count = 0;
    for (size_t i = 0, next = 0; i < groups->run_count; i++) {
        if (next < count && groups->runs[i].id == ids[next])
            next++;
        else
            complete->runs[complete->run_count++] = groups->runs[i];
    }
    ends->words
        = arena_format(arena, "No values from %s that ended early, %s%s.",
                       phrase_counted(count, "run").text, count > 1 ? "the first " : "", first);
    return true;
}
