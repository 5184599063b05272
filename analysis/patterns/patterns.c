#include "analysis/patterns/patterns.h"

#define PCRE2_CODE_UNIT_WIDTH 8
#include <ctype.h>
#include <pcre2.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "analysis/base/memory.h"
#include "scenarios/language/samples/samples.h"
#include "scenarios/language/text/ascii.h"

#define LINE_KIND_INFO(id, key, traits, says) {key, traits, says},
const struct line_kind_info line_kinds[LINE_KIND_COUNT] = {LINE_KINDS(LINE_KIND_INFO)};
#define LOG_REFUSAL_INFO(id, key, sentence) {key, sentence},
const struct log_refusal_info log_refusals[REFUSAL_COUNT] = {LOG_REFUSALS(LOG_REFUSAL_INFO)};

#define NAME "(?<![\\w.-])(?:\\[[\\da-f:]+\\]:)?\\w(?:[\\w.:-]{0,200}\\w)?(?![\\w-])"
const struct line_part_info line_parts[PART_COUNT] = {
    {"me", NAME, "the writer's address or id"},
    {"my_name", NAME, "the writer's name"},
    {"peer", NAME, "another member's address"},
    {"alias", NAME, "that member's id"},
    {"peer_name", NAME, "that member's name"},
    {"group", "\\w(?:[\\w./-]{0,200}\\w)?", "the name of the election"},
    {"value", "true|false|-?(?:\\d{1,3}m)?\\d{1,12}(?:\\.\\d{1,9})?(?:ms|s)?",
     "the value of a `setting`"},
    {"term", "\\d{1,18}", "the term"},
    {"hex_term", "[\\da-f]{1,8}", "the term, as a hexadecimal number"},
    {"length", "(?:[\\d.]{1,20} ?(?:ms|us|µs|ns|s|m|h))+", "the length of a stall"},
    {"port", "\\d{1,5}", "the port of {peer}, if the line has it in another place"},
};

#define TEXT(member) LOG_KEY_TEXT, offsetof(struct log_system, member)
#define FLAG(member) LOG_KEY_FLAG, offsetof(struct log_system, member)
const struct log_key log_keys[] = {
    {"then", LOG_KEY_OF_PATTERN, 0,
     "beside an event: a pattern that the writer's next line must match"},
    {"name", LOG_KEY_OF_PATTERN, 0,
     "beside `setting`: the name of the setting. Beside `foreign`: the name of the system"},
    {"value", LOG_KEY_OF_PATTERN, 0,
     "beside `setting`: the value that the line implies, if it has no {value}"},
    {"reason", LOG_KEY_OF_PATTERN, 0, "beside an event: why the failover failed; see below"},
    {"kind", LOG_KEY_OF_PATTERN, 0, "beside `error`: the kind of misconfiguration; see below"},
    {"says", LOG_KEY_OF_PATTERN, 0,
     "beside `error`: what happened to the writer, in the past tense: `ran out of disk space`"},
    {"succession", LOG_KEY_OF_PATTERN, 0,
     "beside `leads`: `true` if only a standby that takes over writes the line. Beside `leaves`: "
     "`true` if the leader has said that it gives up"},
    {"in_rollouts", LOG_KEY_OF_PATTERN, 0,
     "beside `error`: `true` if a rollout causes it for a moment. It then counts only if it goes "
     "on"},
    {"hint", LOG_KEY_OF_PATTERN, 0, "beside `reason` or `error`: a sentence about the fix"},
    {"by", TEXT(observer),
     "beside an event: what the writer is, if it only watches and cannot lead: `by: sentinel`"},
    {"bring", TEXT(bring), "which log users should provide"},
    {"library", TEXT(library),
     "the following patterns count for all systems that name this library"},
    {"patience", LOG_KEY_SECONDS, offsetof(struct log_system, max_gap),
     "lines that are further apart belong to different incidents: from 1s to 3600s"},
    {"timeout", TEXT(timeout),
     "a formula: the typical time from the leader's last message until the followers time out"},
    {"timeout_min", TEXT(timeout_min), "a formula: the shortest such time"},
    {"timeout_max", TEXT(timeout_max), "a formula: the longest such time"},
    {"interval", TEXT(interval), "a formula: the time between two messages of the leader"},
    {"lease_timeout", TEXT(lease_timeout),
     "a formula: the time until a leader that has lost quorum or its store steps down"},
    {"writes_alone", FLAG(writes_alone), "`true`: a replaced leader can write without a quorum"},
    {"fence", TEXT(fence), "the setting that prevents such writes"},
    {"quiet_timeout", FLAG(quiet_timeout),
     "`true`: the winner does not log that it timed out on the old leader"},
    {"quiet_stop", FLAG(quiet_stop), "`true`: a process can stop without logging it"},
    {"quiet_start", FLAG(quiet_start),
     "`true`: a process can start without logging it, and `stops` need not end it"},
    {"store", TEXT(store), "what users call the store of the lease: `the API server`"},
    {"slow_stop", FLAG(slow_stop),
     "`true`: a stopping leader can serve for `patience` while it tries a transfer"},
    {"quick_stop", FLAG(quick_stop), "`true`: a stopping leader triggers an election at once"},
    {"quiet_transfer", FLAG(quiet_transfer), "`true`: a leadership transfer is not always logged"},
    {"names_lost_leader", FLAG(names_lost), "`true`: a member that times out names its leader"},
    {"any_program", FLAG(any_program),
     "`true`: the logs have the errors of any program, so only those in lines about the election "
     "count"},
    {"after_start", TEXT(after_start),
     "a sentence: why a member that has started may not take part"},
    {0},
};

