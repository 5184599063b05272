/* Counts the voters. A list of members counts most, then a stated number and the containers, then
 * addresses to join and the number of files. If these disagree, the user has to say. */
#include <stdlib.h>
#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/operate/import/chosen.h"
#include "analysis/operate/import/election.h"
#include "analysis/operate/import/misconfigurations.h"
#include "analysis/operate/import/unread.h"

const char *with_show(struct cluster *c, const char *suggestion)
{
    const char *show = profile_text(&c->profile, "show");
    return *show != '\0' ? arena_format(&c->arena, "%s; %s", suggestion, show) : suggestion;
}

/* In the plural. */
static const char *nodes_called(const struct cluster *c)
{
    const char *nodes = profile_text(&c->profile, "nodes_are");
    return *nodes != '\0' ? nodes : "servers";
}

static bool ask(struct cluster *c, const struct item *item, const char *why)
{
    const char *suggestion
        = c->request.rules == NULL
              ? "add their number, for example `--nodes 3`"
              : "add their number, for example `cluster: {nodes: 3}`, or name the "
                "line that has it: `configuration: {read: {nodes: NAME}}`";
    return cluster_refuse(c, item, with_show(c, suggestion),
                          "this is %s, but it does not say how many %s the cluster has%s%s",
                          c->profile.system.name, nodes_called(c), why != NULL ? ": " : "",
                          or_empty(why));
}

uint32_t item_number(const struct item *item)
{
    const unsigned long number
        = path_matches("#", item->value) ? strtoul(item->value, NULL, 10) : 0;
    return number <= MEMBERS_MAX ? (uint32_t) number : 0;
}

/* ---- Processes ------------------------------------------------------------------------------- */

struct tally {
    struct counted containers; /* with their replicas */
    uint32_t files, commands;
    uint32_t workloads; /* that have several replicas */
    bool open;          /* some have an unknown number of replicas */
    const struct item *unread;
    const struct process *doubtful; /* it can run any number of times, or not at all */
};

/* A script can start the same member twice, or write its file in two branches. */
static bool repeats(const struct cluster *c, const struct participant *participant)
{
    const struct item *name = profile_finds(&c->profile, "own_name", &participant->process, NULL);
    const struct process *p = &participant->process;
    for (const struct participant *o = c->election->participants; o != participant; o = o->next) {
        const bool same_file = p->kind == PROCESS_FILE && process_item(p, "@written") != NULL
                               && p->script == o->process.script
                               && strcmp(p->name, o->process.name) == 0;
        if (o->role != participant->role || (*p->name != '\0' && !same_file))
            continue;
        const struct item *other = profile_finds(&c->profile, "own_name", &o->process, NULL);
        if (name != NULL && other != NULL ? strcmp(name->value, other->value) == 0 : same_file)
            return true;
    }
    return false;
}

/* Whether a loop starts the participant, or another branch than the participants before it, or
 * whether a second file has a container of this name: that can be the same one, or one on another
 * machine. */
static bool is_doubtful(const struct cluster *c, const struct participant *participant)
{
    const struct process *p = &participant->process;
    const struct item *name = profile_finds(&c->profile, "own_name", p, NULL);
    for (const struct participant *o = c->election->participants; o != participant; o = o->next) {
        if (o->role != participant->role || o->process.kind != p->kind)
            continue;
        if (o->process.file == p->file && o->process.flow.branch != p->flow.branch)
            return true;
        if (p->kind != PROCESS_CONTAINER || o->process.file == p->file
            || strcmp(o->process.name, p->name) != 0)
            continue;
        const struct item *other = profile_finds(&c->profile, "own_name", &o->process, NULL);
        if (name == NULL || other == NULL || strcmp(name->value, other->value) == 0)
            return true;
    }
    return p->flow.repeats;
}

static bool ask_about(struct cluster *c, const struct process *p)
{
    return ask(c, &(struct item){.file = p->file, .line = p->line},
               "Conclave cannot tell whether this one runs alongside the others, or in how many "
               "instances");
}

