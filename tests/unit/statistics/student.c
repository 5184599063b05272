/* Student's interval against the printed tables of its quantiles. */
#include <criterion/criterion.h>
#include <math.h>

#include "analysis/statistics/student.h"

/* One value of 1 among n - 1 zeros has a standard error of 1 / n. */
static struct observation one_among_zeros(const void *, size_t i)
{
    return (struct observation){i, i == 0, 1};
}

Test(student, the_margin_has_the_tabulated_quantile)
{
    const struct {
        size_t runs;
        double quantile;
    } table[] = {{2, 12.706}, {3, 4.303}, {10, 2.262}, {31, 2.042}, {100, 1.984}, {2001, 1.961}};
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        const struct observations runs = {one_among_zeros, NULL, table[i].runs};
        cr_expect_float_eq(student_margin(&runs, Z_FIXED) * (double) runs.count, table[i].quantile,
                           0.002);
    }
}

Test(student, one_run_has_no_interval)
{
    const struct observations run = {one_among_zeros, NULL, 1};
    cr_expect(isinf(student_margin(&run, Z_FIXED)));
}
