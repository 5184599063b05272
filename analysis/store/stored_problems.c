#include "analysis/store/stored_problems.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/phrase.h"

/* The places of the columns in the query of RUN_ROWS_PROBLEMS. */
enum { KIND = 1, COUNT, AT, TIME, LONGEST, UNFINISHED, REMAINING, BY_DESIGN, DETAIL, WHOLE };

static const char *const down_names[] = {[DOWN_NO_LEADER] = "no_leader",
                                         [DOWN_NO_WRITES] = "no_writes",
                                         [DOWN_NEVER_LED] = "never_led",
                                         [DOWN_UNREADABLE] = "unreadable",
                                         [DOWN_UNSTABLE] = "restless"};
#define DOWN_COUNT (sizeof down_names / sizeof *down_names)

/* The overlaps of many leaders in a very long run can add up to more than an integer holds. */
static int64_t nanoseconds(double seconds)
{
    return llround(fmin(seconds * 1e9, 9e18));
}

/* The keys in the detail of split_brain, which is JSON. */
#define STALE_WRITES "\"stale_writes\": "
#define STALE_INCIDENTS "\"stale_incidents\": "
#define KEEPS_ADDRESS "\"keeps_address\": "

static void write_split_brain(struct row *row, const struct problem *h)
{
    char text[128];
    (void) snprintf(
        text, sizeof text, "{" STALE_WRITES "%" PRIu64 ", " STALE_INCIDENTS "%" PRIu64 "%s}",
        h->stale_writes, h->stale_incidents, h->keeps_address ? ", " KEEPS_ADDRESS "1" : "");
    row_copied_text(row, text);
}

/* The key in the detail of leader_changes. */
#define SAME_LEADER "\"same_leader\": "

/* The details of an outage that lasts to the end. */
#define WITH_QUORUM "quorum"
#define WITHOUT_QUORUM "no_quorum"

static bool is_text(const char *detail, const char *text)
{
    return detail != NULL && strcmp(detail, text) == 0;
}

/* 0 if there is no detail, or if it lacks the key. */
static uint64_t number_in(const char *detail, const char *key)
{
    const char *found = detail != NULL ? strstr(detail, key) : NULL;
    return found != NULL ? strtoull(found + strlen(key), NULL, 10) : 0;
}

static void write_problem(struct rows *rows, const char *kind, const struct problem *h,
                          const char *down)
{
    struct row row = row_begin(rows, TABLE_HARM);
    row_fixed_text(&row, kind);
    row_integer(&row, (int64_t) h->count);
    row_integer(&row, h->at);
    row_integer(&row, nanoseconds(h->seconds));
    row_integer(&row, nanoseconds(h->longest));
    row_integer(&row, (int64_t) h->unfinished);
    row_integer(&row, nanoseconds(h->remaining));
    row_integer(&row, h->by_design);
    if (down != NULL)
        row_fixed_text(&row, down);
    else if (h->stale_incidents > 0 || h->keeps_address)
        write_split_brain(&row, h);
    else if (h->same_leader > 0)
        row_copied_text(&row, phrase_format("{" SAME_LEADER "%" PRIu64 "}", h->same_leader).text);
    else if (h->with_quorum + h->without_quorum > 0)
        row_fixed_text(&row, h->with_quorum > 0 ? WITH_QUORUM : WITHOUT_QUORUM);
    else
        row_null(&row);
    row_end(&row);
}

void stored_problems_put_last_outage(struct row *row, const struct problems *problems)
{
    const double whole = problems->of[PROBLEM_OUTAGE].whole;
    row_time(row, whole == 0 ? TIME_NONE : nanoseconds(whole));
}

void stored_problems_write(struct rows *rows, const struct problems *problems)
{
    if (problems_worst(problems) == PROBLEM_COUNT)
        write_problem(rows, "none", &(struct problem){0}, NULL);
    for (unsigned kind = 0; kind < PROBLEM_COUNT; kind++)
        if (problems_have(problems, kind))
            write_problem(rows, problem_kind_keys[kind], &problems->of[kind],
                          kind == PROBLEM_STAYS_DOWN ? down_names[problems->down] : NULL);
}

/* `count` if the text is none of the names. */
static unsigned place_of(const char *text, const char *const *names, unsigned count)
{
    for (unsigned i = 0; text != NULL && i < count; i++)
        if (strcmp(names[i], text) == 0)
            return i;
    return count;
}

bool stored_problems_next(struct run_rows *rows, int64_t run, uint64_t seed,
                          struct problems *problems)
{
    *problems = (struct problems){0};
    for (const struct database_row *row; (row = run_rows_next(rows, run)) != NULL;) {
        const unsigned kind = place_of(row_text(row, KIND), problem_kind_keys, PROBLEM_COUNT);
        const char *detail = row_text(row, DETAIL);
        const unsigned down = place_of(detail, down_names, DOWN_COUNT);
        problems->runs = 1;
        if (down < DOWN_COUNT)
            problems->down = down;
        problems->unstable_runs += down == DOWN_UNSTABLE;
        if (kind < PROBLEM_COUNT)
            problems->of[kind]
                = (struct problem){.runs = 1,
                                   .count = (uint64_t) row_number(row, COUNT),
                                   .seconds = row_real(row, TIME) / 1e9,
                                   .longest = row_real(row, LONGEST) / 1e9,
                                   .unfinished = (uint64_t) row_number(row, UNFINISHED),
                                   .remaining = row_real(row, REMAINING) / 1e9,
                                   .at = row_number(row, AT),
                                   .seed = seed,
                                   .by_design = row_number(row, BY_DESIGN) != 0,
                                   .keeps_address = number_in(detail, KEEPS_ADDRESS) != 0,
                                   .with_quorum = is_text(detail, WITH_QUORUM),
                                   .without_quorum = is_text(detail, WITHOUT_QUORUM),
                                   .whole = kind == PROBLEM_OUTAGE ? row_real(row, WHOLE) / 1e9 : 0,
                                   .same_leader = number_in(detail, SAME_LEADER),
                                   .stale_writes = number_in(detail, STALE_WRITES),
                                   .stale_incidents = number_in(detail, STALE_INCIDENTS)};
    }
    return problems->runs > 0;
}