static struct tally tally_of(const struct cluster *c, enum participant_role role)
{
    struct tally t = {.open = false};
    FOR_EACH_PARTICIPANT (participant, c->election) {
        const struct process *p = &participant->process;
        if (participant->role != role)
            continue;
        t.unread = t.unread != NULL ? t.unread : participant_unread(participant);
        t.doubtful = t.doubtful == NULL && is_doubtful(c, participant) ? p : t.doubtful;
        t.files += p->kind == PROCESS_FILE && !repeats(c, participant);
        t.commands += p->kind == PROCESS_COMMAND && !repeats(c, participant);
        if (p->kind != PROCESS_CONTAINER)
            continue;
        t.containers.item = t.containers.count == 0 ? p->replicas_item : NULL;
        t.containers.why = t.containers.item == NULL ? "its containers" : NULL;
        t.containers.count += p->replicas;
        t.workloads += p->replicas > 1;
        t.open |= p->replicas == 0;
    }
    return t;
}

/* Whether a pool that `%` in the form stands for does not state its number. */
static bool has_open_pool(struct cluster *c, const char *form, const struct process *p)
{
    const struct text place = {.input = &c->input, .file = p->file};
    const char *mark = strchr(form, '%'), *last = "";
    const int length = mark != NULL ? (int) (mark - form) : 0;
    const char *any = mark != NULL ? arena_format(&c->arena, "%.*s%%.*", length, form) : NULL;
    for (uint32_t i = 0; any != NULL && i < p->count; i++) {
        const char *pool = path_capture(&c->arena, any, p->items[i]->path);
        if (pool == NULL || strcmp(pool, last) == 0)
            continue;
        last = pool;
        if (!input_spend(&place, p->count)
            || process_item(p, arena_format(&c->arena, "%.*s%s%s", length, form, pool, mark + 1))
                   == NULL)
            return true;
    }
    return false;
}

/* Pools add up. The result has an item but no count if some of them have no number. */
static struct counted stated_by(struct cluster *c, const char *form, const struct process *p)
{
    struct counted own = {0};
    bool open = false;
    for (uint32_t i = 0; i < p->count; i++)
        if (item_is(&c->profile, form, p->items[i])) {
            own.count = item_number(p->items[i]) + (strchr(form, '%') != NULL ? own.count : 0);
            own.item = p->items[i];
            open |= strchr(form, '%') != NULL && is_placeholder(own.item->value);
        }
    if (own.item != NULL && (open || has_open_pool(c, form, p)))
        own.count = 0;
    return own;
}

/* The number that the forms below `key` state. The resources of a cluster add up. */
static struct counted stated(struct cluster *c, const char *key)
{
    const struct yaml *forms = profile_key(&c->profile, key);
    const enum participant_role role = participant_with(c->election, PARTICIPANT_VOTER) != NULL
                                           ? PARTICIPANT_VOTER
                                           : PARTICIPANT_UNSTATED;
    struct counted most = {0};
    FOR_EACH_PARTICIPANT (participant, c->election) {
        struct counted own = {0};
        for (uint32_t k = 0; participant->role == role && own.item == NULL && k < forms->count; k++)
            own = stated_by(c, forms->entries[k].value->text, &participant->process);
        own.count += process_item(&participant->process, "kind") != NULL ? most.count : 0;
        if (own.count > most.count || most.item == NULL)
            most = own;
    }
    return most;
}

/* ---- Addresses to join ----------------------------------------------------------------------- */

static bool names_itself(const struct cluster *c, const struct item *item)
{
    return strcmp(item->path, "@host") == 0 || profile_lists(&c->profile, "own_name", item);
}

bool is_own(struct cluster *c, const struct process *p, const struct member *member)
{
    for (uint32_t i = 0; i < p->count; i++) {
        if (!names_itself(c, p->items[i]))
            continue;
        const struct member own = address_of(c, p->items[i]->value);
        const bool local = is_one_of(own.host, "localhost 127.0.0.1 0.0.0.0");
        const bool has_its_name
            = *member->name != '\0' && strcmp(member->name, p->items[i]->value) == 0;
        if (has_its_name
            || (is_same_host(own.host, member->host) && (!local || own.port == member->port)))
            return true;
    }
    return false;
}

