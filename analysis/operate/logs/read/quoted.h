/* A supervisor can quote a program's line in a log line of its own, as k0s does with etcd's:
 *
 *     time="2026-03-02 10:00:00" level=info msg="{\"ts\":\"2026-03-02T10:00:00.1Z\",…}"
 *
 * The supervisor writes logfmt or JSON. The program's line is JSON, or begins with a time. */
#ifndef CONCLAVE_LOGS_QUOTED_H
#define CONCLAVE_LOGS_QUOTED_H

#include "analysis/operate/logs/read/record_json.h"

/* Replaces such a line by the one that it quotes, and leaves all others as they are. The result
 * points into `room`, and into the prefixes of the line. */
void quoted_unwrap(struct wrapped *line, struct record_json *room);

#endif
