#include "analysis/store/old_runs.h"

#include <inttypes.h>
#include <sqlite3.h>
#include <string.h>

#include "analysis/base/build.h"
#include "analysis/base/builder.h"
#include "analysis/base/distinct.h"
#include "analysis/base/phrase.h"
#include "analysis/store/changed_inputs.h"
#include "analysis/store/numbering.h"
#include "analysis/store/places.h"
#include "analysis/store/planned_variants.h"
#include "analysis/store/rows.h"
#include "analysis/store/sweep_plan.h"
#include "scenarios/language/read/document.h"

#define CELLS_MAX 5
#define VARIANTS_SHOWN 5
#define LINE_SHOWN 100 /* bytes */

/* The first row of a query. All cells are empty if there is none. */
struct reply {
    bool found;
    const char *texts[CELLS_MAX];
    int64_t numbers[CELLS_MAX];
};

/* `format` is for sqlite3_mprintf(). */
static bool ask(const struct old_runs *old, struct reply *reply, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    char *sql = sqlite3_vmprintf(format, arguments);
    va_end(arguments);
    sqlite3_stmt *row = NULL;
    const bool prepared = sqlite3_prepare_v2(old->db, sql, -1, &row, NULL) == SQLITE_OK;
    sqlite3_free(sql);
    *reply = (struct reply){.found = prepared && sqlite3_step(row) == SQLITE_ROW};
    for (int i = 0; i < CELLS_MAX; i++) {
        const bool is_there = reply->found && i < sqlite3_column_count(row);
        const char *text = is_there ? (const char *) sqlite3_column_text(row, i) : NULL;
        reply->texts[i] = text == NULL ? "" : arena_format(old->arena, "%s", text);
        reply->numbers[i] = is_there ? sqlite3_column_int64(row, i) : 0;
    }
    return prepared && sqlite3_finalize(row) == SQLITE_OK;
}

/* ---- Conditions on a row of `run` ------------------------------------------------------------ */

#define ALL "1"

/* The texts as rows for SQL. The first row is NULL, because the list must not be empty. */
static const char *values_of(struct arena *arena, const char *const *texts, unsigned count)
{
    sqlite3_str *sql = sqlite3_str_new(NULL);
    sqlite3_str_appendall(sql, "VALUES (NULL)");
    for (unsigned i = 0; i < count; i++)
        sqlite3_str_appendf(sql, ", (%Q)", texts[i]);
    char *rows = sqlite3_str_finish(sql);
    const char *copy = arena_format(arena, "%s", rows);
    sqlite3_free(rows);
    return copy;
}

static const char *values_of_list(struct arena *arena, const struct text_list *list)
{
    return values_of(arena, list->texts, list->count);
}

/* The scenarios whose runs the database may hold: the sweep's own, then those left out. */
static unsigned known_count(const struct sweep_scope *scope)
{
    return scope->count + scope->files.left_out_count;
}

static const struct scenario *known_scenario(const struct sweep_scope *scope, unsigned i)
{
    return i < scope->count ? scope->all[i] : scope->files.left_out[i - scope->count];
}

static const char *variants_of_file(const struct old_runs *old)
{
    if (old->scope->files.labels.count > 0)
        return values_of_list(old->arena, &old->scope->files.declared);
    const struct document *file = ((const struct scenario_owner *) old->scope->scenario)->document;
    const unsigned count = document_variant_count(file);
    const char **names = (const char **) arena_array(old->arena, count + 1, sizeof *names);
    for (unsigned i = 0; i < count; i++)
        names[i] = document_variant_name(file, i);
    return values_of(old->arena, names, count);
}

static const char *own_names(const struct old_runs *old)
{
    const struct sweep_scope *scope = old->scope;
    const char **names = (const char **) arena_array(old->arena, scope->count + 1, sizeof *names);
    for (unsigned i = 0; i < scope->count; i++)
        names[i] = scope->all[i]->variant;
    return values_of(old->arena, names, scope->count);
}

static const char *own_titles(const struct old_runs *old)
{
    const struct sweep_scope *scope = old->scope;
    const unsigned count = known_count(scope);
    const char **titles = (const char **) arena_array(old->arena, count + 1, sizeof *titles);
    for (unsigned i = 0; i < count; i++)
        titles[i] = known_scenario(scope, i)->title;
    titles[count] = scope->scenario->title;
    return values_of(old->arena, titles, count + 1);
}

