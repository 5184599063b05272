#include "analysis/operate/review/page.h"

#include <ctype.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/operate/import/cluster.h"
#include "analysis/operate/review/misconfigured.h"
#include "analysis/operate/review/recovery.h"
#include "scenarios/language/read/extends.h"

extern const char review_css[];

struct writer {
    const struct sheet *sheet;
    const struct reviews *all;
    const struct review *review;
    struct assumptions reported; /* each appears only once, where it first matters */
};

static void put_lines(const struct sheet *p, enum sheet_block block, const char *text)
{
    for (const char *line; (line = review_next_line(&text, p->arena)) != NULL;)
        sheet_put_marked(p, block, line);
}

static void put_assumptions(struct writer *w, unsigned covers)
{
    struct assumed **fresh = &w->reported.first;
    struct builder b;
    while (*fresh != NULL)
        fresh = &(*fresh)->next;
    assumptions_add(&w->reported, w->sheet->arena, w->review->scenario, covers);
    for (struct assumed *a = *fresh; a != NULL && w->all->input.is_imported; a = a->next)
        if (a->is_setting)
            a->remedy = "Else add `--set NAME=VALUE`.";
    assumptions_print(builder_open(&b, w->sheet->arena), &(struct assumptions){*fresh});
    put_lines(w->sheet, SHEET_NOTE, builder_close(&b));
}

/* Reports get shared, so they show no local folders. */
static void put_diagnostics(const struct sheet *p, const struct diagnostics *all,
                            enum sheet_block block, bool with_place)
{
    for (const struct diagnostic *d = all->items; d < all->items + all->count; d++) {
        const char *place = arena_format(p->arena, " (%s%s%.0u)", base_name(d->file),
                                         d->line > 0 ? ":" : "", d->line);
        sheet_put_marked(p, block,
                         arena_format(p->arena, "%c%s%s.", toupper((unsigned char) *d->message),
                                      d->message + 1, with_place ? place : ""));
    }
    if (all->omitted > 0)
        sheet_put(p, SHEET_NOTE, "%u more are not shown.", all->omitted);
}

static void put_remarks(const struct sheet *p, const struct review_input *input)
{
    const bool notes_warn = review_input_notes_warn(input);
    put_diagnostics(p, &input->warnings, SHEET_NOTE, false);
    put_diagnostics(p, &input->imported.notes, notes_warn ? SHEET_PROBLEM : SHEET_NOTE, true);
}

/* ---- The answer ------------------------------------------------------------------------------ */

static void put_change(const struct writer *w, unsigned index)
{
    const struct sheet *p = w->sheet;
    const struct change *c = &w->review->changes.list[index];
    sheet_put_html(p,
                   c->is_optional ? "<div class=\"change optional\">" : "<div class=\"change\">");
    sheet_put(p, SHEET_SUBHEADING, "%s %u: %s", change_kind(c), c->number, c->name);
    sheet_put_marked(p, SHEET_PARAGRAPH, c->reason);
    for (uint32_t i = 0; i < c->steps.count; i++) {
        const struct change_step *s = &c->steps.list[i];
        struct step_part part;
        for (uint32_t k = 0; change_step_part(&c->steps, s, k, &part); k++) {
            sheet_put_marked(p, SHEET_PARAGRAPH, part.say);
            if (part.lines != NULL)
                sheet_put_code(p, part.lines);
        }
        if (s->words.meanwhile != NULL)
            sheet_put_marked(p, SHEET_NOTE,
                             arena_format(p->arena, ROLLOUT_MEANWHILE, s->words.meanwhile));
    }
    if (c->steps.count == 0) {
        sheet_put(p, SHEET_PARAGRAPH, "To try the change in Conclave, add:");
        sheet_put_code(p, changes_options(w->review->search, c->settings));
    }
    if (c->source != NULL)
        sheet_put(p, SHEET_NOTE, "Source: %s.", c->source);
    sheet_put_html(p, "</div>\n");
}

static bool is_about_problem(enum line_label label)
{
    return label <= LABELLED_PROBLEM || label == LABELLED_NO_FIX || label == LABELLED_UNSURE
           || label == LABELLED_UNTRIED;
}

static bool is_about_change(enum line_label label)
{
    return label == LABELLED_FIX || label == LABELLED_HELPS || label == LABELLED_THEN
           || label == LABELLED_OPTION;
}

