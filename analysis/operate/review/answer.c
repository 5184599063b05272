#include "analysis/operate/review/answer.h"

#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/operate/advice/judge.h"
#include "analysis/record/observed.h"

const char *review_next_line(const char **text, struct arena *arena)
{
    const char *line = *text + strspn(*text, "\n");
    const size_t length = strcspn(line, "\n");
    *text = line + length;
    return length > 0 ? arena_format(arena, "%.*s", (int) length, line) : NULL;
}

/* ---- The answer ------------------------------------------------------------------------------ */

#define UNRECOGNISED                                                                               \
    "Conclave recognises no configuration in the input. What follows is about the system's "       \
    "defaults"

struct advice_lines review_lines(const struct review *r)
{
    struct advice_lines lines = survey_lines(r->survey, r->is_unrecognised ? UNRECOGNISED : "");
    struct builder b;
    answer_write_tolerance(builder_open(&b, r->arena), r->survey);
    advice_add_line(&lines, LABELLED_NOTE, builder_close(&b));
    if (scenario_has_client(r->scenario))
        advice_add_line(&lines, LABELLED_UNTRIED,
                        "lost writes: the trials are too short for the client to read back; "
                        "`conclave hunt` can find them");
    return lines;
}

const char *change_kind(const struct change *c)
{
    return c->is_optional ? "Option" : "Change";
}

/* ---- The headline ---------------------------------------------------------------------------- */

static void write_no_problem(FILE *out, const struct review *r, const struct review_input *input)
{
    if (r->verdict == REVIEW_CANNOT_TELL)
        fputs("cannot tell", out);
    else if (input->warning_count > 0)
        fprintf(out, "read the %s about the settings",
                review_input_notes_warn(input)
                    ? "notes"
                    : plural(input->warning_count, "warning", "warnings"));
    else if (adviser_needs_repair(r->adviser))
        fputs("no setting to change", out);
    else if (r->checklist.answers[CHECK_SPLIT_BRAIN] == ANSWER_NO)
        fputs("nothing to change, but split brain is possible", out);
    else
        fputs("nothing to change", out);
}

/* The user's goals come first. Returns whether there is any problem. */
static bool write_problems(FILE *out, const struct review *r)
{
    struct advice_search *search = r->search;
    /* If one change fixes all problems, it is enough to name those that it was chosen for. */
    const uint64_t asked = rule_findings(search, STANDING_ASKED);
    const bool is_answered = r->verdict == REVIEW_CHANGE && changes_needed(&r->changes) == 1;
    const uint64_t all = asked != 0 && is_answered ? asked : survey_problems(r->survey);
    const struct phrase unmet = answer_unmet(r->survey);
    uint64_t goals = 0;
    for (unsigned i = 0; i < search->finding_count; i++)
        goals |= symptom_of(search, &search->findings[i])->goal != NULL ? all & FINDING_BIT(i) : 0;
    const struct test_verdict test = adviser_test_of(r->adviser, search->present);
    if (goals != 0)
        fprintf(out, "the settings fail `%s`", findings_words(search, goals));
    else if (test.failure != NULL)
        fputs(test.is_violated ? "the settings fail your test" : "your goals are not confirmed",
              out);
    else
        fputs(unmet.text, out);
    const bool fails_goal = goals != 0 || test.failure != NULL || *unmet.text != '\0';
    if (all != goals)
        fprintf(out, "%s%s", fails_goal ? "; " : "", findings_words(search, all & ~goals));
    return fails_goal || all != 0;
}

static void write_repair(FILE *out, const struct review *r)
{
    const struct advice_lines lines = adviser_lines(r->adviser);
    for (unsigned i = 0; i < lines.count; i++)
        if (lines.all[i].label == LABELLED_REPAIR || lines.all[i].label == LABELLED_REMEDY)
            fprintf(out, ". First %s", lines.all[i].text);
}

static void write_fixes(FILE *out, const struct review *r)
{
    const struct changes *all = &r->changes;
    const unsigned options = all->count - changes_needed(all);
    const char *before = r->verdict == REVIEW_CHANGE ? ". Choose " : ", but this helps: ";
    if (r->verdict != REVIEW_CHANGE && survey_problems(r->survey) != 0)
        fputs(r->verdict == REVIEW_NO_FIX ? ". No full fix was found"
                                          : ". Cannot tell what fixes it",
              out);
    for (const struct change *c = all->list; c < all->list + all->count; c++)
        if (!c->is_optional) {
            fprintf(out, "%s%s", before, c->name);
            before = ", and ";
        }
    if (options > 0)
        fprintf(out, "; %s to consider", phrase_counted(options, "option").text);
}

const char *review_headline(const struct review *r, const struct review_input *input)
{
    struct builder b;
    if (r->is_unrecognised)
        return "cannot tell, because " UNRECOGNISED;
    if (r->question != NULL && r->verdict == REVIEW_CANNOT_TELL)
        return "cannot tell whether the cluster can form and fail over; answer the question first";
    FILE *out = builder_open(&b, r->arena);
    fputs(r->question != NULL ? "answer the question first. If the cluster can form: " : "", out);
    if (!write_problems(out, r))
        write_no_problem(out, r, input);
    write_repair(out, r);
    write_fixes(out, r);
    return builder_close(&b);
}

/* ---- The checklist --------------------------------------------------------------------------- */

const char *check_evidence(const struct review *r, enum check check)
{
    struct builder b;
    check_write_evidence(builder_open(&b, r->arena), r, check);
    return builder_close(&b);
}

const char *check_question(const struct review *r, enum check check)
{
    return system_worded(r->search, check_words[check].words);
}
