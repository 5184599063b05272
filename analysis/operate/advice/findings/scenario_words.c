/* What the runs of a scenario, or of its calm cluster, have shown. */

#include "analysis/operate/advice/findings/words.h"
#include "analysis/problems/words.h"
#include "analysis/record/observed.h"
#include "analysis/record/phrase_node.h"
#include "scenarios/language/read/assumed.h"
#include "scenarios/language/text/wording.h"

#define NOTABLE_SHARE 0.01 /* of the time */
#define SAY(search, out, ...) wording_print(out, &(search)->request.scenario->wording, __VA_ARGS__)

uint64_t blamed_fault_kinds(const struct fix_search *search)
{
    const struct scenario *s = search->request.scenario;
    const struct fault_groups *all = &search->faults;
    uint64_t kinds = 0;
    if (search->request.subject == SUBJECT_CALM)
        return 0;
    for (unsigned i = 0; i < all->count; i++)
        if ((all->blamed >> i & 1) != 0 && all->list[i].kind == GROUP_FAULT)
            kinds |= UINT64_C(1) << all->list[i].fault->kind;
    if (all->blamed != 0)
        return kinds;
    for (uint32_t i = 0; i < s->fault_count && !search->plan.as_year; i++)
        kinds |= UINT64_C(1) << s->faults[i].kind;
    for (uint32_t i = 0; i < s->hiccup_count; i++)
        if (s->hiccups[i].recording == NULL || s->hiccups[i].recording->count > 0)
            kinds |= UINT64_C(1) << s->hiccups[i].fault.kind;
    return kinds;
}

static bool has_faults(const struct fix_search *search)
{
    return search->request.subject != SUBJECT_CALM && has_any_fault(search->request.scenario);
}

/* ---- Faults as causes ------------------------------------------------------------------------ */

uint8_t blamed_defects(const struct fix_search *search)
{
    const struct scenario *s = search->request.scenario;
    return has_guessed_fault(s) ? 0 : search->faults.blamed & faults_defects(&search->faults, s);
}

void blame_write_faults(FILE *out, const struct fix_search *search)
{
    const struct scenario *s = search->request.scenario;
    const struct fault_groups *all = &search->faults;
    if (has_guessed_fault(s))
        fputs("In this scenario, ", out);
    else
        fputs(all->explains_all ? "The problem: " : "The main problem: ", out);
    faults_write(out, all, all->blamed, s, true);
    fputs(". ", out);
}

void blame_write_repairs(FILE *out, const struct fix_search *search)
{
    fputs("First ", out);
    faults_write_repairs(out, &search->faults, blamed_defects(search), search->request.scenario);
}

static void write_overlap(FILE *out, const struct fix_search *search)
{
    const struct scenario *s = search->request.scenario;
    const struct restart_overlap *o = &search->overlap;
    /* Logs show that members were down, but not that somebody restarted them. */
    const bool is_from_logs = scenario_provenance(s)->observed.has_changes;
    if (o->at > 0)
        fprintf(
            out, "%s: %s goes down at %s, before %s is back. %s",
            is_from_logs ? "Two members are down at once" : "The restarts overlap",
            phrase_node(s, o->second).text, phrase_time(o->at).text, phrase_node(s, o->first).text,
            is_from_logs ? "" : "Restart one member at a time, and wait until it has rejoined. ");
}

/* ---- Problems -------------------------------------------------------------------------------- */

static void write_subject(FILE *out, const struct fix_search *search)
{
    const struct scenario *s = search->request.scenario;
    const uint64_t kinds = blamed_fault_kinds(search);
    if (search->faults.blamed != 0 || !has_faults(search)) {
        fputs(search->faults.blamed != 0 ? "The cluster has "
                                         : "Even without faults, the cluster has ",
              out);
        return;
    }
    fputs(s->fault_count + s->chaos.faults > 0 && !search->plan.as_year ? "The faults "
                                                                        : "The stalls ",
          out);
    for (unsigned i = 0; i < 64; i++)
        if ((kinds >> i & 1) != 0)
            fprintf(out, "%s%s%s", (kinds & ((UINT64_C(1) << i) - 1)) == 0 ? "(" : ", ",
                    fault_kinds[i]->name, kinds >> i == 1 ? ") " : "");
    fputs("cause ", out);
}

