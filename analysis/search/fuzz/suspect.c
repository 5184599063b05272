#include "analysis/search/fuzz/suspect.h"

#include <string.h>

#include "analysis/base/server_notes.h"
#include "analysis/search/shrink/goal.h"
#include "sim/observe/properties.h"

bool suspect_is(const struct suspect *s, const char *check)
{
    return s->check != NULL && check != NULL && strcmp(s->check, check) == 0;
}

static const char *note_of(const struct run_record *record, enum server_note_kind kind)
{
    const struct server_notes *notes = record->server_notes;
    return notes != NULL && notes->of[kind].count > 0 ? notes->of[kind].text : NULL;
}

const char *suspect_obstacle(const struct run_record *record)
{
    const char *unsupported = note_of(record, SERVER_UNSUPPORTED);
    return unsupported != NULL ? unsupported : note_of(record, SERVER_STUCK);
}

const char *suspect_failed_start(const struct run_record *record)
{
    return note_of(record, SERVER_NOT_STARTED);
}

const char *suspect_exit(const struct run_record *record)
{
    return suspect_failed_start(record) == NULL ? note_of(record, SERVER_EXITED) : NULL;
}

const char *suspect_check(const struct run_record *record)
{
    if (run_record_broken(record) > 0)
        return property_name(goal_of(record).property);
    return suspect_exit(record) != NULL ? CHECK_EXIT : NULL;
}
