#include "analysis/base/grid.h"

#include <criterion/criterion.h>
#include <string.h>

#include "analysis/base/builder.h"

static struct arena arena;
static struct grid grid;
static struct builder written;

static void fill(void)
{
    grid = (struct grid){.arena = &arena, .alignment = "lrll", .heading_count = 1};
    GRID_ROW(&grid, "variant", "runs", "unused", "note");
    GRID_ROW(&grid, "a|<b>", "7", "", "slow");
    grid_add(&grid, "raft %d", 2);
    GRID_ROW(&grid, "12345");
}

static void release(void)
{
    arena_free(&arena);
}

TestSuite(grid, .init = fill, .fini = release);

Test(grid, text_is_aligned_and_has_no_empty_column)
{
    grid_write_text(builder_open(&written, &arena), &grid, 80);
    const char *text = builder_close(&written);
    cr_expect_str_eq(text, "  variant   runs  note\n  a|<b>        7  slow\n  raft 2   12345\n");
}

Test(grid, columns_that_do_not_fit_continue_below)
{
    grid_write_text(builder_open(&written, &arena), &grid, 18);
    cr_expect_not_null(strstr(builder_close(&written), "12345\n\n  variant  note\n"));
}

Test(grid, markdown_keeps_a_name_inside_its_cell)
{
    grid_write_markdown(builder_open(&written, &arena), &grid);
    cr_expect_not_null(strstr(builder_close(&written), "--- |\n| a\\|&lt;b> | 7 | | slow |\n"));
}

Test(grid, html_keeps_a_name_as_text)
{
    grid_write_html(builder_open(&written, &arena), &grid, "Runs", "plain");
    cr_expect_not_null(strstr(builder_close(&written), "<td>a|&lt;b&gt;</td><td>7</td>"));
}

Test(grid, a_sortable_table_escapes_all_but_its_markup)
{
    struct grid g = {.arena = &arena,
                     .alignment = "lll",
                     .heading_count = 1,
                     .sortable = true,
                     .labelled = true};
    GRID_ROW(&g, "variant", "\"time\"", "command");
    GRID_CELL(&g, .text = "<a>", .row_kind = "alert");
    GRID_CELL(&g, .text = "2 s", .order = "2", .bold = true, .mark = "best", .note = "< 3 s");
    GRID_CELL(&g, .markup = "<code>why</code>");
    grid_write_html(builder_open(&written, &arena), &g, "Runs", "sortable");
    cr_expect_not_null(
        strstr(builder_close(&written),
               "<tr class=\"alert\"><th scope=\"row\" data-value=\"&lt;a&gt;\">&lt;a&gt;</th>"
               "<td data-label=\"&quot;time&quot;\" data-value=\"2\" class=\"best\">"
               "<b>2 s</b> <i>best</i><small>&lt; 3 s</small></td>"
               "<td data-label=\"command\" data-value=\"\"><code>why</code></td></tr>"));
}
