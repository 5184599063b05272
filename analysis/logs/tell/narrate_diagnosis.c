/* Puts the diagnosis into words, and tells what an excerpt shows. */
#include <inttypes.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/mistake.h"
#include "analysis/base/phrase.h"
#include "analysis/logs/tell/narrate.h"
#include "scenarios/language/text/wording.h"

#define FACTS_SHOWN 8u

static const char *place_of(const struct story *s, uint32_t file, uint32_t line)
{
    return builder_format(s->log->arena, "%s:%u", s->log->files[file].name, line);
}

const char *narrate_separator(unsigned index, unsigned count)
{
    if (index == 0)
        return "";
    return index + 1 == count ? " and " : ", ";
}

void narrate_put_members(FILE *out, const struct story *s, const struct member_list *l)
{
    if (l->count == 0)
        fputs(s->members[0].title, out);
    for (unsigned i = 0; i < l->count; i++)
        fprintf(out, "%s%s", narrate_separator(i, l->count), s->members[l->list[i]].title);
}

/* Whether there are several of `some`, and `all` has each of them. */
static bool are_among(const struct member_list *some, const struct member_list *all)
{
    struct member_list both = *all;
    for (unsigned i = 0; i < some->count; i++)
        member_list_add(&both, some->list[i]);
    return some->count > 1 && both.count == all->count;
}

/* "e2 and e3 rejected a certificate". In `says`, @ stands for whom the writers could not reach. */
static const char *clause_of(const struct story *s, const struct error_group *g)
{
    const char *says = s->log->patterns->list[g->first->pattern].says;
    const size_t before = strcspn(says, "@");
    struct builder b;
    FILE *out = builder_open(&b, s->log->arena);
    narrate_put_members(out, s, &g->writers);
    fprintf(out, " %.*s", (int) before, says);
    if (says[before] == '\0')
        return builder_close(&b);
    if (g->first->value[0] != '\0')
        fputs(g->first->value, out);
    else if (are_among(&g->targets, &g->writers))
        fputs("each other", out);
    else if (g->targets.count > 0)
        narrate_put_members(out, s, &g->targets);
    else
        fputs(g->first->peer[0] != '\0' ? g->first->peer : "another host", out);
    fputs(says + before + 1, out);
    return builder_close(&b);
}

static void put_lines(FILE *out, const struct story *s, const struct error_group *g)
{
    const char *place = place_of(s, g->first->file, g->first->line);
    if (g->lines == 1)
        fprintf(out, " (%s)", place);
    else
        fprintf(out, " (%" PRIu64 " lines, the first at %s)", g->lines, place);
}

const char *narrate_errors(const struct story *s, const struct error_group *g)
{
    struct builder b;
    FILE *out = builder_open(&b, s->log->arena);
    fputs(clause_of(s, g), out);
    put_lines(out, s, g);
    return builder_close(&b);
}

/* ---- Mistakes -------------------------------------------------------------------------------- */

static bool list_shared_id(const struct story *s, struct mistake *m)
{
    const struct shared_id *t = &s->log->shared_id;
    const char **names = arena_array(s->log->arena, 2 * (size_t) t->count, sizeof *names);
    struct builder b;
    if (names == NULL)
        return false;
    FILE *out = builder_open(&b, s->log->arena);
    for (unsigned i = 0; i < t->count; i++) {
        names[i] = s->members[t->list[i].member].name;
        names[t->count + i] = place_of(s, t->list[i].file, t->list[i].line);
        fprintf(out, "%s%s", narrate_separator(i, t->count), s->members[t->list[i].member].title);
    }
    fputs(" have the same id", out);
    *m = (struct mistake){MISTAKE_IDENTITY,
                          builder_close(&b),
                          {names, t->count},
                          {names + t->count, t->count},
                          "Give each member its own id."};
    return true;
}

