#include "analysis/operate/survive/answer.h"

#include <math.h>
#include <string.h>

#include "analysis/base/join.h"
#include "analysis/base/palette.h"
#include "analysis/settings/layouts.h"
#include "scenarios/language/systems/translation.h"
#include "scenarios/language/text/wording.h"

#define NAMED_MAX 5u

/* ---- Values ---------------------------------------------------------------------------------- */

struct phrase outcome_phrase(const struct outcome *outcome)
{
    if (outcome->problems.runs == 0)
        return phrase_format("-");
    if (problems_have(&outcome->problems, PROBLEM_VIOLATION))
        return phrase_format("unsafe");
    if (outcome_kind(outcome) != OUTCOME_FAILS_OVER)
        return phrase_format("%s", outcome_words[outcome_kind(outcome)]);
    return phrase_estimate(injection_outage(&outcome->worst), ROUND_UP);
}

struct phrase lost_writes_phrase(const struct outcome *outcome)
{
    const double seconds = outcome_lost_writes(outcome);
    if (!problems_have(&outcome->problems, PROBLEM_LOST_WRITES))
        return (struct phrase){""};
    return isinf(seconds) ? phrase_format("no limit") : phrase_seconds(seconds);
}

struct phrase tolerance_phrase(const struct survey *survey, enum stall_type kind)
{
    const double seconds = survey->tolerance.seconds[kind];
    if (survey->case_count == 0 || budget_left_out(&survey->adviser->budget, PART_STALLS)
        || (kind == STALL_STORE && survey_outcome(survey, CASE_STORE).problems.runs == 0))
        return (struct phrase){""};
    if (isinf(seconds) && survey->stops_writes[kind])
        return phrase_format("writes stop");
    if (isinf(seconds))
        return phrase_format("at least %s",
                             phrase_estimate(survey->tolerance.longest, ROUND_DOWN).text);
    return phrase_estimate(seconds, ROUND_DOWN);
}

/* ---- Equal cases ----------------------------------------------------------------------------- */

/* A row shows one time, and losing a service takes a different time than losing a member. */
static bool are_equal(const struct survey *v, size_t a, size_t b)
{
    const struct scenario *s = v->testbed.source;
    if (outcome_kind(&v->outcomes[a]) == OUTCOME_FAILS_OVER
        && target_is_service(s, v->cases[a].first) != target_is_service(s, v->cases[b].first))
        return false;
    return v->cases[a].kind == v->cases[b].kind && outcomes_agree(&v->outcomes[a], &v->outcomes[b]);
}

bool case_begins_line(const struct survey *survey, size_t index, struct outcome *line)
{
    *line = (struct outcome){0};
    for (size_t i = 0; i < survey->case_count; i++)
        if (are_equal(survey, i, index)) {
            if (i < index)
                return false;
            outcome_add(line, &survey->outcomes[i]);
        }
    return true;
}

size_t case_line_of(const struct survey *survey, size_t index)
{
    size_t first = 0;
    while (!are_equal(survey, first, index))
        first++;
    return first;
}

struct share {
    size_t equal, of_kind;
};

static struct share share_of(const struct survey *v, size_t index)
{
    struct share share = {0, 0};
    for (size_t i = 0; i < v->case_count; i++) {
        share.equal += are_equal(v, i, index);
        share.of_kind += v->cases[i].kind == v->cases[index].kind;
    }
    return share;
}

static bool are_few(const struct survey *v, size_t index)
{
    return share_of(v, index).equal <= (case_words[v->cases[index].kind].between ? 1 : NAMED_MAX);
}

static void write_names(FILE *out, const struct survey *v, size_t index)
{
    const size_t count = share_of(v, index).equal;
    if (!are_few(v, index)) {
        case_write_targets(out, v->testbed.source, &v->cases[index]);
        fprintf(out, " (and %zu more)", count - 1);
        return;
    }
    for (size_t i = 0, told = 0; i < v->case_count; i++)
        if (are_equal(v, i, index)) {
            fputs(join_separator(told++, count, " or "), out);
            case_write_targets(out, v->testbed.source, &v->cases[i]);
        }
}

void case_write_equals(FILE *out, const struct survey *survey, size_t index)
{
    const struct share share = share_of(survey, index);
    if (share.equal == share.of_kind
        && (share.equal > 1 || survey->cases[index].first.node != NODE_NONE))
        fputs("any", out);
    else if (are_few(survey, index) && survey->cases[index].kind != CASE_MAINTENANCE)
        write_names(out, survey, index);
    else
        fprintf(out, "%zu of %zu cases", share.equal, share.of_kind);
}

/* ---- The answer ------------------------------------------------------------------------------ */

void case_write_line(FILE *out, const struct survey *v, size_t index)
{
    const enum case_kind kind = v->cases[index].kind;
    const struct share share = share_of(v, index);
    if (kind == CASE_MAINTENANCE && share.equal == share.of_kind) {
        fputs(case_words[kind].all, out);
    } else {
        fprintf(out, "%s ", case_words[kind].before);
        write_names(out, v, index);
    }
}

size_t case_repeated(const struct survey *survey, size_t index)
{
    const struct failure_case *c = &survey->cases[index];
    for (size_t i = 0; i < index && outcome_is_fatal(&survey->outcomes[index]); i++) {
        const struct failure_case *other = &survey->cases[i];
        const bool is_of_one_machine = c->kind == CASE_PROCESS || c->kind == CASE_MACHINE_ISOLATED
                                       || c->kind == CASE_REPLACEMENT;
        const bool loses_that_machine
            = other->kind == CASE_MACHINE && other->first.node == c->first.node;
        const bool subsumes = c->kind == CASE_ONE_WAY ? other->kind == CASE_LINK
                                                      : is_of_one_machine && loses_that_machine;
        if (subsumes && outcomes_agree(&survey->outcomes[i], &survey->outcomes[index]))
            return case_line_of(survey, i);
    }
    return index;
}

