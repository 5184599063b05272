#include "analysis/operate/advice/findings/words.h"

#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "scenarios/language/systems/translation.h"
#include "scenarios/language/text/wording.h"

#define UNIT_FACTOR 1000.0 /* between seconds and milliseconds */
#define USUAL_MEMBERS_MAX 7u

#define KEY(name, key) key,
static const char *const kind_keys[] = {FINDING_KINDS(KEY)};

bool finding_is_reported(const struct finding *finding)
{
    if (!finding->is_minor)
        return true;
    return !finding->is_normal && finding->follows == NULL && finding->goal.kind == GOAL_NONE;
}

bool finding_blames_faults(const struct finding *finding)
{
    const bool has_own_search = finding->has_search_result && finding->follows == NULL;
    return has_own_search && !finding->is_normal && finding->search->faults.blamed != 0;
}

bool finding_needs_repair(const struct finding *finding)
{
    return finding_blames_faults(finding) && blamed_defects(finding->search) != 0;
}

/* Whether the fix leaves a notable part of what the fault groups do. */
static bool is_only_mitigated(const struct finding *finding)
{
    return finding_blames_faults(finding) && finding->fix != NULL
           && finding->fix->last.result == RETEST_MITIGATES;
}

const char *finding_choice_opening(const struct finding *finding)
{
    if (finding_needs_repair(finding))
        return is_only_mitigated(finding) ? "To mitigate it without a repair, choose "
                                          : "Without a repair, choose ";
    return is_only_mitigated(finding) ? "To mitigate it, choose " : "Choose ";
}

/* A single fault such as `crash: leader` only tests the cluster, as Conclave's own failures do. */
static bool describes_environment(const struct fault_groups *all)
{
    for (unsigned i = 0; i < all->count; i++) {
        const struct fault_group *h = &all->list[i];
        const bool is_test = h->kind == GROUP_FAULT && h->named == 0 && h->gap == 0;
        if ((all->blamed >> i & 1) != 0 && !is_test)
            return true;
    }
    return false;
}

const struct finding *findings_first_repair(const struct findings *f)
{
    const struct finding *one = f->first;
    while (one != NULL && !finding_needs_repair(one))
        one = one->next;
    return one;
}

/* Split brain in the user's own scenario outranks the failures that Conclave has only tried. */
static const struct finding *opening_of(const struct findings *f)
{
    for (const struct finding *one = f->first; one != NULL; one = one->next) {
        const bool is_of_environment
            = finding_blames_faults(one) && describes_environment(&one->search->faults);
        const bool is_split_brain = one->kind == FINDING_SCENARIO
                                    && one->problem == PROBLEM_SPLIT_BRAIN
                                    && f->first->problem != PROBLEM_VIOLATION;
        if (one->search == &f->written && !one->is_normal && (is_of_environment || is_split_brain))
            return one;
    }
    const struct finding *repair = findings_first_repair(f);
    return repair != NULL && f->first->fix == NULL ? repair : f->first;
}

const struct finding *findings_next_to_report(const struct findings *f, const struct finding *last)
{
    const struct finding *opening = opening_of(f);
    if (last == NULL)
        return opening;
    const struct finding *next = last == opening ? f->first : last->next;
    return next == opening ? opening->next : next;
}

const char *findings_outage_stops(const struct scenario *scenario)
{
    return yaml_text_or(system_file_of(scenario), "outage_stops", "writes");
}

/* ---- Causes ---------------------------------------------------------------------------------- */

/* The user's values that cause the finding. */
static struct fix_changes causes_of(const struct findings *f, const struct finding *one)
{
    const struct suspects *suspects = &f->home->suspects;
    const struct tune_setting *timeout = tune_timeout(&f->home->space);
    const struct fix_changes *replaced = one->fix != NULL ? fix_causes(one->fix) : NULL;
    const char *key = one->kind == FINDING_TIMEOUT && timeout != NULL && timeout->of_default > 1
                          ? timeout->key
                          : one->setting;
    struct fix_changes causes = {0};
    if (replaced != NULL)
        return *replaced;
    for (unsigned i = 0; key != NULL && i < suspects->count; i++)
        if (strcmp(suspects->list[i].setting.key, key) == 0)
            fix_changes_set(&causes, key, suspects->list[i].setting.written);
    return causes;
}