/* The changes have their own parts, and the table of timeouts comes later. */
static void put_advice(const struct sheet *p, const struct review *r)
{
    const struct advice_lines lines = review_lines(r);
    for (const struct advice_line *line = lines.all; line < lines.all + lines.count; line++) {
        const unsigned index = (unsigned) (line - lines.all);
        if (line->label == LABELLED_NOTE)
            sheet_put_marked(p, SHEET_PARAGRAPH,
                             arena_format(p->arena, "%c%s.", toupper((unsigned char) *line->text),
                                          line->text + 1));
        else if (!is_about_change(line->label))
            sheet_put_marked(p, is_about_problem(line->label) ? SHEET_PROBLEM : SHEET_PARAGRAPH,
                             advice_sentences(r->search, &lines, index, index + 1, ""));
    }
}

static bool scenario_has_problem(const struct advice_search *search)
{
    for (const struct finding *f = search->findings; f < search->findings + search->finding_count;
         f++)
        if (f->trial == TRIAL_WRITTEN && f->standing != STANDING_NORMAL)
            return true;
    return false;
}

static void put_answer(struct writer *w)
{
    const struct sheet *p = w->sheet;
    const struct review *r = w->review;
    sheet_put_html(p, "<div class=\"answer\">\n");
    put_advice(p, r);
    if (w->all->surveys.count == 1)
        put_remarks(p, &w->all->input);
    put_assumptions(w, COVERS_NO_MORE | (scenario_has_problem(r->search) ? COVERS_FAULTS : 0));
    sheet_put_marked(p, SHEET_NOTE, REVIEW_PREMISE);
    sheet_put_html(p, "</div>\n");
    for (unsigned i = 0; i < r->changes.count && i < CHANGES_SHOWN; i++)
        put_change(w, i);
    if (r->changes.count > CHANGES_SHOWN)
        sheet_begin_fold(p, "Less important changes");
    for (unsigned i = CHANGES_SHOWN; i < r->changes.count; i++)
        put_change(w, i);
    if (r->changes.count > CHANGES_SHOWN)
        sheet_end_fold(p);
    if (r->changes.count > 1)
        sheet_put(p, SHEET_NOTE, "Each change was tested together with those before it.");
}

/* ---- Failures -------------------------------------------------------------------------------- */

static const char *fix_of_line(const struct review *r, size_t index)
{
    const struct finding *one = survey_finding(r->survey, index);
    const struct change *c = one != NULL ? changes_find(&r->changes, one) : NULL;
    if (c != NULL)
        return arena_format(r->arena, "%s (%s %u)", c->name, c->is_optional ? "option" : "change",
                            c->number);
    if (one == NULL || one->standing == STANDING_NORMAL)
        return "";
    return r->verdict == REVIEW_CANNOT_TELL ? "not known" : "none found";
}

static void add_failure(struct grid *g, const struct review *r, size_t index,
                        const struct outcome *line)
{
    const struct wording *wording = &r->scenario->wording;
    const struct finding *finding = survey_finding(r->survey, index);
    const bool bad
        = (finding != NULL && finding->standing != STANDING_NORMAL) || line->breaks_requirement;
    char worded[WORDING_TEXT_MAX];
    struct builder b;
    FILE *out = builder_open(&b, g->arena);
    fputs(case_words[r->survey->cases[index].kind].label, out);
    if (r->survey->cases[index].kind != CASE_STORE) {
        fputs(": ", out);
        case_write_equals(out, r->survey, index);
    }
    GRID_CELL(g, .text = builder_close(&b), .row_kind = bad ? "bad" : NULL);
    GRID_CELL(g, .bold = bad || outcome_is_fatal(line),
              .text = arena_format(g->arena, "%s%s",
                                   wording_text(worded, wording, outcome_phrase(line).text),
                                   line->breaks_requirement ? " FAIL" : ""));
    const bool keeps_writes = line->problems.of_writes && scenario_replicates_writes(r->scenario)
                              && !problems_have(&line->problems, PROBLEM_LOST_WRITES)
                              && !outcome_is_fatal(line);
    grid_add(g, "%s", keeps_writes ? "none" : lost_writes_phrase(line).text);
    grid_add(g, "%s", wording_text(worded, wording, outcome_reason(line)));
}

static bool has_fixes(const struct review *r)
{
    struct outcome line;
    for (size_t i = 0; i < r->survey->case_count; i++)
        if (case_begins_line(r->survey, i, &line) && *fix_of_line(r, i) != '\0')
            return true;
    return false;
}

