#include "analysis/problems/problem_checks.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/join.h"
#include "scenarios/language/language.h"
#include "scenarios/language/text/wording.h"

#define WRITE_OUTAGE_FACTOR 1.5 /* times the downtime; a longer write outage is the news */

struct phrase problem_share_words(uint64_t runs, uint64_t all, uint64_t seed)
{
    if (all == 1)
        return (struct phrase){""};
    return phrase_format(" in %s of %s runs (seed %" PRIu64 ")", phrase_count(runs).text,
                         phrase_count(all).text, seed);
}

/* `what` follows the count of a single run. */
static const char *count_words(struct arena *arena, const struct problem_table *t,
                               const struct incidence *i, const char *what)
{
    if (t->runs == 1)
        return arena_format(arena, "%s%s", phrase_count(i->count).text, what);
    return arena_format(arena, "in %s of %s runs; worst %.0f (seed %" PRIu64 ")",
                        phrase_count(i->runs).text, phrase_count(t->runs).text, i->worst, i->seed);
}

/* ---- Outages --------------------------------------------------------------------------------- */

const char *problem_down_words(const struct problem_table *t)
{
    if (!problems_have(&t->problems, PROBLEM_STAYS_DOWN))
        return NULL;
    if (problems_are_unstable(&t->problems))
        return problems_have_many_changes(&t->problems) ? "the leader keeps changing"
                                                        : "outages keep returning";
    if (t->problems.unstable_runs > 0)
        return "the cluster stays down or unstable";
    return t->problems.down == DOWN_UNREADABLE ? "the healed cluster could not be read"
                                               : "the cluster stays down";
}

static bool is_of_writes(const struct problem_table *t)
{
    return t->problems.of_writes && t->sums.never_led == 0
           && problems_time_down(&t->problems) > WRITE_OUTAGE_FACTOR * t->sums.downtime;
}

/* The threshold that the outages have exceeded; or "". */
static struct phrase threshold_words(const struct problem_sums *p)
{
    const struct phrase share = phrase_format("over %.0f %% of the run", 100 * OUTAGE_SHARE_MAX);
    if (p->outage_limit == 0)
        return p->outages_add_up ? share : (struct phrase){""};
    const struct phrase one
        = phrase_format("an outage over %s", phrase_seconds(p->outage_limit).text);
    return p->outages_add_up ? phrase_format("%s, or in total %s,", one.text, share.text) : one;
}

static const char *outages_of_run(struct arena *arena, const struct problem_table *t)
{
    const struct problem_sums *p = &t->sums;
    const struct problem *of = t->problems.of;
    const char *bound
        = of[PROBLEM_OUTAGE].remaining + of[PROBLEM_STAYS_DOWN].remaining > 0 ? "≥ " : "";
    const double writes
        = p->runs_timing_writes > 0 ? p->write_outage : problems_time_down(&t->problems);
    struct phrase amount = phrase_seconds(p->downtime);
    if (is_of_writes(t))
        amount = phrase_format("%s without writes", phrase_seconds(writes).text);
    else if (p->outages.count > 1 && !p->has_stalls)
        amount = phrase_format("%s in %s", amount.text,
                               phrase_counted(p->outages.count, "outage").text);
    if (problem_down_words(t) != NULL)
        return arena_format(arena, "%s%s; %s", bound, amount.text, problem_down_words(t));
    if (p->outage_limit > 0)
        return arena_format(arena, "%s%s (threshold: %s per outage)", bound, amount.text,
                            phrase_seconds(p->outage_limit).text);
    return arena_format(arena, "%s%s%s%s", bound, amount.text, p->outages_add_up ? ", " : "",
                        threshold_words(p).text);
}

