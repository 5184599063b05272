/* What stored runs did not test: their misses, their notes, and how each run ended. */
#ifndef CONCLAVE_STORE_STORED_UNTESTED_H
#define CONCLAVE_STORE_STORED_UNTESTED_H

#include "analysis/problems/untested.h"
#include "analysis/store/read/run_rows.h"
#include "analysis/store/rows.h"

struct document;

void stored_untested_write(struct rows *rows, const struct run_record *record);
/* Puts the columns of the table `conclave_summary` from `drawn_faults` on. */
void stored_untested_put(struct row *row, const struct run_record *record);
/* Gives the configuration note of a run to the document of its scenario. False with *failure. */
[[nodiscard]] bool stored_untested_read_note(struct database *d, int64_t run,
                                             struct document *document, struct failure *failure);

struct stored_untested {
    struct run_rows ends, misses, drawn_faults, server_notes, configuration_notes;
    struct run_rows alternatives, tails, outage_lengths;
    struct run_rows longest_write_outage, failed_steps, acknowledged_writes, lost_writes;
};

/* Reads a database of any version. False with *failure; close the reader in any case. */
[[nodiscard]] bool stored_untested_open(struct stored_untested *reader, struct database *d,
                                        struct failure *failure);
/* One run. Ask for the runs by ascending id. All zero if there is no such run. */
struct untested stored_untested_next(struct stored_untested *reader, int64_t run);
/* False with *failure if reading has failed. Zeroed memory is fine. */
[[nodiscard]] bool stored_untested_close(struct stored_untested *reader, struct failure *failure);

#endif