/* If a fault is the cause, a setting is only a contributing factor. */
static void write_causes(FILE *out, const struct fix_changes *causes, bool blames_faults)
{
    const char *opening
        = causes->count == 1 ? " Contributing setting: " : " Contributing settings: ";
    for (unsigned i = 0; i < causes->count; i++) {
        if (i == 0)
            fputs(blames_faults ? opening : " The cause is ", out);
        else
            fputs(i + 1 < causes->count ? ", " : " and ", out);
        fprintf(out, "%s %s", name_in_key(causes->list[i].key), causes->list[i].value);
    }
    fputs(causes->count > 0 ? "." : "", out);
}

void findings_write_unit(FILE *out, const struct findings *f)
{
    const struct timeout_range *range = &f->home->range;
    const struct tune_setting *t = tune_timeout(&f->home->space);
    if (t == NULL || t->kind != TUNE_UNITS || (t->unit != SECOND && t->unit != MILLISECOND))
        return;
    const double factor = t->unit == SECOND ? 1 / UNIT_FACTOR : UNIT_FACTOR;
    if (t->of_default * factor >= range->shortest && t->of_default * factor <= range->longest)
        fprintf(out, " It counts in %s: if you meant %s %s, write %.15g.",
                t->unit == SECOND ? "seconds" : "milliseconds", t->written,
                t->unit == SECOND ? "ms" : "s",
                (double) t->present.min / (double) t->unit * factor);
}

/* ---- Findings -------------------------------------------------------------------------------- */

static void write_long_timeout(FILE *out, const struct findings *f)
{
    const struct scenario *s = f->request.scenario;
    const struct crash *crash = fix_crash(f->home, f->home->present);
    const double timeout = range_factor_of(&f->home->range, s) * f->home->range.standard / 1e9;
    const bool is_of_all = range_factor_of(&f->home->range, s) <= f->home->range.present;
    if (is_of_all && crash_is_known(crash) && !crash_stays_down(crash))
        wording_print(out, &s->wording,
                      "The timeout is too long: a leader crash stops %s for %s (p50).",
                      findings_outage_stops(s), ABOUT(crash->median));
    else
        wording_print(out, &s->wording,
                      "The timeout is too long: a leader crash can stop %s for about %s.",
                      findings_outage_stops(s), ABOUT(timeout));
}

static void write_failover(FILE *out, const struct finding *one)
{
    fprintf(out, "After %s, ", one->occasion);
    if (one->search == NULL || !one->search->is_measured)
        fputs("the outage was not measured.", out);
    else if (one->trial.has_own_load && !one->is_normal)
        fputs("the cluster is unstable, even without a fault.", out);
    else
        fprintf(out, "the outage lasts %s on average%s.",
                ABOUT(one->search->present->impact.of[PROBLEM_OUTAGE]),
                one->is_normal ? "" : ", far longer than with the default settings");
}

const char *finding_faults_text(const struct findings *f, const struct finding *finding)
{
    const struct fix_search *search = finding->search;
    struct builder b;
    FILE *out = builder_open(&b, f->request.arena);
    if (finding_blames_faults(finding))
        faults_write(out, &search->faults, search->faults.blamed, search->request.scenario, false);
    return builder_close(&b);
}

/* Each finding has its own search, so duplicates can only be found by their texts. */
static bool was_reported(const struct findings *f, const struct finding *one,
                         const char *(*text_of)(const struct findings *, const struct finding *) )
{
    const char *own = text_of(f, one);
    for (const struct finding *other = findings_next_to_report(f, NULL); other != one;
         other = findings_next_to_report(f, other))
        if (finding_is_reported(other) && strstr(text_of(f, other), own) != NULL)
            return true;
    return false;
}

