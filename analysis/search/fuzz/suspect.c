#include "analysis/search/fuzz/suspect.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "analysis/problems/server_notes.h"
#include "analysis/search/shrink/goal.h"
#include "sim/observe/properties.h"

bool suspect_is(const struct suspect *s, const char *check)
{
    return s->check != NULL && check != NULL && strcmp(s->check, check) == 0;
}

bool suspect_equals(const struct suspect *a, const struct suspect *b)
{
    return suspect_is(a, b->check) && a->signature == b->signature;
}

static const char *note_of(const struct run_record *record, enum server_note_kind kind)
{
    const struct server_notes *notes = record->server_notes;
    return notes != NULL && notes->of[kind].count > 0 ? notes->of[kind].text : NULL;
}

const char *suspect_unsupported(const struct run_record *record)
{
    const char *unsupported = note_of(record, SERVER_UNSUPPORTED);
    return unsupported != NULL ? unsupported : note_of(record, SERVER_STUCK);
}

const char *suspect_failed_start(const struct run_record *record)
{
    return note_of(record, SERVER_NOT_STARTED);
}

const char *suspect_early_end(const struct run_record *record)
{
    const char *unsupported = suspect_unsupported(record);
    return unsupported != NULL ? unsupported : suspect_failed_start(record);
}

const char *suspect_hidden_leader(const struct run_record *record)
{
    const struct server_notes *notes = record->server_notes;
    if (notes == NULL)
        return NULL;
    const char *doubt
        = *notes->hidden_leader != '\0' ? notes->hidden_leader : notes->named_successor;
    return *doubt != '\0' ? doubt : NULL;
}

const char *suspect_sign_of_leader(const struct run_record *record)
{
    const struct server_notes *notes = record->server_notes;
    return notes != NULL && *notes->sign_of_leader != '\0' ? notes->sign_of_leader : NULL;
}

/* Nodes that name different leaders do not excuse a cluster that has several. */
const char *suspect_hidden_role(const struct run_record *record)
{
    const struct server_notes *notes = record->server_notes;
    if (notes == NULL)
        return NULL;
    const char *doubt
        = *notes->hidden_follower != '\0' ? notes->hidden_follower : notes->hidden_leader;
    return *doubt != '\0' ? doubt : NULL;
}

const char *suspect_misplaced_leader(const struct run_record *record)
{
    const struct server_notes *notes = record->server_notes;
    return notes != NULL && *notes->misplaced_leader != '\0' ? notes->misplaced_leader : NULL;
}

const char *suspect_absent_peer(const struct run_record *record)
{
    const struct server_notes *notes = record->server_notes;
    return notes != NULL && *notes->absent_peer != '\0' ? notes->absent_peer : NULL;
}

struct phrase suspect_rivals(const struct run_record *record, sim_ns at)
{
    const struct run_result *r = &record->result;
    node_id first = NODE_NONE;
    for (uint32_t i = 0; record->server_notes != NULL && i < r->leadership_count; i++) {
        const struct leadership_row *row = &r->leaderships[i];
        if (row->begin >= at || row->end < at)
            continue;
        if (first != NODE_NONE && first != row->node)
            return phrase_format("n%u and n%u both lead", first + 1u, row->node + 1u);
        first = row->node;
    }
    return (struct phrase){""};
}

struct phrase suspect_wait(const struct run_record *record, sim_ns since, sim_ns least,
                           bool counts_open)
{
    const struct server_notes *notes = record->server_notes;
    if (notes == NULL)
        return (struct phrase){""};
    struct peer_wait wait
        = notes->ended_wait.until > since ? notes->ended_wait : (struct peer_wait){0};
    const bool is_open = counts_open && notes->open_wait.length > wait.length;
    if (is_open)
        wait = notes->open_wait;
    if (wait.length == 0 || wait.length < least)
        return (struct phrase){""};
    return phrase_format("n%u %s %s in %s n%u", wait.node + 1u, is_open ? "has waited" : "waited",
                         phrase_time(wait.length).text,
                         wait.connects ? "connect() to" : "recv() from", wait.peer + 1u);
}

const char *suspect_exit(const struct run_record *record)
{
    return suspect_failed_start(record) == NULL ? note_of(record, SERVER_EXITED) : NULL;
}

const char *suspect_check(const struct run_record *record)
{
    const struct violation_row *v = goal_violation(record, 0);
    if (v != NULL)
        return property_name(v->property);
    return suspect_exit(record) != NULL ? CHECK_EXIT : NULL;
}

uint64_t suspect_hash_message(const char *message)
{
    uint64_t hash = 0;
    for (const char *at = message; *at != '\0' && *at != '\n' && strncmp(at, ", ", 2) != 0;) {
        const char *word = at;
        uint64_t with_word = hash;
        bool has_digit = false;
        for (; isalnum((unsigned char) *at); at++) {
            with_word = (with_word ^ (unsigned char) *at) * UINT64_C(0x100000001b3);
            has_digit |= isdigit((unsigned char) *at) != 0;
        }
        const bool is_line = word == message + strcspn(message, ":") + 1 && word - message >= 2
                             && isalpha((unsigned char) word[-2]) && *at == ':';
        hash = has_digit && !is_line ? hash : with_word;
        at += at == word;
    }
    return hash << 1 | 1;
}

/* The last line that names an error; or "". Other lines differ from run to run. */
static const char *last_error(const char *lines)
{
    static const char *const words[] = {"error", "exception", "panic", "fatal", "assert"};
    const char *found = "", *line = lines;
    for (const char *at = lines; *at != '\0'; at++) {
        for (size_t i = 0; i < sizeof words / sizeof *words; i++)
            if (strncasecmp(at, words[i], strlen(words[i])) == 0)
                found = line;
        line = *at == '\n' ? at + 1 : line;
    }
    return found;
}

uint64_t suspect_signature(const struct run_record *record)
{
    const struct violation_row *v = goal_violation(record, 0);
    if (v != NULL)
        return v->property == LEGAL_CALLS ? suspect_hash_message(v->detail) : 0;
    if (suspect_exit(record) == NULL)
        return 0;
    return suspect_hash_message(last_error(record->server_notes->of[SERVER_EXITED].lines));
}
