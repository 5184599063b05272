#include "tests/unit/language/saved.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

void read_text(const char *text, const struct sample_words *words, char said[REPORT_MAX])
{
    static const struct source source = {"test.yaml", "latency", 7};
    const struct yaml at = {.kind = YAML_SCALAR, .source = &source, .text = "latency", .length = 7};
    struct arena arena = {0};
    struct diagnostics diagnostics = {0};
    struct reader r = {.arena = &arena, .diagnostics = &diagnostics};
    struct measured_times d = {0};
    bool good = read_samples(&r, &at, "f", (struct slice){text, strlen(text)}, words, &d);
    cr_assert_eq(good, diagnostics.count == 0);
    said[0] = '\0';
    for (uint32_t i = 0; good && i < d.count; i++)
        (void) sprintf(said + strlen(said), "%s%g", i > 0 ? " " : "", (double) d.table[i] / 1000);
    if (!good)
        (void) snprintf(said, REPORT_MAX, "%s%s%s%s", diagnostics.items[0].message,
                        diagnostics.items[0].suggestion != NULL ? " (" : "",
                        diagnostics.items[0].suggestion != NULL ? diagnostics.items[0].suggestion
                                                                : "",
                        diagnostics.items[0].suggestion != NULL ? ")" : "");
    diagnostics_clear(&diagnostics);
    arena_free(&arena);
}

void expect_samples(const struct saved *saved, size_t count, struct sample_words words)
{
    char said[REPORT_MAX];
    for (size_t i = 0; i < count; i++) {
        read_text(saved[i].text, &words, said);
        cr_expect_str_eq(said, saved[i].samples, "%s\n--- said: %s", saved[i].text, said);
    }
}
