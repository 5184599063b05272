/* Tests the choice with each fault that the logs allow, so that the answer claims a gain only where
 * the runs show one. */
#include "analysis/operate/tune/tune.h"

#include "analysis/base/builder.h"

/* The logs only estimate the length. A fault that is too short to cause the incident is retried
 * longer, up to this many attempts. */
#define LENGTHS 4u
#define INCIDENT_CHANGES 0.5 /* so many leader changes per run reproduce the incident */

static const char *const fault_texts[POSSIBLE_FAULT_COUNT]
    = {[POSSIBLE_PAUSE] = "pause: leader",
       [POSSIBLE_CUT] = "isolate: leader",
       [POSSIBLE_FOLLOWER_CUT] = "isolate: follower",
       [POSSIBLE_STORE] = "pause: store",
       [POSSIBLE_DISK_STALL] = "disk_stall: leader",
       [POSSIBLE_OTHERS_LOST] = "crash: followers",
       [POSSIBLE_CRASH] = "crash: leader"};

#define EFFECT_ROW(id, key, words) {key, words},
static const struct {
    const char *key, *words;
} effects[EFFECT_COUNT] = {FIX_EFFECTS(EFFECT_ROW)};

static const struct observed *logs_of(const struct tune *t)
{
    return &scenario_provenance(t->adviser.scenario)->observed;
}

/* The incident of the logs is a leader change, so each one counts, even a necessary one. */
static bool run_fault(const struct result_job *job, const struct trial *trial)
{
    const sim_ns *length = trial->context;
    struct injection injection
        = {.fault = {trial->target, .lasting = {*length, *length}}, .load = LOAD_OWN};
    if (!trial_plan_injection(job, NULL, &injection)
        || !result_run_injection(job, &injection, (struct counting){0}))
        return false;
    const struct problems *all = &job->result->problems;
    const struct problem *changes = &all->of[PROBLEM_LEADER_CHANGES];
    if (all->runs > 0)
        job->result->counts[SYMPTOM_CHANGES]
            = (struct count){all->runs, changes->runs, changes->runs,
                             .amount = (double) changes->count / (double) all->runs};
    return true;
}

static bool shows_incident(const struct advice_search *search, unsigned trial)
{
    return rule_count(search, search->present, trial, SYMPTOM_CHANGES).amount >= INCIDENT_CHANGES
           || rule_count(search, search->present, trial, SYMPTOM_SPLIT_BRAIN).failing > 0;
}

/* These faults are only guesses, so the search does not list what they cause among its findings. */
static enum fix_effect effect_of(const struct advice_search *search, unsigned trial)
{
    const struct candidate_judgement judged = rule_judge(search, search->choice);
    for (unsigned symptom = 0; symptom <= SYMPTOM_STAYS_DOWN; symptom++)
        if ((judged.new_in[symptom] & TRIAL_BIT(trial)) != 0)
            return EFFECT_HARMS;
    const struct finding changes = {trial, .symptom = SYMPTOM_CHANGES};
    const struct finding split_brain = {trial, .symptom = SYMPTOM_SPLIT_BRAIN};
    const unsigned first = rule_grade(search, search->choice, &changes, true);
    const unsigned second = rule_grade(search, search->choice, &split_brain, true);
    if (first == GRADE_REMAINS || second == GRADE_REMAINS)
        return EFFECT_NO_HELP;
    return first == GRADE_GONE && second == GRADE_GONE ? EFFECT_HELPS : EFFECT_MITIGATES;
}

/* Lengthens the trial's fault until the present settings have the incident. */
static bool find_length(struct advice_search *search, unsigned trial, sim_ns *length,
                        struct failure *failure)
{
    for (unsigned attempt = 1;; attempt++) {
        if (!search_fill(search, search->present, trial, DEPTH_SAMPLE, failure))
            return false;
        if (shows_incident(search, trial) || attempt == LENGTHS)
            return true;
        result_close(search->present->results[trial][0]);
        search->present->results[trial][0] = NULL;
        *length += *length / 2;
    }
}

static bool try_fault(struct tune *t, enum possible_fault fault, struct failure *failure)
{
    struct advice_search *search = &t->adviser.search;
    sim_ns *length = &t->other_faults.lengths[fault];
    const unsigned trial = search_add_trial(
        search,
        &(struct trial){system_worded(search, possible_faults[fault].words), ROLE_REMARK,
                        PART_FIXES, run_fault, length, fault_texts[fault], .is_late = true});
    if (trial == TRIALS_MAX || budget_is_spent(&t->adviser.budget)) {
        t->other_faults.with[EFFECT_UNTRIED] |= 1u << fault;
        return true;
    }
    *length = logs_of(t)->silence > 0 ? logs_of(t)->silence : 2 * search->present->pace.timeout;
    if (!find_length(search, trial, length, failure))
        return false;
    const bool is_known = shows_incident(search, trial);
    if (is_known && !search_fill(search, search->choice, trial, DEPTH_SAMPLE, failure))
        return false;
    t->other_faults.with[is_known ? effect_of(search, trial) : EFFECT_UNKNOWN] |= 1u << fault;
    return true;
}

static void add_condition(struct tune *t, unsigned others)
{
    struct builder b;
    FILE *out = builder_open(&b, &t->adviser.search.arena);
    fputs("this holds only if the fault was ", out);
    possible_faults_write(out, logs_of(t)->assumed_faults, " or ");
    fputs("; the answer can differ for ", out);
    possible_faults_write(out, others, " or ");
    advice_add_line(&t->lines, LABELLED_NOTE, builder_close(&b));
}

/* The choice can be about another problem, so the assumed fault is named by its effect, too. */
static void add_effects(struct tune *t)
{
    struct builder b;
    FILE *out = builder_open(&b, &t->adviser.search.arena);
    fputs("the change was tried with each fault that fits the logs", out);
    for (unsigned e = 0; e < EFFECT_COUNT; e++) {
        if (t->other_faults.with[e] == 0)
            continue;
        fprintf(out, "; %s", effects[e].words);
        possible_faults_write(out, t->other_faults.with[e],
                              e <= EFFECT_MITIGATES ? " and " : " or ");
    }
    advice_add_line(&t->lines, LABELLED_NOTE, builder_close(&b));
}

bool tune_try_other_faults(struct tune *t, struct failure *failure)
{
    const struct advice_search *search = &t->adviser.search;
    const struct observed *logs = logs_of(t);
    const unsigned others = logs->possible_faults & ~logs->assumed_faults;
    if (others == 0 || !has_guessed_fault(t->adviser.scenario)
        || search->fidelity > FIDELITY_OTHER_COUNTS)
        return true;
    if (search->choice == search->present) {
        add_condition(t, others);
        return true;
    }
    for (unsigned f = 0; f < POSSIBLE_FAULT_COUNT; f++)
        if ((logs->possible_faults >> f & 1) != 0 && !try_fault(t, f, failure))
            return false;
    add_effects(t);
    return true;
}

void tune_write_other_faults_json(struct json *j, const struct tune *t)
{
    json_begin(j, "possible_faults", '[');
    for (unsigned f = 0; f < POSSIBLE_FAULT_COUNT; f++)
        for (unsigned e = 0; e < EFFECT_COUNT; e++) {
            if ((t->other_faults.with[e] >> f & 1) == 0)
                continue;
            json_begin(j, NULL, '{');
            json_text(j, "fault", possible_faults[f].key);
            json_real(j, "seconds", true, (double) t->other_faults.lengths[f] / 1e9);
            json_text(j, "effect", effects[e].key);
            json_end(j, '}');
        }
    json_end(j, ']');
}
