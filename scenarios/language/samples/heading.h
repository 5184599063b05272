/* What the name of a column or of a metric says about its numbers: their unit, and whether they are
 * round trips. */
#ifndef CONCLAVE_LANGUAGE_SAMPLES_HEADING_H
#define CONCLAVE_LANGUAGE_SAMPLES_HEADING_H

#include "scenarios/language/samples/lines.h"

/* An ASCII letter, or a byte of a longer UTF-8 character. */
bool is_heading_letter(char c);
/* Takes the next series of letters from the text; `latencyMs` has two. It is empty only at the
 * end. */
struct slice next_letters(struct slice *rest);
/* Whether the word is in the list, in any case. The list ends with NULL. */
bool is_any_word(struct slice word, const char *const *words);
/* The same for any of the text's words. */
bool has_any_word(struct slice text, const char *const *words);
/* The unit that the word names; or NULL. Larger units than a second are rather words like `min`. */
const char *unit_called(struct slice word);
/* The first unit of time in a name such as `RTT (ms)` or `probe_duration_seconds`; or NULL. */
const char *unit_in_name(struct slice name);
/* Whether the text has a word like `latency` or `RTT`. */
bool names_latency(struct slice text);
bool names_round_trip(struct slice text);
bool names_one_way(struct slice text);
bool names_half(struct slice text);
/* Whether the text is only a name, like `fsync_ms` or `Round-trip time in ms`, and no sentence. */
bool is_name_of_times(struct slice text);
/* The unit at the end of a name such as `response_ms`, unless it can be a place; or NULL. */
const char *unit_suffix(struct slice name);

/* Refuses a text in which a bad byte can be the µ of a unit. */
bool check_unit_bytes(struct samples *s, struct slice text);
/* Sets s->words from such a name. False after a refusal: it contradicts itself or the scenario. */
bool read_heading(struct samples *s, struct slice heading);
/* The same without the unit. */
bool read_round_trips(struct samples *s, struct slice text);

#endif
