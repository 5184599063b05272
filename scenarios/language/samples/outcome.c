#include "scenarios/language/samples/outcome.h"

#include <math.h>

#include "scenarios/language/samples/heading.h"
#include "scenarios/language/samples/times.h"
#include "scenarios/language/text/decimal.h"

#define MILLION 1000000
#define NAME_QUOTE_MAX 40u

/* ---- Flags ----------------------------------------------------------------------------------- */

enum flag { FLAG_TEXT, FLAG_NO, FLAG_TRUE, FLAG_ONE, FLAG_OTHER_NUMBER };

static enum flag flag_of(struct slice cell)
{
    static const char *const no[] = {"false", "f", "no", NULL};
    static const char *const yes[] = {"true", "t", "yes", NULL};
    sim_ns millionths;
    if (is_any_word(cell, no))
        return FLAG_NO;
    if (is_any_word(cell, yes))
        return FLAG_TRUE;
    if (!read_scaled(cell, MILLION, MILLION, &millionths))
        return begins_with_digit(cell) ? FLAG_OTHER_NUMBER : FLAG_TEXT;
    if (millionths == 0)
        return FLAG_NO;
    return millionths == MILLION ? FLAG_ONE : FLAG_OTHER_NUMBER;
}

static bool is_set(enum flag flag)
{
    return flag == FLAG_TRUE || flag == FLAG_ONE;
}

/* ---- Columns --------------------------------------------------------------------------------- */

static const char *const successes[] = {"success", "successful", "succeeded", NULL};

/* Such a column is about a limit, or about something else than the probe of its row. */
static bool is_unrelated(struct slice name)
{
    static const char *const words[]
        = {"threshold", "limit",   "allowed", "budget",   "target", "slo",  "sla",  "within",
           "retry",     "retries", "cache",   "previous", "prev",   "last", "over", NULL};
    return has_any_word(name, words);
}

/* Whether the name has only these words, and those that add nothing, as in `probe_failed`. */
static bool has_only(struct slice name, const char *const *words)
{
    static const char *const fillers[]
        = {"is",      "was",      "has",  "flag", "probe", "probes", "packet", "packets", "pkt",
           "request", "requests", "ping", "icmp", "tcp",   "udp",    "http",   NULL};
    const bool is_phrase = has(name, " in "); /* `Loss in %`, but `loss_in` is a direction */
    for (struct slice word; (word = next_letters(&name)).length > 0;)
        if (!is_any_word(word, words) && !is_any_word(word, fillers)
            && !(is_phrase && is_word(word, "in")))
            return false;
    return true;
}

static bool ends_with_any(struct slice name, const char *const *words)
{
    struct slice last = {"", 0};
    for (struct slice word; (word = next_letters(&name)).length > 0;)
        if (!is_word(word, "flag"))
            last = word;
    return is_any_word(last, words);
}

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

/* A name can also be unclear: `dns_failed` may or may not mean that the probe got no answer. */
static struct outcome_column column_of(struct slice name)
{
    static const char *const losses[]
        = {"loss", "packetloss", "verlust", "paketverlust", "lost", "losses", "percent",
           "pct",  "percentage", "rate",    "ratio",        "avg",  "total",  NULL};
    static const char *const timeouts[] = {"timeout", NULL};
    static const char *const verbs[] = {"is", "was", "has", "flag", NULL};
    static const char *const failures[]
        = {"timeout", "timed", "out", "timedout", "failed", "fail", "failure", NULL};
    static const char *const timed[] = {"timed", NULL};
    static const char *const out[] = {"out", NULL};
    static const char *const statuses[]
        = {"status", "result", "outcome", "state", "error", "note", NULL};
    if (is_unrelated(name))
        return (struct outcome_column){.role = OUTCOME_UNRELATED};
    if (rank_as_loss(name) > 0)
        return (struct outcome_column){OUTCOME_LOSS, .is_unclear = !has_only(name, losses)};
    if (ends_with_any(name, timeouts) && !has_any_word(name, verbs))
        return (struct outcome_column){OUTCOME_TIMEOUT, .is_unclear = !has_only(name, timeouts)};
    if (ends_with_any(name, failures) && (!ends_with_any(name, out) || has_any_word(name, timed)))
        return (struct outcome_column){OUTCOME_FAILURE, .is_unclear = !has_only(name, failures)};
    if (is_word(name, "ok"))
        return (struct outcome_column){.role = OUTCOME_SUCCESS};
    if (ends_with_any(name, successes))
        return (struct outcome_column){OUTCOME_SUCCESS, .is_unclear = !has_only(name, successes)};
    const bool is_status = has_any_word(name, statuses);
    return (struct outcome_column){.role = is_status ? OUTCOME_STATUS : OUTCOME_OTHER};
}

