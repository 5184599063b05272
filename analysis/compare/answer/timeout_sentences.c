/* What the answer says about the rates of false failovers. */
#include "analysis/compare/answer/telling.h"
#include "analysis/rate/words.h"

/* If a timeout that is longer by this factor leaves more than this share of the rate, it has hardly
 * helped. */
#define LONGER_FACTOR 1.5
#define PERSISTING_SHARE 0.5

static const struct rate *rate_of(const struct telling *t, uint32_t group)
{
    return &t->verdict->facts[group].rate;
}

static struct rate_limit limit_of(const struct telling *t, uint32_t group)
{
    return t->verdict->checks.objectives[group].rate_limit;
}

/* Whether the answer lets the user take this group: it has a star, or shares the first place. */
static bool is_offered(const struct telling *t, uint32_t group)
{
    return t->standings[group].is_top && t->entrants[group].ruling == RATE_PASSES;
}

/* A longer timeout seldom helps against these, so they do not change the choice. */
static const char *about_omitted_faults(const struct telling *t)
{
    uint64_t affected = 0, all = 0;
    unsigned offered = 0;
    for (uint32_t i = 0; i < t->groups->count; i++) {
        if (!is_offered(t, i))
            continue;
        const struct incidence *own = &t->verdict->sums[i].false_failovers;
        const uint64_t runs = t->groups->groups[i].runs;
        const double days = (double) runs * t->all->all[i].traits.duration / DAY_SECONDS;
        if (rate_is_contradicted(rate_of(t, i), own->count, runs, days))
            affected += own->runs;
        all += runs;
        offered++;
    }
    if (affected == 0)
        return NULL;
    return TEXT("But %s of %s%s also had " RATE_OMITS_FAULTS ". Ask `conclave why`.",
                phrase_count(affected).text, phrase_counted(all, "run").text,
                offered > 1 ? " of the best variants" : "");
}

void tell_doubts_about_rates(const struct telling *t)
{
    const char *doubt = NULL, *span = NULL;
    double highest = 0;
    if (!t->verdict->has_rates)
        return;
    for (uint32_t i = 0; i < t->groups->count; i++) {
        if (!is_offered(t, i))
            continue;
        const struct rate *rate = rate_of(t, i);
        const char *own = rate_doubt(t->arena, rate, limit_of(t, i));
        if (own != NULL && rate_per_day(rate).high > highest) {
            doubt = own;
            highest = rate_per_day(rate).high;
        }
        if (span == NULL)
            span = rate_span(t->arena, rate);
    }
    telling_add_detail(t, doubt);
    telling_add_detail(t, span);
    telling_add_detail(t, about_omitted_faults(t));
}

void tell_rate_of_choice(const struct telling *t, uint32_t choice)
{
    const uint32_t shorter = t->verdict->too_short;
    const struct rate *rate = rate_of(t, choice);
    const struct phrase limit = rate_limit_words(limit_of(t, choice));
    if (shorter == choice) {
        telling_add_detail(
            t, TEXT("The limit is %s. Vary the timeout, too, or ask `conclave tune`.", limit.text));
        return;
    }
    if (!t->verdict->has_rates || !rate_is_known(rate))
        return;
    const char *below = shorter == GROUP_NONE ? "The"
                                              : TEXT("%s has %s; the", telling_timeout(t, shorter),
                                                     rate_words(rate_of(t, shorter)).text);
    telling_add_detail(
        t, TEXT("False failovers: %s. %s limit is %s.", rate_words(rate).text, below, limit.text));
    tell_doubts_about_rates(t);
    if (shorter != GROUP_NONE)
        telling_add_detail(t, rate_daily_note(t->arena, rate_of(t, shorter)));
}

/* The longest timeout of the family that is shorter by LONGER_FACTOR; or GROUP_NONE. */
static uint32_t clearly_shorter(const struct telling *t, uint32_t group)
{
    uint32_t i = t->standings[group].shorter;
    while (i != GROUP_NONE && t->entrants[group].timeout < LONGER_FACTOR * t->entrants[i].timeout)
        i = t->standings[i].shorter;
    return i;
}

static const char *hint_for_short_timeout(const struct telling *t, uint32_t group)
{
    const uint32_t before = clearly_shorter(t, group);
    const struct rate *rate = rate_of(t, group);
    if (rate_is_of_daily_faults(rate))
        return rate_daily_note(t->arena, rate);
    /* No timeout keeps a node that returns from an isolation from deposing the leader. */
    const bool persists
        = before != GROUP_NONE
          && rate_per_day(rate).value > PERSISTING_SHARE * rate_per_day(rate_of(t, before)).value;
    if (t->all->all[group].traits.loses_datagrams
        && (rate->other_count > 0 || rate->extra.runs == 0))
        return "With lost datagrams, the number of heartbeats in a timeout counts. Set a fixed "
               "heartbeat "
               "and add longer timeouts, or ask `conclave tune`.";
    return persists ? "A longer timeout hardly helped, so ask `conclave tune` for other settings."
                    : "Add longer timeouts, or ask `conclave tune`.";
}

struct refusal refuse_short_timeout(const struct telling *t, uint32_t group)
{
    return (struct refusal){
        TEXT("%s still has %s at %s; the limit is %s", telling_name(t, group, false),
             rate_words_with_noun(rate_of(t, group)).text, telling_timeout(t, group),
             rate_limit_words(limit_of(t, group)).text),
        hint_for_short_timeout(t, group)};
}

struct refusal refuse_uncovered(const struct telling *t, uint32_t group)
{
    const struct rate *rate = rate_of(t, group);
    if (!rate_is_known(rate))
        return (struct refusal){
            "the rate of false failovers decides the timeout, and these runs allow no estimate of "
            "it",
            "It needs all shards of a sweep without `draw`, `steps` or --program."};
    return (struct refusal){TEXT("for %s at %s, %s", telling_name(t, group, false),
                                 telling_timeout(t, group),
                                 rate_lack_words(t->arena, rate, limit_of(t, group))),
                            "With fewer nodes or messages, its budget of events shows more."};
}
