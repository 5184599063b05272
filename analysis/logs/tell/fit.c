#include "analysis/base/observed.h"
#include "analysis/base/shell.h"
#include "analysis/logs/tell/words.h"
#include "analysis/runner/batch.h"

#define EVENTS_PER_SEED UINT64_C(200000) /* no further run begins after so many for all seeds */
#define RUN_EVENTS UINT64_C(100000000)   /* a few seconds */
#define SEEDS 50u
#define FLEETING (10 * MILLISECOND)
#define CHANGES_SHARE 5 /* a run may differ by one of so many changes */

struct comparison {
    const struct story *story;
    sim_ns zero, from;
    struct fit_runs *trial;
};

/* The changes of a run that the story need not count. Whether a winner is deposed at once is
 * chance. A leader without a vote that restarts in its old term had no election. */
static uint32_t count_optional(const struct story *s, const struct run_result *r, sim_ns from)
{
    const bool resumes = !s->members[s->leaderships->member].is_voter;
    uint64_t term = 0;
    uint32_t count = 0;
    for (uint32_t i = 0; i < r->leadership_count; i++) {
        const struct leadership_row *l = &r->leaderships[i];
        const bool is_fleeting = l->end - l->begin < FLEETING && l->end < r->ended_at;
        count += l->begin >= from && (is_fleeting || (resumes && l->term <= term));
        term = l->term > term ? l->term : term;
    }
    return count;
}

/* The start of a run is no part of the comparison. Nor is the end of a trouble in which the logs
 * end: the successor of a lost leader, or the last of two leaders. */
static uint32_t count_changes(const struct comparison *w, const struct run_record *record)
{
    const struct story *s = w->story;
    const bool ends_in_outage = s->ending->noticed != TIME_NONE && !s->ends_in_change;
    const sim_ns end = ends_in_outage                                 ? s->ending->noticed
                       : s->harms.of[HARM_TWO_WRITERS].unfinished > 0 ? s->log->end - SECOND
                                                                      : TIME_NONE;
    const sim_ns until = end != TIME_NONE ? end - w->zero : record->result.ended_at + 1;
    if (until <= w->from)
        return 0;
    const uint64_t changes = harms_of(record, w->from).of[HARM_LEADER_CHANGES].count
                             - harms_of(record, until).of[HARM_LEADER_CHANGES].count;
    const uint64_t spare = changes > s->changes ? changes - s->changes : 0;
    const uint64_t unlogged = count_optional(s, &record->result, w->from);
    return (uint32_t) (changes - (spare < unlogged ? spare : unlogged));
}

/* A run can have longer outages, because the logs do not show stalls without an election. */
static enum fit_verdict compare(const struct story *s, const struct harms *run, uint32_t distance,
                                bool ends_in_outage)
{
    if (s->stays_leaderless && !ends_in_outage)
        return FIT_ENDING;
    if (OBSERVED_FACTOR * run->of[HARM_TWO_WRITERS].seconds < s->harms.of[HARM_TWO_WRITERS].seconds)
        return FIT_TWO_LEADERS;
    if (distance > s->changes / CHANGES_SHARE)
        return FIT_CHANGES;
    if (harms_have(&s->harms, HARM_OUTAGE)
        && OBSERVED_FACTOR * harms_time_down(run) + 1 < (double) s->total.min / 1e9)
        return FIT_OUTAGE;
    return FIT_SAME;
}

static bool add_run(void *context, const struct run_record *record)
{
    const struct comparison *w = context;
    struct fit_runs *t = w->trial;
    if (!run_record_is_complete(record))
        return false;
    const uint32_t changes = count_changes(w, record), logged = w->story->changes;
    const uint32_t distance = changes > logged ? changes - logged : logged - changes;
    const struct harms harms = harms_of(record, 0);
    const enum fit_verdict verdict
        = compare(w->story, &harms, distance, harms_end_in_outage(record));
    t->least = t->seeds++ == 0 || changes < t->least ? changes : t->least;
    t->most = changes > t->most ? changes : t->most;
    t->same += verdict == FIT_SAME;
    t->misses[verdict] += verdict != FIT_SAME;
    return true;
}

bool fit_measure(struct fit_runs *trial, const struct story *s, const struct scenario *scenario,
                 sim_ns zero, sim_ns from)
{
    struct batch batch = {scenario,
                          {1, SEEDS},
                          .events_max = RUN_EVENTS,
                          .budget = SEEDS * EVENTS_PER_SEED,
                          .without_hash = true};
    return batch_run(&batch, add_run, &(struct comparison){s, zero, from, trial}, s->log->failure);
}

/* Split votes happen in runs, too. No fault of the scenario stands for the other reasons. */
const struct log_event *fit_foreign_refusal(const struct story *s)
{
    for (const struct period *p = s->periods; p < s->periods + s->period_count; p++) {
        if (p->refusal == NULL)
            continue;
        const enum log_refusal reason = log_pattern(s->log, p->refusal)->refusal;
        const bool is_about_votes = refusal_is_about_votes(reason);
        const bool has_faults = p->leadership->shortage != NULL;
        const bool is_long = p->to - p->from > s->system->patience;
        if (is_about_votes ? p->open && !has_faults : p->open || is_long)
            return p->refusal;
    }
    return NULL;
}

bool fit_matters(const struct story *s)
{
    return harms_worst(&s->harms) != HARM_COUNT && fit_foreign_refusal(s) == NULL && !s->is_broken;
}

