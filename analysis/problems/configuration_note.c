#include "analysis/problems/configuration_note.h"

#include <string.h>

#include "analysis/problems/misconfiguration.h"
#include "scenarios/language/read/assumed.h"
#include "scenarios/language/read/extends.h"

#define ELLIPSIS "…"
#define SUGGESTION_ROOM 200u /* bytes that a long reason leaves for the suggestion */

static bool continues_character(char byte)
{
    return ((unsigned char) byte & 0xc0) == 0x80;
}

/* Appends as much of the text as leaves `reserved` bytes free. */
static void append(struct configuration_note *note, const char *text, size_t reserved)
{
    const size_t used = strlen(note->text), end = sizeof note->text - reserved - sizeof ELLIPSIS;
    if (used > end)
        return;
    size_t length = strlen(text);
    const bool is_cut = length > end - used;
    if (is_cut)
        for (length = end - used; length > 0 && continues_character(text[length]);)
            length--;
    memcpy(note->text + used, text, length);
    note->text[used + length] = '\0';
    if (is_cut)
        memcpy(note->text + used + length, ELLIPSIS, sizeof ELLIPSIS);
}

/* A long reason is cut, because the suggestion must stay whole. */
static void describe(struct configuration_note *note, const char *reason, const char *suggestion)
{
    const size_t room = strlen(suggestion) + sizeof ELLIPSIS,
                 most = sizeof note->text - SUGGESTION_ROOM;
    append(note, reason, room < most ? room : most);
    append(note, "\n", 0);
    append(note, suggestion, 0);
}

static void describe_misconfiguration(struct configuration_note *note,
                                      const struct misconfiguration *m)
{
    append(note, "The runs do not simulate this misconfiguration: ", 0);
    append(note, m->says, SUGGESTION_ROOM);
    for (uint32_t i = 0; i < m->evidence.count; i++) {
        append(note, i == 0 ? " (" : ", ", SUGGESTION_ROOM);
        append(note, m->evidence.list[i], SUGGESTION_ROOM);
    }
    append(note, m->evidence.count > 0 ? "). " : ". ", 0);
    append(note, misconfiguration_check(m), 0);
}

struct configuration_note configuration_note_of(const struct scenario *s)
{
    if (scenario_stored_note(s) != NULL)
        return configuration_note_from(scenario_stored_note(s));
    const struct bases bases = scenario_bases(s);
    struct configuration_note note = {""};
    const struct observed *observed = &scenario_provenance(s)->observed;
    /* A scenario's own `observed` is older than `extends`, and has always passed --strict. */
    const bool is_in_doubt = bases.observed != NULL;
    if (is_in_doubt && observed->mistakes.count > 0) {
        describe_misconfiguration(&note, &observed->mistakes.list[0]);
    } else if (bases.unread != NULL) {
        describe(&note, bases.unread, bases.fix);
    } else if (is_in_doubt && observed->question != NULL) {
        append(&note, "The configuration has an open question. ", 0);
        describe(&note, observed->question,
                 bases.fix != NULL ? bases.fix : "Remove it from `observed` when it is answered.");
    }
    return note;
}

struct configuration_note configuration_note_from(const char *text)
{
    struct configuration_note note = {""};
    append(&note, text, 0);
    return note;
}

bool configuration_note_exists(const struct configuration_note *note)
{
    return *note->text != '\0';
}
