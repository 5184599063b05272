/* The list of warnings. Each place of a scenario gets one warning of each kind. */
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/language/text/arena_failure.h"
#include "scenarios/language/text/wording.h"
#include "scenarios/language/warnings/look.h"

struct warning_entry {
    unsigned kind;
    bool told;  /* there is a message for this place */
    bool idle;  /* the setting has no effect in this scenario, but another scenario may use it */
    bool used;  /* a scenario of the list uses the setting */
    char *file; /* where the setting is */
    unsigned line, column;
    char *line_text, *words;
    char brief[160]; /* or "" */
    char setting[ADVICE_SETTING_MAX];
    enum warning_basis basis;
};

/* Both texts have the form KEY=VALUE. */
static bool has_same_key(const char *a, const char *b)
{
    return strncmp(a, b, strcspn(a, "=") + 1) == 0;
}

/* Each --set is line 1 of its own text KEY=VALUE, so only the key tells two of them apart. */
static bool is_at(const struct look *l, const struct warning_entry *a, const struct yaml *at)
{
    if (a->line != at->line || a->column != at->column || strcmp(a->file, at->source->name) != 0)
        return false;
    if (strcmp(a->file, "--set") != 0 || a->line > 1)
        return true;
    return l->is_about_value ? strcmp(a->line_text, at->source->text) == 0
                             : has_same_key(a->line_text, at->source->text);
}

static struct warning_entry *entry_at(struct look *l, const struct yaml *at)
{
    const char *file = at->source->name;
    for (size_t i = 0; i < l->list->count; i++) {
        struct warning_entry *a = &l->list->items[i];
        if (a->kind == l->kind && is_at(l, a, at))
            return a;
    }
    struct warning_entry *grown
        = arena_noted(realloc(l->list->items, (l->list->count + 1) * sizeof *grown));
    if (grown == NULL)
        return NULL;
    l->list->items = grown;
    struct warning_entry *a = &grown[l->list->count];
    size_t length;
    const char *line = yaml_line(at->source, at->begin, &length);
    *a = (struct warning_entry){.kind = l->kind,
                                .file = arena_noted(strdup(file)),
                                .line = at->line,
                                .column = at->column,
                                .line_text = arena_noted(strndup(line, length))};
    if (a->file == NULL || a->line_text == NULL) {
        free(a->file);
        free(a->line_text);
        return NULL;
    }
    l->list->count++;
    return a;
}

static void note(struct look *l, const struct yaml *at, bool idle, const char *format,
                 va_list arguments)
{
    struct warning_entry *a = at == NULL || !l->tells ? NULL : entry_at(l, at);
    char words[512], own[WORDING_TEXT_MAX];
    if (a == NULL || a->told)
        return;
    (void) vsnprintf(words, sizeof words, wording_text(own, &l->scenario->wording, format),
                     arguments);
    a->words = arena_noted(strdup(words));
    a->told = a->words != NULL;
    a->idle = idle;
    a->basis = l->basis;
    (void) snprintf(a->setting, sizeof a->setting, "%s", l->setting != NULL ? l->setting : "");
}

void tell(struct look *l, const struct yaml *at, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    note(l, at, false, format, arguments);
    va_end(arguments);
}

void tell_idle(struct look *l, const struct yaml *at, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    note(l, at, true, format, arguments);
    va_end(arguments);
}

void tell_briefly(struct look *l, const struct yaml *at, const char *format, ...)
{
    struct warning_entry *a = at == NULL || !l->tells ? NULL : entry_at(l, at);
    char own[WORDING_TEXT_MAX];
    if (a == NULL || *a->brief != '\0')
        return;
    va_list arguments;
    va_start(arguments, format);
    (void) vsnprintf(a->brief, sizeof a->brief, wording_text(own, &l->scenario->wording, format),
                     arguments);
    va_end(arguments);
}

void is_used(struct look *l, const struct yaml *at)
{
    struct warning_entry *a = at == NULL ? NULL : entry_at(l, at);
    if (a != NULL)
        a->used = true;
}

static bool is_said(const struct warning_entry *a)
{
    return a->told && !a->used;
}

static bool is_warning(const struct warning_entry *a)
{
    return is_said(a) && (warning_kinds[a->kind].topic & WARNING_ON_SPELLING) == 0;
}

bool warning_list_may_be_used(const struct warning_list *list)
{
    for (size_t i = 0; i < list->count; i++)
        if (is_said(&list->items[i]) && list->items[i].idle)
            return true;
    return false;
}

