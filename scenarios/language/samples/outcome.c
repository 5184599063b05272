#include "scenarios/language/samples/outcome.h"

#include <math.h>

#include "scenarios/language/samples/heading.h"
#include "scenarios/language/samples/times.h"
#include "scenarios/language/text/decimal.h"

#define STATUS_COLUMNS_MAX 64u
#define MILLION 1000000

static const char *const no[] = {"false", "f", "no", "0", NULL};

/* ---- Columns --------------------------------------------------------------------------------- */

static bool names_percent(struct slice name)
{
    static const char *const words[] = {"percent", "percentage", "pct", NULL};
    return has(name, "%") || has_any_word(name, words);
}

/* Of `lost`, `loss` and `loss_pct`, a later one is less likely to be a count. 0: no loss. */
static unsigned rank_as_loss(struct slice name)
{
    static const char *const shares[] = {"loss", "packetloss", "verlust", "paketverlust", NULL};
    static const char *const counts[] = {"lost", "losses", NULL};
    const bool is_share = has_any_word(name, shares);
    if ((!is_share && !has_any_word(name, counts)) || unit_in_name(name) != NULL)
        return 0;
    return names_percent(name) ? 3 : 1 + is_share;
}

static bool names_timeouts(struct slice name)
{
    static const char *const words[] = {"timeout", "timed", "timedout", "failed", NULL};
    return has_any_word(name, words) && unit_in_name(name) == NULL;
}

static bool names_success(struct slice name)
{
    static const char *const words[] = {"success", "successful", "succeeded", NULL};
    return has_any_word(name, words) || is_word(name, "ok");
}

struct outcome_columns outcome_columns_of(const struct text_table *t, uint32_t times)
{
    static const char *const statuses[]
        = {"status", "result", "outcome", "state", "error", "note", NULL};
    struct outcome_columns c = {times, .loss = t->column_count};
    struct slice rest = t->heading.text;
    for (uint32_t column = 0, best = 0; column < t->column_count && rest.text != NULL; column++) {
        const struct slice name = table_take_cell(&rest, t->separator);
        if (column == times)
            continue;
        if (column < STATUS_COLUMNS_MAX && has_any_word(name, statuses))
            c.statuses |= UINT64_C(1) << column;
        if (column < STATUS_COLUMNS_MAX && names_timeouts(name))
            c.timeouts |= UINT64_C(1) << column;
        if (column < STATUS_COLUMNS_MAX && names_success(name))
            c.successes |= UINT64_C(1) << column;
        if (rank_as_loss(name) > best) {
            best = rank_as_loss(name);
            c.loss = column;
            c.is_percent = names_percent(name);
        }
    }
    return c;
}

/* ---- Answers --------------------------------------------------------------------------------- */

static bool says_no_answer(struct slice cell)
{
    static const char *const words[]
        = {"timeout", "timed", "timedout", "etimedout", "lost", "unreachable", NULL};
    static const char *const phrases[]
        = {"no reply", "no answer", "no response", "time out", "fail", "failed", "failure", NULL};
    struct slice rest = cell;
    return is_any_word(cell, phrases)
           || (has_any_word(cell, words) && !names_success(next_letters(&rest)));
}

/* `no timeout`, `1 of 5 lost` and `timeout=5s` have such words, too. */
static bool can_deny_it(struct slice cell)
{
    static const char *const denials[] = {"no", "not", "never", "without", "false", NULL};
    static const char *const timeouts[] = {"timeout", "timed", "timedout", NULL};
    static const char *const lost[] = {"lost", NULL};
    if (has_any_word(cell, lost))
        return has_any_word(cell, denials) || has_digit(cell);
    return has_any_word(cell, timeouts)
           && (has_any_word(cell, denials) || slice_begins(cell, "0 ") || has(cell, "timeout="));
}

/* An answer such as `error` has a real time, too. So these cells count only beside a 0. */
static bool says_failure(struct slice name, struct slice cell)
{
    static const char *const failures[] = {"fail", "failed", "failure", "error", NULL};
    static const char *const successes[] = {"success", "ok", "received", NULL};
    static const char *const yes[] = {"true", "t", "yes", "1", NULL};
    if (is_any_word(cell, no))
        return has_any_word(name, successes);
    if (is_any_word(cell, yes))
        return unit_in_name(name) == NULL && (says_no_answer(name) || has_any_word(name, failures));
    return says_no_answer(cell) || is_any_word(cell, failures);
}

