#include "analysis/runner/summary/own_words.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/record/origins.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/describe.h"
#include "scenarios/language/systems/translation.h"
#include "scenarios/language/text/wording.h"
#include "sim/cluster/needs.h"

#define PIECE_MAX 256

const struct algorithm_words *own_words(const struct scenario *s)
{
    static const struct algorithm_words none = {.timers = NULL};
    return s->algorithm->words != NULL ? s->algorithm->words : &none;
}

struct timer_words own_words_of_timer(const struct scenario *s, uint32_t timer)
{
    const char *name = s->algorithm->timers[timer];
    const struct timer_words *t = own_words(s)->timers;
    if (t == NULL)
        return (struct timer_words){.timer = name};
    for (; t->timer != NULL; t++)
        if (strcmp(t->timer, name) == 0)
            return *t;
    return (struct timer_words){.timer = name, .event = "a timer of {node} fired"};
}

bool own_words_have_terms(const struct scenario *s)
{
    return !own_words(s)->without_terms || s->wording.own[WORDING_TERM][0] != '\0'
           || s->workload.guard == GUARD_FENCING;
}

bool own_words_yield_to_terms(const struct scenario *s)
{
    return own_words_have_terms(s) && !needs_no_votes(s);
}

bool own_words_hide_step_down(const struct scenario *s, enum step_down_reason reason)
{
    const struct plugin_origin *origin = plugin_origin_of(s);
    if (origin == NULL || !origin->is_server || own_words_have_terms(s))
        return false;
    return reason == STEP_DOWN_HIGHER_TERM
           || (reason == STEP_DOWN_LOST_QUORUM && !origin->logs_quorum);
}

void own_words_put_term(FILE *out, const struct scenario *s, const char *before, uint64_t term)
{
    if (own_words_have_terms(s))
        wording_print(out, &s->wording, "%s term %" PRIu64, before, term);
}

/* ---- Settings -------------------------------------------------------------------------------- */

static const struct yaml *formula_of(const struct translation *t, const char *option)
{
    const struct yaml *options = t == NULL ? NULL : yaml_find(t->system->file, "options", NULL);
    return options == NULL ? NULL : yaml_find(options, option, NULL);
}

const struct setting *own_words_setting(const struct scenario *s, const char *option)
{
    const struct translation *t = scenario_translation(s);
    const struct yaml *formula = formula_of(t, option);
    const char *text = formula == NULL ? NULL : system_value_of(t->system, formula)->text;
    const struct setting *found = NULL;
    for (uint32_t i = 0; text != NULL && i < t->setting_count; i++) {
        const struct setting *setting = &t->settings[i];
        if (strstr(text, setting->name) == NULL)
            continue;
        if (strcmp(setting->name, option) == 0)
            return setting;
        /* A shorter time in the formula, such as a tick, only rounds the longer one. */
        if (found == NULL || setting->value.number > found->value.number)
            found = setting;
    }
    return found;
}

const char *own_words_upgrade(const struct scenario *s, const char *option, const char *value)
{
    const struct translation *t = scenario_translation(s);
    const struct yaml *formula = formula_of(t, option);
    if (formula == NULL || system_value_of(t->system, formula) == formula)
        return NULL;
    bool later = false;
    for (uint32_t i = 0; i < formula->count; i++) {
        const struct yaml *then = formula->entries[i].value;
        if (later && then->text != NULL && (then->text[0] == '{' || strcmp(then->text, value) == 0))
            return formula->entries[i].key->text;
        later |= then == system_value_of(t->system, formula);
    }
    return NULL;
}

/* `text` begins with a brace. */
static const struct field *option_at(const struct algorithm *a, const char *text)
{
    for (uint32_t i = 0; i < a->option_count; i++) {
        size_t length = strlen(a->options[i].name);
        if (strncmp(text + 1, a->options[i].name, length) == 0 && text[length + 1] == '}')
            return &a->options[i];
    }
    return NULL;
}

/* Zero if the option is neither a time nor a count. */
static struct sim_range value_of(const struct field *option, const void *config)
{
    const void *at = (const char *) config + option->offset;
    if (option->type == FIELD_RANGE)
        return *(const struct sim_range *) at;
    int64_t value = option->type == FIELD_DURATION ? *(const sim_ns *) at
                    : option->type == FIELD_COUNT  ? *(const uint32_t *) at
                                                   : 0;
    return (struct sim_range){value, value};
}

static void put_duration(FILE *out, sim_ns time)
{
    fprintf(out, time < SECOND ? "%.6g ms" : "%.6g s", (double) time / (time < SECOND ? 1e6 : 1e9));
}

static void put_value(FILE *out, const struct field *option, const void *config)
{
    if (option->type != FIELD_DURATION && option->type != FIELD_RANGE) {
        char text[PIECE_MAX];
        field_write(text, sizeof text, option, config, NULL);
        fputs(text, out);
        return;
    }
    struct sim_range value = value_of(option, config);
    put_duration(out, value.min);
    if (value.max > value.min) {
        fputs(" to ", out);
        put_duration(out, value.max);
    }
}

/* "ttl (30 s)", or "5 s (from raft_multiplier)" if the system computes the value. */
static void put_option(FILE *out, const struct scenario *s, node_id node,
                       const struct field *option)
{
    const void *config = s->configs[node];
    const struct translation *t = scenario_translation(s);
    const struct setting *setting = own_words_setting(s, option->name);
    if (t == NULL || (setting != NULL && setting->value.number == value_of(option, config).max)) {
        fprintf(out, "%s (", t == NULL ? option->name : setting->name);
        put_value(out, option, config);
        fputc(')', out);
        return;
    }
    put_value(out, option, config);
    if (setting != NULL)
        fprintf(out, " (from %s)", setting->name);
}

void own_words_put(FILE *out, const struct scenario *s, node_id node, const char *text)
{
    while (*text != '\0') {
        char piece[PIECE_MAX];
        const struct field *option = *text == '{' ? option_at(s->algorithm, text) : NULL;
        if (option != NULL) {
            put_option(out, s, node, option);
            text += strlen(option->name) + 2;
        } else if (strncmp(text, "{node}", strlen("{node}")) == 0) {
            write_node_of(piece, node, s);
            fputs(piece, out);
            text += strlen("{node}");
        } else {
            (void) snprintf(piece, sizeof piece, "%.*s", 1 + (int) strcspn(text + 1, "{"), text);
            wording_put(out, &s->wording, piece);
            text += strlen(piece);
        }
    }
}

sim_ns own_words_time(const struct scenario *s, node_id node, const char *text)
{
    sim_ns product = 1;
    for (; (text = strchr(text, '{')) != NULL; text++) {
        const struct field *option = option_at(s->algorithm, text);
        if (option != NULL
            && __builtin_mul_overflow(product, value_of(option, s->configs[node]).min, &product))
            return SIM_FOREVER;
    }
    return product;
}

const char *own_words_of_zero(const struct scenario *s, const char *key, const char *value)
{
    const char *name = strrchr(key, '.');
    const struct field *option
        = name != NULL ? catalog_option(s->algorithm, name + 1, strlen(name + 1)) : NULL;
    const bool is_zero = *value == '0' && strpbrk(value, "123456789") == NULL;
    const char *meaning = option != NULL && is_zero ? strstr(option->about, "; 0") : NULL;
    return meaning != NULL && strstr(meaning, ": ") != NULL ? strstr(meaning, ": ") + 2 : NULL;
}