/* The texts of the sweep's scenarios, as a list for SQL. Those of one document are one pointer. */
static const char *own_texts(const struct old_runs *old)
{
    const struct sweep_scope *scope = old->scope;
    struct distinct seen = {0};
    sqlite3_str *sql = sqlite3_str_new(old->db);
    sqlite3_str_appendf(sql, "%Q", scope->scenario->text);
    for (unsigned i = 0; i < known_count(scope); i++) {
        const char *const text[] = {known_scenario(scope, i)->text};
        struct distinct_text *entry = distinct_entry(&seen, text, sizeof text);
        if (entry->value++ == 0 && *text != scope->scenario->text)
            sqlite3_str_appendf(sql, ", %Q", *text);
    }
    distinct_free(&seen);
    char *list = sqlite3_str_finish(sql);
    const char *copy = arena_format(old->arena, "%s", list);
    sqlite3_free(list);
    return copy;
}

/* With --vary or --each-fault, the runs of the variant `a` are called "a, network.loss=1%" or "a,
 * crash leader". No variant of the file may have a longer claim to that name. */
#define HAS_PREFIX                                                                                 \
    "instr(run.variant, v.column1 || ', ') = 1"                                                    \
    " AND NOT EXISTS (SELECT 1 FROM (%s) AS f WHERE length(f.column1) > length(v.column1)"         \
    " AND instr(run.variant || ', ', f.column1 || ', ') = 1)"

/* An earlier revision of the file can have had a variant "a, slow". So in its runs, the word after
 * the comma must be a key of the run; or `faults` is among the settings, and the text does not
 * spell the name. */
#define IS_VARIED                                                                                  \
    "EXISTS (SELECT 1 FROM json_each(run.parameters) AS p"                                         \
    " WHERE instr(run.variant, v.column1 || ', ' || p.key || '=') = 1)"
#define IS_DIVIDED                                                                                 \
    "(json_type(run.parameters, '$.faults') NOT NULL"                                              \
    " AND NOT instr(run.scenario_text, run.variant))"

/* All runs of a file that --variant names, whatever variants its earlier revisions had. */
static const char *of_whole_files(const struct old_runs *old)
{
    const struct sweep_files *files = &old->scope->files;
    return arena_format(old->arena, "EXISTS (SELECT 1 FROM (%s) AS v WHERE " HAS_PREFIX ")",
                        values_of_list(old->arena, &files->whole),
                        values_of_list(old->arena, &files->labels));
}

/* The list of names has a NULL, so IN never gives false. */
static const char *in_scope(const struct old_runs *old)
{
    const struct text_list *variants = &old->scope->variants;
    if (variants->count == 0)
        return ALL;
    return arena_format(old->arena,
                        "(ifnull(run.variant IN (%s), 0) OR %s OR EXISTS (SELECT 1 FROM (%s) AS v"
                        " WHERE run.variant = v.column1 OR (" HAS_PREFIX
                        " AND (run.scenario_text IN (%s) OR " IS_VARIED " OR " IS_DIVIDED "))))",
                        own_names(old), of_whole_files(old), values_of_list(old->arena, variants),
                        variants_of_file(old), own_texts(old));
}

static const char *out_of_scope(const struct old_runs *old)
{
    return arena_format(old->arena, "NOT %s", in_scope(old));
}

/* ---- Words ----------------------------------------------------------------------------------- */

/* The start of a line, without the characters that would steer a terminal. */
static const char *line_words(struct arena *arena, const char *line)
{
    if (*line == '\0')
        return "missing";
    const size_t whole = strcspn(line, "\n");
    size_t length = whole < LINE_SHOWN ? whole : LINE_SHOWN;
    while (length > 0 && ((unsigned char) line[length] & 0xc0) == 0x80) /* within a character */
        length--;
    struct builder b;
    FILE *out = builder_open(&b, arena);
    fputc('`', out);
    for (size_t i = 0; i < length; i++)
        fputc((unsigned char) line[i] < ' ' ? ' ' : line[i], out);
    fputs(length < whole ? "…`" : "`", out);
    return builder_close(&b);
}

static const char *difference_words(struct arena *arena, const char *stored,
                                    const struct scenario *present)
{
    const char *now = present->text;
    const char *file = strcmp(present->file, "-") == 0 ? "on standard input" : present->file;
    size_t line = 1, begin = 0;
    for (size_t i = 0; stored[i] != '\0' && stored[i] == now[i]; i++)
        if (stored[i] == '\n') {
            line++;
            begin = i + 1;
        }
    return arena_format(arena, "line %zu is %s there, and %s in your file %s", line,
                        line_words(arena, stored + begin), line_words(arena, now + begin), file);
}

