/* The search for changes, with scores that follow from the settings alone. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/explain/changes/search.h"

#define TIMEOUT "etcd.election-timeout"
#define MOVE(key, ...)                                                                             \
    {                                                                                              \
        {{{key, "1"}}, 1}, __VA_ARGS__                                                             \
    }

static const struct remedy moves[] = {
    MOVE("a", .kind = REMEDY_ADDS), MOVE("b", .kind = REMEDY_ADDS), MOVE("c", .kind = REMEDY_ADDS),
    MOVE("members", .kind = REMEDY_GROWS), MOVE("stores", .kind = REMEDY_GROWS)};

typedef struct goal_score scoring(const struct search_row *row);

static unsigned screened;

static bool measure(void *context, struct search_row *row, struct failure *failure)
{
    (void) failure;
    screened += row->stage == STAGE_SCREENED;
    row->score = (**(scoring **) context)(row);
    return true;
}

/* Without a reach, the moves are those above. */
static void expect_choice(scoring *score, double reach, const char *choice)
{
    static const char text[] = "{system: etcd, duration: 1m, cluster: {nodes: 3}}";
    struct diagnostics wrong = {0};
    struct document *d = document_open(&(struct source){"-", text, strlen(text)}, &wrong);
    struct scenario *s = document_scenario(d, NULL, NULL, 0, NULL, &wrong);
    struct arena arena = {0};
    struct search search
        = {s, .reach = reach, .steps = 2, .measure = measure, .context = &score, .arena = &arena};
    struct search_row *best;
    char found[200] = "";
    for (size_t i = 0; reach == 0 && i < sizeof moves / sizeof *moves; i++)
        search_add_move(&search, &moves[i]);
    search.present.score = score(&search.present);
    cr_assert(search_steps(&search, &search.present, &best, &(struct failure){0}));
    for (unsigned i = 0; i < best->remedy.changes.count; i++)
        (void) snprintf(found + strlen(found), sizeof found - strlen(found), "%s=%s ",
                        best->remedy.changes.list[i].key, best->remedy.changes.list[i].value);
    cr_expect_str_eq(found, choice);
    arena_free(&arena);
    scenario_free(s);
    document_free(d);
}

static bool has(const struct search_row *row, const char *key)
{
    return fix_changes_value(&row->remedy.changes, key) != NULL;
}

static struct goal_score meeting(bool first, bool second)
{
    struct goal_score score = {0};
    goal_score_add(&score, 0, !first);
    goal_score_add(&score, 1, !second);
    return score;
}

static struct goal_score any_but_a(const struct search_row *row)
{
    return meeting(row->remedy.changes.count > 0 && !has(row, "a"), true);
}

Test(change_search, the_first_solution_ends_the_search)
{
    expect_choice(any_but_a, 0, "b=1 ");
    cr_expect_eq(screened, 2);
}

static struct goal_score b_is_lucky(const struct search_row *row)
{
    return meeting(has(row, "c") || (has(row, "b") && row->stage < STAGE_VERIFIED), true);
}

Test(change_search, a_row_that_new_seeds_refute_gives_way_to_the_next)
{
    expect_choice(b_is_lucky, 0, "c=1 ");
}

static struct goal_score a_and_c_or_members(const struct search_row *row)
{
    return meeting(has(row, "a") || has(row, "members"), has(row, "c") || has(row, "members"));
}

Test(change_search, two_settings_come_before_more_machines)
{
    expect_choice(a_and_c_or_members, 0, "a=1 c=1 ");
}

static struct goal_score a_has_a_cost(const struct search_row *row)
{
    struct goal_score score = meeting(has(row, "a") || has(row, "members"), true);
    score.cost = has(row, "a") ? 0.5 : 0;
    return score;
}

Test(change_search, more_machines_come_before_a_trade_off)
{
    expect_choice(a_has_a_cost, 0, "members=1 ");
}

static struct goal_score members_and_stores(const struct search_row *row)
{
    return meeting(has(row, "members") && has(row, "stores"), true);
}

Test(change_search, machines_that_help_only_together_are_found)
{
    expect_choice(members_and_stores, 0, "members=1 stores=1 ");
}

static struct goal_score nothing(const struct search_row *row)
{
    (void) row;
    return meeting(false, true);
}

Test(change_search, a_change_that_gains_nothing_is_not_chosen)
{
    expect_choice(nothing, 0, "");
}

static long timeout_of(const struct search_row *row)
{
    return has(row, TIMEOUT) ? strtol(fix_changes_value(&row->remedy.changes, TIMEOUT), NULL, 10)
                             : 1000;
}

static struct goal_score narrow(const struct search_row *row)
{
    return meeting(timeout_of(row) > 2900, timeout_of(row) < 3300);
}

Test(change_search, a_narrow_range_between_two_factors_is_found_without_the_heartbeat)
{
    expect_choice(narrow, SEARCH_REACH, TIMEOUT "=3000 ");
}

static struct goal_score border_moves(const struct search_row *row)
{
    return meeting(timeout_of(row) > (row->stage == STAGE_SCREENED ? 2100 : 2900), true);
}

Test(change_search, the_border_moves_if_more_runs_refute_it)
{
    expect_choice(border_moves, SEARCH_REACH, TIMEOUT "=3000 ");
}

Test(change_search, no_goal_of_the_user_is_taken_for_that_of_an_option)
{
    struct goal_score goals = {0}, options = {0};
    for (unsigned i = 0; i < 100; i++)
        goal_score_add(&goals, i, 1);
    goal_score_add(&options, GOAL_OF_OPTION, 1);
    goal_score_add(&options, GOAL_OF_OPTION + 1, 1);
    cr_expect_eq(goals.missed, ~options.missed);
}
