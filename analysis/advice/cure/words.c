#include "analysis/advice/cure/words.h"

#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "scenarios/language/systems/translation.h"
#include "scenarios/language/text/wording.h"

#define TIME(seconds) phrase_estimate(seconds, ROUND_NEAREST).text
#define DEARER 1.15 /* a smaller difference between two small samples can be chance */

/* Clauses as a list: "A, B, and C". A NULL stream only counts them, and so finds the total. */
struct clauses {
    FILE *out;
    const struct wording *wording;
    unsigned total, count;
};

__attribute__((format(printf, 2, 3))) static void add(struct clauses *c, const char *format, ...)
{
    va_list arguments;
    if (c->count++ > 0 && c->out != NULL)
        fputs(c->count == c->total ? ", and " : ", ", c->out);
    va_start(arguments, format);
    if (c->out != NULL)
        wording_print_list(c->out, c->wording, format, arguments);
    va_end(arguments);
}

struct phrase cure_number(double number)
{
    if (number >= 1e6)
        return phrase_format("%s million", cure_number(number / 1e6).text);
    double unit = 1;
    while (number >= 100 * unit)
        unit *= 10;
    return number < 10 ? phrase_format("%.2g", number)
                       : phrase_format("%.0f", round(number / unit) * unit);
}

struct phrase cure_time_a_year(double seconds)
{
    const double a_day = seconds * (double) DAY / 1e9 / YEAR_SECONDS;
    return a_day >= 60 ? phrase_format("%s a day", TIME(a_day))
                       : phrase_format("%s a year", TIME(seconds));
}

/* "8 min a day instead of 12 min", or without a year "8 s instead of 12 s" */
static struct phrase time_instead(const struct cures *cures, double is, double was)
{
    if (!cures->plan.as_year)
        return phrase_format("%s instead of %s", TIME(is), TIME(was));
    return phrase_format("%s instead of %s", cure_time_a_year(is).text, cure_time_a_year(was).text);
}

const struct impact *cure_figures(const struct cures *cures, const struct cure *c)
{
    const struct retest *last = &c->retests[RETEST_PLANNED];
    return last->is_tried && !cures->plan.as_year ? &last->impact : &c->impact;
}

/* ---- Names ----------------------------------------------------------------------------------- */

static bool is_named(const struct cure *c, const char *key)
{
    for (unsigned i = 0; i < 2 && c->remedies[i] != NULL; i++)
        for (unsigned k = 0; c->remedies[i]->name != NULL && k < c->remedies[i]->changes.count; k++)
            if (strcmp(c->remedies[i]->changes.list[k].key, key) == 0)
                return true;
    return false;
}

void cure_write_name(FILE *out, const struct cure *c)
{
    const struct translation *system = scenario_translation(c->scenario);
    const char *owner = system != NULL ? system->system->name : c->scenario->algorithm->name;
    const size_t length = strlen(owner);
    unsigned count = 0;
    for (unsigned i = 0; i < 2 && c->remedies[i] != NULL; i++)
        if (c->remedies[i]->name != NULL)
            fprintf(out, "%s%s", count++ == 0 ? "" : ", ", c->remedies[i]->name);
    for (const struct override *o = c->changes.list; o < c->changes.list + c->changes.count; o++) {
        const bool is_own = strncmp(o->key, owner, length) == 0 && o->key[length] == '.';
        if (is_named(c, o->key))
            continue;
        fputs(count++ == 0 ? "" : ", ", out);
        if (strcmp(o->key, "system") != 0)
            fprintf(out, "%s ", is_own ? o->key + length + 1 : o->key);
        fputs(o->value, out);
    }
    if (c->remedies[0] != NULL && c->remedies[0]->is_default
        && c->changes.count == c->remedies[0]->changes.count && c->point.stretch == 0)
        fputs(c->changes.count == 1 ? ", the default" : ", the defaults", out);
}

/* ---- Effects --------------------------------------------------------------------------------- */

