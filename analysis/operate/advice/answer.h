/* The adviser's answer as lines and as JSON, for `tune`, `review` and `survive`. The search's arena
 * owns all texts. */
#ifndef CONCLAVE_OPERATE_ADVICE_ANSWER_H
#define CONCLAVE_OPERATE_ADVICE_ANSWER_H

#include "analysis/operate/advice/adviser.h"

/* The verdict, the cause, the fix, the table of the measured candidates if there are any, and the
 * caveats. */
struct advice_lines adviser_lines(struct adviser *adviser);

/* The same in two parts. Unless the verdict is to keep the settings, the lines above the table are
 * final after adviser_choose(). */
void adviser_add_answer(struct advice_lines *lines, struct adviser *adviser);
void adviser_add_evidence(struct advice_lines *lines, struct adviser *adviser);

/* Whether the scenario has a defect, such as a dead member. "Repair" then replaces "Keep". */
bool adviser_needs_repair(const struct adviser *adviser);
/* In that case, says that the settings can stay. */
void adviser_add_reassurance(struct advice_lines *lines, const struct adviser *adviser);

/* Says how to allow more runs. */
void adviser_add_budget_hint(struct advice_lines *lines, const struct adviser *adviser);

/* Says why the settings are kept, for each candidate of the table that looks better. */
void adviser_add_rejections(struct advice_lines *lines, struct adviser *adviser);

/* Adds a line for each addition of the search that the answer has not named. */
void adviser_add_additions(struct advice_lines *lines, struct adviser *adviser);

/* Whether a candidate of the advice fixes it: it reduces a problem to a third or less, or meets a
 * goal. */
bool finding_is_fixed(const struct advice_search *search, const struct finding *finding);

/* Each adds entries to an open list: "findings" and "untried". `variant` can be NULL. */
void adviser_write_findings(struct json *j, struct adviser *adviser, const char *variant);
void adviser_write_untried(struct json *j, const struct adviser *adviser, const char *variant);

/* What an outage stops: "writes". */
const char *outage_stops(const struct scenario *scenario);

#endif