/* Whether the process calls itself in the same way as the list calls others. */
static bool is_comparable(struct cluster *c, const struct process *p, const struct member *other)
{
    for (uint32_t i = 0; i < p->count; i++) {
        const char *host
            = names_itself(c, p->items[i]) ? address_of(c, p->items[i]->value).host : "";
        if (*host != '\0' && strcmp(host, "0.0.0.0") != 0
            && is_numeric_host(host) == is_numeric_host(other->host))
            return true;
    }
    return false;
}

struct joined {
    struct counted least;
    bool plausible; /* as the number of voters */
};

/* Such a list can lack members, and one name can stand for many. It counts only if it is known
 * whether the list has its owner, and if it gives a usual number. */
static struct joined joined_by(struct cluster *c)
{
    struct joined most = {.plausible = false};
    FOR_EACH_PARTICIPANT (participant, c->election) {
        const struct member_list list = list_read(c, &c->profile, "joins", &participant->process);
        if (participant->role != PARTICIPANT_VOTER || list.first == NULL)
            continue;
        bool within = strcmp(profile_text(&c->profile, "lists"), "all") == 0;
        for (const struct listed *e = list.first; e != NULL; e = e->next)
            within |= is_own(c, &participant->process, &e->member);
        const bool outside
            = !within && is_comparable(c, &participant->process, &list.first->member);
        const uint32_t count = list.unclear != NULL ? 1
                                                    : list.count + (outside && list.count == 2)
                                                          + (outside && list.count == 4);
        if (count > most.least.count)
            most = (struct joined){
                {count, list.first->member.item,
                 within ? "the addresses to join" : "the addresses to join, and this one"},
                count >= 3 && count % 2 == 1 && (within || count > list.count)};
    }
    return most;
}

/* ---- The result ------------------------------------------------------------------------------ */

static bool guess(struct cluster *c, struct counted number)
{
    c->nodes = number;
    c->nodes_guessed = true;
    cluster_note(c, number.item,
                 "Conclave counts %u members: %s. If there are more, add `--nodes N`", number.count,
                 number.why);
    return true;
}

/* What the input says about the number of voters, if it does not list them. */
struct clues {
    struct tally voters, unstated;
    struct counted stated;
    struct joined joined;
    uint32_t configurations;
    const struct item *unclear; /* a list that cannot be counted; or NULL */
};

/* The user has named the system, and its only workload says nothing about roles. */
static bool has_only_replicas(const struct cluster *c, const struct tally *unstated)
{
    const struct participant *only = c->election->participants;
    if (only == NULL || only->next != NULL)
        return false;
    const bool has_no_role = only->role == PARTICIPANT_UNSTATED && only->evidence == 0;
    return has_no_role && unstated->containers.item != NULL && unstated->containers.count > 1;
}

/* Whether a single container can be one of several machines. */
static bool may_have_peers(const struct cluster *c, const struct clues *k)
{
    const bool names_others
        = k->unclear != NULL || k->stated.item != NULL || k->joined.least.count > 0;
    const bool may_be_one_of_many
        = k->voters.unread != NULL || *profile_text(&c->profile, "own_priority") != '\0';
    return names_others || (k->voters.containers.item == NULL && may_be_one_of_many);
}

/* The stated number, or that of the containers. The count is 0 if neither is reliable. */
static struct counted stated_or_running(const struct cluster *c, const struct clues *k)
{
    const struct tally *voters = &k->voters;
    const bool are_containers_known = !voters->open && voters->doubtful == NULL
                                      && k->unstated.unread == NULL && voters->workloads <= 1;
    if (!are_containers_known || voters->containers.count <= k->stated.count)
        return k->stated;
    struct counted running = voters->containers;
    if (running.count == 1 && may_have_peers(c, k))
        running.count = 0;
    return running;
}

static bool guess_or_ask(struct cluster *c, const struct clues *k)
{
    const struct counted *addresses = &k->joined.least;
    if (k->joined.plausible && addresses->count >= k->configurations)
        return guess(c, *addresses);
    if (k->configurations > 1 && k->configurations >= addresses->count && k->unclear == NULL)
        return guess(c, (struct counted){k->configurations, NULL, "one for each configuration"});
    const struct item *replicas = k->voters.containers.item;
    if (replicas != NULL && strcmp(replicas->value, "0") == 0)
        return cluster_refuse(c, replicas, "raise the number of replicas",
                              "with 0 replicas, no member runs");
    const struct item *unclear = k->unclear != NULL ? k->unclear : k->stated.item;
    if (unclear != NULL)
        return ask(c, unclear,
                   is_placeholder(unclear->value) ? "this line has a placeholder"
                                                  : "Conclave cannot count them in this line");
    return ask(c, addresses->item,
               addresses->item != NULL ? "a list of addresses to join is not a member list" : NULL);
}

