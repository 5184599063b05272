#include "scenarios/language/samples/excerpt.h"

#include <string.h>

#include "scenarios/language/read/input_cache.h"
#include "scenarios/language/read/inputs.h"

#define EXCERPT_MARK "conclave excerpt: "

struct result {
    const void *value;
    const char *excerpt; /* with its first line */
    const struct remark *remarks, *notes;
};

struct job {
    const struct reader *outer;
    const struct table_reading *how;
    const struct input_place *place;
};

static bool has_excerpts(const struct input_place *place)
{
    return strncmp(place->text, EXCERPT_MARK, strlen(EXCERPT_MARK)) == 0;
}

static const void *read_from_excerpts(struct reader *r, const struct job *job,
                                      const char *first_line)
{
    const struct table_reading *how = job->how;
    const char *start = strstr(job->place->text, first_line);
    if (start == NULL) {
        complain(r, how->at, "keep the arguments of the stored run, or use its scenario file",
                 "only what was read from `%.200s` is stored, and it was read in another way",
                 how->path);
        return NULL;
    }
    start += strlen(first_line);
    const char *next = strstr(start, EXCERPT_MARK);
    const size_t length = next != NULL ? (size_t) (next - start) : strlen(start);
    return how->read_excerpt(r, how, (struct slice){start, length});
}

static const void *make_result(struct arena *arena, void *context)
{
    const struct job *job = context;
    const struct table_reading *how = job->how;
    struct reader r = {
        .arena = arena, .diagnostics = job->outer->diagnostics, .is_stored = job->outer->is_stored};
    struct result *result = arena_take(arena, sizeof *result);
    const char *first_line = arena_format(arena, EXCERPT_MARK "%s\n", how->name);
    struct slice text;
    if (result == NULL || first_line == NULL)
        return NULL;
    if (has_excerpts(job->place))
        result->value = read_from_excerpts(&r, job, first_line);
    else if (decode_input(&r, job->place, how->bad_bytes, &text))
        result->value = how->read_table(&r, how, text);
    if (result->value == NULL)
        return NULL;
    const char *lines = how->write_excerpt(arena, result->value);
    if (lines != NULL)
        result->excerpt = arena_format(arena, "%s%s", first_line, lines);
    result->remarks = r.remarks;
    result->notes = r.file_notes;
    return arena->failed ? NULL : result;
}

/* The remarks of the first reading point into a scenario that may be gone. */
static void repeat_remarks(struct reader *r, const struct yaml *at, const struct remark *remarks,
                           const struct remark **into)
{
    if (remarks == NULL)
        return;
    repeat_remarks(r, at, remarks->next, into);
    struct remark *copy = arena_take(r->arena, sizeof *copy);
    if (copy == NULL)
        return;
    *copy = (struct remark){at, remarks->text, .next = *into};
    *into = copy;
}

const void *read_table_file(struct reader *r, const struct table_reading *how)
{
    struct job job = {r, how, find_input(r, how->at, how->path)};
    if (job.place == NULL)
        return NULL;
    /* The length tells a table from its excerpts, which have its digest. */
    const char *key
        = arena_format(r->arena, "table %s %zu %d %u %s:%s", job.place->digest, job.place->length,
                       r->is_stored, how->variety, how->name, how->path);
    const struct result *result
        = key != NULL ? input_cache_get(r->arena, key, make_result, &job) : NULL;
    if (result == NULL)
        return NULL;
    repeat_remarks(r, how->at, result->remarks, &r->remarks);
    repeat_remarks(r, how->at, result->notes, &r->file_notes);
    share_input(r, job.place, how->name, result->excerpt, how->gives_times ? result->value : NULL);
    return r->arena->failed ? NULL : result->value;
}