char log_name_character(char c)
{
    return isalnum((unsigned char) c) || (c != '\0' && strchr("._:/[]#@-", c) != NULL) ? c : '_';
}

/* A prefilter. Each pattern has an anchor: a fixed text that all its lines contain. A hash table
 * holds the last four 4-grams of each anchor, so probing every fourth byte of a line is enough. */
#define GRAM 4u
#define ANCHOR_MIN (2 * GRAM - 1)
#define ANCHOR_MAX 80u
#define MATCH_STEPS_MAX 200000u
#define USES_BEFORE_JIT 200u /* compiling to machine code takes longer than a few matches */

struct compiled {
    pcre2_code *code, *next_line;
    char anchor[ANCHOR_MAX];
    size_t anchor_length;
    int groups[PART_COUNT];
    uint64_t uses;
    const char *library;
};

struct matcher {
    struct compiled list[PATTERNS_MAX];
    /* Chains of 1 + pattern * GRAM + the distance of the group from the end of the anchor. */
    uint16_t first[1u << 16], next[PATTERNS_MAX * GRAM + 1];
    pcre2_match_data *data;
    pcre2_match_context *context;
};

static uint32_t gram_hash(const char *text)
{
    uint32_t gram;
    memcpy(&gram, text, GRAM);
    return (uint32_t) ((gram | 0x20202020u) * UINT64_C(2654435761)) >> 16;
}

/* ---- Reading --------------------------------------------------------------------------------- */

static const char *skip_to(const char *at, char last)
{
    while (at[1] != '\0' && *at != last)
        at += *at == '\\' && at[2] != '\0' ? 2 : 1;
    return at;
}

/* The anchor is the longest fixed text outside of all brackets. */
static bool find_anchor(struct compiled *c, const char *at)
{
    char run[ANCHOR_MAX];
    size_t length = 0;
    for (int depth = 0; *at != '\0'; at++) {
        bool fixed = strchr("\\()[{.*+?^$|", *at) == NULL;
        if (*at == '|' && depth == 0)
            return false;
        depth += (*at == '(') - (*at == ')');
        if (*at == '[' || *at == '{')
            at = skip_to(at, *at == '[' ? ']' : '}');
        else if (*at == '\\' && at[1] != '\0')
            fixed = !isalnum((unsigned char) *++at);
        if (!fixed || depth > 0 || at[1] == '?' || at[1] == '*' || starts_with(at + 1, "{0"))
            length = 0;
        else if (length < ANCHOR_MAX)
            run[length++] = *at;
        if (length > c->anchor_length) {
            memcpy(c->anchor, run, length);
            c->anchor_length = length;
        }
    }
    return c->anchor_length >= ANCHOR_MIN;
}

