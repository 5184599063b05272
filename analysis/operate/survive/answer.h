/* What a survey says, in words. */
#ifndef CONCLAVE_SURVIVE_ANSWER_H
#define CONCLAVE_SURVIVE_ANSWER_H

#include "analysis/base/phrase.h"
#include "analysis/operate/advice/answer.h"
#include "analysis/operate/survive/survey.h"

/* lines.c: the adviser's lines with its additions, and then what the cluster survives. `doubt` says
 * why the whole answer may be beside the point; or it is "". */
struct advice_lines survey_lines(const struct survey *survey, const char *doubt);
/* FINDING_BIT() of the findings that are neither normal nor rare. */
uint64_t survey_problems(const struct survey *survey);
/* The choice with all additions that are not optional. */
const struct candidate *survey_needed_candidate(const struct survey *survey);
/* Whether the budget has sufficed to look for all findings. */
bool survey_is_complete(const struct survey *survey);

/* The stalls that the cluster tolerates, and the limits of the trials; a sentence in each line. */
void answer_write_notes(FILE *out, const struct survey *survey);

/* Prints the lines of such a text, each after `indent`. On a terminal, FAIL is red. */
void answer_print(FILE *out, const char *indent, const char *text);

/* The known error of the outage after a crash against real clusters, as sentences; or NULL. */
const char *answer_crash_error(const struct survey *v);
/* "3 of 20 cases do not meet your goals"; or "". */
struct phrase answer_unmet(const struct survey *survey);
/* "the leader survives a pause of 850 ms and …"; or nothing. */
void answer_write_tolerance(FILE *out, const struct survey *v);
/* The notes without these stalls. */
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
/* "900 ms", "at least 20 s", "writes stop"; "" if the cluster has no such stall. */
struct phrase tolerance_phrase(const struct survey *survey, enum stall_type kind);

#endif
