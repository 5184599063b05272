/* Why no smaller change will do: the trials that the neighbours of the choice have failed. */
#include "analysis/explain/advice/rows.h"
#include "analysis/explain/advice/rule_parts.h"

/* Only what the score compares counts. With `by_traces`, that is what rounds a value up. */
static bool is_worse(const struct advice_table *t, const struct row *row, unsigned column,
                     unsigned symptom, bool by_traces)
{
    const bool is_margin = column >= COLUMN_LONGER && column <= COLUMN_EXTENDED;
    const struct count own = rule_count(t, row, column, symptom);
    const struct count chosen = rule_count(t, t->choice, column, symptom);
    const uint64_t asked = rule_findings(t, STANDING_ASKED) & ~rule_set_aside(t);
    bool is_asked = column == COLUMN_MEANWHILE && rule_counts_meanwhile(t, row, symptom);
    EACH_FINDING (f, t) {
        if (f->symptom != symptom || (column != COLUMN_CHECK && (asked & bit_of(t, f)) == 0))
            continue;
        is_asked = true;
        if (f->column == column
            && rule_grade(t, row, f, false) > rule_grade(t, t->choice, f, false))
            return true;
    }
    if (by_traces) {
        const bool is_measured = (column == COLUMN_WRITTEN || is_margin) && chosen.runs > 0;
        const bool counts = is_asked || t->bench.symptoms.all[symptom].rank == RANK_ELECTIONS;
        return is_measured && counts
               && share_of(own.touched, own) > share_of(chosen.touched, chosen);
    }
    if (is_margin)
        return is_asked && fails(t, row, column, symptom) && chosen.runs > 0 && chosen.failing == 0;
    return rule_is_new(t, row, column, symptom) && !rule_is_new(t, t->choice, column, symptom);
}

/* A failed run says more than a warning, so COLUMN_CHECK comes last. */
static struct rival judged(const struct advice_table *t, struct rival r)
{
    for (unsigned by_traces = 0; by_traces < 2; by_traces++)
        for (unsigned k = 1; k <= t->column_count; k++) {
            r.column = k % t->column_count;
            for (r.symptom = 0; r.symptom < t->bench.symptoms.count; r.symptom++)
                if (is_worse(t, r.row, r.column, r.symptom, by_traces))
                    return r;
        }
    r.column = COLUMNS_MAX;
    return r;
}

unsigned rule_rivals(struct advice_table *t, struct rival rivals[RIVALS_MAX])
{
    const struct row *choice = t->choice;
    unsigned count = 0;
    for (unsigned i = 0; i < choice->move_count; i++) {
        const struct move *move = choice->moves[i], *shorter = NULL;
        for (const struct move *m = t->moves; move->is_longer && m < t->moves + t->move_count; m++)
            if (m->ladder == move->ladder && m->is_longer && m->size < move->size
                && (shorter == NULL || m->size > shorter->size))
                shorter = m;
        if (choice->move_count > 1)
            rivals[count++]
                = judged(t, (struct rival){row_keeping(t, choice, ~(1u << i)), .move = move});
        if (shorter != NULL)
            rivals[count++]
                = judged(t, (struct rival){row_with(t, choice, shorter), move, .shorter = shorter});
    }
    return count;
}
