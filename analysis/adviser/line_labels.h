/* The labels of the lines of an advice. Those of the answer come first. Five words label all
 * further lines, which are printed in this order. */
#ifndef CONCLAVE_ADVISER_LINE_LABELS_H
#define CONCLAVE_ADVISER_LINE_LABELS_H

#include <stdint.h>

/* X(NAME, word, start of the text) */
#define LINE_LABELS(X)                                                                             \
    X(CONFIRM, "Confirm", "")                                                                      \
    X(FAIL, "FAIL", "")                                                                            \
    X(PROBLEM, "Problem", "")                                                                      \
    X(OTHER_PROBLEM, "Risk", "") /* than the one that `why` has explained */                       \
    X(SEE_ONE, "See one", "")                                                                      \
    X(CAUSE, "Cause", "")                                                                          \
    X(REPAIR, "Repair", "")                                                                        \
    X(KEEP, "Keep", "")                                                                            \
    X(FIX, "Fix", "")                                                                              \
    X(TRADE, "Trade", "")                                                                          \
    X(NO_FIX, "No fix", "")                                                                        \
    X(UNSURE, "Unsure", "")                                                                        \
    X(COST, "Cost", "")                                                                            \
    X(REMAINS, "Risk", "") /* with the change */                                                   \
    X(RISK, "Risk", "")                                                                            \
    X(HELPS, "Option", "only helps: ")                                                             \
    X(THEN, "Option", "then ")                                                                     \
    X(REMEDY, "Option", "") /* that is no setting */                                               \
    X(OPTION, "Option", "")                                                                        \
    X(TRIED, "Tried", "")                                                                          \
    X(NOTE, "Note", "")                                                                            \
    X(UNTRIED, "Note", "not tried: ")

#define LINE_LABEL_ENUM(name, ...) LABELLED_##name,
enum line_label : uint8_t { LINE_LABELS(LINE_LABEL_ENUM) };
#undef LINE_LABEL_ENUM

static inline bool line_label_is_further(enum line_label label)
{
    return label >= LABELLED_COST;
}

#endif
