#include "analysis/explain/lock/bugs.h"

#include <stdlib.h>

#include "algorithms/lock/lock.h"
#include "analysis/explain/lock/words.h"
#include "analysis/record/phrase_node.h"

struct evidence {
    const struct run_record *record;
    struct lock_incidents incidents;
};

/* The end of the leadership that the node had at this time; TIME_NONE if it did not lead. */
static sim_ns leads_until(const struct run_result *r, node_id node, sim_ns at)
{
    for (uint32_t i = 0; i < r->leadership_count && r->leaderships[i].begin <= at; i++)
        if (r->leaderships[i].node == node && r->leaderships[i].end > at)
            return r->leaderships[i].end;
    return TIME_NONE;
}

static bool overlaps_without_deadline(const struct evidence *e, const struct timed_incident *expiry)
{
    const struct run_result *r = &e->record->result;
    const node_id holder = expiry->what.holder;
    const struct lock_config *config = e->record->scenario->configs[holder];
    const sim_ns end = leads_until(r, holder, expiry->at);
    if (config->steps_down == STEPS_DOWN_AT_DEADLINE || end == TIME_NONE)
        return false;
    for (uint32_t i = 0; i < r->overlap_count && r->overlaps[i].begin < end; i++) {
        const struct overlap_row *o = &r->overlaps[i];
        if (o->is_split_brain && o->older == holder && o->end > expiry->at)
            return true;
    }
    return false;
}

/* The end of the lock that the incident is about; or NULL. */
static const struct timed_incident *end_of_lock(const struct evidence *e,
                                                const struct timed_incident *incident)
{
    for (size_t i = 0; i < e->incidents.count; i++) {
        const struct timed_incident *row = &e->incidents.rows[i];
        if (row->what.owner == incident->what.owner && row->what.kind <= LOCK_ENDS_DELETED)
            return row;
    }
    return NULL;
}

/* Whether the client had the lock after the incident. */
static bool lock_outlasts(const struct evidence *e, const struct timed_incident *incident)
{
    const struct timed_incident *end = end_of_lock(e, incident);
    if (end == NULL)
        return e->incidents.last_owner == incident->what.owner;
    return end->at > incident->at;
}

/* To give up is right if the lock can have ended with the error. */
static bool gives_up_needlessly(const struct evidence *e, const struct timed_incident *error)
{
    const struct lock_config *config = e->record->scenario->config;
    const bool is_durable
        = config->stored_as == STORED_AS_SESSION || config->stored_as == STORED_AS_KEY;
    return is_durable && lock_outlasts(e, error);
}

/* Any client must give up at some time. That is a bug only if no TTL cleans up after it. */
static bool leaks_lock(const struct evidence *e, const struct timed_incident *request)
{
    const struct lock_config *config = e->record->scenario->configs[request->what.holder];
    return config->ttl == 0 && lock_outlasts(e, request);
}

static const struct {
    const char *key, *option;
    const char *flaw, *sequel; /* before and after the words of the incident */
    unsigned incidents;        /* bits of enum lock_incident_kind */
    bool (*counts)(const struct evidence *e, const struct timed_incident *row); /* NULL: each */
} kinds[] = {
    {"unchecked_release", "release_checks_owner", "A release does not check the owner", "",
     1u << LOCK_ENDS_DELETED, NULL},
    {"unchecked_renewal", "renewal_checks_owner", "A renewal does not check the owner", "",
     1u << LOCK_RENEWED_BY_OTHER, NULL},
    {"ignored_loss", "steps_down", "The holder never steps down", "", 1u << LOCK_LOSS_IGNORED,
     NULL},
    {"no_deadline", "steps_down", "The holder has no deadline", ", but it kept its role",
     1u << LOCK_ENDS_EXPIRED, overlaps_without_deadline},
    {"first_error", "steps_down", "The holder gives up at the first error",
     ", although it still had the lock",
     1u << LOCK_QUITS_AT_CONNECTION_ERROR | 1u << LOCK_QUITS_AT_STORE_ERROR, gives_up_needlessly},
    {"leaked_lock", "ttl", "Nothing frees a lock whose request has timed out",
     ", but the store granted it", 1u << LOCK_REQUEST_ABANDONED, leaks_lock},
};
static_assert(sizeof kinds / sizeof *kinds == CLIENT_BUG_KINDS, "each kind has a row");

static struct client_bug bug_of_kind(const struct evidence *e, unsigned kind)
{
    struct client_bug bug = {0};
    for (size_t i = 0; i < e->incidents.count; i++) {
        const struct timed_incident *row = &e->incidents.rows[i];
        if ((kinds[kind].incidents >> row->what.kind & 1) == 0)
            continue;
        if (kinds[kind].counts != NULL && !kinds[kind].counts(e, row))
            continue;
        if (bug.count++ == 0)
            bug.first = *row;
    }
    return bug;
}

bool client_bugs_find(const struct run_record *record, struct client_bugs *bugs,
                      struct failure *failure)
{
    struct evidence e = {.record = record};
    if (!lock_incidents_find(record, &e.incidents, failure))
        return false;
    for (unsigned kind = 0; kind < CLIENT_BUG_KINDS; kind++)
        bugs->of[kind] = bug_of_kind(&e, kind);
    lock_incidents_clear(&e.incidents);
    return true;
}

void client_bugs_print(FILE *out, const struct scenario *s, const struct client_bugs *bugs)
{
    for (unsigned kind = 0; kind < CLIENT_BUG_KINDS; kind++) {
        const struct client_bug *bug = &bugs->of[kind];
        if (bug->count == 0)
            continue;
        fprintf(out, "%s (`%s`). ", kinds[kind].flaw, kinds[kind].option);
        lock_incident_print(out, s, &bug->first.what);
        fprintf(out, " %s %s%s.", bug->first.is_overdue ? "before the store returned at" : "at",
                phrase_instant(bug->first.at).text, kinds[kind].sequel);
        if (bug->count > 1)
            fprintf(out, " The run has %s such cases.", phrase_count(bug->count).text);
        fputc('\n', out);
    }
}

void client_bugs_json(struct json *j, const struct scenario *s, const struct client_bugs *bugs)
{
    unsigned written = 0;
    for (unsigned kind = 0; kind < CLIENT_BUG_KINDS; kind++) {
        const struct client_bug *bug = &bugs->of[kind];
        const struct lock_incident *what = &bug->first.what;
        if (bug->count == 0)
            continue;
        if (written++ == 0)
            json_begin(j, "client_bugs", '[');
        json_begin(j, NULL, '{');
        json_text(j, "kind", kinds[kind].key);
        json_text(j, "setting", kinds[kind].option);
        json_text(j, "node", phrase_node(s, what->by != NODE_NONE ? what->by : what->holder).text);
        json_number(j, "at_ns", bug->first.at);
        json_number(j, "count", (int64_t) bug->count);
        json_end(j, '}');
    }
    if (written > 0)
        json_end(j, ']');
}
