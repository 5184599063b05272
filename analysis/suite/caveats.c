#include "analysis/suite/caveats.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/problems/misconfiguration.h"
#include "analysis/runner/shipped.h"
#include "analysis/suite/report.h"
#include "scenarios/language/read/assumed.h"
#include "scenarios/language/read/extends.h"
#include "scenarios/language/read/objectives.h"
#include "scenarios/language/text/yaml.h"
#include "scenarios/language/warnings/warnings.h"
#include "sim/observe/metric_traits.h"

static bool is_about(const char *goal, enum problem_topic topic)
{
    if (topic == TOPIC_DOUBLE_GRANTS)
        return metric_stem_is_in(goal, "double_grants")
               || metric_stem_is_in(goal, "double_grant_time");
    const unsigned subject = topic == TOPIC_LOST_WRITES ? ABOUT_LOST_WRITES : ABOUT_SPLIT_BRAIN;
    return (metric_traits_in(goal).subject & subject) != 0;
}

static bool has_goal_about(const struct scenario *s, struct objectives objectives,
                           enum problem_topic topic)
{
    bool has = false;
    for (uint32_t i = 0; i < scenario_expect_count(s); i++)
        has |= is_about(s->expectations[i].text, topic);
    for (uint32_t i = 0; i < objectives.count; i++)
        has |= is_about(objectives.all[i].text, topic);
    return has;
}

/* A goal that reads the problem and passes has allowed it, so that is no news. */
static const char *unwatched_problems(struct arena *arena, const struct scenario *s,
                                      struct objectives objectives,
                                      const struct problem_table *table)
{
    const char *text = "";
    for (const struct problem_row *row = table->rows; row < table->rows + table->problem_count;
         row++) {
        if (row->missing_expectation == NULL || has_goal_about(s, objectives, row->topic))
            continue;
        const struct phrase runs
            = phrase_format(" in %" PRIu64 " of %" PRIu64 " runs", row->runs, table->runs);
        text = arena_format(arena, "%s%s%s%s", text, *text != '\0' ? " and " : "",
                            problem_labels[row->topic], table->runs > 1 ? runs.text : "");
    }
    return *text != '\0' ? arena_format(arena, "%s, which no goal covers", text) : text;
}

static void write_fixed_times(FILE *out, const struct scenario *s)
{
    struct warning_list list = {.sums_seeds = true};
    struct warning advice;
    list.skipped = shipped_is_ours(scenario_tree(s)->source->name) ? WARNING_FOR_AUTHOR : 0;
    warning_list_add(&list, s, true);
    for (size_t i = 0; i < list.count; i++) {
        (void) warning_list_entry(&list, i, &advice);
        if (advice.words != NULL && strcmp(advice.kind->name, "fixed_phase") == 0)
            fprintf(out, "note: %s\n", advice.words);
    }
    warning_list_clear(&list);
}

struct caveats caveats_of_invariants(struct arena *arena, const struct excused *excused)
{
    return (struct caveats){"", "", excused_words(arena, excused)};
}

struct caveats caveats_of_bases(struct arena *arena, const struct scenario *s)
{
    const char *gaps = scenario_bases(s).gaps;
    if (gaps == NULL)
        return (struct caveats){"", "", NULL};
    return (struct caveats){"", caveats_lines(arena, (struct caveats){"", gaps, NULL}, "note: "),
                            NULL};
}

const char *caveats_tail_notes(struct arena *arena, const struct untested *untested)
{
    const char *lines = untested_words(arena, untested, UNTESTED_TAIL);
    return caveats_lines(arena, (struct caveats){"", lines, NULL}, "note: ");
}

const char *caveats_join_notes(struct arena *arena, const char *notes, const char *more)
{
    return strstr(notes, more) != NULL ? notes : arena_format(arena, "%s%s", notes, more);
}

/* The notes of a base have its questions already. */
static void write_own_question(FILE *out, const struct scenario *s)
{
    const char *question = scenario_provenance(s)->observed.question;
    if (question != NULL && scenario_bases(s).observed == NULL)
        fprintf(out, "note: the runs assume that the cluster can form and fail over. %s\n",
                question);
}

struct caveats caveats_of(struct arena *arena, const struct scenario *s,
                          const struct problem_table *table)
{
    const struct objectives objectives = scenario_objectives(arena, s);
    const struct misconfigurations *misconfigurations = &scenario_provenance(s)->observed.mistakes;
    const char *excused = excused_words(arena, &table->excused);
    if (objectives.count == 0 && !suite_has_checks(s))
        return (struct caveats){"", caveats_of_bases(arena, s).notes, excused};
    struct builder b;
    FILE *out = builder_open(&b, arena);
    fputs(caveats_of_bases(arena, s).notes, out);
    if (table->runs > 1)
        write_fixed_times(out, s);
    write_own_question(out, s);
    for (uint32_t i = 0; i < misconfigurations->count; i++) {
        fputs("note: the runs do not simulate this misconfiguration: ", out);
        misconfiguration_write(out, &misconfigurations->list[i]);
        fputc('\n', out);
    }
    const char *notes = builder_close(&b);
    return (struct caveats){unwatched_problems(arena, s, objectives, table), notes, excused};
}

bool caveats_exist(struct caveats caveats)
{
    return *caveats.problems != '\0' || *caveats.notes != '\0' || caveats.excused != NULL;
}

const char *caveats_lines(struct arena *arena, struct caveats caveats, const char *before)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    if (*caveats.problems != '\0')
        fprintf(out, "%spassed with %s\n", before, caveats.problems);
    if (caveats.excused != NULL)
        fprintf(out, "%s%s\n", before, caveats.excused);
    for (const char *line = caveats.notes; *line != '\0';) {
        const int length = (int) strcspn(line, "\n");
        fprintf(out, "%s%.*s\n", before, length, line);
        line += length + (line[length] == '\n');
    }
    return builder_close(&b);
}

const char *caveats_text(struct arena *arena, struct caveats caveats)
{
    return caveats_exist(caveats) ? caveats_lines(arena, caveats, "") : NULL;
}
