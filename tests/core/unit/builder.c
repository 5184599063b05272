#include "analysis/base/builder.h"

#include <criterion/criterion.h>
#include <stdint.h>

Test(builder, texts_can_be_built_inside_each_other)
{
    struct arena arena = {0};
    struct builder outer, inner;
    FILE *out = builder_open(&outer, &arena);
    fputs("n1 ", out);
    fputs(arena_format(&arena, "term %d", 2), builder_open(&inner, &arena));
    fprintf(out, "leads in %s", builder_close(&inner));
    const char *text = builder_close(&outer);
    cr_expect_str_eq(text, "n1 leads in term 2");
    cr_expect_eq(outer.size, 18);
    arena_free(&arena);
}

Test(builder, a_failure_stays_although_later_texts_succeed)
{
    struct arena arena = {0};
    struct failure failure = {0};
    cr_expect(arena_check(&arena, &failure));
    cr_assert_null(arena_take(&arena, SIZE_MAX));
    const char *text = arena_format(&arena, "%s", "later");
    cr_expect_str_eq(text, "later");
    cr_expect_not(arena_check(&arena, &failure));
    cr_expect_str_eq(failure_text(&failure), "out of memory");
    failure_clear(&failure);
    arena_free(&arena);
}
