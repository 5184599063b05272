/* Pages of `describe` that are about no single entry of a table: the scenario language, random
 * numbers, how values are computed, and root causes. */
#ifndef CONCLAVE_REFERENCE_TOPICS_H
#define CONCLAVE_REFERENCE_TOPICS_H

struct topic {
    const char *name, *about, *text;
    void (*more)(void); /* prints a list from the program's tables below the text; or NULL */
};
/* The page with this number. First come the pages about the language. NULL after the last one. */
const struct topic *topic_at(unsigned index);
/* NULL if there is no such page. */
const struct topic *topic_find(const char *name);

/* Prints the page with this name. False if there is no such page. */
bool topic_print(const char *name);
/* The same as JSON. */
bool topic_put(const char *name);

/* Whether the page `summary` explains the word: a trigger, or why a leader stopped leading. */
bool topic_has_summary_word(const char *word);

/* The rare rules of commands, which the manual leaves out. */
extern const struct topic rule_topics[]; /* the last one has no name */

/* The pages about the scenario language. Each ends with a list from the parser's own tables. */
extern const struct topic language_topics[]; /* ends with a NULL name */

/* Whether the word is a selector in the parser's table, such as `follower`. */
bool is_selector_word(const char *word);

#endif
