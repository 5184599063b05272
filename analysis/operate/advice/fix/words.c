#include "analysis/operate/advice/fix/words.h"

#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/explain/changes/remedies.h"
#include "analysis/record/labels.h"
#include "scenarios/language/systems/translation.h"
#include "scenarios/language/text/wording.h"
#include "sim/cluster/needs.h"

#define LONGER 1.15 /* a smaller ratio between two small samples is not significant */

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

struct phrase fix_number(double number)
{
    if (number >= 1e6)
        return phrase_format("%s million", fix_number(number / 1e6).text);
    double unit = 1;
    while (number >= 100 * unit)
        unit *= 10;
    return number < 10 ? phrase_format("%.2g", number)
                       : phrase_format("%.0f", round(number / unit) * unit);
}

struct phrase fix_time_a_year(double seconds)
{
    const double a_day = seconds * (double) DAY / 1e9 / YEAR_SECONDS;
    return a_day >= 60 ? phrase_format("%s a day", ABOUT(a_day))
                       : phrase_format("%s a year", ABOUT(seconds));
}

static struct phrase downtime(const struct fix_search *search, double seconds)
{
    return search->plan.as_year ? fix_time_a_year(seconds)
                                : phrase_estimate(seconds, ROUND_NEAREST);
}

bool fix_counts_writes(const struct fix_search *search)
{
    return search->plan.interval > 0 || search->present->problems.of_writes;
}

/* "3 s of downtime" */
static struct phrase outage_amount(const struct fix_search *search, double seconds)
{
    return phrase_format("%s %s", ABOUT(seconds),
                         fix_counts_writes(search) ? "without writes" : "of " LABEL_DOWNTIME);
}

const struct impact *fix_impact(const struct fix_search *search, const struct fix *c)
{
    const struct retest *last = &c->retests[RETEST_PLANNED];
    return last->is_tried && !search->plan.as_year ? &last->impact : &c->impact;
}

/* ---- Nouns ----------------------------------------------------------------------------------- */

const char *noun_of_trial_outage(const struct scenario *scenario)
{
    const bool stops_writes = scenario->workload.kind == WORKLOAD_OPERATIONS
                              && yaml_text_of(system_file_of(scenario), "outage_stops") == NULL;
    return stops_writes ? LABEL_WRITE_OUTAGE : "interruption";
}

static bool leaders_can_return(const struct scenario *scenario)
{
    return needs_of(scenario).what == NEEDS_NOBODY && scenario->services == 0;
}

const char *noun_of_promotions(const struct scenario *scenario)
{
    return leaders_can_return(scenario) ? "promotion" : "election";
}

struct phrase noun_of_changes(const struct scenario *scenario, bool reelects)
{
    char own[WORDING_TEXT_MAX];
    return phrase_format("%s", reelects ? noun_of_promotions(scenario)
                                        : wording_text(own, &scenario->wording, "leader change"));
}

struct phrase changes_counted(const struct scenario *scenario, double count, bool reelects)
{
    return phrase_format("%s %s%s", fix_number(count).text,
                         noun_of_changes(scenario, reelects).text,
                         strcmp(fix_number(count).text, "1") == 0 ? "" : "s");
}

struct phrase noun_of_one_change(const struct scenario *scenario, bool reelects)
{
    char own[WORDING_TEXT_MAX];
    const char *any = leaders_can_return(scenario) ? "a promotion" : "an election";
    return phrase_format("%s",
                         wording_text(own, &scenario->wording, reelects ? any : "a leader change"));
}

/* ---- Names ----------------------------------------------------------------------------------- */

static bool is_named(const struct fix *c, const char *key)
{
    for (unsigned i = 0; i < 2 && c->remedies[i] != NULL; i++)
        if (c->remedies[i]->name != NULL
            && fix_changes_value(&c->remedies[i]->changes, key) != NULL)
            return true;
    return false;
}

/* The version that the fix needs, unless the scenario is known to have it; or NULL. */
static const char *needed_version(const struct fix *c)
{
    const struct translation *system = scenario_translation(c->scenario);
    const char *needed = NULL;
    for (unsigned i = 0; system != NULL && i < c->changes.count; i++) {
        const struct setting *setting = setting_called(system, name_in_key(c->changes.list[i].key));
        const char *since = setting != NULL ? yaml_text_of(setting->spec, "since") : NULL;
        const char *known = needed != NULL ? needed : stated_version(c->scenario);
        if (since != NULL && system_compare_versions(known, since) < 0)
            needed = since;
    }
    return needed;
}

