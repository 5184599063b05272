/* Decides what `tune` answers. These functions only read the results of the search: they run
 * nothing, change nothing, and write no text. */
#ifndef CONCLAVE_TUNE_VERDICT_H
#define CONCLAVE_TUNE_VERDICT_H

#include "analysis/operate/advice/findings/findings.h"

struct tune;
struct tune_request;

/* The rule, its condition in verdict.c, and its verdict. The first that applies decides, so each
 * condition may assume that those above it are false. */
#define TUNE_RULES(X)                                                                              \
    X(MISCONFIGURED, is_misconfigured, FIX_NO_FIX)                                                 \
    X(UNCHECKED_TRADE_OFF, has_unchecked_trade_off, FIX_TRADE_OFF)                                 \
    X(UNCHECKED_FIX, has_unchecked_fix, FIX_CHOOSE)                                                \
    X(UNFIXABLE_BEFORE_END, was_unfixable_before_end, FIX_NO_FIX)                                  \
    X(BUDGET_ENDED, budget_has_ended, FIX_CANNOT_TELL)                                             \
    X(OTHER_INCIDENT, tune_is_other_incident, FIX_CANNOT_TELL)                                     \
    X(GOALS_NEED_EVENTS, goals_need_events, FIX_CANNOT_TELL)                                       \
    X(NOTHING_MEETS_OPTIONS, nothing_meets_options, FIX_NO_FIX)                                    \
    X(BETTER_SETTINGS, has_better_settings, FIX_CHOOSE)                                            \
    X(GOALS_HAVE_NO_SOLUTION, goals_have_no_solution, FIX_NO_FIX)                                  \
    X(FINDING_HAS_TRADE_OFF, finding_has_trade_off, FIX_TRADE_OFF)                                 \
    X(FINDING_IS_UNFIXABLE, finding_is_unfixable, FIX_NO_FIX)                                      \
    X(FINDING_IS_OPEN, finding_is_apart, FIX_CANNOT_TELL)                                          \
    X(SEARCH_FOUND_NO_FIX, search_found_no_fix, FIX_NO_FIX)                                        \
    X(SEARCH_CANNOT_TELL, search_cannot_tell, FIX_CANNOT_TELL)                                     \
    X(FIX_HAS_DRAWBACK, fix_has_drawback, FIX_TRADE_OFF)                                           \
    X(GOAL_FAILS, goal_fails, FIX_CANNOT_TELL)                                                     \
    X(DEPOSES_LEADERS, deposes_leaders, FIX_CANNOT_TELL)                                           \
    X(TRIALS_LEFT_OUT, trials_were_left_out, FIX_CANNOT_TELL)                                      \
    X(LOGS_UNEXPLAINED, logs_are_unexplained, FIX_CANNOT_TELL)                                     \
    X(OBJECTIVE_IS_OPEN, objective_is_open, FIX_CANNOT_TELL)                                       \
    X(NO_OBJECTION, always, FIX_KEEP)

#define TUNE_RULE_ENUM(name, condition, verdict) TUNE_RULE_##name,
enum tune_rule { TUNE_RULES(TUNE_RULE_ENUM) };
#undef TUNE_RULE_ENUM

enum tune_rule tune_rule_of(const struct tune *t);
enum fix_verdict tune_verdict_of(enum tune_rule rule);

/* Whether the answer keeps the settings only if the machines never stall, and names `longer`. */
bool tune_is_conditional(const struct tune *t);
/* Whether the user gave --ride-out, --require, --for, --prefer or --vary. */
bool tune_has_options(const struct tune_request *request);
/* Whether the finding has another search than the one that has the candidates. False for NULL. */
bool tune_is_searched_apart(const struct tune *t, const struct finding *finding);

#endif
