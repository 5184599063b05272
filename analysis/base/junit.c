#include "analysis/base/junit.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/json.h"

/* Jenkins takes everything before the last dot of a class name for a package, and GitHub's
 * reporters cut the name there. */
static void put_class(FILE *out, const char *name)
{
    for (const char *dot; (dot = strchr(name, '.')) != NULL; name = dot + 1) {
        xml_escape_part(out, name, (size_t) (dot - name));
        fputs("\u00b7", out);
    }
    xml_escape(out, name);
}

void junit_add(struct junit *tests, struct junit_case c)
{
    if (c.failure == NULL && c.skipped != NULL && c.is_undecided)
        c.failure = c.skipped;
    else
        c.is_undecided = false;
    if (c.failure != NULL)
        c.skipped = NULL;
    ARRAY_APPEND(tests->arena, tests->cases, tests->count, c);
}

static void put_case(FILE *out, const struct junit_case *c)
{
    fputs("    <testcase classname=\"", out);
    put_class(out, c->classname);
    fputs("\" name=\"", out);
    xml_escape(out, c->name);
    fprintf(out, "\" time=\"%.6f\"", c->seconds);
    if (c->skipped != NULL) {
        fputs(">\n      <skipped message=\"", out);
        xml_escape(out, c->skipped);
        fputs("\"/>\n    </testcase>\n", out);
        return;
    }
    if (c->failure == NULL && c->output != NULL) {
        fputs(">\n      <system-out>", out);
        xml_escape(out, c->output);
        fputs("</system-out>\n    </testcase>\n", out);
        return;
    }
    if (c->failure == NULL) {
        fputs("/>\n", out);
        return;
    }
    fputs(">\n      <failure message=\"", out);
    xml_escape(out, c->failure);
    fputs("\">", out);
    xml_escape(out, c->detail != NULL ? c->detail : c->failure);
    if (c->command != NULL) {
        fputs("\nrepeat it with: ", out);
        xml_escape(out, c->command);
    }
    fputs("</failure>\n    </testcase>\n", out);
}

void junit_write_begin(FILE *out)
{
    fputs("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n", out);
}

void junit_write_suite(const struct junit *tests, const char *suite, FILE *out)
{
    size_t failures = 0, skipped = 0;
    double seconds = 0;
    for (size_t i = 0; i < tests->count; i++) {
        failures += tests->cases[i].failure != NULL;
        skipped += tests->cases[i].skipped != NULL;
        seconds += tests->cases[i].seconds;
    }
    fputs("  <testsuite name=\"", out);
    xml_escape(out, suite);
    /* The schema of Jenkins's xUnit plug-in needs `errors`, and allows three decimals here. */
    fprintf(out, "\" tests=\"%zu\" failures=\"%zu\" errors=\"0\" time=\"%.3f\" skipped=\"%zu\">\n",
            tests->count, failures, seconds, skipped);
    for (size_t i = 0; i < tests->count; i++)
        put_case(out, &tests->cases[i]);
    fputs("  </testsuite>\n", out);
}

void junit_write_end(FILE *out)
{
    fputs("</testsuites>\n", out);
}

void junit_write(const struct junit *tests, const char *suite, FILE *out)
{
    junit_write_begin(out);
    junit_write_suite(tests, suite, out);
    junit_write_end(out);
}