/* An even number of voters needs the same quorum as the next odd number. */
static void write_even_number(FILE *out, const struct findings *f, const struct finding *one)
{
    const struct scenario *s = f->request.scenario;
    const uint32_t members = scenario_first_members(s);
    const bool is_even_vote = s->services == 0 && scenario_natural_guard(s) == GUARD_QUORUM
                              && members % 2 == 0 && members > 2;
    const bool is_of_maintenance = one->trial.failure != NULL && one->search != NULL
                                   && one->trial.failure->kind == CASE_MAINTENANCE;
    if (is_even_vote && is_of_maintenance && one->is_normal && one->search->note != NULL)
        fprintf(out, " The cause is the even number: %u members tolerate no more failures than %u.",
                members, members - 1);
}

void finding_write(FILE *out, const struct findings *f, const struct finding *finding)
{
    const struct fix_changes causes = causes_of(f, finding);
    /* Overlapping restarts have a sentence of their own, which says more. */
    const bool names_faults = finding_blames_faults(finding) && finding->search->overlap.at == 0
                              && !was_reported(f, finding, finding_faults_text);
    if (names_faults)
        blame_write_faults(out, finding->search);
    if (finding->text != NULL)
        fputs(finding->text, out);
    else if (finding->kind == FINDING_TIMEOUT)
        write_long_timeout(out, f);
    else if (finding->kind == FINDING_FAILURE)
        write_failover(out, finding);
    else
        fix_search_write_problems(out, finding->search);
    if (finding->kind != FINDING_WARNING && finding->follows == NULL)
        write_causes(out, &causes, finding_blames_faults(finding));
    write_even_number(out, f, finding);
    const struct tune_setting *timeout = tune_timeout(&f->home->space);
    if (timeout != NULL && fix_changes_value(&causes, timeout->key) != NULL)
        findings_write_unit(out, f);
    if (finding->dropped != NULL && finding->follows == NULL) {
        fputs(" There is a fix, ", out);
        fix_write_name(out, finding->dropped);
        fputs(", but validation runs show that it does not work together with the other changes.",
              out);
    }
    if (names_faults && finding_needs_repair(finding)) {
        fputc(' ', out);
        blame_write_repairs(out, finding->search);
        fputc('.', out);
    }
}

const char *finding_text(const struct findings *f, const struct finding *finding)
{
    struct builder b;
    finding_write(builder_open(&b, f->request.arena), f, finding);
    return builder_close(&b);
}

bool finding_adds_nothing(const struct findings *f, const struct finding *finding)
{
    return was_reported(f, finding, finding_text);
}

/* ---- Fixes ----------------------------------------------------------------------------------- */

static void write_effect(FILE *out, const struct finding *one)
{
    const struct fix_search *search = one->search;
    const struct fix *c = one->fix;
    const struct timeout_range *range = &search->range;
    if (one->follows != NULL) {
        write_effect(out, one->follows);
    } else if (one->goal.kind == GOAL_WARNING) {
        fputs("the warning goes away", out);
    } else if (one->goal.kind == GOAL_RENEWAL) {
        wording_put(out, &c->scenario->wording, "the leader survives one lost renewal");
    } else if (one->goal.kind == GOAL_RANGE) {
        fprintf(out, "the median %s after a crash is %s", noun_of_trial_outage(c->scenario),
                crash_stays_down(fix_crash(search, c)) ? "unbounded"
                                                       : ABOUT(fix_crash(search, c)->median));
        if (fabs(log(range_factor_of(range, c->scenario) / range->longest)) < 0.2)
            fprintf(out, " with this longest sensible timeout (%s)", range->reason);
    } else {
        fix_write_effect(out, search, c);
    }
}