/* Counts and names the runs that meet the condition. */
static bool describe(const struct old_runs *old, const char *condition, int64_t *count,
                     const char **words)
{
    struct reply all, shown, titles;
    if (!ask(old, &all,
             "SELECT count(*), min(seed), max(seed), group_concat(DISTINCT version),"
             " count(DISTINCT variant) FROM run WHERE %s",
             condition)
        || !ask(old, &shown,
                "SELECT group_concat('`' || variant || '`', ', '), count(*) FROM (SELECT variant"
                " FROM run WHERE variant <> '' AND %s GROUP BY variant ORDER BY min(id) LIMIT %d)",
                condition, VARIANTS_SHOWN)
        || !ask(old, &titles,
                "SELECT group_concat(scenario, '` and `') FROM (SELECT scenario FROM run WHERE %s"
                " GROUP BY scenario ORDER BY min(id))",
                condition))
        return false;
    *count = all.numbers[0];
    struct builder b;
    FILE *out = builder_open(&b, old->arena);
    fprintf(out, "%" PRId64 " %s of `%s`", *count, plural((uint64_t) *count, "run", "runs"),
            *count > 0 ? titles.texts[0] : old->scope->scenario->title);
    if (*count > 0) {
        fprintf(out, " (seeds %s..%s; ", all.texts[1], all.texts[2]);
        if (shown.numbers[1] > 0) {
            fprintf(out, "%s %s", plural((uint64_t) all.numbers[4], "variant", "variants"),
                    shown.texts[0]);
            if (all.numbers[4] > shown.numbers[1])
                fprintf(out, " and %" PRId64 " more", all.numbers[4] - shown.numbers[1]);
            fputs("; ", out);
        }
        fprintf(out, "version %s)", all.texts[3]);
    }
    *words = builder_close(&b);
    return true;
}

/* ---- Checks ---------------------------------------------------------------------------------- */

static size_t common_length(const char *a, const char *b)
{
    size_t length = 0;
    while (a[length] != '\0' && a[length] == b[length])
        length++;
    return length;
}

/* What has become of a stored run's scenario: of those with its title, the one whose variant has
 * the most similar name. That name begins with the label of its file. */
static const struct scenario *present_scenario(const struct sweep_scope *scope, const char *title,
                                               const char *variant)
{
    const struct scenario *found = scope->scenario;
    for (unsigned i = 0; i < known_count(scope); i++) {
        const struct scenario *own = known_scenario(scope, i);
        const bool is_better
            = strcmp(found->title, title) != 0 || strcmp(own->variant, variant) == 0
              || common_length(own->variant, variant) > common_length(found->variant, variant);
        if (is_better && strcmp(own->title, title) == 0)
            found = own;
    }
    return found;
}

/* Looks for a run of another text or build, which cannot share a database with the sweep's runs.
 * *words completes "runs of …", or becomes NULL if there is no such run. The text comes first,
 * because it can tell two clusters apart. */
static bool find_stranger(const struct old_runs *old, const char *condition, const char **words)
{
    struct reply schema, run;
    *words = NULL;
    const char *texts = own_texts(old);
    if (!ask(old, &run,
             "SELECT scenario_text, scenario, variant FROM run"
             " WHERE scenario_text NOT IN (%s) AND %s LIMIT 1",
             texts, condition))
        return false;
    if (run.found) {
        const struct scenario *present = present_scenario(old->scope, run.texts[1], run.texts[2]);
        *words = arena_format(old->arena, "a scenario with the same title but another text: %s",
                              difference_words(old->arena, run.texts[0], present));
        return true;
    }
    if (!ask(old, &schema, "PRAGMA user_version"))
        return false;
    const char *build = schema.numbers[0] < schema_tables[TABLE_ORIGIN].since
                            ? "''"
                            : "(SELECT o.build FROM origin AS o WHERE o.run_id = run.id)";
    if (!ask(old, &run,
             "SELECT version, %s FROM run WHERE (version <> %Q OR %s <> %Q) AND %s LIMIT 1", build,
             CONCLAVE_VERSION, build, build_digest, condition))
        return false;
    if (run.found)
        *words = arena_format(old->arena, "version %s%s%s of the program, this is %s+%s",
                              run.texts[0], *run.texts[1] == '\0' ? "" : "+", run.texts[1],
                              CONCLAVE_VERSION, build_digest);
    return true;
}

