/* Writes planned rules as a file for Prometheus, as sentences, and as JSON. */
#include "analysis/operate/review/alert_rules.h"

#include <inttypes.h>
#include <string.h>

#include "scenarios/language/text/wording.h"

#define COMMENT_COLUMNS 98

static const struct {
    const char *key, *subject;
    bool pages;
} kinds[ALERT_RULE_COUNT] = {
    {"no_leader", "no leader", true},
    {"leader_changes", "too many leader changes", false},
    {"no_reserve", "no redundancy", false},
    {"two_leaders", "two leaders (possible split brain)", true},
};

static const char *severity(enum alert_rule_kind kind)
{
    return kinds[kind].pages ? "critical" : "warning";
}

/* ---- Sentences ------------------------------------------------------------------------------- */

/* Exact, unlike phrase_seconds(): the sentence must agree with the rule. */
static struct phrase span(uint64_t seconds, const char *blank, const char *minutes)
{
    return seconds % 60 == 0 ? phrase_format("%" PRIu64 "%s%s", seconds / 60, blank, minutes)
                             : phrase_format("%" PRIu64 "%ss", seconds, blank);
}

static void write_gap(FILE *out, const struct alert_rules *rules, enum alert_rule_kind kind)
{
    const struct scenario *s = rules->scenario;
    const enum alert_gap gap = rules->of[kind].gap;
    if (gap == ALERT_GAP_NO_METRICS) {
        fprintf(out, "There are no alerting rules, because %s.",
                *s->system != '\0' ? "Conclave knows no metrics that this system exports itself"
                                   : "the scenario names an algorithm, and no system with metrics");
        return;
    }
    wording_put(out, &s->wording,
                phrase_format("There is no rule for %s", kinds[kind].subject).text);
    fputs(gap == ALERT_GAP_METRIC       ? ", because the system's metrics do not show them."
          : gap == ALERT_GAP_ONE_MEMBER ? ", because the cluster has only one member."
                                        : ", because even the full cluster has none.",
          out);
}

/* The text has only the program's own words, so it is safe in YAML and in templates. */
static void write_condition(FILE *out, const struct alert_rules *rules, enum alert_rule_kind kind)
{
    const struct wording *w = &rules->scenario->wording;
    const struct phrase wait = span(rules->of[kind].wait_seconds, " ", "min");
    switch (kind) {
    case ALERT_NO_LEADER:
        wording_print(out, w, "Prometheus has seen no leader for %s; ", wait.text);
        if (crash_stays_down(&rules->crash))
            fputs("this cluster does not always recover from a crash by itself.", out);
        else
            fprintf(out, "the cluster normally recovers from a crash within %s.",
                    phrase_estimate(rules->crash.bound, ROUND_UP).text);
        return;
    case ALERT_LEADER_CHANGES:
        wording_print(out, w,
                      "the leader has changed more than %s in %s, which is more than a rolling "
                      "restart explains.",
                      rules->members == 1 ? "once" : phrase_counted(rules->members, "time").text,
                      span(rules->window_seconds, " ", "min").text);
        return;
    case ALERT_NO_RESERVE:
        fprintf(out,
                "at most %u of %u members %s been healthy for %s, so one more failure can stop the "
                "cluster.",
                rules->needed, rules->members, plural(rules->needed, "has", "have"), wait.text);
        return;
    case ALERT_SPLIT_BRAIN:
        wording_print(out, w, "two members have both claimed to be the leader for %s.", wait.text);
        return;
    case ALERT_RULE_COUNT:
        break;
    }
    sim_unreachable();
}

void alert_rule_write_words(FILE *out, const struct alert_rules *rules, enum alert_rule_kind kind)
{
    if (rules->of[kind].gap != ALERT_GAP_NONE) {
        write_gap(out, rules, kind);
        return;
    }
    fprintf(out, "%s %s when ", rules->of[kind].name, kinds[kind].pages ? "pages" : "warns");
    write_condition(out, rules, kind);
}

/* ---- The rule file --------------------------------------------------------------------------- */

/* Writes one character, and returns its length. YAML refuses control characters, or takes them for
 * the end of a line, like U+0085, U+2028 and U+2029. They become blanks. */
static size_t write_character(FILE *out, const char *text)
{
    const unsigned char *c = (const unsigned char *) text;
    const size_t length = xml_character_length(text, strnlen(text, 4));
    const bool is_control = c[0] < ' ' || c[0] == 0x7f || (c[0] == 0xc2 && c[1] < 0xa0);
    const bool is_line_separator = c[0] == 0xe2 && c[1] == 0x80 && (c[2] == 0xa8 || c[2] == 0xa9);
    if (length == 0 || is_control || is_line_separator)
        fputc(' ', out);
    else
        fwrite(text, 1, length, out);
    return length > 0 ? length : 1;
}