const char *answer_crash_error(const struct survey *v)
{
    return yaml_text_of(system_file_of(v->testbed.source), "crash_error");
}

struct phrase answer_unmet(const struct survey *survey)
{
    if (survey_unmet(survey) > 0)
        return phrase_format("%zu of %zu cases do not meet your goals", survey_unmet(survey),
                             survey->case_count);
    return phrase_format("%s", survey->is_undecided
                                   ? "your goals are undecided, because not all cases were tried"
                                   : "");
}

void answer_print(FILE *out, const char *indent, const char *text)
{
    for (; *text != '\0'; text += strspn(text, "\n")) {
        fputs(indent, out);
        if (strncmp(text, "FAIL: ", strlen("FAIL: ")) == 0) {
            palette_put_verdict(out, palette_for(out), "FAIL", 0);
            text += strlen("FAIL");
        }
        fprintf(out, "%.*s\n", (int) strcspn(text, "\n"), text);
        text += strcspn(text, "\n");
    }
}

/* ---- Notes ----------------------------------------------------------------------------------- */

/* Where services choose the leader, as for Patroni, the model answers clients from memory. */
static bool models_writes_to_disk(const struct scenario *s)
{
    return scenario_replicates_writes(s) && s->services == 0;
}

/* A leader that stays, but cannot write, needs a warning. */
static const char *warning_of(const struct survey *v, enum stall_type kind)
{
    if (!isinf(v->tolerance.seconds[kind]))
        return NULL;
    if (v->stops_writes[kind])
        return "writes stop until it ends";
    if (kind == STALL_DISK && !models_writes_to_disk(v->testbed.source))
        return "the model does not show whether writes wait for the disk";
    return NULL;
}

static unsigned write_tolerance(FILE *out, const struct survey *v, const char *opening)
{
    const struct wording *wording = &v->testbed.source->wording;
    unsigned kinds[STALL_TYPE_COUNT], count = 0;
    for (unsigned kind = 0; kind < STALL_TYPE_COUNT; kind++)
        if (*tolerance_phrase(v, kind).text != '\0' && warning_of(v, kind) == NULL)
            kinds[count++] = kind;
    for (unsigned i = 0; i < count; i++) {
        wording_put(out, wording, i == 0 ? opening : i + 1 < count ? "," : " and");
        if (v->tolerance.seconds[kinds[i]] == 0)
            fprintf(out, " no %s", stall_type_words[kinds[i]]);
        else
            fprintf(out, " a %s of %s", stall_type_words[kinds[i]],
                    tolerance_phrase(v, kinds[i]).text);
    }
    return count;
}

void answer_write_tolerance(FILE *out, const struct survey *v)
{
    (void) write_tolerance(out, v, "the leader survives");
}

static void write_endless_stalls(FILE *out, const struct survey *v)
{
    const struct wording *wording = &v->testbed.source->wording;
    for (unsigned kind = 0; kind < STALL_TYPE_COUNT; kind++)
        if (*tolerance_phrase(v, kind).text != '\0' && warning_of(v, kind) != NULL)
            wording_print(
                out, wording, "No %s of up to %s causes a failover; %s.\n", stall_type_words[kind],
                phrase_estimate(v->tolerance.longest, ROUND_DOWN).text, warning_of(v, kind));
}

static void write_members_that_never_led(FILE *out, const struct survey *v)
{
    const struct scenario *s = v->testbed.source;
    unsigned count = 0;
    for (node_id id = 0; id < s->nodes; id++)
        if (node_is_arbiter(s, id))
            wording_print(out, &s->wording, "n%u is an arbiter, and can never be leader.\n",
                          id + 1);
    for (node_id id = 0; id < s->nodes; id++)
        if (!starts_cover(&v->starts, s, id))
            fprintf(out, "%sn%u", count++ > 0 ? ", " : "No trial began with ", id + 1);
    if (count > 0)
        wording_put(out, &s->wording,
                    " as leader: with all members running, another one always led.\n");
}

static void write_notes(FILE *out, const struct survey *survey, bool with_tolerance)
{
    const struct scenario *s = survey->testbed.source;
    fputs("Each outage is the longest in the trials of its row. A row with few trials can miss a "
          "rare, slow election.\n",
          out);
    if (problems_have(&survey->problems, PROBLEM_LOST_WRITES))
        fprintf(out, "The trials write every %s, so they can miss a shorter loss of writes.\n",
                phrase_time(injection_interval(&survey->testbed)).text);
    if (with_tolerance && write_tolerance(out, survey, "The leader survives") > 0)
        fputs(".\n", out);
    write_endless_stalls(out, survey);
    if (cluster_is_large(s))
        fputs("Among nodes with the same settings and region, the table shows the worst one.\n",
              out);
    write_members_that_never_led(out, survey);
    if (survey->starts.unstable > 0)
        fprintf(out,
                "Even without a failure, %u of %u short runs had an outage. So an outage above may "
                "not be due to its failure.\n",
                survey->starts.unstable, survey->starts.plain);
}

void answer_write_notes(FILE *out, const struct survey *survey)
{
    write_notes(out, survey, true);
}

void answer_write_limits(FILE *out, const struct survey *survey)
{
    write_notes(out, survey, false);
}
