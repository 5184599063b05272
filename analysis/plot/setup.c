#include "analysis/plot/setup.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/compare/regression/regression.h"
#include "analysis/plot/axis.h"
#include "analysis/plot/board/board.h"
#include "analysis/plot/legend.h"
#include "analysis/runner/scenario_text/model.h"
#include "analysis/runner/stored_text.h"
#include "analysis/variants/captions.h"
#include "analysis/variants/conditions.h"
#include "analysis/variants/short_names.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/yaml.h"

#define LISTED_MAX 4u       /* drawn settings */
#define CHANGES_MAX 12u     /* between two files */
#define LONE_BYTES 330u     /* of a list of faults; about three lines */
#define NOTABLY_LONGER 1.25 /* than the timeout that the scenario sets */
#define VALUE_BYTES 24u     /* a longer value is a list or a mapping */
#define LINE_BYTES 90u      /* of the setup below a title, however wide the picture is */

/* What the variants have in common. A text in which they differ is NULL. */
struct common {
    struct model_brief brief;
    unsigned variants;
    uint64_t fewest_runs, most_runs;
    const char *draws;  /* see list_draws() */
    bool has_loss;      /* some variant loses packets */
    bool is_drawn;      /* so one seed does not stand for the others */
    const char *longer; /* "Raft: up to 2 s", for each design that waits longer than its timeout */
    const char *users[2];  /* the designs with datagrams, and those with TCP; see with_once() */
    bool mixes_transports; /* some design has both */
    const char *lone;      /* the different faults of the variants, for `are_lone` */
    bool are_lone;         /* each variant has one of the faults */
};

static void keep_if_same(const char **common, const char *own)
{
    if (*common != NULL && (own == NULL || strcmp(*common, own) != 0))
        *common = NULL;
}

static void add_variant(struct common *c, const struct model_brief *own, uint64_t runs)
{
    if (c->variants++ == 0) {
        c->brief = *own;
        c->fewest_runs = runs;
    }
    for (unsigned i = 0; i < BRIEF_FORMS; i++)
        keep_if_same(&c->brief.faults[i], own->faults[i]);
    keep_if_same(&c->brief.hiccups, own->hiccups);
    keep_if_same(&c->brief.duration, own->duration);
    for (unsigned i = 0; i < FACT_COUNT; i++)
        keep_if_same(&c->brief.facts[i], own->facts[i]);
    c->has_loss |= own->facts[FACT_LOSS] != NULL && *own->facts[FACT_LOSS] != '\0';
    c->fewest_runs = runs < c->fewest_runs ? runs : c->fewest_runs;
    c->most_runs = runs > c->most_runs ? runs : c->most_runs;
}

/* The scenario of a program or a plug-in cannot be rebuilt without it, but the run knows this. */
static struct model_brief brief_of_run(struct arena *arena, const struct plot_run *run)
{
    return (struct model_brief){
        .facts
        = {[FACT_DESIGN] = run->algorithm,
           [FACT_NODES] = arena_format(arena, "%s", phrase_counted(run->nodes, "node").text)}};
}

/* Each item of such a list follows a "; ". NULL is the empty one. */
static bool has_item(struct arena *arena, const char *list, const char *item)
{
    return list != NULL
           && strstr(arena_format(arena, "%s;", list), arena_format(arena, "; %s;", item)) != NULL;
}

static const char *with_once(struct arena *arena, const char *list, const char *item)
{
    if (item == NULL || *item == '\0' || has_item(arena, list, item))
        return list;
    return arena_format(arena, "%s; %s", list != NULL ? list : "", item);
}

/* Replaces each "; ". NULL stays. */
static const char *with_joint(struct arena *arena, const char *text, const char *joint)
{
    for (const char *at; text != NULL && (at = strstr(text, "; ")) != NULL;)
        text = arena_format(arena, "%.*s%s%s", (int) (at - text), text, joint, at + strlen("; "));
    return text;
}

