/* Alerting rules for Prometheus, for one cluster. `metrics:` in the system's file says how to read
 * the cluster's state, and the survey gives the thresholds. analysis/manual/review.md explains
 * both. */
#ifndef CONCLAVE_REVIEW_ALERT_RULES_H
#define CONCLAVE_REVIEW_ALERT_RULES_H

#include "analysis/operate/survive/survey.h"

#define ALERT_SCRAPE_SECONDS 30u /* the rules hold for this scrape interval, and for shorter ones */

enum alert_rule_kind {
    ALERT_NO_LEADER,
    ALERT_LEADER_CHANGES,
    ALERT_NO_RESERVE,
    ALERT_SPLIT_BRAIN,
    ALERT_RULE_COUNT
};

/* Why a cluster does not get a rule. */
enum alert_gap {
    ALERT_GAP_NONE,
    ALERT_GAP_NO_METRICS, /* the system's file names none */
    ALERT_GAP_METRIC,     /* those that it names do not show this */
    ALERT_GAP_ONE_MEMBER,
    ALERT_GAP_NO_RESERVE /* even the full cluster has no redundancy, so it would always fire */
};

struct alert_rule {
    enum alert_gap gap;
    /* Only without a gap: */
    const char *name, *expression;
    uint64_t wait_seconds;
};

struct alert_rules {
    const struct scenario *scenario;
    const char *variant;     /* or "" */
    const char *job, *setup; /* from the system's file; NULL if it has no metrics */
    struct crash crash;
    uint32_t members;
    uint32_t needed;         /* with this many members, the loss of one more can stop the cluster */
    uint64_t window_seconds; /* in which leader changes count */
    struct alert_rule of[ALERT_RULE_COUNT];
    unsigned count; /* of rules that the metrics allow; 0: the system has none */
};

/* The survey's scenario and name must outlive the rules. False: *failure says why. */
bool alert_rules_plan(struct alert_rules *rules, const struct survey *survey, struct arena *arena,
                      struct failure *failure);

/* The rule file for Prometheus. Without rules it is still valid, and a comment says why. */
void alert_rules_write(FILE *out, const struct alert_rules *rules);
/* One sentence of plain text, without a newline: when the rule fires, or why there is no such rule.
 * With a `count` of 0, all kinds have the same sentence. */
void alert_rule_write_words(FILE *out, const struct alert_rules *rules, enum alert_rule_kind kind);
/* The key "alerts": a list of the rules that exist. */
void alert_rules_write_json(struct json *j, const struct alert_rules *rules);

#endif
