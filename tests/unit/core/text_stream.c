#include "scenarios/language/text/text_stream.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

Test(text_stream, the_text_has_all_written_bytes)
{
    char *text;
    size_t size;
    FILE *out = text_stream(&text, &size);
    cr_assert_not_null(out);
    cr_expect_eq(ftell(out), 0);
    for (int i = 0; i < 10000; i++)
        fprintf(out, "%04d ", i);
    cr_expect_eq(ftell(out), 50000);
    cr_assert_eq(fclose(out), 0);
    cr_expect_eq(size, 50000);
    cr_expect_eq(strlen(text), size);
    cr_expect_str_eq(text + 49990, "9998 9999 ");
    free(text);
}

Test(text_stream, without_writes_the_text_is_empty)
{
    char *text;
    size_t size;
    FILE *out = text_stream(&text, &size);
    cr_assert_not_null(out);
    cr_assert_eq(fclose(out), 0);
    cr_expect_str_eq(text, "");
    cr_expect_eq(size, 0);
    free(text);
}
