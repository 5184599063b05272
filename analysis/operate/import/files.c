/* Loads the files of an import, and gives each process the files that it names. */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/memory.h"
#include "analysis/operate/import/backups.h"
#include "analysis/operate/import/folder.h"
#include "analysis/operate/import/pasted.h"
#include "analysis/operate/import/replaced.h"
#include "analysis/operate/import/tree.h"
#include "analysis/runner/own_files.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/characters.h"

#define BUNDLED_MAX 256u /* files in all bundles of an import */
#define SKIPPED_SHOWN 6u

static bool complain_about(struct input *input, const char *file, const char *suggestion,
                           const char *message)
{
    diagnostics_add(input->wrong, file, 0, 0, NULL, 0, suggestion, "%s", message);
    return false;
}

/* ---- Files ----------------------------------------------------------------------------------- */

/* A copy without letters that would end a comment. */
static const char *shown_name(struct arena *arena, const char *name)
{
    char *copy = arena_text(arena, name, strlen(name));
    for (char *c = copy; *c != '\0'; c++)
        if ((unsigned char) *c < 0x20 || *c == 0x7F)
            *c = '?';
    return copy;
}

static const char *read_stream(struct input *input, FILE *stream, struct import_file *file,
                               size_t bytes_max)
{
    char *text = NULL;
    for (size_t room = 0; file->length == room && room <= bytes_max;) {
        room = 4 * room + 65536 <= bytes_max ? 4 * room + 65536 : bytes_max + 1;
        char *larger = arena_take(input->arena, room + 1);
        if (text != NULL)
            memcpy(larger, text, file->length);
        text = larger;
        file->length += fread(text + file->length, 1, room - file->length, stream);
    }
    if (ferror(stream) != 0)
        return complain_about(input, file->name, NULL, strerror(errno)), NULL;
    if (file->length <= bytes_max)
        return text;
    diagnostics_add(input->wrong, file->name, 0, 0, NULL, 0,
                    "give only the part that is about the cluster",
                    "the file has more than %zu MiB", bytes_max >> 20);
    return NULL;
}

/* libfyaml can hang on control characters. */
static void replace_controls(char *text, size_t length)
{
    for (size_t i = 0; i < length; i++)
        if (is_control_character((const unsigned char *) text + i, length - i))
            memset(text + i, '?', utf8_length((const unsigned char *) text + i, length - i));
}

/* NULL after a diagnostic. */
static const char *clean_text(struct arena *arena, struct source file, enum bad_bytes allowed,
                              struct diagnostics *wrong, size_t *length)
{
    if (!encoding_read(arena, &file, allowed, wrong))
        return NULL;
    char *plain = (char *) file.text; /* our own copy */
    replace_controls(plain, file.length);
    *length = pasted_unwrap(plain);
    return plain;
}

/* The text still has the fences of its code blocks. */
static struct import_file *load_file(struct input *input, const char *path, size_t bytes_max,
                                     enum bad_bytes allowed)
{
    const bool standard = strcmp(path, "-") == 0;
    struct import_file *file = arena_take(input->arena, sizeof *file);
    const struct source *known = input->known;
    const bool is_in_memory = known != NULL && strcmp(known->name, path) == 0 && known->length > 0;
    FILE *stream = is_in_memory ? fmemopen((char *) known->text, known->length, "rb")
                   : standard   ? stdin
                                : fopen(path, "rb");
    if (stream == NULL)
        return complain_about(input, path, NULL, strerror(memory_check_error(errno))), NULL;
    file->name = standard ? "standard input" : path;
    file->shown = standard ? file->name : shown_name(input->arena, base_name(path));
    const char *text = read_stream(input, stream, file, bytes_max);
    if (stream != stdin)
        (void) fclose(stream);
    if (text == NULL)
        return NULL;
    file->text = clean_text(input->arena, (struct source){file->name, text, file->length}, allowed,
                            input->wrong, &file->length);
    if (file->text == NULL)
        return NULL;
    if (file->text[strspn(file->text, " \t\r\n")] == '\0')
        return complain_about(input, file->name, NULL, "the file is empty"), NULL;
    return file;
}

