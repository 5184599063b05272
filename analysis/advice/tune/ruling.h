/* Decides what `tune` answers. These functions only read the results of the search: they run
 * nothing, change nothing, and write no text. */
#ifndef CONCLAVE_ADVICE_TUNE_RULING_H
#define CONCLAVE_ADVICE_TUNE_RULING_H

#include "analysis/advice/findings/findings.h"

struct tune;
struct tune_request;

/* The rule, its condition in ruling.c, and its ruling. The first rule that applies decides, so each
 * condition may assume that those above it are false. */
#define TUNE_RULES(X)                                                                              \
    X(SETUP_HAS_MISTAKE, setup_has_mistake, CURE_NO_CURE)                                          \
    X(UNCHECKED_TRADE, has_unchecked_trade, CURE_TRADE)                                            \
    X(UNCHECKED_CURE, has_unchecked_cure, CURE_CHOOSE)                                             \
    X(INCURABLE_BEFORE_CUT, was_incurable_before_cut, CURE_NO_CURE)                                \
    X(BUDGET_ENDED, budget_has_ended, CURE_CANNOT_TELL)                                            \
    X(OTHER_INCIDENT, tune_is_other_incident, CURE_CANNOT_TELL)                                    \
    X(NOTHING_MEETS_OPTIONS, nothing_meets_options, CURE_NO_CURE)                                  \
    X(BETTER_SETTINGS, has_better_settings, CURE_CHOOSE)                                           \
    X(FINDING_HAS_TRADE, finding_has_trade, CURE_TRADE)                                            \
    X(FINDING_IS_INCURABLE, finding_is_incurable, CURE_NO_CURE)                                    \
    X(FINDING_IS_OPEN, finding_is_apart, CURE_CANNOT_TELL)                                         \
    X(SEARCH_FOUND_NO_CURE, search_found_no_cure, CURE_NO_CURE)                                    \
    X(SEARCH_CANNOT_TELL, search_cannot_tell, CURE_CANNOT_TELL)                                    \
    X(CURE_HAS_PRICE, cure_has_price, CURE_TRADE)                                                  \
    X(DEPOSES_LEADERS, deposes_leaders, CURE_CANNOT_TELL)                                          \
    X(TRIALS_LEFT_OUT, trials_were_left_out, CURE_CANNOT_TELL)                                     \
    X(LOGS_UNEXPLAINED, logs_are_unexplained, CURE_CANNOT_TELL)                                    \
    X(NO_OBJECTION, always, CURE_KEEP)

#define TUNE_RULE_ENUM(name, condition, ruling) TUNE_RULE_##name,
enum tune_rule { TUNE_RULES(TUNE_RULE_ENUM) };
#undef TUNE_RULE_ENUM

enum tune_rule tune_rule_of(const struct tune *t);
enum cure_ruling tune_ruling_of(enum tune_rule rule);

/* Whether the answer keeps the settings only if the machines never stall, and names `longer`. */
bool tune_is_doubtful(const struct tune *t);
/* Whether the user gave --ride-out, --require, --prefer or --vary. */
bool tune_has_options(const struct tune_request *request);
/* Whether the finding has another search than the one that has the candidates. False for NULL. */
bool tune_is_searched_apart(const struct tune *t, const struct finding *finding);

#endif
