/* Measures one candidate, and finds the user's conditions that it does not meet. */
#include "analysis/operate/tune/candidate.h"

#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/explain/changes/probes.h"
#include "analysis/operate/advice/findings/words.h"
#include "analysis/operate/advice/fix/retest.h"
#include "analysis/operate/tune/conditions.h"
#include "scenarios/language/systems/translation.h"

#define GLANCE_PHASES 4u
#define WRITTEN_RUNS 4u       /* of the whole scenario for each share, */
#define WRITTEN_EVENTS 40000u /* unless they need more events */
#define AS_LONG 0.95          /* two measurements of the same limit differ by less */
#define MORE_CHANGES 1.15
#define FAST_ROUND_TRIP (50 * MILLISECOND) /* advice for production assumes a fast network */

enum run_kind { RUN_WRITTEN, RUN_FAILURE };

struct watching {
    const struct tune *tune;
    struct tune_candidate *candidate;
};

/* ---- The vendor's advice --------------------------------------------------------------------- */

struct vendor_advice {
    struct arena *arena;
    sim_ns round_trip;
    const char *text; /* the first piece, or the last one about the round trip */
    bool about_round_trip;
};

static void collect_advice(void *context, const struct yaml *at, const char *say,
                           bool about_round_trip)
{
    struct vendor_advice *l = context;
    (void) at;
    l->about_round_trip |= about_round_trip;
    if (about_round_trip)
        l->text = builder_format(l->arena, "%s; here, the longest one takes %s", say,
                                 exact_time(l->round_trip).text);
    else if (l->text == NULL)
        l->text = builder_format(l->arena, "%s", say);
}

struct tune_candidate *tune_candidate_of(struct tune *t, struct fix *fix)
{
    struct tune_candidate **last = &t->now;
    while (*last != NULL && (*last)->fix != fix)
        last = &(*last)->next;
    if (*last != NULL || fix == NULL)
        return *last;
    struct vendor_advice differs = {.arena = t->request.arena}, ignored = differs;
    ignored.round_trip = advice_of_vendor(fix->scenario, "differs", collect_advice, &differs);
    (void) advice_of_vendor(fix->scenario, "if", collect_advice, &ignored);
    t->is_fast = ignored.round_trip <= FAST_ROUND_TRIP;
    *last = arena_take(t->request.arena, sizeof **last);
    if (*last != NULL)
        **last = (struct tune_candidate){
            fix, .timeout = times_timeout(fix->scenario), .ignored = ignored.text,
            .is_short = ignored.about_round_trip, .differs = differs.text};
    return *last;
}

bool tune_adopt_row(struct tune *t, const struct change_row *row, struct tune_candidate **c,
                    struct failure *failure)
{
    struct fix *fix;
    if (!fix_with_changes(t->search, &row->remedy.changes, &fix, failure))
        return false;
    *c = tune_candidate_of(t, fix);
    if (*c != NULL && row->step <= 1 && fix->remedies[0] == NULL && row->remedy.paste != NULL)
        fix->remedies[0] = &row->remedy;
    return arena_check(t->request.arena, failure);
}

/* ---- Values ---------------------------------------------------------------------------------- */

const char *tune_value_of(const struct tune_candidate *c, const struct tune_setting *setting)
{
    const char *changed = fix_changes_value(&c->fix->changes, setting->key);
    return changed != NULL ? changed : setting->written;
}

const struct tune_setting *tune_setting_of(const struct tune *t, const char *key)
{
    for (unsigned i = 0; i < t->search->space.setting_count; i++)
        if (strcmp(t->search->space.settings[i].key, key) == 0)
            return &t->search->space.settings[i];
    return NULL;
}

double tune_time_down(const struct tune_candidate *c)
{
    return fmin(c->year.time_down + c->fix->year.of[SCORE_OUTAGES], YEAR_SECONDS);
}

double tune_changes_a_year(const struct tune_candidate *c)
{
    return c->year.changes + c->fix->year.of[SCORE_CHANGES];
}

double tune_lost_time(const struct tune *t, const struct tune_candidate *c)
{
    return tune_time_down(c) + tune_changes_a_year(c) * t->search->weights.change_cost;
}

double tune_preferred(const struct tune_candidate *c)
{
    return c->preferred_count > 0 ? c->preferred_sum / c->preferred_count : 0;
}

