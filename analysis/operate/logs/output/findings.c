/* Describes misconfigurations, other findings, and what an excerpt shows. */
#include <inttypes.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/operate/logs/output/words.h"
#include "analysis/problems/misconfiguration.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/wording.h"

static const char *keep(const struct log_timeline *t, const char *text)
{
    return arena_format(t->log->arena, "%s", text);
}

static struct sentence lines_of(const struct log_timeline *t, const struct finding *f)
{
    const struct sentence place = words_line(t, f->file, f->line);
    return f->count > 1 ? said(t, "%" PRIu64 " lines, the first at %s", f->count, place.text)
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
struct sentence words_error(const struct log_timeline *t, const struct finding *f)
{
    const struct log_remark *m = f->remark;
    const char *says = m != NULL ? log_error(t->log, m)->says : "have the same id";
    const size_t before = strcspn(says, "@");
    struct sentence s = said(t, "%s %.*s", words_members(t, &f->who).text, (int) before, says);
    if (m == NULL || says[before] == '\0')
        return s;
    if (m->value[0] != '\0')
        say_on(&s, t, "%s", m->value);
    else if (f->whom.count > 1 && all_of(f).count == f->who.count)
        say_on(&s, t, "each other");
    else if (f->who.count == 1 && f->missed > f->whom.count + 1)
        say_on(&s, t, "%s", phrase_counted(f->missed, t->log->voter).text);
    else if (f->whom.count > 0)
        say_on(&s, t, "%s", words_members(t, &f->whom).text);
    else
        say_on(&s, t, "%s", m->peer[0] != '\0' ? m->peer : "another host");
    say_on(&s, t, "%s", says + before + 1);
    return s;
}

/* ---- Misconfigurations ----------------------------------------------------------------------- */

static struct misconfiguration misconfiguration_of(const struct log_timeline *t,
                                                   const struct finding *f)
{
    const struct member_list all = all_of(f);
    const struct shared_id *shared = &t->log->shared_id;
    const unsigned count = f->remark != NULL ? 1 : shared->count;
    const char **texts = arena_array(t->log->arena, all.count + count, sizeof *texts);
    struct misconfiguration m = {MISCONFIGURATION_IDENTITY, keep(t, words_error(t, f).text),
                                 .check = "Give each member its own id."};
    for (unsigned i = 0; i < all.count; i++)
        texts[i] = t->members[all.list[i]].name;
    for (unsigned i = 0; i < count; i++)
        texts[all.count + i]
            = keep(t, words_line(t, shared->list[i].file, shared->list[i].line).text);
    m.members = (struct misconfiguration_words){texts, all.count};
    m.evidence = (struct misconfiguration_words){texts + all.count, count};
    if (f->remark != NULL) {
        texts[all.count] = keep(t, words_line(t, f->file, f->line).text);
        m.kind = log_error(t->log, f->remark)->misconfiguration;
        m.check = log_error(t->log, f->remark)->hint;
    }
    return m;
}

struct misconfigurations describe_misconfigurations(const struct log_timeline *t)
{
    const uint32_t count = t->is_misconfigured ? t->blamed_count + t->configured.count : 0;
    struct misconfiguration *list = arena_array(t->log->arena, count, sizeof *list);
    for (uint32_t i = 0; i < count; i++)
        list[i] = i < t->blamed_count ? misconfiguration_of(t, &t->findings[i])
                                      : t->configured.list[i - t->blamed_count];
    return (struct misconfigurations){list, count};
}

static void say_problem(struct sentence *s, const struct log_timeline *t)
{
    const struct period *p = t->blamed_period;
    const struct finding *f = t->findings;
    const unsigned count = f->who.count > 1 ? f->who.count : 1;
    const struct phrase who
        = count > 1 ? phrase_counted(count, "member") : phrase_format("A member");
    if (p != NULL && p->state == PERIOD_UNKNOWN)
        say(s, t,
            "The logs do not show who led from %s on. If nobody did, that is probably because",
            words_second(t, t->leaderless_since).text);
    else if (p != NULL)
        say(s, t, "%s from %s %s, probably because", words_state(t, p->state).text,
            words_second(t, p->outage.guessed ? p->to - p->outage.min : p->from).text,
            p->open ? "on" : phrase_format("to %s", words_second(t, p->to).text).text);
    else if (f->rule == RULE_exit_error)
        say(s, t, "%s exited with an error, probably because", who.text);
    else if (f->rule == RULE_outsider_error)
        say(s, t, "%s %s no part in the cluster, probably because", who.text,
            plural(count, "takes", "take"));
    else if (f->rule == RULE_lasting_error)
        say(s, t, "An error that no timeout fixes lasts from %s to the end of the logs:",
            words_second(t, f->from).text);
    else
        say(s, t, "If the cluster has problems, that is probably because");
}

static void add_misconfiguration(struct sentence *s, const struct log_timeline *t,
                                 const struct misconfiguration *m)
{
    struct builder b;
    misconfiguration_write(builder_open(&b, t->log->arena), m);
    say_on(s, t, " %s", builder_close(&b));
}

void say_misconfigurations(struct sentence *s, const struct log_timeline *t)
{
    const struct misconfigurations all = describe_misconfigurations(t);
    if (all.count > 0)
        say_problem(s, t);
    for (uint32_t i = 0; i < all.count; i++) {
        if (i >= t->blamed_count)
            say(s, t, "%s", i > 0 ? "The configuration has an error:" : "of a misconfiguration:");
        else if (i > 0)
            say(s, t, "Also,");
        add_misconfiguration(s, t, &all.list[i]);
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
    [RULE_unknown_warning] = {"{who} logged {warnings} about its peers or its election that "
                              "Conclave does not recognize; read {place}.",
                              NULL},
    [RULE_foreign_stall]
    = {"{system}, whose lines are in the same logs, waited {stall} for its disk ({place}).",
       "Look at the disk first."},
    [RULE_failed_request] = {"{whom} stayed the leader when a requested failover failed at {from}: "
                             "{refusal} ({place}).{no_outage}",
                             NULL},
    [RULE_absent_member] = {"{span}{again}.", NULL},
    [RULE_idle_member] = {"{who} restarted, but no later line shows that {they} rejoined.", NULL},
    [RULE_lost_voters] = {"{error} ({lines}).", NULL}};

/* Appends the value of the placeholder at `at`. */
static void fill_in(struct sentence *s, const struct log_timeline *t, const struct finding *f,
                    const char *at)
{
#define FILL(name, ...) (starts_with(at, name) ? say_on(s, t, __VA_ARGS__) : (void) 0)
    const struct phrase from = words_second(t, later(f->from, 0)), to = words_second(t, f->to);
    const struct phrase times = phrase_counted(f->count, "time");
    const bool lasts = f->to - SECOND >= f->from;
    FILL("{who}", "%s", words_members(t, &f->who).text);
    FILL("{whom}", "%s", words_members(t, &f->whom).text);
    FILL("{refusal}", "%s", words_refusal(t, f->event).text);
    FILL("{no_outage}", "%s", timeline_has_problem(t) ? "" : " No line shows an outage.");
    FILL("{they}", "%s", plural(f->who.count, "it", "they"));
    FILL("{from}", "%s", from.text);
    FILL("{during}", "%s %s", lasts ? phrase_format("from %s to", from.text).text : "at", to.text);
    FILL("{place}", "%s", words_line(t, f->file, f->line).text);
    FILL("{lines}", "%s", lines_of(t, f).text);
    FILL("{again}", "%s",
         f->count > 1 ? phrase_format("; it was unavailable %s in all", times.text).text : "");
    FILL("{warnings}", "%s", phrase_counted(f->count, "warning").text);
    FILL("{event}", "%s", words_event(t, f->event).text);
    FILL("{stall}", "%s", phrase_time(f->event->number).text);
    FILL("{span}", "%s", words_span(t, f->span, true).text);
    FILL("{error}", "%s", words_error(t, f).text);
    if (f->silence > 0)
        FILL("{silence}", ", after it had logged nothing for %s, so it may have stalled itself",
             words_length(f->silence, ROUND_DOWN).text);
    FILL("{store}", "%s", log_store(t->log));
    FILL("{system}", "%s", t->log->store);
}

/* NULL or "": there is none. */
static const char *advice_of(const struct log_timeline *t, const struct finding *f)
{
    if (f->rule == RULE_idle_member)
        return t->system->after_start;
    if (findings[f->rule].advice == NULL && f->event != NULL)
        return log_pattern(t->log, f->event)->hint;
    if (f->missed > 0 && t->last->reason == REFUSAL_VOTES)
        return log_pattern(t->log, t->last->refusal)->hint; /* the votes were not only split */
    if (f->rule == RULE_store_errors && f->who.count > 1)
        return "Check the store, and the network path to it.";
    if (f->rule == RULE_lost_voters)
        return log_error(t->log, f->remark)->hint;
    return findings[f->rule].advice;
}

bool say_findings(struct sentence *s, const struct log_timeline *t, bool warning_signs)
{
    bool advises = false;
    for (const struct finding *f = t->findings + t->blamed_count;
         f < t->findings + t->finding_count; f++) {
        char words[WORDING_TEXT_MAX];
        struct sentence filled = {""};
        const char *at = wording_text(words, &t->log->wording, findings[f->rule].text),
                   *advice = advice_of(t, f);
        if (finding_is_warning_sign(f) != warning_signs)
            continue;
        for (const char *mark; (mark = strchr(at, '{')) != NULL; at = strchr(mark, '}') + 1) {
            say_on(&filled, t, "%.*s", (int) (mark - at), at);
            fill_in(&filled, t, f, mark);
        }
        say(s, t, "%s%s", filled.text, at);
        if (advice != NULL && *advice != '\0')
            say(s, t, "%s", words_own(t, advice).text);
        advises |= advice != NULL && *advice != '\0';
    }
    for (uint32_t i = 0; !warning_signs && !t->is_misconfigured && i < t->configured.count; i++) {
        say(s, t, "The logs do not show its effect, but the configuration has an error:");
        add_misconfiguration(s, t, &t->configured.list[i]);
    }
    return advises;
}

/* ---- Excerpts -------------------------------------------------------------------------------- */

void say_excerpt(struct sentence *s, const struct log_timeline *t)
{
    const char *name = log_system_name(t->log);
    const bool lacks_times = t->log->lines_without_time > 0;
    (void) say_findings(s, t, true);
    (void) say_findings(s, t, false);
    if (t->log->fitting != NULL)
        say(s, t, "These lines fit several systems (%s), and show no election.", t->log->fitting);
    else if (name == NULL)
        say(s, t, "Conclave does not know which system wrote these lines.");
    else if (lacks_times)
        say(s, t, "These lines of %s have no date and time, so Conclave cannot tell who led when.",
            name);
    else
        say(s, t, "These lines of %s show no election, so Conclave cannot tell who led.", name);
    if (!t->is_misconfigured)
        say(s, t, "Conclave found no cause.");
    if (name == NULL)
        say(s, t,
            "For a timeline, give --system, and the log of each member from before the problem "
            "began.");
    else if (lacks_times)
        say(s, t,
            "For a timeline, provide a log with both, as from `kubectl logs --timestamps` or "
            "`journalctl`.");
    else
        say(s, t, "For a timeline, provide %s, from before the problem began.", t->system->bring);
}
