/* Each rule of `conclave logs` has a small log that needs it: NAME.log. Its timeline has the
 * words of sentences.txt, and lacks them if that rule alone is left out. */
#include <criterion/criterion.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/operate/logs/output/output.h"

#define FOLDER "tests/data/logs/rules/"

/* Each place becomes @, and each row of blanks one blank. */
static const char *simplify(struct arena *arena, const char *text)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    for (const char *at = text; *at != '\0'; at++) {
        if (at[0] != ' ' || at[1] != ' ')
            fputc(*at, out);
        if (at[0] == '@' && at[1] == ':')
            at += 1 + strspn(at + 2, "0123456789");
    }
    return builder_close(&b);
}

/* "" if the log is refused. */
static const char *timeline_of(struct arena *texts, struct patterns *patterns, enum log_rule rule,
                               enum log_rule without)
{
    const struct phrase path = phrase_format(FOLDER "%s.log", log_rule_names[rule]);
    struct arena arena = {0};
    struct failure failure = {0};
    struct histories histories = {0};
    struct log_timeline timeline = {0};
    struct log_events *log = arena_take(&arena, sizeof *log);
    cr_assert_not_null(log);
    log->arena = &arena;
    log->patterns = patterns;
    log->failure = &failure;
    log->calendar.year = 2026;
    log->without = without;
    cr_assert(events_read(log, (const char *const[]){path.text}, 1, true), "%s", path.text);
    log->files->name = "@";
    struct builder b;
    FILE *out = builder_open(&b, &arena);
    const bool is_prepared = log_prepare(log, NULL);
    if (is_prepared)
        histories_find(&histories, log);
    if (is_prepared
        && log_timeline_make(&timeline, log, &histories, &(struct logs_request){0}, NULL))
        log_timeline_print(out, &timeline, AUDIENCE_TERMINAL, true, 1000);
    const char *text = simplify(texts, builder_close(&b));
    log_timeline_close(&timeline);
    histories_close(&histories);
    events_close(log);
    failure_clear(&failure);
    arena_free(&arena);
    return text;
}

Test(rules, each_rule_has_a_log_whose_timeline_needs_it)
{
    static struct patterns patterns;
    struct arena arena = {0};
    struct diagnostics wrong = {0};
    struct reader reader = {.arena = &arena, .diagnostics = &wrong};
    FILE *file = fopen(FOLDER "sentences.txt", "r");
    cr_assert_not_null(file);
    cr_assert(patterns_open(&patterns, &reader, NULL));
    for (enum log_rule rule = RULE_NONE + 1; rule < RULE_COUNT; rule++) {
        char name[40], words[400];
        cr_assert_eq(fscanf(file, " %39[^:]: %399[^\n]", name, words), 2);
        cr_assert_str_eq(name, log_rule_names[rule]);
        const char *timeline = timeline_of(&arena, &patterns, rule, RULE_NONE);
        cr_expect_not_null(strstr(timeline, words), "%s: the timeline is\n%s", name, timeline);
        timeline = timeline_of(&arena, &patterns, rule, rule);
        cr_expect_null(strstr(timeline, words), "%s: its log does not need it", name);
    }
    (void) fclose(file);
    patterns_close(&patterns);
    arena_free(&arena);
}
