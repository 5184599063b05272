/* Finds records in JSON of any size and shape, piece by piece. A record is an element of an array,
 * or a whole document, that has a message. It inherits the fields of the elements around it. */
#ifndef CONCLAVE_LOGS_RECORD_JSON_H
#define CONCLAVE_LOGS_RECORD_JSON_H

#include "analysis/operate/logs/read/record.h"

#define RECORD_JSON_DEPTH_MAX 64u

enum json_found {
    FOUND_END,        /* of the piece */
    FOUND_RECORD,     /* record_json_line() has it */
    FOUND_NO_MESSAGE, /* an element has a time, but no message */
    FOUND_NO_JSON
};

/* Begin with record_json_reset(). */
struct record_json {
    unsigned depth; /* 0: between documents */
    struct json_level {
        const struct record_key *key; /* under which it stands */
        bool is_array, of_platform, in_message;
        unsigned element; /* the depth of the element that it is, or is a part of */
        unsigned count;   /* of the values in it */
        size_t name_length, text_begin;
        char name[RECORD_NAME_MAX]; /* the keys since the element */
    } levels[RECORD_JSON_DEPTH_MAX + 1];
    const struct record_key *key, *named; /* of the next value; what "field" has named */
    char name[RECORD_NAME_MAX];
    size_t name_length;
    enum { IN_SPACE, IN_WORD, IN_STRING, IN_ESCAPE } state;
    bool wants_key;
    unsigned ended; /* the depth of an element whose fields are still there; or 0 */
    struct export_record record;
    size_t length, token_begin;
    char text[4 * LOG_LINE_MAX]; /* the open elements, without white space */
    char value[LOG_LINE_MAX + 1];
};

void record_json_reset(struct record_json *j);
/* Reads on from *at, up to a NUL. Line ends are left out. */
enum json_found record_json_next(struct record_json *j, const char **at);
/* Call this at the end of each line. False: the line ends in a string. */
bool record_json_end_line(struct record_json *j);
/* Whether the record so far is a program's own line of JSON. All of it is the message then. */
bool record_json_is_own_line(const struct record_json *j);
struct wrapped record_json_line(struct record_json *j, bool is_own_line);

/* The value of a string, given without its quotes. `room` must be as long as the text. The result
 * points into one of the two. */
struct span record_json_unescape(struct span text, char *room);

#endif