void fix_write_name(FILE *out, const struct fix *c)
{
    unsigned count = 0;
    for (unsigned i = 0; i < 2 && c->remedies[i] != NULL; i++)
        if (c->remedies[i]->name != NULL)
            fprintf(out, "%s%s", count++ == 0 ? "" : ", ", c->remedies[i]->name);
    for (const struct override *o = c->changes.list; o < c->changes.list + c->changes.count; o++) {
        const char *name = setting_of_owner(c->scenario, o->key);
        if (is_named(c, o->key))
            continue;
        fputs(count++ == 0 ? "" : ", ", out);
        if (strcmp(o->key, "system") != 0)
            fprintf(out, "%s ", name != NULL ? name : o->key);
        fputs(o->value, out);
    }
    if (c->remedies[0] != NULL && c->remedies[0]->is_default
        && c->changes.count == c->remedies[0]->changes.count && !c->is_scaled)
        fputs(c->changes.count == 1 ? ", the default" : ", the defaults", out);
    if (needed_version(c) != NULL && *stated_version(c->scenario) != '\0')
        fprintf(out, ", after an upgrade to %s %s or later", settings_owner(c->scenario),
                needed_version(c));
}

/* ---- Effects --------------------------------------------------------------------------------- */

static void add_changes(struct clauses *all, const struct fix_search *search, const struct fix *c)
{
    const struct impact *before = &search->present->impact, *after = fix_impact(search, c);
    const double was = before->of[PROBLEM_LEADER_CHANGES], is = after->of[PROBLEM_LEADER_CHANGES];
    const bool reelects = before->reelects || after->reelects;
    if (is > 0)
        add(all, "%s%s instead of %s", changes_counted(c->scenario, is, reelects).text,
            search->plan.as_year ? " a year" : "", fix_number(was).text);
    else if (search->plan.as_year)
        add(all, "no more " LABEL_LEADER_CHANGES);
    else
        add(all, "no %s%s%s", noun_of_changes(c->scenario, reelects).text,
            was < 1 ? "" : " instead of ", was < 1 ? "" : fix_number(was).text);
}

static void add_problem(struct clauses *all, const struct fix_search *search, const struct fix *c,
                        enum problem_kind kind)
{
    const double *figures = fix_impact(search, c)->of;
    const double was = search->present->impact.of[kind], is = figures[kind];
    const char *per = search->plan.as_year ? " a year" : "";
    const char *unsafe = kind == PROBLEM_SPLIT_BRAIN ? "split brain" : "lost writes";
    switch (kind) {
    case PROBLEM_VIOLATION:
        add(all, is == 0 ? "no violation" : "fewer violations");
        return;
    case PROBLEM_STAYS_DOWN:
        if (problems_are_unstable(&search->present->problems))
            add(all, is > 0 ? "the cluster stabilises in most runs" : "the cluster stabilises");
        else if (is > 0)
            add(all, "the cluster recovers in most runs");
        else if (figures[PROBLEM_OUTAGE] == 0)
            add(all, "the cluster stays up");
        else
            add(all, "the cluster recovers, with %s on average",
                outage_amount(search, figures[PROBLEM_OUTAGE]).text);
        return;
    case PROBLEM_SPLIT_BRAIN:
    case PROBLEM_LOST_WRITES:
        if (is == 0)
            add(all, "no %s", unsafe);
        else
            add(all, "%s of %s%s instead of %s", ABOUT(is), unsafe, per, ABOUT(was));
        return;
    case PROBLEM_OUTAGE:
        if (is > 0)
            add(all, "%s%s instead of %s", outage_amount(search, is).text, per, ABOUT(was));
        else
            add(all, "no %s instead of %s%s",
                fix_counts_writes(search) ? LABEL_WRITE_OUTAGE : LABEL_DOWNTIME, ABOUT(was), per);
        return;
    case PROBLEM_LEADER_CHANGES:
        add_changes(all, search, c);
        return;
    case PROBLEM_COUNT:
        break;
    }
    sim_unreachable();
}

