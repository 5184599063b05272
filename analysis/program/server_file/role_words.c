#include "analysis/program/server_file/role_words.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "analysis/base/colour_code.h"

#define WORDS_MAX 96u
#define SUBJECT_DISTANCE 6u /* words before the role */

enum sense {
    LEADER = 1 << 0,
    FOLLOWER = 1 << 1,
    CANDIDATE = 1 << 2,
    WINS = 1 << 3,
    OWN = 1 << 4,    /* the node speaks of itself */
    CHANGE = 1 << 5, /* a role begins, or is stated */
    DENIAL = 1 << 6,
    TRAFFIC = 1 << 7,
    RESIGNS = 1 << 8,
    ELECTION = 1 << 9,
    STARTS = 1 << 10,
    TERM = 1 << 11,
    EARLIER = 1 << 12,
    OTHER = 1 << 13, /* the next role is that of another node, or an earlier one */
    FILLER = 1 << 14,
    VALUE = 1 << 15
};

/* A star stands for any ending. */
static const struct {
    unsigned senses;
    const char *words;
} vocabulary[] = {
    {LEADER, "leader leadership leading coordinator master primary lider líder coordenador "
             "coordinador"},
    {FOLLOWER, "follower following backup slave secondary seguidor"},
    {CANDIDATE, "candidate candidacy candidato campaign*"},
    {WINS, "won wins"},
    {OWN, "i am im me myself self becom* became promot* transition* switch* convert* assum* sou "
          "soy"},
    {CHANGE, "elected now state role status chang* declar* acquir* gained enter* new eleito "
             "elegido"},
    {DENIAL, "no not none null nil undefined unknown false lost los* fail* down dead crash* wait* "
             "try* want* attempt* cannot error suspect* longer reject* redirect* forward* check* "
             "unreachable if"},
    {TRAFFIC, "heartbeat* ping* append* send* sent receiv* message* request* repl*"},
    {RESIGNS, "step* stepdown resign* demot* abdicat* relinquish* longer lost"},
    {ELECTION, "election elections eleição elección"},
    {STARTS, "start* begin* initiat* call* inici*"},
    {TERM, "term epoch termo mandato"},
    {EARLIER, "last prev* old* log former"},
    {OTHER, "from was by"},
    {FILLER, "the a new current is node id server process peer"},
};

struct word {
    struct span span;
    unsigned senses, clause;
};

struct sentence {
    struct span line;
    struct word words[WORDS_MAX];
    unsigned count;
};

/* ---- Words ----------------------------------------------------------------------------------- */

static bool is_among(struct span word, const char *list)
{
    for (size_t length; (length = strcspn(list, " ")) > 0; list += length + (list[length] == ' ')) {
        const bool is_stem = list[length - 1] == '*';
        const bool fits = is_stem ? word.length >= length - 1 : word.length == length;
        if (fits && strncasecmp(word.text, list, length - is_stem) == 0)
            return true;
    }
    return false;
}

static unsigned senses_of(struct span word)
{
    const bool is_initial = word.length == 1 && isupper((unsigned char) *word.text);
    unsigned senses = 0;
    if (isdigit((unsigned char) *word.text) || (is_initial && *word.text != 'I'))
        return VALUE;
    for (size_t i = 0; i < sizeof vocabulary / sizeof *vocabulary; i++)
        senses |= is_among(word, vocabulary[i].words) ? vocabulary[i].senses : 0;
    return senses;
}

/* The bytes of a letter at this place; 0 for anything else, such as an emoji. */
static size_t letter_at(struct span line, size_t at)
{
    const unsigned char c = at < line.length ? (unsigned char) line.text[at] : 0;
    return isalpha(c) ? 1 : c >= 0xc3 && c < 0xe0 && at + 1 < line.length ? 2 : 0;
}

