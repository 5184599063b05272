#include "analysis/compare/single_variant.h"

#include "analysis/compare/flaws.h"
#include "analysis/harm/words.h"

struct account {
    FILE *out;
    const struct contenders *contenders;
    enum defect defect;
    struct headline headline;
};

#define SAY(a, ...) wording_print((a)->out, &(a)->contenders->wording, __VA_ARGS__)

/* The first sentence is the headline. */
static void end_sentence(struct account *a)
{
    const long length = ftell(a->out);
    if (a->headline.end == 0 && length > 0)
        a->headline = (struct headline){.end = (size_t) length, .is_sentence = true};
    fputs(". ", a->out);
}

static void say_downtime(struct account *a, const char *subject)
{
    const struct contender *c = a->contenders->all;
    const struct harm *h = &c->harms.of[HARM_OUTAGE];
    SAY(a, "%s ", subject);
    flaws_write_losses(a->out, a->contenders, c, false);
    if (h->longest > 0 && a->defect == DEFECT_NONE)
        SAY(a, "; the longest outage%s took %s", h->unfinished > 0 ? " that ended" : "",
            phrase_seconds(h->longest).text);
    end_sentence(a);
    if (h->unfinished > 0 && a->defect != DEFECT_NO_FAILOVER)
        SAY(a, "It did not recover in the remaining %s %s. ", phrase_seconds(h->remaining).text,
            flaws_in_runs(h->unfinished, c->run_count).text);
}

struct headline single_variant_write(FILE *out, const struct contenders *contenders,
                                     enum defect defect)
{
    struct account a = {out, contenders, .defect = defect};
    const struct contender *c = contenders->all;
    const unsigned flaws = flaws_of(c, defect), others = flaws & ~(FLAW(HARM_OUTAGE) - 1);
    const bool has_storms = c->problems.storms.runs > 0;
    for (unsigned kind = 0; kind < HARM_OUTAGE; kind++)
        if ((flaws & FLAW(kind)) != 0) {
            harm_write_opening(out, &contenders->wording, &c->harms, kind);
            end_sentence(&a);
        }
    if (has_storms) {
        SAY(&a, "The cluster had an election storm %s, with up to %s",
            flaws_in_runs(c->problems.storms.runs, c->run_count).text,
            phrase_counted(c->problems.largest_storm.rounds, "round").text);
        end_sentence(&a);
    }
    if (others != 0) {
        SAY(&a, has_storms ? "It " : "The cluster ");
        flaws_write(out, contenders, c, defect, others);
        end_sentence(&a);
    }
    /* Else the downtime is only the rest of the run. */
    if (c->harms.of[HARM_STAYS_DOWN].runs < c->run_count || harms_are_restless(&c->harms))
        say_downtime(&a, others != 0 || has_storms ? "It" : "The cluster");
    if (c->traits.guard_left_out && (flaws & flaws_at(STEP_WRITES)) != 0)
        SAY(&a, NO_GUARD " ");
    if (c->traits.voids_promises)
        SAY(&a, VOID_PROMISES " ");
    SAY(&a, flaws_lack_failover(c) ? "So these runs do not test its failover."
                                   : "To compare settings, add `--vary` or `variants:`.");
    return a.headline;
}
