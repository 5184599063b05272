#include "analysis/adviser/search.h"

#include <stdlib.h>

#include "analysis/adviser/candidates.h"
#include "analysis/base/array.h"
#include "sim/assert.h"

#define STAGES_MAX (4 * COLUMNS_MAX)

struct stage {
    unsigned column;
    enum depth depth;
};

struct entry {
    struct row *row;
    struct row_score score;
    unsigned stage; /* the next one */
};

struct search {
    struct advice_table *table;
    struct aim aim;
    struct allowance allowance;
    struct stage stages[STAGES_MAX];
    unsigned stage_count;
    unsigned screen_count; /* the stages that screen a row in the columns with the problems */
    unsigned sample_count; /* those by which rows are compared; the rest verify the winner */
    struct entry *entries; /* owned */
    size_t entry_count;
    struct failure *failure;
};

/* ---- Stages ---------------------------------------------------------------------------------- */

static void add_stage(struct search *s, unsigned column, enum depth depth)
{
    if (depth == DEPTH_GLANCE && column > COLUMN_MEANWHILE)
        depth = DEPTH_SCREEN;
    for (unsigned i = 0; i < s->stage_count; i++)
        if (s->stages[i].column == column
            && (s->stages[i].depth == depth || column == COLUMN_CHECK))
            return;
    sim_assert(s->stage_count < STAGES_MAX);
    s->stages[s->stage_count++] = (struct stage){column, depth};
}

static void add_stages_of(struct search *s, uint64_t findings, enum depth depth)
{
    for (unsigned i = 0; i < s->table->finding_count; i++)
        if ((findings & FINDING_BIT(i)) != 0)
            add_stage(s, s->table->findings[i].column, depth);
}

static void add_stages_of_question(struct search *s, enum depth depth)
{
    const struct advice_table *t = s->table;
    add_stages_of(s, s->aim.others, depth);
    add_stages_of(s, s->aim.asked, depth);
    if (t->request.preferred != NULL)
        add_stage(s, t->preferred_column, depth);
    const bool runs_differ = has_any_fault(t->bench.scenario) || t->bench.symptoms.goals.count > 0
                             || row_has_depth(t->present, COLUMN_LONGER, DEPTH_SCREEN)
                             || row_has_depth(t->present, COLUMN_WRITTEN, DEPTH_VERIFY);
    if (depth < DEPTH_VERIFY || runs_differ)
        add_stage(s, COLUMN_WRITTEN, depth);
    const bool needs_margin = s->aim.needs_margin || depth == DEPTH_VERIFY;
    for (unsigned column = COLUMN_LONGER; needs_margin && column <= COLUMN_MEANWHILE; column++)
        if (row_has_depth(t->present, column, DEPTH_SCREEN))
            add_stage(s, column, depth == DEPTH_VERIFY ? DEPTH_SAMPLE : depth);
    if (needs_margin && depth >= DEPTH_SAMPLE && rule_worst_problem(t) != NULL)
        add_stage(s, COLUMN_EXTENDED, depth);
    if (depth >= DEPTH_SAMPLE)
        add_stage(s, COLUMN_COMPLETED, depth);
}

/* Each other column gets as many runs as the present settings needed there. */
static void add_other_stages(struct search *s, enum depth depth)
{
    const struct advice_table *t = s->table;
    for (unsigned column = 0; column < t->column_count; column++) {
        const bool is_needed
            = depth < DEPTH_VERIFY || column == COLUMN_CRASH || t->columns[column].role == ROLE_OWN;
        const bool is_known = row_has_depth(t->present, column, depth)
                              || row_has_depth(t->reference, column, depth);
        if (is_needed && is_known && t->columns[column].role != ROLE_EVIDENCE
            && !t->columns[column].is_late)
            add_stage(s, column, depth);
    }
}

/* Aim: drop a bad row early. Few runs come before many, and the columns with the problems first. */
static void list_stages(struct search *s)
{
    s->stage_count = 0;
    add_stage(s, COLUMN_CHECK, DEPTH_SCREEN);
    add_stages_of_question(s, DEPTH_GLANCE);
    add_stages_of_question(s, DEPTH_SCREEN);
    s->screen_count = s->stage_count;
    add_other_stages(s, DEPTH_SCREEN);
    add_stages_of_question(s, DEPTH_SAMPLE);
    add_other_stages(s, DEPTH_SAMPLE);
    s->sample_count = s->stage_count;
    add_stages_of_question(s, DEPTH_VERIFY);
    add_other_stages(s, DEPTH_VERIFY);
}