static uint32_t effects_of(const struct fix_search *search, const struct fix *c)
{
    const double *is = fix_impact(search, c)->of;
    const bool is_storm = fix_search_has_storm(search)
                          && (c->evaluation.removes & PROBLEM_BIT(PROBLEM_LEADER_CHANGES)) != 0
                          && !search->weights.is_trial;
    const bool is_combined = c->remedies[1] != NULL || (c->remedies[0] != NULL && c->is_scaled);
    uint32_t reported = c->evaluation.removes & SEVERE_PROBLEMS;
    if (is_storm)
        reported = PROBLEM_BIT(PROBLEM_LEADER_CHANGES);
    else if (reported == 0)
        reported = c->evaluation.removes;
    else if (is_combined)
        reported |= c->evaluation.removes & PROBLEM_BIT(PROBLEM_LEADER_CHANGES);
    /* A fix for spurious elections can lengthen the outages, which is reported as a drawback. */
    const bool waits_longer = is[PROBLEM_OUTAGE] > search->present->impact.of[PROBLEM_OUTAGE];
    /* What the stalls of a year still cost gets a sentence of its own. */
    const bool is_reported_later = search->plan.as_year && c->last.result >= RETEST_MITIGATES;
    if (reported != PROBLEM_BIT(PROBLEM_OUTAGE) && (waits_longer || is_reported_later))
        reported &= ~PROBLEM_BIT(PROBLEM_OUTAGE);
    return reported;
}

static void add_effects(struct clauses *all, const struct fix_search *search, const struct fix *c)
{
    const uint32_t reported = effects_of(search, c);
    for (unsigned kind = 0; kind < PROBLEM_COUNT; kind++)
        if ((reported & PROBLEM_BIT(kind)) != 0)
            add_problem(all, search, c, kind);
}

void fix_write_effect(FILE *out, const struct fix_search *search, const struct fix *c)
{
    struct clauses counted = {0};
    add_effects(&counted, search, c);
    add_effects(&(struct clauses){out, &c->scenario->wording, .total = counted.count}, search, c);
}

/* ---- Costs ----------------------------------------------------------------------------------- */

/* Whether the fix ends a severe problem under one load, and leaves it under the other one. */
static bool fits_one_load(const struct fix *c)
{
    for (unsigned kind = 0; kind < PROBLEM_OUTAGE; kind++)
        if ((c->evaluation.removes & PROBLEM_BIT(kind)) != 0 && c->impact.of[kind] == 0
            && c->other_impact.of[kind] > 0)
            return true;
    return false;
}

static bool lengthens_outages(const struct fix_search *search, const struct fix *c)
{
    const double was = search->present->impact.of[PROBLEM_OUTAGE],
                 is = fix_impact(search, c)->of[PROBLEM_OUTAGE];
    return was > 0 ? is > LONGER * was : search->is_measured && is > search->weights.least_gain;
}

uint32_t fix_problems_reported(const struct fix_search *search, const struct fix *c)
{
    const uint32_t reported = effects_of(search, c);
    const bool names_outages = (reported & PROBLEM_BIT(PROBLEM_STAYS_DOWN)) != 0
                               && !problems_are_unstable(&search->present->problems);
    return names_outages ? reported | PROBLEM_BIT(PROBLEM_OUTAGE) : reported;
}

struct phrase fix_longer_wait(const struct fix_search *search, const struct fix *c)
{
    const double was = search->present->impact.of[PROBLEM_OUTAGE];
    if (was == 0 || !lengthens_outages(search, c))
        return (struct phrase){""};
    return phrase_format("%s grows from %s to %s",
                         fix_counts_writes(search) ? "the time without writes" : LABEL_DOWNTIME,
                         downtime(search, was).text,
                         downtime(search, fix_impact(search, c)->of[PROBLEM_OUTAGE]).text);
}