/* Only the other cells of its column show whether a 1 is a flag, a count or a setting. */
static void note_cells(const struct text_table *t, struct outcome_columns *c)
{
    for (struct table_line row = t->first_row; table_has_line(&row); table_advance(&row)) {
        struct slice rest = row.text;
        for (uint32_t i = 0; i < OUTCOME_COLUMNS_MAX && rest.text != NULL; i++) {
            const enum flag flag = flag_of(table_take_cell(&rest, t->separator));
            c->all[i].has_no |= flag == FLAG_NO;
            c->all[i].has_other_numbers |= flag == FLAG_OTHER_NUMBER;
        }
    }
}

struct outcome_columns outcome_columns_of(const struct text_table *t, uint32_t times)
{
    struct outcome_columns c = {times, .loss = t->column_count};
    struct slice rest = t->heading.text;
    bool has_flags = false;
    unsigned best = 0;
    for (uint32_t i = 0; i < t->column_count && rest.text != NULL; i++) {
        const struct slice name = table_take_cell(&rest, t->separator);
        if (i == times)
            continue;
        const struct outcome_column column = column_of(name);
        if (i < OUTCOME_COLUMNS_MAX)
            c.all[i] = column;
        c.can_tell |= column.role > OUTCOME_UNRELATED;
        has_flags |= column.role == OUTCOME_FAILURE || column.role == OUTCOME_TIMEOUT;
        if (column.role != OUTCOME_LOSS || column.is_unclear || rank_as_loss(name) <= best)
            continue;
        best = rank_as_loss(name);
        c.loss = i;
        c.is_percent = names_percent(name);
    }
    if (has_flags)
        note_cells(t, &c);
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
    const struct slice first = next_letters(&rest);
    const bool begins_well = is_any_word(first, successes) || is_word(first, "ok");
    return is_any_word(cell, phrases) || (has_any_word(cell, words) && !begins_well);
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
    static const char *const answers[] = {"success", "ok", "received", NULL};
    if (flag_of(cell) == FLAG_NO)
        return has_any_word(name, answers);
    if (is_set(flag_of(cell)))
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

enum answer { ANSWER_CAME, ANSWER_MISSING, ANSWER_UNCLEAR };

/* What a cell says about a row whose time can be real. */
static enum answer answer_of(const struct outcome_column *column, struct slice cell)
{
    const enum answer missing = column->is_unclear ? ANSWER_UNCLEAR : ANSWER_MISSING;
    const enum flag flag = flag_of(cell);
    const bool is_one = flag == FLAG_ONE && !column->has_other_numbers;
    switch (column->role) {
    case OUTCOME_STATUS:
        if (!says_no_answer(cell))
            return ANSWER_CAME;
        return can_deny_it(cell) ? ANSWER_UNCLEAR : ANSWER_MISSING;
    case OUTCOME_SUCCESS:
        return flag == FLAG_NO ? missing : ANSWER_CAME;
    case OUTCOME_FAILURE:
        return flag == FLAG_TRUE || is_one ? missing : ANSWER_CAME;
    case OUTCOME_TIMEOUT: /* 1 can be the timeout itself */
        if (is_one && column->has_no)
            return ANSWER_UNCLEAR;
        return flag == FLAG_TRUE ? missing : ANSWER_CAME;
    case OUTCOME_LOSS:
    case OUTCOME_UNRELATED:
    case OUTCOME_OTHER:
        return ANSWER_CAME;
    }
    sim_unreachable();
}

static bool refuse_column(struct samples *s, struct slice name, const char *hint, const char *what)
{
    const int length = (int) (name.length < NAME_QUOTE_MAX ? name.length : NAME_QUOTE_MAX);
    return check_bytes(s, name)
           && refuse_line(s, hint,
                          arena_format(s->reader->arena, "%s, in the column `%.*s`", what, length,
                                       name.text));
}

static bool refuse_answer(struct samples *s, const struct outcome_column *column, struct slice name)
{
    if (column->role == OUTCOME_STATUS)
        return refuse_column(s, name, "write `ok` or `timeout` there, or remove the column",
                             "has a status that does not clearly say whether an answer came");
    return refuse_column(s, name,
                         "if it does, name the column `timed_out`, `failed` or `success`; "
                         "otherwise remove it",
                         "has a flag that can mean that no answer came");
}

/* One cell that clearly reports a failure decides. False after a refusal. */
static bool read_answer(struct samples *s, const struct text_table *t,
                        const struct outcome_columns *c, struct slice row, bool lacks_time,
                        bool *is_answered)
{
    static const struct outcome_column other = {.role = OUTCOME_OTHER};
    struct slice names = t->heading.text;
    uint32_t unclear = t->column_count;
    *is_answered = true;
    for (uint32_t i = 0; row.text != NULL && (lacks_time || c->can_tell); i++) {
        const struct slice cell = table_take_cell(&row, t->separator);
        struct slice name = table_take_cell(&names, t->separator);
        const struct outcome_column *column = i < OUTCOME_COLUMNS_MAX ? &c->all[i] : &other;
        if (i == c->times)
            continue;
        if (column->role == OUTCOME_UNRELATED) /* only the cell's own words count */
            name.length = 0;
        const enum answer answer = answer_of(column, cell);
        if (answer == ANSWER_MISSING
            || (lacks_time && (answer == ANSWER_UNCLEAR || says_failure(name, cell)))) {
            *is_answered = false;
            return true;
        }
        if (answer == ANSWER_UNCLEAR)
            unclear = i;
    }
    return unclear == t->column_count
           || refuse_answer(s, &c->all[unclear],
                            table_cell(t->heading.text, t->separator, unclear));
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

/* A column like `loss_up_pct` has only a part of the loss, so only its zeros are clear. */
static bool check_unclear_losses(struct samples *s, const struct text_table *t,
                                 const struct outcome_columns *c, struct slice row)
{
    for (uint32_t i = 0; i < OUTCOME_COLUMNS_MAX && row.text != NULL; i++) {
        struct slice cell = table_take_cell(&row, t->separator);
        cell = trimmed(cell.text, cell.length - has(cell, "%"));
        const enum flag flag = flag_of(cell);
        if (c->all[i].role == OUTCOME_LOSS && flag != FLAG_NO && flag != FLAG_TEXT)
            return refuse_column(s, table_cell(t->heading.text, t->separator, i),
                                 "name the column with the whole loss `loss_percent`, or remove "
                                 "this one",
                                 "has a loss that is not clearly that of its probes");
    }
    return true;
}

bool read_outcome(struct samples *s, const struct text_table *t, const struct outcome_columns *c,
                  struct slice row, struct outcome *into)
{
    const bool lacks_time = can_be_placeholder(table_cell(row, t->separator, c->times));
    into->loss = NAN;
    if (!read_answer(s, t, c, row, lacks_time, &into->is_answered))
        return false;
    const bool lacks_loss = c->loss == t->column_count;
    if (c->can_tell && lacks_loss && into->is_answered && !check_unclear_losses(s, t, c, row))
        return false;
    if (c->loss < t->column_count
        && !read_share(s, table_cell(row, t->separator, c->loss), c->is_percent,
                       lacks_time || !into->is_answered, &into->loss))
        return false;
    into->is_answered &= isnan(into->loss) || into->loss < 1;
    return true;
}
