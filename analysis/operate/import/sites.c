#include "analysis/operate/import/sites.h"

#include <string.h>
#include <strings.h>

#include "analysis/base/phrase.h"

#define BETWEEN_WORDS " .,-_()"

static const char *skip_separators(const char *text)
{
    return text + strspn(text, BETWEEN_WORDS);
}

static bool ends_word(const char *text)
{
    return strcspn(text, BETWEEN_WORDS) == 0;
}

/* The name joins all words of the site or none: `eastus-2` is the second machine in `East US`,
 * and not one in `East US 2`. */
static bool begins_with_site(const char *name, const char *site, bool is_joined)
{
    for (site = skip_separators(site); *site != '\0';) {
        const size_t length = strcspn(site, BETWEEN_WORDS);
        if (strncasecmp(name, site, length) != 0)
            return false;
        name += length;
        site = skip_separators(site + length);
        if (*site == '\0')
            return ends_word(name);
        if (is_joined == ends_word(name))
            return false;
        name = skip_separators(name);
    }
    return false;
}

bool site_is_part_of(const char *site, const char *name)
{
    for (const char *word = skip_separators(name); *word != '\0';) {
        if (begins_with_site(word, site, false) || begins_with_site(word, site, true))
            return true;
        word = skip_separators(word + strcspn(word, BETWEEN_WORDS));
    }
    return false;
}

bool site_is_member(const struct cluster *cluster, uint32_t node, const char *site)
{
    const struct member *member = &cluster->members[node];
    if (*site == '\0')
        return false;
    return strcmp(phrase_format("n%u", node + 1).text, site) == 0
           || strcasecmp(member->name, site) == 0 || strcasecmp(member->host, site) == 0;
}

bool site_names_member(const struct cluster *cluster, uint32_t node, const char *site)
{
    const struct member *member = &cluster->members[node];
    return site_is_member(cluster, node, site) || site_is_part_of(site, member->name)
           || site_is_part_of(site, member->host);
}

const char *site_hyphenated(struct arena *arena, const char *site)
{
    char *name = arena_text(arena, site, strlen(site));
    char *end = name;
    for (const char *word = skip_separators(site); *word != '\0';) {
        const size_t length = strcspn(word, BETWEEN_WORDS);
        if (end > name)
            *end++ = word[-1] == '_' ? '_' : '-';
        memcpy(end, word, length);
        end += length;
        word = skip_separators(word + length);
    }
    *end = '\0';
    return name;
}
