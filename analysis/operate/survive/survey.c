#include "analysis/operate/survive/survey.h"

#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/explain/outage/quorum_loss.h"
#include "analysis/operate/survive/answer.h"
#include "scenarios/language/language.h"
#include "scenarios/language/read/assumed.h"

#define WINDOW_GROWTH 4
#define REPLACEMENT_WINDOWS 64 /* the time that a new member may take to become a voter */
#define RETRY_START_SEEDS 12u
#define COSTLY_EVENTS 2000            /* in a timeout; such a cluster gets fewer trials */
#define PREPARATION_MIN (10 * SECOND) /* etcd refuses changes soon after connections opened */

struct work {
    const struct survey *survey;
    const struct testbed *testbed; /* of the present task */
    const struct requirements *required;
    const struct crash_sample *crashes;
    struct failure *failure;
};

/* ---- One trial ------------------------------------------------------------------------------- */

/* What a setup does must not count against the failure. */
static void add_trial(const struct work *w, struct outcome *outcome, struct injection_result result)
{
    const struct start *start = &w->survey->starts.of[result.leader];
    for (unsigned i = 0; i < start->count && *result.injection.setup != '\0'; i++)
        if (start->seeds[i].seed == result.injection.seed
            && start->seeds[i].setup_breaks_requirement)
            result.breaks_requirement = false;
    outcome_add_trial(outcome, &result);
}

/* Once a case is known to stay down, waiting would tell nothing new. The trial only looks for the
 * other problems, which appear early. If it ends without a recovery, it counts in `down`, but it is
 * too short to become the worst trial. */
static bool try_briefly(const struct work *w, struct injection injection, struct problem *down,
                        struct injection_result *result)
{
    struct run_record record;
    injection.window = injection_window(w->testbed);
    const bool good = injection_simulate(w->testbed, &injection, &record, w->failure)
                      && injection_observe(&injection, &record, w->required, result, w->failure);
    run_record_free(&record);
    if (good && result->problems.of[PROBLEM_OUTAGE].unfinished > 0) {
        down->runs++;
        down->count++;
        down->unfinished++;
        down->seconds += result->problems.of[PROBLEM_OUTAGE].remaining;
        result->problems.of[PROBLEM_OUTAGE] = (struct problem){0};
    }
    return good;
}

static bool try_patiently(const struct work *w, struct injection injection,
                          struct injection_result *result)
{
    const struct testbed *testbed = w->testbed;
    for (unsigned windows = 1;; windows *= WINDOW_GROWTH) {
        if (!injection_wait(testbed, &injection, injection_calm(testbed), w->required, result,
                            w->failure))
            return false;
        if (!replacement_is_unfinished(result) || outcome_kind_of(&result->problems) == OUTCOME_DOWN
            || windows >= REPLACEMENT_WINDOWS)
            return true;
        injection.window = sim_times(injection.window, WINDOW_GROWTH);
    }
}

/* Aim: a leader that stays has survived only after TCP has given up on its connections. */
static bool wait_for_tcp(const struct work *w, struct injection injection,
                         struct injection_result *result)
{
    const sim_ns silence = injection_silence(w->testbed->source);
    const bool keeps_leader = !problems_have(&result->problems, PROBLEM_LEADER_CHANGES)
                              && !problems_have(&result->problems, PROBLEM_STAYS_DOWN);
    if (!keeps_leader || silence <= injection_calm(w->testbed))
        return true;
    struct injection_result later;
    injection.window = silence;
    if (!injection_wait(w->testbed, &injection, injection_calm(w->testbed), w->required, &later,
                        w->failure))
        return false;
    if (outcome_kind_of(&later.problems) > outcome_kind_of(&result->problems))
        *result = later;
    return true;
}

/* A planned step, such as a stop for maintenance, gets time to take effect. */
static struct injection plan_trial(const struct testbed *testbed, const struct failure_case *c,
                                   const struct start *start, unsigned number)
{
    struct injection injection = start_trial(testbed, start, number);
    sim_ns preparation = case_has_preparation(c) ? injection_window(testbed) : 0;
    if (c->kind == CASE_REPLACEMENT) {
        if (preparation < PREPARATION_MIN)
            preparation = PREPARATION_MIN;
        injection.window = preparation;
    }
    injection.failure = c;
    injection.at += preparation;
    return injection;
}

/* ---- One case -------------------------------------------------------------------------------- */

