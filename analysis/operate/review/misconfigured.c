#include "analysis/operate/review/misconfigured.h"

#include "analysis/base/builder.h"
#include "analysis/base/text.h"
#include "analysis/operate/advice/judge.h"
#include "analysis/problems/misconfiguration.h"

static const char untried[] = "No timeout fixes a misconfiguration, and Conclave cannot tell what "
                              "the cluster survives with it.";
static const char way_on[] = "Correct it, and review the cluster again. If your cluster is not "
                             "misconfigured, add `--set 'observed.mistakes=[]'`.";

static const char *headline(const struct reviews *all)
{
    return arena_format(
        all->surveys.arena, "check %s first",
        phrase_counted(all->input.misconfigurations.count, "misconfiguration").text);
}

/* A sentence in each line. */
static const char *sentences_of(const struct reviews *all,
                                const struct misconfigurations *misconfigurations)
{
    struct builder b;
    FILE *out = builder_open(&b, all->surveys.arena);
    for (uint32_t i = 0; i < misconfigurations->count; i++) {
        fputs("Misconfiguration: ", out);
        misconfiguration_write(out, &misconfigurations->list[i]);
        fputc('\n', out);
    }
    for (const struct review *r = all->list; r < all->list + all->surveys.count; r++) {
        if (r->survey->is_unstable)
            fprintf(out, "FAIL: the simulated cluster does not work either%s%s.\n",
                    *r->survey->name != '\0' ? " in the variant " : "", r->survey->name);
        if (*answer_unmet(r->survey).text != '\0')
            fprintf(out, "FAIL: %s.\n", answer_unmet(r->survey).text);
    }
    return builder_close(&b);
}

void misconfigured_print(const struct reviews *all)
{
    text_printf("%s: %s.\n\n", all->list->scenario->title, headline(all));
    answer_print(text_out(), "", sentences_of(all, &all->input.misconfigurations));
    text_printf("\n%s\n%s\n", untried, way_on);
}

void misconfigured_put(const struct sheet *sheet, const struct reviews *all)
{
    const char *text = sentences_of(all, &all->input.carried);
    sheet_put(sheet, SHEET_TITLE, "%s: %s", all->list->scenario->title, headline(all));
    sheet_put(sheet, SHEET_SCOPE, "Design review");
    sheet_put_html(sheet, "<div class=\"answer\">\n");
    for (const char *line; (line = review_next_line(&text, sheet->arena)) != NULL;)
        sheet_put_marked(sheet, SHEET_PROBLEM, line);
    sheet_put(sheet, SHEET_PARAGRAPH, "%s", untried);
    sheet_put_marked(sheet, SHEET_PARAGRAPH, way_on);
    sheet_put_html(sheet, "</div>\n");
}

/* ---- JSON: the keys of any review, without results of trials --------------------------------- */

static const struct crash untried_crash;

static void json_verdict(struct json *j, const struct reviews *all, const struct review *r)
{
    json_begin(j, NULL, '{');
    json_text(j, "variant", r->survey->name);
    json_text(j, "verdict", review_verdict_keys[REVIEW_CANNOT_TELL]);
    json_text(j, "headline", headline(all));
    json_text(j, "question", r->question);
    json_text(j, "ruling", advice_verdict_keys[ADVICE_CANNOT_TELL]);
    alert_rules_write_json(j, &r->alerts);
    json_end(j, '}');
}

static void json_checklist(struct json *j, const struct reviews *, const struct review *r)
{
    for (unsigned check = 0; check < CHECK_COUNT; check++)
        review_json_check(j, r, check, ANSWER_NOT_CHECKED, untried);
}

static void json_variant(struct json *j, const struct reviews *all, const struct review *r)
{
    json_begin(j, NULL, '{');
    json_text(j, "variant", r->survey->name);
    json_text(j, "answer",
              arena_format(r->arena, "%s%s\n", sentences_of(all, &all->input.misconfigurations),
                           untried));
    json_bool(j, "complete", false);
    advice_put_verdict(j, &r->survey->verdict);
    json_unsigned(j, "trials", 0);
    crash_write_json(j, &untried_crash);
    json_end(j, '}');
}

void misconfigured_print_json(const struct reviews *all)
{
    static const struct {
        const char *key;
        void (*write)(struct json *j, const struct reviews *all, const struct review *r);
    } lists[] = {{"verdicts", json_verdict}, {"checklist", json_checklist},
                 {"variants", json_variant}, {"changes", NULL},
                 {"recovery", NULL},         {"harms", NULL},
                 {"assumptions", NULL},      {"findings", NULL},
                 {"untried", NULL},          {"failures", NULL},
                 {"rides_out", NULL}};
    struct json j = {.out = stdout};
    json_begin(&j, NULL, '{');
    misconfigurations_json(&j, &all->input.misconfigurations);
    json_unsigned(&j, "warnings", all->input.warning_count);
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++) {
        json_begin(&j, lists[i].key, '[');
        for (unsigned k = 0; lists[i].write != NULL && k < all->surveys.count; k++)
            lists[i].write(&j, all, &all->list[k]);
        json_end(&j, ']');
    }
    crash_write_json(&j, &untried_crash);
    json_end(&j, '}');
}