static void describe_outages(struct arena *arena, const struct problem_table *t,
                             const struct problem_row *row, struct check_line *line)
{
    const struct problem_sums *p = &t->sums;
    const struct problem *down = &t->problems.of[PROBLEM_STAYS_DOWN];
    const struct phrase share = problem_share_words(row->runs, t->runs, row->seed);
    const char *stays_down = NULL, *start = NULL;
    if (down->runs > 0)
        stays_down = arena_format(arena, "%s%s", problem_down_words(t),
                                  problem_share_words(down->runs, t->runs, down->seed).text);
    if (p->slow_starts.runs > 0)
        start = arena_format(
            arena, "the start took %s%s%s", t->runs > 1 ? "up to " : "",
            phrase_seconds(p->slow_starts.worst).text,
            problem_share_words(p->slow_starts.runs, t->runs, p->slow_starts.seed).text);
    const bool has_threshold = *threshold_words(p).text != '\0';
    line->subject = is_of_writes(t) ? "write_outage.total" : "downtime.total";
    if (down->runs == row->runs)
        line->subject = problem_kind_keys[PROBLEM_STAYS_DOWN];
    line->details = row->work;
    if (p->never_led == row->runs) {
        line->value = arena_format(arena, "never had a usable leader%s", share.text);
        return;
    }
    const bool may_have_long_outages
        = p->is_stored ? p->downtime + p->write_outage > 0 : has_threshold;
    if (!may_have_long_outages && down->runs == 0 && start != NULL) {
        line->subject = "startup_time";
        line->value = start;
        return;
    }
    if (t->runs == 1)
        line->value = outages_of_run(arena, t);
    else if (down->runs == row->runs)
        line->value = stays_down;
    else
        line->value = arena_format(
            arena, "%s%s%s%s", has_threshold ? threshold_words(p).text : "long or frequent outages",
            p->outages_add_up ? " without the longest failover," : "",
            start != NULL ? " or a slow start" : "", share.text);
    if (stays_down != NULL && down->runs < row->runs)
        check_line_explain(arena, line, stays_down);
    if (start != NULL)
        check_line_explain(arena, line, start);
    if (down->runs == 0 && t->problems.of[PROBLEM_OUTAGE].unfinished > 0)
        check_line_explain(arena, line,
                           t->runs == 1 ? "the run ended during an outage"
                                        : "some runs ended during an outage");
}

/* ---- Warnings -------------------------------------------------------------------------------- */

static void describe_changes(struct arena *arena, const struct wording *wording,
                             const struct problem_table *t, struct check_line *line)
{
    const struct problem_sums *p = &t->sums;
    char own[WORDING_TEXT_MAX];
    const char *what = wording_text(own, wording, " replaced a healthy or briefly stalled leader");
    const char *marked = count_words(arena, t, &p->marked_false_failovers, what);
    if (p->flapping.runs > 0) {
        what = wording_text(own, wording, " elections replaced a running leader");
        *line = (struct check_line){MARK_WARN, "flapping",
                                    .value = count_words(arena, t, &p->flapping, what)};
        if (p->marked_false_failovers.runs == 0)
            return;
        line->details = arena_format(arena, "false_failovers: %s", marked);
    } else {
        *line = (struct check_line){MARK_WARN, "false_failovers", .value = marked};
    }
    if (p->false_failovers.count > p->marked_false_failovers.count) {
        const uint64_t more = p->false_failovers.count - p->marked_false_failovers.count;
        check_line_explain(
            arena, line,
            arena_format(arena, "%s more followed a one-time stall", phrase_count(more).text));
    }
}

static struct check_line whole_row(struct arena *arena, const struct problem_row *row)
{
    const size_t length = strcspn(row->text, "\n");
    return (struct check_line){row->topic == TOPIC_INVARIANTS ? MARK_FAIL : MARK_WARN,
                               problem_keys[row->topic], arena_text(arena, row->text, length),
                               .details = row->text + length};
}

struct check_line problem_check(struct arena *arena, const struct wording *wording,
                                const struct problem_table *t, const struct problem_row *row)
{
    sim_assert(row->runs > 0);
    struct check_line line = whole_row(arena, row);
    if (row->topic == TOPIC_INVARIANTS)
        line.details = NULL;
    if (row->topic == TOPIC_STORMS && t->runs == 1)
        line.value = arena_format(arena, "%s, with %s%s", phrase_count(t->sums.storms.count).text,
                                  t->sums.storms.count > 1 ? "up to " : "",
                                  phrase_counted(t->sums.largest_storm.rounds, "round").text);
    if (row->topic == TOPIC_DOWNTIME)
        describe_outages(arena, t, row, &line);
    if (row->topic == TOPIC_LEADER_CHANGES)
        describe_changes(arena, wording, t, &line);
    return line;
}

struct phrase problem_hint(const struct problem_row *row)
{
    sim_assert(row->missing_expectation != NULL);
    return phrase_format("to fail on it, add `%s` to `expect`", row->missing_expectation);
}

void problem_check_add_hint(struct arena *arena, struct check_line *line,
                            const struct problem_row *row)
{
    if (row->missing_expectation != NULL)
        check_line_explain(arena, line, arena_format(arena, "%s", problem_hint(row).text));
}

bool problem_has_only_stale_writes(const struct problem_table *t, const struct scenario *s)
{
    for (uint32_t i = 0; i < scenario_expect_count(s); i++)
        if (expression_has_metric(s->expectations[i].expression, "stale_writes"))
            return false;
    return t->sums.stale_writes.runs > 0 && !problems_have(&t->problems, PROBLEM_SPLIT_BRAIN);
}