static bool list_error(const struct story *s, const struct error_group *g, struct mistake *m)
{
    const struct pattern *p = &s->log->patterns->list[g->first->pattern];
    struct member_list all = g->writers;
    for (unsigned i = 0; i < g->targets.count; i++)
        member_list_add(&all, g->targets.list[i]);
    const char **names = arena_array(s->log->arena, all.count + 1, sizeof *names);
    if (names == NULL)
        return false;
    for (unsigned i = 0; i < all.count; i++)
        names[i] = s->members[all.list[i]].name;
    names[all.count] = place_of(s, g->first->file, g->first->line);
    *m = (struct mistake){
        p->mistake, clause_of(s, g), {names, all.count}, {names + all.count, 1}, p->hint};
    return true;
}

bool narrate_list_mistakes(struct story *s)
{
    struct diagnosis *d = &s->diagnosis;
    const struct mistakes *configured = &d->configured;
    struct mistake *list
        = arena_array(s->log->arena, BLAMED_MAX + 1 + configured->count, sizeof *list);
    uint32_t count = 0;
    if (list == NULL || (d->blames_shared_id && !list_shared_id(s, &list[count++])))
        return false;
    for (unsigned i = 0; i < d->blamed_count; i++)
        if (!list_error(s, &d->blamed[i], &list[count++]))
            return false;
    d->logged_count = count;
    for (uint32_t i = 0; i < configured->count; i++)
        list[count++] = configured->list[i];
    d->mistakes = (struct mistakes){list, d->trouble != TROUBLE_NONE ? count : 0};
    return true;
}

/* ---- The first sentences --------------------------------------------------------------------- */

static void put_period(FILE *out, const struct story *s, const struct period *p)
{
    const char *words = "No leader";
    if (p->state == PERIOD_TWO_LEADERS)
        words = "Two leaders";
    else if (p->state == PERIOD_UNKNOWN)
        words = "The logs show no leader";
    wording_put(out, &s->log->wording, words);
    if (s->leadership_count == 0)
        fputs(" at any time", out);
    else if (p->open)
        fprintf(out, " from %s on", narrate_second(s, s->diagnosis.since).text);
    else
        fprintf(out, " from %s to %s", narrate_second(s, p->from).text,
                narrate_second(s, p->to).text);
    fputs(", probably because ", out);
}

static void put_trouble(FILE *out, const struct story *s)
{
    const struct diagnosis *d = &s->diagnosis;
    const unsigned count = d->blamed->writers.count > 1 ? d->blamed->writers.count : 1;
    const struct phrase members
        = count > 1 ? phrase_counted(count, "member") : phrase_format("A member");
    if (d->period != NULL)
        put_period(out, s, d->period);
    else if (d->blamed_count == 0 || d->trouble == TROUBLE_EXCERPT)
        fputs("If the cluster is in trouble, that is probably because ", out);
    else if (d->trouble == TROUBLE_EXIT)
        fprintf(out, "%s exited with an error, probably because ", members.text);
    else if (d->trouble == TROUBLE_LEFT_OUT)
        fprintf(out, "%s %s no part in the cluster, probably because ", members.text,
                plural(count, "takes", "take"));
    else
        fprintf(out, "An error that no timeout cures lasts from %s to the end of the logs: ",
                narrate_second(s, d->blamed->first->first).text);
}

static void put_mistakes(FILE *out, const struct story *s)
{
    const struct diagnosis *d = &s->diagnosis;
    put_trouble(out, s);
    for (uint32_t i = 0; i < d->mistakes.count; i++) {
        const struct mistake *m = &d->mistakes.list[i];
        if (i >= d->logged_count)
            fputs(i > 0 ? "The configuration has a mistake: "
                        : "of a mistake in the configuration: ",
                  out);
        else if (i > 0)
            fputs("Also, ", out);
        if (i < d->blamed_count) {
            fputs(m->says, out);
            put_lines(out, s, &d->blamed[i]);
            fprintf(out, ". %s", mistake_check(m));
        } else {
            mistake_write(out, m);
        }
        fputc(' ', out);
    }
}

static void put_store_stall(FILE *out, const struct story *s)
{
    const struct log_event *e = &s->log->store_stall;
    if (e->number <= 0)
        return;
    fprintf(out,
            "Look at the disk first: %s, whose lines are in the same logs, waited %s for it (%s). ",
            s->log->store, phrase_time(e->number).text, narrate_place(s, e).text);
}

