/* Warnings about times that do not fit together: options of the algorithm, and the network's
 * latency. Each algorithm declares which rules hold for its options (struct timing_advice). */
#include <string.h>

#include "scenarios/language/read/describe.h"
#include "scenarios/language/read/latency_bound.h"
#include "scenarios/language/systems/translation.h"
#include "scenarios/language/text/units.h"
#include "scenarios/language/text/wording.h"
#include "scenarios/language/warnings/look.h"

#define TIME_NAME_MAX 128

/* For an algorithm that declares no rules, such as a plug-in that is older than these rules. */
static const struct timing_advice usual_timing[] = {
    {.rule = TIMING_INTERVAL, .time.option = "heartbeat_interval"},
    {.rule = TIMING_INTERVAL, .time.option = "heartbeat_delay"},
    {.rule = TIMING_INTERVAL, .time.option = "check_interval"},
    {.rule = TIMING_INTERVAL, .time.option = "commit_interval"},
    {.rule = TIMING_INTERVAL, .time.option = "tick_time"},
    {.rule = TIMING_END},
};

static const struct timing_advice *timing_of(const struct part *p)
{
    return p->algorithm->timing != NULL ? p->algorithm->timing : usual_timing;
}

/* NULL: the algorithm has no such option, or the option is no time. */
static const struct field *field_of(const struct part *p, const struct option_time *t)
{
    const struct field *f = t->option == NULL ? NULL : option_of(p->algorithm, t->option);
    return f != NULL && (f->type == FIELD_RANGE || f->type == FIELD_DURATION) ? f : NULL;
}

static bool time_of(const struct part *p, const struct option_time *t, sim_ns *time)
{
    const struct field *f = field_of(p, t);
    if (f == NULL)
        return false;
    const void *value = (const char *) p->config + f->offset;
    *time = t->derived != NULL       ? t->derived(p->config)
            : f->type == FIELD_RANGE ? ((const struct sim_range *) value)->min
                                     : *(const sim_ns *) value;
    return true;
}

static const char *name_of(char text[TIME_NAME_MAX], const struct option_time *t)
{
    if (t->called != NULL)
        return t->called;
    (void) snprintf(text, TIME_NAME_MAX, "`%s`", t->option);
    return text;
}

/* Whether the time of a rule is at least as long as its limit. If so, writes both. */
static bool reaches_limit(const struct part *p, const struct timing_advice *a,
                          char time_text[UNIT_TEXT_MAX], char limit_text[UNIT_TEXT_MAX])
{
    sim_ns time, limit;
    if (!time_of(p, &a->time, &time) || !time_of(p, &a->limit, &limit) || time < limit)
        return false;
    write_duration(time_text, time);
    write_duration(limit_text, limit);
    return true;
}

/* Whether the timeout adapts to the heartbeats that arrive. */
static bool adapts(const struct look *l, const struct part *p)
{
    const struct field *f = option_of(p->algorithm, "timeouts");
    return f != NULL && option_is_on(l, p, f, "phi_accrual dynatune");
}

static void tell_slow_rhythm(struct look *l, const struct part *p, const struct timing_advice *a)
{
    char every[UNIT_TEXT_MAX], waits[UNIT_TEXT_MAX], name[TIME_NAME_MAX];
    if (!reaches_limit(p, a, every, waits))
        return;
    tell(l, warn_about(l, p, a->time.option, a->limit.option),
         p->algorithm->only_holds_lock
             ? "with a renewal every %s, a healthy holder loses the lock after %s (%s)"
             : "with a heartbeat every %s, a follower that waits only %s (%s) will try to depose a "
               "healthy leader",
         every, waits, name_of(name, &a->limit));
}

void look_at_rhythms(struct look *l)
{
    for (const struct part *p = l->parts; p < l->parts + l->part_count; p++)
        for (const struct timing_advice *a = timing_of(p); a->rule != TIMING_END; a++)
            if (a->rule == TIMING_HEARTBEAT && !adapts(l, p))
                tell_slow_rhythm(l, p, a);
}

void look_at_joins(struct look *l)
{
    char needs[UNIT_TEXT_MAX], waits[UNIT_TEXT_MAX], name[TIME_NAME_MAX];
    for (const struct part *p = l->parts; p < l->parts + l->part_count; p++)
        for (const struct timing_advice *a = timing_of(p); a->rule != TIMING_END; a++)
            if (a->rule == TIMING_JOIN && reaches_limit(p, a, needs, waits))
                tell(l, warn_about(l, p, a->time.option, a->limit.option),
                     "a follower needs %s to sync with its leader, but gives up after %s (%s): it "
                     "never joins",
                     needs, waits, name_of(name, &a->limit));
}

