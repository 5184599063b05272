#include "analysis/operate/survive/print.h"

#include <limits.h>
#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/json.h"
#include "analysis/base/markdown.h"
#include "analysis/base/text.h"
#include "analysis/operate/advice/judge.h"
#include "analysis/problems/words.h"
#include "analysis/runner/assumptions.h"
#include "scenarios/language/text/wording.h"

struct printer {
    const struct surveys *all;
    const struct survey *survey; /* the present one; NULL: all */
    FILE *out;
    bool markdown;
    bool indents; /* below the name of a variant */
};

/* Texts hold users' names, so each format must escape them as a whole. */
static const char *text_of(const struct printer *p, void (*write)(FILE *, const struct survey *))
{
    struct builder b;
    write(builder_open(&b, p->all->arena), p->survey);
    return builder_close(&b);
}

static const char *answer_sentences(const struct survey *v)
{
    const struct advice_lines lines = survey_lines(v, "");
    return advice_sentences(&v->adviser->search, &lines, 0, lines.count, "\n");
}

static const char *command_of(const struct printer *p, const struct injection_result *result)
{
    return injection_command(p->all->arena, &p->survey->testbed, &result->injection, p->all->path);
}

static struct assumptions assumptions_of(const struct survey *surveys, unsigned count,
                                         struct arena *arena)
{
    struct assumptions list = {0};
    for (unsigned i = 0; i < count; i++)
        assumptions_add(&list, arena, surveys[i].testbed.source,
                        COVERS_MACHINES | COVERS_REGIONS | COVERS_WRITES | COVERS_TIMEOUTS);
    return list;
}

struct assumptions surveys_assumptions(const struct surveys *all)
{
    return assumptions_of(all->list, all->count, all->arena);
}

static const char *assumptions_text(const struct survey *surveys, unsigned count,
                                    struct arena *arena)
{
    const struct assumptions list = assumptions_of(surveys, count, arena);
    struct builder b;
    assumptions_print(builder_open(&b, arena), &list);
    return builder_close(&b);
}

static void print_sentences(const struct printer *p, const char *text)
{
    if (!p->markdown)
        answer_print(p->out, p->indents ? "  " : "", text);
    for (; p->markdown && *text != '\0'; text += strspn(text, "\n")) {
        const int length = (int) strcspn(text, "\n");
        fputs("- ", p->out);
        markdown_escape(p->out, arena_format(p->all->arena, "%.*s", length, text));
        fputc('\n', p->out);
        text += length;
    }
}

static void print_table(const struct printer *p, const struct grid *g, int width)
{
    if (p->markdown)
        grid_write_markdown(p->out, g);
    else
        grid_write_text(p->out, g, width);
}

/* ---- The cases of one variant ---------------------------------------------------------------- */

static void add_line(struct grid *g, const struct survey *v, size_t index,
                     const struct outcome *line)
{
    const struct wording *words = &v->testbed.source->wording;
    char worded[WORDING_TEXT_MAX];
    struct builder b;
    case_write_equals(builder_open(&b, g->arena), v, index);
    grid_add(g, "%s", case_words[v->cases[index].kind].label);
    grid_add(g, "%s", builder_close(&b));
    grid_add(g, "%s%s", wording_text(worded, words, outcome_phrase(line).text),
             line->breaks_requirement ? " FAIL" : "");
    grid_add(g, "%s", lost_writes_phrase(line).text);
    grid_add(g, "%s", phrase_count(line->problems.runs).text);
    grid_add(g, "%s", wording_text(worded, words, outcome_reason(line)));
}

/* The indent makes a block of code in Markdown, also if a name holds a line break. */
static void print_command(const struct printer *p, size_t number, const char *command,
                          const char *remark)
{
    printf(p->markdown ? "    # %zu\n    " : "%3zu  ", number);
    for (const char *c = command; *c != '\0'; c++)
        printf("%c%s", *c, p->markdown && (*c == '\n' || *c == '\r') ? "    " : "");
    puts(remark);
}

/* The faults that only prepare the failure cause outages of their own. */
static struct phrase remark_on(const struct injection *injection)
{
    if (*injection->setup == '\0' && !case_has_preparation(injection->failure))
        return (struct phrase){""};
    return phrase_format("  # the failure begins at %s", phrase_instant(injection->at).text);
}

static void print_commands(const struct printer *p)
{
    struct outcome line;
    fprintf(p->out, "\nTo reproduce the worst trial of a row:\n%s", p->markdown ? "\n" : "");
    for (size_t i = 0, number = 0; i < p->survey->case_count; i++) {
        if (!case_begins_line(p->survey, i, &line))
            continue;
        const char *worst = command_of(p, &line.worst), *losing = command_of(p, &line.losing);
        print_command(p, ++number, worst, remark_on(&line.worst.injection).text);
        if (strcmp(worst, losing) != 0)
            print_command(p, number, losing, "  # lost writes");
    }
}