const char *narrate_mistakes(const struct story *s)
{
    struct builder b;
    FILE *out = builder_open(&b, s->log->arena);
    if (s->diagnosis.mistakes.count > 0)
        put_mistakes(out, s);
    put_store_stall(out, s);
    return builder_close(&b);
}

/* ---- Hints ----------------------------------------------------------------------------------- */

static void put_lone_doubt(FILE *out, const struct story *s)
{
    const struct log_event *e = s->diagnosis.lone_doubt;
    const char *hint = log_pattern(s->log, e)->hint;
    wording_print(out, &s->log->wording, " %s held the leader for down for %s",
                  s->members[e->who].title,
                  phrase_estimate((double) s->diagnosis.lone_doubt_length / 1e9, ROUND_DOWN).text);
    fprintf(out, " (%s), but too few %ss agreed, so no failover began.", narrate_place(s, e).text,
            s->system->observer);
    if (hint != NULL && s->diagnosis.mistakes.count == 0)
        fprintf(out, " %s", hint);
}

static void put_members_away(FILE *out, const struct story *s)
{
    const struct diagnosis *d = &s->diagnosis;
    if (d->stranger != NULL)
        fprintf(out,
                " %s asked %s for its vote in vain (%s). No log belongs to this address. If no "
                "server has it, the stored list of members is out of date.",
                s->members[d->stranger->who].title, d->stranger->peer,
                place_of(s, d->stranger->file, d->stranger->line));
    if (d->away.first != NULL && d->stranger == NULL && *narrate_members(s) == '\0') {
        fprintf(out, " %s could not reach ", s->members[d->away.first->who].title);
        narrate_put_members(out, s, &d->away.targets);
        put_lines(out, s, &d->away);
        fputs("; that tells who was away, but not why.", out);
    }
    if (d->idle.count > 0) {
        fputc(' ', out);
        narrate_put_members(out, s, &d->idle);
        fputs(" started again, but no later line shows that ", out);
        fputs(plural(d->idle.count, "it took part.", "they took part."), out);
        if (s->system->after_start != NULL)
            fprintf(out, " %s", s->system->after_start);
    }
}

const char *narrate_hints(const struct story *s)
{
    const struct diagnosis *d = &s->diagnosis;
    struct builder b;
    FILE *out = builder_open(&b, s->log->arena);
    if (d->lone_doubt != NULL)
        put_lone_doubt(out, s);
    if (d->obstacle != NULL)
        fprintf(out, " Also, %s (%s). %s", narrate_event(s, d->obstacle).text,
                narrate_place(s, d->obstacle).text, log_pattern(s->log, d->obstacle)->hint);
    if (d->unheard != NULL)
        fprintf(out,
                " At %s, %s (%s). If the other one ran all the time, they do not hear each other "
                "reliably: check the firewalls and the network between them.",
                narrate_second(s, d->unheard->at).text, narrate_event(s, d->unheard).text,
                narrate_place(s, d->unheard).text);
    put_members_away(out, s);
    if (d->exit != NULL)
        fprintf(out, " %s exited with an error that Conclave does not know; read %s.",
                s->members[d->exit->who].title, place_of(s, d->exit->file, d->exit->line));
    if (d->warning != NULL)
        fprintf(out,
                " A warning that Conclave does not know began with the trouble, and need not be "
                "its cause; read %s.",
                place_of(s, d->warning->file, d->warning->line));
    for (unsigned i = 0; i < d->aside_count; i++) {
        const struct log_remark *first = d->asides[i].first;
        if (first == d->stranger)
            continue;
        fprintf(out, " %s", narrate_errors(s, &d->asides[i]));
        if (first->is_open && log_error(s->log, first)->hint != NULL)
            fprintf(out, ", to the end of the logs. %s", log_error(s->log, first)->hint);
        else
            fputs("; the logs do not tell whether that mattered.", out);
    }
    for (uint32_t i = 0; d->trouble == TROUBLE_NONE && i < d->configured.count; i++) {
        fputs(" The logs do not show its effect, but the configuration has a mistake: ", out);
        mistake_write(out, &d->configured.list[i]);
    }
    return builder_close(&b);
}

