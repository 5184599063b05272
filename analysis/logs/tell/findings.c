/* Puts mistakes and other findings into words, and tells what an excerpt shows. */
#include <inttypes.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/mistake.h"
#include "analysis/logs/tell/words.h"
#include "scenarios/language/text/wording.h"

static const char *keep(const struct story *s, const char *text)
{
    return builder_format(s->log->arena, "%s", text);
}

static struct sentence lines_of(const struct story *s, const struct finding *f)
{
    const struct sentence place = words_line(s, f->file, f->line);
    return f->count > 1 ? said(s, "%" PRIu64 " lines, the first at %s", f->count, place.text)
                        : place;
}

static struct member_list all_of(const struct finding *f)
{
    struct member_list all = f->who;
    for (unsigned i = 0; i < f->whom.count; i++)
        member_list_add(&all, f->whom.list[i]);
    return all;
}

/* In `says`, @ stands for whom the writers could not reach. */
struct sentence words_error(const struct story *s, const struct finding *f)
{
    const struct log_remark *m = f->remark;
    const char *says = m != NULL ? log_error(s->log, m)->says : "have the same id";
    const size_t before = strcspn(says, "@");
    struct sentence t = said(s, "%s %.*s", words_members(s, &f->who).text, (int) before, says);
    if (m == NULL || says[before] == '\0')
        return t;
    if (m->value[0] != '\0')
        say_on(&t, s, "%s", m->value);
    else if (f->whom.count > 1 && all_of(f).count == f->who.count)
        say_on(&t, s, "each other");
    else if (f->who.count == 1 && f->missed > f->whom.count + 1)
        say_on(&t, s, "%s", phrase_counted(f->missed, s->log->voter).text);
    else if (f->whom.count > 0)
        say_on(&t, s, "%s", words_members(s, &f->whom).text);
    else
        say_on(&t, s, "%s", m->peer[0] != '\0' ? m->peer : "another host");
    say_on(&t, s, "%s", says + before + 1);
    return t;
}

/* ---- Mistakes -------------------------------------------------------------------------------- */

static struct mistake mistake_of(const struct story *s, const struct finding *f)
{
    const struct member_list all = all_of(f);
    const struct shared_id *shared = &s->log->shared_id;
    const unsigned count = f->remark != NULL ? 1 : shared->count;
    const char **texts = arena_array(s->log->arena, all.count + count, sizeof *texts);
    struct mistake m = {MISTAKE_IDENTITY, keep(s, words_error(s, f).text),
                        .check = "Give each member its own id."};
    if (texts == NULL)
        return m;
    for (unsigned i = 0; i < all.count; i++)
        texts[i] = s->members[all.list[i]].name;
    for (unsigned i = 0; i < count; i++)
        texts[all.count + i]
            = keep(s, words_line(s, shared->list[i].file, shared->list[i].line).text);
    m.members = (struct mistake_words){texts, all.count};
    m.evidence = (struct mistake_words){texts + all.count, count};
    if (f->remark != NULL) {
        texts[all.count] = keep(s, words_line(s, f->file, f->line).text);
        m.kind = log_error(s->log, f->remark)->mistake;
        m.check = log_error(s->log, f->remark)->hint;
    }
    return m;
}

struct mistakes narrate_mistakes(const struct story *s)
{
    const uint32_t count = s->is_broken ? s->blamed_count + s->configured.count : 0;
    struct mistake *list = arena_array(s->log->arena, count, sizeof *list);
    for (uint32_t i = 0; list != NULL && i < count; i++)
        list[i] = i < s->blamed_count ? mistake_of(s, &s->findings[i])
                                      : s->configured.list[i - s->blamed_count];
    return (struct mistakes){list, list != NULL ? count : 0};
}

