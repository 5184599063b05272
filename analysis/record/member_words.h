/* Sentences about members that come and go: the same in timelines, traces and pictures. */
#ifndef CONCLAVE_RECORD_MEMBER_WORDS_H
#define CONCLAVE_RECORD_MEMBER_WORDS_H

#include <stdio.h>

#include "sim/members.h"

/* "n1, n2 and n4". `nodes` has member_bit() of each. */
void member_words_nodes(FILE *out, uint32_t nodes);
/* "n4 gets a vote; n1, n2 and n4 vote", or "adding n4 is refused: it does not answer". */
void member_words_event(FILE *out, const struct member_row *row);

#endif
