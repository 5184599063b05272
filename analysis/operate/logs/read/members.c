/* Finds out who wrote each line. A member has many names: a file, a pod, an address, an id. A
 * union-find structure joins the names that a line or a segment links. */
#include <stdlib.h>
#include <string.h>

#include "analysis/operate/logs/read/log.h"
#include "scenarios/language/text/ascii.h"

#define MIXED UINT16_MAX
#define ANNOUNCED_WITHIN (3 * SECOND)

/* The best name of a set is its root. */
enum rank { RANK_ALIAS, RANK_PIPE, RANK_ADDRESS, RANK_LABEL, RANK_NAME };

struct identity {
    name_id parent, member;
    name_id owner; /* of a label: the set that wrote its segments, 0, or MIXED */
    uint8_t rank;
    bool writes, has_led;
};

struct writer {
    name_id me, my_name, who; /* each can be 0 or MIXED */
    bool used;
    uint32_t first, last; /* its events lie between these */
};

struct finder {
    struct log_events *log;
    struct identity names[LOG_NAMES_MAX + 1];
    struct writer *writers; /* for each segment */
    name_id reused;         /* an address that two members had */
};

static name_id root(struct finder *f, name_id name)
{
    while (f->names[name].parent != 0) {
        const name_id parent = f->names[name].parent;
        if (f->names[parent].parent != 0)
            f->names[name].parent = f->names[parent].parent;
        name = parent;
    }
    return name;
}

static void join(struct finder *f, name_id left, name_id right)
{
    const name_id a = root(f, left), b = root(f, right);
    if (a == 0 || b == 0 || a == b)
        return;
    if (f->names[a].rank == RANK_NAME && f->names[b].rank == RANK_NAME)
        f->reused = left;
    else if (f->names[a].rank >= f->names[b].rank)
        f->names[b].parent = a;
    else
        f->names[a].parent = b;
}

static void raise_rank(struct finder *f, name_id name, enum rank rank)
{
    if (f->names[name].rank < rank)
        f->names[name].rank = (uint8_t) rank;
}

static void agree(struct finder *f, name_id *known, name_id name)
{
    if (name != 0 && *known != MIXED)
        *known = name != MIXED && (*known == 0 || root(f, *known) == root(f, name)) ? name : MIXED;
}

static void read_names(struct finder *f)
{
    const struct log_event *list = f->log->list, *end = list + f->log->count;
    for (const struct log_event *e = list; e < end; e++) {
        const name_id label = f->log->segments[e->segment].label;
        const char *text = label != 0 ? f->log->names[label] : "";
        const bool piped = strcmp(text, "stdin") == 0 || starts_with(text, "/dev/");
        raise_rank(f, label, piped ? RANK_PIPE : RANK_LABEL);
        raise_rank(f, e->parts[PART_ME], RANK_ADDRESS);
        raise_rank(f, e->parts[PART_PEER], RANK_ADDRESS);
        raise_rank(f, e->parts[PART_MY_NAME], RANK_NAME);
        raise_rank(f, e->parts[PART_PEER_NAME], RANK_NAME);
    }
    for (const struct log_event *e = list; e < end; e++) {
        join(f, e->parts[PART_ME], e->parts[PART_MY_NAME]);
        join(f, e->parts[PART_PEER], e->parts[PART_PEER_NAME]);
        join(f, e->parts[PART_PEER], e->parts[PART_ALIAS]);
    }
    for (const struct log_event *e = list; e < end; e++) {
        struct writer *w = &f->writers[e->segment];
        agree(f, &w->me, e->parts[PART_ME]);
        agree(f, &w->my_name, e->parts[PART_MY_NAME]);
        w->last = (uint32_t) (e - list);
        w->first = w->used ? w->first : w->last;
        w->used = true;
    }
}

/* ---- Segments -------------------------------------------------------------------------------- */

static uint64_t digest(const struct finder *f, uint32_t segment, sim_ns from, sim_ns to)
{
    uint64_t sum = 0;
    for (uint32_t i = f->writers[segment].first; i <= f->writers[segment].last; i++) {
        const struct log_event *e = &f->log->list[i];
        if (e->segment == segment && e->at > from && e->at < to
            && !event_has(e, TRAIT_TIMELESS | TRAIT_REPEATS))
            sum ^= (uint64_t) e->at + e->pattern;
    }
    return sum;
}

/* After `cat a b`, the time jumps back. If the two segments have different events in the time that
 * they share, their writers differ. Otherwise they are rotated files. */