/* ---- Ranges ---------------------------------------------------------------------------------- */

/* Whether a member has a value of its own for this option. */
static bool differs_between_members(const struct look *l, const struct part *p,
                                    const struct field *f)
{
    const struct scenario *s = l->scenario;
    for (uint32_t i = 0; p->config == s->config && i < s->nodes; i++)
        if (memcmp((const char *) s->configs[i] + f->offset, (const char *) p->config + f->offset,
                   sizeof(struct sim_range))
            != 0)
            return true;
    return false;
}

static bool has_word(const struct field *f, const char *word)
{
    sim_assert(f->type == FIELD_CHOICE);
    for (const char *const *choice = f->choices; *choice != NULL; choice++)
        if (strcmp(*choice, word) == 0)
            return true;
    return false;
}

void look_at_single_values(struct look *l)
{
    for (unsigned i = 0; i < l->part_count; i++) {
        const struct part *p = &l->parts[i];
        const struct field *timeouts = option_of(p->algorithm, "timeouts");
        if (timeouts == NULL || !option_is_on(l, p, timeouts, "randomized"))
            continue;
        for (uint32_t k = 0; k < p->algorithm->option_count; k++) {
            const struct field *f = &p->algorithm->options[k];
            const struct yaml *at = yaml_find(p->section, f->name, NULL);
            if (f->type != FIELD_RANGE || at == NULL || at->text == NULL
                || strstr(at->text, "..") != NULL) /* `150ms..150ms` is meant so */
                continue;
            struct sim_range range;
            memcpy(&range, (const char *) p->config + f->offset, sizeof range);
            if (range.min != range.max || range.min == 0 || differs_between_members(l, p, f))
                continue;
            char value[UNIT_TEXT_MAX], twice[UNIT_TEXT_MAX];
            write_duration(value, range.min);
            write_duration(twice, sim_times(range.min, 2));
            tell(l, at,
                 "`%s` is a single value, so all members wait equally long, and may never elect a "
                 "leader; write a range, for example %s..%s%s",
                 f->name, value, twice,
                 has_word(timeouts, "fixed") ? ", or `timeouts: fixed`" : "");
        }
    }
}

/* ---- Rivals ---------------------------------------------------------------------------------- */

/* With so many rivals, elections take dozens of rounds. */
#define MANY_RIVALS 20

/* The first request for votes is overtaken by those of all members whose timeouts end soon after
 * the first one. Each of these members gets some votes, and nobody gets a majority. The next round
 * differs only if the latency is long: candidates began to wait earlier than their voters, by the
 * time that a request takes. With this head start, one of them soon wins. */
void look_at_rivals(struct look *l)
{
    const struct scenario *s = l->scenario;
    const struct part *p = &l->parts[0];
    const struct distribution *latency = &s->network.latency;
    const sim_ns apart = latency->kind == DISTRIBUTION_UNIFORM ? latency->b - latency->a : 0;
    const sim_ns needed = sim_times(apart, s->nodes);
    for (const struct timing_advice *a = timing_of(p); a->rule != TIMING_END; a++) {
        const struct field *f = field_of(p, &a->time);
        struct sim_range range;
        if (a->rule != TIMING_SPREAD || f == NULL || f->type != FIELD_RANGE || adapts(l, p))
            continue;
        memcpy(&range, (const char *) p->config + f->offset, sizeof range);
        const sim_ns width = range.max - range.min;
        if (width == 0 || needed / width < MANY_RIVALS || latency->a >= apart / 2)
            continue;
        char late[UNIT_TEXT_MAX], from[UNIT_TEXT_MAX], to[UNIT_TEXT_MAX];
        write_duration(late, apart);
        write_duration(from, range.min);
        write_duration(to, sim_add(range.min, needed));
        tell(l, warn_about(l, p, f->name, NULL),
             "%u members with this `%s` may never elect a leader: requests for votes arrive up to "
             "%s apart, and in this time about %lld members become candidates, so their votes "
             "split; with %s..%s, it is about one member",
             s->nodes, f->name, late, (long long) (needed / width), from, to);
    }
}

