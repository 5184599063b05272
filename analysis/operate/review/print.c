/* The answer of `review` in the terminal, and as JSON. */
#include <string.h>

#include "analysis/base/text.h"
#include "analysis/operate/review/answer.h"
#include "analysis/operate/review/recovery.h"
#include "analysis/operate/survive/answer.h"
#include "analysis/problems/mistake.h"

#define PROBLEMS_SHOWN 4u /* so that the answer fits on one screen */

/* ---- The terminal ---------------------------------------------------------------------------- */

static void print_findings(const struct review *r, bool normal)
{
    const char *text = review_findings(r, normal), *line;
    unsigned count = 0, lines = 0;
    for (const char *at = text; (at = strchr(at, '\n')) != NULL; at++)
        lines++;
    /* The last line can be about lost writes. */
    while ((line = review_next_line(&text, r->arena)) != NULL) {
        if (++count < PROBLEMS_SHOWN || count == lines || lines <= PROBLEMS_SHOWN + 1)
            text_line(line);
        else if (count == PROBLEMS_SHOWN)
            text_printf("… and %u more; the report has all of them.\n", lines - PROBLEMS_SHOWN);
    }
}

static void print_change(const struct review *r, unsigned index)
{
    const struct change *c = &r->changes.list[index];
    text_printf("%s%s %u:  ", index == 0 ? "\n" : "", change_kind(c), c->number);
    if (!c->is_of_tune) /* whose answer has the name */
        text_printf("%s. ", change_name(r, c));
    text_printf("%s%s", change_reason(r, c), c->steps.count > 0 ? " " : " To try it, add:\n");
    if (c->steps.count == 0)
        text_printf("             %s\n", change_options(r, c));
    for (uint32_t i = 0; i < c->steps.count; i++) {
        struct step_part part;
        for (uint32_t k = 0; change_step_part(&c->steps, &c->steps.list[i], k, &part); k++) {
            text_printf("%s%s\n", i + k > 0 ? "           " : "", part.say);
            /* People copy these lines: never break them. */
            for (const char *line;
                 part.lines != NULL && (line = review_next_line(&part.lines, r->arena)) != NULL;)
                printf("             %s\n", line);
        }
    }
}

/* The report says how to replace each guess. */
static void print_assumptions(const struct assumptions *list)
{
    for (unsigned left_out = 0; left_out < 2; left_out++) {
        const char *before = NULL;
        for (const struct assumed *a = list->first; a != NULL; a = a->next) {
            if (a->is_left_out != left_out || (before != NULL && strcmp(before, a->claim) == 0))
                continue;
            text_printf("%s%s",
                        before != NULL ? "; "
                        : left_out     ? "Left out, because Conclave has no model of it: "
                                       : "Assumed: ",
                        a->claim);
            before = a->claim;
        }
        text_printf("%s", before != NULL ? ".\n" : "");
    }
}

static unsigned changes_with_edits(const struct review *r)
{
    unsigned count = 0;
    for (unsigned i = 0; i < r->changes.count && i < CHANGES_SHOWN; i++) {
        const struct change_steps *steps = &r->changes.list[i].steps;
        bool has_edits = false;
        for (uint32_t k = 0; k < steps->count; k++)
            has_edits |= steps->list[k].edit_count > 0;
        count += has_edits;
    }
    return count;
}

static void print_one(const struct reviews *all)
{
    const struct review *r = all->list;
    text_printf("%s: %s.\n\n", r->scenario->title, review_headline(r, &all->input));
    text_printf("%s%s", review_question(r), r->question != NULL ? "\n" : "");
    print_findings(r, false);
    if (findings_first_problem(&r->survey->findings) != NULL && *review_survival(r) != '\0')
        text_line("");
    text_printf("%s", review_survival(r));
    print_findings(r, true);
    answer_print(text_out(), "", review_gaps(r));
    for (unsigned i = 0; i < r->changes.count && i < CHANGES_SHOWN; i++)
        print_change(r, i);
    if (*changes_outcome(r) != '\0')
        text_line(changes_outcome(r));
    if (changes_with_edits(r) > 1)
        text_line("Each change fits the present files. Review them again after you have made one.");
}

