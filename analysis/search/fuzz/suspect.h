/* A failed run of the calibration, the check-up or the search, before it becomes a finding. */
#ifndef CONCLAVE_SEARCH_FUZZ_SUSPECT_H
#define CONCLAVE_SEARCH_FUZZ_SUSPECT_H

#include "analysis/base/phrase.h"
#include "analysis/record/run_record.h"

#define CHECK_ASSERTION "assertion"
#define CHECK_EXIT "unexpected_exit"

/* All texts are borrowed. */
struct suspect {
    const char *text; /* the scenario; NULL: no run has failed */
    uint64_t seed;
    const char *check;   /* NULL: an expectation */
    const char *problem; /* one line; NULL: the run tells it */
    const char *remark;  /* stands for the problem until the run has told it */
    const char *hint;    /* or NULL */
    uint64_t signature;  /* tells failures of one check apart */
    const char *strategy;
    const char *test; /* of the check-up; or NULL */
    uint64_t run;     /* of the search, from 1; or 0 */
    bool is_warning;  /* it has a suspect_early_end(), which is no bug */
};

bool suspect_is(const struct suspect *s, const char *check);
/* Whether both count as one failure. */
bool suspect_equals(const struct suspect *a, const struct suspect *b);

/* Why Conclave could not simulate a server of this run, as a clause; or NULL. Such a run is no
 * evidence against the server. */
const char *suspect_unsupported(const struct run_record *record);
/* Which server has failed at its first start, as a clause; or NULL. */
const char *suspect_failed_start(const struct run_record *record);
/* Either of these two. */
const char *suspect_early_end(const struct run_record *record);
/* Why the log of a server may hide a leader at the end of the run, as a clause; or NULL. */
const char *suspect_hidden_leader(const struct run_record *record);
/* A weaker reason for that, which counts only if no successor has printed the line; likewise. */
const char *suspect_sign_of_leader(const struct run_record *record);
/* Why the log may hide any role; likewise. */
const char *suspect_hidden_role(const struct run_record *record);
/* Why the leaders at the end of the run may be the wrong nodes; likewise. */
const char *suspect_misplaced_leader(const struct run_record *record);
/* Why the cluster may have more members than the run; likewise. */
const char *suspect_absent_peer(const struct run_record *record);
/* Which nodes of a server lead together just before this time, as a clause; or "". */
struct phrase suspect_rivals(const struct run_record *record, sim_ns at);
/* The longest wait of a server for a silent peer that has lasted beyond this time, and at least
 * `least`, as a clause; or "". `counts_open`: also one that has not ended. */
struct phrase suspect_wait(const struct run_record *record, sim_ns since, sim_ns least,
                           bool counts_open);
/* Which server has exited later, although its file does not expect that; or NULL. */
const char *suspect_exit(const struct run_record *record);
/* The first violated property, or else CHECK_EXIT, or else NULL. The text is constant. */
const char *suspect_check(const struct run_record *record);
/* For an exit or `legal_calls`, which have many causes: a hash of the message. Else 0. */
uint64_t suspect_signature(const struct run_record *record);
/* Hashes the first clause without numbers and nodes, but with the line of `FILE:LINE`. Never 0. */
uint64_t suspect_hash_message(const char *message);

#endif