static void add_harm(struct clauses *all, const struct cures *cures, const struct cure *c,
                     enum harm_kind kind)
{
    const double *figures = cure_figures(cures, c)->of;
    const double was = cures->present->impact.of[kind], is = figures[kind];
    const char *per = cures->plan.as_year ? " a year" : "";
    switch (kind) {
    case HARM_BROKEN_PROMISE:
        add(all, is == 0 ? "no violation" : "fewer violations");
        return;
    case HARM_STAYS_DOWN:
        if (harms_are_restless(&cures->present->harms))
            add(all,
                is > 0 ? "the cluster comes to rest in most runs" : "the cluster comes to rest");
        else if (is > 0)
            add(all, "the cluster recovers in most runs");
        else if (figures[HARM_OUTAGE] == 0)
            add(all, "the cluster stays up");
        else
            add(all, "the cluster recovers, with %s of outages on average",
                TIME(figures[HARM_OUTAGE]));
        return;
    case HARM_TWO_WRITERS:
        if (is == 0)
            add(all, "only one leader writes");
        else
            add(all, "two leaders for %s%s instead of %s", TIME(is), per, TIME(was));
        return;
    case HARM_LOST_WRITES:
        if (is == 0)
            add(all, "no lost writes");
        else
            add(all, "%s of lost writes%s instead of %s", TIME(is), per, TIME(was));
        return;
    case HARM_OUTAGE:
        add(all, "%s%s%s instead of %s", is > 0 ? TIME(is) : "no outage",
            is > 0 ? " of outages" : "", per, TIME(was));
        return;
    case HARM_LEADER_CHANGES:
        if (is == 0 && cures->plan.as_year)
            add(all, "this stops the elections");
        else if (was < 1 && is == 0)
            add(all, "no leader change");
        else
            add(all, "%s leader %s%s instead of %s", is > 0 ? cure_number(is).text : "no",
                is == 0 || strcmp(cure_number(is).text, "1") == 0 ? "change" : "changes", per,
                cure_number(was).text);
        return;
    case HARM_COUNT:
        break;
    }
    sim_unreachable();
}

static uint32_t effects_of(const struct cures *cures, const struct cure *c)
{
    const double *is = cure_figures(cures, c)->of;
    const bool is_storm = cures_have_storm(cures)
                          && (c->verdict.removes & HARM_BIT(HARM_LEADER_CHANGES)) != 0
                          && !cures->weights.is_trial;
    const bool is_combined
        = c->remedies[1] != NULL || (c->remedies[0] != NULL && c->point.stretch > 0);
    uint32_t told = c->verdict.removes & GRAVE_HARMS;
    if (is_storm)
        told = HARM_BIT(HARM_LEADER_CHANGES);
    else if (told == 0)
        told = c->verdict.removes;
    else if (is_combined)
        told |= c->verdict.removes & HARM_BIT(HARM_LEADER_CHANGES);
    /* A cure of needless changes can lengthen the outages. That is a cost. */
    const bool waits_longer = is[HARM_OUTAGE] > cures->present->impact.of[HARM_OUTAGE];
    /* What the hiccups of a year still cost gets a sentence of its own. */
    const bool is_told_later = cures->plan.as_year && c->last.result >= RETEST_SOFTENS;
    if (told != HARM_BIT(HARM_OUTAGE) && (waits_longer || is_told_later))
        told &= ~HARM_BIT(HARM_OUTAGE);
    return told;
}

static void add_effects(struct clauses *all, const struct cures *cures, const struct cure *c)
{
    const uint32_t told = effects_of(cures, c);
    for (unsigned kind = 0; kind < HARM_COUNT; kind++)
        if ((told & HARM_BIT(kind)) != 0)
            add_harm(all, cures, c, kind);
}

void cure_write_effect(FILE *out, const struct cures *cures, const struct cure *c)
{
    struct clauses counted = {0};
    add_effects(&counted, cures, c);
    add_effects(&(struct clauses){out, &c->scenario->wording, .total = counted.count}, cures, c);
}