enum fit_verdict fit_verdict(const struct story *s, const struct fit *fit)
{
    const struct fit_runs *t = &fit->runs;
    if (s->is_broken)
        return FIT_MISTAKE;
    if (fit_foreign_refusal(s) != NULL)
        return FIT_REFUSAL;
    if (t->seeds == 0)
        return FIT_UNTRIED;
    if (2 * t->same >= t->seeds)
        return FIT_SAME;
    enum fit_verdict usual = FIT_ENDING;
    for (enum fit_verdict v = usual; v < FIT_VERDICT_COUNT; v++)
        usual = t->misses[v] > t->misses[usual] ? v : usual;
    return usual;
}

/* ---- Words ----------------------------------------------------------------------------------- */

struct sentence fit_describe(const struct story *s, const struct fit *fit)
{
    static const char *const differences[FIT_VERDICT_COUNT]
        = {[FIT_MISTAKE] = "no simulation has this misconfiguration",
           [FIT_ENDING] = "the logs end without a leader, and most runs do not",
           [FIT_REFUSAL] = "it lacks the reason why the failover failed",
           [FIT_TWO_LEADERS] = "most runs lack the time with two leaders",
           [FIT_CHANGES] = "most runs have another number of changes",
           [FIT_OUTAGE] = "most runs have much less time without a leader"};
    const enum fit_verdict verdict = fit_verdict(s, fit);
    const struct fit_runs *t = &fit->runs;
    const bool is_harmless = harms_worst(&s->harms) == HARM_COUNT;
    struct sentence text = {""};
    if (verdict == FIT_UNTRIED)
        say(&text, s,
            "Conclave cannot tell whether a scenario reproduces the incident: it could not "
            "simulate these logs in a short time.");
    else if (verdict != FIT_SAME)
        say(&text, s, "The scenario does not reproduce the incident: %s.",
            words_own(s, differences[verdict]).text);
    else if (is_harmless && story_has_warning_sign(s))
        say(&text, s, "The scenario has no fault for the warning signs in these logs.");
    else if (is_harmless && !s->leaderless)
        say(&text, s, "The logs show no change and no outage that a scenario could reproduce.");
    else
        say(&text, s, "The scenario reproduces the incident in %u of %s.", t->same,
            phrase_counted(t->seeds, "run").text);
    if (t->seeds > 0 && verdict != FIT_MISTAKE && s->changes + t->most > 0)
        say(&text, s, "The logs show %s; the simulation gives %u%s (%s).",
            phrase_counted(s->changes, "change").text, t->least,
            t->most > t->least ? phrase_format(" to %u", t->most).text : "",
            phrase_counted(t->seeds, "seed").text);
    return text;
}

struct sentence fit_describe_guesses(const struct story *s, const struct fit *fit)
{
    struct sentence list = {""}, t = {""};
    if (fit->assumed != 0)
        say_on(&list, s, "; %s", words_faults(s, fit->assumed).text);
    if (fit->no_pre_vote)
        say_on(&list, s, "; that pre-vote is off, because a lone member raised its term");
    if (fit->fitted != NULL)
        say_on(&list, s, "; %s %s, which fits the timing of the logs", s->timing.setting,
               fit->fitted);
    else if (fit->defaults)
        say_on(&list, s, "; the default timeouts");
    if (*list.text != '\0')
        say(&t, s, "It assumes %s.", list.text + 2);
    if (fit->guessed > 0)
        say(&t, s, "The length of %s is an estimate, and a good fit does not prove it.",
            phrase_counted(fit->guessed, "fault").text);
    return t;
}

void fit_print(FILE *out, const struct story *s, const struct fit *fit, const char *path)
{
    const struct sentence guesses = fit_describe_guesses(s, fit);
    const enum fit_verdict verdict = fit_verdict(s, fit);
    fprintf(out, "\n%s\n", fit_describe(s, fit).text);
    if (*guesses.text != '\0' && verdict != FIT_MISTAKE)
        fprintf(out, "%s%s\n", guesses.text,
                fit->guessed > 0 ? " `conclave probe` measures real stalls." : "");
    if (fit->left_out > 0)
        fprintf(out, "The scenario has no fault for %s; see its comments.\n",
                phrase_counted(fit->left_out, "change").text);
    if (fit->defaults || fit->fitted != NULL)
        fputs("The logs do not show the timeouts. Without --config, `tune` recommends no value.\n",
              out);
    if (verdict == FIT_SAME || verdict == FIT_UNTRIED)
        fputs("Look for better settings: conclave tune", out);
    else if (verdict == FIT_MISTAKE)
        fputs("Correct the misconfiguration first. Until then, `tune` advises no timeouts for",
              out);
    else
        fputs("`tune` recommends nothing for this incident until you add what is missing to", out);
    shell_put_word(out, path);
    fputc('\n', out);
}

void fit_json(struct json *j, const struct story *s, const struct fit *fit)
{
#define FIT_VERDICT_KEY(id, key) key,
    static const char *const verdicts[] = {FIT_VERDICTS(FIT_VERDICT_KEY)};
#undef FIT_VERDICT_KEY
    const struct fit_runs *t = &fit->runs;
    json_begin(j, "fit", '{');
    json_text(j, "verdict", verdicts[fit_verdict(s, fit)]);
    json_number(j, "seeds", t->seeds);
    json_real(j, "changes_min", t->seeds > 0, t->least);
    json_real(j, "changes_max", t->seeds > 0, t->most);
    json_number(j, "lower_bounds", fit->guessed);
    json_number(j, "left_out", fit->left_out);
    json_end(j, '}');
}