static void print_cases(const struct printer *p)
{
    struct grid g = {.arena = p->all->arena, .alignment = "rllllrl", .heading_count = 1};
    struct outcome line;
    GRID_ROW(&g, "", "failure", "which", "outage", "lost writes", "trials", "reason");
    for (size_t i = 0, number = 0; i < p->survey->case_count; i++)
        if (case_begins_line(p->survey, i, &line)) {
            grid_add(&g, "%zu", ++number);
            add_line(&g, p->survey, i, &line);
        }
    fputc('\n', p->out);
    /* No width: a long reason continues below itself, which is better than a second table. */
    print_table(p, &g, INT_MAX);
    fputc('\n', p->out);
    print_sentences(p, text_of(p, answer_write_notes));
    print_commands(p);
}

/* ---- Variants side by side ------------------------------------------------------------------- */

unsigned surveys_kinds(const struct surveys *all, enum case_kind kinds[CASE_KIND_COUNT])
{
    unsigned count = 0;
    for (unsigned kind = 0; kind < CASE_KIND_COUNT; kind++) {
        bool found = false;
        for (unsigned i = 0; i < all->count; i++)
            found |= survey_outcome(&all->list[i], kind).problems.runs > 0;
        if (found)
            kinds[count++] = kind;
    }
    return count;
}

/* For variants side by side: "down", "37 s, loses writes". */
static struct phrase survey_cell(const struct survey *survey, enum case_kind kind)
{
    const struct outcome all = survey_outcome(survey, kind);
    const bool loses = problems_worst(&all.problems) == PROBLEM_LOST_WRITES;
    return phrase_format("%s%s", outcome_phrase(&all).text, loses ? ", loses writes" : "");
}

struct grid surveys_side_by_side(const struct surveys *all, char alignment[GRID_COLUMNS_MAX + 1])
{
    const struct survey *first = all->list, *end = first + all->count;
    struct grid g = {.arena = all->arena, .alignment = alignment, .heading_count = 1};
    enum case_kind kinds[CASE_KIND_COUNT];
    unsigned stalls = STALL_STORE;
    alignment[0] = 'l';
    memset(alignment + 1, 'r', all->count);
    alignment[all->count + 1] = '\0';
    grid_add(&g, "longest %s", noun_of_trial_outage(first->testbed.source));
    for (const struct survey *v = first; v < end; v++)
        grid_add(&g, "%s", v->name);
    for (unsigned i = 0, count = surveys_kinds(all, kinds); i < count; i++) {
        if (kinds[i] == CASE_STORE)
            stalls = STALL_TYPE_COUNT;
        grid_add(&g, "%s", case_words[kinds[i]].label);
        for (const struct survey *v = first; v < end; v++)
            grid_add(&g, "%s", survey_cell(v, kinds[i]).text);
    }
    for (unsigned stall = 0; stall < stalls; stall++) {
        grid_add(&g, "tolerates: %s", stall_type_words[stall]);
        for (const struct survey *v = first; v < end; v++)
            grid_add(&g, "%s", tolerance_phrase(v, stall).text);
    }
    return g;
}

static void print_name(const struct printer *p)
{
    if (p->markdown) {
        fputs("### ", p->out);
        markdown_escape(p->out, p->survey->name);
        fputs("\n\n", p->out);
    } else {
        fprintf(p->out, "%s\n", p->survey->name);
    }
}

static void print_answer(const struct printer *p)
{
    if (p->markdown) {
        print_sentences(p, answer_sentences(p->survey));
        return;
    }
    const struct advice_lines lines = survey_lines(p->survey, "");
    advice_print_lines(p->out, &lines);
}

void surveys_print_one(const struct surveys *all, const struct survey *survey,
                       struct survey_style style)
{
    const struct printer p = {all, survey, style.markdown ? stdout : text_out(), style.markdown,
                              .indents = style.several};
    if (style.several)
        print_name(&p);
    print_answer(&p);
    if (!style.several)
        print_sentences(&p, assumptions_text(survey, 1, all->arena));
    if ((style.details || !style.several) && survey->case_count > 0)
        print_cases(&p);
    if (style.several)
        fputc('\n', p.out);
    (void) fflush(p.out);
    (void) fflush(stdout); /* text_out() only passes its lines on */
}

void surveys_print_comparison(const struct surveys *all, bool markdown)
{
    const struct printer p
        = {.all = all, .out = markdown ? stdout : text_out(), .markdown = markdown};
    char alignment[GRID_COLUMNS_MAX + 1];
    const struct grid g = surveys_side_by_side(all, alignment);
    print_table(&p, &g, text_columns());
    fputc('\n', p.out);
    print_sentences(&p, assumptions_text(all->list, all->count, all->arena));
    print_sentences(&p, "Each outage is the longest in its trials, so small differences are not "
                        "significant. --all shows the cases and the numbers of trials.");
}

/* ---- JSON ------------------------------------------------------------------------------------ */