static bool differ(const struct finder *f, uint32_t number)
{
    const struct log_segment *s = &f->log->segments[number];
    const struct log_segment *before = &f->log->segments[s->previous];
    const sim_ns from = s->first > before->first ? s->first : before->first;
    const sim_ns to = s->last < before->last ? s->last : before->last;
    return digest(f, number, from, to) != digest(f, s->previous, from, to);
}

static name_id writer_without_name(struct finder *f, uint32_t number)
{
    const struct log_segment *s = &f->log->segments[number];
    const name_id earlier = f->writers[s->previous].who;
    if (earlier == 0 || earlier == MIXED)
        return s->label;
    if (!differ(f, number))
        return earlier;
    char text[256];
    (void) snprintf(text, sizeof text, "%s#%u", f->log->names[s->label],
                    f->log->list[f->writers[number].first].line);
    const name_id name = events_name(f->log, (struct span){text, strlen(text)});
    raise_rank(f, name, RANK_PIPE);
    return name;
}

static void find_writers(struct finder *f)
{
    const struct log_events *log = f->log;
    for (uint32_t i = 1; i <= log->segment_count; i++) {
        struct writer *w = &f->writers[i];
        if (w->me == MIXED || w->my_name == MIXED) {
            w->who = MIXED;
        } else if (w->me != 0 || w->my_name != 0) {
            join(f, w->me, w->my_name);
            w->who = w->my_name != 0 ? w->my_name : w->me;
        }
    }
    for (uint32_t i = 1; i <= log->segment_count; i++)
        agree(f, &f->names[log->segments[i].label].owner, f->writers[i].who);
    for (uint32_t i = 1; i <= log->segment_count; i++)
        if (f->writers[i].used && f->writers[i].who == 0) {
            const name_id label = log->segments[i].label;
            f->writers[i].who = writer_without_name(f, i);
            if (i < log->segment_count && f->writers[i].who == label
                && log->segments[i + 1].previous == i && differ(f, i + 1))
                f->names[label].owner = MIXED;
        }
    for (uint32_t i = 1; i <= log->name_count; i++)
        if (f->names[i].owner != MIXED)
            join(f, f->names[i].owner, (name_id) i);
    for (uint32_t i = 1; i <= log->segment_count; i++) { /* logs/n1.log belongs to n1 */
        const name_id label = log->segments[i].label;
        const char *base = label != 0 ? strrchr(log->names[label], '/') : NULL;
        if (base == NULL || f->names[label].owner != 0)
            continue;
        const name_id name = events_name(f->log, (struct span){base + 1, strlen(base + 1)});
        if (name != 0 && f->names[name].rank == RANK_NAME)
            join(f, name, label);
    }
}

/* In a mixed log, an adjacent line with the same timestamp identifies the writer, unless the line
 * on the other side names a different one. */
static name_id writer_among_others(struct finder *f, const struct log_event *e)
{
    const struct log_event *end = f->log->list + f->log->count;
    name_id found = 0;
    for (uint32_t reach = 0; reach <= 1 && found == 0; reach++)
        for (const struct log_event *n = e - f->log->list > 4 ? e - 4 : f->log->list;
             n < end && n - e <= 4; n++)
            if (n->segment == e->segment && n->at == e->at && n->line + reach >= e->line
                && n->line <= e->line + reach
                && (reach == 0 || (e->lacks & STAMP_WHOLE_SECONDS) == 0))
                agree(f, &found, n->parts[n->parts[PART_ME] != 0 ? PART_ME : PART_MY_NAME]);
    return found == MIXED ? 0 : found;
}

static void attribute_events(struct finder *f)
{
    for (struct log_event *e = f->log->list; e < f->log->list + f->log->count; e++) {
        const name_id who = f->writers[e->segment].who;
        const bool observes = e->by_observer;
        e->who = who != MIXED ? who
                 : observes   ? f->log->segments[e->segment].label
                              : writer_among_others(f, e);
        e->peer = e->parts[e->parts[PART_PEER_NAME] != 0 ? PART_PEER_NAME : PART_PEER];
        if (e->peer != 0 && e->peer == e->parts[PART_ME]) /* also if others have the same id */
            e->peer = e->who;
        f->names[root(f, e->who)].writes = true;
        f->log->writers_unknown |= e->who == 0 && event_has(e, TRAIT_ELECTION | TRAIT_ENDS);
    }
}