static void add_transport(struct arena *arena, struct common *c, const struct model_brief *own,
                          bool has_tcp)
{
    const char *design = caption_algorithm(arena, own->facts[FACT_DESIGN]);
    c->users[has_tcp] = with_once(arena, c->users[has_tcp], design);
    c->mixes_transports |= has_item(arena, c->users[!has_tcp], design);
}

/* "datagrams (Lease: TCP)": no name shows the transport that a design brings. */
static const char *transports_clause(struct arena *arena, const struct common *c)
{
    if (c->users[0] == NULL || c->users[1] == NULL || c->mixes_transports)
        return c->brief.facts[FACT_TRANSPORT];
    static const char *const names[] = {"datagrams", "TCP"};
    const bool names_tcp = strlen(c->users[1]) <= strlen(c->users[0]); /* the shorter list */
    return arena_format(arena, "%s (%s: %s)", names[!names_tcp],
                        with_joint(arena, c->users[names_tcp] + strlen("; "), ", "),
                        names[names_tcp]);
}

/* A random timeout can be longer than the `failure_timeout`, and not each scenario has one. The
 * timeout of a single election says nothing. */
static void add_timeout(struct arena *arena, struct common *c, struct model_brief *own,
                        const struct contenders *all, uint32_t group)
{
    if (all == NULL || group == GROUP_NONE || all->study.kind == STUDY_OF_ELECTION)
        return;
    const struct traits *t = &all->all[group].traits;
    const struct phrase longest = phrase_seconds(t->election_timeout);
    if (*own->facts[FACT_TIMEOUT] == '\0' && t->election_timeout > 0)
        own->facts[FACT_TIMEOUT] = arena_format(arena, "timeout up to %s", longest.text);
    else if (t->failure_timeout > 0 && t->election_timeout > NOTABLY_LONGER * t->failure_timeout)
        c->longer = with_once(arena, c->longer,
                              arena_format(arena, "%s: up to %s",
                                           caption_algorithm(arena, own->facts[FACT_DESIGN]),
                                           longest.text));
}

static bool read_common(struct database *database, const struct plot_runs *runs,
                        struct arena *arena, struct common *c, struct failure *failure)
{
    bool *is_read = arena_array(arena, (size_t) runs->groups->count + 1, sizeof *is_read);
    struct stored_scenario stored = {0};
    bool good = true;
    for (const struct plot_run *run = runs->runs; good && run < runs->runs + runs->count; run++) {
        const uint32_t at = run->group == GROUP_NONE ? runs->groups->count : run->group;
        if (is_read[at])
            continue;
        is_read[at] = true;
        good = stored_text_rebuild(database, run->id, (struct rebuilding){0}, &stored, failure);
        if (!good)
            break;
        const struct run_group *group = run->group == GROUP_NONE ? NULL : &runs->groups->groups[at];
        if (stored.scenario != NULL)
            stored.scenario->wording = runs->groups->wording; /* "primary" makes no other fault */
        struct model_brief own = stored.scenario != NULL ? model_brief(arena, stored.scenario)
                                                         : brief_of_run(arena, run);
        c->lone = with_once(arena, c->lone, with_joint(arena, own.schedule, " and "));
        if (stored.scenario != NULL) {
            add_timeout(arena, c, &own, runs->contenders, run->group);
            add_transport(arena, c, &own, stored.scenario->transport == TRANSPORT_TCP);
        }
        add_variant(c, &own, group != NULL ? group->runs : 1);
        c->is_drawn |= group != NULL && group->drawn && runs->count > 1;
    }
    stored_scenario_free(&stored);
    return good;
}

const char *setup_with_dashes(struct arena *arena, const char *text)
{
    for (const char *at; (at = strstr(text, "..")) != NULL;)
        text = arena_format(arena, "%.*s–%s", (int) (at - text), text, at + strlen(".."));
    return text;
}

static const char *sentence(struct arena *arena, const char *clause)
{
    return arena_format(arena, "%s.", setup_with_dashes(arena, clause));
}

