#include "analysis/operate/import/own_files.h"

#include <string.h>
#include <strings.h>

#include "analysis/operate/import/addresses.h"
#include "sim/assert.h"

/* The one item with the path that the rule has below `at`. NULL: there is none, there are several,
 * or its value need not count. */
static const struct item *addresses_at(const struct cluster *c, const struct misfit *rule,
                                       const struct process *p)
{
    const struct yaml *path = yaml_find(rule->rule, "at", NULL);
    const struct item *found = NULL;
    for (uint32_t i = 0; path != NULL && i < p->count; i++) {
        if (!item_is(&c->profile, or_empty(path->text), p->items[i]))
            continue;
        if (found != NULL)
            return NULL;
        found = p->items[i];
    }
    return found != NULL && item_is_certain(found) ? found : NULL;
}

/* A name can resolve to any address, so only numbers prove a difference. */
static bool is_elsewhere(struct cluster *c, const struct item *addresses,
                         const struct member *listed)
{
    const struct member_list own = addresses_in(c, addresses, addresses->value);
    for (const struct listed *e = own.first; e != NULL; e = e->next) {
        const char *host = e->member.host;
        if (*host == '\0' || !is_numeric_host(host) || strcmp(host, listed->host) == 0)
            return false;
    }
    return own.count > 0 && *listed->host != '\0' && is_numeric_host(listed->host);
}

static bool is_unlisted(struct cluster *c, const struct misfit *rule, const struct claim *claim)
{
    /* A file that has only the id goes with the list of any member. */
    const struct participant *owner = claim->participant != NULL
                                          ? claim->participant
                                          : participant_with(c->election, PARTICIPANT_VOTER);
    if (owner == NULL || !list_has_ids(&owner->listed) || *clean_name(claim->value) == '\0')
        return false;
    /* A script gives each replica of one template its own id. */
    if (claim->participant != NULL && owner->process.replicas > 1)
        return false;
    const struct listed *entry
        = list_find(&owner->listed, &(struct listed){.member.name = clean_name(claim->value)});
    const struct item *addresses = addresses_at(c, rule, &owner->process);
    return entry == NULL || (addresses != NULL && is_elsewhere(c, addresses, &entry->member));
}

#define BETWEEN_ENTRIES ", \t"

/* Whether an entry of `A://host:1,B://host:2` has the name of this length. */
static bool has_scheme(const char *urls, const char *name, size_t length)
{
    for (const char *at = urls; *at != '\0'; at += strspn(at, BETWEEN_ENTRIES)) {
        if (strncasecmp(at, name, length) == 0 && at[length] == ':')
            return true;
        at += strcspn(at, BETWEEN_ENTRIES);
    }
    return false;
}

static bool lacks_scheme(const struct cluster *c, const struct misfit *rule,
                         const struct claim *claim)
{
    const struct item *urls
        = claim->participant != NULL ? addresses_at(c, rule, &claim->participant->process) : NULL;
    if (urls == NULL)
        return false;
    for (const char *at = claim->value; *at != '\0'; at += strspn(at, BETWEEN_ENTRIES)) {
        const size_t length = strcspn(at, BETWEEN_ENTRIES);
        if (length > 0 && !has_scheme(urls->value, at, length))
            return true;
        at += length;
    }
    return false;
}

bool is_test_of_own_files(enum fit_test test)
{
    return test == FIT_REQUIRED || test == FIT_CONFLICTING || test == FIT_LISTED
           || test == FIT_SCHEMES;
}

bool claim_breaks_own_files(struct cluster *c, const struct misfit *rule, const struct claim *claim)
{
    sim_assert(is_test_of_own_files(rule->test));
    if (rule->test == FIT_REQUIRED)
        return claim->is_default;
    /* A file that is not among the input can replace any value. */
    if (claim->participant != NULL && participant_unread(claim->participant) != NULL)
        return false;
    if (rule->test == FIT_LISTED)
        return is_unlisted(c, rule, claim);
    return rule->test == FIT_CONFLICTING || lacks_scheme(c, rule, claim);
}
