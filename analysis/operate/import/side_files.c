#include "analysis/operate/import/side_files.h"

#include <string.h>
#include <sys/stat.h>

#include "analysis/base/builder.h"

/* ---- Names ----------------------------------------------------------------------------------- */

/* "" if the path is no regular file with text. */
static const char *text_of(struct cluster *c, const char *path)
{
    struct stat status;
    if (stat(path, &status) != 0 || !S_ISREG(status.st_mode))
        return "";
    struct diagnostics ignored = {0};
    struct input input = {.arena = &c->arena, .wrong = &ignored, .notes = &ignored};
    const struct import_file *file = input_open(&input, path, SAMPLE_BYTES_MAX, BAD_BYTES_FEW);
    diagnostics_clear(&ignored);
    return file != NULL ? file->text : "";
}

static bool reads_recording(struct cluster *c, const char *scenario, const char *name)
{
    struct builder b;
    FILE *out = builder_open(&b, &c->arena);
    fputs("recorded: ", out);
    yaml_write_text(out, name);
    return strstr(scenario, builder_close(&b)) != NULL;
}

static bool holds(struct cluster *c, const char *path, struct slice text)
{
    const char *old = text_of(c, path);
    return strlen(old) == text.length && memcmp(old, text.text, text.length) == 0;
}

/* Whether the recording may have this path. */
static bool may_take(struct cluster *c, const char *path, struct slice text)
{
    struct stat status;
    if (lstat(path, &status) != 0) /* if it is not missing, writing tells the error */
        return true;
    if (holds(c, path, text))
        return true;
    if (!reads_recording(c, text_of(c, c->request.output), base_name(path)))
        return false;
    cluster_note(c, NULL, "a new recording replaces %s, which the old %s read", path,
                 c->request.output);
    return true;
}

static const char *choose_path(struct cluster *c, const char *label, struct slice text)
{
    const char *output = c->request.output, *dot = strrchr(base_name(output), '.');
    const int stem = (int) (dot != NULL ? (size_t) (dot - output) : strlen(output));
    const char *usual = arena_format(&c->arena, "%.*s%s-stalls.csv", stem, output, label);
    const char *path = usual;
    for (unsigned n = 2; !may_take(c, path, text); n++)
        path = arena_format(&c->arena, "%.*s%s-%u-stalls.csv", stem, output, label, n);
    if (path != usual)
        cluster_note(c, NULL, "%s exists and stays as it is; the new recording is %s", usual, path);
    return path;
}

const struct side_file *side_files_add(struct cluster *c, const char *label, struct slice text)
{
    const char *path = choose_path(c, label, text);
    struct side_file *file = arena_take(&c->arena, sizeof *file);
    *file = (struct side_file){
        path, {base_name(path), text.text, text.length}, .next = c->side_files};
    c->side_files = file;
    return file;
}

/* ---- Writing --------------------------------------------------------------------------------- */

static bool put(struct output *out, const struct source *content, struct failure *failure)
{
    fwrite(content->text, 1, content->length, out->file);
    return out->file == stdout || output_flush(out, failure); /* the program flushes that last */
}

bool side_files_save(struct cluster *c, struct output *out, struct failure *failure)
{
    bool good = put(out, &c->text, failure);
    for (struct side_file *f = c->side_files; good && f != NULL; f = f->next)
        if (!holds(c, f->path, (struct slice){f->content.text, f->content.length}))
            good = output_open(&f->out, f->path, OUTPUT_RECORDING, failure)
                   && put(&f->out, &f->content, failure);
    good = output_close(out, good, failure) && good;
    for (struct side_file *f = c->side_files; f != NULL; f = f->next)
        good = output_close(&f->out, good, failure) && good;
    return good;
}