const char *setup_capitalised(struct arena *arena, const char *clause)
{
    static const char *const words[]
        = {"a learner", "a partition", "a random", "a spare", "all ",  "each ",
           "no faults", "packet ",     "stalls",   "the ",    "whole "};
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        if (starts_with(clause, words[i]))
            return arena_format(arena, "%c%s", toupper((unsigned char) *clause), clause + 1);
    return clause;
}

static bool has_hiccups(const struct common *c)
{
    return c->brief.hiccups != NULL && *c->brief.hiccups != '\0';
}

/* NULL: they differ, which the names of the variants show. */
static const char *faults_clause(struct arena *arena, const struct common *c)
{
    const char *shared = NULL; /* the first form that all have leaves out the fewest times */
    for (unsigned i = 0; shared == NULL && i < BRIEF_FORMS; i++)
        shared = c->brief.faults[i];
    if (c->is_drawn && c->draws == NULL)
        return "each seed draws its own settings";
    if (shared != NULL && *shared != '\0')
        return shared;
    if (shared != NULL && !c->is_drawn)
        return c->has_loss ? "packet loss is the only fault" : "no faults";
    if (!c->are_lone)
        return NULL;
    const char *clause = "each run has one failure";
    if (c->lone != NULL && strlen(c->lone) <= LONE_BYTES)
        clause = arena_format(arena, "%s:%s", clause, c->lone + 1);
    return has_hiccups(c) ? arena_format(arena, "%s. In all runs, %s", clause, c->brief.hiccups)
                          : clause;
}

/* "100 runs of 60 s per variant" */
static const char *runs_clause(struct arena *arena, const struct common *c)
{
    const char *text = arena_format(arena, "%s", phrase_counted(c->most_runs, "run").text);
    if (c->fewest_runs < c->most_runs)
        text = arena_format(arena, "%s..%s", phrase_count(c->fewest_runs).text, text);
    if (c->brief.duration != NULL && *c->brief.duration != '\0' && !c->is_drawn)
        text = arena_format(arena, "%s of %s", text, c->brief.duration);
    return c->variants > 1 ? arena_format(arena, "%s per variant", text) : text;
}

static const char *with_item(struct arena *arena, const char *list, const char *item)
{
    if (item == NULL || *item == '\0')
        return list;
    return arena_format(arena, "%s%s%s", list, *list != '\0' ? ", " : "", item);
}

static bool is_drawn_key(const struct plot_runs *runs, const char *key)
{
    const struct plot_run *run = runs->runs;
    while (run < runs->runs + runs->count && runs_parameter(run, key) == NULL)
        run++;
    if (run == runs->runs + runs->count || run->group == GROUP_NONE)
        return false;
    const char *line = runs->groups->groups[run->group].texts[GROUP_SETTINGS];
    while (*line != '\0' && !(starts_with(line, key) && line[strlen(key)] == '='))
        line = line_after(line);
    return *line == '\0';
}

static bool sets_faults(const char *key)
{
    return key_lies_in(key, "faults") || key_lies_in(key, "chaos") || key_lies_in(key, "hiccups");
}

/* "3..7 nodes, 1–80 ms latency": the values that the runs drew. NULL if they are too many, are no
 * numbers, or change the faults. */
static const char *list_draws(struct arena *arena, const struct plot_runs *runs)
{
    const char *list = "";
    unsigned count = 0;
    for (unsigned i = 0; i < runs->key_count; i++) {
        const char *key = runs->keys[i].key;
        struct axis axis;
        if (!is_drawn_key(runs, key))
            continue;
        axis_read(&axis, runs, key);
        const bool has_range = axis.kind < VALUES_RANGES && !axis.overflow;
        if (++count > LISTED_MAX || sets_faults(key) || !has_range)
            return NULL;
        const char *values = axis.count == 1 ? axis.texts[0]
                                             : arena_format(arena, "%s..%s", axis.texts[0],
                                                            axis.texts[axis.count - 1]);
        list = with_item(arena, list, caption_in_words(arena, key, values));
    }
    return count > 0 ? list : NULL;
}