/* ---- Costs ----------------------------------------------------------------------------------- */

/* Whether the cure ends a grave harm under one load, and leaves it under the other one. */
static bool fits_one_load(const struct cure *c)
{
    for (unsigned kind = 0; kind < HARM_OUTAGE; kind++)
        if ((c->verdict.removes & HARM_BIT(kind)) != 0 && c->impact.of[kind] == 0
            && c->other_impact.of[kind] > 0)
            return true;
    return false;
}

static bool lengthens_outages(const struct cures *cures, const struct cure *c)
{
    const double was = cures->present->impact.of[HARM_OUTAGE],
                 is = cure_figures(cures, c)->of[HARM_OUTAGE];
    return was > 0 ? is > DEARER * was : cures->is_measured && is > cures->weights.least_gain;
}

uint32_t cure_harms_told(const struct cures *cures, const struct cure *c)
{
    const uint32_t told = effects_of(cures, c);
    const bool names_outages
        = (told & HARM_BIT(HARM_STAYS_DOWN)) != 0 && !harms_are_restless(&cures->present->harms);
    return names_outages || lengthens_outages(cures, c) ? told | HARM_BIT(HARM_OUTAGE) : told;
}

struct phrase cure_longer_wait(const struct cures *cures, const struct cure *c)
{
    const double was = cures->present->impact.of[HARM_OUTAGE];
    if (was == 0 || !lengthens_outages(cures, c))
        return (struct phrase){""};
    return phrase_format("clients wait longer (%s)",
                         time_instead(cures, cure_figures(cures, c)->of[HARM_OUTAGE], was).text);
}

static void add_costs(struct clauses *all, const struct cures *cures, const struct cure *c)
{
    const struct impact *was = &cures->present->impact, *is = &c->impact;
    const double outage = cure_figures(cures, c)->of[HARM_OUTAGE];
    const uint64_t failed = was->late < 1 ? is->failed & ~was->failed : 0;
    if (fits_one_load(c))
        add(all, cures->plan.interval == 0
                     ? "that holds only while the cluster is idle (not while clients write)"
                     : "that holds only while clients write (not while the cluster is idle)");
    if (cures->is_measured && isinf(is->crash) && !isinf(was->crash))
        add(all, "a crash of the leader then leaves the cluster down");
    if (cures->is_measured && is->stays_unhealthy && !was->stays_unhealthy)
        add(all, "an unhealthy leader is then not replaced");
    if (c->verdict.rating == RATING_HARMFUL && is->of[HARM_TWO_WRITERS] > was->of[HARM_TWO_WRITERS])
        add(all, "two leaders can then write for %s", TIME(is->of[HARM_TWO_WRITERS]));
    if (c->verdict.rating == RATING_HARMFUL && is->of[HARM_LOST_WRITES] > was->of[HARM_LOST_WRITES])
        add(all, "%s of writes are then lost", TIME(is->of[HARM_LOST_WRITES]));
    for (uint32_t i = 0; i < 64; i++)
        if ((failed >> i & 1) != 0)
            add(all, "the expectation `%s` then fails", c->scenario->expectations[i].text);
    if (*cure_longer_wait(cures, c).text != '\0')
        add(all, "%s", cure_longer_wait(cures, c).text);
    else if (lengthens_outages(cures, c))
        add(all, "clients wait for %s", TIME(outage));
    /* Samples of the same size decide. The figures are those that the rest of the answer has. */
    const double crash = cure_crash(cures, c)->usual,
                 crash_now = cure_crash(cures, cures->present)->usual;
    const bool is_crash_dearer = cures->is_measured && isfinite(is->crash)
                                 && is->crash > (c->waits ? 1 : DEARER) * was->crash;
    if (is_crash_dearer && crash > crash_now)
        add(all, "the median outage after a crash is %s instead of %s", TIME(crash),
            TIME(crash_now));
    if (c->longest_pause > 0 && isfinite(c->longest_pause))
        add(all, "a pause of more than %s then deposes the leader",
            phrase_estimate(c->longest_pause, ROUND_DOWN).text);
    const bool only_waits = c->waits && c->remedies[0] == NULL && cures->weights.faults > 0;
    if (only_waits && (c->verdict.removes & HARM_BIT(HARM_TWO_WRITERS)) != 0)
        add(all, "a longer fault still causes two leaders");
    else if (only_waits && (c->verdict.removes & HARM_BIT(HARM_LOST_WRITES)) != 0)
        add(all, "a longer fault still causes lost writes");
    for (unsigned i = 0; i < 2 && c->remedies[i] != NULL; i++)
        if (c->remedies[i]->cost != NULL)
            add(all, "%s", c->remedies[i]->cost);
}

