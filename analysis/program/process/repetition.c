#include "analysis/program/process/repetition.h"

#include <stdlib.h>

#include "analysis/base/memory.h"
#include "analysis/program/disk/folder.h"
#include "sim/world.h"

/* The first run of each kind is repeated in a new process. */
enum kind_of_run {
    ANY_RUN = 1u << 0,
    IN_USED_PROCESS = 1u << 1, /* global variables of an earlier run could change it */
    WITH_VIOLATION = 1u << 2   /* the user will want to repeat it */
};

/* A run of a server that new processes have confirmed. It never changes. */
struct confirmed_run {
    uint64_t seed;
    struct bytes transcript;
    const struct confirmed_run *next; /* an earlier one */
};

/* ---- The transcript -------------------------------------------------------------------------- */

void repetition_record(struct hosting *h)
{
    const struct bytes *texts[] = {[EXCHANGE_EVENT] = &h->event,
                                   [EXCHANGE_ANSWER] = &h->asked->answer,
                                   [EXCHANGE_PRINTED] = &h->asked->printed,
                                   [EXCHANGE_LOSSES] = &h->losses};
    struct exchange e = {.turn = h->turn};
    for (int i = 0; i < EXCHANGE_TEXT_COUNT; i++)
        e.texts[i] = (struct json_span){texts[i]->at, texts[i]->length};
    transcript_add(&h->transcript, &e);
}

static void copy_text(struct bytes *into, struct json_span text)
{
    into->length = 0;
    bytes_add(into, text.at, text.length);
}

static void forget_unsynced_writes(struct hosting *h)
{
    const struct scenario *s = world_scenario(h->run->world);
    for (node_id id = 0; id < scenario_node_total(s); id++)
        unsynced_free(&h->lives[id].unsynced);
}

/* Gives the events up to `last` to new processes, and stops at the first answer that differs from
 * the run's. Returns the run's answer there, or no value. The simulator is deterministic. So as
 * long as the answers are the same, the events are, too. */
static struct json_span replay(struct hosting *h, uint64_t last)
{
    struct exchange e;
    child_free(h->shared);
    h->asked = h->shared = NULL;
    h->repeats = true;
    run_folder_clear(&h->folder);
    forget_unsynced_writes(h);
    for (size_t done = 0; last-- > 0 && transcript_next(&h->transcript, &done, &e);) {
        const struct json_span answer = e.texts[EXCHANGE_ANSWER];
        h->turn = e.turn;
        copy_text(&h->event, e.texts[EXCHANGE_EVENT]);
        if (!hosting_exchange(h) || !child_has_answered(h->asked, answer.at, answer.length))
            return answer;
    }
    return (struct json_span){0};
}

/* ---- Checking determinism -------------------------------------------------------------------- */

static bool is_first_of_its_kind(struct hosting *h)
{
    uint32_t count;
    const struct violation_row *rows = world_violations(h->run->world, &count);
    unsigned kinds = ANY_RUN;
    if (h->shared != NULL && h->shared->has_run)
        kinds |= IN_USED_PROCESS;
    for (uint32_t i = 0; i < count; i++)
        if (rows[i].promised)
            kinds |= WITH_VIOLATION;
    pthread_mutex_lock(&h->program->lock);
    const bool first = (kinds & ~h->program->checked) != 0;
    h->program->checked |= kinds;
    pthread_mutex_unlock(&h->program->lock);
    return first;
}

static void keep_confirmed(struct hosting *h)
{
    struct program *p = h->program;
    if (p->server == NULL)
        return;
    struct confirmed_run *run = memory_array(1, sizeof *run);
    pthread_mutex_lock(&p->lock);
    *run = (struct confirmed_run){world_seed(h->run->world), h->transcript, p->confirmed};
    p->confirmed = run;
    pthread_mutex_unlock(&p->lock);
    h->transcript = (struct bytes){0};
}

/* If the run had a used process, a third run tells whether that was the cause. */
static void repeat(struct hosting *h)
{
    const bool was_used = h->shared != NULL && h->shared->has_run;
    h->first_answer = replay(h, UINT64_MAX);
    if (h->first_answer.at == NULL) {
        keep_confirmed(h);
        return;
    }
    if (was_used && !h->failure.set) {
        const struct json_span first = h->first_answer;
        struct bytes second = {0};
        bytes_add(&second, h->asked->answer.at, h->asked->answer.length);
        const struct json_span again = replay(h, h->turn.number);
        h->new_process_fixes = again.at == first.at && !h->failure.set && second.at != NULL
                               && child_has_answered(h->asked, second.at, second.length);
        if (again.at != NULL)
            h->first_answer = again;
        bytes_free(&second);
    }
    if (!h->failure.set)
        (void) failure_set_user(&h->failure, "gave another answer");
    hosting_fail(h);
}

void repetition_check(struct hosting *h)
{
    if (!h->failure.set && is_first_of_its_kind(h))
        repeat(h);
}

/* ---- Recalling a confirmed run --------------------------------------------------------------- */

/* Of several runs with the seed, the later ones are variants of the first. */
void repetition_begin(struct hosting *h)
{
    pthread_mutex_lock(&h->program->lock);
    for (const struct confirmed_run *run = h->program->confirmed; run != NULL; run = run->next)
        if (run->seed == world_seed(h->run->world))
            h->model = run;
    pthread_mutex_unlock(&h->program->lock);
}

/* The run leaves its model. Processes start now, and get the events so far. */
static bool catch_up(struct hosting *h)
{
    const struct turn turn = h->turn;
    struct bytes event = h->event;
    h->model = NULL;
    h->event = (struct bytes){0};
    h->first_answer = replay(h, UINT64_MAX);
    if (h->first_answer.at != NULL) {
        bytes_free(&event);
        return !h->failure.set && failure_set_user(&h->failure, "gave another answer");
    }
    bytes_free(&h->event);
    h->event = event;
    h->turn = turn;
    h->repeats = false;
    return true;
}

bool repetition_recall(struct hosting *h)
{
    struct exchange e;
    h->asked = NULL;
    if (!transcript_next(&h->model->transcript, &h->model_offset, &e)
        || !transcript_asks_same(&e, &h->turn, &h->event))
        return catch_up(h) && hosting_exchange(h);
    copy_text(&h->recalled.answer, e.texts[EXCHANGE_ANSWER]);
    copy_text(&h->recalled.printed, e.texts[EXCHANGE_PRINTED]);
    for (struct program_note loss; transcript_take_loss(&e, &loss);)
        hosting_note_loss(h, &loss);
    h->asked = &h->recalled;
    return true;
}

void repetition_end(struct hosting *h)
{
    forget_unsynced_writes(h);
    bytes_free(&h->transcript);
    bytes_free(&h->losses);
    bytes_free(&h->recalled.answer);
    bytes_free(&h->recalled.printed);
}
