#include "analysis/explain/why/brief.h"

#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/explain/election/explain.h"
#include "analysis/explain/election/headline.h"
#include "analysis/explain/outage/explain.h"
#include "analysis/problems/problems.h"
#include "scenarios/language/read/extends.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/wording.h"

enum subject {
    OF_SPLIT_BRAIN,
    OF_LOST_WRITES,
    OF_START,
    OF_FAILOVER,
    OF_WRITE_OUTAGE,
    OF_ANY_OUTAGE, /* the start included */
    OF_OUTAGE,
    OF_ELECTION,
    OF_STORM,
    OF_NOTHING
};

/* The first row counts whose text is a part of the metric's name. */
static const struct {
    const char *part;
    enum subject subject;
} subjects[] = {
    {"split_brain", OF_SPLIT_BRAIN},
    {"stale_", OF_SPLIT_BRAIN},
    {"double_grant", OF_SPLIT_BRAIN},
    {"lost_writes", OF_LOST_WRITES},
    {"startup_time", OF_START},
    {"failover_time", OF_FAILOVER},
    {"election_time", OF_FAILOVER},
    {"detection_time", OF_FAILOVER},
    {"write_outage", OF_WRITE_OUTAGE},
    {"client_availability", OF_WRITE_OUTAGE},
    {"availability", OF_ANY_OUTAGE},
    {"downtime", OF_OUTAGE},
    {"uptime", OF_OUTAGE},
    {"lost_time", OF_OUTAGE},
    {"recovery_time", OF_OUTAGE},
    {"stuck_without_leader", OF_OUTAGE},
    {"messages", OF_NOTHING},
    {"election", OF_ELECTION},
    {"leader_moves", OF_ELECTION},
    {"storms", OF_STORM},
    {"split_votes", OF_ELECTION},
    {"term_growth", OF_ELECTION},
    {"stability", OF_ELECTION},
};

static enum subject subject_of(const struct metric_info *metric)
{
    for (size_t i = 0; i < sizeof subjects / sizeof *subjects; i++)
        if (strstr(metric->name, subjects[i].part) != NULL)
            return subjects[i].subject;
    return OF_NOTHING;
}

/* ---- Outages --------------------------------------------------------------------------------- */

/* Whether an election replaced a lost leader during it, or it never ended. */
static bool is_failover(const struct run_result *r, const struct outage *o)
{
    const struct election_row *row = outage_election(r, o);
    return o->open || (row != NULL && row->vacant != TIME_NONE);
}

static bool belongs_to(const struct run_result *r, const struct outage *o, enum subject subject)
{
    if (subject == OF_START || o->number == 0)
        return o->number == 0 && (o->open || subject == OF_START || subject == OF_ANY_OUTAGE);
    if ((o->kind == OUTAGE_OF_WRITES) != (subject == OF_WRITE_OUTAGE))
        return false;
    return subject != OF_FAILOVER || is_failover(r, o);
}

/* False: there is none. */
static bool find_longest(const struct run_record *record, enum subject subject, bool open_first,
                         struct outage *found)
{
    sim_ns longest = -1;
    for (uint32_t i = 0; i < outage_total(record); i++) {
        const struct outage o = outage_of(record, i);
        const sim_ns length = o.open && open_first ? SIM_FOREVER : o.end - o.begin;
        if (length > longest && belongs_to(&record->result, &o, subject)) {
            longest = length;
            *found = o;
        }
    }
    return longest >= 0;
}

/* NULL if no part has a cause. */
static const struct outage_part *largest_part(const struct account *account)
{
    const struct outage_part *largest = NULL;
    for (size_t i = 0; i < account->count; i++) {
        const struct outage_part *part = &account->parts[i];
        const bool has_cause = part->kind != PART_REST && part->kind != PART_UNDECIDED;
        if (has_cause && (largest == NULL || part->duration > largest->duration))
            largest = part;
    }
    return largest;
}

static bool put_outage(FILE *out, const struct run_record *record, const struct outage *o,
                       bool *lacks_quorum, struct failure *failure)
{
    struct outage_explained e;
    const bool good = outage_explain(record, o->number, NO_FAULT, &e, failure);
    const struct outage_part *part = good ? largest_part(&e.account) : NULL;
    const struct phrase whole = phrase_time(o->end - o->begin);
    if (part != NULL) {
        *lacks_quorum = part->kind == PART_NO_QUORUM;
        if (strcmp(phrase_time(part->duration).text, whole.text) != 0)
            fprintf(out, "%s of ", phrase_time(part->duration).text);
        wording_print(out, &record->scenario->wording,
                      o->kind == OUTAGE_OF_WRITES ? "%s without writes%s: "
                                                  : "%s without a leader%s: ",
                      whole.text, o->number == 0 ? ", at the start" : "");
        fprintf(out, "%s.", part->what);
    }
    for (const char *c = e.summary; good && part == NULL && *c != '\0'; c++)
        fputc(*c == '\n' ? ' ' : *c, out);
    outage_explained_clear(&e);
    return good;
}

/* ---- Elections ------------------------------------------------------------------------------- */

static bool is_without_crash(const struct election_row *row)
{
    return row->trigger == TRIGGER_TIMEOUT || row->trigger == TRIGGER_PAUSE
           || row->trigger == TRIGGER_PARTITION;
}

/* NULL if the run has none. */
static const struct storm_row *largest_storm(const struct run_result *r)
{
    const struct storm_row *largest = NULL;
    for (uint32_t i = 0; i < r->storm_count; i++)
        if (largest == NULL || r->storms[i].rounds > largest->rounds)
            largest = &r->storms[i];
    return largest;
}