static bool count_unlisted(struct cluster *c, const struct item *unclear)
{
    struct clues k
        = {tally_of(c, PARTICIPANT_VOTER), tally_of(c, PARTICIPANT_UNSTATED), .unclear = unclear};
    if (has_only_replicas(c, &k.unstated))
        return guess(c, (struct counted){k.unstated.containers.count, k.unstated.containers.item,
                                         "the replicas of this image"});
    k.stated = stated(c, "count");
    k.joined = joined_by(c);
    k.configurations = c->misnamed_count
                       + (k.voters.files > k.voters.commands ? k.voters.files : k.voters.commands);
    if (k.voters.doubtful != NULL && k.stated.count == 0 && !k.joined.plausible)
        return ask_about(c, k.voters.doubtful);
    c->nodes = stated_or_running(c, &k);
    const uint32_t count = c->nodes.count;
    if (count > 0 && (k.joined.least.count > count || k.voters.containers.count > count))
        return ask(c, c->nodes.item,
                   arena_format(&c->arena,
                                "this means %u, but there are more addresses or containers",
                                count));
    return (count > 0 && count >= k.configurations) || guess_or_ask(c, &k);
}

/* Sentinels vote, but the nodes are the servers that they watch. */
static void count_watchers(struct cluster *c, const struct yaml_entry *rule)
{
    const struct tally t = tally_of(c, PARTICIPANT_VOTER);
    const uint32_t given = t.files > t.commands ? t.files : t.commands;
    if (!t.open && t.doubtful == NULL)
        c->watchers = t.containers;
    if (given > 1 && t.doubtful == NULL && c->watchers.count <= 1)
        c->watchers = (struct counted){given, NULL, "one for each configuration"};
    if (stated(c, "voter_count").count > 0)
        c->watchers = stated(c, "voter_count");
    FOR_EACH_PARTICIPANT (participant, c->election) {
        struct counted known = {1, NULL, "these and this one"};
        for (uint32_t i = participant->process.count; i > 0; i--)
            if (item_is(&c->profile, or_empty(rule->value->text),
                        participant->process.items[i - 1])) {
                known.item = participant->process.items[i - 1];
                known.count++;
            }
        if (known.item != NULL && known.count > c->watchers.count)
            c->watchers = known;
    }
}

/* The containers that start two of the system's programs: a watcher and a server. */
static uint32_t count_combined(const struct cluster *c)
{
    uint32_t count = 0;
    FOR_EACH_PARTICIPANT (participant, c->election)
        if (participant->role == PARTICIPANT_VOTER
            && starts_two_programs(&c->profile, &participant->process))
            count += participant->process.replicas;
    return count;
}

static bool count_watched(struct cluster *c)
{
    const struct tally servers = tally_of(c, PARTICIPANT_UNSTATED);
    c->nodes = stated(c, "count");
    if (c->nodes.count > 0)
        return true;
    if (servers.doubtful != NULL)
        return ask_about(c, servers.doubtful);
    if (servers.containers.count == 0 && !servers.open && count_combined(c) > 1)
        return guess(
            c, (struct counted){count_combined(c), NULL, "the containers that start two programs"});
    if (servers.containers.count == 0 && servers.files > 1
        && servers.files == tally_of(c, PARTICIPANT_VOTER).files)
        return guess(c, (struct counted){servers.files, NULL, "one for each configuration"});
    if (servers.open || servers.containers.count < 2
        || tally_of(c, PARTICIPANT_VOTER).containers.count == 0)
        return ask(c, NULL, NULL);
    c->nodes = servers.containers;
    return true;
}