const char *narrate_warning_signs(const struct story *s)
{
    const struct diagnosis *d = &s->diagnosis;
    struct builder b;
    FILE *out = builder_open(&b, s->log->arena);
    if (d->store_error != NULL) {
        fputs("Requests of ", out);
        narrate_put_members(out, s, &d->store_error_writers);
        const bool lasts = d->last_store_error->at - d->store_error->at >= SECOND;
        fprintf(out, " to %s failed %s %s",
                s->system->store != NULL ? s->system->store : "the store", lasts ? "from" : "at",
                narrate_second(s, d->store_error->at).text);
        if (lasts)
            fprintf(out, " to %s", narrate_second(s, d->last_store_error->at).text);
        fprintf(out, " (%s). ", narrate_place(s, d->store_error).text);
    }
    if (d->suspicion != NULL)
        fprintf(out, "%s, and no later line shows its return. ", narrate_span(s, d->suspicion));
    if (d->own_warning != NULL)
        fprintf(
            out,
            "%s wrote %s about its peers or its election that Conclave does not know; read %s. ",
            s->members[d->own_warning->who].title,
            phrase_counted(d->own_warning->count, "warning").text,
            place_of(s, d->own_warning->file, d->own_warning->line));
    return builder_close(&b);
}

/* ---- Excerpts -------------------------------------------------------------------------------- */

struct facts {
    const char *told[FACTS_SHOWN];
    unsigned count;
    bool has_more;
};

static void put_fact(FILE *out, struct facts *f, const struct story *s, const struct log_event *e,
                     const char *place)
{
    const char *text = builder_format(s->log->arena, "%s", narrate_event(s, e).text);
    for (unsigned i = 0; i < f->count; i++)
        if (strcmp(f->told[i], text) == 0)
            return;
    f->has_more |= f->count == FACTS_SHOWN;
    if (f->has_more)
        return;
    fprintf(out, "%s%s (%s)", f->count == 0 ? " They show: " : "; ", text, place);
    f->told[f->count++] = text;
}

static void put_facts(FILE *out, const struct story *s)
{
    const struct log_remarks *all = &s->log->remarks;
    struct facts f = {0};
    for (const struct log_event *e = s->log->events; e < s->log->events_end && !f.has_more; e++)
        if (e->kind != LINE_RUNS && e->kind != LINE_DIALS
            && (s->diagnosis.away.first == NULL || e->peer == 0))
            put_fact(out, &f, s, e, narrate_place(s, e).text);
    for (const struct log_remark *m = all->list; m < all->list + all->count && !f.has_more; m++)
        if (log_is_untimed_event(s->log, m)) {
            const struct log_event e = {.kind = (uint8_t) s->log->patterns->list[m->pattern].kind,
                                        .pattern = m->pattern,
                                        .who = m->who,
                                        .peer = m->target};
            put_fact(out, &f, s, &e, place_of(s, m->file, m->line));
        }
    if (f.count > 0)
        fputs(f.has_more ? "; and more." : ".", out);
}

const char *narrate_excerpt(const struct story *s)
{
    const char *name = log_system_name(s->log);
    struct builder b;
    FILE *out = builder_open(&b, s->log->arena);
    fputs(narrate_mistakes(s), out);
    if (s->log->fitting != NULL)
        fprintf(out, "These lines fit several systems (%s), and show no election.",
                s->log->fitting);
    else if (name == NULL)
        fputs("Conclave does not know which system wrote these lines.", out);
    else if (s->log->lines_without_time > 0)
        fprintf(out,
                "These lines of %s have no date and time, so Conclave cannot tell who led when, or "
                "how long an outage was.",
                name);
    else
        fprintf(out,
                "These lines of %s show no election, so Conclave cannot tell whether the cluster "
                "had a leader.",
                name);
    put_facts(out, s);
    fputs(narrate_hints(s), out);
    if (name == NULL)
        fputs(" For more, give --system, and the log of each member from before the trouble began.",
              out);
    else if (s->log->lines_without_time > 0)
        fputs(" For more, bring a log with both, such as that of `kubectl logs --timestamps` or "
              "`journalctl`.",
              out);
    else
        fprintf(out, " For more, bring %s, from before the trouble began.", s->system->bring);
    return builder_close(&b);
}
