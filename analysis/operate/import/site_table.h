/* Reads a table of round trips between sites. It has a row and a column for each site, or a line
 * for each pair. */
#ifndef CONCLAVE_IMPORT_SITE_TABLE_H
#define CONCLAVE_IMPORT_SITE_TABLE_H

#include "analysis/operate/import/ping.h"
#include "scenarios/language/samples/samples.h"

/* Whether into->file is such a table; if so, reads it. Then error->what is NULL, or says what is
 * wrong. */
bool site_table_read(struct cluster *cluster, struct measurements *into, struct file_error *error);

#endif
