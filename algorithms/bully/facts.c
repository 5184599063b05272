/* What explanations, advice and lists know about `bully`. */
#include "algorithms/bully/bully.h"
#include "algorithms/shared/family_facts.h"

static const struct technique_note technique_notes[] = {
    NOTES_OF_RANKED,
    {"dynatune", TECHNIQUE_UNFIT,
     "it needs round trips; here nobody answers heartbeats, and the timeouts follow from the "
     "delays that the algorithm assumes"},
    NOTE_BEST_NODE_UNDOES_TRANSFER,
    NOTE_NO_QUORUM_FOR_LEASE,
    NOTE_BEST_NODE_IGNORES_LOAD,
    {0},
};

static const struct algorithm_fix fixes[] = {
    {"quorum_lease", "always", "with short timeouts, lost messages cause more downtime"},
    {0},
};

const struct algorithm_facts bully_facts = {
    .techniques = technique_notes,
    .waits = ranked_waits,
    .timing = ranked_timing,
    .fixes = fixes,
};