struct check_line problem_check_of_stale_writes(struct arena *arena, const struct problem_table *t)
{
    return (struct check_line){
        MARK_WARN, "stale_writes", count_words(arena, t, &t->sums.stale_writes, ""),
        .details = "writes of an old leader arrived after its successor began\n"
                   "to fail on it, add `stale_writes == 0` to `expect`"};
}

void problem_checks_add_excused(struct check_list *list, const struct problem_table *t)
{
    if (t->excused.runs > 0)
        check_list_add_text(list, t->excused.violated_runs > 0 ? MARK_WARN : MARK_NOTE,
                            excused_words(list->arena, &t->excused));
}

/* ---- What did not happen --------------------------------------------------------------------- */

static const char *joined(struct arena *arena, const char *list, const char *item)
{
    if (list == NULL || item == NULL)
        return list == NULL ? item : list;
    return arena_format(arena, "%s; %s", list, item);
}

void problem_checks_add_unchecked(struct check_list *list, const struct problem_table *t,
                                  const char *more)
{
    const char *all = more;
    if (t->sums.runs_with_safety == 0 && !problems_have(&t->problems, PROBLEM_VIOLATION))
        all = joined(list->arena, all, "safety invariants (none declared)");
    else if (t->sums.lacks_exclusive_lease && problems_have(&t->problems, PROBLEM_SPLIT_BRAIN))
        all = joined(list->arena, all, "lease_exclusive (these settings do not promise it)");
    for (unsigned i = 0; i < t->count; i++)
        all = joined(list->arena, all, t->rows[i].unchecked);
    if (all != NULL)
        check_list_add_text(list, MARK_SKIP, arena_format(list->arena, "not checked: %s", all));
}

/* Beside a split brain, "no invariant violation" would reassure. */
static bool is_absent(const struct problem_table *t, const struct problem_row *row)
{
    const struct problem_sums *p = &t->sums;
    switch (row->topic) {
    case TOPIC_INVARIANTS:
        return p->runs_with_safety + p->liveness[LIVENESS_CHECKED] > 0
               && t->excused.violated_runs == 0
               && !problems_have(&t->problems, PROBLEM_SPLIT_BRAIN);
    case TOPIC_SPLIT_BRAIN:
        return !p->hides_split_brain;
    case TOPIC_LOST_WRITES:
        return p->runs_checking_writes == t->runs;
    default:
        return row->topic == TOPIC_STORMS;
    }
}

static bool has_passed(const struct check_list *list, const char *goal)
{
    for (size_t i = 0; i < list->count; i++)
        if (list->lines[i].mark == MARK_PASS && strcmp(list->lines[i].subject, goal) == 0)
            return true;
    return false;
}

void problem_checks_add_absent(struct check_list *list, const struct problem_table *t)
{
    static const struct {
        const char *noun, *goal;
    } topics[TOPIC_COUNT] = {[TOPIC_INVARIANTS] = {"invariant violation", "safety_violations == 0"},
                             [TOPIC_SPLIT_BRAIN] = {"split brain", "split_brain == 0"},
                             [TOPIC_LOST_WRITES] = {"lost write", "lost_writes == 0"},
                             [TOPIC_STORMS] = {"storm", "storms == 0"}};
    const char *nouns[TOPIC_COUNT];
    unsigned count = 0;
    for (const struct problem_row *row = t->rows + t->problem_count; row < t->rows + t->count;
         row++)
        if (is_absent(t, row) && !has_passed(list, topics[row->topic].goal))
            nouns[count++] = topics[row->topic].noun;
    if (count == 0 || t->sums.ended_early.runs > 0)
        return;
    const char *absent = join_list(list->arena, nouns, count, " or ");
    check_list_add_text(list, MARK_OK, arena_format(list->arena, "no %s", absent));
}

void problem_checks_print_all(FILE *out, struct arena *arena, const struct problem_table *t,
                              enum problem_topic first)
{
    struct check_list list = {.arena = arena};
    for (const struct problem_row *row = t->rows; row < t->rows + t->count; row++) {
        if (row->runs == 0 && row->topic < first)
            continue;
        struct check_line line = whole_row(arena, row);
        line.subject = row->label;
        if (row->runs == 0)
            line.mark = MARK_NOTE; /* not OK, because it may not have been measured */
        check_list_add(&list, line);
    }
    check_list_print(out, &list, 2);
}