static struct setup describe(struct arena *arena, const struct common *c, bool counts_runs)
{
    const char *design = c->is_drawn ? NULL : c->brief.facts[FACT_DESIGN];
    const char *list = "", *faults = faults_clause(arena, c);
    for (unsigned i = 0; i < FACT_COUNT && !c->is_drawn; i++) {
        const bool is_name = i == FACT_DESIGN && design != NULL;
        list = with_item(arena, list,
                         is_name ? caption_algorithm(arena, design) : c->brief.facts[i]);
    }
    if (c->draws != NULL)
        list = arena_format(arena, "each seed draws its settings (%s)", c->draws);
    if (counts_runs)
        list = with_item(arena, list, runs_clause(arena, c));
    return (struct setup){
        faults != NULL ? sentence(arena, setup_capitalised(arena, faults)) : NULL,
        *list != '\0' ? sentence(arena, arena_format(arena, "Simulated: %s", list)) : NULL};
}

/* ---- Two compared files ---------------------------------------------------------------------- */

/* The key `lease.lease_duration` repeats a word. */
static const char *said_once(const char *words)
{
    const size_t first = strcspn(words, " ") + 1;
    return words[first - 1] == ' ' && strncmp(words, words + first, first) == 0 ? words + first
                                                                                : words;
}

/* "lease duration 6 s; removed: retry period 1 s": where the second scenario differs. */
static const char *list_changes(struct arena *arena, const struct scenario *old,
                                const struct scenario *new)
{
    struct regression_variant v = {0};
    regression_list_changes(arena, old, new, &v);
    const char *list = "", *removed = "";
    for (unsigned i = 0; i < v.change_count && i < CHANGES_MAX; i++) {
        const bool is_set = v.changes[i].values[SIDE_NEW] != NULL;
        const char *value = v.changes[i].values[is_set ? SIDE_NEW : SIDE_OLD];
        const bool is_short = value != NULL && strlen(value) <= VALUE_BYTES;
        const char *setting
            = arena_format(arena, "%s=%s", v.changes[i].key, is_short ? value : "changed");
        const char *words = is_set || is_short ? caption_variant(arena, setting)
                                               : caption_key(arena, v.changes[i].key);
        const struct scenario *s = is_set ? new : old;
        const char *design = *s->system != '\0' ? s->system : s->algorithm->name;
        const char **own = is_set ? &list : &removed;
        *own = with_item(arena, *own, said_once(name_in_words(arena, words, design)));
    }
    if (*removed != '\0')
        list = arena_format(arena, "%s%sremoved: %s", list, *list != '\0' ? "; " : "", removed);
    if (v.change_count > CHANGES_MAX)
        list = arena_format(arena, "%s; and %u more", list, v.change_count - CHANGES_MAX);
    return list;
}

static bool describe_changes(struct database *database, const struct plot_runs *shown,
                             struct chart *chart, struct failure *failure)
{
    const struct plot_run *first = shown->runs, *last = &shown->runs[shown->count - 1];
    const struct run_group *groups = shown->groups->groups;
    const bool has_two_texts
        = shown->groups->count == 2
          && groups[0].texts[GROUP_SCENARIO_TEXT] != groups[1].texts[GROUP_SCENARIO_TEXT];
    if (!has_two_texts || first->group != 0 || last->group != 1)
        return true;
    struct stored_scenario old = {0}, new = {0};
    const bool good
        = stored_text_rebuild(database, first->id, (struct rebuilding){0}, &old, failure)
          && stored_text_rebuild(database, last->id, (struct rebuilding){0}, &new, failure);
    struct arena *arena = &chart->arena;
    const bool are_known = good && old.scenario != NULL && new.scenario != NULL;
    const char *list = are_known ? list_changes(arena, old.scenario, new.scenario) : "";
    if (*list != '\0')
        chart_note(chart, "Changed in “%s”: %s", names_own_or_given(chart, shown, groups[1].name),
                   sentence(arena, list));
    stored_scenario_free(&old);
    stored_scenario_free(&new);
    return good;
}