/* A failover varies with the phase of the timers, so it gets the most trials. */
static unsigned trials_for(const struct testbed *testbed, const struct failure_case *c,
                           enum outcome_kind kind)
{
    unsigned count = kind == OUTCOME_FAILS_OVER ? START_TRIALS : 2;
    if (case_has_preparation(c))
        count /= 2;
    if (testbed->events_per_timeout > COSTLY_EVENTS)
        count /= 2;
    return count > 0 ? count : 1;
}

/* The trials begin with a seed in which the failure hits the leader of the store. */
static unsigned first_seed(const struct scenario *s, const struct start *start, struct target lost)
{
    for (unsigned i = 0; i < start->count; i++)
        if (target_has(s, lost, start->seeds[i].store_leader))
            return i;
    return 0;
}

static bool try_with_leader(const struct work *w, const struct failure_case *c,
                            const struct start *start, struct outcome *outcome)
{
    const struct testbed *testbed = w->testbed;
    const unsigned first = first_seed(testbed->source, start, c->first);
    struct problems seen = {0};
    for (unsigned i = 0; i < trials_for(testbed, c, outcome_kind_of(&seen)); i++) {
        const struct injection injection
            = plan_trial(testbed, c, start, (first + i) % START_TRIALS);
        struct problem *down = &outcome->problems.of[PROBLEM_STAYS_DOWN];
        struct injection_result result;
        if (down->runs > 0 ? !try_briefly(w, injection, down, &result)
                           : !try_patiently(w, injection, &result))
            return false;
        if (i == 0 && down->runs == 0 && !wait_for_tcp(w, injection, &result))
            return false;
        result.leader = (node_id) (start - w->survey->starts.of);
        add_trial(w, outcome, result);
        problems_add(&seen, &result.problems);
        if (problems_have(&outcome->problems, PROBLEM_STAYS_DOWN))
            break;
    }
    return true;
}

/* Whether the case is the loss of this leader's machine, and of nothing else. */
static bool is_crash_of(const struct survey *v, const struct failure_case *c, node_id leader)
{
    const struct scenario *s = v->testbed.source;
    if (c->kind != CASE_MACHINE && c->kind != CASE_REGION)
        return false;
    for (node_id id = 0; id < s->nodes + s->services; id++)
        if (target_has(s, c->first, id) != scenario_same_host(s, id, leader))
            return false;
    return true;
}

/* The loss of the leader's machine is measured only once. Returns whether this member led in it. */
static bool add_crashes(const struct work *w, const struct failure_case *c, node_id leader,
                        struct outcome *outcome)
{
    const size_t count = is_crash_of(w->survey, c, leader) ? w->crashes->count : 0;
    bool found = false;
    for (size_t i = 0; i < count; i++) {
        struct injection_result result = w->crashes->results[i];
        result.injection.failure = c;
        if (result.leader == leader)
            add_trial(w, outcome, result);
        found |= result.leader == leader;
    }
    return found;
}

static bool find_quorum_loss(const struct work *w, struct outcome *outcome)
{
    struct run_record record;
    struct quorum_loss s;
    const bool good
        = injection_simulate(w->testbed, &outcome->worst.injection, &record, w->failure)
          && budget_charge(w->testbed->budget, &record, w->failure) /* the search repeats the run */
          && quorum_loss_find(&record, record.result.ended_at, &s, w->failure);
    if (good && s.nodes != NULL) {
        outcome->quorum_loss = quorum_loss_reason(&s);
        outcome->lacks_store = s.is_store;
        outcome->lacks_quorum = s.lack != LACK_OF_COUNT && s.together > 0;
    }
    run_record_free(&record);
    return good;
}

static bool try_case(void *context, const struct testbed *testbed, size_t index,
                     struct failure *failure)
{
    struct work w = *(const struct work *) context;
    const struct survey *v = w.survey;
    const struct failure_case *c = &v->cases[index];
    struct outcome *outcome = &v->outcomes[index];
    w.testbed = testbed;
    w.failure = failure;
    for (node_id id = 0; id < v->testbed.source->nodes; id++)
        if (!add_crashes(&w, c, id, outcome) && v->starts.of[id].count > 0
            && !try_with_leader(&w, c, &v->starts.of[id], outcome))
            return false;
    return outcome_kind(outcome) != OUTCOME_DOWN || outcome->worst.problems.down == DOWN_UNSTABLE
           || find_quorum_loss(&w, outcome);
}

/* ---- All cases ------------------------------------------------------------------------------- */

