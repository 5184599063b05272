/* Puts the histories of the members into words. */
#include "analysis/base/builder.h"
#include "analysis/base/observed.h"
#include "analysis/logs/tell/narrate.h"
#include "scenarios/language/text/wording.h"

#define MEMBERS_TOLD 3u

static void put_place(FILE *out, const struct story *s, const struct sighting *line)
{
    fprintf(out, " (%s)", narrate_line(s, line->file, line->line).text);
}

static void put_state(FILE *out, const struct story *s, const struct member_span *span)
{
    if (span->state == MEMBER_NEVER_JOINED) {
        fputs("ran, but did not join,", out);
    } else if (span->state == MEMBER_DOWN) {
        const bool restarts = span->last->kind == SEEN_START && span->to - span->from < SECOND;
        fputs(restarts ? "restarted" : "was down", out);
    } else {
        const bool refuses = span->first->kind == SEEN_REFUSAL && span->witnesses.count == 1;
        fputs(refuses ? "refused connections of " : "was unreachable for ", out);
        narrate_put_members(out, s, &span->witnesses);
    }
}

static void put_times(FILE *out, const struct story *s, const struct member_span *span)
{
    const bool is_instant = span->to - span->from < SECOND && span->to != s->log->end;
    fprintf(out, " %s %s", is_instant ? "at" : "from", narrate_second(s, span->from).text);
    if (span->to == s->log->end)
        fputs(" to the end of the logs", out);
    else if (!is_instant)
        fprintf(out, " to %s%s", span->last->kind == SEEN_REFUSAL ? "at least " : "",
                narrate_second(s, span->to).text);
}

const char *narrate_span(const struct story *s, const struct member_span *span)
{
    struct builder b;
    FILE *out = builder_open(&b, s->log->arena);
    fprintf(out, "%s ", s->members[span->member].title);
    put_state(out, s, span);
    put_times(out, s, span);
    put_place(out, s, span->first);
    return builder_close(&b);
}

/* The most frequent failed connection of a member while it did not join. */
static void put_obstacle(FILE *out, const struct story *s, const struct member_span *span)
{
    const struct log_remarks *all = &s->log->remarks;
    const struct log_remark *best = NULL;
    for (const struct log_remark *m = all->list; m < all->list + all->count; m++) {
        const bool is_meanwhile
            = m->who == span->member && m->first <= span->to && m->last >= span->from;
        const bool is_named = m->value[0] != '\0' && log_error(s->log, m) != NULL;
        if (is_meanwhile && is_named && (best == NULL || m->count > best->count))
            best = m;
    }
    if (best == NULL)
        return;
    struct error_group group = {0};
    error_group_add(&group, best);
    fprintf(out, " Meanwhile, %s.", narrate_errors(s, &group));
    if (log_error(s->log, best)->hint != NULL)
        fprintf(out, " %s", log_error(s->log, best)->hint);
}

const char *narrate_shortage(const struct story *s, const struct shortage_of_voters *v)
{
    struct builder b;
    FILE *out = builder_open(&b, s->log->arena);
    bool is_certain = true;
    for (unsigned i = 0; i < v->count; i++) {
        const struct member_span *span = v->absent[i];
        fprintf(out, "%s%s ", narrate_separator(i, v->count), s->members[span->member].title);
        put_state(out, s, span);
        fprintf(out, " from %s", narrate_second(s, span->from).text);
        put_place(out, s, span->first);
        is_certain &= span->state != MEMBER_UNREACHABLE;
    }
    const char *noun = s->system->observer != NULL ? s->system->observer : "member";
    const uint32_t left = v->voters - v->count;
    fprintf(out, ". So %s%u of %s %s %s, which is no majority%s.", left > 0 ? "only " : "", left,
            phrase_counted(v->voters, noun).text, plural(left, "was", "were"),
            is_certain ? "left" : "in reach",
            v->is_guess ? " (the number of all is a guess from the lines)" : "");
    for (unsigned i = 0; i < v->count; i++)
        if (v->absent[i]->state == MEMBER_NEVER_JOINED)
            put_obstacle(out, s, v->absent[i]);
    return builder_close(&b);
}

static bool is_told(const struct story *s, const struct member_span *span)
{
    const struct period *p = narrate_main_shortage(s);
    for (unsigned i = 0; p != NULL && i < p->shortage->count; i++)
        if (p->shortage->absent[i] == span)
            return true;
    return span == s->diagnosis.suspicion;
}

/* True: the member has a sentence. */
static bool put_member(FILE *out, const struct story *s, const struct history *h, bool *is_deaf)
{
    const struct member_span *worst = NULL;
    uint32_t times[MEMBER_DOWN + 1] = {0};
    for (const struct member_span *span = h->spans; span < h->spans_end; span++) {
        if (!absence_matters(s, span))
            continue;
        times[span->state]++;
        const bool ran = story_was_running(s, span);
        if ((absence_ends_leadership(s, span) && !ran) || is_told(s, span))
            continue;
        if (worst == NULL || span->to - span->from > worst->to - worst->from)
            worst = span;
    }
    if (worst == NULL)
        return false;
    const bool ran = story_was_running(s, worst);
    fprintf(out, " %s%s", narrate_span(s, worst), ran ? ", although it ran" : "");
    if (times[worst->state] > 1)
        fprintf(out, "; it was %s %s in all", worst->state == MEMBER_DOWN ? "down" : "unreachable",
                phrase_counted(times[worst->state], "time").text);
    fputc('.', out);
    if (worst->state == MEMBER_NEVER_JOINED)
        put_obstacle(out, s, worst);
    *is_deaf |= ran;
    return true;
}

const char *narrate_members(const struct story *s)
{
    struct builder b;
    FILE *out = builder_open(&b, s->log->arena);
    bool is_deaf = false;
    for (uint32_t m = 1, told = 0; m <= s->log->member_count && told < MEMBERS_TOLD; m++)
        told += !s->clocks_differ && put_member(out, s, &s->histories.of[m], &is_deaf);
    if (is_deaf && s->diagnosis.mistakes.count == 0)
        fputs(" If members run but do not hear each other, check ports and firewalls.", out);
    return builder_close(&b);
}

/* ---- Faults that look alike ------------------------------------------------------------------ */

const char *narrate_possible_faults(const struct story *s, const struct leadership *c)
{
    static const char *const tests[POSSIBLE_FAULT_COUNT] = {
        [POSSIBLE_PAUSE] = "any line that the old leader wrote meanwhile rules out a pause",
        [POSSIBLE_DISK_STALL] = "a line about a slow write shows the disk",
        [POSSIBLE_FOLLOWER_CUT] = "repeated candidacies of one follower show that it was cut off",
        [POSSIBLE_STORE] = "errors of another member at that time show the store",
        [POSSIBLE_OTHERS_LOST] = "the logs of the others show whether they ran",
        [POSSIBLE_CRASH] = "a later line of the same process rules out its end"};
    const unsigned count = (unsigned) __builtin_popcount(c->possible);
    if (count < 2)
        return "";
    struct builder b;
    FILE *out = builder_open(&b, s->log->arena);
    fputs("The lines allow ", out);
    possible_faults_write(out, c->possible, " or ");
    const char *before = ". To tell them apart: ";
    for (unsigned f = 0; f < POSSIBLE_FAULT_COUNT; f++)
        if ((c->possible >> f & 1) != 0 && tests[f] != NULL) {
            fputs(before, out);
            wording_put(out, &s->log->wording, tests[f]);
            before = "; ";
        }
    fputc('.', out);
    return builder_close(&b);
}
