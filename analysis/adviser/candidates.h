/* The rows of the table, and the moves of which they consist. */
#ifndef CONCLAVE_ADVISER_CANDIDATES_H
#define CONCLAVE_ADVISER_CANDIDATES_H

#include "analysis/adviser/table.h"

/* Lists the switches and the layouts in table->moves. False: *failure says why. */
bool moves_list(struct advice_table *table, struct failure *failure);

/* Adds a move for each round value of each range. Afterwards, the list of moves stays as it is. */
void moves_add_values(struct advice_table *table, struct reach reach);

/* The row with one more move. That replaces a move of the same range, or for the same keys. In
 * every row, a fix with a recipe is computed from the other moves, and is left out if it does
 * not apply to them. */
struct row *row_with(struct advice_table *table, const struct row *row, const struct move *move);

/* The row with only those moves whose bit is set in `kept`. */
struct row *row_keeping(struct advice_table *table, const struct row *row, unsigned kept);

/* The row with a change that is no advice, as of a control. */
struct row *row_altered(struct advice_table *table, const struct row *row,
                        const struct fix_changes *changes);

/* The row with the main timeout's round value nearest to `factor` times its own; NULL if there is
 * none. */
struct row *row_scaled(struct advice_table *table, const struct row *row, double factor);

/* Aim: a yardstick for what is normal. It has the defaults, but the user's timeout, protections and
 * layout. */
struct row *row_of_reference(struct advice_table *table);

/* Whether the row raises a timeout. */
bool row_waits_longer(const struct row *row);

/* Whether a move with a recipe applies to the row, with other changes than to the present one. */
bool row_changes_fix(struct advice_table *table, const struct row *row, const struct move *move);

bool row_has_move(const struct row *row, const struct move *move);

#endif