static void say_trouble(struct sentence *t, const struct story *s)
{
    const struct period *p = s->broken;
    const struct finding *f = s->findings;
    const unsigned count = f->who.count > 1 ? f->who.count : 1;
    const struct phrase who
        = count > 1 ? phrase_counted(count, "member") : phrase_format("A member");
    if (p != NULL && s->ending->old == NULL)
        say(t, s, "The logs show no leader at any time, probably because");
    else if (p == s->last && s->leaderless)
        say(t, s,
            p->state == PERIOD_UNKNOWN ? "The logs show no leader from %s on, probably because"
                                       : "No leader from %s on, probably because",
            words_second(s, s->leaderless_since).text);
    else if (p != NULL)
        say(t, s, "%s from %s to %s, probably because", words_state(s, p->state).text,
            words_second(s, p->from).text, words_second(s, p->to).text);
    else if (f->rule == RULE_exit_error)
        say(t, s, "%s exited with an error, probably because", who.text);
    else if (f->rule == RULE_outsider_error)
        say(t, s, "%s %s no part in the cluster, probably because", who.text,
            plural(count, "takes", "take"));
    else if (f->rule == RULE_lasting_error)
        say(t, s, "An error that no timeout fixes lasts from %s to the end of the logs:",
            words_second(s, f->from).text);
    else
        say(t, s, "If the cluster has problems, that is probably because");
}

static void add_mistake(struct sentence *t, const struct story *s, const struct mistake *m)
{
    struct builder b;
    mistake_write(builder_open(&b, s->log->arena), m);
    say_on(t, s, " %s", builder_close(&b));
}

void say_mistakes(struct sentence *t, const struct story *s)
{
    const struct mistakes all = narrate_mistakes(s);
    if (all.count > 0)
        say_trouble(t, s);
    for (uint32_t i = 0; i < all.count; i++) {
        if (i >= s->blamed_count)
            say(t, s, "%s", i > 0 ? "The configuration has an error:" : "of a misconfiguration:");
        else if (i > 0)
            say(t, s, "Also,");
        add_mistake(t, s, &all.list[i]);
    }
}

/* ---- Other findings -------------------------------------------------------------------------- */

/* Without advice here, that of the line's pattern counts. */
static const struct {
    const char *text, *advice;
} findings[RULE_COUNT] = {
    [RULE_store_errors] = {"Requests of {who} to {store} failed {during} ({place}){silence}.", ""},
    [RULE_lasting_absence] = {"{span}, and no later line shows its return.", NULL},
    [RULE_stray_election]
    = {"At {from}, {event} ({place}), and no leader change explains that.", NULL},
    [RULE_unknown_warning] = {"{who} wrote {warnings} about its peers or its election that "
                              "Conclave does not know; read {place}.",
                              NULL},
    [RULE_foreign_stall]
    = {"{system}, whose lines are in the same logs, waited {stall} for its disk ({place}).",
       "Look at the disk first."},
    [RULE_absent_member] = {"{span}{again}.", NULL},
    [RULE_idle_member]
    = {"{who} started again, but no later line shows that {they} took part.", NULL},
    [RULE_lost_voters] = {"{error} ({lines}).", NULL}};

/* Appends the value of the placeholder at `at`. */
static void fill_in(struct sentence *t, const struct story *s, const struct finding *f,
                    const char *at)
{
#define FILL(name, ...)                                                                            \
    (strncmp(at, name, strlen(name)) == 0 ? say_on(t, s, __VA_ARGS__) : (void) 0)
    const struct phrase from = words_second(s, later(f->from, 0)), to = words_second(s, f->to);
    const struct phrase times = phrase_counted(f->count, "time");
    const bool lasts = f->to - SECOND >= f->from;
    FILL("{who}", "%s", words_members(s, &f->who).text);
    FILL("{they}", "%s", plural(f->who.count, "it", "they"));
    FILL("{from}", "%s", from.text);
    FILL("{during}", "%s %s", lasts ? phrase_format("from %s to", from.text).text : "at", to.text);
    FILL("{place}", "%s", words_line(s, f->file, f->line).text);
    FILL("{lines}", "%s", lines_of(s, f).text);
    FILL("{again}", "%s",
         f->count > 1 ? phrase_format("; it was away %s in all", times.text).text : "");
    FILL("{warnings}", "%s", phrase_counted(f->count, "warning").text);
    FILL("{event}", "%s", words_event(s, f->event).text);
    FILL("{stall}", "%s", phrase_time(f->event->number).text);
    FILL("{span}", "%s", words_span(s, f->span, true).text);
    FILL("{error}", "%s", words_error(s, f).text);
    if (f->silence > 0)
        FILL("{silence}", ", after it had logged nothing for %s, so it may have stalled itself",
             words_length(f->silence, ROUND_DOWN).text);
    FILL("{store}", "%s", log_store(s->log));
    FILL("{system}", "%s", s->log->store);
}

