/* What a survey says, in words. Each sentence is a line. */
#ifndef CONCLAVE_SURVIVE_ANSWER_H
#define CONCLAVE_SURVIVE_ANSWER_H

#include "analysis/base/phrase.h"
#include "analysis/operate/advice/findings/words.h"
#include "analysis/operate/survive/survey.h"

/* The findings with their fixes, and then what the cluster survives. */
void answer_write(FILE *out, const struct survey *survey);
/* The stalls that the cluster tolerates, and the limits of the trials. */
void answer_write_notes(FILE *out, const struct survey *survey);

/* Prints the lines of such a text, each after `indent`. On a terminal, FAIL is red. */
void answer_print(FILE *out, const char *indent, const char *text);

/* Parts of the first two, for answers with another order. */
/* The open question about whether the cluster can form; or nothing. */
void answer_write_question(FILE *out, const struct scenario *s);
/* What was not tried, and why. */
void answer_write_gaps(FILE *out, const struct survey *survey);
void answer_write_crash(FILE *out, const struct survey *v);
/* The known error of that outage against real clusters, as sentences; or NULL. */
const char *answer_crash_error(const struct survey *v);
void answer_write_unmet(FILE *out, const struct survey *survey);
void answer_write_tolerance(FILE *out, const struct survey *v);
void answer_write_limits(FILE *out, const struct survey *survey);

/* Cases of one kind whose outcomes agree share a line. If this case is the first of its line, the
 * function returns true, and *line is the outcome of them all. */
bool case_begins_line(const struct survey *survey, size_t index, struct outcome *line);
/* The first case of the line that this one belongs to. */
size_t case_line_of(const struct survey *survey, size_t index);
/* The first case of the line in which a more severe failure of the same target is fatal for the
 * same reason; `index` if there is none. */
size_t case_repeated(const struct survey *survey, size_t index);
/* Names the failures of the case's line: "the loss of region eu or us". */
void case_write_line(FILE *out, const struct survey *v, size_t index);
/* Names the targets of the case's line: "eu or us", "any". */
void case_write_equals(FILE *out, const struct survey *survey, size_t index);

/* "down", "2.1 s"; "-" without trials. */
struct phrase outcome_phrase(const struct outcome *outcome);
/* "19 s", "no limit"; "" if no writes were lost. */
struct phrase lost_writes_phrase(const struct outcome *outcome);
/* "900 ms", "any length", "writes stop"; "" if the cluster has no such stall. */
struct phrase tolerance_phrase(const struct survey *survey, enum stall_type kind);

#endif
