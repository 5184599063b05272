/* Turns a message's remark (MESSAGE_REMARK) into a sentence for people: "n3 refused its vote to n2:
 * n3 heard from the leader n1 42 ms ago". */
#ifndef CONCLAVE_RUNNER_SUMMARY_REMARK_H
#define CONCLAVE_RUNNER_SUMMARY_REMARK_H

#include <stddef.h>

#include "sim/observer.h"
#include "sim/scenario.h"

#define REMARK_MAX 160

/* `record` is the sending or delivery of a message, and `body` is the message's body. The remark, a
 * FIELD_CHOICE, selects the sentence. In the sentence, {sender}, {receiver} and {name of a field}
 * are replaced by their values. False: the message has no remark, or the sentence is empty. */

bool remark_write(char text[REMARK_MAX], const struct scenario *scenario,
                  const struct record *record, const void *body);

#endif