static const char *expression_of(struct reader *r, const struct yaml *value)
{
    const char *text = value->text;
    for (unsigned i = 0; i < PART_COUNT; i++) {
        char mark[16];
        (void) snprintf(mark, sizeof mark, "{%s}", line_parts[i].name);
        const char *at = strstr(text, mark);
        if (at != NULL)
            text = arena_format(r->arena, "%.*s(?<%s>%s)%s", (int) (at - text), text,
                                line_parts[i].name, line_parts[i].expression, at + strlen(mark));
    }
    return text;
}

static pcre2_code *compile(struct reader *r, const struct yaml *value)
{
    const char *text = expression_of(r, value);
    int error;
    size_t offset;
    pcre2_code *code = pcre2_compile((PCRE2_SPTR) text, PCRE2_ZERO_TERMINATED,
                                     PCRE2_CASELESS | PCRE2_NEVER_UTF, &error, &offset, NULL);
    if (code == NULL) {
        if (error == PCRE2_ERROR_HEAP_FAILED)
            memory_is_out();
        PCRE2_UCHAR message[160];
        (void) pcre2_get_error_message(error, message, sizeof message);
        complain(r, value, NULL, "wrong pattern: %s", (const char *) message);
    }
    return code;
}

static const char *text_of(const struct yaml *entry, const char *key)
{
    const struct yaml *value = yaml_find(entry, key, NULL);
    return value != NULL ? value->text : NULL;
}

static bool is_true(const struct yaml *entry, const char *key)
{
    const char *text = text_of(entry, key);
    return text != NULL && strcmp(text, "true") == 0;
}

static enum log_refusal read_refusal(struct reader *r, const struct yaml *entry)
{
    const struct yaml *value = yaml_find(entry, "reason", NULL);
    struct names names = {0};
    if (value == NULL)
        return REFUSAL_NONE;
    for (unsigned i = REFUSAL_NONE + 1; i < REFUSAL_COUNT; i++) {
        if (strcmp(value->text, log_refusals[i].key) == 0)
            return i;
        names_add(&names, log_refusals[i].key);
    }
    complain(r, value, did_you_mean(r, value->text, strlen(value->text), &names),
             "unknown reason `%.80s`", value->text);
    return REFUSAL_NONE;
}

static void read_error(struct reader *r, const struct yaml *entry, struct pattern *into)
{
    const struct yaml *kind = yaml_find(entry, "kind", NULL);
    struct misconfiguration misconfiguration = {0};
    into->says = text_of(entry, "says");
    into->in_rollouts = is_true(entry, "in_rollouts");
    if (kind == NULL || into->says == NULL)
        complain(r, entry, NULL, "an error needs the keys `kind` and `says`");
    else
        read_misconfiguration_kind(r, kind, &misconfiguration);
    into->misconfiguration = misconfiguration.kind;
}

static bool add_pattern(struct patterns *p, struct reader *r, const struct yaml *entry,
                        enum line_kind kind)
{
    const struct yaml *value = yaml_find(entry, line_kinds[kind].key, NULL);
    const struct yaml *then = yaml_find(entry, "then", NULL);
    if (p->count == PATTERNS_MAX) {
        complain(r, value, NULL, "all systems together can have at most %u patterns", PATTERNS_MAX);
        return false;
    }
    struct compiled *c = &p->matcher->list[p->count];
    p->list[p->count++] = (struct pattern){.kind = kind,
                                           .expression = expression_of(r, value),
                                           .systems = 1u << p->system_count,
                                           .setting = text_of(entry, "name"),
                                           .value = text_of(entry, "value"),
                                           .by_observer = text_of(entry, "by") != NULL,
                                           .refusal = read_refusal(r, entry),
                                           .hint = text_of(entry, "hint"),
                                           .succession = is_true(entry, "succession"),
                                           .two_lines = then != NULL};
    if (kind == LINE_ERROR)
        read_error(r, entry, &p->list[p->count - 1]);
    if ((kind == LINE_SETTING || kind == LINE_FOREIGN) && text_of(entry, "name") == NULL)
        complain(r, entry, NULL, "`%s` needs the key `name`", line_kinds[kind].key);
    if (diagnostics_any(r->diagnostics))
        return false;
    c->library = p->systems[p->system_count].library;
    c->code = compile(r, value);
    c->next_line = then != NULL ? compile(r, then) : NULL;
    if (c->code == NULL || (then != NULL && c->next_line == NULL))
        return false;
    for (unsigned i = 0; i < PART_COUNT; i++)
        c->groups[i] = pcre2_substring_number_from_name(c->code, (PCRE2_SPTR) line_parts[i].name);
    const bool is_context = (line_kinds[kind].traits & TRAIT_CONTEXT) != 0;
    if ((is_context && kind != LINE_ACTION) || find_anchor(c, value->text))
        return true;
    complain(r, value, NULL, "a pattern needs %u fixed characters in a row, outside of brackets",
             ANCHOR_MIN);
    return false;
}

