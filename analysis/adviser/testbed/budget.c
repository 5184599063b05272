#include "analysis/adviser/testbed/budget.h"

#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/problems/server_notes.h"
#include "analysis/record/origins.h"

#define DAYS_MAX 100.0
#define PROGRAM_SLOWNESS 30 /* minimum cost of an event in another process, in ordinary events */
#define CACHED_NODES 32
#define PEERS_PER_EVENT 10 /* iterating over this many peers costs one event */
#define RUN_SHARES 24      /* a single run may use 1/24 of the total */
#define RUN_EVENTS 200     /* fixed cost of creating a world and its result, in events, */
#define NODE_EVENTS 20     /* plus this many for each node */
#define RUN_BYTES (UINT64_C(48) << 20)
#define LINK_BYTES 512u

#define KEY(name, key, words) key,
#define WORDS(name, key, words) words,
const char *const budget_part_keys[] = {BUDGET_PARTS(KEY)}, *const budget_part_words[]
                                                            = {BUDGET_PARTS(WORDS)};

/* Events cost more in a large cluster, whose state exceeds the CPU caches. In an all-to-all
 * algorithm, members also iterate over their peers after each message. */
static double slowness_of(const struct scenario *s)
{
    const double further = fmax(0, (double) (s->nodes + s->services) - CACHED_NODES);
    return 1 + further / (s->algorithm->all_to_all ? PEERS_PER_EVENT : CACHED_NODES);
}

struct budget budget_of(const struct scenario *scenario, sim_ns asked)
{
    const struct plugin_origin *origin = plugin_origin_of(scenario);
    const double days = fmin(fmax((double) asked / (double) DAY, 1), DAYS_MAX);
    uint64_t total = (uint64_t) (days * (double) BUDGET_EVENTS / slowness_of(scenario));
    if (origin != NULL && origin->program != NULL)
        total /= PROGRAM_SLOWNESS;
    return (struct budget){total, .left = total};
}

double budget_factor(const struct budget *budget)
{
    return (double) budget->total / (double) BUDGET_EVENTS;
}

bool budget_is_spent(const struct budget *budget)
{
    return budget->left <= budget->kept;
}

bool budget_left_out(const struct budget *budget, enum budget_part part)
{
    return (budget->untried >> part & 1) != 0;
}

uint64_t budget_events_max(const struct budget *budget)
{
    return budget->total / RUN_SHARES;
}

uint64_t budget_memory_max(const struct scenario *scenario)
{
    const uint64_t nodes = scenario->nodes + scenario->services;
    const uint64_t bytes = RUN_BYTES + nodes * nodes * LINK_BYTES;
    return bytes < MEMORY_MAX_DEFAULT ? bytes : MEMORY_MAX_DEFAULT;
}

static bool fail(struct failure *failure)
{
    if (!failure->set)
        failure->is_over_budget = true;
    return failure_set(failure, "the budget of events has ended");
}

uint64_t budget_cost_of(const struct run_record *record)
{
    const uint64_t nodes = record->scenario->nodes + record->scenario->services;
    return record->result.events + record->prognosis_events + RUN_EVENTS + nodes * NODE_EVENTS;
}

void budget_take(struct budget *budget, uint64_t events)
{
    budget->spent += events;
    budget->left -= events < budget->left ? events : budget->left;
}

bool budget_spend(struct budget *budget, uint64_t events, struct failure *failure)
{
    budget_take(budget, events);
    return !budget_is_spent(budget) || fail(failure);
}

/* A larger budget does not help a run that a program has ended. */
static bool check_programs(const struct run_record *record, struct failure *failure)
{
    const enum world_status status = record->result.status;
    if (status != WORLD_PROGRAM_TIMEOUT && status != WORLD_UNSUPPORTED
        && status != WORLD_NOT_STARTED)
        return true;
    struct arena arena = {0};
    struct builder b;
    (void) server_notes_write(builder_open(&b, &arena), record->server_notes);
    const char *notes = builder_close(&b);
    const int length = (int) strlen(notes); /* the last newline moves to the front */
    (status == WORLD_UNSUPPORTED ? failure_set : failure_set_user)(
        failure, "no advice is possible, because a run ended early: %s%s%.*s",
        world_status_names[status], length > 0 ? "\n" : "", length - 1, notes);
    arena_free(&arena);
    return false;
}

bool budget_overdraw(struct budget *budget, const struct run_record *record,
                     struct failure *failure)
{
    budget_take(budget, budget_cost_of(record));
    return check_programs(record, failure);
}

static bool spend_run(struct budget *budget, const struct run_record *record,
                      struct failure *failure)
{
    return budget_overdraw(budget, record, failure) && budget_spend(budget, 0, failure);
}

bool budget_charge(struct budget *budget, const struct run_record *record, struct failure *failure)
{
    return spend_run(budget, record, failure) && (run_record_is_complete(record) || fail(failure));
}

struct account {
    struct budget *budget;
    bool takes_parts; /* of runs */
    run_visitor *visit;
    void *context;
    struct failure *failure;
};

static bool charge_and_visit(void *context, const struct run_record *record)
{
    const struct account *p = context;
    const bool charged = p->takes_parts ? spend_run(p->budget, record, p->failure)
                                        : budget_charge(p->budget, record, p->failure);
    return charged && p->visit(p->context, record);
}

bool budget_run(struct budget *budget, struct batch *batch, run_visitor *visit, void *context,
                struct failure *failure)
{
    struct account account = {budget, batch->events_max > 0, visit, context, failure};
    if (!account.takes_parts)
        batch->events_max = budget_events_max(budget);
    batch->without_hash = true;
    batch->memory_max = budget_memory_max(batch->scenario);
    return budget_spend(budget, 0, failure)
           && batch_run(batch, charge_and_visit, &account, failure);
}

bool budget_optional(struct budget *budget, enum budget_part part, bool good,
                     struct failure *failure)
{
    if (good || !failure->is_over_budget)
        return good;
    budget->untried |= 1u << part;
    failure_clear(failure);
    return true;
}
