#include "analysis/explain/why/outage.h"

#include <inttypes.h>

#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/explain/outage/explain.h"
#include "analysis/explain/past/printed.h"
#include "analysis/explain/tally/breakdown.h"
#include "analysis/explain/why/print.h"
#include "scenarios/language/text/wording.h"

#define LISTED_MAX 40u

static void list_one(FILE *out, const struct wording *wording, const struct outage *outage)
{
    fprintf(out, "\n  --outage %-4" PRIu32 " %14s to %14s  ", outage->number,
            phrase_instant(outage->begin).text,
            outage->open ? "the end" : phrase_instant(outage->end).text);
    wording_put(out, wording,
                outage->number == 0                ? "the start, until the first usable leader"
                : outage->kind == OUTAGE_OF_LEADER ? "no usable leader"
                                                   : "no write succeeded");
}

/* Always returns false, like failure_set(). */
static bool list_all(const struct wording *wording, const struct outages_found *found,
                     uint64_t number, struct arena *arena, struct failure *failure)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    for (uint32_t i = 0; i < found->count && i < LISTED_MAX; i++)
        list_one(out, wording, &found->all[i]);
    if (found->count > LISTED_MAX)
        fprintf(out, "\n  and %" PRIu32 " more, up to --outage %" PRIu32, found->count - LISTED_MAX,
                found->count - 1);
    const char *list = builder_close(&b);
    return arena_check(arena, failure)
           && failure_set_user(failure, "the run has no outage %" PRIu64 ". It has these:%s",
                               number, list);
}

static void print_text(const struct run_record *record, const struct outage_explained *e)
{
    text_line(e->summary);
    account_print(text_out(), record->scenario, &e->account);
    chain_print(text_out(), &e->chain);
}

static void print_json(struct json *j, const struct outage *outage,
                       const struct outage_explained *e)
{
    json_begin(j, "outage", '{');
    json_number(j, "number", outage->number);
    json_text(j, "kind", outage_kind_names[outage->kind]);
    json_number(j, "begin_ns", outage->begin);
    json_number(j, "end_ns", outage->end);
    json_text(j, "summary", e->summary);
    fault_json(j, "fault", e->fault);
    blame_json(j, &e->blame);
    json_number(j, "second_share_ns", e->blame.share);
    json_end(j, '}');
    account_json(j, &e->account);
}

/* `is_whole`: the outage is the whole answer, and no part of a longer one. */
static bool explain(const struct run_record *record, uint64_t events_max, uint64_t number,
                    uint32_t known, bool is_whole, struct json *j, struct failure *failure)
{
    struct outages_found found;
    struct outage_explained explained = {.fault = NO_FAULT};
    bool good = outages_find(record, &found) || failure_set(failure, "out of memory");
    if (good && number >= found.count)
        good
            = list_all(&record->scenario->wording, &found, number, &explained.chain.arena, failure);
    good = good
           && outage_explain(record, events_max, &found, (uint32_t) number, known, &explained,
                             failure);
    if (good && !is_whole && j != NULL) {
        print_json(j, &found.all[number], &explained);
    } else if (good && !is_whole) {
        print_text(record, &explained);
        text_line("");
    } else if (good && j == NULL) {
        const struct outage *outage = &found.all[number];
        struct printed printed;
        print_text(record, &explained);
        good = printed_find(record, events_max, outage->begin, outage->end, &printed, failure);
        printed_print(text_out(), record, &printed);
    } else if (good) {
        json_begin(j, NULL, '{');
        print_json(j, &found.all[number], &explained);
        chain_json(j, &explained.chain);
        why_common_json(record, j);
        json_end(j, '}');
    }
    outage_explained_clear(&explained);
    outages_found_clear(&found);
    return good;
}

bool why_outage(const struct run_record *record, uint64_t events_max, uint64_t number,
                uint32_t known, struct json *j, struct failure *failure)
{
    return explain(record, events_max, number, known, true, j, failure);
}

/* The outage in which the cluster stays down; NO_OUTAGE if it does not, or in no single outage. */
static uint32_t final_outage(const struct run_record *record)
{
    const struct run_result *r = &record->result;
    if (record->prognosis != PROGNOSIS_STAYS_DOWN)
        return NO_OUTAGE;
    if (r->outages[r->outage_count - 1].open)
        return r->outage_count - 1;
    return r->clients->outage_is_open ? r->outage_count + r->write_outage_count - 1 : NO_OUTAGE;
}

bool why_outage_is_final(const struct run_record *record, uint64_t number)
{
    const struct run_result *r = &record->result;
    return number == final_outage(record)
           || (record->prognosis == PROGNOSIS_STAYS_DOWN && r->clients->outage_is_open
               && number + 1 == r->outage_count + r->write_outage_count);
}

static bool has_later_election(const struct run_record *record)
{
    const struct run_result *r = &record->result;
    for (uint32_t i = elections_of_start(r); i < r->election_count; i++)
        if (!outage_is_resumption(record, &r->elections[i]))
            return true;
    return false;
}

static bool is_near(const struct ranked_entry *cause, const struct run_record *record,
                    const struct outage *outage)
{
    return cause == NULL
           || ranked_entry_overlap(cause, record, (struct sim_range){outage->begin, outage->end})
                  > 0;
}

/* Up to this length, an election says more than the outage. None explains a stall of writes. */
static sim_ns usual_length(const struct run_record *record, const struct outages_found *found,
                           const struct outage *o)
{
    const bool is_stall
        = o->kind == OUTAGE_OF_WRITES && outage_behind_writes(record, found, o) == NULL;
    return is_stall ? blame_timeout(record->scenario) : blame_reach(record->scenario);
}

bool why_main_outage(const struct run_record *record, const struct ranked_entry *cause,
                     uint32_t *number, struct failure *failure)
{
    const struct run_result *r = &record->result;
    struct outages_found found;
    *number = final_outage(record);
    if (*number != NO_OUTAGE || (cause == NULL && breakdown_applies(r)))
        return true;
    const bool ends_unstable
        = record->prognosis == PROGNOSIS_UNSTABLE && r->outages[r->outage_count - 1].open;
    if (ends_unstable && !breakdown_applies(r)) {
        *number = r->outage_count - 1; /* only this one says that outages keep returning */
        return true;
    }
    if (!outages_find(record, &found))
        return failure_set(failure, "out of memory");
    const bool has_election = has_later_election(record);
    sim_ns longest = -1;
    for (uint32_t i = outage_start_failed(record) ? 0 : 1; i < found.count; i++) {
        const struct outage *o = &found.all[i];
        const sim_ns length = o->end - o->begin;
        const bool is_long = !has_election || length > usual_length(record, &found, o);
        if (is_long && length > longest && is_near(cause, record, o)) {
            longest = length;
            *number = i;
        }
    }
    outages_found_clear(&found);
    return true;
}

bool why_outage_before_more(const struct run_record *record, uint64_t events_max, uint32_t number,
                            struct json *j, struct failure *failure)
{
    return explain(record, events_max, number, NO_FAULT, false, j, failure);
}