static struct sections remove_fences(struct input *input, struct import_file *file)
{
    char *text = (char *) file->text; /* our own copy */
    return pasted_remove_fences(input->arena, text, path_has_ending(file->name, ".md .markdown"));
}

struct import_file *input_open(struct input *input, const char *path, size_t bytes_max,
                               enum bad_bytes allowed)
{
    struct import_file *file = load_file(input, path, bytes_max, allowed);
    if (file != NULL)
        (void) remove_fences(input, file);
    return file;
}

/* ---- Folders --------------------------------------------------------------------------------- */

static const char *below(const char *folder, const char *path)
{
    path += strlen(folder);
    return path + (*path == '/');
}

/* An entry of `ignore` names a file by the end of its path, or a folder with a final slash. */
static bool is_ignored(const struct input *input, const char *path)
{
    for (uint32_t i = 0; input->rules != NULL && i < input->rules->ignored_count; i++) {
        const char *entry = input->rules->ignored[i];
        while (starts_with(entry, "./") || starts_with(entry, "../"))
            entry = strchr(entry, '/') + 1;
        const size_t length = strlen(entry);
        for (const char *at = path; length > 0 && (at = strstr(at, entry)) != NULL; at++) {
            const bool begins_name = at == path || at[-1] == '/';
            if (begins_name && (at[length] == '\0' || entry[length - 1] == '/'))
                return true;
        }
    }
    return false;
}

/* Appends the path, or the configurations in a folder. A note names what a folder has besides. */
static bool add_paths(struct input *input, struct paths *into, const char *path)
{
    struct arena *arena = input->arena;
    struct failure failure = {0};
    struct paths found = {0};
    const unsigned before = into->count;
    const bool is_folder = path_is_folder(path);
    const char *names = "";
    unsigned skipped = 0;
    if (!folder_expand(&found, path, ENVIRONMENT_FILE, arena, &failure)) {
        complain_about(input, "conclave", NULL, failure_text(&failure));
        failure_clear(&failure);
        return false;
    }
    bool *is_read = arena_array(arena, found.count, sizeof *is_read);
    for (unsigned i = 0; i < found.count; i++)
        is_read[i] = !is_folder
                     || (folder_may_configure(found.list[i]) && !is_ignored(input, found.list[i]));
    if (is_folder)
        backups_skip(arena, path, &found, is_read);
    for (unsigned i = 0; i < found.count; i++)
        if (is_read[i])
            ARRAY_APPEND(arena, into->list, into->count, found.list[i]);
        else if (skipped++ < SKIPPED_SHOWN)
            names = arena_format(arena, "%s%s%.80s", names, skipped > 1 ? ", " : "",
                                 shown_name(arena, below(path, found.list[i])));
    if (skipped > 0)
        diagnostics_add(input->notes, path, 0, 0, NULL, 0, NULL,
                        "note: Conclave skips %s%s; to read such a file, name it", names,
                        skipped > SKIPPED_SHOWN ? " and more" : "");
    return into->count > before
           || complain_about(input, path, NULL, "this folder has no configuration");
}

/* ---- Bundles --------------------------------------------------------------------------------- */

struct file_list {
    struct import_file **files;
    unsigned count, room;
};

/* Adds the text from `begin` to `end` as a file, unless it is empty. */
static bool add_part(struct input *input, struct file_list *list, struct import_file part,
                     const char *begin, const char *end)
{
    if (begin + strspn(begin, " \t\r\n") >= end)
        return true;
    if (list->count == list->room)
        return complain_about(input, part.name, "give only the files that are about the cluster",
                              "the input has too many files");
    struct import_file *file = arena_take(input->arena, sizeof *file);
    part.length = (size_t) (end - begin);
    part.text = arena_text(input->arena, begin, part.length);
    *file = part;
    list->files[list->count++] = file;
    return true;
}

/* Each file of a bundle gets its own name and its own numbers of lines. As one file, the settings
 * of the last member would hide those of the others. */
