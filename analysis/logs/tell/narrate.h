/* A story in words, for the terminal, JSON and pages. */
#ifndef CONCLAVE_LOGS_NARRATE_H
#define CONCLAVE_LOGS_NARRATE_H

#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "analysis/logs/story/story.h"

/* Sentences are returned by value, so that callers can escape them. */
struct sentence {
    char text[3072];
};

void sentence_add(struct sentence *t, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Adds a text in the system's words. @ stands for the member, or for the leader if that is 0. */
void sentence_add_words(struct sentence *t, const struct story *s, const char *text,
                        name_id member);
void sentence_add_cause(struct sentence *t, const struct story *s, enum log_cause cause,
                        name_id leader);
void sentence_add_refusal(struct sentence *t, const struct story *s, const struct period *p);
const char *sentence_separator(const struct sentence *t); /* a blank, if the next one needs it */

struct phrase narrate_length(sim_ns time, enum rounding rounding);
struct sentence narrate_answer(const struct story *s);
/* The total time with two leaders: "10 s", or "at least 10 s". */
struct sentence narrate_overlap(const struct story *s);
struct sentence narrate_scope(const struct story *s); /* the system, the members, the time */
struct sentence narrate_time(const struct story *s, sim_ns at);
struct sentence narrate_second(const struct story *s, sim_ns at); /* without a fraction */
struct sentence narrate_begin(const struct story *s, const struct leadership *c);
bool narrate_is_estimated(const struct leadership *c); /* no two lines measure its outage */
struct sentence narrate_outage(const struct story *s, const struct leadership *c);
struct sentence narrate_bounds(const struct outage *outage); /* "1.2 s to 2.5 s"; "" if unknown */
/* Whether to show the estimate: it must rest on lines, known timeouts or the default. */
bool narrate_has_estimate(const struct story *s, const struct outage *outage);
/* When a period began: "02:38:02.910", "about 02:38:02.910", or "02:38:02.910 or earlier". */
struct sentence narrate_start(const struct story *s, const struct period *p);
/* The total time without a leader: "about 49 s", or its bounds if the timeout is not known. */
struct sentence narrate_total(const struct story *s);
struct sentence narrate_state(const struct story *s, const struct period *p); /* "No master" */
struct sentence narrate_reason(const struct story *s, const struct period *p);
struct sentence narrate_refusal(const struct story *s, const struct log_event *e); /* its reason */
struct sentence narrate_cause(const struct story *s, const struct leadership *c);
struct sentence narrate_line(const struct story *s, uint32_t file, uint32_t line); /* FILE:LINE */
struct sentence narrate_place(const struct story *s, const struct log_event *e);   /* FILE:LINE */
struct sentence narrate_event(const struct story *s, const struct log_event *e);
extern const char narrate_legend[];
/* The files of the logs, each with only as many folders as tell it from the others. NULL: memory is
 * out. */
struct log_file *narrate_short_files(const struct log_events *log);

/* Puts what the diagnosis blames into s->diagnosis.mistakes, with the present names of the files.
 * Call it before any other function here. False: memory is out. */
bool narrate_list_mistakes(struct story *s);

/* Parts of sentences. */
const char *narrate_separator(unsigned index, unsigned count); /* "", ", " or " and " */
void narrate_put_members(FILE *out, const struct story *s, const struct member_list *l);
const char *narrate_errors(const struct story *s, const struct error_group *g);
const char *narrate_span(const struct story *s, const struct member_span *span);
/* Begins each sentence that begins with LOG_TITLE with a capital letter. */
struct sentence narrate_sentences(const char *text);

/* Whole sentences in the story's arena. All but the first can be empty. */
const char *narrate_shortage(const struct story *s, const struct shortage_of_voters *v);
const char *narrate_possible_faults(const struct story *s, const struct leadership *c);
const char *narrate_members(const struct story *s);       /* with a blank before each sentence */
const char *narrate_warning_signs(const struct story *s); /* with a blank after each sentence */
/* The period whose shortage of voters the answer tells; or NULL. */
const struct period *narrate_main_shortage(const struct story *s);

/* These texts are in the story's arena. The first one ends with a blank, and the second one begins
 * with one, unless they are empty. */
const char *narrate_mistakes(const struct story *s); /* what is blamed, and what to check */
const char *narrate_hints(const struct story *s);    /* what else the logs show about the trouble */
const char *narrate_excerpt(const struct story *s);  /* the whole answer */

/* Without `all`, a long story is shortened. Without memory, the story's arena fails. */
void narrate_story(FILE *out, const struct story *s, bool all, int columns);
/* Writes keys into an open object. */
void narrate_json(struct json *j, const struct story *s);

#endif
