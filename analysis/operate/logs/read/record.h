/* A record is one entry of a log platform's export: a set of named fields. One table says which
 * names hold the time, the member and the message, for all platforms and formats. */
#ifndef CONCLAVE_LOGS_RECORD_H
#define CONCLAVE_LOGS_RECORD_H

#include "analysis/operate/logs/read/wrapper.h"

/* A record keeps one field for each of the meanings before MEANS_LABELS. */
enum meaning {
    MEANS_MESSAGE,
    MEANS_TIME,
    MEANS_MEMBER,
    MEANS_CONTAINER,
    MEANS_HOST,
    MEANS_LEVEL,  /* the record may be the program's own line */
    MEANS_LABELS, /* holds further fields */
    MEANS_PAIRS,  /* an array of [time, message] */
    MEANS_NAME,   /* {"field": NAME, "value": VALUE} is one field */
    MEANS_VALUE,
    MEANS_NOTHING
};

struct record_key {
    char name[20]; /* as record_spell() writes it */
    enum meaning meaning;
    bool of_platform; /* no program uses this name for something else, such as a peer */
};

extern const struct record_key record_keys[]; /* ends with MEANS_NOTHING */

#define RECORD_NAME_MAX 64u
#define RECORD_VALUE_MAX 256u

/* Appends the letters and digits of a name in lower case, so that host.name and _HOSTNAME are
 * equal. Returns the new length, which is at most RECORD_NAME_MAX. */
size_t record_spell(char spelled[RECORD_NAME_MAX], size_t length, struct span name);
/* Never NULL. Of two keys with the same meaning, the earlier one in record_keys[] wins. */
const struct record_key *record_key_spelled(const char *spelled, size_t length);
const struct record_key *record_key(struct span name);

/* Begin with zeros. */
struct export_record {
    struct record_field {
        const struct record_key *key; /* NULL: absent */
        unsigned depth;               /* of the part of a document that the field belongs to */
        bool of_platform;
        char text[RECORD_VALUE_MAX];
    } fields[MEANS_LABELS];
    char label[2 * RECORD_VALUE_MAX];
    size_t length;
    char message[LOG_LINE_MAX + 2]; /* one byte more shows that a message is too long */
};

/* Keeps the value, unless the record has a better one. */
void record_set(struct export_record *r, const struct record_key *key, struct span value,
                unsigned depth, bool of_platform);
/* Appends to the message. */
void record_append(struct export_record *r, struct span text);
/* Forgets the fields of this depth, and deeper ones. */
void record_clear(struct export_record *r, unsigned depth);
/* The message, the member and the time. The result points into the record. If the record is the
 * program's own line, only those fields count that a platform has added. */
struct wrapped record_line(struct export_record *r, bool is_own_line);

/* Takes the next pair from {a="b", c="d"}, {"a":"b"} or a:b,c:d. False: there is none. */
bool record_next_label(struct span *labels, const struct record_key **key, struct span *value);

#endif