static void join_announced(struct finder *f)
{
    const struct log_event *list = f->log->list;
    uint32_t *wins = arena_array(f->log->arena, LOG_NAMES_MAX, sizeof *wins), count = 0, tries = 0;
    for (uint32_t i = 0; i < f->log->count && count < LOG_NAMES_MAX; i++)
        if (list[i].kind == LINE_LEADS && USES(f->log, announced_name))
            wins[count++] = i;
    for (const struct log_event *e = list; e < list + f->log->count && tries < 1000; e++) {
        if (e->kind != LINE_ANNOUNCES || f->names[root(f, e->peer)].writes)
            continue;
        name_id winner = 0;
        tries++;
        for (uint32_t i = 0; i < count; i++)
            if (list[wins[i]].at <= e->at && e->at - list[wins[i]].at <= ANNOUNCED_WITHIN)
                agree(f, &winner, list[wins[i]].who);
        if (winner != 0 && winner != MIXED && f->names[root(f, winner)].rank != RANK_NAME) {
            join(f, winner, e->peer);
            f->names[root(f, winner)].writes = true;
        }
    }
}

/* A leader that never won an election may never log its own address. So take the address that its
 * first follower dials; later followers may be dialling a lost leader at the same time. */
static void join_dialled(struct finder *f)
{
    const struct log_event *list = f->log->list, *end = list + f->log->count;
    for (const struct log_event *e = list; e < end; e++) {
        struct identity *writer = &f->names[root(f, e->who)];
        const bool is_first = e->kind == LINE_FEEDS && e->who != 0 && !writer->has_led;
        writer->has_led |= event_is(e, KIND(FEEDS) | KIND(LEADS));
        name_id address = 0;
        for (const struct log_event *dial = list; is_first && dial < end; dial++)
            if (dial->kind == LINE_DIALS && llabs(dial->at - e->at) < SECOND)
                agree(f, &address, dial->parts[PART_VALUE]);
        if (address != 0 && address != MIXED && !f->names[root(f, address)].writes) {
            join(f, e->who, address);
            f->names[root(f, address)].writes = true;
        }
    }
}

/* ---- Members --------------------------------------------------------------------------------- */

static name_id member_of(struct finder *f, name_id name)
{
    struct log_events *log = f->log;
    name = root(f, name);
    if (name != 0 && f->names[name].member == 0) {
        f->names[name].member = (name_id) ++log->member_count;
        log->members[log->member_count].name = f->log->names[name];
    }
    return f->names[name].member;
}

static void number_members(struct finder *f)
{
    struct log_events *log = f->log;
    struct log_event *list = f->log->list, *end = list + f->log->count;
    for (struct log_event *e = list; e < end; e++) {
        e->who = member_of(f, e->who);
        if (e->by_observer || e->at == TIME_NONE)
            continue;
        struct log_member *m = &log->members[e->who];
        m->is_candidate |= e->kind != LINE_ANNOUNCES && !event_has(e, TRAIT_TIMELESS);
        m->first = m->first == 0 || e->at < m->first ? e->at : m->first;
        m->last = e->at > m->last ? e->at : m->last;
    }
    for (struct log_event *e = list; e < end; e++) {
        e->peer = member_of(f, e->peer);
        log->members[e->peer].is_candidate = true;
        log->members[e->peer].is_listed |= e->kind == LINE_MEMBER;
    }
    bool named = false;
    log->members[0] = (struct log_member){.name = "a member", .title = "a member"};
    for (uint32_t i = 1; i <= log->member_count; i++) {
        log->candidates += log->members[i].is_candidate;
        log->logs += log->members[i].is_candidate && log->members[i].last != 0;
        log->listed += log->members[i].is_listed;
        named |= log->members[i].is_listed && log->members[i].last != 0;
    }
    /* If no log identifies its writer, the listed members are only aliases of the writers. */
    for (uint32_t i = 1;
         !named && log->logs >= log->listed && log->logs > 2 && i <= log->member_count; i++)
        if (log->members[i].is_listed) {
            log->members[i].is_candidate = false;
            log->candidates--;
        }
}

