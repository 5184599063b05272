/* The pages of `describe` that list the keys of files. */
#include <criterion/criterion.h>
#include <string.h>

#include "analysis/operate/register.h"
#include "analysis/reference/topics_files.h"

struct search {
    const char *wanted;
    unsigned count, found;
};

static void look_at_key(void *context, const char *name, const char *about)
{
    struct search *s = context;
    cr_expect(about != NULL && *about != '\0', "`%s` has no description", name);
    s->count++;
    s->found += s->wanted != NULL && strcmp(name, s->wanted) == 0;
}

Test(file_keys, every_key_that_a_parser_accepts_has_a_description)
{
    operate_register();
    for (size_t i = 0; file_topic_at(i) != NULL; i++) {
        const struct topic *t = file_topic_at(i);
        struct search s = {0};
        file_topic_visit(t->name, look_at_key, &s);
        cr_expect_gt(s.count, 0, "%s lists no keys", t->name);
    }
}

Test(file_keys, a_page_names_each_key_once_and_with_its_path)
{
    static const char *const table[][2] = {
        {"system_file", "settings.NAME.default"}, {"system_file", "recovery[].recognise"},
        {"system_file", "change.where"},          {"system_import", "implies[].because"},
        {"log_patterns", "{hex_term}"},           {"log_patterns", "patience"},
        {"log_fields", "kubernetespodname"},
    };
    operate_register();
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        struct search s = {.wanted = table[i][1]};
        file_topic_visit(table[i][0], look_at_key, &s);
        cr_expect_eq(s.found, 1, "%s in %s", table[i][1], table[i][0]);
    }
}