static bool add_parts(struct input *input, struct file_list *list, const struct import_file *whole)
{
    struct import_file part = *whole;
    const char *begin = whole->text;
    for (const char *line = begin, *next; *line != '\0'; line = next) {
        size_t length = 0;
        next = line_after(line);
        const char *path = bundle_heading(line, &length);
        if (path == NULL)
            continue;
        if (!add_part(input, list, part, begin, line))
            return false;
        part.name = shown_name(input->arena, text_copy(input->arena, path, length));
        part.shown = base_name(part.name);
        begin = next + encoding_mark_length(next, (size_t) (whole->text + whole->length - next));
    }
    return add_part(input, list, part, begin, whole->text + whole->length);
}

static bool open_all(struct input *input, const char *const *paths, unsigned count,
                     struct file_list *list)
{
    struct paths *found = arena_array(input->arena, count + 1, sizeof *found);
    list->room = BUNDLED_MAX;
    for (unsigned i = 0; i < count; i++) {
        if (!add_paths(input, &found[i], paths[i]))
            return false;
        list->room += found[i].count;
    }
    list->files = arena_array(input->arena, list->room, sizeof(struct import_file *));
    for (unsigned i = 0; i < count; i++)
        for (unsigned k = 0; k < found[i].count; k++) {
            struct import_file *file
                = load_file(input, found[i].list[k], IMPORT_BYTES_MAX, BAD_BYTES_FEW);
            const unsigned before = list->count;
            if (file == NULL)
                return false;
            file->argument = i;
            file->is_of_folder = strcmp(found[i].list[k], paths[i]) != 0;
            if (!add_parts(input, list, file))
                return false;
            if (list->count == before)
                return complain_about(input, file->name, NULL, "the files in it are empty");
        }
    return true;
}

/* ---- Who reads which file -------------------------------------------------------------------- */

/* The number of whole parts in which both paths end alike. */
static unsigned common_end(const char *a, size_t i, const char *b, size_t k)
{
    unsigned parts = 0;
    while (i > 0 && k > 0 && a[i - 1] == b[k - 1]) {
        i--;
        k--;
        parts += (i == 0 || a[i - 1] == '/') && (k == 0 || b[k - 1] == '/');
    }
    return parts;
}

const char *path_tell_apart(const char *path, const char *end, const char *other)
{
    const char *begin = path + strlen(path);
    unsigned common = common_end(path, strlen(path), other, strlen(other));
    while (begin > path && (begin[-1] != '/' || common-- > 0))
        begin--;
    return begin < end && strcmp(path, other) != 0 ? begin : end;
}

const char *input_short_name(const struct input *input, const struct import_file *file)
{
    const char *end = base_name(file->name);
    for (unsigned i = 0; i < input->file_count; i++)
        end = path_tell_apart(file->name, end, input->files[i]->name);
    return shown_name(input->arena, end);
}

/* How well the item names the file or its folder; 0: not at all. */
static unsigned naming(const struct item *item, const struct process *file)
{
    const size_t folder = (size_t) (base_name(file->name) - file->name);
    size_t length = strcspn(item->value, ":");
    if (file->kind != PROCESS_FILE)
        return 0;
    length -= length > 0 && item->value[length - 1] == '/';
    const unsigned whole = common_end(item->value, length, file->name, strlen(file->name));
    const bool may_be_folder
        = folder > 0 && (strcmp(item->path, "@mount") == 0 || strstr(item->path, "config") != NULL);
    return whole > 0 || !may_be_folder ? whole
                                       : common_end(item->value, length, file->name, folder - 1);
}

/* A mount or a copy can rename folders, so `blue/a.yml` can mean the file red/a.yml. It does not if
 * another line of the same kind says `red/a.yml`, unless that one file stands for all members. */
