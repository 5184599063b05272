#include "analysis/explain/safety/client_loss.h"

#include <inttypes.h>

#include "analysis/base/phrase.h"
#include "analysis/explain/history/replay.h"
#include "analysis/record/phrase_node.h"
#include "analysis/record/time_scale.h"
#include "analysis/runner/summary/own_words.h"

#define SHOWN_MAX 7u    /* steps of each kind: faults, elections, and files */
#define SUSPECTS_MAX 6u /* each costs a run of the real servers */
static_assert(3 * (SHOWN_MAX + 1) + 4 <= CLIENT_LOSS_STEPS_MAX, "4: writes, blame and reading");

struct writer {
    const struct run_record *record;
    const struct write_loss_row *loss;
    const struct client_write *first, *last; /* of the lost writes */
    struct safety_explained *explained;
    struct chain *chain; /* of that */
    unsigned shown;      /* steps of the present kind, also those that were left out */
    sim_ns left_out_at;  /* the first of those */
};

/* Counts a step of the current kind. False: the limit for this kind is reached. */
static bool has_room(struct writer *t, sim_ns at)
{
    if (t->shown == SHOWN_MAX)
        t->left_out_at = at;
    return t->shown++ < SHOWN_MAX;
}

static void end_kind(struct writer *t, const char *noun)
{
    if (t->shown > SHOWN_MAX) {
        fprintf(chain_begin_step(t->chain), "From here on, this list leaves out %s.",
                phrase_counted(t->shown - SHOWN_MAX, noun).text);
        chain_insert(t->chain, t->left_out_at, false);
    }
    t->shown = 0;
}

/* ---- Who acknowledged ------------------------------------------------------------------------ */

/* Only the client's output and the nodes' roles are known. The leader at that time need not be the
 * node that acknowledged the write, so the text does not claim that. */
static void put_leaders(const struct writer *t, FILE *out, const struct client_write *write)
{
    const struct run_result *r = &t->record->result;
    unsigned count = 0;
    for (const struct leadership_row *l = r->leaderships; l < r->leaderships + r->leadership_count;
         l++) {
        if (l->begin > write->acknowledged || l->end < write->tried || ++count > SHOWN_MAX)
            continue;
        fprintf(out, "%s %s led", count == 1 ? " At that time," : ", and",
                phrase_node(t->record->scenario, l->node).text);
        own_words_put_term(out, t->record->scenario, " in", l->term);
    }
    fputs(count == 0 ? " At that time, no node led." : ".", out);
}

static void add_write(struct writer *t, const struct client_write *write, const char *which)
{
    FILE *out = chain_begin_step(t->chain);
    const bool is_named = write->node != NODE_NONE;
    fprintf(out, "%s acknowledged write %" PRIu64,
            is_named ? phrase_node(t->record->scenario, write->node).text : "The cluster",
            write->number);
    if (write->has_term)
        fprintf(out, " in term %" PRIu64, write->term);
    fprintf(out, ", %s.", which);
    if (!is_named && write == t->first)
        fputs(" The client does not say which node did.", out);
    put_leaders(t, out, write);
    chain_insert(t->chain, write->acknowledged, false);
}

static void add_writes(struct writer *t)
{
    const struct run_result *r = &t->record->result;
    const uint64_t count = t->loss->count;
    if (count == 1) {
        add_write(t, t->first, "which was lost");
    } else {
        add_write(t, t->first, "the first of the lost writes");
        add_write(t, t->last, "the last of them");
    }
    FILE *out = chain_begin_step(t->chain);
    if (count == 1)
        fputs("The client's final read lacked this write", out);
    else
        fprintf(out, "The client's final read lacked these %s writes", phrase_count(count).text);
    if (r->lost_writes > count)
        fprintf(out, ", and %s from other times", phrase_count(r->lost_writes - count).text);
    fputc('.', out);
    chain_insert(t->chain, r->client.ended_at, false);
}

/* ---- What followed --------------------------------------------------------------------------- */

static void add_faults(struct writer *t)
{
    const struct run_result *r = &t->record->result;
    for (uint32_t i = 0; i < r->fault_count; i++) {
        const struct fault_row *f = &r->faults[i];
        const bool follows = f->miss == MISS_NONE && fault_end(r, i) >= t->first->tried;
        if (i != t->explained->blame.fault && !(follows && has_room(t, f->begin)))
            continue;
        FILE *out = chain_begin_step(t->chain);
        fault_print(out, t->record, i);
        fputc('.', out);
        chain_insert(t->chain, f->begin, false);
    }
    end_kind(t, "fault");
}

