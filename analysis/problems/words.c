#include "analysis/problems/words.h"

#include <ctype.h>

#include "analysis/base/phrase.h"
#include "scenarios/language/text/wording.h"

struct speaker {
    FILE *out;
    const struct wording *wording;
    const struct problems *problems;
    bool capital; /* the next text begins a sentence */
};

__attribute__((format(printf, 2, 3))) static void say(struct speaker *s, const char *format, ...)
{
    char text[WORDING_TEXT_MAX], worded[WORDING_TEXT_MAX];
    va_list arguments;
    va_start(arguments, format);
    (void) vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    const char *words = wording_text(worded, s->wording, text);
    if (s->capital && *words != '\0')
        fputc(toupper((unsigned char) *words++), s->out);
    fputs(words, s->out);
    s->capital = false;
}

/* For each run that shows the problem. */
static struct phrase times(uint64_t count, uint64_t runs)
{
    const double mean = (double) count / (double) runs;
    if (count == runs)
        return phrase_format("once");
    if (count == 2 * runs)
        return phrase_format("twice");
    return phrase_format(count % runs == 0 || mean >= 10 ? "%.0f times" : "%.1f times", mean);
}

static void say_down(struct speaker *s, const struct problem *h)
{
    const struct phrase remaining = phrase_seconds(h->remaining);
    const bool keeps_changing = problems_have_many_changes(s->problems);
    if (s->problems->unstable_runs > 0 && !problems_are_unstable(s->problems)) {
        say(s, "the cluster stays down or %s",
            keeps_changing ? "keeps changing its leader" : "has one outage after another");
        return;
    }
    switch (s->problems->down) {
    case DOWN_NO_LEADER:
        say(s, "the cluster stays down: it did not recover in the remaining %s", remaining.text);
        break;
    case DOWN_NO_WRITES:
        say(s,
            "the cluster stays down: it has a leader, but no write succeeded in the remaining %s",
            remaining.text);
        break;
    case DOWN_NEVER_LED:
        say(s, "the cluster stays down: it never had a usable leader");
        break;
    case DOWN_UNSTABLE:
        say(s, keeps_changing ? "the leader keeps changing" : "outages keep returning");
        break;
    case DOWN_UNREADABLE:
        say(s, "the healed cluster could not be read until the end of the run");
        break;
    }
}

void problem_write_prognosis(FILE *out, const struct run_record *record)
{
    const struct longer_run *longer = &record->longer;
    if (record->prognosis == PROGNOSIS_STAYS_DOWN && longer->length > 0)
        fprintf(out, " It stays down in a longer run of %s, too.",
                phrase_time(longer->length).text);
    else if (longer->last_outage > 0)
        fprintf(out, " In a longer run without new faults, this outage ends after %s%s.",
                phrase_time(longer->last_outage).text,
                record->prognosis == PROGNOSIS_UNSTABLE ? ", but the cluster fails again" : "");
}

const char *problem_design(const struct problem *split_brain)
{
    return split_brain->keeps_address ? "the old leader's machine keeps the address"
                                      : "a leader needs no quorum";
}

static void say_split_brain(struct speaker *s, const struct problem *h)
{
    /* The delays of late writes are a part of `seconds`, but no time with two leaders. */
    const struct phrase mean = phrase_seconds(h->seconds / (double) h->runs);
    struct phrase time = {""};
    if (h->stale_incidents == 0)
        time = phrase_format(" for %s", mean.text);
    char words[WORDING_TEXT_MAX];
    /* Rounded up, so that it is never 0. */
    const struct phrase stale = phrase_counted((h->stale_writes + h->runs - 1) / h->runs, "write");
    if (!problems_have_overlap(s->problems)) {
        say(s, "a delayed stale leader committed %s, up to %s after its successor took over",
            stale.text, phrase_seconds(h->longest).text);
        return;
    }
    if (h->unfinished == h->count)
        say(s, "two leaders could commit for the remaining %s (split brain)",
            phrase_seconds(h->remaining).text);
    else
        say(s, "two leaders could commit%s (split brain)%s", time.text,
            h->unfinished > 0 ? ", and still could at the end" : "");
    if (h->by_design)
        say(s, ", because %s", wording_text(words, s->wording, problem_design(h)));
    if (h->stale_writes > 0)
        say(s, ", and a delayed stale leader committed %s", stale.text);
}

