/* What the answer says about the rates of false failovers. */
#include "analysis/compare/answer/telling.h"
#include "analysis/rate/words.h"

/* If a timeout that is longer by this factor leaves more than this share of the rate, it has hardly
 * helped. */
#define LONGER_FACTOR 1.5
#define PERSISTING_SHARE 0.5

static const struct rate *rate_of(const struct telling *t, uint32_t group)
{
    return &t->answer->facts[group].rate;
}

static struct rate_limit limit_of(const struct telling *t, uint32_t group)
{
    return t->answer->checks.objectives[group].rate_limit;
}

/* Whether the answer lets the user take this group: it has a star, or shares the first place. */
static bool is_offered(const struct telling *t, uint32_t group)
{
    return t->standings[group].is_top && t->entrants[group].ruling == RATE_PASSES
           && t->answer->facts[group].shows_rate;
}

/* A longer timeout seldom helps against these, so they do not change the choice. */
static const char *about_omitted_faults(const struct telling *t)
{
    uint64_t affected = 0, all = 0;
    unsigned offered = 0;
    uint32_t contradicted = GROUP_NONE;
    for (uint32_t i = 0; i < t->groups->count; i++) {
        if (!is_offered(t, i))
            continue;
        const struct incidence *own = &t->answer->sums[i].false_failovers;
        const uint64_t runs = t->groups->groups[i].runs;
        const double days = (double) runs * t->all->all[i].traits.duration / DAY_SECONDS;
        if (rate_is_contradicted(rate_of(t, i), own->count, days)) {
            affected += own->runs;
            contradicted = i;
        }
        all += runs;
        offered++;
    }
    if (affected == 0)
        return NULL;
    return TEXT("But %s of %s%s also had %s. %s", phrase_count(affected).text,
                phrase_counted(all, "run").text, offered > 1 ? " of the best variants" : "",
                rate_omission_words(t->arena, rate_of(t, contradicted)),
                telling_ask_why(t, contradicted));
}

void tell_doubts_about_rates(const struct telling *t)
{
    const char *doubt = NULL, *span = NULL;
    double highest = -1;
    for (uint32_t i = 0; i < t->groups->count; i++) {
        if (!is_offered(t, i))
            continue;
        const struct rate *rate = rate_of(t, i);
        const char *own = rate_doubt(t->arena, rate, limit_of(t, i));
        if (own != NULL && rate->per_day.high > highest) {
            doubt = own;
            highest = rate->per_day.high;
        }
        if (span == NULL)
            span = rate_span(t->arena, rate);
    }
    telling_add_detail(t, doubt);
    telling_add_detail(t, span);
    telling_add_detail(t, about_omitted_faults(t));
}

void tell_version_of_rates(const struct telling *t)
{
    const char *note = NULL;
    for (uint32_t i = 0; i < t->groups->count && note == NULL; i++)
        note = rate_version_note(t->arena, rate_of(t, i));
    telling_add_detail(t, note);
}

void tell_rate_of_choice(const struct telling *t, uint32_t choice)
{
    const uint32_t shorter = t->answer->too_short;
    const struct rate *rate = rate_of(t, choice);
    const struct phrase limit = rate_limit_words(limit_of(t, choice));
    if (shorter == choice) {
        telling_add_detail(
            t, TEXT("The limit is %s. Vary the timeout, too, or ask `conclave tune`.", limit.text));
        return;
    }
    if (!rate_is_known(rate) || (rate->is_undisturbed && !t->answer->facts[choice].shows_rate))
        return;
    const bool is_own
        = shorter != GROUP_NONE && t->entrants[shorter].family == t->entrants[choice].family;
    const char *below
        = shorter == GROUP_NONE
              ? "The"
              : TEXT(is_own ? "With %s: %s%s; the" : "%s has %s%s; the",
                     is_own ? telling_label(t, shorter) : telling_name(t, shorter, true),
                     rate_words(rate_of(t, shorter), limit_of(t, choice)).text,
                     rate_cause_words(rate_of(t, shorter)).text);
    telling_add_detail(t, TEXT("False failovers: %s. %s limit is %s.",
                               rate_words(rate, limit_of(t, choice)).text, below, limit.text));
    if (shorter != GROUP_NONE)
        t->answer->rate_detail
            = TEXT("False failovers: %s has %s; the limit is %s", telling_name(t, shorter, true),
                   rate_words(rate_of(t, shorter), limit_of(t, choice)).text, limit.text);
    if (t->entrants[choice].ruling == RATE_TOO_LITTLE_COVERED)
        telling_add_detail(t, TEXT("The limit is not proven: %s.",
                                   rate_lack_words(t->arena, rate, limit_of(t, choice))));
    tell_doubts_about_rates(t);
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
    /* No timeout keeps a node that returns from an isolation from deposing the leader. */
    const bool persists
        = before != GROUP_NONE
          && rate->per_day.value > PERSISTING_SHARE * rate_of(t, before)->per_day.value;
    if (t->all->all[group].traits.loses_datagrams && !rate_is_of_stalls(rate))
        return "With lost datagrams, the number of heartbeats in a timeout counts. Set a fixed "
               "heartbeat and add longer timeouts, or ask `conclave tune`.";
    return persists ? "A longer timeout hardly helped, so ask `conclave tune` for other settings."
                    : "Add longer timeouts, or ask `conclave tune`.";
}

struct refusal refuse_short_timeout(const struct telling *t, uint32_t group)
{
    return (struct refusal){
        TEXT("%s still has %s at %s; the limit is %s", telling_name(t, group, false),
             rate_words_with_noun(rate_of(t, group), limit_of(t, group)).text,
             telling_timeout(t, group), rate_limit_words(limit_of(t, group)).text),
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
    const char *remedy
        = "With a shorter recording or fewer messages, its budget of events suffices.";
    if (rate->days <= 0)
        remedy = telling_ask_why(t, group);
    else if (rate->has_unbiased_delay)
        remedy = "Sweep only longer timeouts, or count the false failovers of long runs.";
    return (struct refusal){TEXT("for %s at %s, %s", telling_name(t, group, false),
                                 telling_timeout(t, group),
                                 rate_lack_words(t->arena, rate, limit_of(t, group))),
                            remedy};
}