/* The length of calm runs is arbitrary, so only a rate is meaningful. */
static void write_frequency(FILE *out, const struct fix_search *search)
{
    const struct impact *now = &search->present->impact;
    const double changes = now->of[PROBLEM_LEADER_CHANGES];
    const double duration = (double) search->plan.duration / 1e9;
    fputs(search->faults.blamed != 0 ? "The " : "Even without faults, the ", out);
    if (now->reelects)
        fprintf(out, "cluster has %s ", noun_of_one_change(search->present->scenario, true).text);
    else
        SAY(search, out, "leader changes ");
    if (changes > 1.5 * duration)
        fprintf(out, "%s times a second", fix_number(changes / duration).text);
    else
        fprintf(out, "about every %s", ABOUT(duration / changes));
    if (now->of[PROBLEM_OUTAGE] >= NOTABLE_SHARE * duration)
        SAY(search, out,
            search->plan.interval > 0 ? ", and writes stop for %.0f %% of the time"
                                      : ", and there is no leader for %.0f %% of the time",
            100 * now->of[PROBLEM_OUTAGE] / duration);
    fputc('.', out);
}

static void write_availability(FILE *out, const struct fix_search *search)
{
    const struct fix *now = search->present;
    /* A rare leader change would only distract from the outages of a defect. */
    const bool is_about_outages = search->evidence.has_costly_defect;
    const double changes = is_about_outages ? 0 : now->impact.of[PROBLEM_LEADER_CHANGES],
                 outage = now->impact.of[PROBLEM_OUTAGE];
    const double duration = (double) search->plan.duration / 1e9;
    const bool is_rare = changes < 0.95 && !search->plan.as_year;
    if (changes > 0 && !has_faults(search)) {
        write_frequency(out, search);
        return;
    }
    write_subject(out, search);
    if (changes > 0 && is_rare)
        fprintf(out, "%s in %s of %s", noun_of_one_change(now->scenario, now->impact.reelects).text,
                phrase_count(now->problems.of[PROBLEM_LEADER_CHANGES].runs).text,
                phrase_counted(now->problems.runs, "run").text);
    else if (changes > 0)
        fputs(changes_counted(now->scenario, changes, now->impact.reelects).text, out);
    if (changes >= duration && !search->plan.as_year)
        fprintf(out, " (%s a second)", fix_number(changes / duration).text);
    if (outage > 0 || changes == 0)
        SAY(search, out,
            search->plan.interval > 0 ? "%s%s without writes" : "%s%s without a leader",
            changes > 0 ? " and " : "", ABOUT(outage));
    if (search->plan.as_year)
        fputs(" a year.", out);
    else
        fprintf(out, is_rare && changes > 0 ? "; a run takes %s." : " in %s.",
                phrase_time(search->plan.duration).text);
}

static void write_severe(FILE *out, const struct fix_search *search, enum problem_kind kind,
                         bool is_first)
{
    const struct fix *now = search->present;
    const struct wording *wording = &search->request.scenario->wording;
    if (problems_have(&now->problems, kind) && is_first && search->faults.blamed == 0) {
        fputs(has_faults(search) ? "With the scenario's faults: " : "Even without faults: ", out);
        problem_write(out, wording, &now->problems, kind);
        fputc('.', out);
    } else if (problems_have(&now->problems, kind)) {
        problem_write_sentence(out, wording, &now->problems, kind);
    } else if (kind > PROBLEM_STAYS_DOWN) {
        fprintf(out, "Rare long stalls cause %s of %s a year.", ABOUT(now->impact.of[kind]),
                kind == PROBLEM_SPLIT_BRAIN ? "split brain" : "lost writes");
    } else {
        fputs("Rare long stalls violate an invariant of the algorithm.", out);
    }
}