/* ---- Leases ---------------------------------------------------------------------------------- */

/* A system's client derives its deadline from the TTL of the lock, so no setting can correct it. */
static bool is_built_into_client(const struct look *l, const struct part *p,
                                 const struct timing_advice *a)
{
    const struct translation *t = scenario_translation(l->scenario);
    if (t == NULL || !p->algorithm->only_holds_lock)
        return false;
    /* An option that the scenario writes keeps its own name. */
    return strcmp(setting_name_of(t, a->time.option), setting_name_of(t, a->limit.option)) == 0;
}

/* Equal times get no warning, because others count only from when they have read the renewal. */
static void tell_overlap(struct look *l, bool built_in)
{
    const struct part *p = &l->parts[0];
    char stops[UNIT_TEXT_MAX], ends[UNIT_TEXT_MAX], name[TIME_NAME_MAX];
    for (const struct timing_advice *a = timing_of(p); a->rule != TIMING_END; a++) {
        sim_ns acts, lasts;
        if (a->rule != TIMING_LEASE || !time_of(p, &a->time, &acts)
            || !time_of(p, &a->limit, &lasts) || acts <= lasts)
            continue;
        if (is_built_into_client(l, p, a) != built_in)
            return;
        write_duration(stops, acts);
        write_duration(ends, lasts);
        const struct yaml *at = warn_about(l, p, a->time.option, a->limit.option);
        tell(l, at,
             "a holder that loses the store acts for up to %s after its last renewal (%s), "
             "but others may take the lease after %s: two leaders may act",
             stops, name_of(name, &a->time), ends);
        tell_briefly(l, at, "two leaders may act: a holder acts for %s on a lease of %s", stops,
                     ends);
        return; /* later rules only add further delays */
    }
}

void look_at_leases(struct look *l)
{
    tell_overlap(l, false);
}

void look_at_built_in_overlap(struct look *l)
{
    tell_overlap(l, true);
}

/* A typical latency: the median, or a lower value. */
static sim_ns usual(const struct distribution *d)
{
    if (d->kind == DISTRIBUTION_EMPIRICAL && d->a > 0) {
        uint32_t i = 0;
        for (int64_t rank = d->a / 2; rank >= d->table[d->table_count + i]; i++)
            rank -= d->table[d->table_count + i];
        return i > 0 ? d->table[i - 1] : 0;
    }
    if (d->kind == DISTRIBUTION_EMPIRICAL)
        return d->table[d->table_count / 2];
    return d->kind == DISTRIBUTION_UNIFORM ? d->a + (d->b - d->a) / 2 : d->a;
}

static sim_ns way(const struct scenario *s, node_id from, node_id to)
{
    return usual(latency_between(s, from, to));
}

/* Comparing all pairs takes long. So only the first members of a large cluster are compared, and
 * there is no advice if the scenario has more links than this. */
#define MEMBERS_LOOKED_AT 64u
#define LINKS_LOOKED_AT 200u

struct pair {
    node_id a, b;
    sim_ns time;
};

/* The pair of nodes with the longest latency, or the longest round trip. */
static struct pair slowest(const struct scenario *s, bool there_and_back)
{
    struct pair worst = {0, 0, -1};
    uint32_t count = s->nodes < MEMBERS_LOOKED_AT ? s->nodes : MEMBERS_LOOKED_AT;
    for (node_id a = 0; a < count; a++)
        for (node_id b = there_and_back ? a + 1 : 0; b < count; b++) {
            sim_ns time = a == b ? -1 : way(s, a, b);
            if (there_and_back)
                time = sim_add(time, way(s, b, a));
            if (time > worst.time)
                worst = (struct pair){a, b, time};
        }
    return worst;
}

/* The member with the longest round trip to its nearest service. */
static struct pair farthest_from_service(const struct scenario *s)
{
    struct pair worst = {0, 0, -1};
    for (node_id a = 0; a < s->nodes && a < MEMBERS_LOOKED_AT; a++) {
        struct pair nearest = {0, 0, -1};
        for (node_id b = s->nodes; b < s->nodes + s->services; b++) {
            const sim_ns time = sim_add(way(s, a, b), way(s, b, a));
            if (nearest.time < 0 || time < nearest.time)
                nearest = (struct pair){a, b, time};
        }
        if (nearest.time > worst.time)
            worst = nearest;
    }
    return worst;
}