bool tune_has_bound(const struct tune *t, const struct tune_candidate *c)
{
    return (c == t->now || c == t->best) && crash_has_p99(&c->fix->crash);
}

const char *tune_lost_expectation(const struct tune *t, const struct tune_candidate *c)
{
    const uint64_t *now = t->now->failed;
    const uint64_t lost = (c->failed[RUN_WRITTEN] | (c->failed[RUN_FAILURE] & ~now[RUN_FAILURE]))
                          & ~now[RUN_WRITTEN];
    for (uint32_t i = 0; i < 64 && t->now->fix->testbed.elects; i++)
        if ((lost >> i & 1) != 0)
            return c->fix->scenario->expectations[i].text;
    return NULL;
}

enum stall_type tune_risk(const struct tune *t, const struct tune_candidate *c)
{
    const double *own = c->tolerance.seconds, *now = t->now->tolerance.seconds;
    unsigned risk = STALL_TYPE_COUNT;
    for (unsigned i = 0; i < STALL_TYPE_COUNT; i++)
        if (own[i] < AS_LONG * now[i] && (risk == STALL_TYPE_COUNT || own[i] < own[risk]))
            risk = i;
    return (enum stall_type) risk;
}

bool tune_knows_years(const struct tune *t)
{
    return stalls_demanded(&t->search->stalls) == NULL;
}

bool tune_is_less_calm(const struct tune *t, const struct tune_candidate *c)
{
    return c->fix->impact.of[PROBLEM_LEADER_CHANGES]
           > MORE_CHANGES * t->now->fix->impact.of[PROBLEM_LEADER_CHANGES];
}

bool tune_names_other_fix(const struct tune *t, const struct finding *one)
{
    const bool is_reported = !one->is_normal && !one->is_of_survey && finding_is_reported(one);
    const bool is_of_same_search = one->search == t->search && one->goal.kind == GOAL_NONE;
    const bool is_apart = one->search != &t->request.findings->calm && !is_of_same_search;
    for (unsigned i = 0; i < t->search->count; i++)
        if (t->search->list[i] == one->fix)
            return false;
    return one != t->finding && is_reported && is_apart && one->fix != NULL;
}

bool tune_prefers_speed(const struct tune *t)
{
    static const char *const of_outages[] = {
        "downtime",        "write_outage",  "failover_time", "detection_time",     "election_time",
        "reelection_time", "recovery_time", "availability",  "client_availability"};
    if (t->request.preferred == UINT32_MAX)
        return false;
    const char *name = metric_infos[t->request.preferred].name;
    for (size_t i = 0; i < sizeof of_outages / sizeof *of_outages; i++)
        if (strncmp(name, of_outages[i], strlen(of_outages[i])) == 0)
            return true;
    return false;
}

/* ---- Expectations, --require and --prefer ---------------------------------------------------- */

/* Counts, shares and rates are meant for the whole scenario. A limit for a time also holds for the
 * short run around a single failure. */
static bool applies(const struct expression *e, enum run_kind kind)
{
    static const enum metric_unit others[]
        = {UNIT_COUNT, UNIT_RATIO, UNIT_PER_HOUR, UNIT_PER_SECOND};
    for (size_t i = 0; kind == RUN_FAILURE && i < sizeof others / sizeof *others; i++)
        if (expression_has_unit(e, others[i]))
            return false;
    return true;
}

/* Undecided only says that a fault came just before the end of the run. */
static bool fails(const struct expression *e, const struct run_record *record, enum run_kind kind)
{
    return applies(e, kind) && expression_evaluate(e, record->result.metrics) == TRUTH_FALSE;
}

static void watch(const struct watching *w, const struct run_record *record, enum run_kind kind)
{
    const struct tune_request *request = &w->tune->request;
    const struct scenario *s = record->scenario;
    struct tune_candidate *c = w->candidate;
    for (unsigned i = 0; i < request->required.count; i++)
        if (applies(request->required.list[i], kind))
            tune_watch_requirement(w->tune, c, i, record);
    for (uint32_t i = 0; i < s->expectation_count && i < 64; i++)
        if (!s->expectations[i].sometimes && fails(s->expectations[i].expression, record, kind))
            c->failed[kind] |= UINT64_C(1) << i;
    if (request->preferred == UINT32_MAX || !record->result.metrics[request->preferred].defined)
        return;
    if (kind == RUN_WRITTEN
        || (tune_prefers_speed(w->tune) && metric_infos[request->preferred].unit == UNIT_SECONDS)) {
        c->preferred_sum += record->result.metrics[request->preferred].lo;
        c->preferred_count++;
    }
}

