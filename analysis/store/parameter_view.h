/* The view `parameter_value`: the settings in `run.parameters` as numbers, so that 5% sorts before
 * 10%. It is plain SQL over that column and stores nothing. No command needs it, so files without
 * it have the same version. */
#ifndef CONCLAVE_STORE_PARAMETER_VIEW_H
#define CONCLAVE_STORE_PARAMETER_VIEW_H

#define PARAMETER_VIEW "parameter_value"

/* The statement that makes the view, as `sqlite_schema` shows it. Only this text tells our view
 * from a user's view of the same name, so parameter_view_condition_sql() must know each text that
 * was released. Free it with sqlite3_free(). */
char *parameter_view_sql(void);
/* A condition that holds for the row of `sqlite_schema` with our view, from any release. Free it
 * with sqlite3_free(). */
char *parameter_view_condition_sql(void);

#endif