/* Inside single quotes of YAML. Prometheus then reads the text as a template of Go. */
static void write_users_text(FILE *out, const char *text)
{
    while (*text != '\0')
        if (*text == '\'' || *text == '{')
            fputs(*text++ == '{' ? "{{ \"{\" }}" : "''", out);
        else
            text += write_character(out, text);
}

static void write_comment(FILE *out, const char *text)
{
    while (*text != '\0') {
        const char *line = text;
        fputs("# ", out);
        while (*text != '\0'
               && (*text != ' ' || text - line + (long) strcspn(text + 1, " ") < COMMENT_COLUMNS))
            text += write_character(out, text);
        text += *text == ' ';
        fputc('\n', out);
    }
}

static void write_head(FILE *out, const struct alert_rules *rules)
{
    fprintf(
        out,
        "# Alerting rules for one cluster of %s, from `conclave review`. They assume:\n"
        "#\n"
        "# 1. The job \"%s\" scrapes each member of this cluster, and nothing else. For another\n"
        "#    job, replace that name wherever it stands in double quotes. If clusters share a "
        "job,\n"
        "#    give each its own copy, and add the cluster's label to each selector and to "
        "`labels`.\n"
        "# 2. The scrape_interval is at most %us. If yours is longer, add twice the difference to\n"
        "#    each `for`, and make each range in brackets at least four intervals long.\n"
        "#\n"
        "# A member that Prometheus cannot scrape counts as down.\n",
        phrase_counted(rules->members, "member").text, rules->job, ALERT_SCRAPE_SECONDS);
    if (rules->setup != NULL)
        write_comment(out, rules->setup);
}

static void begin_group(FILE *out)
{
    fprintf(out, "groups:\n  - name: leader-election\n    interval: %us\n    rules:\n",
            ALERT_SCRAPE_SECONDS / 2);
}

static void write_rule(FILE *out, const struct alert_rules *rules, enum alert_rule_kind kind)
{
    const struct alert_rule *rule = &rules->of[kind];
    fprintf(out, "      - alert: %s\n        expr: |-\n          ", rule->name);
    for (const char *c = rule->expression; *c != '\0';)
        if (*c == '\n') {
            fputs("\n          ", out);
            c++;
        } else {
            c += write_character(out, c);
        }
    fprintf(out,
            "\n        for: %s\n        labels: {severity: %s, job: \"%s\"}\n"
            "        annotations:\n          summary: '",
            span(rule->wait_seconds, "", "m").text, severity(kind), rules->job);
    write_users_text(out, rules->scenario->title);
    if (*rules->variant != '\0') {
        fputs(", ", out);
        write_users_text(out, rules->variant);
    }
    fputs(": ", out);
    wording_put(out, &rules->scenario->wording, kinds[kind].subject);
    fputs("'\n          description: >-\n            Fires when ", out);
    write_condition(out, rules, kind);
    fputc('\n', out);
}

void alert_rules_write(FILE *out, const struct alert_rules *rules)
{
    if (rules->count == 0) {
        fputs("# ", out);
        write_gap(out, rules, ALERT_NO_LEADER);
        fputs("\ngroups: []\n", out);
        return;
    }
    write_head(out, rules);
    begin_group(out);
    for (enum alert_rule_kind kind = 0; kind < ALERT_RULE_COUNT; kind++)
        if (rules->of[kind].gap == ALERT_GAP_NONE) {
            write_rule(out, rules, kind);
        } else {
            fputs("      # ", out);
            write_gap(out, rules, kind);
            fputc('\n', out);
        }
}

/* ---- JSON ------------------------------------------------------------------------------------ */

void alert_rules_write_json(struct json *j, const struct alert_rules *rules)
{
    json_begin(j, "alerts", '[');
    for (enum alert_rule_kind kind = 0; kind < ALERT_RULE_COUNT; kind++) {
        const struct alert_rule *rule = &rules->of[kind];
        if (rule->gap != ALERT_GAP_NONE)
            continue;
        json_begin(j, NULL, '{');
        json_text(j, "kind", kinds[kind].key);
        json_text(j, "name", rule->name);
        json_text(j, "severity", severity(kind));
        json_text(j, "expression", rule->expression);
        json_unsigned(j, "for", rule->wait_seconds);
        json_end(j, '}');
    }
    json_end(j, ']');
}
