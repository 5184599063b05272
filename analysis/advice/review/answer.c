#include "analysis/advice/review/answer.h"

#include <ctype.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/shell.h"
#include "analysis/harm/words.h"

const char *review_next_line(const char **text, struct arena *arena)
{
    const char *line = *text + strspn(*text, "\n");
    const size_t length = strcspn(line, "\n");
    *text = line + length;
    return length > 0 ? builder_format(arena, "%.*s", (int) length, line) : NULL;
}

/* ---- The answer ------------------------------------------------------------------------------ */

const char *review_headline(const struct review *r, const struct review_input *input)
{
    const unsigned needed = changes_needed(&r->changes), options = r->changes.count - needed;
    struct builder b;
    FILE *out = builder_open(&b, r->arena);
    if (r->verdict == REVIEW_CHANGE)
        fprintf(out, "make %s", phrase_counted(needed, "change").text);
    else if (r->verdict == REVIEW_CANNOT_TELL)
        fputs("cannot tell", out);
    else if (r->verdict == REVIEW_NO_CURE)
        fputs(options > 0 ? "a problem has no simple cure" : "a problem has no known cure", out);
    else if (input->warning_count > 0)
        fprintf(out, "read the %s about the settings",
                plural(input->warning_count, "warning", "warnings"));
    else
        fprintf(out, "nothing to change%s",
                r->checklist.answers[CHECK_SPLIT_BRAIN] == ANSWER_NO
                    ? ", but split brain is possible"
                    : "");
    if (options > 0)
        fprintf(out, "; %s to consider", phrase_counted(options, "option").text);
    return builder_close(&b);
}

const char *review_harms(const struct review *r)
{
    const struct checklist *c = &r->checklist;
    struct builder b;
    FILE *out = builder_open(&b, r->arena);
    answer_write_harms(out, r->survey);
    if (harms_have(&c->pause.harms, HARM_TWO_WRITERS)
        && !harms_have(&r->survey->harms, HARM_TWO_WRITERS)) {
        wording_put(out, &r->scenario->wording, "After a long pause of the leader, ");
        harm_write(out, &r->scenario->wording, &c->pause.worst.harms, HARM_TWO_WRITERS);
        fputs(".\n", out);
    }
    answer_write_breaches(out, r->survey);
    return builder_close(&b);
}

const char *review_survival(const struct review *r)
{
    static const enum case_kind kinds[] = {CASE_MACHINE, CASE_REGION, CASE_STORE, CASE_MAINTENANCE};
    const char *survived[sizeof kinds / sizeof *kinds + 1];
    unsigned count = 0;
    if (r->survey->case_count == 0)
        return "";
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        const struct outcome all = survey_outcome(r->survey, kinds[i]);
        if (all.harms.runs > 0 && !outcome_is_defeat(&all))
            survived[count++] = case_words[kinds[i]].all;
    }
    if (r->checklist.answers[CHECK_PARTITIONS] == ANSWER_YES)
        survived[count++] = "each partition that was tried";
    struct builder b;
    FILE *out = builder_open(&b, r->arena);
    for (unsigned i = 0; i < count; i++)
        fprintf(out, "%s%s", i == 0 ? "Survives " : i + 1 < count ? ", " : ", and ", survived[i]);
    fputs(count > 0 ? ".\n" : "", out);
    answer_write_crash(out, r->survey);
    answer_write_ride_out(out, r->survey);
    return builder_close(&b);
}

/* Beside the failures of the survey, a harm must say that it comes from other faults. */
static const char *answer_of_tune(const struct review *r)
{
    const char *text = r->tune_answer.sentences;
    const struct cures *cures = &r->tune.cures;
    if (cures->problem >= HARM_OUTAGE || cures->of_crash || r->scenario->fault_count == 0
        || cures->doubt == DOUBT_OBSERVED || *text == '\0')
        return text;
    return builder_format(r->arena, "With the scenario's faults: %c%s",
                          tolower((unsigned char) *text), text + 1);
}

const char *review_open_problem(const struct review *r)
{
    const enum cure_ruling ruling = r->is_tuned ? r->tune.ruling : CURE_KEEP;
    if (ruling == CURE_NO_CURE && r->tune.cures.of_crash)
        return ""; /* the survey has said more */
    return ruling == CURE_NO_CURE || ruling == CURE_CANNOT_TELL ? answer_of_tune(r) : "";
}

/* ---- Changes --------------------------------------------------------------------------------- */

const char *change_kind(const struct change *c)
{
    return c->is_optional ? "Option" : "Change";
}

const char *change_name(const struct review *r, const struct change *c)
{
    const struct cure_changes *changes = &c->cure->changes;
    struct builder b;
    FILE *out = builder_open(&b, r->arena);
    if (changes->count == 1 && strcmp(changes->list[0].key, "cluster.nodes") == 0)
        fprintf(out, "%s members instead of %u", changes->list[0].value,
                scenario_first_members(r->scenario));
    else
        cure_write_name(out, c->cure);
    return builder_close(&b);
}

static void write_occasion(FILE *out, const struct review *r, const struct change *c)
{
    fputs("After ", out);
    if (c->occasion == OCCASION_FAILURE)
        case_write_line(out, r->survey, c->case_index);
    else if (c->occasion == OCCASION_MEMBERS)
        fputs("the scenario's faults", out);
    else
        wording_put(out, &r->scenario->wording,
                    c->occasion == OCCASION_PAUSE ? "a long pause of the leader"
                                                  : "a clean shutdown of the leader");
    fputs(": ", out);
}

const char *change_reason(const struct review *r, const struct change *c)
{
    if (change_is_of_tune(c))
        return answer_of_tune(r);
    struct builder b;
    FILE *out = builder_open(&b, r->arena);
    write_occasion(out, r, c);
    cure_write_effect(out, c->cures, c->cure);
    fputs(cure_has_cost(c->cures, c->cure) ? ". But " : "", out);
    cure_write_cost(out, c->cures, c->cure);
    fputc('.', out);
    return builder_close(&b);
}

const char *change_source(const struct change *c)
{
    return c->cure->remedies[0] != NULL ? c->cure->remedies[0]->source : NULL;
}

const char *change_options(const struct review *r, const struct change *c)
{
    struct builder b;
    FILE *out = builder_open(&b, r->arena);
    for (unsigned i = 0; i < c->cure->changes.count; i++) {
        fputs(i > 0 ? " --set" : "--set", out);
        shell_put_setting(out, c->cure->changes.list[i].key, c->cure->changes.list[i].value);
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
    struct builder b;
    wording_put(builder_open(&b, r->arena), &r->scenario->wording, check_words[check].words);
    return builder_close(&b);
}
