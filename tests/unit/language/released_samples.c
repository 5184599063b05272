#include <criterion/criterion.h>
#include <string.h>

#include "scenarios/language/samples/lines.h"

/* As a program for 0.2.0 does it: the first format that knows one of the lines reads them all. */
static void expect_first_sample(const char *first, const char *second, int64_t wanted)
{
    const struct slice lines[] = {{first, strlen(first)}, {second, strlen(second)}};
    struct arena arena = {0};
    struct reader reader = {.arena = &arena};
    struct samples s = {.reader = &reader};
    const struct sample_format *f = sample_tools;
    while (f->knows != NULL && !f->knows(lines[0]) && !f->knows(lines[1]))
        f++;
    cr_assert(f->knows != NULL && f->read(&s, lines[0]) && f->read(&s, lines[1]), "%s", second);
    cr_expect(s.count > 0 && s.table[0] == wanted, "%s", second);
    arena_free(&arena);
}

Test(released_samples, the_readers_of_single_lines_still_read_ping_and_mtr)
{
    expect_first_sample("PING a", "64 bytes from a: icmp_seq=1 ttl=64 time=2.5 ms", 2500000);
    expect_first_sample("h 0 10.0.0.1", "p 0 700 33000", 700000);
}