/* ---- The line below the title, and the caption ----------------------------------------------- */

/* NULL if that is empty or too long. */
static const char *line_of(struct arena *arena, const char *faults, const char *facts)
{
    const char *joint = *faults != '\0' && *facts != '\0' ? "; " : "";
    const char *line
        = arena_format(arena, "%s%s%s", setup_capitalised(arena, faults), joint, facts);
    return *line != '\0' && strlen(line) <= LINE_BYTES ? setup_with_dashes(arena, line) : NULL;
}

/* "the leader crashes, then the leader pauses" becomes "the leader crashes, then pauses". */
static const char *with_one_subject(struct arena *arena, const char *text)
{
    if (!starts_with(text, "the "))
        return text;
    const int length = (int) (strlen("the ") + strcspn(text + strlen("the "), " "));
    const char *again = arena_format(arena, ", then %.*s ", length, text);
    for (const char *at, *rest = text; (at = strstr(rest, ", then ")) && starts_with(at, again);) {
        const int before = (int) (at - text);
        text = arena_format(arena, "%.*s, then %s", before, text, at + strlen(again));
        rest = text + before + 1;
    }
    return text;
}

/* In the line of setup, a semicolon ends the faults. */
static const char *with_stalls(struct arena *arena, const char *text)
{
    const char *last = strrchr(text, ';');
    if (last == NULL || strcmp(last, "; stalls") != 0)
        return text;
    return arena_format(arena, "%.*s, with stalls", (int) (last - text), text);
}

static void write_setups(struct chart *chart, const struct common *c, const char *runs,
                         bool tells_faults)
{
    static const enum model_fact main_facts[] = {FACT_NODES, FACT_TIMEOUT, FACT_LOSS};
    struct arena *arena = &chart->arena;
    const char *design = c->is_drawn ? NULL : c->brief.facts[FACT_DESIGN];
    const char *name = design != NULL ? caption_algorithm(arena, design) : "", *facts = name;
    for (size_t i = 0; !c->is_drawn && i < sizeof main_facts / sizeof *main_facts; i++)
        facts = with_item(arena, facts, c->brief.facts[main_facts[i]]);
    facts = with_item(arena, facts, runs);
    const char *least = with_item(arena, name, runs);
    const char *lone
        = has_hiccups(c) ? "each run has one failure, with stalls" : "each run has one failure";
    const char *whole = c->are_lone ? lone : faults_clause(arena, c);
    const char *brief = c->brief.faults[BRIEF_FORMS - 1];
    if (tells_faults && whole != NULL) {
        brief = brief != NULL && *brief != '\0' && !c->is_drawn
                    ? with_stalls(arena, with_one_subject(arena, brief))
                    : whole;
        chart->setups[0] = line_of(arena, whole, facts);
        chart->setups[1] = line_of(arena, brief, facts);
        chart->setups[2] = line_of(arena, brief, least);
    }
    chart->setups[3] = line_of(arena, "", facts);
    chart->setups[4] = line_of(arena, "", least);
}

bool setup_describe(struct database *database, const struct plot_runs *shown, bool counts_runs,
                    const char *run, struct chart *chart, struct failure *failure)
{
    struct common c
        = {.are_lone = shown->contenders != NULL && shown->contenders->are_lone_failures};
    if (!read_common(database, shown, &chart->arena, &c, failure))
        return false;
    if (chart->panels->board != NULL && chart->panels->board->describes_faults)
        c.lone = NULL;
    c.draws = c.is_drawn ? list_draws(&chart->arena, shown) : NULL;
    const char *runs
        = chart_words(chart, "%s%s%s", c.fewest_runs < c.most_runs ? "up to " : "",
                      phrase_counted(c.most_runs, "run").text, c.variants > 1 ? " each" : "");
    write_setups(chart, &c, counts_runs ? runs : run, run == NULL);
    c.brief.facts[FACT_TRANSPORT] = transports_clause(&chart->arena, &c);
    const char **facts = c.brief.facts;
    if (facts[FACT_TIMEOUT] != NULL && c.longer != NULL) {
        const char *longer = strstr(c.longer, facts[FACT_DESIGN] != NULL ? ": " : "; ") + 2;
        facts[FACT_TIMEOUT] = arena_format(&chart->arena, "%s (%s)", facts[FACT_TIMEOUT], longer);
    }
    if (facts[FACT_LINKS] == NULL && facts[FACT_LATENCY] != NULL)
        facts[FACT_LINKS] = "other latencies on some links";
    const struct setup setup = describe(&chart->arena, &c, counts_runs);
    chart->experiment = setup.faults != NULL ? setup.faults : setup.facts;
    if (setup.faults != NULL && setup.facts != NULL)
        chart->experiment = arena_format(&chart->arena, "%s %s", setup.faults, setup.facts);
    return describe_changes(database, shown, chart, failure);
}

