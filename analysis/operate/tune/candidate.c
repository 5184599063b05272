/* Measures one candidate, and states the user's options as goals. */
#include "analysis/operate/tune/candidate.h"

#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/explain/changes/moves.h"
#include "analysis/operate/advice/findings/words.h"
#include "analysis/operate/advice/fix/retest.h"
#include "scenarios/language/systems/translation.h"

#define GLANCE_PHASES 16u
#define PREFERENCE 0.001 /* in a score: it only chooses among settings that meet the goals */
#define COUNTED_DEPOSALS 10u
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

bool tune_make(struct tune *t, const struct remedy *moves, struct tune_candidate **c,
               struct failure *failure)
{
    struct fix *fix = NULL;
    const bool good = fix_make(t->search, moves, &fix, failure);
    *c = tune_candidate_of(t, fix);
    return good && arena_check(t->request.arena, failure);
}

bool tune_find_multiple(struct tune *t, double factor, struct tune_candidate **found,
                        struct failure *failure)
{
    const struct tune_space *space = &t->search->space;
    struct remedies kept = {.arena = t->request.arena};
    uint32_t groups[2] = {0}; /* the timeouts, and all durations */
    for (unsigned i = 0; i < space->dimension_count; i++)
        groups[1] |= space->dimensions[i].is_switch ? 0 : space->dimensions[i].settings;
    groups[0] = groups[1] & space->dimensions[0].settings;
    *found = NULL;
    for (int i = 0; i < (t->request.limit_count > 0 ? 320 : 18) && *found == NULL; i++) {
        const int away = i / 2 % 2 == 0 ? i / 4 : -i / 4 - 1;
        const double tried = factor * pow(TUNE_FINE_FACTOR, factor > 1 ? away : -away);
        const struct remedy move = tune_scale(space, groups[i % 2], tried, kept.arena);
        if ((tried > 1) != (factor > 1) || remedies_add(&kept, &move) == NULL)
            continue;
        const struct remedy joined = remedies_join(&(struct remedy){0}, kept.last);
        if (remedies_add(&kept, &joined) != NULL && !tune_make(t, kept.last, found, failure))
            return false;
        if (*found == NULL)
            continue;
        const bool is_clamped = (*found)->timeout == t->now->timeout;
        if (is_clamped || change_adds_warning((*found)->fix->scenario, t->now->fix->scenario))
            *found = NULL;
    }
    return arena_check(kept.arena, failure);
}

/* ---- Values ---------------------------------------------------------------------------------- */

const char *tune_value_of(const struct tune_candidate *c, const struct tune_setting *setting)
{
    const char *changed = fix_changes_value(&c->fix->changes, setting->key);
    return changed != NULL ? changed : setting->written;
}

bool tune_has_other_changes(const struct tune *t, const struct tune_candidate *c)
{
    for (unsigned i = 0; i < c->fix->changes.count; i++)
        if (tune_setting_of(&t->search->space, c->fix->changes.list[i].key) == NULL)
            return true;
    return false;
}

double tune_time_down(const struct tune_candidate *c)
{
    return fmin(c->year.time_down + c->fix->year.of[PROBLEM_OUTAGE], YEAR_SECONDS);
}

