#include "analysis/base/distinct.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

Test(distinct, texts_are_numbered_in_the_order_in_which_they_come)
{
    struct distinct d = {0};
    char text[32];
    for (unsigned round = 0; round < 2; round++)
        for (unsigned i = 0; i < 5000; i++) {
            int length = snprintf(text, sizeof text, "variant number %u", i);
            const struct distinct_text *entry = distinct_entry(&d, text, (size_t) length);
            cr_assert_not_null(entry);
            cr_assert_eq(entry->number, i);
            cr_assert_str_eq(entry->text, text);
        }
    cr_assert_eq(d.count, 5000);
    distinct_free(&d);
}

Test(distinct, a_text_that_begins_like_another_is_another)
{
    struct distinct d = {0};
    cr_assert_eq(distinct_entry(&d, "", 0)->number, 0);
    cr_assert_eq(distinct_entry(&d, "\0", 1)->number, 1);
    cr_assert_eq(distinct_entry(&d, "\0\0", 2)->number, 2);
    distinct_entry(&d, "\0", 1)->value = 7;
    cr_assert_eq(distinct_entry(&d, "\0", 1)->value, 7);
    cr_assert_eq(distinct_entry(&d, "", 0)->value, 0);
    distinct_free(&d);
}
