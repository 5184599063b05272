#include "analysis/plot/colours.h"

#include <criterion/criterion.h>
#include <math.h>
#include <stdlib.h>

#include "sim/algorithm.h"

/* Relative luminance, as WCAG 2 defines it. */
static double luminance(const char *colour)
{
    static const double weights[] = {0.0722, 0.7152, 0.2126};
    const unsigned long rgb = strtoul(colour + 1, NULL, 16);
    double sum = 0;
    for (unsigned i = 0; i < 3; i++) {
        const double part = (double) (rgb >> 8 * i & 255) / 255;
        sum += weights[i] * (part <= 0.04045 ? part / 12.92 : pow((part + 0.055) / 1.055, 2.4));
    }
    return sum;
}

static double contrast(const char *a, const char *b)
{
    const double ratio = (luminance(a) + 0.05) / (luminance(b) + 0.05);
    return fmax(ratio, 1 / ratio);
}

Test(colours, meanings_that_appear_side_by_side_differ_in_grey)
{
    static const enum colour_meaning groups[][8] = {
        {COLOUR_AVAILABLE, COLOUR_OUTAGE, COLOUR_SPLIT_BRAIN, COLOUR_STALE_LEADER, COLOUR_STORM,
         COLOUR_FAULT, COLOUR_COUNT},
        {COLOUR_WON, COLOUR_FAILED, COLOUR_SPURIOUS, COLOUR_FAULT, COLOUR_COUNT},
        {COLOUR_LEADER, COLOUR_CANDIDATE, COLOUR_PRE_CANDIDATE, COLOUR_FOLLOWER, COLOUR_SPLIT_BRAIN,
         COLOUR_COUNT},
    };
    for (size_t g = 0; g < sizeof groups / sizeof *groups; g++)
        for (unsigned i = 0; groups[g][i] != COLOUR_COUNT; i++)
            for (unsigned k = 0; k < i; k++) {
                const struct colour *a = &colours[groups[g][i]], *b = &colours[groups[g][k]];
                cr_expect_geq(contrast(a->fill, b->fill), 1.2, "%s, %s", a->name, b->name);
                cr_expect_geq(contrast(a->dark_fill, b->dark_fill), 1.2, "dark %s, %s", a->name,
                              b->name);
            }
}

Test(colours, won_and_failed_bars_differ_strongly_in_grey)
{
    cr_expect_geq(contrast(colours[COLOUR_WON].fill, colours[COLOUR_FAILED].fill), 3);
}

Test(colours, a_label_is_legible_on_its_fill)
{
    for (const struct colour *c = colours; c < colours + COLOUR_COUNT; c++) {
        cr_expect_geq(contrast(c->fill, c->text), 4.5, "%s", c->name);
        cr_expect_geq(contrast(c->dark_fill, c->dark_text), 4.5, "dark %s", c->name);
    }
}

Test(colours, each_algorithm_has_a_look_of_its_own)
{
    uint64_t taken = 0;
    for (const struct algorithm *const *a = algorithms; *a != NULL; a++) {
        const int look = colour_look_of_algorithm((*a)->name);
        cr_assert(look >= 0 && look < 64 && (taken >> look & 1) == 0, "%s", (*a)->name);
        taken |= (uint64_t) 1 << look;
    }
    cr_expect_eq(colour_look_of_algorithm("lease"), 2);
    cr_expect_eq(colour_look_of_algorithm("my_own"), -1);
}