static void put_failures(struct writer *w)
{
    const struct sheet *p = w->sheet;
    const struct survey *v = w->review->survey;
    const bool shows_fixes = has_fixes(w->review);
    struct grid g
        = {p->arena, shows_fixes ? "lllll" : "llll", .heading_count = 1, .labelled = true};
    struct outcome line;
    struct builder b;
    GRID_ROW(&g, "failure",
             phrase_format("longest %s", noun_of_trial_outage(v->testbed.source)).text,
             "lost writes", "what happens", shows_fixes ? "fix" : NULL);
    for (size_t i = 0; i < v->case_count; i++) {
        if (!case_begins_line(v, i, &line))
            continue;
        add_failure(&g, w->review, i, &line);
        if (shows_fixes)
            grid_add(&g, "%s", fix_of_line(w->review, i));
    }
    sheet_put(p, SHEET_HEADING, "Failures");
    sheet_put_table(p, &g, "Failures");
    FILE *out = builder_open(&b, p->arena);
    fprintf(out, "The table comes from %s. Each failure lasts until the end of its trial. ",
            phrase_counted(v->problems.runs, "trial").text);
    if (v->problems.of_writes)
        wording_put(
            out, &w->review->scenario->wording,
            "An outage includes both the time without a usable leader and the time in which "
            "writes fail, so it can exceed `write_outage.max` of its run. ");
    fputs("Times are rounded up. ", out);
    if (v->problems.of_writes && crash_is_known(&v->crash) && !crash_stays_down(&v->crash))
        fprintf(out, "The bound for a crash, %s, also adds one write interval of %s. ",
                phrase_estimate(v->crash.bound, ROUND_UP).text,
                phrase_time(injection_interval(&v->testbed)).text);
    answer_write_limits(out, v);
    put_lines(p, SHEET_NOTE, builder_close(&b));
    put_assumptions(w, COVERS_WRITES);
}

/* ---- Production ------------------------------------------------------------------------------ */

static void put_checklist(const struct writer *w)
{
    static const char *const kinds[ANSWER_COUNT]
        = {[ANSWER_YES] = "good", [ANSWER_NO] = "bad", [ANSWER_NO_NEED] = "good"};
    const struct sheet *p = w->sheet;
    struct grid g = {p->arena, "lll", .heading_count = 1, .labelled = true};
    GRID_ROW(&g, "question", "answer", "evidence");
    for (unsigned check = 0; check < CHECK_COUNT; check++) {
        const enum check_answer answer = w->review->checklist.answers[check];
        /* Red marks what needs attention, unlike a no that is normal for such a cluster. A yes that
         * loses writes is not shown as good. */
        const struct finding *finding = check_finding(w->review, check);
        const bool loses
            = check == CHECK_PARTITIONS
              && problems_have(&w->review->checklist.partitions.problems, PROBLEM_LOST_WRITES);
        const bool is_plain = finding != NULL ? finding->standing == STANDING_NORMAL : loses;
        const char *plain = answer == ANSWER_NO ? "limit" : NULL;
        GRID_CELL(&g, .text = check_question(w->review, check),
                  .row_kind = is_plain ? plain : kinds[answer]);
        GRID_CELL(&g, .text = check_answer_words[answer].words, .bold = true);
        sheet_add_marked(p, &g, check_evidence(w->review, check));
    }
    sheet_put(p, SHEET_HEADING, "Checklist for production");
    sheet_put_table(p, &g, "Checklist for production");
    const char *missing = yaml_text_of(system_file_of(w->review->scenario), "leaves_out");
    if (missing != NULL)
        sheet_put_marked(p, SHEET_NOTE,
                         arena_format(p->arena, "The model leaves out %s.", missing));
}

/* Copies the block below it. If the browser forbids that, the block is at least selected. */
static const char copy_button[]
    = "<p><button class=\"copy\" onclick=\"const block = this.parentNode.nextElementSibling; "
      "getSelection().selectAllChildren(block); "
      "navigator.clipboard?.writeText(block.textContent)"
      ".then(() => this.textContent = 'Copied', () => {})\">Copy all rules</button></p>\n";