static unsigned best_naming(const struct text *place, const struct item *item,
                            const struct process *file)
{
    const unsigned fit = naming(item, file);
    const bool may_lose = fit > 0 && place->input->file_count > 2;
    for (const struct process *p = place->input->first; may_lose && p != NULL; p = p->next)
        for (uint32_t i = 0; p->file == item->file && i < p->count && input_spend(place, 1); i++)
            if (strcmp(p->items[i]->path, item->path) == 0 && naming(p->items[i], file) > fit)
                return 0;
    return fit;
}

static void join_named(struct input *input, struct process *p, struct item *item)
{
    const struct text place = {.input = input, .file = item->file, .line = item->line};
    unsigned best = 0;
    const char *name = NULL;
    bool ambiguous = false;
    for (const struct process *f = input->first; f != NULL && input_spend(&place, 1); f = f->next) {
        const unsigned fit = f != p && *f->name != '\0' ? best_naming(&place, item, f) : 0;
        if (fit > 0 && fit >= best) {
            ambiguous = fit == best && strcmp(name, base_name(f->name)) == 0;
            name = base_name(f->name);
            best = fit;
        }
    }
    item->joined |= best > 0;
    for (struct process *f = input->first; best > 0 && !ambiguous && f != NULL; f = f->next)
        if (f != p && best_naming(&place, item, f) == best) {
            process_inherit(input, p, f);
            f->absorbed = true;
        }
}

/* A command of a script, such as `cp`, can name a file without being the server that reads it. */
static void join_files(struct input *input)
{
    for (struct process *p = input->first; p != NULL; p = p->next) {
        const struct process own = *p;
        const bool scripted = p->kind == PROCESS_COMMAND && *p->name == '\0';
        for (uint32_t i = 0; i < own.count && input_good(input); i++) {
            struct item *item = own.items[i];
            const bool may_name_file = p->kind != PROCESS_FILE || item->kind == ITEM_FACT
                                       || path_matches("*File", item->path);
            const bool is_script_argument = scripted && strcmp(item->path, "@argument") == 0;
            if (!is_one_of(item->path, "@written @program @image @build @bridged @host @workload "
                                       "@removal @inherits @optional")
                && may_name_file && !is_script_argument && strlen(item->value) < IMPORT_PATH_MAX)
                join_named(input, p, item);
        }
    }
}

bool is_override(const struct process *p)
{
    return strstr(p->file->shown, "override") != NULL
           || (process_item(p, "@image") == NULL && process_item(p, "@build") == NULL);
}

bool is_beside(const struct import_file *a, const struct import_file *b)
{
    const size_t folder = (size_t) (base_name(a->name) - a->name);
    return a != b && strncmp(a->name, b->name, folder) == 0
           && base_name(b->name) == b->name + folder;
}

static bool is_base_of(const struct process *base, const struct process *p)
{
    const bool is_namesake = base->kind == p->kind && strcmp(base->name, p->name) == 0;
    return is_namesake && base->file != p->file && !is_override(base);
}

static bool has_base_beside(const struct input *input, const struct process *p)
{
    for (const struct process *base = input->first; base != NULL; base = base->next)
        if (is_base_of(base, p) && is_beside(base->file, p->file))
            return true;
    return false;
}

/* A second file of Docker Compose changes the services of the same name. With a folder for each
 * machine, it changes only those of its own folder. */
static void join_overrides(struct input *input)
{
    for (struct process *p = input->first; p != NULL && input_good(input); p = p->next) {
        if (p->kind != PROCESS_CONTAINER || !is_override(p))
            continue;
        const bool is_local = p->container == NULL && has_base_beside(input, p);
        for (struct process *base = input->first; base != NULL; base = base->next) {
            if (!is_base_of(base, p) || (is_local && !is_beside(base->file, p->file)))
                continue;
            replaced_drop_variables(input, base, p);
            replaced_drop(input, base, p, p->lists);
            if (strcmp(or_empty(base->container), or_empty(p->container)) == 0)
                base->lists &= ~p->lists;
            for (uint32_t i = 0; i < p->count; i++)
                process_add(input, base, p->items[i]);
            base->replicas = p->replicas_item != NULL ? p->replicas : base->replicas;
            base->replicas_item = p->replicas_item != NULL ? p->replicas_item : base->replicas_item;
            p->absorbed = true;
        }
    }
}

