/* What the retests of a fix have shown. */
#include "analysis/operate/advice/findings/words.h"
#include "analysis/problems/words.h"
#include "scenarios/language/text/wording.h"

#define UNTRIED " not validated, because the budget ran out."

static void write_changes(FILE *out, const struct scenario *scenario, const struct retest *r,
                          bool with_time)
{
    const double changes = r->impact.of[PROBLEM_LEADER_CHANGES];
    if (changes < 0.95) {
        fputs(noun_of_one_change(scenario, r->impact.reelects).text, out);
        fprintf(out, " in %s of them",
                phrase_count(r->problems.of[PROBLEM_LEADER_CHANGES].runs).text);
        return;
    }
    fputs(changes_counted(scenario, changes, r->impact.reelects).text, out);
    if (with_time)
        fprintf(out, " in %s", phrase_time(r->duration).text);
}

/* " 20 validation runs still show 9 s without writes in 40 min, and 2 leader changes." `runs`
 * follows "20 validation runs". It leaves out the problems of `reported`. */
static void write_runs(FILE *out, const struct scenario *scenario, const struct retest *r,
                       const char *runs, uint32_t reported)
{
    const uint32_t unreported = impact_problems(&r->impact) & ~reported;
    const bool has_outage = (unreported & PROBLEM_BIT(PROBLEM_OUTAGE)) != 0,
               has_changes = (unreported & PROBLEM_BIT(PROBLEM_LEADER_CHANGES)) != 0;
    const bool is_left_over = unreported != 0 && (unreported & ~impact_problems(&r->before)) == 0;
    fprintf(out, " %s%s %s%s ", phrase_counted(r->problems.runs, "validation run").text, runs,
            is_left_over ? "still " : "", r->problems.runs == 1 ? "shows" : "show");
    if (unreported == 0)
        fputs(impact_problems(&r->impact) == 0 ? "no problem" : "no other problem", out);
    else if (!has_outage && !has_changes)
        fputs("a severe problem", out);
    if (has_outage)
        wording_print(out, &scenario->wording,
                      r->problems.of_writes ? "%s without writes in %s"
                                            : "%s without a leader in %s",
                      ABOUT(r->impact.of[PROBLEM_OUTAGE]), phrase_time(r->duration).text);
    if (has_changes) {
        fputs(has_outage ? ", and " : "", out);
        write_changes(out, scenario, r, !has_outage);
    }
    fputc('.', out);
    for (unsigned kind = 0; kind < PROBLEM_OUTAGE; kind++)
        if ((unreported & PROBLEM_BIT(kind)) != 0) {
            fputc(' ', out);
            problem_write_sentence(out, &scenario->wording, &r->problems, kind);
        }
}

static const char *stalls_noun(const struct fix_search *search)
{
    const uint64_t kinds = blamed_fault_kinds(search);
    for (unsigned i = 0; i < 64; i++)
        if (kinds == UINT64_C(1) << i && fault_kinds[i]->effects == FAULT_PAUSES)
            return "pauses";
    return "stalls";
}

static void write_year(FILE *out, const struct fix_search *search, const struct fix *c,
                       uint32_t reported)
{
    const struct wording *wording = &c->scenario->wording;
    const double *of = c->impact.of;
    const uint32_t unreported = impact_problems(&c->impact) & ~reported;
    if ((unreported & PROBLEM_BIT(PROBLEM_OUTAGE)) != 0)
        wording_print(out, wording,
                      search->plan.interval > 0 ? " The %s still block writes for %s."
                                                : " The %s still leave no leader for %s.",
                      stalls_noun(search), fix_time_a_year(of[PROBLEM_OUTAGE]).text);
    if ((unreported & PROBLEM_BIT(PROBLEM_LEADER_CHANGES)) != 0
        && of[PROBLEM_LEADER_CHANGES] >= 1.5)
        fprintf(out, " %s %ss a year remain.", fix_number(of[PROBLEM_LEADER_CHANGES]).text,
                noun_of_promotions(c->scenario));
    if ((impact_problems(&c->last.own->impact) & SEVERE_PROBLEMS) != 0)
        write_runs(out, c->scenario, c->last.own, "", ~SEVERE_PROBLEMS);
}

static const char *as_written(const struct retests *all)
{
    return all->written->has_faults ? " of the scenario as written" : " without faults";
}

static bool is_of_scenario(const struct retests *all)
{
    return all->own != NULL && all->own == all->planned;
}

void fix_write_remains(FILE *out, const struct fix_search *search, const struct fix *c)
{
    const struct retests *all = &c->last;
    const uint32_t reported = fix_problems_reported(search, c);
    const enum problem_kind worst = problems_worst(&all->cases);
    if (all->result == RETEST_UNTRIED)
        fputs(" This fix is" UNTRIED, out);
    if (all->result < RETEST_MITIGATES || all->own == NULL)
        return;
    /* See finding_choice_opening(). */
    const bool is_in_opening = search->request.thorough && search->faults.blamed != 0
                               && search->verdict == FIX_CHOOSE && c == search->list[0];
    if (all->result == RETEST_MITIGATES && !is_in_opening)
        fputs(" This only mitigates the problem.", out);
    if (search->plan.as_year) {
        write_year(out, search, c, reported);
    } else if (is_of_scenario(all)
               || (all->result == RETEST_MITIGATES && worst >= PROBLEM_OUTAGE)) {
        write_runs(out, c->scenario, all->own, "", reported);
    } else if (all->result == RETEST_MITIGATES) {
        fputc(' ', out);
        problem_write_sentence(out, &c->scenario->wording, &all->cases, worst);
    }
}

void fix_write_last_runs(FILE *out, const struct fix_search *search, const struct fix *c)
{
    const struct retests *all = &c->last;
    fix_write_remains(out, search, c);
    if (all->written == NULL || !all->written->is_tried || all->result == RETEST_UNTRIED)
        return;
    /* The yearly values agree with these runs. */
    const bool has_same_runs = all->written == all->own || search->plan.as_year;
    const bool is_reported = is_of_scenario(all) && has_same_runs && !retests_refute(all);
    if (!is_reported)
        write_runs(out, c->scenario, all->written, as_written(all), 0);
}

void advice_set_write(FILE *out, const struct advice_set *set, const struct scenario *scenario)
{
    const struct retests *all = &set->last;
    if (set->fix_count > 1 && all->result == RETEST_UNTRIED)
        fputs("Together, the changes are" UNTRIED, out);
    const bool is_reported = set->fix_count == 1 && is_of_scenario(all) && all->written == all->own;
    if (set->fix_count == 0 || all->result < RETEST_MITIGATES || all->written == NULL
        || is_reported)
        return;
    fputs(set->fix_count > 1 ? "The changes also work together. With all of them,"
                             : "With change 1,",
          out);
    write_runs(out, scenario, all->written, as_written(all), 0);
}