static void read_seconds(struct reader *r, const struct yaml *value, sim_ns *into)
{
    char *unit;
    const long seconds = strtol(value->text, &unit, 10);
    if (seconds >= 1 && seconds <= 3600 && strcmp(unit, "s") == 0)
        *into = seconds * SECOND;
    else
        complain(r, value, NULL, "expected whole seconds from 1s to 3600s");
}

static bool read_key(struct patterns *p, struct reader *r, const struct yaml *entry,
                     const struct yaml_entry *pair)
{
    const char *name = pair->key->text;
    struct names names = {0};
    for (unsigned kind = 0; kind < LINE_KIND_COUNT; kind++) {
        if (strcmp(name, line_kinds[kind].key) == 0)
            return add_pattern(p, r, entry, kind);
        names_add(&names, line_kinds[kind].key);
    }
    const struct log_key *key = log_keys;
    for (; key->name != NULL && strcmp(name, key->name) != 0; key++)
        names_add(&names, key->name);
    void *member = (char *) &p->systems[p->system_count] + key->offset;
    if (key->name == NULL)
        complain(r, pair->key, did_you_mean(r, name, strlen(name), &names), "unknown event `%.80s`",
                 name);
    else if (key->kind == LOG_KEY_TEXT)
        *(const char **) member = pair->value->text;
    else if (key->kind == LOG_KEY_FLAG)
        *(bool *) member = strcmp(pair->value->text, "true") == 0;
    else if (key->kind == LOG_KEY_SECONDS)
        read_seconds(r, pair->value, member);
    return !diagnostics_any(r->diagnostics);
}

extern const char *const shipped_patterns[]; /* by the build: name, text, name, text, …, NULL */
static const struct yaml *read_list(struct reader *r, struct source text)
{
    struct source *source = arena_take(r->arena, sizeof *source);
    *source = text;
    const struct yaml *tree = yaml_read(r->arena, source, 0, r->diagnostics);
    if (tree == NULL || !need_kind(r, tree, YAML_MAP, "a mapping with the key `logs`"))
        return NULL;
    const struct yaml *list = yaml_find(tree, "logs", NULL);
    if (list == NULL)
        complain(r, tree, NULL, "a file of patterns needs the key `logs`");
    return list != NULL && need_kind(r, list, YAML_LIST, "a list of patterns") ? list : NULL;
}

/* NULL: the system has no patterns. */
static const struct yaml *shipped_list(struct reader *r, const char *name)
{
    const char *const *file = shipped_patterns;
    while (*file != NULL && strcmp(*file, name) != 0)
        file += 2;
    return *file != NULL ? read_list(r, (struct source){file[0], file[1], strlen(file[1])}) : NULL;
}

static bool add_system(struct patterns *p, struct reader *r, const struct system *system,
                       const struct yaml *list)
{
    if (list == NULL)
        return !diagnostics_any(r->diagnostics);
    sim_assert(p->system_count < LOG_SYSTEMS_MAX);
    p->systems[p->system_count] = (struct log_system){.system = *system,
                                                      .bring = "the log of each member",
                                                      .max_gap = 30 * SECOND,
                                                      .timeout = "1s",
                                                      .lease_timeout = "1s"};
    for (uint32_t i = 0; i < list->count; i++) {
        const struct yaml *entry = list->entries[i].value;
        if (!need_kind(r, entry, YAML_MAP, "an event and its pattern"))
            return false;
        for (uint32_t k = 0; k < entry->count; k++)
            if (!need_scalar(r, entry->entries[k].value, "a text"))
                return false;
        for (uint32_t k = 0; k < entry->count; k++)
            if (!read_key(p, r, entry, &entry->entries[k]))
                return false;
    }
    p->system_count++;
    return true;
}