/* The number that the input states beyond doubt; without an item, it states none. */
static struct counted stated_plainly(struct cluster *c)
{
    if (c->nodes.item != NULL)
        return c->nodes;
    const struct counted number = stated(c, "count");
    if (number.item != NULL)
        return path_matches("#", number.item->value) ? number : (struct counted){0};
    const struct participant *voter = participant_with(c->election, PARTICIPANT_VOTER);
    if (voter == NULL || profile_key(&c->profile, "counts")->count > 0)
        return (struct counted){0};
    /* A workload of Kubernetes has one replica by default. */
    const struct process *p = &voter->process;
    const struct item *item
        = p->replicas_item != NULL ? p->replicas_item : process_item(p, "@workload");
    const bool is_known
        = p->replicas_item != NULL ? path_matches("#", item->value) : p->replicas > 0;
    return (struct counted){tally_of(c, PARTICIPANT_VOTER).containers.count, is_known ? item : NULL,
                            NULL};
}

/* A scenario's `cluster.nodes` hides edits of the real number. */
static void note_override(struct cluster *c)
{
    const struct counted real = stated_plainly(c);
    if (real.item == NULL || real.count == c->request.nodes)
        return;
    const char *text
        = arena_format(&c->arena, "the configuration has %s, but `cluster.nodes` is %u",
                       phrase_counted(real.count, "member").text, c->request.nodes);
    if (real.count > 1)
        cluster_note_gap(c, real.item, text);
    else
        unread_add(
            c, (struct unread){
                   real.item, "single_member",
                   .text = arena_format(
                       &c->arena,
                       "%s. The real cluster cannot fail over, unless more members run elsewhere",
                       text)});
}

/* One container often stands for one of several machines, but several are the whole cluster. */
static void ask_about_missing(struct cluster *c, const struct member_list *listed)
{
    const struct tally voters = tally_of(c, PARTICIPANT_VOTER);
    const bool is_exact = !voters.open && voters.doubtful == NULL;
    const bool is_whole = voters.containers.count > 1 || voters.containers.item != NULL;
    uint32_t running = voters.containers.count + voters.commands + voters.files;
    FOR_EACH_PARTICIPANT (other, c->election)
        for (const struct listed *e = listed->first; e != NULL; e = e->next)
            running
                += other->role == PARTICIPANT_UNSTATED && is_own(c, &other->process, &e->member);
    if (!is_exact || !is_whole || running >= listed->count)
        return;
    cluster_ask(
        c,
        (struct unread){
            listed->first->member.item, "missing_members",
            .text = arena_format(
                &c->arena,
                "do the other members run elsewhere? The list has %u, but the files start only %u",
                listed->count, running)});
}

bool cluster_count(struct cluster *c, const struct member_list *listed)
{
    const struct yaml *watchers = profile_key(&c->profile, "counts");
    const bool complete = listed->first != NULL && listed->unclear == NULL;
    if (watchers->count > 0)
        count_watchers(c, &watchers->entries[0]);
    if (complete)
        c->nodes = (struct counted){listed->count, listed->first->member.item, NULL};
    if (complete && watchers->count == 0)
        ask_about_missing(c, listed);
    const struct item *chosen = chosen_nodes(c);
    if (chosen != NULL)
        c->nodes = (struct counted){item_number(chosen), chosen, NULL};
    if (c->request.nodes > 0 && c->request.nodes != c->nodes.count) {
        if (c->request.rules != NULL)
            note_override(c);
        else if (complete)
            cluster_note(c, c->nodes.item, "this lists %u %s, but --nodes says %u", listed->count,
                         watchers->count > 0 ? nodes_called(c)
                                             : plural(listed->count, "voter", "voters"),
                         c->request.nodes);
        c->nodes = (struct counted){c->request.nodes, NULL, "--nodes"};
    } else if (chosen != NULL) {
        return true;
    } else if (c->input.file_count == 0) {
        c->nodes = (struct counted){3, NULL, "an assumption; see `--nodes`"};
        c->nodes_guessed = true;
    } else if (!complete) {
        return watchers->count > 0 ? count_watched(c) : count_unlisted(c, listed->unclear);
    } else if (listed->count == 1 && c->request.nodes == 0
               && tally_of(c, PARTICIPANT_VOTER).containers.count > 1) {
        return ask(c, c->nodes.item, "this lists one, but more containers run and can join it");
    }
    return true;
}
