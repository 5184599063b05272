/* The verdict on an expectation or a step, as text and as JSON. */
#include <inttypes.h>

#include "analysis/checks/checks.h"
#include "analysis/problems/demands.h"

static bool is_open(const struct checked_goal *goal)
{
    return goal->kind == EXPECTED_SOMETIMES && goal->result == CHECK_SKIPPED
           && !goal->holds_elsewhere;
}

static struct phrase unmet_words(const struct tally *t)
{
    const uint64_t runs = tally_judged(t);
    const char *verb = t->failed > 0 ? "violated" : "undecided";
    if (runs == 1)
        return phrase_format("%s", verb);
    const struct phrase words = phrase_format("%s in %" PRIu64 " of %" PRIu64 " runs", verb,
                                              t->failed > 0 ? t->failed : t->undecided, runs);
    if (t->failed == 0 || t->undecided == 0)
        return words;
    return phrase_format("%s, undecided in %" PRIu64, words.text, t->undecided);
}

static struct phrase tally_words(const struct checked_goal *goal)
{
    const struct tally *t = &goal->tally;
    const struct phrase runs = phrase_counted(tally_judged(t) + t->unreached, "run");
    if (goal->kind == EXPECTED_SOMETIMES)
        return phrase_format("true in %" PRIu64 " of %s", t->passed, runs.text);
    if (tally_unmet(t) > 0)
        return unmet_words(t);
    if (goal->is_moot && t->unmeasured == t->passed)
        return phrase_format(NO_FAILOVER_DEMANDED);
    if (t->unmeasured > 0)
        return phrase_format("in %s; %" PRIu64 " had nothing to measure",
                             phrase_counted(t->passed - t->unmeasured, "run").text, t->unmeasured);
    if (t->unreached > 0)
        return phrase_format("in the %" PRIu64 " of %s that reached it", t->passed, runs.text);
    return phrase_format("in %s%s", t->passed > 1 ? "all " : "", runs.text);
}

/* An expectation that a run leaves undecided gives the exit status 1, so its mark is FAIL. */
struct check_line checked_goal_line(struct arena *arena, const struct checked_goal *goal,
                                    struct check_rules rules)
{
    static const enum check_mark marks[] = {[CHECK_PASSED] = MARK_PASS,
                                            [CHECK_SKIPPED] = MARK_SKIP,
                                            [CHECK_UNDECIDED] = MARK_FAIL,
                                            [CHECK_FAILED] = MARK_FAIL};
    struct check_line line = {marks[goal->result], goal->text,
                              .value = arena_format(arena, "%s", tally_words(goal).text)};
    if (goal->kind == EXPECTED_SOMETIMES)
        line.subject = arena_format(arena, "sometimes: %s", goal->text);
    else if (goal->result == CHECK_SKIPPED)
        line.value = goal->skipped;
    if (goal->holds_elsewhere)
        return (struct check_line){MARK_PASS, line.subject, .value = goal->skipped};
    if (is_open(goal) && rules.is_shard)
        line.details = "another shard must show it";
    return line;
}

void checked_goal_put(struct json *j, const struct checked_goal *goal)
{
    const struct tally *t = &goal->tally;
    const char *outcome = goal->result >= CHECK_UNDECIDED ? "failed" : "passed";
    json_text(j, "text", goal->text);
    json_bool(j, "sometimes", goal->kind == EXPECTED_SOMETIMES);
    json_text(j, "outcome", is_open(goal) ? "open" : outcome);
    json_unsigned(j, "passed_runs", t->passed);
    json_unsigned(j, "runs", tally_judged(t));
    json_unsigned(j, "undecided_runs", t->undecided);
    json_unsigned(j, "unmeasured_runs", t->unmeasured);
}

void checks_put_expectations(struct json *j, const struct checks *checks)
{
    json_begin(j, "expectations", '[');
    for (size_t i = 0; i < checks->expectation_count; i++) {
        json_begin(j, NULL, '{');
        checked_goal_put(j, &checks->expectations[i].all);
        json_end(j, '}');
    }
    json_end(j, ']');
}