/* The patterns of this file belong to no system. */
static bool add_shared(struct patterns *p, struct reader *r, const char *name)
{
    const unsigned first = p->count, systems = p->system_count;
    const bool good = add_system(p, r, &(struct system){.name = name}, shipped_list(r, name));
    for (unsigned i = first; i < p->count; i++)
        p->list[i].systems = 0;
    p->system_count = systems;
    p->systems[systems].system.name = NULL;
    return good;
}

/* The patterns of a user's own system: x.logs.yaml for ./x.yaml. NULL for a shipped system. */
static const char *own_patterns(struct reader *r, const char *system)
{
    const size_t length = strcspn(system, " ");
    size_t stem = length;
    while (stem > 0 && system[stem - 1] != '.' && system[stem - 1] != '/')
        stem--;
    if (memchr(system, '/', length) == NULL)
        return NULL;
    const size_t skipped = starts_with(system, "./") ? 2 : 0;
    const size_t end = system[stem - 1] == '.' ? stem - 1 : length;
    return arena_format(r->arena, "%.*s.logs.yaml", (int) (end - skipped), system + skipped);
}

static bool add_named_system(struct patterns *p, struct reader *r, const char *name)
{
    const struct yaml *value = system_option(r->arena, name);
    struct system system;
    if (!system_open(r, value, &system))
        return false;
    const char *own = own_patterns(r, name);
    struct slice text;
    const struct yaml *list = NULL;
    if (own == NULL || access(own, F_OK) != 0)
        list = shipped_list(r, system.name);
    else if (read_input_file(r, value, own, &text))
        list = read_list(r, (struct source){own, text.text, text.length});
    if (!add_system(p, r, &system, list))
        return false;
    if (p->system_count == 0)
        complain(
            r, value,
            own != NULL ? arena_format(
                r->arena, "write its patterns into %s; see `conclave describe log_patterns`", own)
                        : NULL,
            "Conclave cannot read the logs of %s", system.name);
    return p->system_count > 0;
}

static void index_pattern(struct patterns *p, unsigned number)
{
    struct matcher *m = p->matcher;
    const struct compiled *c = &m->list[number];
    for (unsigned i = 0; c->library != NULL && i < p->system_count; i++)
        if (p->systems[i].library != NULL && strcmp(p->systems[i].library, c->library) == 0)
            p->list[number].systems |= 1u << i;
    for (unsigned i = 0; c->anchor_length > 0 && i < GRAM; i++) {
        uint16_t *first = &m->first[gram_hash(c->anchor + c->anchor_length - GRAM - i)];
        m->next[1 + number * GRAM + i] = *first;
        *first = (uint16_t) (1 + number * GRAM + i);
    }
}

bool patterns_open(struct patterns *p, struct reader *r, const char *system)
{
    struct matcher *m = p->matcher = arena_take(r->arena, sizeof *m);
    m->data = memory_needed(pcre2_match_data_create(64, NULL));
    m->context = memory_needed(pcre2_match_context_create(NULL));
    if (system != NULL && !add_named_system(p, r, system))
        return false;
    (void) pcre2_set_match_limit(m->context, MATCH_STEPS_MAX);
    p->wanted = system != NULL ? 1 : UINT32_MAX;
    for (size_t i = 0; shipped_systems[i] != NULL; i += 2) {
        struct system shipped;
        if (system != NULL && strcmp(p->systems[0].system.name, shipped_systems[i]) == 0)
            continue;
        if (!system_read_shipped(r, shipped_systems[i], &shipped)
            || !add_system(p, r, &shipped, shipped_list(r, shipped_systems[i])))
            return false;
    }
    /* The first error that matches counts, so those of the systems come before the general ones. */
    if (!add_shared(p, r, "others") || !add_shared(p, r, "errors"))
        return false;
    for (unsigned i = 0; i < p->count; i++)
        index_pattern(p, i);
    return true;
}

