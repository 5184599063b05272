/* Checks the tables of an algorithm that comes from a plug-in, before anything uses them. */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/memory.h"
#include "analysis/plugin/plugin.h"
#include "scenarios/language/language.h"
#include "scenarios/language/read/describe.h"
#include "scenarios/language/text/limits.h"
#include "scenarios/language/text/text_stream.h"
#include "sim/distribution.h"

#define TABLE_MAX 1000u
#define KINDS_MAX 256u /* the kind of a message must fit in a byte */
#define PARTS_MAX 64u  /* the trace hash reads at most so many parts of a message */

static char *say(const char *format, ...) __attribute__((format(printf, 1, 2)));

static char *say(const char *format, ...)
{
    char *text = NULL;
    size_t size = 0;
    FILE *out = memory_needed(text_stream(&text, &size));
    va_list arguments;
    va_start(arguments, format);
    vfprintf(out, format, arguments);
    va_end(arguments);
    (void) fclose(out);
    return memory_needed(text);
}

/* ---- Names ----------------------------------------------------------------------------------- */

struct clash {
    const char *name;
    bool found;
};

static void look_at_key(void *context, const char *path, const char *, const struct field *)
{
    struct clash *clash = context;
    size_t length = strlen(clash->name);
    if (strncmp(path, clash->name, length) == 0 && (path[length] == '\0' || path[length] == '.'))
        clash->found = true;
}

static bool is_word(const char *name)
{
    size_t length = strlen(name);
    return length > 0 && name[0] >= 'a' && name[0] <= 'z'
           && strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789_") == length;
}

static char *check_names(const struct algorithm *a)
{
    struct clash clash = {.name = a->name};
    if (!is_word(a->name))
        return say("the name `%.40s` must begin with a lower-case letter, and contain only "
                   "lower-case letters, digits and _",
                   a->name);
    language_visit_keys(look_at_key, &clash);
    if (clash.found)
        return say("scenarios already have a key `%s`; choose another name", a->name);
    if (a->title == NULL || a->about == NULL || a->source == NULL)
        return say("it needs title, about and source; source can be \"own\"");
    return NULL;
}

/* ---- Fields ---------------------------------------------------------------------------------- */

/* Selectors and groups are only for faults. A plug-in can run inside another algorithm
 * (sim/guest.h), but cannot contain one. */
static bool fits_option(enum field_type type)
{
    return field_size(type) > 0 && type != FIELD_NODES && type != FIELD_GROUPS && type != FIELD_PAIR
           && type != FIELD_ALGORITHM && type != FIELD_MESSAGES;
}

static bool fits_message(enum field_type type)
{
    return fits_option(type) && field_size(type) <= sizeof(uint64_t);
}

static char *check_option(const struct algorithm *a, uint32_t index)
{
    const struct field *f = &a->options[index];
    if (f->name == NULL || !is_word(f->name))
        return say("option %u has no name, or an invalid one", index + 1);
    for (uint32_t i = 0; i < index; i++)
        if (strcmp(a->options[i].name, f->name) == 0)
            return say("it has two options `%s`", f->name);
    size_t size = field_size(f->type);
    if (!fits_option(f->type))
        return say("option `%s` has a type that options cannot have", f->name);
    if (f->offset > a->config_size || size > a->config_size - f->offset)
        return say("option `%s` lies outside config_size (%u bytes)", f->name, a->config_size);
    if ((f->type == FIELD_CHOICE || f->type == FIELD_COUNTS)
        && (f->choices == NULL || f->choices[0] == NULL))
        return say("option `%s` is a choice, but has no table of words", f->name);
    if (f->default_text == NULL || *f->default_text == '\0')
        return say("option `%s` has no default", f->name);
    return f->about == NULL ? say("option `%s` has no text `about`", f->name) : NULL;
}

static char *check_message(const struct algorithm *a, uint32_t index)
{
    const struct message_kind *m = &a->messages[index];
    uint32_t parts = 0;
    char text[LIMIT_TEXT_MAX];
    if (m->name == NULL || *m->name == '\0')
        return say("message %u has no name", index + 1);
    if (m->size > MESSAGE_BODY_MAX)
        return say("message `%s` has %u bytes; %s", m->name, m->size,
                   limit_write(text, LIMIT_MESSAGE_SIZE));
    if (m->field_count > 0 && m->fields == NULL)
        return say("message `%s` has %u fields, but no table of them", m->name, m->field_count);
    for (uint32_t i = 0; i < m->field_count; i++) {
        const struct field *f = &m->fields[i];
        if (f->name == NULL || !fits_message(f->type))
            return say("field %u of message `%s` has no name, or a type that messages cannot "
                       "have",
                       i + 1, m->name);
        size_t size = field_size(f->type);
        if (f->offset > m->size || size > m->size - f->offset)
            return say("field `%s` lies outside message `%s`", f->name, m->name);
        parts += size > sizeof(uint32_t) ? 2 : 1;
    }
    return parts > PARTS_MAX ? say("message `%s` has too many fields", m->name) : NULL;
}

static char *check_timers(const struct algorithm *a)
{
    if (a->timer_count > 0 && a->timers == NULL)
        return say("it has %u timers, but no names for them", a->timer_count);
    for (uint32_t i = 0; i < a->timer_count; i++)
        if (a->timers[i] == NULL)
            return say("timer %u has no name", i + 1);
    return NULL;
}

/* ---- The whole table ------------------------------------------------------------------------- */