unsigned warning_list_count(const struct warning_list *list)
{
    unsigned count = 0;
    for (size_t i = 0; i < list->count; i++)
        count += is_warning(&list->items[i]);
    return count;
}

unsigned warning_list_count_without(const struct warning_list *list, const char *kind)
{
    unsigned count = 0;
    for (size_t i = 0; i < list->count; i++)
        count += is_warning(&list->items[i])
                 && strcmp(warning_kinds[list->items[i].kind].name, kind) != 0;
    return count;
}

bool warning_list_entry(const struct warning_list *list, size_t index, struct warning *warning)
{
    sim_assert(index < list->count);
    const struct warning_entry *a = &list->items[index];
    *warning = (struct warning){&warning_kinds[a->kind], a->words,
                                *a->setting != '\0' ? a->setting : NULL, a->idle, a->basis};
    return is_warning(a);
}

void warning_list_name_option(struct warning_list *list, const char *option, const char *key)
{
    for (size_t i = 0; i < list->count; i++) {
        struct warning_entry *a = &list->items[i];
        if (strcmp(a->file, "--set") != 0 || !has_same_key(a->line_text, key))
            continue;
        char *name = arena_noted(strdup(option));
        if (name == NULL)
            return;
        free(a->file);
        a->file = name;
    }
}

void warning_list_collect(const struct warning_list *list, struct diagnostics *all)
{
    for (size_t i = 0; i < list->count; i++) {
        const struct warning_entry *a = &list->items[i];
        if (is_said(a))
            diagnostics_add(all, a->file, a->line, a->column, a->line_text, strlen(a->line_text),
                            NULL, "%s: %s", is_warning(a) ? "warning" : "note", a->words);
    }
}

void warning_list_collect_apart(const struct warning_list *list, struct diagnostics *warnings,
                                struct diagnostics *notes)
{
    for (size_t i = 0; i < list->count; i++) {
        const struct warning_entry *a = &list->items[i];
        if (is_said(a))
            diagnostics_add(is_warning(a) ? warnings : notes, a->file, a->line, a->column,
                            a->line_text, strlen(a->line_text), NULL, "%s", a->words);
    }
}

void warning_list_print(const struct warning_list *list, FILE *out)
{
    struct diagnostics all = {0};
    warning_list_collect(list, &all);
    diagnostics_print(&all, out);
    diagnostics_clear(&all);
}

static const char *brief_of(const struct warning_entry *a)
{
    return *a->brief != '\0' ? a->brief : a->words;
}

/* Each value of --vary is a place of its own, but the user has written it only once. */
static bool repeats(const struct warning_entry *a, const struct warning_entry *earlier)
{
    return is_said(earlier) && a->line == earlier->line && strcmp(a->file, earlier->file) == 0
           && strcmp(brief_of(a), brief_of(earlier)) == 0;
}

/* The line itself is not shown, so only the key can tell which argument of an option is meant. */
static void collect_briefly(const struct warning_entry *a, struct diagnostics *all)
{
    const char *severity = is_warning(a) ? "warning" : "note";
    const bool is_of_option = strncmp(a->file, "--", 2) == 0 && a->line == 1;
    if (!is_of_option) {
        diagnostics_add(all, a->file, a->line, a->column, NULL, 0, NULL, "%s: %s", severity,
                        brief_of(a));
        return;
    }
    char place[160];
    (void) snprintf(place, sizeof place, "%s %.*s", a->file, (int) strcspn(a->line_text, "="),
                    a->line_text);
    diagnostics_add(all, place, 0, 0, NULL, 0, NULL, "%s: %s", severity, brief_of(a));
}

void warning_list_print_briefly(const struct warning_list *list, FILE *out)
{
    struct diagnostics all = {0};
    for (size_t i = 0; i < list->count; i++) {
        const struct warning_entry *a = &list->items[i];
        bool is_new = is_said(a);
        for (size_t k = 0; is_new && k < i; k++)
            is_new = !repeats(a, &list->items[k]);
        if (is_new)
            collect_briefly(a, &all);
    }
    diagnostics_print(&all, out);
    diagnostics_clear(&all);
}

void warning_list_clear(struct warning_list *list)
{
    for (size_t i = 0; i < list->count; i++) {
        free(list->items[i].file);
        free(list->items[i].line_text);
        free(list->items[i].words);
    }
    free(list->items);
    *list = (struct warning_list){0};
}
