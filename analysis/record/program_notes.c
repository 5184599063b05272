#include "analysis/record/program_notes.h"

static _Thread_local program_note_reader *present_reader;
static _Thread_local void *present_context;

void program_notes_read(program_note_reader *reader, void *context)
{
    present_reader = reader;
    present_context = context;
}

void program_notes_add(const struct program_note *note)
{
    if (present_reader != NULL)
        present_reader(present_context, note);
}
