/* Anchors, aliases, merge keys and tabs in YAML. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/language/text/yaml.h"
#include "tests/unit/language/reading.h"

/* The tree in flow style, or "line:column: message (suggestion)". The caller frees it. */
static char *outcome_of(const char *text)
{
    struct arena arena = {0};
    struct diagnostics d = {0};
    const struct source source = {"-", text, strlen(text)};
    const struct yaml *tree = yaml_read(&arena, &source, 0, &d);
    char *outcome = NULL;
    size_t length = 0;
    FILE *out = open_memstream(&outcome, &length);
    cr_assert_not_null(out);
    if (tree != NULL)
        yaml_write(out, tree);
    else
        fprintf(out, "%u:%u: %s (%s)", d.items[0].line, d.items[0].column, d.items[0].message,
                d.items[0].suggestion != NULL ? d.items[0].suggestion : "");
    cr_assert_eq(fclose(out), 0);
    diagnostics_clear(&d);
    arena_free(&arena);
    return outcome;
}

static void expect_tree(const char *text, const char *tree)
{
    char *outcome = outcome_of(text);
    cr_expect_str_eq(outcome, tree, "%s\ngave %s", text, outcome);
    free(outcome);
}

static void expect_refusal(const char *text, const char *part)
{
    char *outcome = outcome_of(text);
    cr_expect_not_null(strstr(outcome, part), "%.200s\ngave %.200s", text, outcome);
    free(outcome);
}

Test(aliases, an_alias_repeats_the_latest_anchor_of_its_name)
{
    expect_tree("a: &x 1\nb: *x\n", "{a: 1, b: 1}");
    expect_tree("a: &x [1, {b: 2}]\nc: [*x, *x]\n",
                "{a: [1, {b: 2}], c: [[1, {b: 2}], [1, {b: 2}]]}");
    expect_tree("[&x 1, &xy 2, *x, &x 3, *x, *xy]", "[1, 2, 1, 3, 3, 2]");
    expect_tree("a: &x [&x 1, *x]\nb: *x\n", "{a: [1, 1], b: 1}");
    expect_tree("&k a: 1\nb: {*k : 2}\n", "{a: 1, b: {a: 2}}");
    expect_tree("a: &x\nb: *x\n", "{a: null, b: null}");
}

Test(aliases, an_anchor_names_the_whole_of_a_value_with_a_comma)
{
    expect_tree("{a: &x uniform(1ms, 2ms), b: *x}",
                "{a: \"uniform(1ms, 2ms)\", b: \"uniform(1ms, 2ms)\"}");
    expect_tree("a: &x f(1\nb: [*x, 2]\n", "{a: \"f(1\", b: [\"f(1\", 2]}");
}

Test(aliases, own_keys_override_merged_ones_and_earlier_mappings_later_ones)
{
    expect_tree("[&x {a: 1, b: 1}, {b: 2, <<: *x}]", "[{a: 1, b: 1}, {a: 1, b: 2}]");
    expect_tree("[&x {a: 1}, &y {a: 2, b: 2}, {<<: [*x, *y]}]",
                "[{a: 1}, {a: 2, b: 2}, {a: 1, b: 2}]");
    expect_tree("[&x {a: 1}, &y {<<: *x, b: 2}, {<<: *y}]", "[{a: 1}, {a: 1, b: 2}, {a: 1, b: 2}]");
    expect_tree("{\"<<\": 1}", "{\"<<\": 1}");
    expect_tree("{<<: {\"<<\": 1}}", "{\"<<\": 1}");
}

Test(aliases, wrong_aliases_are_reported_at_their_place)
{
    expect_refusal("a: *x\nb: &x 1\n", "1:4: unknown alias `*x`");
    expect_refusal("a: &xy 1\nb: *x\n", "2:4: unknown alias `*x`");
    expect_refusal("a: &x [1, [*x]]\n", "1:12: an alias cannot stand inside the value");
    expect_refusal("&x {<<: *x}\n", "1:9: an alias cannot stand inside the value");
    expect_refusal("a: &x 1\nb: {<<: *x}\n", "2:9: a merge key (`<<`) takes a mapping");
    expect_refusal("a: &x [1]\n*x : 2\n", "2:1: a key must be text");
    expect_refusal("&k a: 1\n*k : 2\n", "2:1: duplicate key `a`");
}

/* Each level names the one before it, `copies` times. */
static void expect_refusal_of_levels(unsigned levels, unsigned copies, const char *part)
{
    char text[8192];
    int used = sprintf(text, "- &a0 []\n");
    for (unsigned level = 1; level <= levels; level++) {
        used += sprintf(text + used, "- &a%u [", level);
        for (unsigned i = 0; i < copies; i++)
            used += sprintf(text + used, "*a%u,", level - 1);
        used += sprintf(text + used, "]\n");
    }
    expect_refusal(text, part);
}

Test(aliases, aliases_cannot_make_a_tree_too_large_or_too_deep)
{
    expect_refusal_of_levels(50, 9, "with its aliases expanded, a scenario can have at most 1 MiB");
    expect_refusal_of_levels(100, 1, "nested at most 64 deep");
}

Test(aliases, the_parameters_of_a_variant_can_be_read_without_their_file)
{
    struct reading r = read_right(BASE "faults: [&f {at: 1s, crash: n1}]\n"
                                       "variants:\n"
                                       "  - name: a\n"
                                       "    set:\n"
                                       "      faults:\n"
                                       "        - *f\n"
                                       "        - {<<: *f, at: 2s}\n",
                                  "a", NULL, 0);
    cr_expect_str_eq(r.scenario->parameters,
                     "{\"faults\":\"[{at: 1s, crash: n1}, {crash: n1, at: 2s}]\"}");
    reading_close(&r);
}

Test(tabs, tabs_that_are_no_indentation_are_read)
{
    expect_tree("a: |\n  x\n  \ty\n", "{a: \"x\\x0a\\x09y\"}");
    expect_tree("a: 1\n\t\nb: 2\n", "{a: 1, b: 2}");
    expect_tree("a: 1\n\t# note\nb:\t2\n", "{a: 1, b: 2}");
    expect_tree("{\n\t\"a\": {\n\t\t\"b\": 1\n\t}\n}\n", "{a: {b: 1}}");
    expect_tree("a:\n  - b\n   \tc\nd: e\n \tf\n", "{a: [b c], d: e f}");
    expect_tree("a: [\n \t1,\n \t2]\n", "{a: [1, 2]}");
}

Test(tabs, tabs_as_indentation_are_refused_with_a_hint)
{
    static const char *const texts[]
        = {"a:\n\tb: 1\n",         "a:\n\t- 1\n",       "a:\n  b: 1\n\tc: 2\n",
           "a:\n  b:\n  \tc: 2\n", "a:\n\t- b: 1\n",    "a:\n  - b: 1\n\tc: 2\n",
           "a: 1\n\tb: 2\n",       "a: [1]\n\tb: 2\n",  "a:\n  b: {}\n\tc: 2\n",
           "a:\n  - [1]\n\t- 2\n", "a: \"x\"\n\tb: 2\n"};
    expect_refusal("a:\n  - b\n  \t- c\n", "3:3: YAML does not allow tabs as indentation");
    expect_refusal("a: b\n\tc\n", "2:1: YAML does not allow tabs as indentation");
    expect_refusal("{\n\t\"a\": [1}\n}\n", "every `{` needs a `}`");
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        expect_refusal(texts[i], "YAML does not allow tabs as indentation");
}