/* ---- Controls -------------------------------------------------------------------------------- */

static unsigned moves_that(const struct row *row, bool (*holds)(const struct move *move))
{
    unsigned bits = 0;
    for (unsigned i = 0; i < row->move_count; i++)
        bits |= (unsigned) holds(row->moves[i]) << i;
    return bits;
}

static bool is_not_longer(const struct move *move)
{
    return !move->is_longer;
}

static bool is_in_range(const struct move *move)
{
    return move->range != NULL;
}

static bool is_layout(const struct move *move)
{
    return move->is_heavy && !move->is_switch;
}

static bool fill_without_timeouts(struct search *s, struct row *row, struct stage stage)
{
    struct advice_table *t = s->table;
    for (const struct finding *f = t->findings; f < t->findings + t->finding_count; f++) {
        if (f->standing == STANDING_NORMAL || !rule_doubts_timeouts(t, row, f))
            continue;
        struct row *control = row_keeping(t, row, moves_that(row, is_not_longer));
        row->controls[CONTROL_TIMEOUTS] = control;
        if (f->column == stage.column
            && !table_fill(t, control, stage.column, stage.depth, s->failure))
            return false;
    }
    return true;
}

static bool fill_with_its_leader(struct search *s, struct row *row, struct stage stage)
{
    struct advice_table *t = s->table;
    const node_id named = t->bench.named.node, own = row_cell(row, COLUMN_WRITTEN)->leader;
    const bool always_leads = row_cell(t->present, COLUMN_WRITTEN)->leader == named;
    if (!column_varies_scenario(&t->columns[stage.column]) || named == NODE_NONE || !always_leads)
        return true;
    if (row->controls[CONTROL_LEADER] == NULL && own != named && own != NODE_NONE) {
        struct scenario *changed = change_apply(t->bench.scenario, &row->changes);
        const char *faults
            = changed != NULL ? named_leader_exchange(changed, named, own, &t->arena) : "[]";
        scenario_free(changed);
        row->controls[CONTROL_LEADER]
            = row_altered(t, row, &(struct fix_changes){{{"faults", faults}}, 1});
    }
    return row->controls[CONTROL_LEADER] == NULL
           || table_fill(t, row->controls[CONTROL_LEADER], stage.column, stage.depth, s->failure);
}

/* Without the user's protections, and with the row's members and longer timeout, because the
 * defaults might else not fail over, either. */
static struct row *defaults_for(struct advice_table *t, const struct row *row)
{
    struct row *defaults = t->reference;
    for (const struct move *m = t->moves; m < t->moves + t->move_count; m++) {
        const bool may_be_needed = is_layout(m) || (m->is_main && m->is_longer);
        if (m->fix.kind == FIX_WEAKENS || (may_be_needed && row_has_move(row, m)))
            defaults = row_with(t, defaults, m);
    }
    return defaults;
}

/* A safety problem may look new only because the present settings, or the reference, have had too
 * few runs to show it. */
static bool confirm_new_problems(struct search *s, struct row *row, unsigned column)
{
    struct advice_table *t = s->table;
    bool is_unsafe = false;
    for (unsigned symptom = 0; symptom < t->bench.symptoms.count; symptom++)
        is_unsafe |= t->bench.symptoms.all[symptom].rank == RANK_SAFETY
                     && rule_is_new(t, row, column, symptom);
    if (!is_unsafe)
        return true;
    if (row_has_depth(t->present, column, DEPTH_SAMPLE) && t->columns[column].role == ROLE_STANDARD
        && !table_fill(t, t->present, column, DEPTH_VERIFY, s->failure))
        return false;
    if (!rule_lacks_failover(t, column))
        return true;
    row->reference = defaults_for(t, row);
    return table_fill(t, row->reference, column, DEPTH_SAMPLE, s->failure)
           && table_fill(t, row->reference, column, DEPTH_VERIFY, s->failure);
}

/* ---- The best row ---------------------------------------------------------------------------- */

static bool advance(struct search *s, struct entry *e)
{
    const struct stage stage = s->stages[e->stage++];
    e->row->is_tried = true;
    if (!table_fill(s->table, e->row, stage.column, stage.depth, s->failure))
        return false;
    const bool good
        = e->row->is_refused
          || (fill_without_timeouts(s, e->row, stage) && fill_with_its_leader(s, e->row, stage)
              && confirm_new_problems(s, e->row, stage.column));
    e->score = rule_score(s->table, e->row, s->aim);
    return good;
}