void patterns_close(struct patterns *p)
{
    if (p->matcher == NULL)
        return;
    for (unsigned i = 0; i < p->count; i++) {
        pcre2_code_free(p->matcher->list[i].code);
        pcre2_code_free(p->matcher->list[i].next_line);
    }
    pcre2_match_data_free(p->matcher->data);
    pcre2_match_context_free(p->matcher->context);
}

/* ---- Matching -------------------------------------------------------------------------------- */

unsigned sorted_insert(uint16_t *set, unsigned count, unsigned most, uint16_t value)
{
    unsigned at = 0;
    while (at < count && set[at] < value)
        at++;
    if (count == most || (at < count && set[at] == value))
        return count;
    memmove(set + at + 1, set + at, (count - at) * sizeof *set);
    set[at] = value;
    return count + 1;
}

unsigned patterns_select(const struct patterns *p, struct span line,
                         uint16_t found[PATTERNS_PER_LINE_MAX])
{
    const struct matcher *m = p->matcher;
    unsigned count = 0;
    for (size_t at = 0; at + GRAM <= line.length; at += GRAM)
        for (unsigned link = m->first[gram_hash(line.text + at)]; link != 0; link = m->next[link]) {
            const struct compiled *c = &m->list[(link - 1) / GRAM];
            const size_t end = at + GRAM + (link - 1) % GRAM;
            if (end > line.length || end < c->anchor_length)
                continue;
            const char *text = line.text + end - c->anchor_length;
            if ((*text | 0x20) == (*c->anchor | 0x20)
                && strncasecmp(text, c->anchor, c->anchor_length) == 0)
                count
                    = sorted_insert(found, count, PATTERNS_PER_LINE_MAX, (uint16_t) (c - m->list));
        }
    return count;
}

static int match(struct patterns *p, const pcre2_code *code, struct span line, size_t offset)
{
    const int groups = pcre2_match(code, (PCRE2_SPTR) line.text, line.length, offset,
                                   PCRE2_NOTEMPTY, p->matcher->data, p->matcher->context);
    if (groups == PCRE2_ERROR_NOMEMORY)
        memory_is_out();
    return groups;
}

bool patterns_match(struct patterns *p, unsigned number, struct span line, size_t *offset,
                    struct span parts[PART_COUNT])
{
    struct compiled *c = &p->matcher->list[number];
    if (++c->uses == USES_BEFORE_JIT) /* if this fails, PCRE2 goes on with its interpreter */
        (void) pcre2_jit_compile(c->code, PCRE2_JIT_COMPLETE);
    const int groups = match(p, c->code, line, *offset);
    if (groups <= 0)
        return false;
    const size_t *at = pcre2_get_ovector_pointer(p->matcher->data);
    for (unsigned i = 0; i < PART_COUNT; i++) {
        const size_t k = 2 * (size_t) c->groups[i];
        parts[i] = c->groups[i] > 0 && c->groups[i] < groups && at[k] != PCRE2_UNSET
                       ? (struct span){line.text + at[k], at[k + 1] - at[k]}
                       : (struct span){"", 0};
    }
    const char *implied = p->list[number].value;
    if (implied != NULL)
        parts[PART_VALUE] = (struct span){implied, strlen(implied)};
    *offset = at[1];
    return true;
}

bool patterns_continue(struct patterns *p, unsigned number, struct span next_line)
{
    return match(p, p->matcher->list[number].next_line, next_line, 0) > 0;
}

const struct yaml *system_option(struct arena *arena, const char *text)
{
    struct yaml *node = arena_take(arena, sizeof *node);
    struct source *source = arena_take(arena, sizeof *source);
    *source = (struct source){"--system", text, strlen(text)};
    *node = (struct yaml){.kind = YAML_SCALAR,
                          .source = source,
                          .end = strlen(text),
                          .line = 1,
                          .column = 1,
                          .text = text,
                          .length = strlen(text)};
    return node;
}