struct setup setup_of_scenario(struct arena *arena, const struct scenario *scenario)
{
    struct common c = {0};
    const struct model_brief brief = model_brief(arena, scenario);
    add_variant(&c, &brief, 1);
    return describe(arena, &c, false);
}

/* ---- The fault on an axis -------------------------------------------------------------------- */

/* The kind of the fault in a key such as `faults.0.for` or `hiccups.0.for`; "" if another fault has
 * the same kind. */
static const char *kind_in_key(const struct scenario *s, const char *key)
{
    const bool is_hiccup = starts_with(key, "hiccups.");
    const struct yaml *entries
        = yaml_find(scenario_tree(s), is_hiccup ? "hiccups" : "faults", NULL);
    unsigned long index = strtoul(strchr(key, '.') + 1, NULL, 10);
    /* An entry of `hiccups` has a source for each node, so only a single one is known. */
    const uint32_t known = is_hiccup ? s->hiccup_count > 0 : s->fault_count;
    if (entries == NULL || entries->count != known || index >= known)
        return "";
    const uint32_t kind = is_hiccup ? s->hiccups->fault.kind : s->faults[index].kind;
    index = is_hiccup ? s->fault_count : index;
    for (uint32_t i = 0; i < s->fault_count; i++)
        if (i != index && s->faults[i].kind == kind)
            return "";
    return fault_kinds[kind]->name;
}

static bool name_fault(struct database *database, struct plot_runs *runs, struct plot_key *k,
                       struct failure *failure)
{
    struct stored_scenario stored = {0};
    const char *common = NULL, *field = strrchr(k->key, '.') + 1;
    bool good = true;
    for (const struct plot_run *run = runs->runs; good && run < runs->runs + runs->count; run++) {
        if (run > runs->runs && run->group == run[-1].group)
            continue;
        good = stored_text_rebuild(database, run->id, (struct rebuilding){0}, &stored, failure);
        /* --each-fault replaces the list, so the index is no longer that of the key. */
        const bool is_replaced
            = starts_with(k->key, "faults.") && runs_parameter(run, "faults") != NULL;
        const bool is_known = stored.scenario != NULL && !is_replaced;
        const char *own = is_known ? kind_in_key(stored.scenario, k->key) : "";
        common = common == NULL || strcmp(common, own) == 0 ? own : "";
    }
    stored_scenario_free(&stored);
    struct arena *arena = &runs->arena;
    if (common != NULL && *common != '\0' && strcmp(common, field) != 0)
        k->caption
            = caption_key(arena, arena_format(arena, "%s.%s", caption_key(arena, common), field));
    return good;
}

bool setup_name_faults(struct database *database, struct plot_runs *runs, struct failure *failure)
{
    for (unsigned i = 0; i < runs->key_count; i++) {
        struct plot_key *k = &runs->keys[i];
        const bool is_field = (starts_with(k->key, "faults.") || starts_with(k->key, "hiccups."))
                              && strchr(k->key, '.') != strrchr(k->key, '.');
        if (k->swept && is_field && !name_fault(database, runs, k, failure))
            return false;
    }
    return true;
}
