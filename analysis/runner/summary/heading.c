#include "analysis/runner/summary/heading.h"

#include <inttypes.h>

#include "analysis/base/phrase.h"
#include "scenarios/language/language.h"
#include "scenarios/language/text/words.h"

void heading_print(FILE *out, const struct scenario *s, uint64_t runs, uint64_t seed_first,
                   uint64_t seed_last)
{
    fprintf(out, *s->variant == '\0' ? "%s\n" : "%s [%s]\n", s->title, s->variant);
    if (*s->system != '\0' && !is_same_word(s->system, s->algorithm->title))
        fprintf(out, "%s (%s)", s->system, s->algorithm->title);
    else
        fputs(s->algorithm->title, out);
    /* With `draw`, other seeds can have another algorithm and size. */
    const char *joint = runs > 1 && scenario_draws(s) ? " in the first of" : ",";
    fprintf(out, ", %s%s %s ", phrase_counted(scenario_first_members(s), "node").text, joint,
            phrase_counted(runs, "run").text);
    if (seed_first == seed_last)
        fprintf(out, "(seed %" PRIu64 ")", seed_first);
    else
        fprintf(out, "(seeds %" PRIu64 "..%" PRIu64 ")", seed_first, seed_last);
}