/* With a folder for each machine, Compose takes the .env beside each file. One that stands alone
 * in its folder is meant for all files, as with --env-file. */
static void choose_environment(struct input *input, const struct file_list *list,
                               const struct import_file *file)
{
    bool is_local = false;
    for (unsigned i = 0; input->environment != NULL && i < list->count; i++)
        is_local |= is_beside(list->files[i], input->environment->file);
    for (const struct process *p = input->first; is_local && p != NULL; p = p->next) {
        const bool is_environment
            = p->script == NULL && strcmp(p->file->shown, ENVIRONMENT_FILE) == 0;
        if (is_environment && is_beside(p->file, file))
            input->environment = p;
    }
}

/* Each section counts as a file, but sees the variables of the sections above it. */
static void read_sections(const struct text *whole, const struct sections *sections)
{
    struct text text = *whole;
    for (uint32_t i = 0; i < sections->count && input_good(text.input); i++) {
        const struct section *section = &sections->list[i];
        text.text = text_copy(text.input->arena, whole->text + section->begin, section->length);
        text.length = section->length;
        text.line = section->line;
        if (!section->is_block)
            text.role = TEXT_PROSE;
        else
            text.role = sections->block_count > 1 ? TEXT_ONE_OF_BLOCKS : TEXT_CONFIGURATION;
        text = begin_process(&text, PROCESS_FILE, text.file->name, section->line);
        read_any(&text);
    }
}

static void read_file(struct input *input, struct import_file *file)
{
    const struct sections sections = remove_fences(input, file);
    file->line_count = 1;
    for (const char *at = file->text; *at != '\0'; at++)
        file->line_count += *at == '\n';
    file->used = arena_array(input->arena, file->line_count + 1, sizeof *file->used);
    file->is_invalid = arena_take(input->arena, sizeof *file->is_invalid);
    file->own_kind = own_file_kind(file->text);
    if (file->own_kind != NULL)
        return;
    const struct text whole = {.input = input,
                               .file = file,
                               .text = without_tags(input, file),
                               .length = file->length,
                               .line = 1};
    if (sections.count > 1) {
        read_sections(&whole, &sections);
        return;
    }
    const struct text own = begin_process(&whole, PROCESS_FILE, file->name, 0);
    read_any(&own);
    if (strcmp(file->shown, ENVIRONMENT_FILE) == 0)
        input->environment = own.process;
}

/* A file comes after those that can define its variables. */
#define LAST_PASS 2u
static unsigned pass_of(const struct import_file *file)
{
    if (strcmp(file->shown, ENVIRONMENT_FILE) == 0)
        return 0;
    return is_ansible_template(file) ? LAST_PASS : 1;
}

bool input_read(struct input *input, const char *const *paths, unsigned count)
{
    struct file_list list = {0};
    if (!open_all(input, paths, count, &list))
        return false;
    input->files = arena_array(input->arena, list.count + 1, sizeof(struct import_file *));
    for (unsigned pass = 0; pass <= LAST_PASS; pass++)
        for (unsigned i = 0; i < list.count && input_good(input); i++) {
            struct import_file *file = list.files[i];
            if (pass_of(file) != pass)
                continue;
            input->files[input->file_count++] = file;
            choose_environment(input, &list, file);
            read_file(input, file);
        }
    read_manifests(input);
    join_overrides(input);
    join_files(input);
    return input_good(input);
}

bool input_read_text(struct input *input, const char *text, size_t length)
{
    struct import_file *file = arena_take(input->arena, sizeof *file);
    const struct source bytes = {"", text, length};
    if (length > IMPORT_BYTES_MAX)
        return false;
    const char *plain = clean_text(input->arena, bytes, BAD_BYTES_FEW, NULL, &length);
    if (plain == NULL)
        return false;
    *file = (struct import_file){.name = "", .shown = "", .text = plain, .length = length};
    read_file(input, file);
    read_manifests(input);
    return input_good(input);
}
