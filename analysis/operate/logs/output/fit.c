#include "analysis/base/shell.h"
#include "analysis/operate/logs/output/words.h"
#include "analysis/record/observed.h"
#include "analysis/runner/batch.h"

#define EVENTS_PER_SEED UINT64_C(200000) /* no further run begins after so many for all seeds */
#define RUN_EVENTS UINT64_C(100000000)   /* a few seconds */
#define SEEDS 50u
#define BRIEF (10 * MILLISECOND)
#define CHANGES_SHARE 5 /* a run may differ by one of so many changes */

struct comparison {
    const struct log_timeline *timeline;
    sim_ns zero, from;
    struct fit_runs *trial;
};

/* Leader changes of a run that the logs may lack. Whether a winner is deposed at once is random,
 * and a non-voting leader that restarts in its old term had no election. */
static uint32_t count_optional(const struct log_timeline *t, const struct run_result *r,
                               sim_ns from)
{
    const bool resumes = !t->members[t->leaderships->member].is_voter;
    uint64_t term = 0;
    uint32_t count = 0;
    for (uint32_t i = 0; i < r->leadership_count; i++) {
        const struct leadership_row *l = &r->leaderships[i];
        const bool is_brief = l->end - l->begin < BRIEF && l->end < r->ended_at;
        count += l->begin >= from && (is_brief || (resumes && l->term <= term));
        term = l->term > term ? l->term : term;
    }
    return count;
}

/* The comparison skips the startup. If the logs end during an outage or a split brain, it also
 * skips the leader change that resolves it. */
static uint32_t count_changes(const struct comparison *w, const struct run_record *record)
{
    const struct log_timeline *t = w->timeline;
    const bool ends_in_outage = t->ending->noticed != TIME_NONE && !t->ends_in_change;
    const sim_ns end = ends_in_outage                                       ? t->ending->noticed
                       : t->problems.of[PROBLEM_SPLIT_BRAIN].unfinished > 0 ? t->log->end - SECOND
                                                                            : TIME_NONE;
    const sim_ns until = end != TIME_NONE ? end - w->zero : record->result.ended_at + 1;
    if (until <= w->from)
        return 0;
    const uint64_t changes = problems_of(record, w->from).of[PROBLEM_LEADER_CHANGES].count
                             - problems_of(record, until).of[PROBLEM_LEADER_CHANGES].count;
    const uint64_t spare = changes > t->changes ? changes - t->changes : 0;
    const uint64_t unlogged = count_optional(t, &record->result, w->from);
    return (uint32_t) (changes - (spare < unlogged ? spare : unlogged));
}

/* A run can have longer outages, because the logs do not show stalls without an election. */
static enum fit_verdict compare(const struct log_timeline *t, const struct problems *run,
                                uint32_t distance, bool ends_in_outage)
{
    if (t->stays_leaderless && !ends_in_outage)
        return FIT_ENDING;
    if (OBSERVED_FACTOR * run->of[PROBLEM_SPLIT_BRAIN].seconds
        < t->problems.of[PROBLEM_SPLIT_BRAIN].seconds)
        return FIT_TWO_LEADERS;
    if (distance > t->changes / CHANGES_SHARE)
        return FIT_CHANGES;
    if (problems_have(&t->problems, PROBLEM_OUTAGE)
        && OBSERVED_FACTOR * problems_time_down(run) + 1 < (double) t->total.min / 1e9)
        return FIT_OUTAGE;
    return FIT_SAME;
}

static bool add_run(void *context, const struct run_record *record)
{
    const struct comparison *w = context;
    struct fit_runs *t = w->trial;
    if (!run_record_is_complete(record))
        return false;
    const uint32_t changes = count_changes(w, record), logged = w->timeline->changes;
    const uint32_t distance = changes > logged ? changes - logged : logged - changes;
    const struct problems problems = problems_of(record, 0);
    const enum fit_verdict verdict
        = compare(w->timeline, &problems, distance, problems_end_in_outage(record));
    t->least = t->seeds++ == 0 || changes < t->least ? changes : t->least;
    t->most = changes > t->most ? changes : t->most;
    t->same += verdict == FIT_SAME;
    t->misses[verdict] += verdict != FIT_SAME;
    return true;
}