/* A word is a number, or letters up to a capital that follows a small one. */
static size_t word_end(struct span line, size_t at)
{
    if (isdigit((unsigned char) line.text[at])) {
        while (at < line.length && isdigit((unsigned char) line.text[at]))
            at++;
        return at;
    }
    for (size_t length; (length = letter_at(line, at)) > 0;) {
        at += length;
        if (at < line.length && isupper((unsigned char) line.text[at])
            && islower((unsigned char) line.text[at - 1]))
            break;
    }
    return at;
}

static bool ends_clause(struct span line, size_t at)
{
    const bool is_inside = at + 1 < line.length && isalnum((unsigned char) line.text[at + 1]);
    const char c = line.text[at];
    return c == '.' ? !is_inside : c != '\0' && strchr(",;!|[]()", c) != NULL;
}

static void split(struct sentence *s)
{
    unsigned clause = 0;
    for (size_t at = 0; at < s->line.length && s->count < WORDS_MAX;) {
        const size_t end = word_end(s->line, at);
        const size_t colour = colour_code_length(s->line.text + at, s->line.length - at);
        const struct span word = {s->line.text + at, end - at};
        if (end > at)
            s->words[s->count++] = (struct word){word, senses_of(word), clause};
        else
            clause += ends_clause(s->line, at);
        at = end > at ? end : at + (colour > 0 ? colour : 1);
    }
}

/* ---- Sentences ------------------------------------------------------------------------------- */

static bool has(const struct sentence *s, unsigned index, unsigned senses)
{
    return index < s->count && (s->words[index].senses & senses) != 0;
}

static unsigned senses_of_clause(const struct sentence *s, unsigned index)
{
    unsigned senses = 0;
    for (unsigned i = 0; i < s->count; i++)
        senses |= s->words[i].clause == s->words[index].clause ? s->words[i].senses : 0;
    return senses;
}

/* "leader 2", "the leader is node B" */
static struct span name_of(const struct sentence *s, unsigned role)
{
    unsigned next = role + 1;
    while (has(s, next, FILLER | CHANGE))
        next++;
    const bool is_name = has(s, next, VALUE) && s->words[next].clause == s->words[role].clause;
    return is_name ? s->words[next].span : (struct span){0};
}

static bool has_name(const struct sentence *s, unsigned role)
{
    return name_of(s, role).length > 0;
}

/* "from the leader", "leader election"; but not "won election" */
static bool is_of_others(const struct sentence *s, unsigned role)
{
    unsigned before = role - 1;
    while (has(s, before, FILLER))
        before--;
    return has(s, before, OTHER | EARLIER) || (has(s, role + 1, ELECTION) && !has(s, role, WINS));
}

/* "leader-address" */
static bool begins_compound(const struct sentence *s, unsigned index)
{
    const char *end = s->words[index].span.text + s->words[index].span.length;
    return index + 1 < s->count && s->words[index + 1].span.text == end + 1 && *end == '-';
}

/* The word for the role that the line ends with, as in "candidate -> leader"; or s->count. */
static unsigned find_role(const struct sentence *s)
{
    unsigned found = s->count;
    for (unsigned i = 0; i < s->count; i++) {
        const bool is_role = has(s, i, LEADER | FOLLOWER | CANDIDATE | WINS) && !is_of_others(s, i);
        const bool is_detail = has_name(s, i) || begins_compound(s, i);
        if (is_role && (found == s->count || !is_detail))
            found = i;
    }
    return found;
}

/* The text between spaces with a value before the role. A time or a prefix such as "main.go:7:" is
 * none. */
static struct span find_subject(const struct sentence *s, unsigned role)
{
    for (unsigned i = role - 1; i < role && role - i <= SUBJECT_DISTANCE; i--) {
        if (!has(s, i, VALUE) || has(s, i - 1, TERM) || s->words[i].clause != s->words[role].clause)
            continue;
        const char *begin = s->words[i].span.text, *end = begin + s->words[i].span.length;
        unsigned colons = 0;
        for (; begin > s->line.text && begin[-1] != ' '; begin--)
            colons += begin[-1] == ':';
        const bool is_subject = colons < 2 && *end == ' ';
        return is_subject ? (struct span){begin, (size_t) (end - begin)} : (struct span){0};
    }
    return (struct span){0};
}

