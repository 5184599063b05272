#include "analysis/reference/overview.h"

#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/reference/measured.h"
#include "analysis/reference/nature.h"
#include "analysis/reference/systems.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/describe.h"

#define COLUMNS 100
#define CLAUSE_MIN 16 /* a shorter beginning says too little */
#define OPTION_INDENT 34

/* The length of the longest beginning with at most `room` bytes that ends with a clause; or 0. */
static int whole_clauses(const char *text, int room)
{
    int best = 0, depth = 0;
    for (int i = 0; i <= room && text[i] != '\0'; i++) {
        const bool ends_clause = strchr(".;", text[i]) != NULL && text[i + 1] == ' ';
        const bool begins_aside = text[i] == ' ' && text[i + 1] == '(' && i >= 2 * CLAUSE_MIN;
        if (depth == 0 && i >= CLAUSE_MIN && (ends_clause || begins_aside))
            best = i;
        depth += (text[i] == '(') - (text[i] == ')');
    }
    return best;
}

void overview_line(const char *left, int indent, const char *text)
{
    const int gap = text_width(left) + 2 > indent ? 2 : indent - text_width(left);
    const int room = COLUMNS - text_width(left) - gap;
    const bool fits = text_width(text) <= room;
    int length = fits ? (int) strlen(text) : whole_clauses(text, room);
    const bool is_cut = length == 0 && !fits;
    for (int i = 0; is_cut && i <= room - 2; i++)
        length = text[i] == ' ' ? i : length;
    text_printf("%s%*s%.*s%s\n", left, gap, "", length, text, is_cut ? " …" : "");
}

static void print_key(const char *name, const struct field *f)
{
    const char *value = f->default_text != NULL ? f->default_text : "(required)";
    overview_line(phrase_format("  %s%s%s", name, *value != '\0' ? ": " : "", value).text,
                  OPTION_INDENT, f->about != NULL ? f->about : "");
}

static void print_message_names(const struct algorithm *a)
{
    char names[1024] = "";
    for (uint32_t i = 0; i < a->message_count; i++)
        (void) snprintf(names + strlen(names), sizeof names - strlen(names), "%s%s",
                        i > 0 ? ", " : "", a->messages[i].name);
    text_print_beside("Messages:", names, 2, 96);
}

bool overview_of_algorithm(const char *name)
{
    const struct algorithm *a = catalog_find(name);
    struct measured m;
    if (a == NULL)
        return false;
    if (system_overview(name)) { /* most users of this name mean the system */
        text_printf("Everything, with advice and options: conclave describe %s --all\n", name);
        return true;
    }
    text_printf("%s (algorithm: %s)\n\n", a->title, a->name);
    text_print(a->about, 0, 98);
    text_line("");
    if (a->tolerates != NULL)
        text_print_beside("Tolerates:", a->tolerates, 2, 96);
    nature_print("algorithm", a->name);
    if (measured_find(a, &m) && m.failover.known)
        text_printf("Measured with the defaults, after a crash: %s without a leader (five nodes)\n",
                    phrase_seconds(m.failover.value).text);
    if (a->failover_is != NULL)
        text_print_beside("  what its failover time means:", a->failover_is, 2, 96);
    if (a->option_count > 0)
        text_printf("\nOptions under `%s:`, with their defaults\n", a->name);
    for (uint32_t i = 0; i < a->option_count; i++)
        print_key(a->options[i].name, &a->options[i]);
    text_line("");
    print_message_names(a);
    if (a->option_count > 0)
        text_printf("One option in full: conclave describe %s.%s\n", a->name, a->options[0].name);
    text_printf("Everything, with sources and invariants: conclave describe %s --all\n", a->name);
    return true;
}

struct inner_keys {
    const char *path;
    unsigned count;
};

static void print_if_inside(void *context, const char *path, const char *, const struct field *key)
{
    struct inner_keys *inner = context;
    const size_t length = strlen(inner->path);
    if (strncmp(path, inner->path, length) != 0 || path[length] != '.')
        return;
    if (inner->count++ == 0)
        text_printf("\nIts keys, with their defaults; `conclave describe %s` has one in full\n",
                    path);
    print_key(path + length + 1, key);
}

void overview_of_keys(const char *path)
{
    language_visit_keys(print_if_inside, &(struct inner_keys){path, 0});
}
