#include "analysis/operate/review/answer.h"

#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/shell.h"
#include "analysis/operate/tune/conditions.h"
#include "analysis/operate/tune/marks.h"

const char *review_next_line(const char **text, struct arena *arena)
{
    const char *line = *text + strspn(*text, "\n");
    const size_t length = strcspn(line, "\n");
    *text = line + length;
    return length > 0 ? builder_format(arena, "%.*s", (int) length, line) : NULL;
}

/* ---- The answer ------------------------------------------------------------------------------ */

const char *review_question(const struct review *r)
{
    struct builder b;
    answer_write_question(builder_open(&b, r->arena), r->scenario);
    return builder_close(&b);
}

/* `tune` can say why nothing helps. */
static bool has_tune_decision(const struct review *r, const struct finding *one)
{
    if (!r->is_tuned || one->fix != NULL || one->is_normal)
        return false;
    const bool is_of_tune = one == r->tune.finding || one->kind == FINDING_CHECKLIST;
    const bool is_of_runs = one->kind == FINDING_SCENARIO || one->kind == FINDING_CALM;
    const bool has_no_advice = r->tune.verdict == FIX_NO_FIX || r->tune.verdict == FIX_CANNOT_TELL
                               || r->tune.taken != NULL;
    return is_of_tune && (is_of_runs || r->tune.best == NULL) && has_no_advice;
}

const char *review_findings(const struct review *r, bool normal)
{
    const struct findings *f = &r->survey->findings;
    struct builder b;
    FILE *out = builder_open(&b, r->arena);
    if (!normal)
        findings_write_unblamed(out, f, "\n");
    for (const struct finding *one = findings_next_to_report(f, NULL); one != NULL;
         one = findings_next_to_report(f, one)) {
        if (one->is_normal != normal || !finding_is_reported(one))
            continue;
        if (finding_adds_nothing(f, one) && !has_tune_decision(r, one))
            continue;
        finding_write(out, f, one);
        if (has_tune_decision(r, one))
            fprintf(out, " %s", r->tune_answer.decision);
        fputc('\n', out);
    }
    if (!normal && r->is_tuned)
        tune_write_marks(&r->tune, out, "", "\n");
    return builder_close(&b);
}

const char *review_gaps(const struct review *r)
{
    struct builder b;
    FILE *out = builder_open(&b, r->arena);
    if (r->is_tuned && tune_is_other_incident(&r->tune))
        fprintf(out, "%s\n", r->tune_answer.decision);
    if (scenario_has_client(r->scenario))
        fputs("Not tested: lost writes. The trials are too short for the client to read back; "
              "`conclave hunt` can find them.\n",
              out);
    answer_write_gaps(out, r->survey);
    answer_write_unmet(out, r->survey);
    if (r->is_tuned && !r->tune.is_solved) /* else the change has these sentences */
        tune_write_failed_goals(&r->tune, out, "\n");
    return builder_close(&b);
}

const char *review_survival(const struct review *r)
{
    static const enum case_kind kinds[] = {CASE_MACHINE, CASE_REGION, CASE_STORE, CASE_MAINTENANCE};
    const char *survived[sizeof kinds / sizeof *kinds + 1];
    const bool has_dead_member = findings_dead_members(&r->survey->findings) != 0;
    const char *opening = r->question != NULL ? "On that condition, it survives "
                          : has_dead_member   ? "With all members up, it survives "
                                              : "Survives ";
    unsigned count = 0;
    if (r->survey->case_count == 0)
        return "";
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        const struct outcome all = survey_outcome(r->survey, kinds[i]);
        if (all.problems.runs > 0 && !outcome_is_fatal(&all))
            survived[count++] = case_words[kinds[i]].all;
    }
    if (r->checklist.answers[CHECK_PARTITIONS] == ANSWER_YES)
        survived[count++] = "each partition that was tried";
    struct builder b;
    FILE *out = builder_open(&b, r->arena);
    for (unsigned i = 0; i < count; i++)
        fprintf(out, "%s%s", i == 0 ? opening : i + 1 < count ? ", " : ", and ", survived[i]);
    fputs(count > 0 ? ".\n" : "", out);
    answer_write_crash(out, r->survey);
    answer_write_tolerance(out, r->survey);
    return builder_close(&b);
}

/* ---- Changes --------------------------------------------------------------------------------- */

const char *change_kind(const struct change *c)
{
    return c->is_optional ? "Option" : "Change";
}

const char *change_name(const struct review *r, const struct change *c)
{
    struct builder b;
    fix_write_name(builder_open(&b, r->arena), c->fix);
    return builder_close(&b);
}

const char *change_reason(const struct review *r, const struct change *c)
{
    /* The answer has reported the finding already, unless it is normal. */
    if (c->is_of_tune)
        return c->finding != NULL && !c->finding->is_normal ? r->tune_answer.decision
                                                            : r->tune_answer.sentences;
    struct builder b;
    FILE *out = builder_open(&b, r->arena);
    if (c->finding->occasion != NULL)
        fprintf(out, "After %s: ", c->finding->occasion);
    else
        fputs(c->finding->kind == FINDING_CALM ? "Without faults: " : "Then ", out);
    finding_write_effect(out, c->finding);
    fix_write_remains(out, c->search, c->fix);
    return builder_close(&b);
}

const char *changes_outcome(const struct review *r)
{
    const struct change *first = r->changes.list;
    struct builder b;
    if (r->changes.needed.fix_count == 1 && first->is_of_tune && !first->is_optional)
        return "";
    advice_set_write(builder_open(&b, r->arena), &r->changes.needed,
                     r->survey->findings.written.request.scenario);
    return builder_close(&b);
}

const char *change_source(const struct change *c)
{
    return c->fix->remedies[0] != NULL ? c->fix->remedies[0]->source : NULL;
}

const char *change_options(const struct review *r, const struct change *c)
{
    struct builder b;
    FILE *out = builder_open(&b, r->arena);
    for (unsigned i = 0; i < c->fix->changes.count; i++) {
        fputs(i > 0 ? " --set" : "--set", out);
        shell_put_setting(out, c->fix->changes.list[i].key, c->fix->changes.list[i].value);
    }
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
    return findings_worded(&r->survey->findings, check_words[check].words);
}