/* NULL or "": there is none. */
static const char *advice_of(const struct story *s, const struct finding *f)
{
    if (f->rule == RULE_idle_member)
        return s->system->after_start;
    if (findings[f->rule].advice == NULL && f->event != NULL)
        return log_pattern(s->log, f->event)->hint;
    const struct pattern *refusal
        = s->last->refusal != NULL ? log_pattern(s->log, s->last->refusal) : NULL;
    if (f->missed > 0 && refusal != NULL && refusal->refusal == REFUSAL_VOTES)
        return refusal->hint; /* the votes were not only split */
    if (f->rule == RULE_store_errors && f->who.count > 1)
        return "Check the store, and the network path to it.";
    if (f->rule == RULE_lost_voters)
        return log_error(s->log, f->remark)->hint;
    return findings[f->rule].advice;
}

bool say_findings(struct sentence *t, const struct story *s, bool warning_signs)
{
    bool advises = false;
    for (const struct finding *f = s->findings + s->blamed_count;
         f < s->findings + s->finding_count; f++) {
        char words[WORDING_TEXT_MAX];
        struct sentence filled = {""};
        const char *at = wording_text(words, &s->log->wording, findings[f->rule].text),
                   *advice = advice_of(s, f);
        if (finding_is_warning_sign(f) != warning_signs)
            continue;
        for (const char *mark; (mark = strchr(at, '{')) != NULL; at = strchr(mark, '}') + 1) {
            say_on(&filled, s, "%.*s", (int) (mark - at), at);
            fill_in(&filled, s, f, mark);
        }
        say(t, s, "%s%s", filled.text, at);
        if (advice != NULL && *advice != '\0')
            say(t, s, "%s", words_own(s, advice).text);
        advises |= advice != NULL && *advice != '\0';
    }
    for (uint32_t i = 0; !warning_signs && !s->is_broken && i < s->configured.count; i++) {
        say(t, s, "The logs do not show its effect, but the configuration has an error:");
        add_mistake(t, s, &s->configured.list[i]);
    }
    return advises;
}

/* ---- Excerpts -------------------------------------------------------------------------------- */

void say_excerpt(struct sentence *t, const struct story *s)
{
    const char *name = log_system_name(s->log);
    const bool lacks_times = s->log->lines_without_time > 0;
    (void) say_findings(t, s, true);
    (void) say_findings(t, s, false);
    if (s->log->fitting != NULL)
        say(t, s, "These lines fit several systems (%s), and show no election.", s->log->fitting);
    else if (name == NULL)
        say(t, s, "Conclave does not know which system wrote these lines.");
    else if (lacks_times)
        say(t, s, "These lines of %s have no date and time, so Conclave cannot tell who led when.",
            name);
    else
        say(t, s, "These lines of %s show no election, so Conclave cannot tell who led.", name);
    if (!s->is_broken)
        say(t, s, "Conclave found no cause.");
    if (name == NULL)
        say(t, s,
            "For more, give --system, and the log of each member from before the problem began.");
    else if (lacks_times)
        say(t, s,
            "For more, bring a log with both, such as that of `kubectl logs --timestamps` or "
            "`journalctl`.");
    else
        say(t, s, "For more, bring %s, from before the problem began.", s->system->bring);
}