static void watch_failure(void *context, const struct run_record *record)
{
    watch(context, record, RUN_FAILURE);
}

static bool watch_written(void *context, const struct run_record *record)
{
    watch(context, record, RUN_WRITTEN);
    return true;
}

static bool run_written(struct tune *t, struct watching *w, unsigned shares,
                        struct failure *failure)
{
    const struct tune_request *r = &t->request;
    if (r->required.count + r->scenario->expectation_count == 0 && r->preferred == UINT32_MAX)
        return true;
    struct scenario *s = change_apply(w->candidate->fix->scenario, &t->kills, r->arena);
    if (s == NULL)
        return failure_set(failure, "out of memory");
    if (t->search->plan.is_truncated)
        s->duration = t->search->plan.duration;
    struct batch batch = {s,
                          {1, (uint64_t) shares * WRITTEN_RUNS},
                          .jobs = t->search->request.jobs,
                          .budget = (uint64_t) shares * WRITTEN_EVENTS};
    const bool good = budget_run(t->search->budget, &batch, watch_written, w, failure);
    t->search->runs += batch.runs;
    t->search->events += batch.events;
    scenario_free(s);
    return good;
}

/* Runs the failures of a year, and the scenario if the user's conditions need it. */
static bool tune_run(struct tune *t, struct tune_candidate *c, enum depth depth,
                     struct failure *failure)
{
    static const unsigned shares[]
        = {[DEPTH_GLANCE] = 1, [DEPTH_ROW] = YEARS_MAX / 4, [DEPTH_FULL] = YEARS_MAX};
    const unsigned crashes = shares[depth] * (t->phases / YEARS_MAX);
    struct watching w = {t, c};
    const struct year_request request = {t->search->request.failures,
                                         crashes,
                                         shares[depth],
                                         t->request.budget,
                                         crash_stays_down(&t->now->fix->crash),
                                         watch_failure,
                                         &w};
    if (c->depth >= depth)
        return true;
    c->depth = depth;
    c->preferred_sum = c->preferred_count = 0;
    if ((c->unmet & UNMET_REQUIRE) == 0) /* these runs repeat the earlier ones */
        c->required = NULL;
    if (!fix_open_testbed(t->search, c->fix, failure)
        || !year_measure(&c->year, &c->fix->testbed, &request, failure)
        || !run_written(t, &w, shares[depth], failure))
        return false;
    c->unmet |= tune_lost_expectation(t, c) != NULL ? UNMET_EXPECTATION : 0;
    c->unmet |= !c->fix->testbed.elects ? UNMET_LEADER : 0;
    return true;
}

/* ---- Stalls ---------------------------------------------------------------------------------- */

static bool try_min_tolerance(const struct tune *t, struct tune_candidate *c, unsigned phases,
                              struct failure *failure)
{
    struct testbed *testbed = &c->fix->testbed;
    bool holds = true;
    for (unsigned i = STALL_TYPE_COUNT; i-- > 0 && holds && t->request.min_tolerance > 0;)
        if (testbed->stalls[i] != NULL
            && !tolerance_holds(testbed, testbed->stalls[i], t->request.min_tolerance, phases,
                                &holds, failure))
            return false;
    c->unmet |= holds ? 0 : UNMET_TOLERANCE;
    return true;
}

/* ---- All together ---------------------------------------------------------------------------- */

/* Longer timeouts that the user demands may have any cost. Shorter ones must cause no problem. */
static bool try_scenario(struct tune *t, struct tune_candidate *c, struct failure *failure)
{
    const struct fix *fix = c->fix, *now = t->now->fix;
    if (c == t->now || fix->evaluation.rating >= RATING_TRADE_OFF)
        return true;
    if (!fix_examine(t->search, c->fix, false, failure)
        || !fix_tolerates_recordings(t->search, c->fix, &c->tolerates_recording, failure))
        return false;
    const bool is_shorter = c->timeout < t->now->timeout;
    const bool is_too_short = is_shorter
                              && (fix->evaluation.rating == RATING_HARMFUL
                                  || tune_is_less_calm(t, c) || !c->tolerates_recording);
    if (fix->impact.of[PROBLEM_VIOLATION] > now->impact.of[PROBLEM_VIOLATION]
        || fix->evaluation.drawback == DRAWBACK_CRASH || is_too_short)
        c->unmet |= UNMET_SAFETY;
    return true;
}