static void add_elections(struct writer *t)
{
    const struct run_result *r = &t->record->result;
    for (const struct election_row *e = r->elections; e < r->elections + r->election_count; e++) {
        const bool follows = e->decided >= t->first->tried && e->decided <= r->client.ended_at;
        if (e->outcome != ELECTION_WON || !follows || !has_room(t, e->decided))
            continue;
        FILE *out = chain_begin_step(t->chain);
        fprintf(out, "%s won election %" PRIu32, phrase_node(t->record->scenario, e->winner).text,
                e->number);
        own_words_put_term(out, t->record->scenario, " in", e->term);
        fputc('.', out);
        chain_insert(t->chain, e->decided, false);
    }
    end_kind(t, "election");
}

static void on_note(void *context, const struct program_note *note)
{
    struct writer *t = context;
    if (note->kind != NOTE_FILE_LOST || note->at < t->first->tried || !has_room(t, note->at))
        return;
    fprintf(chain_begin_step(t->chain), "%s lost %.*s.",
            phrase_node(t->record->scenario, note->node).text, (int) note->value.length,
            note->value.at);
    chain_insert(t->chain, note->at, false);
}

static bool add_files(struct writer *t, struct failure *failure)
{
    const struct run_result *r = &t->record->result;
    bool has_crash = false;
    for (uint32_t i = 0; i < r->fault_count; i++)
        has_crash |= fault_does(r, i, FAULT_CRASHES) && r->faults[i].begin >= t->first->tried;
    if (!has_crash)
        return true;
    const bool good = replay_notes(t->record, NULL, on_note, t, failure);
    end_kind(t, "damaged file");
    return good;
}

/* ---- Which fault was needed ------------------------------------------------------------------ */

/* How far the fault is from the end of the lost writes. A fault that ends the loss, such as a
 * crash, or that lasts through it, such as a partition, is nearest. */
static sim_ns distance(const struct writer *t, uint32_t fault)
{
    const struct run_result *r = &t->record->result;
    const sim_ns at = t->last->acknowledged, begin = r->faults[fault].begin;
    if (begin > at)
        return begin - at;
    return fault_end(r, fault) < at ? at - fault_end(r, fault) : 0;
}

/* The next fault after `previous` in the order of distance, and then of number. */
static uint32_t next_suspect(const struct writer *t, uint32_t previous)
{
    const struct run_result *r = &t->record->result;
    const sim_ns least = previous == NO_FAULT ? -1 : distance(t, previous);
    uint32_t best = NO_FAULT;
    for (uint32_t i = 0; i < r->fault_count; i++) {
        const sim_ns own = distance(t, i);
        const bool is_new = own > least || (own == least && i > previous);
        const bool is_nearer = best == NO_FAULT || own < distance(t, best);
        if (is_new && is_nearer && r->faults[i].miss == MISS_NONE)
            best = i;
    }
    return best;
}

/* Without a fault, a real server behaves differently, and may lose other writes of that time. */
static bool blame(struct writer *t, struct failure *failure)
{
    struct counterfactuals x = {.record = t->record};
    const sim_ns reach = time_scale_reach(t->record->scenario), first = t->first->acknowledged;
    const struct run_symptom symptom
        = {RUN_SYMPTOM_LOST_WRITES, first > reach ? first - reach : 0,
           sim_add(t->last->acknowledged, reach), t->record->result.client.ended_at, NULL};
    uint32_t suspect = next_suspect(t, NO_FAULT);
    for (unsigned tried = 1; suspect != NO_FAULT && !blame_confirms(&x, symptom, suspect); tried++)
        suspect = tried < SUSPECTS_MAX ? next_suspect(t, suspect) : NO_FAULT;
    t->explained->blame = blame_find(&x, symptom, suspect);
    return counterfactuals_close(&x, failure);
}

bool client_loss_explain(const struct run_record *record, const struct write_loss_row *loss,
                         struct safety_explained *explained, struct failure *failure)
{
    const struct client_write *first = &record->result.client_writes[loss->first_write];
    struct writer t = {record, loss, first, first, explained, &explained->chain, .shown = 0};
    for (uint64_t count = 1; count < loss->count; count += client_write_is_missing(t.last))
        t.last++;
    *explained
        = (struct safety_explained){.problem = PROBLEM_LOST_WRITES, .takeover_fault = NO_FAULT};
    if (!blame(&t, failure))
        return false;
    add_faults(&t);
    add_elections(&t);
    add_writes(&t);
    return add_files(&t, failure);
}
