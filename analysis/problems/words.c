#include "analysis/problems/words.h"

#include <ctype.h>

#include "analysis/base/phrase.h"
#include "scenarios/language/text/wording.h"

struct speaker {
    FILE *out;
    const struct wording *wording;
    const struct harms *harms;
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

/* For each run that shows the harm. */
static struct phrase times(uint64_t count, uint64_t runs)
{
    const double mean = (double) count / (double) runs;
    if (count == runs)
        return phrase_format("once");
    if (count == 2 * runs)
        return phrase_format("twice");
    return phrase_format(count % runs == 0 || mean >= 10 ? "%.0f times" : "%.1f times", mean);
}

static void say_down(struct speaker *s, const struct harm *h)
{
    const struct phrase remaining = phrase_seconds(h->remaining);
    const bool keeps_changing = harms_have_many_changes(s->harms);
    if (s->harms->restless_runs > 0 && !harms_are_restless(s->harms)) {
        say(s, "the cluster stays down or %s, and waiting does not help",
            keeps_changing ? "keeps changing its leader" : "has one outage after another");
        return;
    }
    switch (s->harms->down) {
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
    case DOWN_RESTLESS:
        say(s, keeps_changing ? "the leader keeps changing" : "outages keep returning");
        break;
    case DOWN_UNREADABLE:
        say(s, "the healed cluster could not be read until the end of the run");
        return;
    }
    say(s, ", and waiting does not help");
}

static void say_two_writers(struct speaker *s, const struct harm *h)
{
    const struct phrase mean = phrase_seconds(h->seconds / (double) h->runs);
    /* Rounded up, so that it is never 0. */
    const struct phrase stale = phrase_counted((h->stale_writes + h->runs - 1) / h->runs, "write");
    if (!harms_have_overlap(s->harms)) {
        say(s, "a delayed stale leader committed %s, up to %s after its successor took over",
            stale.text, phrase_seconds(h->longest).text);
        return;
    }
    if (h->unfinished == h->count)
        say(s, "two leaders could commit for the remaining %s (split brain)",
            phrase_seconds(h->remaining).text);
    else
        say(s, "two leaders could commit for %s (split brain)%s", mean.text,
            h->unfinished > 0 ? ", and still could at the end" : "");
    if (h->by_design)
        say(s, ", because a leader needs no quorum");
    if (h->stale_writes > 0)
        say(s, ", and a delayed stale leader committed %s", stale.text);
}

static void say_outages(struct speaker *s, const struct harm *h)
{
    const char *missing = s->harms->of_writes ? "writes" : "a usable leader";
    const struct phrase remaining = phrase_seconds(h->remaining);
    if (s->harms->runs == 1 && s->harms->down == DOWN_NEVER_LED) {
        say(s, "the run ended after %s, before the cluster had a usable leader", remaining.text);
        return;
    }
    if (harms_are_restless(s->harms) && s->harms->restless_runs == s->harms->runs) {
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

static void say_changes(struct speaker *s, const struct harm *h)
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

static void say_harm(struct speaker *s, enum harm_kind kind)
{
    const struct harm *h = &s->harms->of[kind];
    sim_assert(h->runs > 0);
    if (s->harms->runs > 1 && h->runs == s->harms->runs)
        say(s, "in all %s, ", phrase_counted(h->runs, "run").text);
    else if (s->harms->runs > 1)
        say(s, "in %s of %s, ", phrase_count(h->runs).text,
            phrase_counted(s->harms->runs, "run").text);
    switch (kind) {
    case HARM_BROKEN_PROMISE:
        say(s, "the algorithm violated an invariant");
        return;
    case HARM_STAYS_DOWN:
        say_down(s, h);
        return;
    case HARM_TWO_WRITERS:
        say_two_writers(s, h);
        return;
    case HARM_LOST_WRITES:
        say(s, "up to %s of acknowledged writes were lost%s%s", phrase_seconds(h->longest).text,
            h->count > h->runs ? " at a time" : "",
            h->by_design ? ", because replication is asynchronous" : "");
        return;
    case HARM_OUTAGE:
        say_outages(s, h);
        return;
    case HARM_LEADER_CHANGES:
        say_changes(s, h);
        return;
    case HARM_COUNT:
        break;
    }
    sim_unreachable();
}

void harm_write(FILE *out, const struct wording *wording, const struct harms *harms,
                enum harm_kind kind)
{
    say_harm(&(struct speaker){out, wording, harms, .capital = false}, kind);
}

void harm_write_opening(FILE *out, const struct wording *wording, const struct harms *harms,
                        enum harm_kind kind)
{
    say_harm(&(struct speaker){out, wording, harms, .capital = true}, kind);
}

void harm_write_sentence(FILE *out, const struct wording *wording, const struct harms *harms,
                         enum harm_kind kind)
{
    harm_write_opening(out, wording, harms, kind);
    fputc('.', out);
}

/* ---- JSON ------------------------------------------------------------------------------------ */

void harm_write_json(struct json *j, const struct harms *harms, enum harm_kind kind,
                     const char *variant)
{
    const struct harm *h = &harms->of[kind];
    const bool lasts = kind != HARM_BROKEN_PROMISE && kind != HARM_LEADER_CHANGES;
    sim_assert(h->runs > 0);
    json_begin(j, NULL, '{');
    json_text(j, "harm", harm_keys[kind]);
    if (variant != NULL)
        json_text(j, "variant", variant);
    json_unsigned(j, "runs", h->runs);
    json_unsigned(j, "of_runs", harms->runs);
    json_real(j, "count", true, (double) h->count / (double) h->runs);
    json_real(j, "seconds", lasts, h->seconds / (double) h->runs);
    json_real(j, "longest", h->longest > 0, h->longest);
    json_real(j, "remaining", h->unfinished > 0, h->remaining);
    json_bool(j, "by_design", h->by_design);
    json_unsigned(j, "restless_runs", kind == HARM_STAYS_DOWN ? harms->restless_runs : 0);
    json_end(j, '}');
}

void harms_write_json(struct json *j, const struct harms *harms)
{
    json_begin(j, "harms", '[');
    for (unsigned kind = 0; kind < HARM_COUNT; kind++)
        if (harms_have(harms, kind))
            harm_write_json(j, harms, kind, NULL);
    json_end(j, ']');
}