static void put_alerts(const struct writer *w)
{
    const struct sheet *p = w->sheet;
    const struct alert_rules *rules = &w->review->alerts;
    if (*w->review->scenario->system == '\0')
        return;
    sheet_put(p, SHEET_HEADING, "Alerts");
    struct builder b;
    for (unsigned kind = 0; kind < (rules->count > 0 ? ALERT_RULE_COUNT : 1); kind++) {
        alert_rule_write_words(builder_open(&b, p->arena), rules, kind);
        sheet_put_marked(p, SHEET_PARAGRAPH, builder_close(&b));
    }
    if (rules->count == 0)
        return;
    sheet_put_marked(p, SHEET_PARAGRAPH,
                     "This is the rule file for Prometheus, which `--alerts FILE` also writes:");
    sheet_put_html(p, copy_button);
    alert_rules_write(builder_open(&b, p->arena), rules);
    sheet_put_code(p, builder_close(&b));
}

/* ---- Reproducing the trials ------------------------------------------------------------------ */

static const char *command_of(const struct writer *w, const struct injection *injection)
{
    return injection_command(w->sheet->arena, &w->review->survey->testbed, injection,
                             w->all->input.path);
}

static void put_trial(const struct writer *w, const char *name, const struct injection *injection)
{
    sheet_put(w->sheet, SHEET_NOTE, "%s (measured from %s on):", name,
              phrase_instant(injection->at).text);
    sheet_put_code(w->sheet, command_of(w, injection));
}

static void put_commands(const struct writer *w)
{
    const struct sheet *p = w->sheet;
    const struct review *r = w->review;
    const struct survey *v = r->survey;
    struct outcome line;
    sheet_begin_fold(p, "Commands that reproduce the worst trial of each case");
    if (!w->all->input.has_file)
        sheet_put_marked(p, SHEET_PARAGRAPH,
                         "First save the scenario below as `" REVIEW_SCENARIO_FILE "`.");
    for (size_t i = 0; i < v->case_count; i++) {
        if (!case_begins_line(v, i, &line))
            continue;
        struct builder b;
        case_write_line(builder_open(&b, p->arena), v, i);
        put_trial(w, arena_format(p->arena, "After %s", builder_close(&b)), &line.worst.injection);
        if (strcmp(command_of(w, &line.losing.injection), command_of(w, &line.worst.injection))
            != 0)
            put_trial(w, "The most lost writes in that case", &line.losing.injection);
    }
    if (r->checklist.is_tried) {
        put_trial(w, "A long pause", &r->checklist.pause.worst.injection);
        put_trial(w, "A clean shutdown", &r->checklist.stop.worst.injection);
    }
    sheet_end_fold(p);
}

static void put_input(const struct sheet *p, const struct review_input *input,
                      const struct scenario *scenario)
{
    const struct source *source = &input->loaded.source;
    const char *text = scenario_bases(scenario).count > 0
                           ? scenario->text
                           : arena_format(p->arena, "%.*s", (int) source->length, source->text);
    if (input->is_imported) {
        sheet_begin_fold(p, "What Conclave has read from the configuration");
        sheet_put_code(p, input->imported.summary);
        sheet_end_fold(p);
    }
    sheet_begin_fold(p, "The scenario");
    sheet_put_code(p, text);
    sheet_end_fold(p);
    sheet_put(p, SHEET_NOTE,
              "Conclave %s has simulated a model of this cluster, and not its programs. A "
              "simulation can show that a timeout is too short, but not that your machines allow a "
              "shorter one.",
              CONCLAVE_VERSION);
}

/* ---- The whole report ------------------------------------------------------------------------ */

/* The model and its commands number the members, but their operators know them by name. */
static void put_member_names(const struct writer *w)
{
    const struct cluster *c = w->all->input.imported.cluster;
    const uint32_t members = scenario_first_members(w->review->scenario);
    const char *names = "";
    for (uint32_t i = 0; c != NULL && i < c->nodes.count && i < members; i++) {
        const char *name = member_label(&c->members[i]);
        if (*name != '\0')
            names = arena_format(w->sheet->arena, "%s%sn%u is %s", names,
                                 *names != '\0' ? ", " : "", i + 1, name);
    }
    if (*names != '\0')
        sheet_put(w->sheet, SHEET_NOTE, "In this review, %s.", names);
}