bool tune_check(struct tune *t, struct tune_candidate *c, enum depth depth, struct failure *failure)
{
    const uint32_t fatal = c == t->now ? 0 : ~(uint32_t) UNMET_EXPECTATION;
    if (fix_allows_split_brain(t->search, c->fix))
        c->unmet |= UNMET_SAFETY;
    if (c->checked >= depth || (c->unmet & fatal) != 0)
        return true;
    if (depth == DEPTH_FULL && c != t->now && !tune_check(t, c, DEPTH_GLANCE, failure))
        return false;
    c->checked = depth;
    progress_say(t->request.progress, "trying a timeout of %s", phrase_time(c->timeout).text);
    if (!fix_open_testbed(t->search, c->fix, failure)
        || ((c->unmet & fatal) == 0
            && !try_min_tolerance(t, c, depth == DEPTH_FULL ? t->phases : GLANCE_PHASES, failure))
        || ((c->unmet & fatal) == 0 && !tune_run(t, c, depth, failure)))
        return false;
    if (c->timeout < t->now->timeout && c->year.deposed > 0)
        c->unmet |= UNMET_SAFETY;
    if (depth != DEPTH_FULL || (c->unmet & fatal) != 0)
        return true;
    return try_scenario(t, c, failure)
           && ((c->unmet & fatal) != 0 || tune_judge_goals(t, c, failure));
}

bool tune_retest(struct tune *t, struct tune_candidate *c, struct failure *failure)
{
    struct findings *f = t->request.findings;
    const struct finding of_search = {.problem = t->search->problem, .search = t->search};
    const bool is_fix = c->fix->evaluation.rating >= RATING_TRADE_OFF;
    const bool is_demanded = (t->now->unmet & UNMET_OPTIONS) != 0 && c->timeout >= t->now->timeout;
    if (c == t->now)
        return true;
    if (is_fix ? !findings_retest_fix(f, &of_search, c->fix, failure)
               : !findings_retest_choice(f, c->fix, PROBLEM_COUNT, failure))
        return false;
    if (retests_refute(&c->fix->last) && !is_demanded)
        c->unmet |= UNMET_SAFETY;
    return true;
}

bool tune_complete(struct tune *t, struct tune_candidate *c, struct failure *failure)
{
    const bool is_full = c == t->now || c == t->best;
    const double asked = t->request.min_tolerance;
    struct testbed *testbed = &c->fix->testbed;
    /* The full sample has fixed seeds, so it need not run again after a survey. */
    if (crash_has_p99(fix_crash(t->search, c->fix)))
        c->fix->crash = *fix_crash(t->search, c->fix);
    const bool runs_year = is_full || t->search->retests_years;
    if (!tune_run(t, c, is_full ? DEPTH_FULL : DEPTH_ROW, failure)
        || !(runs_year ? fix_retest_year : fix_weigh_year)(t->search, c->fix, failure)
        || !fix_tolerates_recordings(t->search, c->fix, &c->tolerates_recording, failure)
        || ((is_full ? !crash_has_p99(&c->fix->crash) : !c->fix->has_failovers)
            && !crash_measure(testbed, is_full ? CRASHES_FULL : CRASHES_QUICK, &c->fix->crash,
                              failure))
        || !tolerance_measure(testbed, is_full ? t->phases : t->phases / 2, &c->tolerance, failure)
        || (c->checked != DEPTH_FULL && (c->unmet & UNMET_TOLERANCE) == 0
            && !try_min_tolerance(t, c, t->phases, failure)))
        return false;
    /* The measured lengths are rounded down, and the user's own length has had its own test. */
    for (unsigned i = 0; i < STALL_TYPE_COUNT && (c->unmet & UNMET_TOLERANCE) == 0; i++)
        c->tolerance.seconds[i] = fmax(c->tolerance.seconds[i], asked);
    return true;
}

bool tune_members_differ(const struct tune *t)
{
    const struct scenario *s = t->request.scenario;
    for (node_id id = 0; id < s->nodes; id++)
        if (s->configs[id] != s->config
            && memcmp(s->configs[id], s->config, s->algorithm->config_size) != 0)
            return true;
    return false;
}
