/* The verdict on an expectation or a step, as text and as JSON. */
#include <inttypes.h>

#include "analysis/compare/judge/checks.h"

static bool is_open(const struct checked_goal *goal)
{
    return goal->kind == EXPECTED_SOMETIMES && goal->result == CHECK_SKIPPED;
}

static const char *word_of(const struct checked_goal *goal, struct check_rules rules)
{
    if (goal->result == CHECK_SKIPPED)
        return rules.is_shard && is_open(goal) ? "OPEN" : "SKIP";
    return goal->result == CHECK_PASSED ? "PASS" : "FAIL";
}

/* The counts say what they count: runs that passed, or runs that did not. */
void checked_goal_print(FILE *out, struct palette p, const struct checked_goal *goal,
                        struct check_rules rules)
{
    const struct tally *t = &goal->tally;
    const bool sometimes = goal->kind == EXPECTED_SOMETIMES;
    const uint64_t runs = tally_judged(t);
    fputs("  ", out);
    palette_put_verdict(out, p, word_of(goal, rules), 5);
    fprintf(out, " %s%s   (", sometimes ? "sometimes: " : "", goal->text);
    const struct phrase of = phrase_format("of %" PRIu64 " runs", runs);
    if (runs == 1 && sometimes)
        fprintf(out, "%s in the only run", t->passed > 0 ? "true" : "not shown");
    else if (runs == 1 && t->undecided > 0)
        fputs("the only run is undecided", out);
    else if (runs == 1)
        fprintf(out, "the only run %s", t->passed > 0 ? "passed" : "failed");
    else if (sometimes)
        fprintf(out, "true in %" PRIu64 " %s", t->passed, of.text);
    else if (runs == 0)
        fprintf(out, "no run reached it");
    else if (tally_unmet(t) == 0)
        fprintf(out, "%" PRIu64 " %s passed", t->passed, of.text);
    else if (t->failed == 0)
        fprintf(out, "%" PRIu64 " %s undecided", t->undecided, of.text);
    else
        fprintf(out, "%" PRIu64 " %s failed", t->failed, of.text);
    if (!sometimes && t->failed > 0 && t->undecided > 0)
        fprintf(out, ", %" PRIu64 " undecided", t->undecided);
    if (t->unmeasured > 0 && tally_unmet(t) == 0)
        fprintf(out, "; %" PRIu64 " had nothing to measure", t->unmeasured);
    fputs(")\n", out);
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
