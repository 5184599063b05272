#include "scenarios/language/read/inputs.h"

#include <stdio.h>
#include <string.h>

#include "scenarios/language/read/document.h"
#include "scenarios/language/read/parameters.h"

static input_watcher *present_watcher;

void inputs_watch(input_watcher *watcher)
{
    present_watcher = watcher;
}

static const struct input_place *place_of(const struct input_place *places, const char *path)
{
    while (places != NULL && strcmp(places->path, path) != 0)
        places = places->next;
    return places;
}

static const char *owner_among(const struct input_place *places, const char *path,
                               const struct scenario *scenario)
{
    const struct input_place *known = place_of(places, path);
    return known != NULL ? known->owner : scenario->file;
}

const char *input_owner(const struct reader *r, const struct yaml *at, const char *path)
{
    if (r->bases == NULL || r->bases->count == 0)
        return owner_among(r->places, path, r->scenario);
    for (const struct base *b = r->bases->all; b < r->bases->all + r->bases->count; b++)
        if (!b->is_configuration && at->source == b->root->source)
            return b->name;
    return r->scenario->file;
}

const struct input_place *scenario_inputs(const struct scenario *scenario)
{
    return ((const struct scenario_owner *) scenario)->places;
}

void document_borrow_inputs(struct document *document, const struct scenario *scenario)
{
    if (document != NULL)
        document->places = scenario_inputs(scenario);
}

static void tell_watcher(struct reader *r, const char *path)
{
    const char *file = owner_among(r->places, path, r->scenario), *slash = strrchr(file, '/');
    const char *whole = arena_format(r->arena, "%.*s%s",
                                     slash == NULL ? 0 : (int) (slash + 1 - file), file, path);
    const char *refusal = whole == NULL ? NULL : present_watcher(whole, r->arena);
    if (refusal != NULL)
        diagnostics_add(r->diagnostics, file, 0, 0, NULL, 0, NULL, "%s", refusal);
}

/* False if the path is there already, or if memory is out. */
static bool add_digest(struct reader *r, const char *path, const char *digits)
{
    const char *before = r->scenario->inputs;
    sim_assert(before != NULL);
    size_t kept = strlen(before) - 1; /* without the last brace */
    char *entry = arena_take(r->arena, 6 * strlen(path) + 4), *end = entry;
    char *inputs = arena_take(r->arena, kept + 6 * strlen(path) + DIGEST_TEXT_SIZE + 8);
    if (entry == NULL || inputs == NULL)
        return false;
    write_json_text(&end, path, strlen(path));
    (void) strcpy(end, ":");
    if (strstr(before, entry) != NULL)
        return false;
    (void) sprintf(inputs, "%.*s%s%s\"%s\"}", (int) kept, before, kept > 1 ? "," : "", entry,
                   digits);
    r->scenario->inputs = inputs;
    return true;
}

const struct input_place *note_input_place(struct reader *r, const struct yaml *at,
                                           struct input_place place)
{
    const struct input_place *known = place_of(r->places, place.path);
    const bool is_other_file = known != NULL && strcmp(known->owner, place.owner) != 0;
    /* The text of the merged scenario has only the path. */
    if (is_other_file && strcmp(known->digest, place.digest) != 0) {
        complain(r, at, "rename one of them", "`%.100s` is another file here than in %.200s",
                 place.path, known->owner);
        return NULL;
    }
    struct input_place *added = arena_take(r->arena, sizeof *added);
    if (added == NULL)
        return NULL;
    *added = place;
    if (known == NULL) {
        added->next = r->places;
        r->places = added;
    }
    if (add_digest(r, place.path, place.digest) && present_watcher != NULL)
        tell_watcher(r, place.path);
    return added;
}

void share_input(struct reader *r, const struct input_place *place, const char *excerpt,
                 const char *text, const struct measured_times *times)
{
    for (const struct shared_input *s = r->shared; s != NULL; s = s->next)
        if (strcmp(s->path, place->path) == 0 && strcmp(s->excerpt, excerpt) == 0)
            return;
    struct shared_input *added = arena_take(r->arena, sizeof *added);
    if (added == NULL)
        return;
    *added = (struct shared_input){place->path,
                                   place->digest,
                                   excerpt,
                                   text != NULL ? text : place->text,
                                   text != NULL ? strlen(text) : place->length,
                                   times,
                                   r->shared};
    r->shared = added;
}

const struct shared_input *scenario_shared_inputs(const struct scenario *scenario)
{
    return ((const struct scenario_owner *) scenario)->shared;
}

bool document_add_input(struct document *document, const struct source *file)
{
    char digest[DIGEST_TEXT_SIZE];
    digest_of(file->text, file->length, digest);
    return document_add_stored_input(document, file, digest);
}

bool document_add_stored_input(struct document *document, const struct source *file,
                               const char *digest)
{
    struct arena *arena = &document->arena;
    struct input_place *added = arena_take(arena, sizeof *added);
    const char *path = arena_text(arena, file->name, strlen(file->name));
    const char *text = arena_text(arena, file->text, file->length);
    if (added == NULL || path == NULL || text == NULL)
        return false;
    *added = (struct input_place){.path = path,
                                  .owner = document->source.name,
                                  .text = text,
                                  .length = file->length,
                                  .next = document->places,
                                  .is_copy = true};
    (void) snprintf(added->digest, sizeof added->digest, "%s", digest);
    document->places = added;
    return true;
}

bool document_has_inputs(const struct document *document)
{
    return document != NULL && document->places != NULL;
}

const struct input_place *use_input_copy(struct reader *r, const char *path)
{
    const struct input_place *place = place_of(r->places, path);
    if (place == NULL || !place->is_copy)
        return NULL;
    (void) add_digest(r, path, place->digest);
    return place;
}
