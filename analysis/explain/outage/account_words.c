/* Puts the account of an outage into words, and prints it. */
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/join.h"
#include "analysis/explain/election/chain.h"
#include "analysis/explain/election/wait_words.h"
#include "analysis/explain/outage/account.h"
#include "analysis/record/phrase_node.h"
#include "scenarios/language/text/wording.h"

#define SUBJECT "{node} "

static void put_nodes(FILE *out, const struct scenario *s, const struct outage_part *part)
{
    if (part->node_count > PART_NODES_MAX) {
        fputs("several nodes", out);
        return;
    }
    for (uint32_t i = 0; i < part->node_count; i++)
        fprintf(out, "%s%s", join_separator(i, part->node_count, " and "),
                phrase_node(s, part->nodes[i]).text);
}

/* Whether the same wait also has a part before the first candidacy. */
static bool is_repeated(const struct account *account, const struct outage_part *part)
{
    if (!part->is_after_candidacy)
        return false;
    for (const struct outage_part *other = account->parts; other < account->parts + account->count;
         other++)
        if (other->kind == PART_WAIT && other->timer == part->timer && other->words == part->words
            && !other->is_after_candidacy)
            return true;
    return false;
}

static void put_wait(FILE *out, const struct scenario *s, const struct outage_part *part)
{
    if (part->words == NULL) {
        put_nodes(out, s, part);
        fprintf(out, " waited for the timer `%s`", s->algorithm->timers[part->timer]);
        return;
    }
    const bool has_subject = strncmp(part->words, SUBJECT, strlen(SUBJECT)) == 0;
    if (has_subject) {
        put_nodes(out, s, part);
        fputc(' ', out);
    }
    wait_put(out, s, part->owner, part->words + (has_subject ? strlen(SUBJECT) : 0));
}

/* The words before a part's nodes, and after them. */
static const struct {
    const char *before, *after, *setting;
} words_of_kinds[] = {
    [PART_RETRANSMISSIONS]
    = {"TCP retransmitted messages between ", .after = ", with exponential back-off"},
    [PART_HOLD] = {"the network held back messages between ", .after = ""},
    [PART_BUSY] = {"messages between ", .after = " waited at a busy receiver"},
    [PART_WARM_UP] = {"", " warmed up", "workload.warm_up"},
    [PART_KILLED_WARM_UP]
    = {"warm-up of ", ", until the watchdog killed the process", "workload.watchdog"},
    [PART_FAILED_WARM_UP] = {"unfinished warm-up of ", .after = ""},
    [PART_HANG] = {"", .after = " kept the role, but the work hung"},
    [PART_DISK] = {"", .after = " waited for the disk"},
    [PART_PAUSE] = {"the pause of ", .after = ""},
    [PART_PROCESS] = {"the start or the shutdown of ", .after = ""},
    [PART_HINDERED] = {"no election succeeded while the fault lasted", .after = ""},
    [PART_UNDECIDED] = {"no election was decided", .after = ""},
    [PART_WITH_LEADER] = {"there was a usable leader, but no write succeeded", .after = ""},
    [PART_REST] = {"the rest", .after = ""},
};

static void put_until(FILE *out, const char *before, const struct run_record *record,
                      const struct outage_part *part)
{
    const bool began = record->result.faults[part->fault].begin >= part->begin + part->duration;
    fprintf(out, "%suntil %s %s", before, fault_occurrence_name(record, part->fault).text,
            began ? "began" : "ended");
}

static void put_part(FILE *out, const struct run_record *record, const struct outage_part *part)
{
    const struct scenario *s = record->scenario;
    switch (part->kind) {
    case PART_WAIT:
        put_wait(out, s, part);
        return;
    case PART_UNTIL_FAULT:
        put_until(out, "", record, part);
        return;
    case PART_OBSTACLE:
        fputs(part->words, out);
        if (part->fault != NO_FAULT)
            put_until(out, ", ", record, part);
        return;
    case PART_UNEXAMINED:
        fprintf(out, "%s not examined, because the number of runs is limited",
                phrase_counted(part->pieces, "outage").text);
        return;
    case PART_ROUNDS:
        wording_print(out, &s->wording, "%s produced no usable leader",
                      phrase_counted(part->pieces, "election round").text);
        return;
    case PART_MESSAGES:
        fprintf(out, "%s between ", phrase_counted(part->pieces, "message").text);
        put_nodes(out, s, part);
        break;
    case PART_NO_QUORUM:
        wording_put(out, &s->wording, "no usable leader was possible: ");
        wording_put(out, &s->wording, part->words);
        if (part->has_more_faults)
            fprintf(out, ", repeatedly after %s", fault_name(record, part->fault).text);
        else if (part->fault != NO_FAULT)
            fprintf(out, ", after %s", fault_occurrence_name(record, part->fault).text);
        return;
    default:
        wording_put(out, &s->wording, words_of_kinds[part->kind].before);
        put_nodes(out, s, part);
        fputs(words_of_kinds[part->kind].after, out);
        if (words_of_kinds[part->kind].setting != NULL)
            fprintf(out, " (`%s`)", words_of_kinds[part->kind].setting);
    }
    if (part->fault != NO_FAULT)
        fprintf(out, " (%s)", fault_occurrence_name(record, part->fault).text);
}

