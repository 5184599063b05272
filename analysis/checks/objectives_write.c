/* The verdicts on objectives as text, JSON and JUnit's test cases. */
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "analysis/checks/objectives.h"
#include "analysis/problems/demands.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/periods.h"
#include "scenarios/language/text/units.h"
#include "scenarios/language/warnings/unmeasured.h"

static const struct {
    const char *word, *key;
    enum check_mark mark;
} results[] = {
    [OBJECTIVE_PASS] = {"PASS", "passed", MARK_PASS},
    [OBJECTIVE_TOO_FEW_RUNS] = {"too few runs", "too_few_runs", MARK_UNDECIDED},
    [OBJECTIVE_NOT_TESTED] = {"not tested", "not_tested", MARK_UNDECIDED},
    [OBJECTIVE_FAIL] = {"FAIL", "failed", MARK_FAIL},
};

const char *objective_result_word(enum objective_result result)
{
    return results[result].word;
}

const char *objective_result_key(enum objective_result result)
{
    return results[result].key;
}

/* "d", "min", "30d" */
static struct phrase period_text(double seconds)
{
    const sim_ns period = llround(fmin(seconds * (double) SECOND, 0x1p63 - 1024)); /* must fit */
    char text[UNIT_TEXT_MAX];
    write_duration(text, period);
    const bool is_unit = text[0] == '1' && is_letter(text[1]);
    return phrase_format("%s", period == TIME_YEAR ? "year"
                               : period == MINUTE  ? "min"
                                                   : text + is_unit);
}

/* "1.1/d", or "12 min/30d" for an error budget. */
static struct phrase rate_text(const struct objective_verdict *v, double amount)
{
    if (amount == 0)
        return phrase_format("0");
    const bool is_monthly = v->is_of_estimate && v->per == RATE_MONTH_DAYS * DAY_SECONDS;
    const struct phrase period = is_monthly ? phrase_format("month") : period_text(v->per);
    if (v->metric->unit == UNIT_SECONDS)
        return phrase_format("%s/%s", phrase_seconds(amount).text, period.text);
    return phrase_format(amount < 10 ? "%.2g/%s" : "%.0f/%s", amount, period.text);
}

struct phrase objective_value(const struct objective_verdict *v)
{
    if (v->samples == 0)
        return phrase_format("-");
    if (v->rate_cell != NULL)
        return phrase_format("%s", v->rate_cell);
    if (v->per == 0)
        return metric_value_text(v->metric->unit, v->estimate.value, v->estimate.at_least);
    return phrase_format("%s%s", v->estimate.at_least ? "≥ " : "",
                         rate_text(v, v->estimate.value).text);
}

/* "" if there is none. */
static struct phrase interval_text(const struct objective_verdict *v)
{
    if (v->per == 0)
        return metric_interval_text(v->metric->unit, v->estimate.low, v->estimate.high);
    if (isinf(v->estimate.high) || v->rate_cell != NULL)
        return (struct phrase){""};
    return phrase_format("%s .. %s", rate_text(v, v->estimate.low).text,
                         rate_text(v, v->estimate.high).text);
}

struct phrase objective_uptime_words(double uptime)
{
    return phrase_format("; `uptime` leaves out the start, and meets the limit with %s",
                         phrase_metric(UNIT_RATIO, uptime).text);
}

/* What limits the interval, and what helps; or "". */
static struct phrase caveat_of(const struct objective_verdict *v)
{
    if (v->endless > 0)
        return phrase_format("; %" PRIu64 " did not recover", v->endless);
    if (v->uptime > 0)
        return objective_uptime_words(v->uptime);
    if (v->result == OBJECTIVE_PASS && v->unseen > 0)
        return phrase_format("; assumes that an unseen outage lasts at most %s",
                             phrase_estimate(v->unseen, ROUND_DOWN).text);
    if (v->result != OBJECTIVE_TOO_FEW_RUNS)
        return (struct phrase){""};
    if (v->is_sequential)
        return phrase_format("; --runs auto ended at a failure, or at its limit");
    if (v->runs_needed > v->runs)
        return phrase_format("; needs up to %" PRIu64 " runs: use --runs auto", v->runs_needed);
    return phrase_format("; use --runs auto");
}