void finding_write_effect(FILE *out, const struct finding *finding)
{
    sim_assert(finding->fix != NULL);
    write_effect(out, finding);
    fix_write_cost(out, ". But ", finding->search, finding->fix);
    fputc('.', out);
}

void finding_write_fix(FILE *out, const struct finding *finding)
{
    if (finding->fix == NULL || finding->follows != NULL)
        return;
    fputs(finding->is_trade_off ? " Trade-off: " : " Fix: ", out);
    fix_write_name(out, finding->fix);
    fputs(" (", out);
    write_effect(out, finding);
    fputc(')', out);
    fix_write_cost(out, ", but ", finding->search, finding->fix);
    fputc('.', out);
    fix_write_remains(out, finding->search, finding->fix);
}

/* ---- The budget ------------------------------------------------------------------------------ */

void findings_write_budget(FILE *out, const struct findings *f)
{
    const struct tune_setting *extreme
        = f->home != NULL ? suspects_extreme(&f->home->suspects) : NULL;
    const uint32_t members = scenario_first_members(f->request.scenario);
    const char *before = "The budget ran out, so Conclave did not try ";
    if (f->budget.untried == 0)
        return;
    for (unsigned part = 0; part < PART_COUNT; part++) {
        if (!budget_left_out(&f->budget, part))
            continue;
        fputs(before, out);
        wording_put(out, &f->request.scenario->wording, budget_part_words[part]);
        const uint32_t rest = f->budget.untried >> (part + 1);
        before = (rest & (rest - 1)) == 0 ? ", or " : ", ";
    }
    if (extreme != NULL)
        fprintf(out, ". Probably %s %s makes the trials so long", extreme->name, extreme->written);
    else if (members > USUAL_MEMBERS_MAX)
        fprintf(out, ". Probably cluster.nodes %u makes the trials so long", members);
    fprintf(out, ". --budget %.0fd allows ten times as much work.\n",
            10 * fmax(1, (double) f->request.budget / (double) DAY));
}

/* ---- JSON ------------------------------------------------------------------------------------ */

/* A search that has found no problem at all leaves nothing to report. */
static bool is_empty(const struct finding *one)
{
    const bool is_of_runs = one->kind == FINDING_SCENARIO || one->kind == FINDING_CALM;
    return one->is_normal
           && ((is_of_runs && one->problem == PROBLEM_COUNT)
               || one->acceptance == ACCEPT_WITHOUT_FIX);
}

void findings_write_json(struct json *j, const struct findings *f, const char *variant)
{
    for (const struct finding *one = f->first; one != NULL; one = one->next) {
        const struct fix_changes causes = causes_of(f, one);
        if (is_empty(one))
            continue;
        json_begin(j, NULL, '{');
        if (variant != NULL)
            json_text(j, "variant", variant);
        json_text(j, "finding", finding_text(f, one));
        json_text(j, "kind", kind_keys[one->kind]);
        json_text(j, "harm", one->problem < PROBLEM_COUNT ? problem_kind_keys[one->problem] : NULL);
        json_bool(j, "normal", one->is_normal);
        json_begin(j, "settings", '[');
        for (unsigned i = 0; i < causes.count; i++)
            json_text(j, NULL, causes.list[i].key);
        json_end(j, ']');
        json_bool(j, "cured", finding_is_fixed(one));
        json_text(j, "trouble", finding_blames_faults(one) ? finding_faults_text(f, one) : NULL);
        json_bool(j, "needs_repair", finding_needs_repair(one));
        json_end(j, '}');
    }
}

void findings_write_untried(struct json *j, const struct findings *f, const char *variant)
{
    for (unsigned part = 0; part < PART_COUNT; part++) {
        if (!budget_left_out(&f->budget, part))
            continue;
        json_begin(j, NULL, '{');
        if (variant != NULL)
            json_text(j, "variant", variant);
        json_text(j, "part", budget_part_keys[part]);
        json_end(j, '}');
    }
}