/* Returns who can lead, by member. A large cluster has cases for only a few members, and the leader
 * of the worst crash must be among them. */
static const bool *list_cases(struct survey *v, const struct crash_sample *crashes,
                              struct arena *arena)
{
    const struct scenario *s = v->testbed.source;
    bool *leaders = arena_array(arena, s->nodes, sizeof *leaders);
    for (node_id id = 0; id < s->nodes; id++)
        leaders[id] = v->starts.of[id].count > 0;
    const struct injection_result *worst = NULL;
    for (size_t i = 0; i < crashes->count; i++) {
        const struct injection_result *r = &crashes->results[i];
        if (worst == NULL || problems_worst(&r->problems) < problems_worst(&worst->problems)
            || (problems_worst(&r->problems) == problems_worst(&worst->problems)
                && injection_outage(r) > injection_outage(worst)))
            worst = r;
    }
    if (worst != NULL)
        leaders[worst->leader] = true;
    const size_t count = cases_list(s, leaders, NULL);
    v->cases = arena_array(arena, count, sizeof *v->cases);
    v->outcomes = arena_array(arena, count, sizeof *v->outcomes);
    v->case_count = cases_list(s, leaders, v->cases);
    return leaders;
}

/* Only one member of each class has led, so the loss of another one wrongly looks harmless. Trials
 * point to their cases, so the remaining cases go into a new list. */
static void keep_worst_of_each_class(struct survey *v, struct arena *arena)
{
    struct failure_case *classes = arena_array(arena, v->case_count, sizeof *classes);
    size_t kept = 0;
    for (size_t i = 0; i < v->case_count; i++) {
        size_t to = 0;
        while (to < kept
               && !cases_are_symmetric(v->testbed.source, NULL, &classes[to], &v->cases[i]))
            to++;
        if (to == kept)
            v->outcomes[kept++] = v->outcomes[i];
        else
            outcome_add(&v->outcomes[to], &v->outcomes[i]);
        classes[to] = *v->outcomes[to].worst.injection.failure;
    }
    v->cases = classes;
    v->case_count = kept;
}

/* If symmetric cases differ by chance, each gets the combined outcome of all their trials. */
static void share_among_symmetric(struct survey *v, const bool *leaders)
{
    const struct scenario *s = v->testbed.source;
    for (size_t i = 0; i < v->case_count; i++) {
        struct outcome all = {0};
        bool differ = false;
        for (size_t k = 0; k < v->case_count; k++)
            if (cases_are_symmetric(s, leaders, &v->cases[i], &v->cases[k])) {
                outcome_add(&all, &v->outcomes[k]);
                differ |= !outcomes_agree(&v->outcomes[i], &v->outcomes[k]);
            }
        for (size_t k = 0; k < v->case_count && differ; k++)
            if (cases_are_symmetric(s, leaders, &v->cases[i], &v->cases[k])) {
                all.problems.runs = v->outcomes[k].problems.runs;
                v->outcomes[k] = all;
            }
    }
}

/* ---- Stalls ---------------------------------------------------------------------------------- */

/* Writes count as stopped if they fail for most of one long stall. */
static bool find_stopped_writes(struct survey *v, enum stall_type kind, struct failure *failure)
{
    const struct testbed *testbed = &v->testbed;
    const sim_ns at = starts_settled(testbed), length = injection_window(testbed);
    char fault[SETUP_TEXT_MAX];
    struct run_record record;
    (void) snprintf(fault, sizeof fault, "{at: %s, for: %s, %s: %s}", exact_time(at).text,
                    exact_time(length).text, fault_kinds[testbed->stalls[kind]->kind]->name,
                    kind == STALL_STORE ? "store" : "leader");
    const struct injection injection
        = {NULL, fault, 1, at, at, .window = length + injection_calm(testbed)};
    const bool good = injection_simulate(testbed, &injection, &record, failure);
    if (good) {
        const struct problems problems = problems_of(&record, at);
        /* A leader without a quorum or a store counts as downtime, even if it keeps writing. */
        const struct metric_value *writes = metric_of_run(&record.result, "write_outage.total");
        const double stopped = writes->defined ? writes->lo : problems_time_down(&problems);
        v->stops_writes[kind] = stopped > (double) length / 2e9;
    }
    run_record_free(&record);
    return good;
}