/* `name` says what the timeout is. */
static void compare_with_network(struct look *l, const struct yaml *at, const char *name,
                                 sim_ns timeout, bool one_way)
{
    const struct scenario *s = l->scenario;
    const bool asks_service = s->services > 0 && !one_way;
    const struct pair pair = asks_service ? farthest_from_service(s) : slowest(s, !one_way);
    char given[UNIT_TEXT_MAX], taken[UNIT_TEXT_MAX], other[NODE_TEXT_MAX];
    /* A request times out before an answer that arrives in the same instant. */
    const bool ties = asks_service && timeout == pair.time;
    if (timeout >= pair.time && !ties)
        return;
    write_duration(given, timeout);
    write_duration(taken, pair.time);
    write_node(other, pair.b, s->nodes);
    tell(l, at, "%s (%s) is %s than %s n%u %s %s (%s)", name, given, ties ? "no longer" : "shorter",
         one_way ? "the latency from" : "a round trip between", pair.a + 1, one_way ? "to" : "and",
         other, taken);
}

void look_at_round_trips(struct look *l)
{
    const struct part *p = &l->parts[0];
    bool listed = false;
    sim_ns timeout;
    if (l->scenario->link_count > LINKS_LOOKED_AT || adapts(l, p))
        return;
    for (const struct timing_advice *a = timing_of(p); a->rule != TIMING_END; a++) {
        char name[TIME_NAME_MAX];
        const bool one_way = a->rule == TIMING_ONE_WAY;
        if ((a->rule != TIMING_ROUND_TRIP && !one_way) || !time_of(p, &a->time, &timeout))
            continue;
        listed = true;
        compare_with_network(l, warn_about(l, p, a->time.option, NULL), name_of(name, &a->time),
                             timeout, one_way);
    }
    if (!listed && p->algorithm->patience != NULL)
        compare_with_network(l, yaml_find(l->root, "algorithm", NULL),
                             "the approximate time to detect a failure",
                             p->algorithm->patience(p->config, l->scenario->nodes), false);
}

#define BOUND_DRAWS 1000u        /* from each distribution of latencies */
#define BOUND_LATE_DRAWS_MAX 10u /* 1 % of them may exceed a bound */

static void sample_latency(const struct distribution *latency, struct broken_bound *bound)
{
    struct rng stream = rng_stream(0, RNG_LINK, 0, 0);
    unsigned late = 0;
    for (unsigned i = 0; i < BOUND_DRAWS; i++) {
        const sim_ns time = distribution_draw(latency, &stream);
        late += time > bound->given;
        if (time > bound->needed)
            bound->needed = sim_add(time, MILLISECOND - 1) / MILLISECOND * MILLISECOND;
    }
    const unsigned percent = 100 * late / BOUND_DRAWS;
    if (late > BOUND_LATE_DRAWS_MAX && percent > bound->percent)
        bound->percent = percent;
}

/* Many links share a distribution, and a second sample of it would be the same. */
static void sample_links(const struct scenario *s, struct broken_bound *bound)
{
    const struct distribution *sampled[LINKS_LOOKED_AT];
    unsigned sampled_count = 0;
    const uint32_t count = s->nodes < MEMBERS_LOOKED_AT ? s->nodes : MEMBERS_LOOKED_AT;
    for (node_id a = 0; a < count; a++)
        for (node_id b = 0; b < count; b++) {
            const struct distribution *latency = latency_between(s, a, b);
            unsigned i = 0;
            while (i < sampled_count && sampled[i] != latency)
                i++;
            if (a == b || i < sampled_count)
                continue;
            sample_latency(latency, bound);
            if (sampled_count < LINKS_LOOKED_AT)
                sampled[sampled_count++] = latency;
        }
}

struct broken_bound scenario_broken_bound(const struct scenario *s)
{
    const struct part p = {s->algorithm, s->config, NULL};
    if (s->link_count > LINKS_LOOKED_AT)
        return (struct broken_bound){0};
    for (const struct timing_advice *a = timing_of(&p); a->rule != TIMING_END; a++) {
        struct broken_bound bound = {.option = a->time.option};
        if (a->rule != TIMING_ONE_WAY || !time_of(&p, &a->time, &bound.given))
            continue;
        if (latency_bound_follows_network(scenario_tree(s), s->algorithm, bound.option))
            continue;
        sample_links(s, &bound);
        if (bound.percent > 0)
            return bound;
    }
    return (struct broken_bound){0};
}

