#include "analysis/record/rate.h"

#define WORD(name, word) word,
const char *const rate_example_names[] = {RATE_EXAMPLES(WORD) NULL};
const char *const stall_target_names[] = {STALL_TARGETS(WORD) NULL};
