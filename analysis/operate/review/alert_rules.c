/* Decides which rules a cluster gets, with their thresholds and expressions. */
#include "analysis/operate/review/alert_rules.h"

#include <ctype.h>
#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/settings/fixes.h"
#include "scenarios/language/systems/translation.h"

#define SCRAPES_MIN 2u       /* one failed scrape must not fire a rule */
#define FAILOVERS 2          /* real failovers include work that the simulation leaves out */
#define RESTART_SECONDS 900u /* a rolling restart may remove the redundancy for this long */
#define WINDOW_SECONDS 900u
#define RATE_SCRAPES 4u /* a shorter range can hold fewer than two samples */

struct plan {
    struct alert_rules *rules;
    const struct yaml *metrics;
    const char *by; /* " by (name) ", or "" */
    uint32_t quorum;
    struct arena *arena;
    struct failure *failure;
};

static const char *const name_endings[ALERT_RULE_COUNT]
    = {"NoLeader", "TooManyLeaderChanges", "NoReserve", "TwoLeaders"};

/* ---- The file of a system -------------------------------------------------------------------- */

static void refuse(struct plan *p, const char *key, const char *why)
{
    const struct yaml *value = yaml_find(p->metrics, key, NULL);
    const struct yaml *at = value != NULL ? value : p->metrics;
    failure_set_user(p->failure, "%s:%u:%u: in `metrics`, `%s` %s", at->source->name, at->line,
                     at->column, key, why);
}

static bool is_word(const char *text, const char *also)
{
    for (const char *c = text; *c != '\0'; c++)
        if (!isalnum((unsigned char) *c) && strchr(also, *c) == NULL)
            return false;
    return *text != '\0';
}

static void check_keys(struct plan *p)
{
    static const char *const required[] = {"job", "leaders", "needs"};
    for (size_t i = 0; i < sizeof required / sizeof *required; i++)
        if (yaml_text_of(p->metrics, required[i]) == NULL)
            refuse(p, required[i], "is missing");
    if (p->failure->set)
        return;
    if (!is_word(yaml_text_of(p->metrics, "job"), "_-./"))
        refuse(p, "job", "may only have letters, digits and the signs _ - . /");
    if (yaml_text_of(p->metrics, "per") != NULL && !is_word(yaml_text_of(p->metrics, "per"), "_"))
        refuse(p, "per", "must be the name of a label");
    if (strcmp(yaml_text_of(p->metrics, "needs"), "majority") != 0
        && strcmp(yaml_text_of(p->metrics, "needs"), "one") != 0)
        refuse(p, "needs", "must be majority or one");
}

/* The expression of a key, with values in place of its variables. */
static const char *filled(struct plan *p, const char *key)
{
    const char *const variables[][2]
        = {{"$job", arena_format(p->arena, "job=\"%s\"", p->rules->job)},
           {"$window", arena_format(p->arena, "%um", (unsigned) (p->rules->window_seconds / 60))},
           {"$recent", arena_format(p->arena, "%us", RATE_SCRAPES * ALERT_SCRAPE_SECONDS)},
           {"$quorum", arena_format(p->arena, "%u", p->quorum)}};
    const size_t count = sizeof variables / sizeof *variables;
    struct builder b;
    FILE *out = builder_open(&b, p->arena);
    for (const char *c = yaml_text_of(p->metrics, key); *c != '\0'; c++) {
        size_t v = 0;
        while (v < count && strncmp(c, variables[v][0], strlen(variables[v][0])) != 0)
            v++;
        if (v < count) {
            fputs(variables[v][1], out);
            c += strlen(variables[v][0]) - 1;
        } else if (*c == '$') {
            refuse(p, key, "has an unknown variable; use $job, $window, $recent or $quorum");
        } else {
            fputc(*c == '\n' ? ' ' : *c, out);
        }
    }
    return builder_close(&b);
}

/* The last sample of a dead member can stay for minutes, so only members that answer count. */
static const char *alive(struct plan *p, const char *key)
{
    const char *up = arena_format(p->arena, "up{job=\"%s\"} == 1", p->rules->job);
    if (yaml_text_of(p->metrics, key) == NULL)
        return up;
    return arena_format(p->arena, "(%s)\n  and on (instance) %s", filled(p, key), up);
}

/* ---- Thresholds ------------------------------------------------------------------------------ */

static uint64_t round_up(double seconds, unsigned step)
{
    return (uint64_t) ceil(seconds / step) * step;
}

/* Prometheus sees the new leader up to one scrape late, and a rate needs one scrape more. A cluster
 * that stays down has no normal failover, but a process that restarts still needs its timeout. */
static uint64_t failover_wait(const struct plan *p, const struct survey *survey)
{
    const sim_ns restart = scenario_translation(p->rules->scenario)->restarts_after;
    const double failover = crash_stays_down(&survey->crash) || !crash_is_known(&survey->crash)
                                ? (double) (survey->testbed.timeout + restart) / 1e9
                                : survey->crash.bound;
    const unsigned late = strstr(yaml_text_of(p->metrics, "leaders"), "$recent") != NULL ? 2 : 1;
    const double wait = FAILOVERS * failover + late * ALERT_SCRAPE_SECONDS;
    return round_up(fmax(wait, SCRAPES_MIN * ALERT_SCRAPE_SECONDS), ALERT_SCRAPE_SECONDS);
}

