/* `conclave compare NEW.yaml --against OLD.yaml`: sweeps both files, and compares the runs. */
#ifndef CONCLAVE_SEARCH_SWEEP_AGAINST_H
#define CONCLAVE_SEARCH_SWEEP_AGAINST_H

#include "analysis/compare/regression/against.h"
#include "analysis/search/sweep/command.h"

/* `sweep` is that of the new file; the old one gets no --set. `request` needs no `paths`, because
 * the runs go into a temporary folder. The status is that of compare_against(). */
enum exit_status sweep_against(const struct sweep_request *sweep, struct regression_request request,
                               const struct against_outputs *to);

#endif