static void put_review(const struct sheet *p, const struct reviews *all, const struct review *r)
{
    struct writer w = {p, all, r, {0}};
    put_answer(&w);
    sheet_put(p, SHEET_HEADING, "Layout");
    review_put_layout(p, r);
    put_member_names(&w);
    put_assumptions(&w, COVERS_MACHINES | COVERS_REGIONS);
    if (r->survey->case_count > 0)
        put_failures(&w);
    if (review_values(r) != NULL)
        review_put_trade_off(p, r);
    put_assumptions(&w, COVERS_TIMEOUTS);
    put_checklist(&w);
    recovery_put(w.sheet, w.review);
    put_alerts(&w);
    if (r->survey->case_count > 0)
        put_commands(&w);
}

static void put_side_by_side(const struct sheet *p, const struct reviews *all)
{
    const struct review *end = all->list + all->surveys.count;
    char alignment[GRID_COLUMNS_MAX + 1];
    struct grid g = surveys_side_by_side(&all->surveys, alignment);
    g.labelled = true;
    for (unsigned check = 0; check < CHECK_COUNT; check++) {
        grid_add(&g, "%s", check_words[check].words);
        for (const struct review *r = all->list; r < end; r++)
            grid_add(&g, "%s", check_answer_words[r->checklist.answers[check]].words);
    }
    for (const struct review *r = all->list; r < end; r++)
        sheet_put(p, SHEET_PARAGRAPH, "%s: %s.", r->survey->name, review_headline(r, &all->input));
    sheet_put_table(p, &g, "The variants side by side");
    sheet_put(p, SHEET_NOTE,
              "Each time is the longest in its trials, so small differences are not significant.");
}

static const char *scope_of(const struct review *r)
{
    const struct scenario *s = r->scenario;
    return arena_format(r->arena, "Design review of %s, with %s%s%s",
                        *s->system != '\0' ? s->system : s->algorithm->title,
                        phrase_counted(scenario_first_members(s), "member").text,
                        strcmp(s->parameters, "{}") != 0 ? ", and with " : "",
                        strcmp(s->parameters, "{}") != 0 ? s->parameters : "");
}

static void put_reviews(const struct sheet *sheet, const struct reviews *all)
{
    const struct review *first = all->list;
    const bool several = all->surveys.count > 1;
    sheet_put(sheet, SHEET_TITLE, "%s: %s", first->scenario->title,
              several ? phrase_counted(all->surveys.count, "variant").text
                      : review_headline(first, &all->input));
    sheet_put(sheet, SHEET_SCOPE, "%s", several ? "Design review" : scope_of(first));
    if (several) {
        put_side_by_side(sheet, all);
        put_remarks(sheet, &all->input);
    }
    for (const struct review *r = first; r < first + all->surveys.count; r++) {
        sheet_put_html(sheet, "<section>\n");
        if (several) {
            fputs(sheet->markdown ? "\n" : "", sheet->out);
            sheet_put(sheet, SHEET_TITLE, "%s: %s", r->survey->name,
                      review_headline(r, &all->input));
            sheet_put(sheet, SHEET_SCOPE, "%s", scope_of(r));
        }
        put_review(sheet, all, r);
        sheet_put_html(sheet, "</section>\n");
    }
}

/* A scenario that `import` has written names the files in its `observed.mistakes`. */
static void add_users_names(struct sheet *sheet, const struct reviews *all)
{
    const struct cluster *c = all->input.imported.cluster;
    const struct misconfigurations *misconfigurations = &all->input.carried;
    sheet_add_name(sheet, all->input.path);
    for (unsigned i = 0; c != NULL && i < c->input.file_count; i++)
        sheet_add_name(sheet, c->input.files[i]->name);
    for (uint32_t i = 0; i < misconfigurations->count; i++)
        for (uint32_t k = 0; k < misconfigurations->list[i].evidence.count; k++)
            sheet_add_name(sheet, misconfigurations->list[i].evidence.list[k]);
    for (unsigned i = 0; i < all->surveys.count; i++)
        sheet_add_name(sheet, all->list[i].survey->name);
}

void review_write_page(struct sheet *sheet, const struct reviews *all)
{
    add_users_names(sheet, all);
    sheet_begin(sheet, all->list->scenario->title, review_css);
    if (all->input.misconfigurations.count > 0) {
        misconfigured_put(sheet, all);
        put_remarks(sheet, &all->input);
    } else {
        put_reviews(sheet, all);
    }
    put_input(sheet, &all->input, all->list->scenario);
    sheet_end(sheet);
}