/* Programs write 0 or -1 where they have no time. */
static bool can_be_placeholder(struct slice time)
{
    struct decimal number;
    const char *why;
    size_t at;
    if (!read_decimal(time.text, time.length, true, &number, &at, &why))
        return time.length == 0 || reports_loss(time);
    return number.negative || (number.whole == 0 && number.fraction == 0);
}

/* In a column `timeout`, 1 can be the timeout itself, and in `failed` a count. */
static bool marks_timeout(struct slice name, struct slice cell)
{
    static const char *const yes[] = {"true", "t", "yes", NULL};
    static const char *const flags[]
        = {"timed_out", "timed out", "timed-out", "timedout", "is_timed_out", NULL};
    return is_any_word(cell, yes) || (is_word(cell, "1") && is_any_word(name, flags));
}

/* *is_clear becomes false if a status can also mean the opposite. */
static bool is_answered(const struct text_table *t, const struct outcome_columns *c,
                        struct slice row, bool lacks_time, bool *is_clear)
{
    struct slice names = t->heading.text;
    const bool can_tell = lacks_time || (c->statuses | c->timeouts | c->successes) != 0;
    for (uint32_t column = 0; row.text != NULL && can_tell; column++) {
        const struct slice cell = table_take_cell(&row, t->separator);
        const struct slice name
            = names.text != NULL ? table_take_cell(&names, t->separator) : names;
        const uint64_t bit = column < STATUS_COLUMNS_MAX ? UINT64_C(1) << column : 0;
        if ((c->statuses & bit) != 0 && says_no_answer(cell)) {
            *is_clear = lacks_time || !can_deny_it(cell);
            return false;
        }
        if ((c->successes & bit) != 0 && is_any_word(cell, no))
            return false;
        if ((c->timeouts & bit) != 0 && marks_timeout(name, cell))
            return false;
        if (lacks_time && says_failure(name, cell) && column != c->times)
            return false;
    }
    return true;
}

/* ---- Losses ---------------------------------------------------------------------------------- */

/* A column like `lost` can also mark single probes, with 1 or `true` in the rows without a time. */
static bool read_share(struct samples *s, struct slice cell, bool is_percent, bool lacks_time,
                       double *share)
{
    static const char *const none[] = {"false", "f", "no", NULL};
    static const char *const all[] = {"true", "t", "yes", "1", "1.0", NULL};
    const bool has_sign = cell.length > 0 && cell.text[cell.length - 1] == '%';
    const struct slice number = trimmed(cell.text, cell.length - has_sign);
    sim_ns millionths = 0;
    if (!is_percent && lacks_time && (is_any_word(cell, all) || says_no_answer(cell))) {
        *share = 1;
        return true;
    }
    if (cell.length == 0 && !lacks_time) /* spreadsheets leave a zero blank */
        *share = 0;
    if (cell.length == 0 || is_lost(cell))
        return true;
    const bool is_number = read_scaled(number, MILLION / 100, MILLION, &millionths);
    const bool is_clear = has_sign || is_percent || millionths == 0;
    if (is_number ? !is_clear : !is_any_word(cell, none))
        return check_bytes(s, cell)
               && refuse_line(s,
                              "write it like `15%`, name a column of percentages `loss_percent`, "
                              "or remove the column",
                              "has a loss that is not clearly a percentage from 0% to 100%");
    *share = (double) millionths / MILLION;
    return true;
}

bool read_outcome(struct samples *s, const struct text_table *t, const struct outcome_columns *c,
                  struct slice row, struct outcome *into)
{
    const bool lacks_time = can_be_placeholder(table_cell(row, t->separator, c->times));
    bool is_clear = true;
    *into = (struct outcome){is_answered(t, c, row, lacks_time, &is_clear), NAN};
    if (!is_clear)
        return refuse_line(s, "write `ok` or `timeout` there, or remove the column",
                           "has a status that does not clearly say whether an answer came");
    if (c->loss < t->column_count
        && !read_share(s, table_cell(row, t->separator, c->loss), c->is_percent,
                       lacks_time || !into->is_answered, &into->loss))
        return false;
    into->is_answered &= isnan(into->loss) || into->loss < 1;
    return true;
}