static char *check_callbacks(const struct algorithm *a)
{
    const struct {
        bool given;
        const char *name;
    } needed[] = {{a->state_size != NULL, "state_size"},
                  {a->on_start != NULL, "on_start"},
                  {a->on_message != NULL, "on_message"},
                  {a->on_timer != NULL, "on_timer"},
                  {a->view != NULL, "view"},
                  {a->on_campaign != NULL || (a->obeys & OBEYS_CAMPAIGN) == 0, "on_campaign"},
                  {a->on_admin != NULL || (a->obeys & (OBEYS_TRANSFER | OBEYS_FORGET_LEADER)) == 0,
                   "on_admin"}};
    for (size_t i = 0; i < sizeof needed / sizeof *needed; i++)
        if (!needed[i].given)
            return say("it has no %s()", needed[i].name);
    return NULL;
}

static char *check_sizes(const struct algorithm *a)
{
    if (a->option_count > TABLE_MAX || a->timer_count > TABLE_MAX || a->message_count > KINDS_MAX)
        return say("it claims to have %u options, %u messages and %u timers, which is too many",
                   a->option_count, a->message_count, a->timer_count);
    if ((a->option_count > 0 && a->options == NULL)
        || (a->message_count > 0 && a->messages == NULL))
        return say("it claims to have options or messages, but has no table of them");
    return NULL;
}

static char *check_time(const struct algorithm *a, const char *option, bool must_be_range)
{
    if (option == NULL)
        return say("a rule of `timing` lacks the option of its time or limit");
    for (uint32_t i = 0; i < a->option_count; i++) {
        const struct field *f = &a->options[i];
        if (strcmp(f->name, option) == 0
            && (f->type == FIELD_RANGE || (f->type == FIELD_DURATION && !must_be_range)))
            return NULL;
    }
    return say("`timing` names `%s`, which is no option with a %s", option,
               must_be_range ? "range" : "duration or a range");
}

static char *check_timing(const struct algorithm *a)
{
    for (const struct timing_advice *t = a->timing; t != NULL && t->rule != TIMING_END; t++) {
        char *wrong = check_time(a, t->time.option, t->rule == TIMING_SPREAD);
        if (wrong == NULL && (t->rule == TIMING_HEARTBEAT || t->rule == TIMING_LEASE))
            wrong = check_time(a, t->limit.option, false);
        if (wrong != NULL)
            return wrong;
    }
    return NULL;
}

static char *check_scaled_time(const struct algorithm *a, const struct scaled_time *t)
{
    if (t->bounds_latency == (t->percent > 0))
        return say("`scaled_times` needs either `percent` or `bounds_latency` for `%s`", t->option);
    if (t->max_percent > 0 && t->max_percent < t->percent)
        return say("`scaled_times` has a `max_percent` below `percent` for `%s`", t->option);
    for (uint32_t i = 0; i < a->option_count; i++) {
        const struct field *f = &a->options[i];
        const bool fits = f->type == FIELD_RANGE ? !t->bounds_latency
                                                 : f->type == FIELD_DURATION && t->max_percent == 0;
        if (fits && strcmp(f->name, t->option) == 0)
            return NULL;
    }
    return say("`scaled_times` names `%s`, which is no option with a %s", t->option,
               t->max_percent > 0 ? "range" : "duration");
}

static char *check_scaled_times(const struct algorithm *a)
{
    if (a->scaled_times == NULL)
        return NULL;
    char *wrong = a->scaled_times->option == NULL ? say("`scaled_times` is empty") : NULL;
    for (const struct scaled_time *t = a->scaled_times; wrong == NULL && t->option != NULL; t++)
        wrong = check_scaled_time(a, t);
    return wrong;
}

static char *check_aliases(const struct algorithm *a)
{
    for (const struct message_alias *m = a->aliases; m != NULL && m->alias != NULL; m++)
        if (m->name == NULL)
            return say("the alias `%s` names no message", m->alias);
    return NULL;
}

char *plugin_check_table(const struct algorithm *a)
{
    if (a->name == NULL)
        return say("it has no name");
    char *wrong = check_names(a);
    if (wrong == NULL)
        wrong = check_callbacks(a);
    if (wrong == NULL)
        wrong = check_sizes(a);
    if (wrong == NULL)
        wrong = check_timers(a);
    for (uint32_t i = 0; wrong == NULL && i < a->option_count; i++)
        wrong = check_option(a, i);
    for (uint32_t i = 0; wrong == NULL && i < a->message_count; i++)
        wrong = check_message(a, i);
    if (wrong == NULL)
        wrong = check_aliases(a);
    if (wrong == NULL)
        wrong = check_scaled_times(a);
    return wrong != NULL ? wrong : check_timing(a);
}

/* Tries three nodes and no options, because users begin with that. */

char *plugin_check_defaults(const struct algorithm *a)
{
    char *text = say("duration: 1s\ncluster: {nodes: 3}\nalgorithm: %s\n", a->name);
    struct source source = {.name = a->name, .text = text, .length = strlen(text)};
    struct diagnostics d = {0};
    struct document *document = document_open(&source, &d);
    struct scenario *s
        = document == NULL ? NULL : document_scenario(document, NULL, NULL, 0, NULL, &d);
    char *wrong = NULL;
    if (s == NULL && strcmp(d.items[0].file, a->name) != 0)
        wrong = say("the default of option `%s` is wrong: %s", d.items[0].file, d.items[0].message);
    else if (s == NULL)
        wrong = say("with its defaults and three nodes: %s", d.items[0].message);
    scenario_free(s);
    if (document != NULL)
        document_free(document);
    diagnostics_clear(&d);
    free(text);
    return wrong;
}
