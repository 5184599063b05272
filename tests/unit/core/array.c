#include "analysis/base/array.h"

#include <criterion/criterion.h>
#include <stdint.h>
#include <stdlib.h>

static void expect_squares(struct arena *arena)
{
    uint64_t *squares = NULL;
    uint32_t count = 0;
    for (int round = 0; round < 2; round++) {
        for (count = 0; count < 1000;)
            ARRAY_APPEND(arena, squares, count, (uint64_t) count * count);
        for (uint64_t i = 0; i < count; i++)
            cr_assert_eq(squares[i], i * i);
    }
    if (arena == NULL)
        free(squares);
}

Test(array, items_stay_while_it_grows_also_after_it_was_emptied)
{
    struct arena arena = {0};
    expect_squares(NULL);
    expect_squares(&arena);
    arena_free(&arena);
}

Test(array, a_size_that_overflows_ends_the_program_as_a_lack_of_memory, .exit_code = 3)
{
    void *items = NULL;
    array_make_room(NULL, &items, 0, SIZE_MAX / 2);
}
