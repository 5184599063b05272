/* Chooses one system and one election group, and drops the events of all others. */
#include <string.h>

#include "analysis/operate/logs/read/log.h"

/* ---- The system ------------------------------------------------------------------------------ */

struct row_score {
    uint32_t elections, all; /* events */
    uint32_t hints;          /* errors, signs, and events without a time */
};

/* The first line of a system that Conclave cannot read; or NULL. With bits of `systems`, only that
 * of a system whose other lines look like theirs. */
static const struct log_event *find_foreign(const struct log_events *log, uint32_t systems)
{
    for (const struct log_event *e = log->list; e < log->list + log->count; e++)
        if (e->kind == LINE_FOREIGN && (log_pattern(log, e)->systems & systems) == systems)
            return e;
    return NULL;
}

static bool refuse_foreign(const struct log_events *log, const struct log_event *e)
{
    return failure_set_user(log->failure,
                            "%s:%u: this is a log of %s, which Conclave does not read",
                            log_file_name(log, e), e->line, log_pattern(log, e)->setting);
}

bool log_refuse_empty(const struct log_events *log)
{
    struct listing systems = {0};
    if (log_system_name(log) != NULL)
        return failure_set_user(log->failure, "no line looks like a log of %s; provide %s",
                                log_system_name(log), log->system->bring);
    for (unsigned i = 0; i < log->patterns->system_count; i++)
        listing_add(&systems, log->patterns->systems[i].system.name, LOG_SYSTEMS_MAX);
    return failure_set_user(log->failure,
                            "no line is about elections, as far as Conclave knows; provide the log "
                            "of each server, at the level info, from before the problem began. "
                            "With --system, Conclave says which log it needs for: %s",
                            systems.text);
}

/* A Redis Cluster shares lines with the servers that sentinels watch. */
static bool check_foreign(struct log_events *log)
{
    const struct log_event *alike = find_foreign(log, log_system_bit(log));
    const struct log_event *any = find_foreign(log, 0);
    if (alike != NULL)
        return refuse_foreign(log, alike);
    if (any != NULL)
        log_note(log, "The logs also have lines of %s, which Conclave does not read (%s:%u).",
                 log_pattern(log, any)->setting, log_file_name(log, any), any->line);
    return true;
}

static struct row_score score_of(const struct log_events *log, unsigned system)
{
    const struct pattern *patterns = log->patterns->list;
    const struct log_remarks *remarks = &log->remarks;
    struct row_score score = {.hints = remarks->signs[system]};
    for (const struct log_event *e = log->list; e < log->list + log->count; e++)
        if ((patterns[e->pattern].systems >> system & 1) != 0) {
            score.all++;
            score.elections += event_has(e, TRAIT_ELECTION);
        }
    for (const struct log_remark *m = remarks->list; m < remarks->list + remarks->count; m++)
        score.hints
            += m->pattern != NO_PATTERN && (patterns[m->pattern].systems >> system & 1) != 0;
    return score;
}

/* Above 0: the lines fit `a` better. */
static int64_t compare_scores(struct row_score a, struct row_score b)
{
    if ((a.elections > 0) != (b.elections > 0))
        return a.elections > 0 ? 1 : -1;
    if (a.elections > 0 && a.all != b.all)
        return (int64_t) a.all - b.all;
    return ((int64_t) a.all + a.hints) - ((int64_t) b.all + b.hints);
}

static bool choose_system(struct log_events *log)
{
    const struct patterns *p = log->patterns;
    struct row_score scores[LOG_SYSTEMS_MAX] = {0};
    unsigned best = 0;
    for (unsigned i = 0; i < p->system_count; i++) {
        scores[i] = score_of(log, i);
        if ((p->wanted >> i & 1) != 0 && compare_scores(scores[i], scores[best]) > 0)
            best = i;
    }
    log->system = &p->systems[best];
    log->is_excerpt = scores[best].elections == 0;
    if (log->is_excerpt && find_foreign(log, 0) != NULL)
        return refuse_foreign(log, find_foreign(log, 0));
    if (p->wanted != 1 && scores[best].all + scores[best].hints == 0) {
        log->system = &p->systems[p->system_count];
        return true;
    }
    struct listing equal = {0};
    for (unsigned i = 0; i < p->system_count && p->wanted != 1; i++) {
        const struct log_system *other = &p->systems[i];
        const bool related = other->library != NULL && log->system->library != NULL;
        if (related && compare_scores(scores[i], scores[best]) == 0)
            listing_add(&equal, other->system.name, NAMED_MAX);
        else if (!related && i != best && scores[i].elections > 0)
            log_note(log, "The logs also show elections of %s; see them with --system %s.",
                     other->system.name, other->system.name);
    }
    log->wording = system_wording(&log->system->system);
    if (equal.count > 1)
        log->fitting = arena_format(log->arena, "%s", equal.text);
    return true;
}