static void say_outages(struct speaker *s, const struct problem *h)
{
    const char *missing = s->problems->of_writes ? "writes" : "a usable leader";
    const struct phrase remaining = phrase_seconds(h->remaining);
    if (s->problems->runs == 1 && s->problems->down == DOWN_NEVER_LED) {
        say(s, "the run ended after %s, before the cluster had a usable leader", remaining.text);
        return;
    }
    if (problems_are_unstable(s->problems) && s->problems->unstable_runs == s->problems->runs) {
        /* In a storm, it means nothing that the run ended during one of the outages. */
        say(s, "the cluster was without %s for %s", missing,
            phrase_seconds(h->seconds / (double) h->runs).text);
        return;
    }
    if (h->unfinished > 0 && h->longest == 0) {
        say(s, "the cluster was without %s, and did not recover in the remaining %s", missing,
            remaining.text);
        return;
    }
    say(s, "the cluster was without %s for %s", missing,
        phrase_seconds(h->seconds / (double) h->runs).text);
    if (h->seconds - h->longest > 1e-9 && h->unfinished == 0)
        say(s, " (at most %s at a time)", phrase_seconds(h->longest).text);
    if (h->unfinished > 0)
        say(s, ", and did not recover from %s outage in the remaining %s",
            h->runs == 1 ? "the last" : "one", remaining.text);
}

static void say_changes(struct speaker *s, const struct problem *h)
{
    const uint64_t moves = h->count - h->same_leader;
    if (h->same_leader == 0)
        say(s, "the leader changed %s", times(h->count, h->runs).text);
    else if (moves == 0)
        say(s, "the same leader was elected again%s%s", h->count == h->runs ? "" : " ",
            h->count == h->runs ? "" : times(h->count, h->runs).text);
    else if (h->runs == 1)
        say(s, "the leader changed %s, and the same leader was elected again %s",
            times(moves, 1).text, times(h->same_leader, 1).text);
    else
        say(s, "the leader changed or was elected again %s", times(h->count, h->runs).text);
}

static void say_problem(struct speaker *s, enum problem_kind kind)
{
    const struct problem *h = &s->problems->of[kind];
    sim_assert(h->runs > 0);
    if (s->problems->runs > 1 && h->runs == s->problems->runs)
        say(s, "in all %s, ", phrase_counted(h->runs, "run").text);
    else if (s->problems->runs > 1)
        say(s, "in %s of %s, ", phrase_count(h->runs).text,
            phrase_counted(s->problems->runs, "run").text);
    switch (kind) {
    case PROBLEM_VIOLATION:
        say(s, "the algorithm violated an invariant");
        return;
    case PROBLEM_STAYS_DOWN:
        say_down(s, h);
        return;
    case PROBLEM_SPLIT_BRAIN:
        say_split_brain(s, h);
        return;
    case PROBLEM_LOST_WRITES:
        say(s, "up to %s of acknowledged writes were lost%s%s", phrase_seconds(h->longest).text,
            h->count > h->runs ? " at a time" : "",
            h->by_design ? ", because replication is asynchronous" : "");
        return;
    case PROBLEM_OUTAGE:
        say_outages(s, h);
        return;
    case PROBLEM_LEADER_CHANGES:
        say_changes(s, h);
        return;
    case PROBLEM_COUNT:
        break;
    }
    sim_unreachable();
}

void problem_write(FILE *out, const struct wording *wording, const struct problems *problems,
                   enum problem_kind kind)
{
    say_problem(&(struct speaker){out, wording, problems, .capital = false}, kind);
}

void problem_write_opening(FILE *out, const struct wording *wording,
                           const struct problems *problems, enum problem_kind kind)
{
    say_problem(&(struct speaker){out, wording, problems, .capital = true}, kind);
}

void problem_write_sentence(FILE *out, const struct wording *wording,
                            const struct problems *problems, enum problem_kind kind)
{
    problem_write_opening(out, wording, problems, kind);
    fputc('.', out);
}

/* ---- JSON ------------------------------------------------------------------------------------ */

void problem_write_json(struct json *j, const struct problems *problems, enum problem_kind kind,
                        const char *variant)
{
    const struct problem *h = &problems->of[kind];
    const bool lasts = kind != PROBLEM_VIOLATION && kind != PROBLEM_LEADER_CHANGES;
    sim_assert(h->runs > 0);
    json_begin(j, NULL, '{');
    json_text(j, "harm", problem_kind_keys[kind]);
    if (variant != NULL)
        json_text(j, "variant", variant);
    json_unsigned(j, "runs", h->runs);
    json_unsigned(j, "of_runs", problems->runs);
    json_real(j, "count", true, (double) h->count / (double) h->runs);
    json_real(j, "seconds", lasts, h->seconds / (double) h->runs);
    json_real(j, "longest", h->longest > 0, h->longest);
    json_real(j, "remaining", h->unfinished > 0, h->remaining);
    json_bool(j, "by_design", h->by_design);
    json_unsigned(j, "restless_runs", kind == PROBLEM_STAYS_DOWN ? problems->unstable_runs : 0);
    json_end(j, '}');
}

void problems_write_json(struct json *j, const struct problems *problems)
{
    json_begin(j, "harms", '[');
    for (unsigned kind = 0; kind < PROBLEM_COUNT; kind++)
        if (problems_have(problems, kind))
            problem_write_json(j, problems, kind, NULL);
    json_end(j, ']');
}
