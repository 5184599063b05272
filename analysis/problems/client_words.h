/* Says what the real client of a server file has found. */
#ifndef CONCLAVE_PROBLEMS_CLIENT_WORDS_H
#define CONCLAVE_PROBLEMS_CLIENT_WORDS_H

#include <stdio.h>

#include "analysis/record/run_record.h"

/* Whether a client has lost writes, or could not check them. Then its sentence comes first. */
bool client_has_bad_news(const struct run_result *result);
/* "The client found all 43 acknowledged writes.", or what went wrong and what to do. There is no
 * newline. The run must have a client. */
void client_write_verdict(FILE *out, const struct run_record *record);

#endif