double tune_changes_a_year(const struct tune_candidate *c)
{
    return c->year.changes + c->fix->year.of[PROBLEM_LEADER_CHANGES];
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

const struct goal_sample *tune_goals_of(const struct tune_candidate *c)
{
    static const struct goal_sample none;
    return c->row != NULL ? change_row_goals(c->row) : &none;
}

/* An expectation is meant for the scenario. The trials only must not lose it. */
static double distance_in_trials(const struct tune *t, const struct tune_candidate *c, unsigned i)
{
    const bool was_met = t->now->trials != NULL && t->now->trials[i].distance == 0
                         && t->now->fix->testbed.elects && !t->table.is_for_goals;
    const bool counts = t->goals.all[i].kind == USER_REQUIRES || was_met;
    return counts && c->trials != NULL ? c->trials[i].distance : 0;
}

static bool fails_goal(const struct tune *t, const struct tune_candidate *c, unsigned i)
{
    return goal_sample_state(tune_goals_of(c), i) == GOAL_FAILS || distance_in_trials(t, c, i) > 0;
}

static bool is_excluded(const struct tune *t, const struct tune_candidate *c)
{
    char value[TUNE_VALUE_MAX];
    for (unsigned i = 0; !c->fix->is_scaled && i < t->search->space.setting_count; i++)
        if (!tune_value(&t->search->space, 0, 1, i, value))
            return true;
    return false;
}

bool tune_can_ride_out(const struct tune *t)
{
    const struct tune_candidate *c = t->now;
    while (c != NULL && (c->phases == 0 || c->fails_ride_out))
        c = c->next;
    return c != NULL;
}

bool tune_fails_options(const struct tune *t, const struct tune_candidate *c)
{
    for (unsigned i = 0; i < t->goals.count; i++)
        if (t->goals.all[i].kind != USER_EXPECTS && fails_goal(t, c, i))
            return true;
    return c->fails_ride_out || is_excluded(t, c);
}

const char *tune_lost_expectation(const struct tune *t, const struct tune_candidate *c)
{
    const bool fails_both = t->table.is_for_goals && tune_fails_options(t, t->now);
    for (unsigned i = 0; i < t->goals.count; i++)
        if (t->goals.all[i].kind == USER_EXPECTS && fails_goal(t, c, i)
            && (fails_both || !fails_goal(t, t->now, i)))
            return t->goals.all[i].text;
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

static bool loses_messages(const struct link_conditions *link)
{
    return link->has_burst || (link->has_loss && link->loss > 0);
}

bool tune_misses_elections(const struct tune_candidate *c)
{
    const struct scenario *s = c->fix->scenario;
    bool is_lossy = loses_messages(&s->network);
    for (uint32_t i = 0; i < s->link_count; i++)
        is_lossy |= loses_messages(&s->links[i].conditions);
    return is_lossy && c->year.deposed < COUNTED_DEPOSALS;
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
    const bool is_apart = one->search != &t->findings->calm && !is_of_same_search;
    for (unsigned i = 0; i < t->search->count; i++)
        if (t->search->list[i] == one->fix)
            return false;
    return one != t->finding && is_reported && is_apart && one->fix != NULL;
}

bool tune_is_like_nearest(const struct tune *t, const struct fix *fix)
{
    return !t->is_solved && t->table.row_count > 0
           && fix_changes_share_keys(&t->table.rows[0]->remedy.changes, &fix->changes);
}

bool tune_prefers_in_trials(const struct tune *t)
{
    const bool lacks_outages = t->kills.count > 0 || t->now->fix->impact.of[PROBLEM_OUTAGE] == 0;
    return lacks_outages && tune_prefers_speed(t)
           && metric_infos[t->options.preferred].unit == UNIT_SECONDS;
}

bool tune_prefers_speed(const struct tune *t)
{
    static const char *const of_outages[] = {
        "downtime",        "write_outage",  "failover_time", "detection_time",      "election_time",
        "reelection_time", "recovery_time", "availability",  "client_availability", "lost_time"};
    if (t->options.preferred == UINT32_MAX)
        return false;
    const char *name = metric_infos[t->options.preferred].name;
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
static bool decides(const struct expression *e, const struct run_record *record)
{
    const enum truth truth = expression_evaluate(e, record->result.metrics);
    return truth == TRUTH_FALSE
           || (truth == TRUTH_TRUE && expression_is_measured(e, &record->result));
}

static void watch(const struct watching *w, const struct run_record *record, enum run_kind kind)
{
    const uint32_t preferred = w->tune->options.preferred;
    const struct user_goals *goals = &w->tune->goals;
    struct tune_candidate *c = w->candidate;
    for (unsigned i = 0; c->trials != NULL && i < goals->count; i++) {
        const struct user_goal *g = &goals->all[i];
        if (g->expression != NULL && g->kind != USER_REJECTS && applies(g->expression, kind)
            && decides(g->expression, record))
            (void) goal_result_add(&c->trials[i], goals, g, record);
    }
    if (preferred == UINT32_MAX || !record->result.metrics[preferred].defined)
        return;
    if (kind == RUN_WRITTEN || tune_prefers_in_trials(w->tune)) {
        c->preferred_sum += record->result.metrics[preferred].lo;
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
    if ((t->goals.count == 0 || t->kills.count == 0) && t->options.preferred == UINT32_MAX)
        return true;
    struct scenario *s = change_apply(w->candidate->fix->scenario, &t->kills, t->request.arena);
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

/* Runs the failures of a year, and the scenario with `kills` or for --prefer. */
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
    c->trials = arena_array(t->request.arena, t->goals.count + 1, sizeof *c->trials);
    return fix_open_testbed(t->search, c->fix, failure)
           && year_measure(&c->year, &c->fix->testbed, &request, failure)
           && run_written(t, &w, shares[depth], failure);
}

/* ---- The options as goals -------------------------------------------------------------------- */

static bool try_ride_out(const struct tune *t, struct tune_candidate *c, unsigned phases,
                         struct failure *failure)
{
    struct testbed *testbed = &c->fix->testbed;
    bool holds = !c->fails_ride_out;
    if (t->request.min_tolerance == 0 || c->phases >= phases)
        return true;
    for (unsigned i = STALL_TYPE_COUNT; i-- > 0 && holds;)
        if (testbed->stalls[i] != NULL
            && !tolerance_holds(testbed, testbed->stalls[i], t->request.min_tolerance, phases,
                                &holds, failure))
            return false;
    c->phases = phases;
    c->fails_ride_out = !holds;
    return true;
}

/* Less is better. Shares near 100 % would all be ties, so what is missing counts. */
static double preferred_cost(const struct tune *t, const struct tune_candidate *c)
{
    const struct metric_info *metric = &metric_infos[t->options.preferred];
    const double value = tune_preferred(c);
    return metric->less_is_better ? value : metric->unit == UNIT_RATIO ? 1 - value : 1 / value;
}

/* A goal without a limit. Its distance is 1 where the search begins. */
static double preference_of(const struct tune *t, const struct tune_candidate *c)
{
    if (t->shortens && t->request.min_tolerance == 0)
        return c->differs != NULL;
    if (t->shortens)
        return (double) c->timeout / (double) t->base->timeout;
    if (t->options.preferred == UINT32_MAX)
        return 0;
    const double cost = preferred_cost(t, c), now = preferred_cost(t, t->now);
    const bool is_measured = c == t->now || c->preferred_count > 0;
    return !is_measured ? SEARCH_REACH : cost == now ? 1 : fmin(cost / now, SEARCH_REACH);
}

bool tune_retest(struct tune *t, struct tune_candidate *c, struct failure *failure)
{
    struct findings *f = t->findings;
    const struct finding of_search = {.problem = t->search->problem, .search = t->search};
    return c->fix->evaluation.rating >= RATING_TRADE_OFF
               ? findings_retest_fix(f, &of_search, c->fix, failure)
               : findings_retest_choice(f, c->fix, PROBLEM_COUNT, failure);
}

/* Longer timeouts that the user demands may have any cost. Shorter ones must cause no problem. */
static bool try_scenario(struct tune *t, struct tune_candidate *c, bool *is_unsafe,
                         struct failure *failure)
{
    const struct fix *fix = c->fix, *now = t->now->fix;
    if (!fix_examine(t->search, c->fix, false, failure)
        || !fix_tolerates_recordings(t->search, c->fix, &c->tolerates_recording, failure))
        return false;
    const bool is_shorter = c->timeout < t->now->timeout;
    const bool causes_problem = fix->evaluation.rating == RATING_HARMFUL || tune_is_less_calm(t, c)
                                || !c->tolerates_recording;
    *is_unsafe = fix->impact.of[PROBLEM_VIOLATION] > now->impact.of[PROBLEM_VIOLATION]
                 || fix->evaluation.drawback == DRAWBACK_CRASH || (is_shorter && causes_problem);
    if (!*is_unsafe && !tune_retest(t, c, failure))
        return false;
    const bool is_demanded = t->table.search.present.score.missed != 0 && !is_shorter;
    *is_unsafe |= retests_refute(&fix->last) && !is_demanded && !t->table.is_for_goals;
    return true;
}

bool tune_judge(struct tune *t, struct tune_candidate *c, enum search_stage stage,
                struct goal_score *score, struct failure *failure)
{
    const bool is_first = stage == STAGE_SCREENED, is_now = c == t->now;
    bool needs_trials = t->options.preferred != UINT32_MAX || stage == STAGE_VERIFIED;
    progress_say(t->request.progress, "trying a timeout of %s", phrase_time(c->timeout).text);
    if (!fix_open_testbed(t->search, c->fix, failure)
        || !try_ride_out(t, c, is_first ? GLANCE_PHASES : t->phases, failure))
        return false;
    goal_score_add(score, GOAL_RIDE_OUT, c->fails_ride_out ? DISTANCE_UNKNOWN : 0);
    goal_score_add(score, GOAL_LIMITS, is_excluded(t, c) ? DISTANCE_UNKNOWN : 0);
    for (unsigned i = 0; i < t->goals.count; i++)
        needs_trials |= distance_in_trials(t, t->now, i) > 0;
    needs_trials &= is_now || score->missed == 0;
    if (needs_trials && !tune_run(t, c, is_first ? DEPTH_GLANCE : DEPTH_FULL, failure))
        return false;
    for (unsigned i = 0; i < t->goals.count; i++)
        goal_score_add(score, i, distance_in_trials(t, c, i));
    score->distance += PREFERENCE * preference_of(t, c);
    if (is_now || c->is_offered)
        return true;
    score->is_out = !c->fix->testbed.elects || fix_allows_split_brain(t->search, c->fix)
                    || (c->timeout < t->now->timeout && c->year.deposed > 0);
    return score->is_out || stage != STAGE_VERIFIED || score->missed != 0
           || try_scenario(t, c, &score->is_out, failure);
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
        || !try_ride_out(t, c, t->phases, failure))
        return false;
    /* The measured lengths are rounded down, and the user's own length has had its own test. */
    for (unsigned i = 0; i < STALL_TYPE_COUNT && !c->fails_ride_out; i++)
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