void account_put_into_words(struct account *account, const struct run_record *record)
{
    for (size_t i = 0; i < account->count; i++) {
        struct outage_part *part = &account->parts[i];
        struct builder b;
        put_part(builder_open(&b, &account->arena), record, part);
        const char *text = builder_close(&b);
        /* A plug-in's `silence` is a whole sentence. */
        const size_t length = strlen(text) - (*text != '\0' && text[strlen(text) - 1] == '.');
        part->what = arena_format(&account->arena, "%.*s%s", (int) length, text,
                                  is_repeated(account, part) ? ", after the first candidacy" : "");
        if (part->kind == PART_WAIT && part->words != NULL)
            part->setting = wait_setting(record->scenario, part->words);
        else if (part->kind != PART_OBSTACLE)
            part->setting = words_of_kinds[part->kind].setting;
    }
}

/* Whether one fault takes all but "the rest". That needs no heading. */
static bool is_one_fault(const struct account *account)
{
    const size_t named = account->count - (account->parts[account->count - 1].kind == PART_REST);
    return named == 1 && account->parts[0].fault != NO_FAULT;
}

const char *account_lack(const struct account *account)
{
    return account->is_of_writes ? "writes" : account->had_leader ? "a usable leader" : "a leader";
}

void account_print(FILE *out, const struct scenario *scenario, const struct account *account)
{
    const bool says_nothing
        = account->count == 1 && account->other_count == 0
          && (account->parts[0].kind == PART_REST || account->parts[0].kind == PART_UNDECIDED);
    if (account->count == 0 || says_nothing)
        return;
    sim_ns length = 0;
    int width = 0;
    for (size_t i = 0; i < account->count; i++) {
        const int own = (int) strlen(phrase_time(account->parts[i].duration).text);
        width = own > width ? own : width;
        length += account->parts[i].duration;
    }
    char words[WORDING_TEXT_MAX];
    const char *lack = wording_text(words, &scenario->wording, account_lack(account));
    if (account->other_count > 0)
        fprintf(out, "\n%s without %s in %s\n", phrase_time(length).text, lack,
                phrase_counted(account->other_count, "other outage").text);
    else if (!is_one_fault(account))
        fprintf(out, "\n%s without %s\n", phrase_time(length).text, lack);
    for (size_t i = 0; i < account->count; i++)
        fprintf(out, "  %*s  %s\n", width, phrase_time(account->parts[i].duration).text,
                account->parts[i].what);
}

void account_json(struct json *j, const struct account *account)
{
    static const char *const kinds[] = {
        [PART_WAIT] = "wait",
        [PART_MESSAGES] = "messages",
        [PART_RETRANSMISSIONS] = "retransmissions",
        [PART_HOLD] = "hold",
        [PART_BUSY] = "busy",
        [PART_WARM_UP] = "warm_up",
        [PART_KILLED_WARM_UP] = "killed_warm_up",
        [PART_FAILED_WARM_UP] = "failed_warm_up",
        [PART_HANG] = "hang",
        [PART_DISK] = "disk",
        [PART_PAUSE] = "pause",
        [PART_PROCESS] = "process",
        [PART_NO_QUORUM] = "no_quorum",
        [PART_OBSTACLE] = "obstacle",
        [PART_HINDERED] = "hindered",
        [PART_ROUNDS] = "rounds",
        [PART_UNTIL_FAULT] = "until_fault",
        [PART_UNDECIDED] = "undecided",
        [PART_WITH_LEADER] = "with_leader",
        [PART_UNEXAMINED] = "unexamined",
        [PART_REST] = "rest",
    };
    json_begin(j, "outage_parts", '[');
    for (size_t i = 0; i < account->count; i++) {
        json_begin(j, NULL, '{');
        json_number(j, "duration_ns", account->parts[i].duration);
        json_text(j, "kind", kinds[account->parts[i].kind]);
        json_text(j, "what", account->parts[i].what);
        json_text(j, "setting", account->parts[i].setting);
        json_end(j, '}');
    }
    json_end(j, ']');
}
