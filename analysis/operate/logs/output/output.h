/* The fourth step: writes a timeline as text, JSON, a report, a database or a scenario. */
#ifndef CONCLAVE_LOGS_OUTPUT_H
#define CONCLAVE_LOGS_OUTPUT_H

#include "analysis/operate/logs/output/fit.h"
#include "analysis/store/writer.h"

/* The parts of a line that no pattern matches can be secrets, so only the terminal shows them. */
enum audience { AUDIENCE_FILE, AUDIENCE_TERMINAL };

/* Without `all`, a long timeline is shortened. */
void log_timeline_print(FILE *out, const struct log_timeline *t, enum audience audience, bool all,
                        int columns);
/* Writes keys into an open object. */
void log_timeline_json(struct json *j, const struct log_timeline *t);

/* An HTML report for a postmortem, or Markdown for a ticket. Only HTML has a plot. Neither names a
 * local folder or a command-line option, because they are meant to be shared. */
void log_report_write(FILE *out, const struct log_timeline *t, const struct fit *fit,
                      bool markdown);
void log_report_draw(FILE *out, const struct log_timeline *t);

/* Commits one observed run to the tables of simulated runs. False: t->log->failure says why. */
bool log_timeline_store(const struct log_timeline *t, struct store *store);

/* Writes request->output, and recordings of stalls beside it. False: `wrong` or t->log->failure
 * says why. */
bool log_scenario_write(const struct log_timeline *t, const struct logs_request *request,
                        struct fit *fit, struct diagnostics *wrong);
/* Makes the same scenario without saving it, and sets fit->fix if it reproduces the incident. If
 * the logs yield no scenario, the fit has no runs. False: as above. */
bool log_scenario_find_fix(const struct log_timeline *t, const struct logs_request *request,
                           struct fit *fit, struct diagnostics *wrong);

#endif