/* Metrics do not show which members may never lead, so these are assumed to be the survivors. */
static uint32_t members_needed(struct plan *p, const struct survey *survey)
{
    const struct scenario *s = p->rules->scenario;
    const char *condition = yaml_text_of(p->metrics, "needs_two_if"), *why = NULL;
    if (strcmp(yaml_text_of(p->metrics, "needs"), "majority") == 0)
        return p->quorum;
    uint32_t needed = 1;
    for (node_id id = 0; survey->case_count > 0 && id < p->rules->members; id++)
        needed += !starts_cover(&survey->starts, s, id);
    const bool needs_two
        = condition != NULL
          && system_finds_true(scenario_translation(s), condition,
                               (struct surroundings){.servers = p->rules->members}, &why);
    if (why != NULL)
        refuse(p, "needs_two_if", why);
    return needs_two && needed < 2 ? 2 : needed;
}

/* ---- Rules ----------------------------------------------------------------------------------- */

/* A rule's `for` timer restarts whenever the labels of its result change. So a cluster without a
 * leader must give the same result whether its members answer or not. */
static const char *no_leader(struct plan *p)
{
    const char *leaders = alive(p, "leaders");
    if (*p->by == '\0')
        return arena_format(p->arena, "absent(%s)", leaders);
    return arena_format(p->arena,
                        "absent(%s)\nor count%s(%s)\n  unless count%s(%s)\n  and on () (%s)",
                        leaders, p->by, alive(p, "members"), p->by, leaders, leaders);
}

/* A former leader keeps exporting its last value of `reserve`, so only the leader's counts. */
static const char *no_reserve(struct plan *p)
{
    const char *members = alive(p, "members");
    const char *count = *p->by == '\0' ? arena_format(p->arena, "count(%s)", members)
                                       : arena_format(p->arena, "min(count%s(%s))", p->by, members);
    const char *own = yaml_text_of(p->metrics, "reserve") == NULL
                          ? ""
                          : arena_format(p->arena, "\nor min((%s)\n  and on (instance) %s) < 1",
                                         filled(p, "reserve"), alive(p, "leaders"));
    return arena_format(p->arena, "(%s or vector(0)) <= %u%s", count, p->rules->needed, own);
}

static enum alert_gap gap_of(const struct plan *p, enum alert_rule_kind kind)
{
    if (kind == ALERT_LEADER_CHANGES && yaml_text_of(p->metrics, "changes") == NULL)
        return ALERT_GAP_METRIC;
    if (kind == ALERT_NO_RESERVE && p->rules->members <= p->rules->needed)
        return ALERT_GAP_NO_RESERVE;
    if (kind == ALERT_SPLIT_BRAIN && p->rules->members == 1)
        return ALERT_GAP_ONE_MEMBER;
    return ALERT_GAP_NONE;
}

static struct alert_rule make_rule(struct plan *p, enum alert_rule_kind kind, uint64_t wait)
{
    switch (kind) {
    case ALERT_NO_LEADER:
        return (struct alert_rule){.expression = no_leader(p), wait};
    case ALERT_LEADER_CHANGES: /* a rolling restart can hit the leader once for each member */
        return (struct alert_rule){
            .expression
            = arena_format(p->arena, "(%s) > %u", filled(p, "changes"), p->rules->members),
            (uint64_t) SCRAPES_MIN * ALERT_SCRAPE_SECONDS};
    case ALERT_NO_RESERVE:
        return (struct alert_rule){.expression = no_reserve(p),
                                   2 * wait > RESTART_SECONDS ? 2 * wait : RESTART_SECONDS};
    case ALERT_SPLIT_BRAIN: /* a deposed leader needs a timeout to notice it */
        return (struct alert_rule){
            .expression = arena_format(p->arena, "count%s(%s) > 1", p->by, alive(p, "leaders")),
            wait};
    case ALERT_RULE_COUNT:
        break;
    }
    sim_unreachable();
}

/* "EtcdNoLeader" */
static const char *rule_name(struct arena *arena, const char *system, enum alert_rule_kind kind)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    bool begins_word = true;
    for (const unsigned char *c = (const unsigned char *) system; *c != '\0'; c++) {
        if (isalpha(*c))
            fputc(begins_word ? toupper(*c) : *c, out);
        begins_word = !isalpha(*c);
    }
    fputs(name_endings[kind], out);
    return builder_close(&b);
}

bool alert_rules_plan(struct alert_rules *rules, const struct survey *survey, struct arena *arena,
                      struct failure *failure)
{
    const struct scenario *s = survey->testbed.source;
    const struct translation *t = scenario_translation(s);
    *rules = (struct alert_rules){s, survey->name, .crash = survey->crash,
                                  .members = scenario_first_members(s)};
    struct plan p = {rules, t != NULL ? yaml_find(t->system->file, "metrics", NULL) : NULL,
                     "",    rules->members / 2 + 1,
                     arena, .failure = failure};
    for (unsigned kind = 0; kind < ALERT_RULE_COUNT; kind++)
        rules->of[kind].gap = ALERT_GAP_NO_METRICS;
    if (p.metrics == NULL)
        return true;
    check_keys(&p);
    if (failure->set)
        return false;
    if (yaml_text_of(p.metrics, "per") != NULL)
        p.by = arena_format(arena, " by (%s) ", yaml_text_of(p.metrics, "per"));
    rules->job = yaml_text_of(p.metrics, "job");
    rules->setup = yaml_text_of(p.metrics, "setup");
    rules->needed = members_needed(&p, survey);
    const uint64_t wait = failover_wait(&p, survey);
    rules->window_seconds
        = round_up(fmax(WINDOW_SECONDS, (double) wait * (rules->members + 1)), 60);
    for (enum alert_rule_kind kind = 0; kind < ALERT_RULE_COUNT; kind++) {
        rules->of[kind].gap = gap_of(&p, kind);
        if (rules->of[kind].gap != ALERT_GAP_NONE)
            continue;
        rules->of[kind] = make_rule(&p, kind, wait);
        rules->of[kind].name = rule_name(arena, t->system->name, kind);
        rules->count++;
    }
    return !failure->set;
}