/* k3s writes the lines of its store and those of its leases into one file. */
static void keep_store_stall(struct log_events *log, const struct log_event *e)
{
    const struct patterns *p = log->patterns;
    for (unsigned i = 0; i < p->system_count && e->number > log->store_stall.number; i++)
        if ((log_pattern(log, e)->systems >> i & 1) != 0) {
            log->store_stall = *e;
            log->store = p->systems[i].system.name;
        }
}

/* Systems with one library write equal lines, so the other lines of a segment decide. */
static bool keep_system(struct log_events *log)
{
    const uint32_t bit = log_system_bit(log);
    uint32_t *signs = arena_array(log->arena, log->segment_count + 1, sizeof *signs), kept = 0;
    for (const struct log_event *e = log->list; e < log->list + log->count; e++) {
        const uint32_t systems = log_pattern(log, e)->systems;
        if (e->kind == LINE_NAMES && (systems & (systems - 1)) == 0)
            signs[e->segment] |= systems;
    }
    for (const struct log_event *e = log->list; e < log->list + log->count; e++) {
        const uint32_t systems = log_pattern(log, e)->systems;
        const uint32_t writers = systems & signs[e->segment];
        if ((writers & bit) != 0 && writers != bit)
            return failure_set_user(log->failure,
                                    "%s: mixes several systems that use %s, whose lines look "
                                    "alike; give the log of one system",
                                    log_file_name(log, e), log->system->library);
        if (((writers != 0 ? writers : systems) & bit) != 0)
            log->list[kept++] = *e;
        else if (e->kind == LINE_SLOW_DISK)
            keep_store_stall(log, e);
    }
    log->count = kept;
    return true;
}

/* ---- One of several elections ---------------------------------------------------------------- */

static void keep_group(struct log_events *log, name_id group)
{
    enum { OURS = 1, OTHERS = 2 };
    uint8_t *seen = arena_take(log->arena, log->segment_count + 1);
    uint32_t kept = 0;
    for (const struct log_event *e = log->list; e < log->list + log->count; e++)
        if (e->parts[PART_GROUP] != 0)
            seen[e->segment] |= e->parts[PART_GROUP] == group ? OURS : OTHERS;
    for (const struct log_event *e = log->list; e < log->list + log->count; e++) {
        const bool shared_term = e->kind == LINE_TERM && seen[e->segment] == (OURS | OTHERS);
        if (e->parts[PART_GROUP] != 0 ? e->parts[PART_GROUP] == group
                                      : seen[e->segment] != OTHERS && !shared_term)
            log->list[kept++] = *e;
    }
    log->count = kept;
}

static bool choose_group(struct log_events *log, const char *wanted)
{
    uint32_t *weights = arena_array(log->arena, log->name_count + 1, sizeof *weights), best = 0;
    struct listing groups = {0};
    for (const struct log_event *e = log->list; e < log->list + log->count; e++)
        weights[e->parts[PART_GROUP]]
            += e->kind == LINE_LEADS || e->kind == LINE_ANNOUNCES ? 1000 : 1;
    weights[0] = 0;
    for (uint32_t i = 1; i <= log->name_count; i++) {
        if (weights[i] == 0)
            continue;
        listing_add(&groups, log->names[i], NAMED_MAX);
        if (wanted != NULL ? strcmp(wanted, log->names[i]) == 0 : weights[i] > weights[best])
            best = i;
    }
    if (wanted != NULL && best == 0)
        return failure_set_user(log->failure,
                                "--name: the logs have no election `%s`; they name %s", wanted,
                                groups.count > 0 ? groups.text : "none");
    log->group = log->names[best];
    if (wanted == NULL && groups.count > 1)
        log_note(log, "This timeline is about %s. Choose with --name from %u elections: %s.",
                 log->group, groups.count, groups.text);
    keep_group(log, (name_id) best);
    return true;
}

bool subject_choose(struct log_events *log, const char *group)
{
    return choose_system(log) && check_foreign(log) && keep_system(log) && choose_group(log, group);
}
