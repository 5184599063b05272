/* The scenario has one of the faults that the logs allow. Another one can defeat the advice. */
#include "analysis/advice/tune/answer.h"
#include "analysis/base/observed.h"
#include "analysis/base/phrase.h"

/* HICCUP_COUNT: `tune` does not measure how long such a fault may last. */
static const enum hiccup hiccup_of[POSSIBLE_FAULT_COUNT]
    = {[POSSIBLE_PAUSE] = HICCUP_PAUSE,           [POSSIBLE_CUT] = HICCUP_CUT,
       [POSSIBLE_FOLLOWER_CUT] = HICCUP_COUNT,    [POSSIBLE_STORE] = HICCUP_STORE,
       [POSSIBLE_DISK_STALL] = HICCUP_DISK_STALL, [POSSIBLE_OTHERS_LOST] = HICCUP_COUNT,
       [POSSIBLE_CRASH] = HICCUP_COUNT};

void tune_write_other_faults(const struct tune *t, FILE *out)
{
    const struct observed *logs = &scenario_provenance(t->request.scenario)->observed;
    const struct tune_candidate *c = t->other != NULL ? t->other : t->best;
    const unsigned others = logs->possible_faults & ~logs->assumed_faults;
    const bool promises = t->ruling == CURE_CHOOSE || t->ruling == CURE_TRADE;
    if (!promises || c == NULL || others == 0 || !has_guessed_fault(t->request.scenario))
        return;
    const bool is_measured = !t->is_cut && logs->silence > 0;
    unsigned ridden_out = 0;
    for (unsigned f = 0; f < POSSIBLE_FAULT_COUNT && is_measured; f++)
        if (hiccup_of[f] != HICCUP_COUNT
            && c->ride_out.seconds[hiccup_of[f]] >= (double) logs->silence / 1e9)
            ridden_out |= others & 1u << f;
    if (ridden_out != 0) {
        fputs(" The logs also allow ", out);
        possible_faults_write(out, ridden_out, " or ");
        fprintf(out, ", and these settings ride out %s of that, too.",
                phrase_estimate((double) logs->silence / 1e9, ROUND_DOWN).text);
    }
    if (ridden_out != others) {
        fputs(" No gain is promised if the fault was ", out);
        possible_faults_write(out, others & ~ridden_out, " or ");
        fputs(", which the logs allow as well.", out);
    }
}