static void add_entry(struct search *s, struct row *row)
{
    for (size_t i = 0; i < s->entry_count; i++)
        if (s->entries[i].row == row)
            return;
    const struct entry e = {row, .score = rule_score(s->table, row, s->aim)};
    ARRAY_APPEND(NULL, s->entries, s->entry_count, e);
}

/* Of rows with the same score, the earlier one wins. So the first one stays unless it is beaten. */
static struct entry *leading_entry(const struct search *s)
{
    struct entry *best = s->entries;
    for (struct entry *e = s->entries + 1; e < s->entries + s->entry_count; e++)
        if (score_is_better(&e->score, &best->score))
            best = e;
    return best;
}

static bool has_passed(const struct search *s, const struct row *row, unsigned first, unsigned end)
{
    for (unsigned i = first; i < end; i++)
        if (!row_has_depth(row, s->stages[i].column, s->stages[i].depth))
            return false;
    return true;
}

/* Aim: the end of the budget does not lose the best row so far. Rows that have passed their first
 * runs may use half of the reserve. */
static bool can_afford(const struct search *s, const struct entry *e)
{
    const struct budget *budget = s->table->bench.budget;
    const unsigned end = e->stage < s->sample_count ? e->stage + 1 : s->stage_count;
    return has_passed(s, e->row, e->stage, end)
           || budget->left > (e->stage < s->screen_count ? budget->kept : budget->kept / 2);
}

/* The first entry is the best row so far. It is never out, because it needs no change. */
static bool find_best(struct search *s, struct row **best)
{
    struct advice_table *t = s->table;
    while (s->entries->stage < s->sample_count && *best != t->present)
        if (!advance(s, s->entries))
            return false;
    s->entries->score.is_out = false;
    for (struct entry *e = leading_entry(s); e != s->entries; e = leading_entry(s)) {
        progress_say(t->request.progress, "tried %s",
                     phrase_counted(table_rows_tried(t), "change").text);
        if (!can_afford(s, e)) {
            t->bench.budget->untried |= 1u << PART_FIXES;
            e->score.is_out = true;
        } else if (e->stage == s->sample_count) {
            *best = e->row;
            return true;
        } else if (!advance(s, e)) {
            return false;
        }
    }
    return true;
}

static bool is_allowed(const struct search *s, const struct move *move)
{
    if (s->allowance.only_corrections)
        return move->fix.corrects_bug;
    if (move->range != NULL || s->aim.rounds_up)
        return move->range != NULL && s->allowance.values;
    if (is_layout(move))
        return s->allowance.layouts;
    return !move->is_heavy || s->allowance.weakens;
}

static void add_successors(struct search *s, const struct row *row,
                           bool (*holds)(const struct move *move))
{
    struct advice_table *t = s->table;
    for (const struct move *m = t->moves; m < t->moves + t->move_count; m++)
        if (is_allowed(s, m) && (holds == NULL || holds(m)))
            add_entry(s, row_with(t, row, m));
}

static void begin(struct search *s, struct row *champion)
{
    s->entry_count = 0;
    add_entry(s, champion);
}

static bool improve(struct search *s, struct row **best)
{
    for (const struct row *before = NULL; before != *best;) {
        before = *best;
        begin(s, *best);
        for (unsigned i = 0; i < before->move_count && before->move_count > 1; i++)
            add_entry(s, row_keeping(s->table, before, ~(1u << i)));
        add_successors(s, before, NULL);
        if (!find_best(s, best))
            return false;
    }
    return true;
}

/* Aim: a move that changes no run is not worth pairing. */
static bool find_effect(struct search *s, struct row *row, bool *has_effect)
{
    struct advice_table *t = s->table;
    uint64_t own_findings = 0;
    for (unsigned i = 0; i < t->finding_count; i++)
        own_findings |= rule_is_own(t, &t->findings[i]) ? s->aim.asked & FINDING_BIT(i) : 0;
    const uint64_t question = own_findings != 0 ? own_findings : s->aim.asked;
    *has_effect = false;
    for (unsigned i = 0; i < t->finding_count && !*has_effect; i++) {
        const struct finding *f = &t->findings[i];
        const bool is_affordable
            = row_has_depth(row, f->column, DEPTH_SCREEN) || !budget_is_spent(t->bench.budget);
        if ((question & FINDING_BIT(i)) == 0 || !is_affordable)
            continue;
        if (!table_fill(t, row, f->column, DEPTH_SCREEN, s->failure))
            return false;
        const struct cell *own = row->cells[f->column][0], *now = t->present->cells[f->column][0];
        *has_effect = !row->is_refused
                      && (own->digest != now->digest || rule_grade(t, row, f, false) == GRADE_GONE);
    }
    return true;
}

