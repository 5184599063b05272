#include "analysis/explain/why/outage.h"

#include <inttypes.h>
#include <stdlib.h>

#include "analysis/base/builder.h"
#include "analysis/base/memory.h"
#include "analysis/base/phrase.h"
#include "analysis/explain/cause_counts/breakdown.h"
#include "analysis/explain/history/printed.h"
#include "analysis/explain/history/start.h"
#include "analysis/explain/outage/explain.h"
#include "analysis/explain/why/print.h"
#include "analysis/record/origins.h"
#include "analysis/record/time_scale.h"
#include "scenarios/language/text/wording.h"

#define NEGLIGIBLE_SHARE 10 /* the others need at least 1/10 of the total */
#define EXAMINED_MAX 32u
#define EXAMINED_OF_PROGRAM_MAX 2u /* each costs a run of real processes */
#define EVENTS_MAX (COUNTERFACTUAL_EVENTS_MAX / 4)
#define LISTED_MAX 40u

static int by_length(const void *first, const void *second)
{
    const struct outage *a = first, *b = second;
    if (a->end - a->begin != b->end - b->begin)
        return a->end - a->begin < b->end - b->begin ? 1 : -1;
    return a->number < b->number ? -1 : 1;
}

static uint32_t examined_max(const struct run_record *record)
{
    const uint32_t most
        = plugin_runs_program(record->scenario) ? EXAMINED_OF_PROGRAM_MAX : EXAMINED_MAX;
    const uint64_t affordable = EVENTS_MAX / (record->result.events + 1);
    return affordable < most ? (uint32_t) affordable : most;
}

/* Accounts for the other outages of the same kind after the start. It repeats the run for each of
 * the longest ones. The account is empty if they are a negligible share of the total. False:
 * *failure says why. Call account_clear() in any case. */
static bool find_other_outages(const struct run_record *record, const struct outage *explained,
                               struct account *account, struct failure *failure)
{
    *account = (struct account){.count = 0};
    struct outage *others = memory_array(outage_total(record), sizeof *others);
    uint32_t count = 0;
    sim_ns sum = 0;
    for (uint32_t i = 1; i < outage_total(record); i++) {
        const struct outage o = outage_of(record, i);
        if (o.kind != explained->kind || i == explained->number)
            continue;
        others[count++] = o;
        sum += o.end - o.begin;
    }
    qsort(others, count, sizeof *others, by_length);
    const bool matter = sum > (sum + explained->end - explained->begin) / NEGLIGIBLE_SHARE;
    const bool good
        = !matter
          || account_of_several(record, others, count, examined_max(record), account, failure);
    free(others);
    return good;
}

/* Always returns false, like failure_set(). */
static bool list_all(const struct run_record *record, uint64_t number, struct failure *failure)
{
    const uint32_t total = outage_total(record);
    struct arena arena = {0};
    struct builder b;
    FILE *out = builder_open(&b, &arena);
    for (uint32_t i = 0; i < total && i < LISTED_MAX; i++) {
        const struct outage o = outage_of(record, i);
        const char *lack = o.kind == OUTAGE_OF_LEADER ? "no usable leader" : "no write succeeded";
        fprintf(out, "\n  --outage %-4" PRIu32 " %14s to %14s  ", i, phrase_instant(o.begin).text,
                o.open ? "the end" : phrase_instant(o.end).text);
        wording_put(out, &record->scenario->wording,
                    i == 0 ? "the start, until the first usable leader" : lack);
    }
    if (total > LISTED_MAX)
        fprintf(out, "\n  and %" PRIu32 " more, up to --outage %" PRIu32, total - LISTED_MAX,
                total - 1);
    failure_set_user(failure, "the run has no outage %" PRIu64 ". It has these:%s", number,
                     builder_close(&b));
    arena_free(&arena);
    return false;
}

static void print_text(FILE *out, const struct run_record *record, const struct outage_explained *e)
{
    fprintf(out, "%s\n", e->summary);
    account_print(out, record->scenario, &e->account);
    chain_print(out, &e->chain);
}

static void print_json(struct json *j, struct outage outage, const struct outage_explained *e)
{
    json_begin(j, "outage", '{');
    json_number(j, "number", outage.number);
    json_text(j, "kind", outage_kind_names[outage.kind]);
    json_number(j, "begin_ns", outage.begin);
    json_number(j, "end_ns", outage.end);
    json_text(j, "summary", e->summary);
    fault_json(j, "fault", e->fault);
    blame_json(j, &e->blame);
    json_number(j, "second_share_ns", e->blame.share);
    json_end(j, '}');
    account_json(j, &e->account);
}

bool why_outage(FILE *out, struct why_screen *screen, const struct run_record *record,
                uint64_t number, uint32_t known, struct json *j, struct failure *failure)
{
    struct outage_explained explained;
    struct printed printed;
    if (number >= outage_total(record))
        return list_all(record, number, failure);
    const struct outage outage = outage_of(record, (uint32_t) number);
    bool good = outage_explain(record, outage.number, known, &explained, failure);
    if (good && j == NULL) {
        print_text(out, record, &explained);
        good = printed_find(record, (struct sim_range){outage.begin, outage.end}, PRINTED_ALL_NODES,
                            &printed, failure);
        printed_print(screen != NULL ? why_section(screen, SECTION_LOG) : out, record, &printed);
        if (screen != NULL)
            why_screen_add_outage(screen, explained.summary, explained.step_down,
                                  &explained.account);
    } else if (good) {
        json_begin(j, NULL, '{');
        print_json(j, outage, &explained);
        chain_json(j, "backwards", &explained.chain);
        why_common_json(record, j);
        json_end(j, '}');
    }
    outage_explained_clear(&explained);
    return good;
}