static void write_load(FILE *out, const struct fix_search *search)
{
    const struct fix_plan *plan = &search->plan;
    const bool other_is_normal
        = search->other_plan.seeds > 0
          && impact_abnormal(&search->present->other_impact, &search->weights) == 0;
    const bool fits_both_loads = plan->is_written && !other_is_normal;
    if (plan->as_year || search->is_normal || fits_both_loads || search->evidence.has_costly_defect)
        return;
    if (plan->interval == 0)
        fputs(other_is_normal ? " That happens only while the cluster is idle."
                              : " That is with an idle cluster; a busy one does better.",
              out);
    else if (plan->is_written)
        fputs(" That happens only while clients write.", out);
    else
        fprintf(out,
                other_is_normal
                    ? " That happens only while clients write; here they write every %s."
                    : " That is with a write every %s; an idle cluster does better.",
                phrase_time(plan->interval).text);
}

void fix_search_write_problems(FILE *out, const struct fix_search *search)
{
    const struct fix *now = search->present;
    /* For a storm, the number of leader changes says more than "stays down". */
    const bool is_storm = fix_search_has_storm(search);
    unsigned count = 0;
    write_overlap(out, search);
    if (is_storm || search->problem >= PROBLEM_OUTAGE) {
        write_availability(out, search);
        count++;
    }
    for (unsigned kind = 0; kind < PROBLEM_OUTAGE; kind++) {
        if (now->impact.of[kind] == 0 || (is_storm && kind == PROBLEM_STAYS_DOWN))
            continue;
        fputs(count > 0 ? " " : "", out);
        write_severe(out, search, kind, count++ == 0);
    }
    write_load(out, search);
}

/* ---- Faults that no finding blames ----------------------------------------------------------- */

uint8_t findings_tolerated(const struct findings *f)
{
    const struct fix_search *search = &f->written;
    return search->is_normal && search->verdict != FIX_CANNOT_TELL ? search->faults.real : 0;
}

uint8_t findings_dead_members(const struct findings *f)
{
    const struct fault_groups *all = &f->written.faults;
    uint8_t bits = 0;
    for (unsigned i = 0; i < all->count; i++)
        bits |= (uint8_t) (fault_group_is_death(&all->list[i]) ? 1u << i : 0);
    return bits & faults_defects(all, f->written.request.scenario);
}

/* A worse fault, such as heavy packet loss, can get all the blame. */
uint8_t findings_unnamed_dead(const struct findings *f)
{
    const uint8_t unnamed = (uint8_t) ~(f->written.faults.blamed | findings_tolerated(f));
    return has_guessed_fault(f->request.scenario) ? 0 : findings_dead_members(f) & unnamed;
}

void findings_write_unblamed(FILE *out, const struct findings *f, const char *after)
{
    const struct fix_search *search = &f->written;
    const struct scenario *s = search->request.scenario;
    if (findings_unnamed_dead(f) != 0) {
        fputs("Note that ", out);
        faults_write(out, &search->faults, findings_unnamed_dead(f), s, true);
        fprintf(out, ".%s", after);
    }
    if (findings_tolerated(f) == 0)
        return;
    const double outage = search->present->impact.of[PROBLEM_OUTAGE];
    fputs(has_guessed_fault(s) ? "The assumed problem: " : "The problem: ", out);
    faults_write(out, &search->faults, findings_tolerated(f), s, true);
    fputs(". The cluster tolerates that", out);
    if (outage > 0 && !search->plan.as_year)
        SAY(search, out,
            search->plan.interval > 0 ? ", with %s without writes on average"
                                      : ", with %s without a leader on average",
            ABOUT(outage));
    fprintf(out, ".%s", after);
}
