/* The screen of `why` above its fix. The explanations write their short forms into its sections,
 * and their whole text into the details, which --all appends. */
#ifndef CONCLAVE_EXPLAIN_WHY_SCREEN_H
#define CONCLAVE_EXPLAIN_WHY_SCREEN_H

#include "analysis/base/builder.h"
#include "analysis/explain/outage/account.h"
#include "analysis/explain/why/overview.h"

enum why_section {
    SECTION_PROBLEM,
    SECTION_BUG,
    SECTION_CAUSE,
    SECTION_HOW,
    SECTION_LOG,
    SECTION_DETAILS,
    SECTION_COUNT
};

/* It must not move between why_screen_open() and why_screen_print(). */
struct why_screen {
    struct builder sections[SECTION_COUNT];
    const struct run_record *record;
    struct why_overview *overview;
    bool has_problem;
    bool has_how; /* so that an outage or an election adds nothing */
};

static inline FILE *why_section(struct why_screen *screen, enum why_section section)
{
    return screen->sections[section].out;
}

void why_screen_open(struct why_screen *screen, const struct run_record *record,
                     struct why_overview *overview);
/* Writes the failed goals and the problems, or that there are none. `is_chosen`: the user has
 * chosen the seed. */
void why_screen_add_problems(struct why_screen *screen, bool is_chosen);
/* Writes the causes of an availability problem, and why rounds failed or elections took place. */
void why_screen_add_causes(struct why_screen *screen);
/* Writes the largest parts of an outage, earliest first. `timeline` has sentences, which stand in
 * for a missing cause or missing parts. Otherwise `first_step` precedes the parts, unless it is
 * NULL. */
void why_screen_add_outage(struct why_screen *screen, const char *timeline, const char *first_step,
                           const struct account *account);
void why_screen_add_safety(struct why_screen *screen, const struct safety_explained *safety);
/* Prints and closes the sections, and returns the details. */
const char *why_screen_print(struct why_screen *screen);

#endif
