/* The view `parameter_value`: the settings in `run.parameters` as numbers, so that 5% sorts before
 * 10%. It is plain SQL over that column and stores nothing. No command needs it, so files without
 * it have the same version. */
#ifndef CONCLAVE_STORE_PARAMETER_VIEW_H
#define CONCLAVE_STORE_PARAMETER_VIEW_H

#define PARAMETER_VIEW "parameter_value"

struct sqlite3_str;

/* Appends the SQL that makes the view, unless the user has a table or view of this name. */
void parameter_view_write(struct sqlite3_str *sql);

#endif
