/* The topics of `describe` as JSON: the text of the page, and the list below it from the program's
 * tables. */
#include <string.h>

#include "analysis/explain/election/cause.h"
#include "analysis/reference/database_tables.h"
#include "analysis/reference/json_keys.h"
#include "analysis/reference/topics.h"
#include "analysis/reference/topics_files.h"
#include "scenarios/language/expression/expression.h"
#include "scenarios/language/read/describe.h"
#include "scenarios/language/text/limits.h"
#include "scenarios/language/text/units.h"
#include "sim/result.h"

static void put_word(void *context, const char *name, const char *about)
{
    struct json *j = context;
    json_begin(j, NULL, '{');
    json_text(j, "name", name);
    json_text(j, "about", about);
    json_end(j, '}');
}

static void put_words(struct json *j, const char *const *names, const char *const *abouts)
{
    for (unsigned i = 0; names[i] != NULL; i++)
        put_word(j, names[i], abouts[i]);
}

static void put_selectors(struct json *j)
{
    put_words(j, selector_words, selector_abouts);
    put_words(j, rank_words, rank_abouts);
    put_words(j, groups_words + GROUPS_LISTED + 1, groups_abouts + GROUPS_LISTED + 1);
}

static void put_units(struct json *j)
{
    for (const struct number_info *n = number_infos; n->name != NULL; n++) {
        json_begin(j, NULL, '{');
        json_text(j, "name", n->name);
        json_text(j, "examples", n->examples);
        json_text(j, "about", n->about);
        json_end(j, '}');
    }
}

static void put_grammar(struct json *j)
{
    expression_visit_grammar(put_word, j);
}

static void put_limits(struct json *j)
{
    for (unsigned i = 0; i < LIMIT_COUNT; i++) {
        char text[LIMIT_TEXT_MAX];
        json_begin(j, NULL, '{');
        json_text(j, "name", limit_infos[i].name);
        json_unsigned(j, "most", limit_infos[i].most);
        json_text(j, "about", limit_write(text, i));
        json_end(j, '}');
    }
}

static void put_summary_words(struct json *j)
{
    for (unsigned i = 0; i < OUTAGE_CAUSE_COUNT; i++)
        put_word(j, outage_cause_names[i], outage_cause_abouts[i]);
    for (unsigned i = 0; i <= LEADERSHIP_RUN_ENDED; i++)
        put_word(j, leadership_end_names[i], leadership_end_abouts[i]);
}

static void put_causes(struct json *j)
{
    for (unsigned i = 0; i < ROOT_CAUSE_COUNT; i++)
        put_word(j, root_cause_names[i], root_cause_abouts[i]);
}

static const struct {
    const char *topic;
    void (*put)(struct json *j);
} lists[] = {{"selectors", put_selectors},   {"units", put_units},
             {"expressions", put_grammar},   {"limits", put_limits},
             {"summary", put_summary_words}, {"causes", put_causes},
             {"json", json_keys_put},        {"database", database_tables_put}};

bool topic_put(const char *name)
{
    const struct topic *t = topic_find(name);
    if (t == NULL)
        return false;
    struct json j = {.out = stdout};
    json_begin(&j, NULL, '{');
    json_text(&j, "kind", "topic");
    json_text(&j, "name", t->name);
    json_text(&j, "about", t->about);
    json_text(&j, "text", t->text);
    json_begin(&j, "list", '[');
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++)
        if (strcmp(lists[i].topic, name) == 0)
            lists[i].put(&j);
    file_topic_visit(name, put_word, &j);
    json_end(&j, ']');
    json_end(&j, '}');
    putc('\n', j.out);
    return true;
}