/* The other values are fine tuning, which improve() adds afterwards. */
static bool is_worth_pairing(const struct move *move)
{
    return move->range == NULL || move->is_main || move->is_default;
}

static bool add_pairs(struct search *s, const struct row *start)
{
    struct advice_table *t = s->table;
    for (const struct move *m = t->moves; m < t->moves + t->move_count; m++) {
        bool has_effect = false;
        const bool is_first = m->range == NULL || m->is_default;
        if (is_first && is_allowed(s, m) && !find_effect(s, row_with(t, start, m), &has_effect))
            return false;
        if (has_effect)
            add_successors(s, row_with(t, start, m), is_worth_pairing);
    }
    return true;
}

/* Aim: a fix can need another move, as fencing needs tokens that survive a restart. So it is
 * tried after each move that changes it, even if neither has an effect alone. */
static void add_dependent_pairs(struct search *s, const struct row *start)
{
    struct advice_table *t = s->table;
    const struct move *end = t->moves + t->move_count;
    for (const struct move *m = t->moves; m < end; m++) {
        if (m->fix.recipe == RECIPE_NONE || !is_allowed(s, m))
            continue;
        for (const struct move *first = t->moves; first < end; first++) {
            if (!is_allowed(s, first) || !is_worth_pairing(first))
                continue;
            const struct row *row = row_with(t, start, first);
            if (row_changes_fix(t, row, m))
                add_entry(s, row_with(t, row, m));
        }
    }
}

static bool is_shorter_main(const struct move *move)
{
    return move->is_main && !move->is_longer;
}

static bool leaves_problems(const struct search *s, const struct row *row)
{
    const struct row_score score = rule_score(s->table, row, s->aim);
    for (enum rank rank = 0; rank < RANK_COUNT; rank++)
        if (score.asked[rank] > 0)
            return true;
    return false;
}

/* Aim: a failover can be the sum of two waits, of which neither alone can meet a goal. Tries the
 * lowest value of each other range with the shorter timeouts; improve() then raises it again. */
static bool shorten_two(struct search *s, struct row **best)
{
    struct advice_table *t = s->table;
    const struct row *before = *best;
    const struct value_range *range = t->bench.ranges.all;
    if (!t->reach.is_short || !leaves_problems(s, before))
        return true;
    begin(s, *best);
    for (const struct move *m = t->moves; m < t->moves + t->move_count; m++) {
        const bool is_lowest = m->range != NULL && m->range != range;
        if (is_lowest && !m->is_longer && is_allowed(s, m))
            add_successors(s, row_with(t, before, m), is_shorter_main);
        if (is_lowest)
            range = m->range;
    }
    return find_best(s, best) && (*best == before || improve(s, best));
}

/* The move from an absurd timeout to the usual one, which is the first value; or NULL. */
static const struct move *way_back(const struct advice_table *t)
{
    const struct value_ranges *l = &t->bench.ranges;
    const bool is_own_setting = l->count > 0 && l->all[0].setting.present.min > 0; /* not derived */
    if (!is_own_setting || l->is_limited || !value_ranges_is_absurd(l, l->all[0].present))
        return NULL;
    for (const struct move *m = t->moves; m < t->moves + t->move_count; m++)
        if (m->range == l->all)
            return m;
    return NULL;
}

static bool is_switch(const struct move *move)
{
    return move->is_switch;
}

/* Aim: a longer timeout only hides a symptom that it keeps in a standard failure. A switch that
 * removes both takes its place, even a costly one such as an upgrade. It is no addition. */
static bool replace_timeouts(struct search *s, struct row **best)
{
    const struct row *before = *best;
    const uint64_t others = s->aim.others, hidden = rule_hidden_by(s->table, before);
    if (hidden == 0)
        return true;
    s->aim.others |= hidden;
    list_stages(s);
    begin(s, *best);
    add_successors(s, row_keeping(s->table, before, moves_that(before, is_not_longer)), is_switch);
    const bool good = find_best(s, best);
    s->aim.others = others;
    list_stages(s);
    return good && (*best == before || improve(s, best));
}

