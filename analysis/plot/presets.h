/* Kinds of plots that are only another kind with some options already chosen. */
#ifndef CONCLAVE_PLOT_PRESETS_H
#define CONCLAVE_PLOT_PRESETS_H

#include "analysis/plot/plot.h"

enum { PRESET_DOWNTIME, PRESET_ELECTION_TIME, PRESET_SENSITIVITY, PRESET_MESSAGES, PRESET_COUNT };

extern const struct plot_kind plot_presets[PRESET_COUNT];

/* Like plot_kind.build(), for one of these. */
bool preset_build(const struct plot_kind *kind, struct database *database, struct plot_runs *runs,
                  const struct plot_request *request, struct chart *chart, struct failure *failure);

#endif
