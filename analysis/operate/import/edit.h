/* Changes a setting in the text of a user's file, in that file's syntax. This knows no system. Each
 * edit is tried on a copy of the text, and counts only if the readers then find the new value. */
#ifndef CONCLAVE_IMPORT_EDIT_H
#define CONCLAVE_IMPORT_EDIT_H

#include "analysis/operate/import/items.h"

/* It has no text of the file but the setting's own, because the line can also have a secret. */
struct edit {
    const struct import_file *file;
    unsigned line;
    const char *old;  /* `text` replaces its first occurrence in the line. NULL: see below */
    const char *text; /* without `old`: whole lines that go before the line */
};

struct new_setting {
    const char *name, *value;
};

/* All three return false if they do not know how. The input's arena owns the texts. */

bool edit_replace(struct input *input, const struct item *item, const char *value,
                  struct edit *edit);
/* Adds settings beside an item, and in its form: as keys, flags or variables. */
bool edit_add_beside(struct input *input, const struct item *item,
                     const struct new_setting *settings, unsigned count, struct edit *edit);
/* Adds keys to a section, such as `spec.patroni`, which can be missing, or "" for the top. */
bool edit_add_below(struct input *input, const struct process *process,
                    const struct import_file *file, const char *section,
                    const struct new_setting *settings, unsigned count, struct edit *edit);

#endif
