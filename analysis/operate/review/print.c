/* The answer of `review` in the terminal, and as JSON. */
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/text.h"
#include "analysis/operate/review/answer.h"
#include "analysis/operate/review/recovery.h"
#include "analysis/operate/survive/answer.h"
#include "analysis/problems/misconfiguration.h"

/* ---- The terminal ---------------------------------------------------------------------------- */

/* With several changes, each one's steps follow its name. */
static void print_steps(const struct review *r, const struct change *c, const char **label)
{
    const char *name = r->changes.count > 1 ? arena_format(r->arena, "%s: ", c->name) : "";
    for (uint32_t i = 0; i < c->steps.count; i++) {
        struct step_part part;
        for (uint32_t k = 0; change_step_part(&c->steps, &c->steps.list[i], k, &part); k++) {
            text_printf("%-*s%s%s\n", LABEL_WIDTH, *label, name, part.say);
            *label = name = "";
            /* People copy these lines: never break them. */
            for (const char *line;
                 part.lines != NULL && (line = review_next_line(&part.lines, r->arena)) != NULL;)
                printf("           %s\n", line);
        }
        const char *meanwhile = c->steps.list[i].words.meanwhile;
        if (meanwhile != NULL)
            text_printf("%*s" ROLLOUT_MEANWHILE "\n", LABEL_WIDTH, "", meanwhile);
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
    const struct advice_lines lines = review_lines(r);
    const char *label = "Apply";
    if (all->input.is_imported) /* the title says what Conclave has made of the files */
        text_printf("%-*s%s\n", LABEL_WIDTH, "Cluster", r->scenario->title);
    advice_print_lines(text_out(), &lines);
    for (unsigned i = 0; i < r->changes.count && i < CHANGES_SHOWN; i++)
        print_steps(r, &r->changes.list[i], &label);
    if (changes_with_edits(r) > 1)
        text_line("Each change fits the present files. Review them again after you have made one.");
}

static bool is_about_gap(enum line_label label)
{
    return label == LABELLED_CONFIRM || label == LABELLED_UNSURE || label == LABELLED_UNTRIED;
}

void reviews_print_variant(const struct reviews *all, const struct review *r)
{
    const struct advice_lines lines = review_lines(r);
    text_printf("%s: %s.\n", r->survey->name, review_headline(r, &all->input));
    if (*answer_unmet(r->survey).text != '\0')
        answer_print(text_out(), "  ",
                     arena_format(r->arena, "FAIL: %s.", answer_unmet(r->survey).text));
    /* The table of all variants has what the cluster survives. */
    for (const struct advice_line *line = lines.all; line < lines.all + lines.count; line++)
        if (is_about_gap(line->label))
            text_printf("  %s.\n", advice_line_words(r->search, line));
    for (const struct change *c = r->changes.list; c < r->changes.list + r->changes.count; c++)
        text_printf("  %s %u:  %s\n", change_kind(c), c->number, c->name);
    (void) fflush(text_out());
    (void) fflush(stdout); /* text_out() only passes its lines on */
}

static void print_comparison(const struct reviews *all)
{
    char alignment[GRID_COLUMNS_MAX + 1];
    const struct grid g = surveys_side_by_side(&all->surveys, alignment);
    text_line("");
    grid_write_text(text_out(), &g, text_columns());
}

void reviews_print(const struct reviews *all, bool has_page)
{
    if (all->surveys.count == 1)
        print_one(all);
    else
        print_comparison(all);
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
    /* The search's verdict is older than the survey. */
    const bool is_outdated
        = r->search->verdict == ADVICE_KEEP && r->survey->verdict.failure != NULL;
    const enum advice_verdict ruling = is_outdated ? ADVICE_CANNOT_TELL : r->search->verdict;
    json_begin(j, NULL, '{');
    json_text(j, "variant", r->survey->name);
    json_text(j, "verdict", review_verdict_keys[r->verdict]);
    json_text(j, "headline", review_headline(r, &all->input));
    json_text(j, "question", r->question);
    json_text(j, "ruling", r->search->bench.ranges.count > 0 ? advice_verdict_keys[ruling] : NULL);
    alert_rules_write_json(j, &r->alerts);
    json_end(j, '}');
}

static void json_changes(struct json *j, const struct review *r)
{
    for (const struct change *c = r->changes.list; c < r->changes.list + r->changes.count; c++) {
        json_begin(j, NULL, '{');
        json_text(j, "variant", r->survey->name);
        json_text(j, "name", c->name);
        json_bool(j, "optional", c->is_optional);
        json_text(j, "harm", problem_kind_keys[c->problem]);
        json_text(j, "reason", c->reason);
        json_text(j, "source", c->source);
        fix_changes_write_json(j, c->settings);
        candidate_write_remains(j, r->search,
                                c->is_optional ? c->candidate : survey_needed_candidate(r->survey),
                                c->trial);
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
    misconfigurations_json(&j, &all->input.misconfigurations);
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