bool fit_measure(struct fit_runs *trial, const struct log_timeline *t,
                 const struct scenario *scenario, sim_ns zero, sim_ns from)
{
    struct batch batch = {scenario,
                          {1, SEEDS},
                          .events_max = RUN_EVENTS,
                          .budget = SEEDS * EVENTS_PER_SEED,
                          .without_hash = true};
    return batch_run(&batch, add_run, &(struct comparison){t, zero, from, trial}, t->log->failure);
}

/* Simulations have split votes, too, but no fault models the other reasons. */
const struct log_event *fit_foreign_refusal(const struct log_timeline *t)
{
    for (const struct period *p = t->periods; p < t->periods + t->period_count; p++) {
        const bool is_long = p->to - p->from > t->system->max_gap;
        const bool is_foreign = refusal_is_about_votes(p->reason)
                                    ? p->open && p->leadership->quorum_loss == NULL
                                    : p->open || is_long;
        if (p->refusal != NULL && is_foreign)
            return p->refusal;
    }
    return NULL;
}

bool fit_matters(const struct log_timeline *t)
{
    return problems_worst(&t->problems) != PROBLEM_COUNT && fit_foreign_refusal(t) == NULL
           && !t->is_misconfigured;
}

enum fit_verdict fit_verdict(const struct log_timeline *t, const struct fit *fit)
{
    const struct fit_runs *runs = &fit->runs;
    if (t->is_misconfigured)
        return FIT_MISTAKE;
    if (fit_foreign_refusal(t) != NULL)
        return FIT_REFUSAL;
    if (runs->seeds == 0)
        return FIT_UNTRIED;
    if (2 * runs->same >= runs->seeds)
        return FIT_SAME;
    enum fit_verdict usual = FIT_ENDING;
    for (enum fit_verdict v = usual; v < FIT_VERDICT_COUNT; v++)
        usual = runs->misses[v] > runs->misses[usual] ? v : usual;
    return usual;
}

/* ---- Words ----------------------------------------------------------------------------------- */

static bool assumes_timeouts(const struct fit *fit)
{
    return fit->defaults || fit->fitted != NULL;
}

/* A scenario with a wrong size or wrong timeouts can match the logs, too. */
static const char *condition_of(const struct fit *fit)
{
    if (fit->guessed_size && assumes_timeouts(fit))
        return ", with an assumed cluster size and assumed timeouts";
    if (fit->guessed_size)
        return ", with an assumed cluster size";
    return assumes_timeouts(fit) ? ", with assumed timeouts" : "";
}

struct sentence fit_describe(const struct log_timeline *t, const struct fit *fit)
{
    static const char *const differences[FIT_VERDICT_COUNT]
        = {[FIT_MISTAKE] = "Conclave cannot simulate this misconfiguration",
           [FIT_ENDING] = "the logs end without a known leader, and most runs end with one",
           [FIT_REFUSAL] = "it does not model why the failover failed",
           [FIT_TWO_LEADERS] = "most runs lack the split brain",
           [FIT_CHANGES] = "most runs have a different number of leader changes",
           [FIT_OUTAGE] = "most runs have much less time without a leader"};
    const enum fit_verdict verdict = fit_verdict(t, fit);
    const struct fit_runs *runs = &fit->runs;
    const bool is_uneventful = problems_worst(&t->problems) == PROBLEM_COUNT;
    struct sentence text = {""};
    if (verdict == FIT_UNTRIED)
        say(&text, t,
            "Conclave cannot tell whether a scenario reproduces the incident: it could not "
            "simulate these logs in a short time.");
    else if (verdict != FIT_SAME)
        say(&text, t, "The scenario does not reproduce the incident: %s.",
            words_own(t, differences[verdict]).text);
    else if (is_uneventful && timeline_has_warning_sign(t))
        say(&text, t, "The scenario has no fault for the warning signs in these logs.");
    else if (is_uneventful && !t->leaderless)
        say(&text, t, "The logs show no leader change or outage that a scenario could reproduce.");
    else
        say(&text, t, "The scenario reproduces the incident in %u of %s%s.", runs->same,
            phrase_counted(runs->seeds, "run").text, condition_of(fit));
    if (runs->seeds > 0 && verdict != FIT_MISTAKE && t->changes + runs->most > 0)
        say(&text, t, "Leader changes plus re-elections: %u in the logs, %u%s simulated (%s).",
            t->changes, runs->least,
            runs->most > runs->least ? phrase_format(" to %u", runs->most).text : "",
            phrase_counted(runs->seeds, "seed").text);
    return text;
}