/* Aim: a margin is a larger value, and no reason for another switch. */
static bool round_up(struct search *s, struct row **best)
{
    if (moves_that(*best, is_in_range) == 0)
        return true;
    s->aim.rounds_up = true;
    list_stages(s);
    const bool good = improve(s, best);
    s->aim.rounds_up = false;
    return good;
}

static bool try_pairs(struct search *s, struct row **best)
{
    struct row *start = *best;
    const struct move *back = way_back(s->table);
    begin(s, start);
    add_successors(s, start, NULL);
    /* Aim: spend no runs on an absurd timeout, which hides the effect of other moves. */
    if (back != NULL)
        add_successors(s, row_with(s->table, start, back), NULL);
    else if (!add_pairs(s, start))
        return false;
    add_dependent_pairs(s, back != NULL ? row_with(s->table, start, back) : start);
    if (!find_best(s, best) || (*best != start && !improve(s, best)) || !shorten_two(s, best))
        return false;
    return *best == start || (replace_timeouts(s, best) && round_up(s, best));
}

static bool try_one_more(struct search *s, struct row **best)
{
    struct advice_table *t = s->table;
    begin(s, *best);
    for (const struct move *m = t->moves; m < t->moves + t->move_count; m++) {
        if (!is_allowed(s, m) || fix_changes_share_keys(&m->fix.changes, &(*best)->changes))
            continue;
        struct row *row = row_with(t, *best, m);
        if (fix_changes_include(&row->changes, &(*best)->changes))
            add_entry(s, row);
    }
    return find_best(s, best);
}

/* What the fresh seeds show can make another row the best, so the strategy then begins again. It
 * repeats no run. */
static bool search_with(bool (*strategy)(struct search *s, struct row **best), struct search *s,
                        struct row **best)
{
    struct row *start = *best, *verified;
    bool good = true;
    do {
        verified = *best;
        *best = start;
        list_stages(s);
        good = strategy(s, best);
        struct entry winner = {*best, .stage = s->sample_count};
        while (good && *best != start && winner.stage < s->stage_count)
            good = advance(s, &winner);
    } while (good && *best != start && *best != verified);
    free(s->entries);
    return good;
}

bool search_pairs(struct advice_table *t, struct aim aim, struct allowance allowance,
                  struct row **best, struct failure *failure)
{
    return search_with(try_pairs, &(struct search){t, aim, allowance, .failure = failure}, best);
}

bool search_steps(struct advice_table *t, struct aim aim, struct allowance allowance,
                  struct row **best, struct failure *failure)
{
    return search_with(improve, &(struct search){t, aim, allowance, .failure = failure}, best);
}

bool search_one_more(struct advice_table *t, struct aim aim, struct allowance allowance,
                     struct row **best, struct failure *failure)
{
    return search_with(try_one_more, &(struct search){t, aim, allowance, .failure = failure}, best);
}

/* ---- A setting that the choice leaves -------------------------------------------------------- */

static bool undoes_setting(const struct row *row)
{
    for (unsigned i = 0; i < row->move_count; i++)
        if (row->moves[i]->fix.replaced.count > 0)
            return true;
    return false;
}

/* Aim: if the fix works around a setting, users learn of it, and why it is not simply undone. */
bool search_undone(struct advice_table *t, struct failure *failure)
{
    const uint64_t asked = rule_findings(t, STANDING_ASKED);
    if (asked == 0 || t->choice == t->present || undoes_setting(t->choice))
        return true;
    const struct finding *worst = &t->findings[__builtin_ctzll(asked)];
    for (const struct move *m = t->moves; m < t->moves + t->move_count && t->undone == NULL; m++) {
        if (!m->is_switch || m->fix.replaced.count == 0 || budget_is_spent(t->bench.budget))
            continue;
        struct row *row = row_with(t, t->present, m);
        bool removes = row != t->present;
        for (enum depth depth = DEPTH_SCREEN; depth <= DEPTH_SAMPLE && removes; depth++) {
            if (!table_fill(t, row, worst->column, depth, failure))
                return false;
            removes = rule_grade(t, row, worst, false) == GRADE_GONE;
        }
        t->undone = removes ? row : NULL;
    }
    for (unsigned column = 0; t->undone != NULL && column < t->column_count; column++)
        if (row_has_depth(t->present, column, DEPTH_SCREEN)
            && !table_fill(t, t->undone, column, DEPTH_SCREEN, failure))
            return false;
    return true;
}