bool cure_has_cost(const struct cures *cures, const struct cure *c)
{
    struct clauses all = {0};
    add_costs(&all, cures, c);
    return all.count > 0;
}

void cure_write_cost(FILE *out, const struct cures *cures, const struct cure *c)
{
    struct clauses counted = {0};
    add_costs(&counted, cures, c);
    add_costs(&(struct clauses){out, &c->scenario->wording, .total = counted.count}, cures, c);
}

void cures_write_sentence(FILE *out, const struct cures *cures)
{
    const struct cure *c = cures_best(cures);
    sim_assert(c != NULL);
    fputs(cures->ruling == CURE_CHOOSE ? "Fix: " : "Trade-off: ", out);
    cure_write_name(out, c);
    fputs(" (", out);
    cure_write_effect(out, cures, c);
    fputs(cure_has_cost(cures, c) ? "), but " : ")", out);
    cure_write_cost(out, cures, c);
    fputc('.', out);
}

/* ---- JSON ------------------------------------------------------------------------------------ */

void cure_write_settings(struct json *j, const struct cure *c)
{
    json_begin(j, "settings", '[');
    for (unsigned i = 0; i < c->changes.count; i++) {
        json_begin(j, NULL, '{');
        json_text(j, "key", c->changes.list[i].key);
        json_text(j, "value", c->changes.list[i].value);
        json_end(j, '}');
    }
    json_end(j, ']');
}

static void write_harm_keys(struct json *j, const char *key, uint32_t harms)
{
    json_begin(j, key, '[');
    for (unsigned kind = 0; kind < HARM_COUNT; kind++)
        if ((harms & HARM_BIT(kind)) != 0)
            json_text(j, NULL, harm_keys[kind]);
    json_end(j, ']');
}

void cure_write_json_remains(struct json *j, uint32_t remains, enum retest_result result)
{
    write_harm_keys(j, "remains", remains);
    json_bool(j, "tried", retest_is_tried(result));
}

/* An untried cure has only the runs of its search. */
static uint32_t remains_of(const struct cure *c)
{
    uint32_t remains = retests_remains(&c->last);
    for (unsigned kind = 0; kind < HARM_COUNT && !retest_is_tried(c->last.result); kind++)
        remains |= harms_have(&c->harms, kind) ? HARM_BIT(kind) : 0;
    return remains;
}

void cure_write_json(struct json *j, struct cures *cures, const struct cure *c)
{
    struct builder b;
    json_begin(j, NULL, '{');
    cure_write_settings(j, c);
    write_harm_keys(j, "removes", c->verdict.removes);
    if (c->last.result != RETEST_NOT_ASKED)
        cure_write_json_remains(j, remains_of(c), c->last.result);
    cure_write_cost(builder_open(&b, &cures->arena), cures, c);
    json_text(j, "cost", builder_close(&b));
    json_text(j, "source", c->remedies[0] != NULL ? c->remedies[0]->source : NULL);
    json_end(j, '}');
}

void cures_write_json(struct json *j, struct cures *cures)
{
    json_begin(j, "cures", '[');
    for (unsigned i = 0; i < cures->count; i++)
        cure_write_json(j, cures, cures->list[i]);
    json_end(j, ']');
}
