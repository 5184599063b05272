#include "analysis/operate/import/replaced.h"

#include <limits.h>
#include <string.h>

#include "analysis/operate/import/election.h"
#include "analysis/operate/import/unread.h"

static bool is_same_container(const struct process *a, const struct process *b)
{
    return strcmp(a->name, b->name) == 0
           && strcmp(or_empty(a->container), or_empty(b->container)) == 0;
}

/* Only items of the paths before `argument` go. Processes share their arrays, so `p` gets a new
 * one. */
static void drop_before(struct input *input, struct process *p, const struct process *later,
                        unsigned lists, unsigned argument)
{
    const struct process before = *p;
    const struct text place = {.input = input, .file = later->file, .line = later->line};
    if (lists == 0 || !input_spend(&place, before.count))
        return;
    p->items = arena_array(input->arena, before.count + 1, sizeof(struct item *));
    p->capacity = before.count;
    p->count = 0;
    for (uint32_t i = 0; i < before.count; i++) {
        struct item *item = before.items[i];
        const bool is_listed = (item->list & lists) != 0 && is_same_container(item->starts, later);
        if (is_listed && item->file->argument < argument) {
            item->is_replaced = true;
            item_use(item);
        } else {
            p->items[p->count++] = item;
        }
    }
}

void replaced_drop(struct input *input, struct process *p, const struct process *later,
                   unsigned lists)
{
    drop_before(input, p, later, lists, UINT_MAX);
}

void replaced_drop_variables(struct input *input, struct process *p, const struct process *later)
{
    const struct process before = *p;
    const struct text place = {.input = input, .file = later->file, .line = later->line};
    if (!is_same_container(p, later) || !input_spend(&place, (size_t) p->count * later->count))
        return;
    p->items = arena_array(input->arena, before.count + 1, sizeof(struct item *));
    p->capacity = before.count;
    p->count = 0;
    for (uint32_t i = 0; i < before.count; i++) {
        struct item *item = before.items[i];
        const struct item *again = process_item(later, item->path);
        /* An `env_file` of the override does not win against `environment`. */
        const bool is_set_again = again != NULL && again->file == later->file;
        if (item->kind == ITEM_VARIABLE && is_set_again) {
            item->is_replaced = true;
            item_use(item);
        } else {
            p->items[p->count++] = item;
        }
    }
}

static bool has_layer(struct cluster *c, const struct process *p, const struct process *layer)
{
    const struct text place = {.input = &c->input, .file = layer->file, .line = layer->line};
    if (strcmp(p->name, layer->name) != 0 || !input_spend(&place, p->count))
        return false;
    for (uint32_t i = 0; i < p->count; i++)
        if (p->items[i]->file == layer->file)
            return true;
    return false;
}

/* The files of several machines can give their containers the same name. */
static bool is_of_another_member(struct cluster *c, const struct process *member,
                                 const struct process *layer)
{
    if (has_layer(c, member, layer))
        return false;
    for (const struct election *e = c->elections; e != NULL; e = e->next)
        FOR_EACH_PARTICIPANT (other, e)
            if (has_layer(c, &other->process, layer))
                return true;
    return false;
}

static void drop_of_member(struct cluster *c, struct participant *member)
{
    struct process *p = &member->process;
    const struct process before = *p;
    for (const struct process *later = c->input.first; later != NULL && input_good(&c->input);
         later = later->next)
        if (is_same_container(p, later) && !is_of_another_member(c, &before, later))
            drop_before(&c->input, p, later, later->lists, later->file->argument);
    if (p->count == before.count)
        return;
    member->listed = list_read(c, &c->profile, "members", p);
    const bool has_lost_vote = profile_finds(&c->profile, "votes_if", &before, NULL) != NULL
                               && profile_finds(&c->profile, "votes_if", p, NULL) == NULL;
    if (has_lost_vote && member->role == PARTICIPANT_VOTER)
        member->role = PARTICIPANT_UNSTATED;
}

static bool has_later_list(struct cluster *c, const struct item *flag)
{
    const struct text place = {.input = &c->input, .file = flag->file, .line = flag->line};
    for (const struct process *p = c->input.first; p != NULL; p = p->next) {
        if (p->kind != PROCESS_FILE || p->file->argument <= flag->file->argument)
            continue;
        for (uint32_t i = 0; i < p->list_path_count && input_spend(&place, 1); i++)
            if (strcmp(or_empty(p->list_paths[i]), flag->list_path) == 0)
                return process_item(p, "kind") == NULL;
    }
    return false;
}

/* Helm replaces a list of flags in its values, too. */
static void drop_of_values(struct cluster *c, struct process *p)
{
    const struct process before = *p;
    p->count = p->capacity = 0;
    for (uint32_t i = 0; i < before.count; i++) {
        struct item *item = before.items[i];
        if (item->list_path != NULL && has_later_list(c, item)) {
            item->is_replaced = true;
            item_use(item);
        } else {
            process_add(&c->input, p, item);
        }
    }
    for (uint32_t i = 0; i < before.count; i++) {
        struct item flag = *before.items[i];
        flag.path = flag.name;
        if (flag.is_replaced && profile_lists(&c->profile, "on_if", &flag))
            unread_add(c, (struct unread){&flag, "replaced_flags",
                                          .text = "a later base replaces the list that turns the "
                                                  "election on; repeat this flag there"});
    }
}

void replaced_drop_of_bases(struct cluster *c)
{
    if (c->request.rules == NULL || c->request.file_count < 2)
        return;
    for (struct participant *p = c->election->participants; p != NULL; p = p->next)
        if (p->process.kind != PROCESS_FILE)
            drop_of_member(c, p);
        else if (c->election->participants->next == NULL) /* several files are several members */
            drop_of_values(c, &p->process);
}