static bool try_stalls(struct survey *v, struct failure *failure)
{
    if (!tolerance_measure(&v->testbed, tolerance_phases(&v->testbed), &v->tolerance, failure))
        return false;
    for (unsigned kind = 0; kind < STALL_TYPE_COUNT; kind++)
        if (v->testbed.stalls[kind] != NULL && isinf(v->tolerance.seconds[kind])
            && !find_stopped_writes(v, kind, failure))
            return false;
    return true;
}

/* ---- The survey ------------------------------------------------------------------------------ */

static bool try_crashes(struct survey *v, struct crash_sample *crashes, struct failure *failure)
{
    const struct search_request *request = &v->adviser->request.search;
    return testbed_open(&v->testbed, request->scenario, request->jobs, &v->adviser->budget, failure)
           && starts_find(&v->starts, &v->testbed, START_SEEDS, crashes->required, failure)
           && crash_measure_sample(&v->testbed, crashes, &v->crash, failure);
}

static bool try_cases(struct survey *v, const struct crash_sample *crashes, struct failure *failure)
{
    struct adviser *a = v->adviser;
    const bool *leaders = list_cases(v, crashes, v->arena);
    struct work work = {v, .required = crashes->required, .crashes = crashes};
    struct testbed_tasks tasks
        = {try_case, &work, v->case_count, a->request.search.progress, .noun = "failure"};
    if (!budget_optional(&a->budget, PART_FAILURES, testbed_run_tasks(&v->testbed, &tasks, failure),
                         failure))
        return false;
    /* The output makes claims about all cases of a kind, so a partly tried kind is dropped. */
    while (tasks.done < v->case_count && tasks.done > 0
           && v->cases[tasks.done - 1].kind == v->cases[tasks.done].kind)
        tasks.done--;
    v->case_count = tasks.done;
    for (size_t i = 0; i < v->case_count; i++)
        problems_add(&v->problems, &v->outcomes[i].problems);
    if (cluster_is_large(v->testbed.source))
        keep_worst_of_each_class(v, v->arena);
    else
        share_among_symmetric(v, leaders);
    return true;
}

/* Safety must hold in any failure. But a count, or a time that was chosen for the scenario's own
 * faults, says nothing about the loss of a region. The adviser judges it with these faults. */
static bool is_for_every_failure(const struct adviser_request *request, const struct symptom *s)
{
    const struct scenario *scenario = request->search.scenario;
    if (s->goal->kind != USER_EXPECTS)
        return s->goal->kind == USER_REQUIRES;
    if (request->is_imported || s->goal->needs_problem || s->goal->expression == NULL)
        return false;
    const bool has_own_faults = has_any_fault(scenario) && !scenario_faults_are_invented(scenario);
    return request->ignores_faults || s->rank == RANK_SAFETY
           || (s->is_of_failover && !has_own_faults);
}

static struct requirements requirements_of(const struct adviser_request *request,
                                           struct arena *arena)
{
    const struct symptoms list
        = symptoms_of(request->search.scenario, &request->search.goals, arena);
    const char **texts = arena_array(arena, list.count, sizeof *texts);
    struct requirements required
        = {arena_array(arena, list.count, sizeof(struct expression *)), .texts = texts};
    for (const struct symptom *s = list.all + SYMPTOM_FIRST_GOAL; s < list.all + list.count; s++) {
        if (!is_for_every_failure(request, s))
            continue;
        texts[required.count] = s->goal->text;
        required.list[required.count++] = s->goal->expression;
    }
    return required;
}

void survey_open(struct survey *survey, const char *name, const struct adviser_request *request,
                 struct arena *arena)
{
    *survey = (struct survey){name, arena_take(arena, sizeof *survey->adviser), arena,
                              requirements_of(request, arena),
                              .testbed.source = request->search.scenario};
    struct adviser_request surveyed = *request;
    surveyed.search.goals = requirements_as_goals(&survey->required);
    surveyed.search.goals.is_surveyed = true;
    adviser_open(survey->adviser, &surveyed);
}

bool survey_make(struct survey *survey, struct failure *failure)
{
    const struct requirements *required = &survey->required;
    struct budget *budget = &survey->adviser->budget;
    struct arena *arena = survey->arena;
    struct starts *starts = &survey->starts;
    struct crash_sample crashes = {starts, required, .arena = arena};
    starts->of = arena_array(arena, survey->testbed.source->nodes, sizeof *starts->of);
    if (!budget_optional(budget, PART_CRASH, try_crashes(survey, &crashes, failure), failure))
        return false;
    /* So many outages without a fault would mask the effect of a failure. */
    survey->is_unstable = starts->unstable > starts->plain / 4;
    if (survey->is_unstable)
        return true;
    if (budget_left_out(budget, PART_CRASH))
        budget->untried |= 1u << PART_FAILURES | 1u << PART_STALLS;
    else if (!try_cases(survey, &crashes, failure)
             || !budget_optional(budget, PART_STALLS, try_stalls(survey, failure), failure))
        return false;
    survey->is_undecided = required->count > 0 && budget_left_out(budget, PART_FAILURES);
    return true;
}

