/* The thresholds of the rule, which `describe tune_rules` explains. The times of a trial are
 * declared with that trial. */
#ifndef CONCLAVE_ADVISER_THRESHOLDS_H
#define CONCLAVE_ADVISER_THRESHOLDS_H

#include "sim/time.h"

/* ---- Runs in a trial ------------------------------------------------------------------------- */

#define SCREEN_RUNS 4u   /* enough to drop a candidate that is plainly bad */
#define SAMPLE_RUNS 40u  /* enough to compare candidates */
#define VERIFY_RUNS 200u /* without a failure, they show that fewer than 1.5 % of all runs fail */
#define FRESH_SEED 1001u /* the first one of a verification; all other runs begin with seed 1 */

/* The runs of a candidate in one trial may take one such share of the budget, so that long runs
 * leave events for other candidates. */
#define RESULT_SHARES 30u

/* The search leaves one such share of the budget for the verification, surveys and values. */
#define KEPT_SHARES 3u

/* The estimates of false failovers may take this many times the budget, in addition to it. */
#define RATE_BUDGETS 3u

/* ---- What is a problem ----------------------------------------------------------------------- */

/* Only differences by this factor matter: much slower, or much less. */
#define MUCH 3.0

/* What happens in at most this share of the runs is noise, unless it concerns safety or a goal. */
#define NOISE_SHARE 0.025

/* A long failover counts if more runs than this share have one. So many are never chance. */
#define OFTEN_SHARE 0.15

/* A problem in fewer runs could vanish by luck, so no candidate may claim to fix it. */
#define EVIDENCE_RUNS 5u

/* So much of a run without service is a problem, however short each outage is. */
#define LOST_SHARE 0.05

/* A longer outage, or fault, is a long one. */
#define LONG_TIME (10 * SECOND)

/* A recovery after more timeouts, as by TCP's keep-alive, is no measure of a usual failover. */
#define FAILOVER_TIMEOUTS_MAX 100

/* ---- What is a good fix ---------------------------------------------------------------------- */

/* Real faults are not exactly as written, so candidates also run with faults, latencies and losses
 * that are this many times as large. */
#define MARGIN_FACTOR 1.5
#define MARGIN_WORDS "1.5"

/* A longer timeout must hold for this many of its lengths, if the cause of a problem lasts. */
#define EXTENDED_TIMEOUTS 10

/* Two values of a metric within this factor are a tie. */
#define TIE_FACTOR 1.25

/* The advice names a rise of the downtime or the leader changes by this factor as a cost. */
#define COST_FACTOR 1.1

#endif
