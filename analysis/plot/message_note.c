#include "analysis/plot/message_note.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "analysis/record/message_fields.h"

static bool has_word(const char *name, const char *word)
{
    for (; *name != '\0'; name++)
        if (strncasecmp(name, word, strlen(word)) == 0)
            return true;
    return false;
}

static bool names_candidate(const struct message_fields *f)
{
    static const char *const names[] = {"id", "candidate", "leader"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (strcmp(f->name, names[i]) == 0)
            return strcmp(f->value, "-") != 0;
    return false;
}

struct message_note message_note(const struct scenario *s, const struct message_kind *kind,
                                 const void *body)
{
    /* A store also grants things, but these are no votes. */
    const bool votes = has_word(kind->name, "vote") || has_word(kind->name, "ballot");
    struct message_note note = {0};
    struct message_fields f = {.scenario = s, .kind = kind, .body = body};
    while ((votes || kind->for_election) && message_fields_next(&f)) {
        const bool answers = votes && has_word(f.name, "granted");
        if (answers && strcmp(f.value, "true") == 0)
            return (struct message_note){.text = "granted"};
        if (answers && strcmp(f.value, "false") == 0)
            return (struct message_note){.text = "refused", .refuses = true};
        const size_t length = strlen(f.value);
        if (note.text[0] == '\0' && names_candidate(&f) && length < sizeof note.text)
            memcpy(note.text, f.value, length + 1);
    }
    return note;
}