static void print_variants(const struct reviews *all)
{
    char alignment[GRID_COLUMNS_MAX + 1];
    const struct grid g = surveys_side_by_side(&all->surveys, alignment);
    grid_write_text(text_out(), &g, text_columns());
    text_line("");
    for (const struct review *r = all->list; r < all->list + all->surveys.count; r++) {
        const struct finding *problem = findings_first_problem(&r->survey->findings);
        text_printf("%s: %s.\n", r->survey->name, review_headline(r, &all->input));
        text_printf("%s", r == all->list ? review_question(r) : "");
        if (problem != NULL)
            text_printf("  %s\n", finding_text(&r->survey->findings, problem));
        answer_print(text_out(), "", review_gaps(r));
        for (unsigned i = 0; i < r->changes.count && i < CHANGES_SHOWN; i++)
            text_printf("  %s %u:  %s\n", change_kind(&r->changes.list[i]),
                        r->changes.list[i].number, change_name(r, &r->changes.list[i]));
    }
}

void reviews_print(const struct reviews *all, bool has_page)
{
    if (all->surveys.count == 1)
        print_one(all);
    else
        print_variants(all);
    const struct assumptions list = surveys_assumptions(&all->surveys);
    text_line("");
    print_assumptions(&list);
    text_line(REVIEW_PREMISE);
    if (!has_page)
        text_line("-o review.html writes a report with all failures, and a checklist.");
}

/* ---- JSON ------------------------------------------------------------------------------------ */

static void json_verdict(struct json *j, const struct reviews *all, const struct review *r)
{
    json_begin(j, NULL, '{');
    json_text(j, "variant", r->survey->name);
    json_text(j, "verdict", review_verdict_keys[r->verdict]);
    json_text(j, "headline", review_headline(r, &all->input));
    json_text(j, "question", r->question);
    json_text(j, "ruling", r->is_tuned ? fix_verdict_keys[r->tune.verdict] : NULL);
    alert_rules_write_json(j, &r->alerts);
    json_end(j, '}');
}

static void json_changes(struct json *j, const struct review *r)
{
    for (const struct change *c = r->changes.list; c < r->changes.list + r->changes.count; c++) {
        json_begin(j, NULL, '{');
        json_text(j, "variant", r->survey->name);
        json_text(j, "name", change_name(r, c));
        json_bool(j, "optional", c->is_optional);
        json_text(j, "harm", problem_kind_keys[c->problem]);
        json_text(j, "reason", change_reason(r, c));
        json_text(j, "source", change_source(c));
        fix_changes_write_json(j, &c->fix->changes);
        fix_write_json_remains(j, c->remains, c->result);
        change_steps_json(j, &c->steps);
        json_end(j, '}');
    }
}

void review_json_check(struct json *j, const struct review *r, enum check check,
                       enum check_answer answer, const char *evidence)
{
    json_begin(j, NULL, '{');
    json_text(j, "variant", r->survey->name);
    json_text(j, "check", check_words[check].key);
    json_text(j, "answer", check_answer_words[answer].key);
    json_text(j, "evidence", evidence);
    json_end(j, '}');
}

static void json_checklist(struct json *j, const struct review *r)
{
    for (unsigned check = 0; check < CHECK_COUNT; check++)
        review_json_check(j, r, check, r->checklist.answers[check], check_evidence(r, check));
}

void reviews_print_json(const struct reviews *all)
{
    static const struct {
        const char *key;
        void (*write)(struct json *j, const struct review *r);
    } lists[]
        = {{"changes", json_changes}, {"checklist", json_checklist}, {"recovery", recovery_json}};
    const struct review *end = all->list + all->surveys.count;
    struct json j = {.out = stdout};
    json_begin(&j, NULL, '{');
    json_begin(&j, "verdicts", '[');
    for (const struct review *r = all->list; r < end; r++)
        json_verdict(&j, all, r);
    json_end(&j, ']');
    mistakes_json(&j, &all->input.mistakes);
    json_unsigned(&j, "warnings", all->input.warning_count);
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++) {
        json_begin(&j, lists[i].key, '[');
        for (const struct review *r = all->list; r < end; r++)
            lists[i].write(&j, r);
        json_end(&j, ']');
    }
    surveys_write_json(&j, &all->surveys);
    json_end(&j, '}');
}
