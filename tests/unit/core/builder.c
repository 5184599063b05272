#include "analysis/base/builder.h"

#include <criterion/criterion.h>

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
