/* The phrases and sentences that all output formats share. */
#ifndef CONCLAVE_LOGS_WORDS_H
#define CONCLAVE_LOGS_WORDS_H

#include "analysis/base/phrase.h"
#include "analysis/operate/logs/output/output.h"

/* Texts are returned by value, so that callers can escape them. */
struct sentence {
    char text[3072];
};

/* Like sprintf(), but translates the format into the system's own terms. say_on() appends to the
 * sentence, and say() starts a new one. */
struct sentence said(const struct log_timeline *t, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
void say_on(struct sentence *s, const struct log_timeline *t, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void say(struct sentence *s, const struct log_timeline *t, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Parts of sentences. */
struct sentence words_own(const struct log_timeline *t,
                          const char *text); /* in the system's words */
struct phrase words_length(sim_ns time, enum rounding rounding);
struct phrase words_time(const struct log_timeline *t, sim_ns at);
struct phrase words_second(const struct log_timeline *t, sim_ns at); /* without a fraction */
struct phrase words_bounds(const struct outage *outage);             /* "1.2 s to 2.5 s"; or "" */
struct phrase words_outage(const struct log_timeline *t,
                           const struct leadership *c); /* "~ 17 s", "?" */
struct phrase
words_total(const struct log_timeline *t); /* without a leader: "about 49 s", or bounds */
struct phrase words_overlap(const struct log_timeline *t); /* with two leaders: "at least 10 s" */
/* When a period began: "02:38:02.910", "about 02:38:02.910", or "02:38:02.910 or earlier". */
struct phrase words_start(const struct log_timeline *t, const struct period *p);
struct sentence words_state(const struct log_timeline *t,
                            enum period_state state);      /* "No master" */
struct sentence words_scope(const struct log_timeline *t); /* system, time */
struct sentence words_line(const struct log_timeline *t, uint32_t file,
                           uint32_t line); /* FILE:LINE */
struct sentence words_place(const struct log_timeline *t, const struct log_event *e);
struct sentence words_members(const struct log_timeline *t, const struct member_list *l);
struct sentence words_event(const struct log_timeline *t, const struct log_event *e);
struct sentence words_refusal(const struct log_timeline *t, const struct log_event *e);
struct sentence words_cause(const struct log_timeline *t, enum log_cause cause, name_id leader);
/* "the disks of zk1 and zk2" */
struct sentence words_disks(const struct log_timeline *t, const struct stalled_disks *disks);
/* The cause of one change, with the member that it rests on if there is only one. */
struct sentence words_change(const struct log_timeline *t, const struct leadership *c);
struct sentence words_stale_candidate(const struct log_timeline *t, name_id candidate,
                                      name_id leader);
struct sentence words_span(const struct log_timeline *t, const struct member_span *span,
                           bool with_end);
struct sentence words_faults(const struct log_timeline *t,
                             unsigned possible); /* "a pause or a partition" */
#define WORDS_LEGEND                                                                               \
    "outage: the downtime before this leader took over (~ estimated, ? unknown). Stalls that "     \
    "caused no election do not show."

/* Whether to show the estimate: it must rest on lines, known timeouts or the default. */
bool outage_has_estimate(const struct log_timeline *t, const struct outage *outage);
/* Whether no two lines measure the outage. */
static inline bool outage_is_estimated(const struct leadership *c)
{
    return !c->is_seamless && (c->vacant_late || c->outage.end != c->at);
}
/* A copy of the timeline in which each file name is shortened to its unique suffix. */
struct log_timeline timeline_with_short_names(const struct log_timeline *t);

/* Whole sentences. Some can be empty. */
struct sentence describe_impact(const struct log_timeline *t);
struct sentence describe_summary(const struct log_timeline *t,
                                 bool with_impact); /* causes, and next step */
struct sentence describe_cause(const struct log_timeline *t, const struct leadership *c);
struct sentence describe_period(const struct log_timeline *t, const struct period *p);
void say_why_it_lasted(struct sentence *s, const struct log_timeline *t, const struct period *p);
void say_misconfigurations(struct sentence *s, const struct log_timeline *t);
/* Either the warning signs, or the other findings. True: one of them says what to do. */
bool say_findings(struct sentence *s, const struct log_timeline *t, bool warning_signs);
void say_excerpt(struct sentence *s, const struct log_timeline *t);
/* "e2 and e3 rejected a certificate" */
struct sentence words_error(const struct log_timeline *t, const struct finding *f);

/* A line as all outputs show it. The arena owns the texts. */
struct shown_line {
    sim_ns at;
    const char *time, *says;
    const char *place, *repeats; /* "a.log:5", and ", 3 times until 10:00:37" or "" */
    const char *quote;           /* as much of the line as the audience may see; or NULL */
};
struct shown_line show_remark(const struct log_timeline *t, const struct log_remark *m,
                              enum audience audience);
/* The events and the quotes in the order of time. Returns their number. */
unsigned show_evidence(const struct log_timeline *t, const struct evidence *evidence,
                       enum audience audience, struct shown_line lines[EVIDENCE_MAX + QUOTES_MAX]);

/* The verdict with its values, and the guesses of the scenario. They name no option. */
struct sentence fit_describe(const struct log_timeline *t, const struct fit *fit);
struct sentence fit_describe_guesses(const struct log_timeline *t, const struct fit *fit);

/* What is blamed, in the arena. */
struct misconfigurations describe_misconfigurations(const struct log_timeline *t);

/* What the logs lack, and what Conclave assumed. */
struct notes {
    const char *list[2 * LOG_NOTES_MAX];
    unsigned count;
};
struct notes describe_notes(const struct log_timeline *t, bool names_options);

#endif