/* The same for the runs that a replacement keeps, which must also have the same inputs. */
static bool find_obstacle(const struct old_runs *old, const char **words)
{
    struct reply schema;
    const char *changed = NULL;
    if (!find_stranger(old, out_of_scope(old), words) || !ask(old, &schema, "PRAGMA user_version"))
        return false;
    if (*words != NULL || schema.numbers[0] < schema_tables[TABLE_ORIGIN].since)
        return true;
    if (!changed_input_for_sweep(old->db, old->scope, out_of_scope(old), old->arena, &changed))
        return false;
    if (changed != NULL)
        *words = arena_format(old->arena, "other inputs: `%s` has changed", changed);
    return true;
}

/* No option lets a sweep delete observed runs, or those of another scenario. */
static bool are_of_this_scenario(const struct old_runs *old)
{
    struct reply other, observed;
    if (!ask(old, &other, "SELECT scenario FROM run WHERE NOT ifnull(scenario IN (%s), 0) LIMIT 1",
             own_titles(old))
        || !ask(old, &observed, IS_OBSERVED_SQL))
        return false;
    if (other.found)
        return failure_set_user(old->failure,
                                "%s: holds runs of another scenario, `%s`; give --db another file, "
                                "or remove it; nothing was written",
                                old->path, other.texts[0]);
    return observed.numbers[0] == 0 || failure_set_user(old->failure, NEVER_SHARE, old->path);
}

/* Even if this shard has no runs yet, the other shards keep theirs of such variants. */
static bool plans_other_variants(const struct old_runs *old, bool *has_others)
{
    const struct sweep_scope *scope = old->scope;
    struct planned_variants planned;
    if (!planned_variants_read(old->db, old->arena, &planned))
        return false;
    struct distinct names = {0};
    for (unsigned i = 0; i < scope->count; i++)
        distinct_entry(&names, scope->all[i]->variant, strlen(scope->all[i]->variant))->value = 1;
    *has_others = false;
    for (unsigned i = 0; i < planned.count; i++) {
        const char *name = planned.all[i].variant;
        *has_others |= distinct_entry(&names, name, strlen(name))->value == 0;
    }
    distinct_free(&names);
    return true;
}

/* A replacement stores its own plan, so nothing would show afterwards that other variants lack
 * runs. A shard answers only for its own runs. */
static bool others_are_complete(const struct old_runs *old)
{
    const struct sweep_scope *scope = old->scope;
    struct reply schema, replaced, kept;
    struct sweep_plan plan = {0};
    int64_t offset;
    if (!ask(old, &schema, "PRAGMA user_version") || !numbering_read(old->db, &offset)
        || (schema.numbers[0] > 1 && !sweep_plan_read(old->db, &plan)))
        return false;
    const uint64_t planned = plan.variant_count * plan.seed_count;
    if (scope->variants.count == 0 || planned == 0)
        return true;
    const bool is_shard = plan.shard_count == scope->shard_count;
    const uint64_t shards = is_shard ? plan.shard_count : 1;
    /* The shard has (n + lead) / shards of the plan's first n runs. */
    const uint64_t lead = is_shard ? shards - 1 - scope->shard : 0;
    const char *runs
        = arena_format(old->arena,
                       "(SELECT (id - %" PRId64
                       " - 1) / seeds AS place, seeds, lead, shards, %s AS is_replaced FROM"
                       " (SELECT id, variant, parameters, scenario_text FROM run) AS run,"
                       " (SELECT %" PRIu64 " AS seeds, %" PRIu64 " AS lead, %" PRIu64 " AS shards)"
                       " WHERE id - %" PRId64 " BETWEEN 1 AND %" PRIu64 ")",
                       offset, in_scope(old), plan.seed_count, lead, shards, offset, planned);
    if (!ask(old, &kept, "SELECT count(*) FROM %s WHERE NOT is_replaced", runs)
        || !ask(
            old, &replaced,
            "SELECT sum(((place + 1) * seeds + lead) / shards - (place * seeds + lead) / shards)"
            " FROM (SELECT DISTINCT * FROM %s WHERE is_replaced)",
            runs))
        return false;
    const uint64_t wanted = (planned + lead) / shards - (uint64_t) replaced.numbers[0];
    const uint64_t stored = (uint64_t) kept.numbers[0];
    bool has_others;
    if (!plans_other_variants(old, &has_others))
        return false;
    const bool can_hide_runs = stored > 0 || replaced.numbers[0] > 0 || has_others;
    if (!can_hide_runs || wanted == 0
        || sweep_plan_is_complete(&plan, wanted > stored ? wanted - stored : 0))
        return true;
    return failure_set_user(
        old->failure,
        "%s: its sweep is incomplete, and --variant with --replace would hide that. Finish that "
        "sweep first, or replace all variants; nothing was written",
        old->path);
}