/* Why no estimate decides the objective; or NULL. */
static const char *lack_of_estimate(struct arena *arena, const struct objective_verdict *v)
{
    const struct phrase runs = phrase_counted(v->runs, "run");
    if (v->never_led > 0)
        return arena_format(arena, "%" PRIu64 " of %s never had a leader", v->never_led, runs.text);
    if (v->never_wrote > 0)
        return arena_format(arena, "%" PRIu64 " of %s had no successful write", v->never_wrote,
                            runs.text);
    if (v->ended_early > 0)
        return arena_format(arena, "%" PRIu64 " of %s ended early", v->ended_early, runs.text);
    if (v->obstacle != NULL)
        return v->obstacle;
    if (v->is_moot)
        return NO_FAILOVER_DEMANDED;
    /* These counts have a value in every run in which they can vary. */
    const char *constant = constant_reason(CONSTANTS_ALL, v->metric->name);
    if (v->samples == 0 && constant != NULL)
        return constant;

    if (v->samples == 0)
        return arena_format(arena, "no sample of %s in %s", v->metric->name, runs.text);
    return NULL;
}

/* What the estimate rests on. */
static struct phrase basis_of(const struct objective_verdict *v)
{
    const struct phrase runs = phrase_counted(v->runs, "run");
    if (v->is_of_estimate)
        return phrase_format("estimated%s", v->leader_words != NULL ? v->leader_words : "");
    if (metric_estimate(v->metric) == ESTIMATE_QUANTILE)
        return phrase_counted(v->samples, "sample");
    return v->samples < v->runs ? phrase_format("%" PRIu64 " of %s", v->samples, runs.text) : runs;
}

const char *objective_evidence(struct arena *arena, const struct objective_verdict *v)
{
    const char *lack = lack_of_estimate(arena, v);
    if (lack != NULL)
        return lack;
    const struct phrase interval = interval_text(v);
    const struct phrase counted = basis_of(v);
    return arena_format(arena, "%s%s%s%s%s, %s%s", v->is_joined ? v->metric->name : "",
                        v->is_joined ? " is " : "", objective_value(v).text,
                        *interval.text == '\0' ? "" : ", 95 % interval ", interval.text,
                        counted.text, caveat_of(v).text);
}

struct check_line objective_line(struct arena *arena, const struct objective_verdict *v)
{
    struct check_line line
        = {results[v->result].mark, v->text, .value = lack_of_estimate(arena, v)};
    const char *word = line.mark == MARK_UNDECIDED ? results[v->result].word : "";
    if (line.mark == MARK_UNDECIDED && v->is_of_estimate)
        word = "undecided";
    if (line.value != NULL) {
        line.value = arena_format(arena, "%s%s%s", word, *word != '\0' ? ": " : "", line.value);
        return line;
    }
    line.value
        = arena_format(arena, "%s%s", v->rate_cell != NULL ? "" : "is ", objective_value(v).text);
    if (v->is_joined)
        line.value = arena_format(arena, "%s %s", v->metric->name, line.value);
    if (*interval_text(v).text != '\0')
        line.value
            = arena_format(arena, "%s (95 %% interval %s)", line.value, interval_text(v).text);
    if (v->leader_words != NULL)
        line.value = arena_format(arena, "%s%s", line.value, v->leader_words);
    line.details = arena_format(arena, "%s%s", word, caveat_of(v).text);
    line.details += strspn(line.details, "; ");
    if (v->repeat != NULL)
        line.details = arena_format(arena, "see one: %s", v->repeat);
    return line;
}

void objectives_add_lines(struct check_list *list, const struct objective_verdicts *verdicts,
                          enum objective_result from)
{
    for (size_t i = 0; i < verdicts->count; i++)
        if (verdicts->all[i].result >= from)
            check_list_add(list, objective_line(list->arena, &verdicts->all[i]));
}

void objectives_put(struct json *j, const struct objective_verdicts *verdicts)
{
    json_begin(j, "objectives", '[');
    for (size_t i = 0; i < verdicts->count; i++) {
        const struct objective_verdict *v = &verdicts->all[i];
        json_begin(j, NULL, '{');
        json_text(j, "text", v->text);
        json_text(j, "verdict", results[v->result].key);
        json_text(j, "metric", v->metric->name);
        json_real(j, "limit", true, v->limit);
        json_real(j, "per_seconds", v->per > 0, v->per);
        json_real(j, "estimate", v->samples > 0, v->estimate.value);
        json_real(j, "low", v->samples > 0 && isfinite(v->estimate.low), v->estimate.low);
        json_real(j, "high", v->samples > 0 && isfinite(v->estimate.high), v->estimate.high);
        json_bool(j, "at_least", v->estimate.at_least);
        json_unsigned(j, "samples", v->samples);
        json_end(j, '}');
    }
    json_end(j, ']');
}

/* An expectation can have the same text, and CI servers keep only one case of a name. */
const char *objective_case_name(struct arena *arena, const char *text)
{
    return arena_format(arena, "objective: %s", text);
}
