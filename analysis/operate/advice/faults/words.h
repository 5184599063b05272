/* Describes fault groups in the system's own terms. Each function takes a bit set of groups, and
 * joins their clauses to a list without a capital and a full stop. */
#ifndef CONCLAVE_ADVICE_FAULTS_WORDS_H
#define CONCLAVE_ADVICE_FAULTS_WORDS_H

#include <stdio.h>

#include "analysis/base/phrase.h"
#include "analysis/operate/advice/faults/groups.h"

#define ABOUT(seconds) phrase_estimate(seconds, ROUND_NEAREST).text

/* "n3 is down, and the disk of n2 stalls". `with_times`: "… for 8 s to 15 s, about every 4 min". */
void faults_write(FILE *out, const struct fault_groups *all, uint8_t bits, const struct scenario *s,
                  bool with_times);
/* "bring n3 back, and repair the disk of n2". The fault groups must be defects. */
void faults_write_repairs(FILE *out, const struct fault_groups *all, uint8_t bits,
                          const struct scenario *s);

#endif