/* Only the new runs show that a shard, with all runs that it keeps, is missing from a merge. */
static bool each_shard_gets_a_run(const struct old_runs *old)
{
    const struct sweep_scope *scope = old->scope;
    const uint64_t runs = scope->count * scope->seed_count;
    return scope->shard_count <= 1 || runs >= scope->shard_count
           || failure_set_user(old->failure,
                               "%s: the new runs are fewer than the %" PRIu64
                               " shards, so `merge` could not tell whether runs of the other "
                               "variants are missing. Use more seeds, or replace the runs in the "
                               "merged database; nothing was written",
                               old->path, scope->shard_count);
}

/* Says what the command with --replace would delete. If the other variants cannot stay, it speaks
 * of the command without --variant. */
static bool advise_replacement(const struct old_runs *old, const char **advice)
{
    const char *obstacle, *words;
    int64_t count;
    if (!find_obstacle(old, &obstacle)
        || !describe(old, obstacle == NULL ? in_scope(old) : ALL, &count, &words))
        return false;
    *advice = count == 0 ? "--replace would add the new runs, and delete none"
                         : arena_format(old->arena, "%s--replace would delete %s",
                                        obstacle == NULL ? "" : "Without --variant, ", words);
    return true;
}

bool old_runs_allow_more(const struct old_runs *old, bool resume)
{
    struct reply runs;
    const char *stranger, *advice;
    if (!ask(old, &runs, "SELECT count(*) FROM run") || !find_stranger(old, ALL, &stranger))
        return false;
    if (runs.numbers[0] == 0 || (resume && stranger == NULL))
        return true;
    if (!are_of_this_scenario(old) || !advise_replacement(old, &advice))
        return false;
    if (stranger != NULL)
        return failure_set_user(old->failure,
                                "%s: holds runs of %s. Nothing was written; give --db another "
                                "file. %s",
                                old->path, stranger, advice);
    return failure_set_user(old->failure,
                            "%s: already holds %s %s of this scenario; %s"
                            "choose another file with --db. %s",
                            old->path, runs.texts[0],
                            plural((uint64_t) runs.numbers[0], "run", "runs"),
                            old->scope->can_resume ? "continue with --resume, or " : "", advice);
}

bool old_runs_allow_replacement(const struct old_runs *old, struct replacement *replacement)
{
    const char *stranger, *advice, *kept;
    if (!are_of_this_scenario(old) || !find_obstacle(old, &stranger)
        || !describe(old, out_of_scope(old), &replacement->kept, &kept))
        return false;
    if (stranger == NULL)
        return others_are_complete(old) && (replacement->kept == 0 || each_shard_gets_a_run(old))
               && describe(old, in_scope(old), &replacement->deleted, &replacement->words);
    return advise_replacement(old, &advice)
           && failure_set_user(old->failure,
                               "%s: the other variants cannot stay beside the new runs, because "
                               "they are runs of %s. Nothing was written; give --db another file. "
                               "%s",
                               old->path, stranger, advice);
}

bool old_runs_have_kept(const struct old_runs *old, int64_t offset, bool *has_kept)
{
    struct reply run;
    const bool good = ask(old, &run, "SELECT 1 FROM run WHERE id <= %lld AND %s LIMIT 1",
                          (long long) offset, in_scope(old));
    *has_kept = run.found;
    return good;
}

/* The trigger of `run` deletes the rows of each run. */
bool old_runs_delete(const struct old_runs *old)
{
    struct reply left;
    const char *condition = in_scope(old);
    if (old->scope->variants.count > 0 && !places_keep(old->db, old->scope, condition))
        return false;
    return rows_execute(old->db,
                        sqlite3_mprintf("DELETE FROM run WHERE %s; DELETE FROM origin_text"
                                        " WHERE id NOT IN (SELECT text_id FROM origin_of_run);"
                                        " DELETE FROM sweep; DROP TABLE IF EXISTS tune_advice",
                                        condition))
           && ask(old, &left, "SELECT 1 FROM run LIMIT 1")
           && (left.found
               || rows_execute(old->db, sqlite3_mprintf("DROP TABLE IF EXISTS recording_text; DROP "
                                                        "TABLE IF EXISTS conclave_host_file; DROP "
                                                        "TABLE IF EXISTS " PLACES_TABLE)));
}