/* If even the median exceeds the bound, look_at_round_trips() warns instead. */
void look_at_bounds(struct look *l)
{
    const struct broken_bound bound = scenario_broken_bound(l->scenario);
    char given[UNIT_TEXT_MAX], needed[UNIT_TEXT_MAX];
    if (bound.option == NULL || slowest(l->scenario, false).time > bound.given)
        return;
    write_duration(given, bound.given);
    write_duration(needed, bound.needed);
    tell(l, warn_about(l, l->parts, bound.option, NULL),
         "`%s` (%s) must be an upper bound of the latency, but on one link about %u %% of the "
         "messages take longer; use `--set %s.%s=%s`",
         bound.option, given, bound.percent, l->scenario->algorithm->name, bound.option, needed);
}

struct vendor {
    struct look *look;
    const struct translation *translation;
    sim_ns round_trip;
    bool warns; /* about times: the advice on the number of servers does not count */
};

static bool shows_problem(const struct short_runs *t)
{
    return t->deposed > 0 || t->elected == 0;
}

/* Writes "in 6.2 simulated hours of this scenario, no healthy leader lost leadership". */
static void write_trial(char text[WORDING_TEXT_MAX], const struct look *l)
{
    const struct short_runs *t = l->list->trial;
    const char *variant = l->scenario->variant;
    char span[64], whole[400], found[64] = "no healthy leader lost leadership";
    sim_assert(t->simulated > 0);
    if (t->simulated >= 2 * HOUR)
        (void) snprintf(span, sizeof span, "%.1f simulated hours", (double) t->simulated / HOUR);
    else
        (void) snprintf(span, sizeof span, "%.1f simulated minutes",
                        (double) t->simulated / MINUTE);
    if (t->elected == 0)
        (void) snprintf(found, sizeof found, "no leader was elected");
    else if (t->deposed > 0)
        (void) snprintf(found, sizeof found, "healthy leaders lost leadership %llu time%s",
                        (unsigned long long) t->deposed, t->deposed == 1 ? "" : "s");
    else if (t->disturbed > 0)
        (void) snprintf(found, sizeof found, "leaders lost leadership only after faults");
    (void) snprintf(whole, sizeof whole,
                    *variant == '\0' ? "in %s of this scenario%s, %s"
                                     : "in %s of the variant `%.120s`, %s",
                    span, variant, found);
    (void) wording_text(text, &l->scenario->wording, whole);
}

static void tell_advice(void *context, const struct yaml *at, const struct yaml *entry,
                        bool about_trip)
{
    struct vendor *v = context;
    const struct look *l = v->look;
    const bool about_times = about_trip || at != v->translation->place;
    char taken[UNIT_TEXT_MAX], trial[WORDING_TEXT_MAX] = "";
    write_duration(taken, v->round_trip);
    v->warns |= about_times;
    v->look->basis = about_times ? BASIS_MAKERS : BASIS_COUNT;
    if (about_trip)
        v->look->basis = BASIS_ROUND_TRIP;
    v->look->setting = NULL;
    for (uint32_t i = 0; i < v->translation->setting_count; i++)
        if (v->translation->settings[i].given == at)
            v->look->setting = v->translation->settings[i].name;
    const char *simulation = "";
    if (about_times && l->list->trial != NULL) {
        write_trial(trial, l);
        simulation = shows_problem(l->list->trial)   ? ". The simulation agrees: "
                     : l->list->trial->disturbed > 0 ? ". The simulation cannot tell: "
                                                     : ". The simulation shows no problem: ";
    }
    const struct yaml *by = yaml_find(entry, "by", NULL);
    tell(v->look, at, "%s%s advises: %s%s%s%s%s", by != NULL ? "" : "the documentation of ",
         by != NULL ? by->text : v->translation->system->name, yaml_find(entry, "say", NULL)->text,
         about_trip ? "; here, the longest one takes " : "", about_trip ? taken : "", simulation,
         trial);
}

sim_ns advice_of_vendor(const struct scenario *s, const char *key, advice_visitor *visitor,
                        void *context)
{
    const struct translation *t = scenario_translation(s);
    const char *why;
    if (t == NULL || s->link_count > LINKS_LOOKED_AT)
        return 0;
    const sim_ns round_trip = s->nodes > 1 ? slowest(s, true).time : 0;
    system_judge(t, key, (struct surroundings){round_trip, scenario_first_members(s)}, visitor,
                 context, &why);
    sim_assert(why == NULL); /* resolve_system() has checked the formulas */
    return round_trip;
}