struct sentence fit_describe_guesses(const struct log_timeline *t, const struct fit *fit)
{
    struct sentence list = {""}, s = {""};
    if (fit->assumed != 0)
        say_on(&list, t, "; %s", words_faults(t, fit->assumed).text);
    if (fit->no_pre_vote)
        say_on(&list, t, "; that pre-vote is off, because a lone member raised its term");
    if (fit->fitted != NULL)
        say_on(&list, t, "; %s %s, which fits the timing of the logs", t->timing.setting,
               fit->fitted);
    else if (fit->defaults)
        say_on(&list, t, "; the default timeouts");
    if (*list.text != '\0')
        say(&s, t, "It assumes %s.", list.text + 2);
    if (fit->guessed > 0)
        say(&s, t, "The length of %s is an estimate, and a good fit does not prove it.",
            phrase_counted(fit->guessed, "fault").text);
    return s;
}

void fit_print(FILE *out, const struct log_timeline *t, const struct fit *fit, const char *path)
{
    const struct sentence guesses = fit_describe_guesses(t, fit);
    const enum fit_verdict verdict = fit_verdict(t, fit);
    fprintf(out, "\n%s\n", fit_describe(t, fit).text);
    if (*guesses.text != '\0' && verdict != FIT_MISTAKE)
        fprintf(out, "%s%s\n", guesses.text,
                fit->guessed > 0 ? " `conclave probe` measures real stalls." : "");
    if (fit->left_out > 0)
        fprintf(out, "The scenario has no fault for %s; see its comments.\n",
                phrase_counted(fit->left_out, "election").text);
    const bool is_tunable = verdict == FIT_SAME || verdict == FIT_UNTRIED;
    if (assumes_timeouts(fit))
        fprintf(out,
                "The logs do not show the timeouts. `tune` recommends no value until you give "
                "--config%s",
                is_tunable ? " here, or correct `assumed:` in" : " here.\n");
    else if (is_tunable)
        fputs("Look for better settings: conclave tune", out);
    if (verdict == FIT_MISTAKE)
        fputs("Correct the misconfiguration first. Until then, `tune` advises no timeouts for",
              out);
    else if (!is_tunable)
        fputs("`tune` recommends nothing for this incident until you add what is missing to", out);
    shell_put_path(out, path);
    fputc('\n', out);
}

void fit_json(struct json *j, const struct log_timeline *t, const struct fit *fit)
{
#define FIT_VERDICT_KEY(id, key) key,
    static const char *const verdicts[] = {FIT_VERDICTS(FIT_VERDICT_KEY)};
    const struct fit_runs *runs = &fit->runs;
    json_begin(j, "fit", '{');
    json_text(j, "verdict", verdicts[fit_verdict(t, fit)]);
    json_number(j, "seeds", runs->seeds);
    json_real(j, "changes_min", runs->seeds > 0, runs->least);
    json_real(j, "changes_max", runs->seeds > 0, runs->most);
    json_number(j, "lower_bounds", fit->guessed);
    json_number(j, "left_out", fit->left_out);
    json_bool(j, "assumes_size", fit->guessed_size);
    json_bool(j, "assumes_timeouts", assumes_timeouts(fit));
    json_end(j, '}');
}
