#include "analysis/problems/configuration_note.h"

#include <string.h>

#include "analysis/problems/misconfiguration.h"
#include "scenarios/language/read/assumed.h"
#include "scenarios/language/read/extends.h"
#include "scenarios/language/warnings/unmeasured.h"

#define ELLIPSIS "…"
#define SUGGESTION_ROOM 200u /* bytes that a long reason leaves for the suggestion */

#define SHORT_CHAOS                                                                                \
    "No fault of `chaos` can outlast the timeout. Write `for: timeouts` in `chaos`, or another "   \
    "`for`."
#define UNPLACED_SERVICES                                                                          \
    "A fault hits a region, but services that are in no region escape it. Add them, or `store`, "  \
    "to `cluster.regions`."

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

struct configuration_note configuration_note_of_faults(const struct scenario *scenario)
{
    if (region_faults_miss_services(scenario))
        return configuration_note_from(UNPLACED_SERVICES);
    return configuration_note_from(chaos_is_too_short(scenario) ? SHORT_CHAOS : "");
}

static struct configuration_note note_of_bases(const struct scenario *s)
{
    const char *stored = scenario_stored_note(s);
    /* --set can change the faults of a stored run. */
    if (stored != NULL
        && (strcmp(stored, SHORT_CHAOS) == 0 || strcmp(stored, UNPLACED_SERVICES) == 0))
        stored = "";
    if (stored != NULL)
        return configuration_note_from(stored);
    const struct bases bases = scenario_bases(s);
    struct configuration_note note = {""};
    const struct observed *observed = &scenario_provenance(s)->observed;
    /* A scenario's own `observed` is older than `extends`, and has never failed a test. */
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

struct configuration_note configuration_note_of(const struct scenario *scenario)
{
    const struct configuration_note note = note_of_bases(scenario);
    return configuration_note_exists(&note) ? note : configuration_note_of_faults(scenario);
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