static int score_leading(const struct sentence *s, unsigned role)
{
    const unsigned senses = senses_of_clause(s, role);
    const bool follows_role = has(s, role - 1, CANDIDATE | FOLLOWER)
                              || (has(s, role - 2, CANDIDATE) && !has(s, role - 1, VALUE));
    if (!has(s, role, LEADER | WINS) || (senses & (DENIAL | RESIGNS)) != 0)
        return 0;
    if (has_name(s, role) && !has(s, role, WINS))
        return (senses & TRAFFIC) != 0 ? 1 : 2;
    if ((senses & (OWN | WINS)) != 0 || follows_role)
        return LEADS_SCORE_MAX;
    if ((senses & TRAFFIC) != 0)
        return 1;
    return (senses & CHANGE) != 0 || has(s, role - 1, FILLER) ? LEADS_SCORE_CLEAR : 3;
}

static void cover(struct role_words *r, const struct sentence *s, unsigned index)
{
    const size_t begin = (size_t) (s->words[index].span.text - s->line.text);
    const size_t end = begin + s->words[index].span.length;
    r->begin = r->end == 0 || begin < r->begin ? begin : r->begin;
    r->end = end > r->end ? end : r->end;
}

static void find_term(struct role_words *r, const struct sentence *s)
{
    for (unsigned i = 0; i + 1 < s->count && r->term.length == 0; i++) {
        const struct span number = s->words[i + 1].span;
        if (has(s, i, TERM) && !has(s, i - 1, EARLIER) && isdigit((unsigned char) *number.text)) {
            r->term = number;
            r->term_word = s->words[i].span.text;
            cover(r, s, i);
            cover(r, s, i + 1);
        }
    }
}

struct role_words role_words_read(struct span line)
{
    struct sentence s = {.line = line};
    struct role_words r = {0};
    split(&s);
    const unsigned role = find_role(&s);
    if (role < s.count) {
        const bool is_plain = (senses_of_clause(&s, role) & TRAFFIC) == 0;
        r.leads = score_leading(&s, role);
        r.steps_down = has(&s, role, FOLLOWER) && !has(&s, role + 1, VALUE);
        r.names_leader = r.leads > 0 && r.leads < LEADS_SCORE_MAX && is_plain;
        r.stands = has(&s, role, CANDIDATE) && !has_name(&s, role) && is_plain;
        r.subject = find_subject(&s, role);
        r.name = name_of(&s, role);
        r.names_leader |= r.leads > 0 && r.subject.length > 0;
        cover(&r, &s, role);
    }
    for (unsigned i = 0; i < s.count && r.leads < LEADS_SCORE_CLEAR; i++) {
        const bool resigns
            = has(&s, i, RESIGNS) && (senses_of_clause(&s, i) & (LEADER | DENIAL)) != 0;
        const bool stands = has(&s, i, ELECTION) && (senses_of_clause(&s, i) & STARTS) != 0;
        r.steps_down |= resigns;
        r.stands |= stands;
        if (resigns || stands)
            cover(&r, &s, i);
    }
    find_term(&r, &s);
    return r;
}

static bool may_be_about_leader(struct span line)
{
    static const char *const stems[] = {"lead", "coord", "master", "primary", "won"};
    for (size_t at = 0; at < line.length; at++)
        for (size_t i = 0; i < sizeof stems / sizeof *stems; i++)
            if ((line.text[at] | ' ') == *stems[i] && line.length - at >= strlen(stems[i])
                && strncasecmp(line.text + at, stems[i], strlen(stems[i])) == 0)
                return true;
    return false;
}

bool role_words_claim(struct span line)
{
    return may_be_about_leader(line) && role_words_read(line).leads == LEADS_SCORE_MAX;
}

struct span role_words_named_leader(struct span line)
{
    if (!may_be_about_leader(line))
        return (struct span){0};
    const struct role_words words = role_words_read(line);
    return words.names_leader ? words.name : (struct span){0};
}
