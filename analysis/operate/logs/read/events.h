/* The parsed logs: the events and remarks of the few lines that matter. */
#ifndef CONCLAVE_LOGS_EVENTS_H
#define CONCLAVE_LOGS_EVENTS_H

#include "analysis/operate/logs/read/clocks.h"
#include "analysis/operate/logs/read/level.h"
#include "analysis/operate/logs/read/remarks.h"
#include "analysis/operate/logs/read/rules.h"
#include "analysis/operate/logs/read/wrapper.h"

#define NO_TERM INT64_C(-1)

/* The number of a text in `names`. 0 means none. */
typedef uint16_t name_id;

struct log_event {
    sim_ns at;      /* TIME_NONE is possible with TRAIT_TIMELESS */
    int64_t number; /* the term or NO_TERM; of LINE_SLOW_DISK and LINE_LATE the length */
    uint32_t line, segment;
    uint16_t pattern;
    name_id parts[PART_TERM];
    name_id who, peer; /* members_find() sets them to numbers of members */
    uint8_t kind, lacks;
    bool by_observer; /* its writer cannot lead */
    uint16_t repeats; /* earlier equal lines that it replaced, up to UINT16_MAX */
};

/* The lines of one file that have the same label, as long as their time does not jump back. */
struct log_segment {
    uint32_t file;
    name_id label;     /* of the wrapper, or else the file's path without its endings */
    uint32_t previous; /* the segment before the jump; 0: none */
    sim_ns first, last;
    uint32_t changed_at; /* the number of events after its last one that is no repetition */
    name_id leader;      /* the last one that it followed */
    uint32_t line, ties; /* of its last event; the nanoseconds that this event was moved by */
};

struct log_file {
    const char *name;                   /* without control characters */
    sim_ns end;                         /* of its last line, or TIME_NONE */
    uint8_t end_lacks;                  /* what the stamp of that line lacks */
    uint32_t steps_forward, steps_back; /* of the time, from one event to the next */
    bool is_copy;                       /* of another file, and so was not read */
    bool has_events;                    /* of the chosen election */
    bool damaged;                       /* its compressed data ends too early, or is wrong */
};

/* Parts of the input that could not be parsed completely. */
enum parse_warning_kind {
    WARN_DAMAGED,
    WARN_MESSAGE,
    WARN_HEADING,
    WARN_TIME,
    WARN_MEMBER,
    WARN_SPLIT,
    WARN_BLOB,
    WARN_HOUR,
    WARN_COUNT
};

struct parse_warning {
    uint64_t count;
    uint32_t file, line; /* of the first */
};

/* A line as each form of input yields it. */
struct log_line {
    struct wrapped wrapped; /* its message can still have prefixes */
    uint32_t number;
    bool is_record;    /* of an export */
    bool may_be_split; /* a platform can have moved parts of the line into other fields */
    bool may_be_last;  /* in its file */
};

struct log_member {
    const char *name;
    const char *title;  /* in sentences: the name, or "the member in FILE" */
    sim_ns first, last; /* of the events in its own log; 0: there are none */
    bool is_candidate;  /* it can lead */
    bool is_voter;      /* it detects a failed leader, and elects the next one */
    bool may_be_alias;  /* it has no log, but one of the logs may be its own */
    bool is_listed;     /* a list of the members has it */
};

#define NAMED_MEMBERS_MAX 8u

/* Logs that run at the same time, and claim the same id. */
struct shared_id {
    name_id id; /* a number in `names`; 0: there are no such logs */
    struct id_holder {
        name_id label, member;
        uint32_t file, line;
    } list[NAMED_MEMBERS_MAX];
    unsigned count;
};

#define LOG_NOTES_MAX 24u
#define LOG_FOLDS 4096u
#define LOG_WAITING_MAX 8u

struct log_events {
    struct arena *arena;
    struct patterns *patterns;
    struct calendar calendar;
    struct failure *failure;
    enum log_rule without; /* for tests */