static bool overlaps(const struct election_row *row, const struct storm_row *storm)
{
    const bool ends_before = row->decided != TIME_NONE && row->decided < storm->begin;
    return row->started <= storm->end && !ends_before;
}

/* No setting avoids the election after a crash, so any other one comes first. Only those of `storm`
 * count, unless that is NULL. NULL: there is none after the start. */
static const struct election_row *avoidable_election(const struct run_result *r,
                                                     const struct storm_row *storm)
{
    const struct election_row *best = NULL;
    int best_rank = -1;
    for (uint32_t i = elections_of_start(r); i < r->election_count; i++) {
        const struct election_row *row = &r->elections[i];
        const int rank = 2 * is_without_crash(row) + (row->outcome == ELECTION_WON);
        if (rank > best_rank && (storm == NULL || overlaps(row, storm))) {
            best = row;
            best_rank = rank;
        }
    }
    return best;
}

/* The election of the newer leader in the problem's worst case; NULL if the run has none. */
static const struct election_row *election_behind(const struct run_record *record,
                                                  enum problem_kind kind)
{
    const struct problems problems = problems_of(record, 0);
    const struct run_result *r = &record->result;
    const struct election_row *last = NULL;
    for (uint32_t i = 0; problems_have(&problems, kind) && i < r->election_count; i++)
        if (r->elections[i].outcome == ELECTION_WON
            && r->elections[i].decided <= problems.of[kind].at)
            last = &r->elections[i];
    return last;
}

static bool put_election(FILE *out, const struct run_record *record, const struct election_row *row,
                         struct failure *failure)
{
    struct history h = {0};
    struct explanation e;
    struct blame blame;
    const bool good = explain_and_test(record, row, &h, &e, &blame, failure);
    if (good) {
        fprintf(out, "The election at %s happened because ", phrase_time(row->started).text);
        headline_cause(out, record, e.cause, e.fault, row->vacant,
                       root_cause_about(record->scenario, e.cause));
        fault_print_aside(out, record, e.fault, NO_FAULT);
        fputc('.', out);
        headline_settings(out, " ", &h, record, &e);
        headline_return(out, " ", &h, record, &e);
        headline_split_brain(out, " ", record, row);
    }
    history_clear(&h);
    return good;
}

static const struct election_row *election_of(const struct run_record *record, enum subject subject)
{
    const struct election_row *row = NULL;
    if (subject == OF_SPLIT_BRAIN || subject == OF_LOST_WRITES)
        row = election_behind(record, subject == OF_SPLIT_BRAIN ? PROBLEM_SPLIT_BRAIN
                                                                : PROBLEM_LOST_WRITES);
    const struct storm_row *storm = subject == OF_STORM ? largest_storm(&record->result) : NULL;
    return row != NULL ? row : avoidable_election(&record->result, storm);
}

/* ---- The line -------------------------------------------------------------------------------- */

/* Writes a sentence if a base gives the setting. */
static void put_place(FILE *out, const struct scenario *s, const char *name,
                      const struct yaml *value)
{
    const char *file = scenario_base_file(s, value);
    if (file != NULL && value->line > 0 && value->kind == YAML_SCALAR)
        fprintf(out, " %s:%u sets %s to %s.", file, value->line, name, value->text);
}

/* For the settings that the text names, in its order. */
static void put_places(FILE *out, const struct scenario *s, const struct yaml *section,
                       const char *text)
{
    for (const char *at = text; *at != '\0'; at++)
        for (uint32_t i = 0; section != NULL && section->kind == YAML_MAP && i < section->count;
             i++) {
            const struct yaml_entry *e = &section->entries[i];
            if (starts_with(at, e->key->text) && strstr(text, e->key->text) == at)
                put_place(out, s, e->key->text, e->value);
        }
}

static const char *with_places(struct arena *arena, const struct scenario *s, const char *text,
                               bool lacks_quorum)
{
    const char *name = *s->system != '\0' ? s->system : s->algorithm->name;
    const char *section = builder_format(arena, "%.*s", (int) strcspn(name, " "), name);
    const struct yaml *root = scenario_written_tree(s);
    struct builder b;
    FILE *out = builder_open(&b, arena);
    fputs(text, out);
    put_places(out, s, yaml_find(root, section, NULL), text);
    if (lacks_quorum)
        put_place(out, s, "the number of members",
                  yaml_find(yaml_find(root, "cluster", NULL), "nodes", NULL));
    return builder_close(&b);
}

const char *why_brief(struct arena *arena, const struct run_record *record,
                      const struct metric_info *metric, bool is_undecided, struct failure *failure)
{
    const enum subject subject = subject_of(metric);
    if (subject == OF_NOTHING || record->result.status != WORLD_ENDED)
        return "";
    const bool is_of_safety = subject == OF_SPLIT_BRAIN || subject == OF_LOST_WRITES;
    const bool is_of_election = is_of_safety || subject == OF_ELECTION || subject == OF_STORM;
    const struct election_row *row = is_of_election ? election_of(record, subject) : NULL;
    const bool open_first = is_undecided || record->prognosis == PROGNOSIS_STAYS_DOWN;
    struct outage outage;
    struct builder b;
    FILE *out = builder_open(&b, arena);
    bool good = true, lacks_quorum = false;
    if (row != NULL)
        good = put_election(out, record, row, failure);
    else if (!is_of_election && find_longest(record, subject, open_first, &outage))
        good = put_outage(out, record, &outage, &lacks_quorum, failure);
    const char *text = builder_close(&b);
    return good ? with_places(arena, record->scenario, text, lacks_quorum) : NULL;
}
