#include "analysis/program/server_file/client_lines.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "analysis/patterns/patterns.h"
#include "analysis/program/server_file/mishaps.h"
#include "analysis/program/server_file/output.h"
#include "sim/observer.h"
#include "sim/workload/client.h"

#define QUOTED_MAX 100

static const char *const verbs[] = {[CLIENT_TRIED] = "tried",
                                    [CLIENT_ACKNOWLEDGED] = "acknowledged",
                                    [CLIENT_FOUND] = "found",
                                    [CLIENT_DONE] = "done"};

static bool is_blank(char c)
{
    return c == ' ' || c == '\t' || c == '\r';
}

/* Takes the first word from *rest. It is empty at the end of the line. */
static struct span take_word(struct span *rest)
{
    const char *at = rest->text, *end = at + rest->length;
    while (at < end && is_blank(*at))
        at++;
    const char *begin = at;
    while (at < end && !is_blank(*at))
        at++;
    *rest = (struct span){at, (size_t) (end - at)};
    return (struct span){begin, (size_t) (at - begin)};
}

static bool take_if(struct span *rest, const char *expected)
{
    struct span after = *rest;
    const struct span word = take_word(&after);
    if (word.length != strlen(expected) || memcmp(word.text, expected, word.length) != 0)
        return false;
    *rest = after;
    return true;
}

static bool take_number(struct span *rest, uint64_t *number)
{
    const struct span word = take_word(rest);
    return word.length > 0
           && json_span_count((struct json_span){word.text, word.length}, INT64_MAX, number);
}

/* Reads what can follow "acknowledged 17". Returns NULL, or what is wrong. */
static const char *read_source(const struct hosting *h, const struct node *self, struct span rest,
                               struct client_word *word)
{
    static const char form[] = "the form is `acknowledged NUMBER [by NODE] [in term NUMBER]`";
    if (take_if(&rest, "by")) {
        word->node = output_member_called(h, self, take_word(&rest));
        if (word->node == NODE_NONE)
            return "`by` needs the name or the address of a node";
    }
    word->has_term = take_if(&rest, "in");
    if (word->has_term && !(take_if(&rest, "term") && take_number(&rest, &word->term)))
        return form;
    return take_word(&rest).length == 0 ? NULL : form;
}

/* A line such as `found b'17'` is no news, but it puts the loss of write 17 in doubt. */
static void skip_line(struct hosting *h, struct span line)
{
    struct span rest = line;
    const struct span verb = take_word(&rest);
    const size_t length = strlen(verbs[CLIENT_FOUND]);
    if (verb.length < length || strncasecmp(verb.text, verbs[CLIENT_FOUND], length) != 0)
        return;
    for (size_t at = 0, digits; at < line.length; at += digits + 1) {
        uint64_t number;
        for (digits = 0;
             at + digits < line.length && isdigit((unsigned char) line.text[at + digits]);)
            digits++;
        if (digits > 0
            && json_span_count((struct json_span){line.text + at, digits}, INT64_MAX, &number)
            && client_may_have_found(h->run->world, number))
            mishaps_note_garbled(h, line);
    }
}

/* Returns NULL, or what is wrong. A library may print "found 3 servers", which is no news. But an
 * acknowledgement that we skipped could hide a loss. */
static const char *read_line(struct hosting *h, const struct node *self, struct span line)
{
    struct span rest = line;
    struct client_word word = {.news = CLIENT_TRIED, .node = NODE_NONE};
    while (word.news <= CLIENT_DONE && !take_if(&rest, verbs[word.news]))
        word.news++;
    const bool has_subject
        = word.news == CLIENT_DONE || (word.news < CLIENT_DONE && take_number(&rest, &word.number));
    if (!has_subject || (word.news != CLIENT_ACKNOWLEDGED && take_word(&rest).length > 0)) {
        skip_line(h, line);
        return NULL;
    }
    if (word.news != CLIENT_ACKNOWLEDGED)
        return client_tell(h->run->world, &word);
    const char *wrong = read_source(h, self, rest, &word);
    return wrong != NULL ? wrong : client_tell(h->run->world, &word);
}

bool client_lines_read(struct hosting *h, const struct node *self, bool has_ended)
{
    if (!scenario_has_client(world_scenario(h->run->world))) /* the host only runs `setup` */
        return true;
    for (struct span line = {0}; child_next_line(h->asked, &line);) {
        const char *wrong = read_line(h, self, line);
        if (wrong != NULL)
            return failure_set_user(&h->failure, "has a client that printed `%.*s`, but %s",
                                    line.length < QUOTED_MAX ? (int) line.length : QUOTED_MAX,
                                    line.text, wrong);
    }
    if (has_ended)
        (void) client_tell(h->run->world, &(struct client_word){.news = CLIENT_ENDED});
    mishaps_watch(h, has_ended && !client_is_done(h->run->world));
    return true;
}
