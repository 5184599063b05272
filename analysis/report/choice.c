/* The settings in which the chosen variant differs from the others. */
#include <string.h>

#include "analysis/report/report.h"

#define RIVALS_MAX 2u /* with more, the choice is compared with the first one only */

static const char *next_line(const char *line)
{
    line += strcspn(line, "\n");
    return line + (*line == '\n');
}

/* The line of `settings` that has the same key as `line`; or NULL. */
static const char *find_key(const char *settings, const char *line)
{
    for (; *settings != '\0'; settings = next_line(settings))
        if (strncmp(settings, line, strcspn(line, "=\n") + 1) == 0)
            return settings;
    return NULL;
}

static void write_setting(struct report *r, const char *heading, const char *line, const char *ends)
{
    const char *part = builder_format(&r->arena, "%.*s", (int) strcspn(line, ends), line);
    fprintf(r->out, "%s<dd><code>%s</code></dd>\n", heading, report_text(r, part));
}

/* If the choice has the scenario's own algorithm, its settings do not name it. */
static const char *settings_of(struct report *r, const struct run_group *own,
                               const struct run_group *other)
{
    const char *settings = own->texts[GROUP_SETTINGS];
    if (find_key(settings, "algorithm=") != NULL
        || find_key(other->texts[GROUP_SETTINGS], "algorithm=") == NULL)
        return settings;
    return builder_format(&r->arena, "algorithm=%s\n%s", own->texts[GROUP_ALGORITHM], settings);
}

/* Nobody can unset a system. */
static bool lacks_system(const struct run_group *own, const struct run_group *other)
{
    return find_key(own->texts[GROUP_SETTINGS], "system=") == NULL
           && find_key(other->texts[GROUP_SETTINGS], "system=") != NULL;
}

static void write_settings(struct report *r, const char *own, const char *other)
{
    const char *heading = "<dt>Set</dt>";
    for (const char *line = own; *line != '\0'; line = next_line(line)) {
        const char *old = find_key(other, line);
        const size_t length = strcspn(line, "\n");
        if (old != NULL && strcspn(old, "\n") == length && strncmp(old, line, length) == 0)
            continue;
        write_setting(r, heading, line, "\n");
        heading = "";
    }
    heading = "<dt>Unset</dt>";
    for (const char *line = other; *line != '\0'; line = next_line(line)) {
        if (find_key(own, line) != NULL)
            continue;
        write_setting(r, heading, line, "=\n");
        heading = "";
    }
}

static void write_against(struct report *r, uint32_t choice, uint32_t rival)
{
    const struct run_group *own = &r->groups.groups[choice], *other = &r->groups.groups[rival];
    fprintf(r->out, "<div><p>Compared with <b>%s</b></p>\n<dl>", report_variant(r, rival));
    if (!own->drawn && !other->drawn && !lacks_system(own, other)
        && own->texts[GROUP_SCENARIO_TEXT] == other->texts[GROUP_SCENARIO_TEXT]) {
        write_settings(r, settings_of(r, own, other), other->texts[GROUP_SETTINGS]);
    } else { /* the settings are not the whole difference */
        fprintf(r->out, "<dt>Use</dt><dd>%s</dd>\n", report_variant(r, choice));
    }
    fputs("</dl></div>\n", r->out);
}

void report_choice(struct report *r, uint32_t choice)
{
    fputs("<div class=\"choice\">\n", r->out);
    for (uint32_t rival = 0; rival < r->groups.count; rival++) {
        if (rival == choice)
            continue;
        write_against(r, choice, rival);
        if (r->groups.count > RIVALS_MAX + 1)
            break;
    }
    fputs("</div>\n", r->out);
}