    struct log_event *list; /* owned */
    uint32_t count;
    struct log_file *files;
    uint32_t file_count;
    struct log_segment segments[LOG_NAMES_MAX + 1]; /* from 1 */
    const char *names[LOG_NAMES_MAX + 1];           /* from 1; only harmless characters */
    uint32_t segment_count, name_count;
    uint64_t lines, long_lines, lines_without_time;
    struct log_remarks remarks;
    struct parse_warning warnings[WARN_COUNT];
    struct log_zones {
        uint32_t file, line;
        int minutes; /* not 0: lines without a zone are so far ahead of their neighbours */
    } two_zones;

    /* log_prepare() sets these. */
    const struct log_system *system;
    struct wording wording;
    const char *group; /* the lease, instance or master; or NULL */
    /* The events with TRAIT_TIMELESS, and the others. Both are in the order of time. */
    const struct log_event *facts, *events, *events_end;
    sim_ns begin, end;
    uint8_t lacks;              /* what the stamps of the events lack */
    struct log_member *members; /* from 1 */
    uint32_t member_count, candidates, logs, listed;
    uint32_t voters, majority; /* the majority assumes at least three voters */
    bool voters_are_listed, voters_are_distinct, winners_can_fail;
    bool needs_majority;         /* a leader needs a quorum of the candidates */
    const char *voter, *watcher; /* what a voter is called, and one that does not lead */
    sim_ns measured_wait;        /* the shortest whole timeout between two lines; or TIME_NONE */
    sim_ns last_report;          /* the last evidence of the first leader; or TIME_NONE */
    bool has_aliases;            /* so the number of candidates can be too high */
    uint32_t aliases;            /* by at most this many */
    bool writers_unknown;        /* some events have no writer */
    /* No line with a time is about an election. If no line has a time, `begin` and `end` are 0. If
     * none shows the system, its name is NULL. */
    bool is_excerpt;
    const char *fitting; /* the systems that the lines fit equally well; or NULL */
    struct shared_id shared_id;
    /* The longest slow sync of another system in the same logs. Its `number` is 0 without one. */
    struct log_event store_stall;
    const char *store;                /* the name of that system */
    const char *notes[LOG_NOTES_MAX]; /* what is missing, and what Conclave assumed */
    unsigned note_count;

    /* The state of reading. */
    name_id name_table[1u << 16], file_label;
    name_id path_of_label[LOG_NAMES_MAX + 1]; /* 0: a wrapper gave the label */
    uint32_t segment_of_label[LOG_NAMES_MAX + 1], line;
    struct log_fold {
        uint32_t event; /* from 1 */
        bool is_repetition;
    } folds[LOG_FOLDS];
    struct log_event waiting[LOG_WAITING_MAX]; /* for their second line */
    unsigned waiting_count;
    bool has_election_line; /* until then, warnings without a level are worth a slow search */
    struct level_memory level;
    bool line_matched, line_is_event, line_is_ignored, reads_every_time;
    uint64_t lines_before_file;
    enum remark_weight line_weight;
    sim_ns recent; /* the last time that was read in this file; or TIME_NONE */
    struct log_clock clocks[LOG_NAMES_MAX + 1]; /* for each label */
};

/* Reads plain or gzip files in any form of forms.h; "-" is standard input. Set the first four
 * fields of zeroed memory before. False: e->failure says why. Call events_close() in any case. */
bool events_read(struct log_events *e, const char *const *paths, unsigned count, bool quiet);
void events_close(struct log_events *e);

/* The steps of events_read(). Check e->failure. */
void events_begin_file(struct log_events *e, const char *path);
void events_find_year(struct log_events *e, const char *text, size_t length, char line_end);
void events_begin_section(struct log_events *e, const char *path); /* a file within the file */
void events_add_line(struct log_events *e, struct log_line *line);
void events_warn(struct log_events *e, enum parse_warning_kind kind, uint32_t line);

/* The number of a name, which is added if it is new. 0 for an empty one, and after a failure. */
name_id events_name(struct log_events *e, struct span text);

/* False for NULL. */
static inline bool event_is(const struct log_event *event, uint64_t kinds)
{
    return event != NULL && (kinds >> event->kind & 1) != 0;
}
static inline bool event_has(const struct log_event *event, unsigned trait)
{
    return (line_kinds[event->kind].traits & trait) != 0;
}

#endif