/* ---- The same failures with a fix ------------------------------------------------------------ */

static const char *name_of(const struct survey *v, size_t index, struct arena *arena)
{
    struct builder b;
    case_write_targets(builder_open(&b, arena), v->testbed.source, &v->cases[index]);
    return builder_close(&b);
}

/* A safety setting may reduce the tolerance for two failures at once. So of the maintenance cases,
 * only the line's own count, and those of new members. */
static bool is_other_matter(const struct survey *v, size_t line, const char *name,
                            struct arena *arena)
{
    const enum case_kind kind = v->cases[line].kind;
    const enum problem_kind problem = problems_worst(&v->outcomes[line].problems);
    for (size_t i = 0; i < v->case_count; i++) {
        const bool can_be_other
            = kind == CASE_MAINTENANCE || problems_worst(&v->outcomes[i].problems) <= problem;
        if (v->cases[i].kind == kind && can_be_other && strcmp(name_of(v, i, arena), name) == 0)
            return case_line_of(v, i) != line;
    }
    return false;
}

static void keep_cases_of(struct survey *again, const struct survey *v, size_t line,
                          const bool *leaders, struct arena *arena)
{
    size_t kept = 0;
    for (size_t i = 0; i < again->case_count; i++) {
        bool is_wanted = again->cases[i].kind == v->cases[line].kind
                         && !is_other_matter(v, line, name_of(again, i, arena), arena);
        for (size_t k = 0; k < kept && is_wanted; k++)
            is_wanted = !cases_are_symmetric(again->testbed.source, leaders, &again->cases[k],
                                             &again->cases[i]);
        if (is_wanted)
            again->cases[kept++] = again->cases[i];
    }
    again->case_count = kept;
}

static bool retry_cases(struct survey *again, const struct survey *v, size_t line,
                        struct arena *arena, struct failure *failure)
{
    const struct crash_sample no_crashes = {0};
    again->starts.of = arena_array(arena, again->testbed.source->nodes, sizeof *again->starts.of);
    if (!starts_find(&again->starts, &again->testbed, RETRY_START_SEEDS, NULL, failure))
        return false;
    const bool *leaders = list_cases(again, &no_crashes, arena);
    keep_cases_of(again, v, line, leaders, arena);
    struct work work = {again, .crashes = &no_crashes};
    struct testbed_tasks tasks = {try_case, &work, .count = again->case_count};
    return testbed_run_tasks(&again->testbed, &tasks, failure);
}

bool survey_retry_line(const struct survey *survey, size_t index, const struct testbed *changed,
                       struct problems *problems, struct failure *failure)
{
    struct arena arena = {0};
    struct survey again = {.arena = &arena, .testbed = *changed};
    const bool good = retry_cases(&again, survey, index, &arena, failure);
    for (size_t i = 0; good && i < again.case_count; i++)
        problems_add(problems, &again.outcomes[i].problems);
    arena_free(&arena);
    return good;
}

void survey_close(struct survey *survey)
{
    testbed_close(&survey->testbed);
    adviser_close(survey->adviser);
}

struct outcome survey_outcome(const struct survey *survey, enum case_kind kind)
{
    struct outcome all = {0};
    for (size_t i = 0; i < survey->case_count; i++)
        if (survey->cases[i].kind == kind)
            outcome_add(&all, &survey->outcomes[i]);
    return all;
}

struct outcome survey_partitions(const struct survey *survey)
{
    struct outcome all = {0};
    for (size_t i = 0; i < survey->case_count; i++) {
        const enum case_kind kind = survey->cases[i].kind;
        if (kind >= CASE_MACHINE_ISOLATED && kind <= CASE_ONE_WAY)
            outcome_add(&all, &survey->outcomes[i]);
    }
    return all;
}

size_t survey_unmet(const struct survey *survey)
{
    size_t count = 0;
    for (size_t i = 0; i < survey->case_count; i++)
        count += survey->outcomes[i].breaks_requirement;
    return count;
}