/* The logs may lack a line that links a writer to the address under which its peers know it. */
static void find_aliases(struct log_events *log)
{
    bool *is_peer = arena_array(log->arena, log->member_count + 1, sizeof *is_peer);
    uint32_t unlinked_logs = 0;
    for (uint32_t i = 0; i < log->count; i++)
        is_peer[log->list[i].peer] = true;
    for (uint32_t i = 1; i <= log->member_count; i++)
        unlinked_logs += log->members[i].last != 0 && !is_peer[i];
    for (struct log_member *m = log->members + 1; m <= log->members + log->member_count; m++) {
        const bool is_unlisted = log->listed > 2 && !m->is_listed;
        const bool lacks_log = m->is_candidate && m->last == 0 && log->logs > 1;
        m->may_be_alias = lacks_log && (unlinked_logs > 0 || is_unlisted);
        log->has_aliases |= m->may_be_alias;
        log->aliases += m->may_be_alias && (is_unlisted || log->aliases < unlinked_logs);
    }
}

static name_id writer_of(struct finder *f, const struct log_remark *m)
{
    const name_id who = m->segment != 0 ? f->writers[m->segment].who : 0;
    return who == MIXED ? 0 : root(f, who != 0 ? who : m->label);
}

/* A writer of nothing but errors becomes a member, too, but not a candidate. */
static void number_remarks(struct finder *f)
{
    const struct log_events *log = f->log;
    struct shared_id *shared = &f->log->shared_id;
    name_id *members = arena_array(log->arena, log->name_count + 1, sizeof *members);
    for (struct log_remark *m = log->remarks.list; m < log->remarks.end; m++)
        m->who = m->only_quoted ? f->names[writer_of(f, m)].member : member_of(f, writer_of(f, m));
    for (unsigned i = 0; i < shared->count; i++)
        shared->list[i].member = member_of(f, shared->list[i].label);
    for (uint32_t name = 1; name <= log->name_count; name++)
        members[name] = f->names[root(f, (name_id) name)].member;
    remarks_find_members(f->log, members);
}

/* Removes the folders that all paths share. */
static void shorten_names(struct log_events *log)
{
    const char *first = NULL;
    size_t shared = SIZE_MAX;
    for (uint32_t i = 1; i <= log->member_count; i++) {
        const char *name = log->members[i].name;
        size_t length = 0;
        if (strchr(name, '/') == NULL)
            continue;
        first = first != NULL ? first : name;
        for (size_t k = 0; k < shared && name[k] != '\0' && name[k] == first[k]; k++)
            length = name[k] == '/' && name[k + 1] != '\0' ? k + 1 : length;
        shared = length;
    }
    for (uint32_t i = 1; i <= log->member_count; i++)
        if (strchr(log->members[i].name, '/') != NULL)
            log->members[i].name += shared;
}

/* Among several logs, a file such as n2.log is named after its member. Others, such as leader.log,
 * would mislead as a name. */
static void give_titles(struct finder *f)
{
    struct log_events *log = f->log;
    for (uint32_t i = 1; i <= log->member_count; i++)
        log->members[i].title = log->members[i].name;
    for (uint32_t name = 1; name <= log->name_count; name++) {
        struct log_member *m = &log->members[f->names[name].member];
        if (m == log->members)
            continue;
        const bool is_numbered = strpbrk(m->name, "0123456789") != NULL || strlen(m->name) == 1;
        const bool is_file = log->path_of_label[name] != 0 && f->names[name].rank != RANK_NAME;
        const char *path = log->names[log->path_of_label[name]];
        const char *rest = is_file ? strstr(path, m->name) : NULL;
        for (const char *again = rest; again != NULL; again = strstr(again + 1, m->name))
            rest = again;
        if (rest != NULL && !(is_numbered && log->member_count > 1 && log->segment_count > 1))
            m->title = arena_format(log->arena, "the member in %s", rest);
    }
}

bool members_find(struct log_events *log)
{
    struct finder *f = arena_take(log->arena, sizeof *f);
    struct writer *writers = arena_array(log->arena, log->segment_count + 1, sizeof *writers);
    f->log = log;
    f->writers = writers;
    read_names(f);
    find_writers(f);
    attribute_events(f);
    log->members = arena_array(log->arena, 2 * (size_t) log->name_count + 1, sizeof *log->members);
    if (log->failure->set)
        return false;
    join_announced(f);
    if (USES(log, dialled_name))
        join_dialled(f);
    number_members(f);
    observers_separate(log);
    find_aliases(log);
    number_remarks(f);
    shorten_names(log);
    give_titles(f);
    if (f->reused != 0)
        log_note(log, "Several members used the name or address %s, and may be confused.",
                 log->names[f->reused]);
    return true;
}