static void add_costs(struct clauses *all, const struct fix_search *search, const struct fix *c)
{
    const struct impact *was = &search->present->impact, *is = &c->impact;
    const double outage = fix_impact(search, c)->of[PROBLEM_OUTAGE];
    const uint64_t failed = was->late < 1 ? is->failed & ~was->failed : 0;
    if (fits_one_load(c))
        add(all, search->plan.interval == 0
                     ? "that holds only while the cluster is idle (not while clients write)"
                     : "that holds only while clients write (not while the cluster is idle)");
    if (fix_compares_failovers(search) && isinf(is->crash) && !isinf(was->crash))
        add(all, "the cluster then stays down after a leader crash");
    if (fix_compares_failovers(search) && is->stays_unhealthy && !was->stays_unhealthy)
        add(all, "an unhealthy leader is then not replaced");
    if (c->evaluation.rating == RATING_HARMFUL
        && is->of[PROBLEM_SPLIT_BRAIN] > was->of[PROBLEM_SPLIT_BRAIN])
        add(all, "split brain then lasts %s", ABOUT(is->of[PROBLEM_SPLIT_BRAIN]));
    if (c->evaluation.rating == RATING_HARMFUL
        && is->of[PROBLEM_LOST_WRITES] > was->of[PROBLEM_LOST_WRITES])
        add(all, "%s of writes are then lost", ABOUT(is->of[PROBLEM_LOST_WRITES]));
    for (uint32_t i = 0; i < 64; i++)
        if ((failed >> i & 1) != 0)
            add(all, "the expectation `%s` then fails", c->scenario->expectations[i].text);
    if (*fix_longer_wait(search, c).text != '\0')
        add(all, "%s", fix_longer_wait(search, c).text);
    else if (lengthens_outages(search, c))
        add(all, "it causes %s", outage_amount(search, outage).text);
    /* Compares samples of equal size, but prints the values that the rest of the output has. */
    const double crash = fix_crash(search, c)->median,
                 crash_now = fix_crash(search, search->present)->median;
    const bool is_failover_slower = fix_compares_failovers(search) && isfinite(is->crash)
                                    && is->crash > (c->waits ? 1 : LONGER) * was->crash;
    if (is_failover_slower && crash > crash_now)
        add(all, "the median %s after a crash is %s instead of %s",
            noun_of_trial_outage(c->scenario), ABOUT(crash), ABOUT(crash_now));
    if (c->longest_pause > 0 && isfinite(c->longest_pause))
        add(all, "a pause of more than %s then deposes the leader",
            phrase_estimate(c->longest_pause, ROUND_DOWN).text);
    const bool only_waits = c->waits && c->remedies[0] == NULL && search->weights.faults > 0;
    if (only_waits && (c->evaluation.removes & PROBLEM_BIT(PROBLEM_SPLIT_BRAIN)) != 0)
        add(all, "a longer fault still causes split brain");
    else if (only_waits && (c->evaluation.removes & PROBLEM_BIT(PROBLEM_LOST_WRITES)) != 0)
        add(all, "a longer fault still causes lost writes");
    for (unsigned i = 0; i < 2 && c->remedies[i] != NULL; i++)
        if (c->remedies[i]->cost != NULL && !remedy_allows_split_brain(c->remedies[i]))
            add(all, "%s", c->remedies[i]->cost);
    if (fix_allows_split_brain(search, c))
        add(all, "a partition can cause split brain");
    if (needed_version(c) != NULL
        && *stated_version(c->scenario) == '\0') /* else its name says so */
        add(all, "it needs version %s or later", needed_version(c));
}

void fix_write_cost(FILE *out, const char *before, const struct fix_search *search,
                    const struct fix *c)
{
    struct clauses counted = {0};
    add_costs(&counted, search, c);
    fputs(counted.count > 0 ? before : "", out);
    add_costs(&(struct clauses){out, &c->scenario->wording, .total = counted.count}, search, c);
}

/* ---- JSON ------------------------------------------------------------------------------------ */

static void write_problem_keys(struct json *j, const char *key, uint32_t problems)
{
    json_begin(j, key, '[');
    for (unsigned kind = 0; kind < PROBLEM_COUNT; kind++)
        if ((problems & PROBLEM_BIT(kind)) != 0)
            json_text(j, NULL, problem_kind_keys[kind]);
    json_end(j, ']');
}

void fix_write_json_remains(struct json *j, uint32_t remains, enum retest_result result)
{
    write_problem_keys(j, "remains", remains);
    json_bool(j, "tried", retest_is_tried(result));
}

/* An untried fix has only the runs of its search. */
static uint32_t remains_of(const struct fix *c)
{
    const uint32_t remains = retests_remains(&c->last);
    return retest_is_tried(c->last.result) ? remains : remains | problem_bits(&c->problems);
}

void fix_write_json(struct json *j, struct fix_search *search, const struct fix *c)
{
    struct builder b;
    json_begin(j, NULL, '{');
    fix_changes_write_json(j, &c->changes);
    write_problem_keys(j, "removes", c->evaluation.removes);
    if (c->last.result != RETEST_NOT_ASKED)
        fix_write_json_remains(j, remains_of(c), c->last.result);
    fix_write_cost(builder_open(&b, &search->arena), "", search, c);
    json_text(j, "cost", builder_close(&b));
    json_text(j, "source", c->remedies[0] != NULL ? c->remedies[0]->source : NULL);
    json_end(j, '}');
}

void fix_search_write_json(struct json *j, struct fix_search *search)
{
    json_begin(j, "cures", '[');
    for (unsigned i = 0; i < search->count; i++)
        fix_write_json(j, search, search->list[i]);
    json_end(j, ']');
}
