#include "analysis/operate/advice/status.h"

#include "analysis/adviser/rule.h"
#include "analysis/base/text.h"
#include "analysis/verdict/checks.h"

bool advice_has_goals(const struct adviser_request *request)
{
    struct arena arena = {0};
    const struct user_goals goals
        = user_goals_of(request->table.scenario, &request->table.goals, &arena);
    bool has_one = request->min_tolerance > 0;
    for (const struct user_goal *g = goals.all; g != NULL && g < goals.all + goals.count; g++)
        has_one |= g->kind != USER_EXPECTS || !(g->needs_problem || request->is_imported);
    arena_free(&arena);
    return has_one;
}

static bool is_judged(const struct advice_table *t, unsigned symptom)
{
    const struct symptom *s = &t->bench.symptoms.all[symptom];
    if (s->goal != NULL)
        return !rule_expects_problem(t, symptom);
    return s->rank == RANK_GOAL || symptom == SYMPTOM_VIOLATION;
}

/* The checklist has stalls of its own, which are no goals of the user. */
static bool is_judged_in(const struct column *column, unsigned symptom)
{
    return symptom == SYMPTOM_STALL ? column->role == ROLE_OWN : column->role != ROLE_EVIDENCE;
}

const struct symptom *advice_missed(const struct advice_table *t, const struct candidate *candidate)
{
    const struct symptoms *symptoms = &t->bench.symptoms;
    for (unsigned i = 0; i < symptoms->count; i++) {
        const struct symptom *s = &symptoms->all[i];
        if (!is_judged(t, i))
            continue;
        if (s->goal != NULL && rule_why_unmeasured(t, candidate, i - SYMPTOM_FIRST_GOAL) != NULL)
            return s;
        for (unsigned column = 0; column < t->column_count; column++) {
            const struct count count = rule_count(t, candidate, column, i);
            if (is_judged_in(&t->columns[column], i) && (count.failing > 0 || count.is_open))
                return s;
        }
    }
    return NULL;
}

static bool expects_downtime(const struct advice_table *t)
{
    const struct user_goals *goals = &t->bench.symptoms.goals;
    for (unsigned i = 0; i < goals->count; i++)
        if (checks_goal_needs_downtime(t->bench.arena, goals->all[i].text))
            return true;
    return false;
}

/* Why `run` would not count the goals as tested, although they hold; or NULL. */
static const char *gap_of(const struct advice_table *t, const struct candidate *settings)
{
    const struct cell *cell = candidate_cell(settings, COLUMN_WRITTEN);
    struct untested u = cell->untested;
    untested_drop_shared(&u, NULL); /* another variant may test these faults */
    if (expects_downtime(t))
        untested_drop_downtime(&u);
    else if (problems_have(&cell->problems, PROBLEM_STAYS_DOWN))
        return "The cluster stays down in your scenario.";
    const bool has_gap = untested_misses_too_often(&u) || untested_never_hit(&u)
                         || configuration_note_exists(&u.configuration);
    return has_gap ? untested_words(t->bench.arena, &u, UNTESTED_MISSES | UNTESTED_CONFIGURATION)
                   : NULL;
}

enum exit_status advice_status(const struct adviser *a, const struct candidate *settings,
                               bool is_unsure)
{
    const struct symptom *missed = settings != NULL ? advice_missed(&a->table, settings) : NULL;
    (void) fflush(text_out()); /* in a log of both streams, the reason follows the answer */
    if (missed != NULL && missed->goal != NULL)
        return cli_fail(EXIT_FAILED, "`%s` failed, or was not tested", missed->goal->text);
    if (missed != NULL && missed == &a->table.bench.symptoms.all[SYMPTOM_STALL])
        return cli_fail(EXIT_FAILED, "--ride-out is not met");
    if (missed != NULL)
        return cli_fail(EXIT_FAILED, "%s", missed->words);
    if (!advice_has_goals(&a->request))
        return EXIT_WELL;
    if (is_unsure)
        return cli_fail(EXIT_FAILED, "cannot tell whether the cluster meets your goals");
    const char *gap = settings != NULL ? gap_of(&a->table, settings) : NULL;
    return gap == NULL ? EXIT_WELL : cli_fail(EXIT_FAILED, UNTESTED_REASON ". %s", gap);
}
