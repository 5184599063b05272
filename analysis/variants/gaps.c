#include "analysis/variants/gaps.h"

#include <ctype.h>
#include <string.h>

#include "analysis/base/join.h"
#include "analysis/base/phrase.h"
#include "analysis/store/stored_untested.h"

#define VARIANTS_MAX 2u /* that get sentences of their own */

const char *gaps_words(struct arena *arena, const struct gap *gaps, size_t count, unsigned topics)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    struct untested all = {0};
    const char *first = count == 0 ? "" : untested_words(arena, &gaps[0].untested, topics);
    size_t alike = 0, affected = 0;
    for (; alike < count; alike++) {
        if (strcmp(untested_words(arena, &gaps[alike].untested, topics), first) != 0)
            break;
        untested_add(&all, &gaps[alike].untested);
    }
    if (alike == count)
        fputs(join_lines(arena, untested_words(arena, &all, topics)), out);
    for (size_t i = 0; alike < count && i < count; i++) {
        const char *words = untested_words(arena, &gaps[i].untested, topics);
        if (*words == '\0' || affected++ >= VARIANTS_MAX)
            continue;
        const size_t length = strcspn(words, "\n"); /* the rest would bury the answer */
        fprintf(out, "%sWith %s, %c%.*s%s", affected > 1 ? " " : "", gaps[i].variant,
                tolower((unsigned char) *words), (int) length - 1, words + 1,
                words[length] == '\0' ? "" : " That variant left more untested.");
    }
    if (affected > VARIANTS_MAX)
        fprintf(out, " %s did not test everything, either.",
                phrase_counted(affected - VARIANTS_MAX, "more variant").text);
    return builder_close(&b);
}

bool gaps_read(struct database *database, const struct run_groups *groups, struct arena *arena,
               const char **words, struct failure *failure)
{
    struct stored_untested reader = {0};
    struct gap *gaps = arena_array(arena, (size_t) groups->count + 1, sizeof *gaps);
    bool good = stored_untested_open(&reader, database, failure);
    for (size_t i = 0; good && i < groups->run_count; i++) {
        const struct grouped_run *run = &groups->runs[i];
        const struct untested own = stored_untested_next(&reader, run->id);
        gaps[run->group].variant = groups->groups[run->group].name;
        untested_add(&gaps[run->group].untested, &own);
    }
    good = stored_untested_close(&reader, failure) && good;
    *words = good ? gaps_words(arena, gaps, groups->count, GAPS_FIRST) : "";
    return good;
}

void gaps_excuse_earlier(struct untested *u, const struct problems *problems, bool is_sequential)
{
    const struct problem *outage = &problems->of[PROBLEM_OUTAGE];
    const bool has_quorum
        = is_sequential ? outage->without_quorum == 0 : outage->with_quorum == outage->unfinished;
    const bool will_end = has_quorum && !problems_have(problems, PROBLEM_STAYS_DOWN);
    /* By chance, the last outage can be somewhat longer than all that ended. */
    const bool is_short
        = outage->remaining < outage->longest && outage->whole < 2 * outage->longest;
    const bool has_tails = u->tails.recovered + u->tails.down > 0;
    u->is_open_excused = !has_tails && u->runs > 1 && will_end && is_short;
    if (untested_has_flawed_run(u)) /* for another reason */
        u->is_open_excused = false;
}