/* Compares the settings with the advice. Returns false if there is none, or too much to compare. */
static bool judge_settings(struct look *l, struct vendor *vendor)
{
    const struct translation *t = scenario_translation(l->scenario);
    const char *why;
    if (t == NULL || l->scenario->link_count > LINKS_LOOKED_AT)
        return false;
    const sim_ns round_trip = l->scenario->nodes > 1 ? slowest(l->scenario, true).time : 0;
    *vendor = (struct vendor){l, t, round_trip, false};
    system_judge(t, "if", (struct surroundings){round_trip, scenario_first_members(l->scenario)},
                 tell_advice, vendor, &why);
    sim_assert(why == NULL); /* resolve_system() has checked the formulas */
    return true;
}

void look_at_vendor(struct look *l)
{
    struct vendor vendor;
    (void) judge_settings(l, &vendor);
}

void look_at_trial(struct look *l)
{
    const struct short_runs *t = l->list->trial;
    struct look silent = *l;
    struct vendor vendor;
    char trial[WORDING_TEXT_MAX], example[128] = "";
    silent.tells = false;
    if (t == NULL || !shows_problem(t) || !judge_settings(&silent, &vendor) || vendor.warns)
        return;
    write_trial(trial, l);
    if (t->deposed > 0)
        (void) snprintf(example, sizeof example,
                        "; `conclave why` with --seed %llu --election %u explains the first time",
                        (unsigned long long) t->seed, t->election);
    if (t->pre_vote[0] != '\0')
        tell(
            l, vendor.translation->place,
            "a returning follower deposes the leader; turn on pre-vote (`%s=true`). Without it, %s",
            t->pre_vote, trial);
    else
        tell(l, vendor.translation->place, "%s%s", trial, example);
}

#define LARGE_CLUSTER_NODES 300u /* with Bully, about 28 million events for the file of `init` */
#define MILLION INT64_C(1000000)
/* Each time causes several events, and the simulator handles about ten million events a second. */
#define MANY_TIMES (100 * MILLION)

static void tell_long(struct look *l, const struct yaml *at, sim_ns every)
{
    const sim_ns end = scenario_end(l->scenario);
    if (every <= 0 || end / every < MANY_TIMES)
        return;
    char interval[UNIT_TEXT_MAX], whole[UNIT_TEXT_MAX];
    write_duration(interval, every);
    write_duration(whole, end);
    tell(l, at,
         "this happens every %s for %s, which is %lld million times; the run will take minutes or "
         "hours, or stop early at --max-events",
         interval, whole, (long long) (end / every / MILLION));
}

void look_at_lengths(struct look *l)
{
    const struct yaml *workload = yaml_find(l->root, "workload", NULL);
    sim_ns every;
    for (const struct part *p = l->parts; p < l->parts + l->part_count; p++)
        for (const struct timing_advice *a = timing_of(p); a->rule != TIMING_END; a++)
            if (a->rule == TIMING_INTERVAL && time_of(p, &a->time, &every))
                tell_long(l, warn_about(l, p, a->time.option, NULL), every);
    if (workload != NULL)
        tell_long(l, yaml_find(workload, "interval", NULL), l->scenario->workload.interval);
}

void look_at_crowds(struct look *l)
{
    const struct scenario *s = l->scenario;
    const int64_t messages = (int64_t) s->nodes * s->nodes;
    if (messages >= MILLION && s->algorithm->all_to_all)
        tell(l, yaml_find(yaml_find(l->root, "cluster", NULL), "nodes", NULL),
             "if %u members all send to all members, they send %lld million messages at a time; "
             "the run will take minutes or hours, and it fails above 16 million messages at a time",
             s->nodes, (long long) (messages / MILLION));
}

void look_at_large_clusters(struct look *l)
{
    const struct scenario *s = l->scenario;
    const int64_t messages = (int64_t) s->nodes * s->nodes;
    if (s->nodes >= LARGE_CLUSTER_NODES && messages < MILLION && s->algorithm->all_to_all)
        tell(l, yaml_find(yaml_find(l->root, "cluster", NULL), "nodes", NULL),
             "if %u members all send to all members, they send %lld messages at a time; a run can "
             "take from seconds to many minutes",
             s->nodes, (long long) messages);
}
