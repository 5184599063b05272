#include "analysis/explain/rounds/mechanism.h"

#include <stdlib.h>

#include "analysis/explain/history/replay.h"
#include "analysis/explain/history/start.h"
#include "analysis/explain/rounds/storm_rounds.h"
#include "analysis/problems/problems.h"
#include "analysis/record/phrase_node.h"
#include "analysis/record/time_scale.h"
#include "scenarios/language/text/wording.h"
#include "sim/cluster/needs.h"

#define REASONS_SHOWN 3u
#define RARE_SHARE 20u /* a reason of less than one in so many rounds gets no words */

/* ---- Failed rounds --------------------------------------------------------------------------- */

static int locate_in_storm(const void *at, const void *row)
{
    const struct storm_row *storm = row;
    return (*(const sim_ns *) at > storm->end) - (*(const sim_ns *) at < storm->begin);
}

static int locate_in_outage(const void *at, const void *row)
{
    const struct outage_row *outage = row;
    return (*(const sim_ns *) at > outage->end) - (*(const sim_ns *) at < outage->begin);
}

static bool is_in_storm(const struct run_result *r, sim_ns at)
{
    return bsearch(&at, r->storms, r->storm_count, sizeof *r->storms, locate_in_storm) != NULL;
}

static bool is_in_outage(const struct run_record *record, sim_ns at)
{
    const struct run_result *r = &record->result;
    const struct outage_row *outage
        = bsearch(&at, r->outages, r->outage_count, sizeof *outage, locate_in_outage);
    return outage != NULL && (outage != r->outages || outage_start_failed(record));
}

/* Of a storm, exactly the rounds that its size counts. */
static bool is_covered(const struct run_record *record, const struct election_row *election,
                       const struct round_row *round)
{
    if (record->result.storm_count == 0)
        return is_in_outage(record, round->started) || is_in_outage(record, election->decided);
    return round->disturbs && !round->is_failover && is_in_storm(&record->result, round->started);
}

static void count_pre_votes(const struct run_record *record, const struct ballots *ballots,
                            struct mechanism *m)
{
    const struct run_result *r = &record->result;
    for (const struct ballot *b = ballots->all; b < ballots->all + ballots->count; b++) {
        const bool failed = b->is_pre_vote && b->outcome == BALLOT_LOST;
        if (failed && is_in_outage(record, b->begin)
            && (r->storm_count == 0 || is_in_storm(r, b->begin))) {
            m->pre_votes++;
            m->reasons[b->reason].count++;
        }
    }
}

/* Within a term, the ballot that speaks for the round comes first. */
static int by_term(const void *a, const void *b)
{
    const struct ballot *x = a, *y = b;
    if (x->term != y->term)
        return x->term < y->term ? -1 : 1;
    if (x->outcome != y->outcome)
        return x->outcome > y->outcome ? -1 : 1;
    if (x->answers != y->answers)
        return x->answers > y->answers ? -1 : 1;
    return (int) x->reason - (int) y->reason;
}

static int by_begin(const void *a, const void *b)
{
    const struct ballot *x = a, *y = b;
    return x->begin != y->begin ? (x->begin < y->begin ? -1 : 1) : by_term(a, b);
}

/* Drops the pre-votes, and gives each other ballot the reason of its term. If a term was won, the
 * rows count its round as failed only because a newer one had begun. */
static void share_reasons(struct ballots *ballots)
{
    struct ballot *all = ballots->all;
    size_t kept = 0;
    for (size_t i = 0; i < ballots->count; i++)
        if (!all[i].is_pre_vote)
            all[kept++] = all[i];
    ballots->count = kept;
    qsort(all, kept, sizeof *all, by_term);
    for (size_t i = 0; i < kept; i++)
        if (i > 0 && all[i - 1].term == all[i].term)
            all[i].reason = all[i - 1].reason;
        else if (all[i].outcome == BALLOT_WON)
            all[i].reason = ROUND_OLDER_TERM;
    qsort(all, kept, sizeof *all, by_begin);
}

/* A round begins with the ballot of its first candidate. */
static struct ballot ballot_of(const struct ballots *ballots, const struct round_row *round)
{
    size_t low = 0, high = ballots->count;
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (ballots->all[middle].begin < round->started)
            low = middle + 1;
        else
            high = middle;
    }
    const bool is_found = low < ballots->count && ballots->all[low].begin == round->started;
    return is_found ? ballots->all[low] : (struct ballot){.reason = ROUND_OTHER};
}

static void count_rounds(const struct run_record *record, const struct ballots *ballots,
                         struct mechanism *m)
{
    const struct run_result *r = &record->result;
    const struct round_row *round = r->rounds;
    sim_ns split_time = 0;
    uint32_t split_count = 0;
    for (uint32_t i = 0; i < r->election_count; i++)
        for (uint32_t k = 1; k <= r->elections[i].rounds; k++, round++) {
            const bool failed
                = k < r->elections[i].rounds || r->elections[i].outcome == ELECTION_FAILED;
            if (!failed || !is_covered(record, &r->elections[i], round))
                continue;
            const struct ballot ballot = ballot_of(ballots, round);
            m->rounds++;
            m->reasons[ballot.reason].count++;
            if (ballot.reason == ROUND_SPLIT_VOTE && ballot.answers > 0) {
                split_time = sim_add(split_time, ballot.took);
                split_count++;
            }
        }
    m->vote_time = split_count > 0 ? split_time / split_count : 0;
}