static void json_answer(const struct printer *p, struct json *j)
{
    json_begin(j, NULL, '{');
    json_text(j, "variant", p->survey->name);
    json_text(j, "answer",
              arena_format(p->all->arena, "%s\n%s", answer_sentences(p->survey),
                           assumptions_text(p->survey, 1, p->all->arena)));
    json_bool(j, "complete",
              p->survey->case_count > 0
                  && !budget_left_out(&p->survey->adviser->budget, PART_FAILURES));
    advice_put_verdict(j, &p->survey->verdict);
    json_unsigned(j, "trials", p->survey->problems.runs);
    crash_write_json(j, &p->survey->crash);
    json_text(j, "crash_error", answer_crash_error(p->survey));
    json_end(j, '}');
}

static void json_failures(const struct printer *p, struct json *j)
{
    const struct survey *v = p->survey;
    for (size_t i = 0; i < v->case_count; i++) {
        const struct outcome *o = &v->outcomes[i];
        const enum problem_kind problem = problems_worst(&o->problems);
        const bool loses = problems_have(&o->problems, PROBLEM_LOST_WRITES);
        char text[WORDING_TEXT_MAX];
        struct builder b;
        case_write_targets(builder_open(&b, p->all->arena), v->testbed.source, &v->cases[i]);
        json_begin(j, NULL, '{');
        json_text(j, "variant", v->name);
        json_text(j, "failure", case_words[v->cases[i].kind].failure);
        json_text(j, "scope", case_words[v->cases[i].kind].scope);
        json_text(j, "target", builder_close(&b));
        json_text(j, "outcome", outcome_keys[outcome_kind(o)]);
        json_text(j, "harm", problem < PROBLEM_COUNT ? problem_kind_keys[problem] : NULL);
        json_real(j, "outage_max", outcome_kind(o) != OUTCOME_DOWN, injection_outage(&o->worst));
        json_bool(j, "lost_writes", loses);
        json_real(j, "lost_writes_max", !isinf(outcome_lost_writes(o)), outcome_lost_writes(o));
        json_unsigned(j, "trials", o->problems.runs);
        json_text(j, "reason", wording_text(text, &v->testbed.source->wording, outcome_reason(o)));
        json_text(j, "leader", phrase_format("n%u", o->worst.leader + 1).text);
        json_real(j, "at", true, (double) o->worst.injection.at / 1e9);
        json_bool(j, "passed", !o->breaks_requirement);
        const struct finding *finding = survey_finding(v, i);
        json_begin(j, "cures", '[');
        if (finding != NULL && finding->fix != NULL)
            candidate_write_fix(j, &v->adviser->search, finding->fix, finding->trial);
        json_end(j, ']');
        json_text(j, "command", command_of(p, &o->worst));
        json_text(j, "lost_writes_command", loses ? command_of(p, &o->losing) : NULL);
        json_end(j, '}');
    }
}

static void json_tolerance(const struct printer *p, struct json *j)
{
    for (unsigned kind = 0; kind < STALL_TYPE_COUNT; kind++) {
        const double seconds = p->survey->tolerance.seconds[kind];
        if (*tolerance_phrase(p->survey, kind).text == '\0')
            continue;
        json_begin(j, NULL, '{');
        json_text(j, "variant", p->survey->name);
        json_text(j, "hiccup", stall_type_keys[kind]);
        json_real(j, "seconds", !isinf(seconds), seconds);
        json_bool(j, "stuck", p->survey->stops_writes[kind]);
        json_end(j, '}');
    }
}

static void json_findings(const struct printer *p, struct json *j)
{
    adviser_write_findings(j, p->survey->adviser, p->survey->name);
}

static void json_untried(const struct printer *p, struct json *j)
{
    adviser_write_untried(j, p->survey->adviser, p->survey->name);
}

static void json_list(struct printer *p, struct json *j, const char *key,
                      void (*write)(const struct printer *p, struct json *j))
{
    json_begin(j, key, '[');
    for (p->survey = p->all->list; p->survey < p->all->list + p->all->count; p->survey++)
        write(p, j);
    json_end(j, ']');
}

static void json_problems(const struct surveys *all, struct json *j)
{
    json_begin(j, "harms", '[');
    for (unsigned kind = 0; kind < PROBLEM_COUNT; kind++)
        for (const struct survey *v = all->list; v < all->list + all->count; v++)
            if (problems_have(&v->problems, kind))
                problem_write_json(j, &v->problems, kind, *v->name != '\0' ? v->name : NULL);
    json_end(j, ']');
}

void surveys_write_json(struct json *j, const struct surveys *all)
{
    struct printer p = {.all = all};
    const struct assumptions assumed = surveys_assumptions(all);
    json_problems(all, j);
    crash_write_json(j, &all->list[0].crash);
    assumptions_json(j, &assumed);
    json_list(&p, j, "findings", json_findings);
    json_list(&p, j, "untried", json_untried);
    json_list(&p, j, "variants", json_answer);
    json_list(&p, j, "failures", json_failures);
    json_list(&p, j, "rides_out", json_tolerance);
}

void surveys_print_json(const struct surveys *all)
{
    struct json j = {.out = stdout};
    json_begin(&j, NULL, '{');
    surveys_write_json(&j, all);
    json_end(&j, '}');
}