bool why_outage_before_more(FILE *out, const struct run_record *record, uint32_t number,
                            struct json *j, struct failure *failure)
{
    struct outage_explained explained;
    const bool good = outage_explain(record, number, NO_FAULT, &explained, failure);
    if (good && j == NULL) {
        print_text(out, record, &explained);
        fputc('\n', out);
    } else if (good) {
        print_json(j, outage_of(record, number), &explained);
    }
    outage_explained_clear(&explained);
    return good;
}

bool why_other_outages(FILE *out, const struct run_record *record, uint32_t number, struct json *j,
                       struct failure *failure)
{
    const struct outage explained = outage_of(record, number);
    struct account account;
    const bool good = find_other_outages(record, &explained, &account, failure);
    if (good && j == NULL) {
        account_print(out, record->scenario, &account);
    } else if (good && account.count > 0) {
        json_begin(j, "other_outages", '{');
        json_number(j, "count", account.other_count);
        account_json(j, &account);
        json_end(j, '}');
    }
    account_clear(&account);
    return good;
}

/* The outage in which the cluster stays down; NO_OUTAGE if it does not, or in no single outage. */
static uint32_t final_outage(const struct run_record *record)
{
    const struct run_result *r = &record->result;
    if (record->prognosis != PROGNOSIS_STAYS_DOWN)
        return NO_OUTAGE;
    if (r->outages[r->outage_count - 1].open)
        return r->outage_count - 1;
    return r->clients->outage_is_open ? outage_total(record) - 1 : NO_OUTAGE;
}

bool why_outage_is_final(const struct run_record *record, uint64_t number)
{
    const struct run_result *r = &record->result;
    return number == final_outage(record)
           || (record->prognosis == PROGNOSIS_STAYS_DOWN && r->clients->outage_is_open
               && number + 1 == outage_total(record));
}

static bool has_later_election(const struct run_record *record)
{
    const struct run_result *r = &record->result;
    for (uint32_t i = elections_of_start(r); i < r->election_count; i++)
        if (!outage_is_resumption(record, &r->elections[i]))
            return true;
    return false;
}

/* Up to this length, an election says more than the outage. None explains a stall of writes. */
static sim_ns usual_length(const struct run_record *record, const struct outage *o)
{
    const bool is_stall = o->kind == OUTAGE_OF_WRITES && outage_behind_writes(record, o) == 0;
    return is_stall ? time_scale_timeout(record->scenario) : time_scale_reach(record->scenario);
}

static bool is_near(const struct run_record *record, const struct outage *o,
                    const struct ranked_entry *cause)
{
    return cause == NULL
           || ranked_entry_overlap(cause, record, (struct sim_range){o->begin, o->end}) > 0;
}

/* The open outage counts with its whole length if that fails an expectation. */
static sim_ns length_of(const struct run_record *record, const struct outage *o)
{
    bool fails = false;
    for (uint32_t i = 0; i < record->scenario->expectation_count; i++)
        fails
            |= record->expectations[i].is_from_tail && record->expectations[i].truth == TRUTH_FALSE;
    const bool is_whole
        = fails && o->end == record->result.ended_at && record->longer.last_outage > 0;
    return is_whole ? record->longer.last_outage : o->end - o->begin;
}

static uint32_t longest_near(const struct scope *scope, const struct ranked_entry *cause)
{
    uint32_t number = NO_OUTAGE;
    sim_ns longest = 0;
    for (uint32_t i = 0; i < outage_total(scope->record); i++) {
        const struct outage o = outage_of(scope->record, i);
        const sim_ns length = length_of(scope->record, &o);
        if (length > longest && scope_has_outage(scope, &o) && is_near(scope->record, &o, cause)) {
            longest = length;
            number = i;
        }
    }
    return number;
}

uint32_t why_longest_outage(const struct scope *scope, const struct ranked_entry *cause)
{
    const uint32_t number = longest_near(scope, cause);
    return number != NO_OUTAGE ? number : longest_near(scope, NULL);
}

uint32_t why_main_outage(const struct scope *scope, const struct ranked_entry *cause)
{
    const struct run_record *record = scope->record;
    const struct run_result *r = &record->result;
    uint32_t number = final_outage(record);
    if (number != NO_OUTAGE || (cause == NULL && breakdown_applies(r)))
        return number;
    const bool ends_unstable
        = record->prognosis == PROGNOSIS_UNSTABLE && r->outages[r->outage_count - 1].open;
    if (ends_unstable && !breakdown_applies(r))
        return r->outage_count - 1; /* only this one says that outages keep returning */
    const bool has_election = has_later_election(record);
    sim_ns longest = -1;
    for (uint32_t i = outage_start_failed(record) ? 0 : 1; i < outage_total(record); i++) {
        const struct outage o = outage_of(record, i);
        const sim_ns length = length_of(record, &o);
        const bool is_long = !has_election || length > usual_length(record, &o);
        if (is_long && length > longest && scope_has_outage(scope, &o)
            && is_near(record, &o, cause)) {
            longest = length;
            number = i;
        }
    }
    return number;
}