static int by_count(const void *a, const void *b)
{
    const struct reason_count *x = a, *y = b;
    return x->count != y->count ? (x->count > y->count ? -1 : 1)
                                : (int) x->reason - (int) y->reason;
}

/* ---- A stale leader -------------------------------------------------------------------------- */

/* The longest time for which a leader outlasted the next election, if no outage is longer. */
static void find_stale(const struct run_record *record, struct mechanism *m)
{
    const struct run_result *r = &record->result;
    m->stale_time = sim_times(time_scale_timeout(record->scenario), STALE_TIMEOUTS);
    for (uint32_t i = 0; i < r->outage_count; i++)
        if (r->outages[i].end - r->outages[i].begin > m->stale_time)
            m->stale_time = r->outages[i].end - r->outages[i].begin;
    for (uint32_t i = 0; i + 1 < r->leadership_count; i++) {
        const struct leadership_row *l = &r->leaderships[i];
        if (l->end - l[1].begin > m->stale_time) {
            m->stale = l;
            m->stale_time = l->end - l[1].begin;
        }
    }
}

static void confirm_stale(void *context, const struct world *w)
{
    struct mechanism *m = context;
    if (!world_acts(w, m->stale->node) || world_can_lead(w, m->stale->node))
        m->stale = NULL;
}

bool mechanism_find(const struct run_record *record, struct mechanism *m, struct failure *failure)
{
    struct ballots ballots;
    *m = (struct mechanism){.stale = NULL};
    const struct problems problems = problems_of(record, 0);
    if (!problems_have(&problems, PROBLEM_SPLIT_BRAIN))
        find_stale(record, m);
    for (unsigned i = 0; i < ROUND_REASON_COUNT; i++)
        m->reasons[i].reason = (enum round_reason) i;
    const bool good = ballots_find(record, &ballots, failure);
    if (good && ballots.count > 0) {
        count_pre_votes(record, &ballots, m);
        share_reasons(&ballots);
        count_rounds(record, &ballots, m);
    }
    free(ballots.all);
    qsort(m->reasons, ROUND_REASON_COUNT, sizeof *m->reasons, by_count);
    return good
           && (m->stale == NULL
               || replay_inspect(record, m->stale->end - m->stale_time / 2, confirm_stale, m,
                                 failure));
}

/* ---- Output ---------------------------------------------------------------------------------- */

static void print_counts(FILE *out, const struct run_result *r, const struct mechanism *m)
{
    const uint64_t in_storms = storms_total_rounds(r);
    if (m->rounds > 0 && in_storms > 0)
        fprintf(out, "%s of ", phrase_count(m->rounds).text);
    if (m->rounds > 0)
        fputs(phrase_counted(in_storms > 0 ? in_storms : m->rounds, "round").text, out);
    if (m->rounds > 0 && r->storm_count > 1)
        fputs(" in storms", out);
    if (m->pre_votes > 0)
        fprintf(out, "%s%s", m->rounds > 0 ? " and " : "",
                phrase_counted(m->pre_votes, "pre-vote").text);
}

static void print_reasons(FILE *out, const struct scenario *s, const struct mechanism *m)
{
#define ROUND_REASON_WORDS(name, key, words) words,
    static const char *const words[] = {ROUND_REASONS(ROUND_REASON_WORDS)};
    const uint32_t total = m->rounds + m->pre_votes;
    uint32_t rest = total;
    for (unsigned i = 0; rest > 0; i++) {
        struct reason_count next = m->reasons[i];
        const bool is_minor
            = i == REASONS_SHOWN || next.count < total / RARE_SHARE || next.reason == ROUND_OTHER;
        if (is_minor)
            next = (struct reason_count){ROUND_OTHER, rest};
        fputs(i == 0 ? " failed: " : ", ", out);
        wording_put(out, &s->wording, words[next.reason]);
        if (next.count < total)
            fprintf(out, " (%s)", phrase_count(next.count).text);
        rest -= next.count;
    }
    fputs(".\n", out);
}

void mechanism_print(FILE *out, const struct run_record *record, const struct mechanism *m)
{
    const struct scenario *s = record->scenario;
    if (m->rounds + m->pre_votes > 0) {
        print_counts(out, &record->result, m);
        print_reasons(out, s, m);
    }
    if (m->stale == NULL)
        return;
    wording_print(
        out, &s->wording, "Stale leader for %s%s: %s could not reach %s, but did not resign.\n",
        m->stale->end_reason == LEADERSHIP_RUN_ENDED ? "≥ " : "", phrase_time(m->stale_time).text,
        phrase_node(s, m->stale->node).text, leader_need_texts[needs_of(s).what]);
}

void mechanism_json(struct json *j, const struct mechanism *m)
{
#define ROUND_REASON_KEY(name, key, words) key,
    static const char *const keys[] = {ROUND_REASONS(ROUND_REASON_KEY)};
    json_begin(j, "failed_rounds", '[');
    for (unsigned i = 0; i < ROUND_REASON_COUNT && m->reasons[i].count > 0; i++) {
        json_begin(j, NULL, '{');
        json_text(j, "reason", keys[m->reasons[i].reason]);
        json_number(j, "count", m->reasons[i].count);
        json_end(j, '}');
    }
    json_end(j, ']');
}
