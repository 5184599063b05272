/* Reads files in blocks, and splits them into lines. */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>
#include <zlib.h>

#include "analysis/base/array.h"
#include "analysis/base/memory.h"
#include "analysis/base/progress.h"
#include "analysis/operate/logs/read/copies.h"
#include "analysis/operate/logs/read/forms.h"
#include "scenarios/language/text/encoding.h"

#define BUFFER_SIZE ((size_t) 4 * LOG_LINE_MAX)

struct input {
    struct log_events *events;
    struct forms *forms;
    char *buffer;
    size_t filled;
    bool in_line; /* the buffer begins with the rest of a long line */
    char line_end;
    struct progress progress;
    double bytes_done, bytes; /* of the finished files, and of all */
};

static void show_progress(struct input *in, gzFile file)
{
    const double done = in->bytes_done + (double) gzoffset(file);
    if (done > 0 && done <= in->bytes)
        progress_say(&in->progress, "%.0f of %.0f MB read", done / 1e6, in->bytes / 1e6);
    else
        progress_say(&in->progress, "%.0f MB read", (double) gztell(file) / 1e6);
}

/* Strips trailing blanks, and byte order marks, which `cat` and `tail` move into the middle of a
 * file. Tabs stay, because they separate cells. */
static void add_piece(struct input *in, char *text, size_t length, bool ends_line, bool may_be_last)
{
    const size_t mark = in->in_line ? 0 : encoding_mark_length(text, length);
    text += mark;
    length -= mark;
    while (ends_line && length > 0 && (text[length - 1] == '\r' || text[length - 1] == ' '))
        length--;
    text[length] = '\0';
    forms_add(in->forms, &(struct piece){text, length, !in->in_line, ends_line, may_be_last});
    in->in_line = !ends_line;
}

/* The length of the no-break space that begins at this place; or 0. Browsers and chats put them
 * into pasted lines. */
static size_t no_break_length(const char *bytes, size_t at, size_t count)
{
    static const char *const spaces[] = {"\xc2\xa0", "\xe2\x80\xaf", "\xe2\x80\x87"};
    if ((unsigned char) bytes[at] < 0x80)
        return 0;
    for (size_t i = 0; i < sizeof spaces / sizeof *spaces; i++)
        if (count - at >= strlen(spaces[i]) && !memcmp(bytes + at, spaces[i], strlen(spaces[i])))
            return strlen(spaces[i]);
    return 0;
}

static size_t replace_no_break_spaces(char *bytes, size_t count)
{
    if (memchr(bytes, 0xa0, count) == NULL && memchr(bytes, 0xe2, count) == NULL)
        return count;
    size_t kept = 0;
    for (size_t at = 0; at < count; at++) {
        const size_t length = no_break_length(bytes, at, count);
        if (length > 0) {
            at += length - 1;
            bytes[at] = ' ';
        }
        bytes[kept++] = bytes[at];
    }
    return kept;
}

/* Detects the line ending and the year. */
static void begin_text(struct input *in)
{
    const size_t mark = encoding_mark_length(in->buffer, in->filled);
    const bool has_return = memchr(in->buffer, '\r', in->filled) != NULL;
    in->line_end = has_return && memchr(in->buffer, '\n', in->filled - 1) == NULL ? '\r' : '\n';
    events_find_year(in->events, in->buffer + mark, in->filled - mark, in->line_end);
}

static void take_lines(struct input *in)
{
    char *at = in->buffer, *end = at + in->filled, *newline;
    while ((newline = memchr(at, in->line_end, (size_t) (end - at))) != NULL) {
        add_piece(in, at, (size_t) (newline - at), true, end - newline < 1000);
        at = newline + 1;
    }
    if ((size_t) (end - at) > LOG_LINE_MAX) {
        add_piece(in, at, (size_t) (end - at), false, true);
        at = end;
    }
    in->filled = (size_t) (end - at);
    memmove(in->buffer, at, in->filled);
}

/* The command that turns such a file into text; or NULL. */
static const char *unpacker(const char *bytes, size_t count)
{
    static const struct {
        size_t offset, length;
        const char *magic, *command;
    } formats[] = {{0, 5, "\3757zXZ", "xzcat"},
                   {0, 4, "\x28\xb5\x2f\xfd", "zstdcat"},
                   {4, 6, "1AY&SY", "bzcat"},
                   {0, 4, "PK\3\4", "unzip"},
                   {257, 8, "ustar  \0", "tar -x -f"},
                   {257, 6, "ustar\0", "tar -x -f"},
                   {0, 8, "LPKSHHRH", "journalctl --file"}};
    for (size_t i = 0; i < sizeof formats / sizeof *formats; i++)
        if (count >= formats[i].offset + formats[i].length
            && memcmp(bytes + formats[i].offset, formats[i].magic, formats[i].length) == 0)
            return formats[i].command;
    return NULL;
}

/* Such a file is refused, because sorting would reorder lines with equal timestamps, and separate
 * exceptions from their messages. */
static void check_order(const struct log_file *file, struct failure *failure)
{
    if (file->steps_back > 4 * (uint64_t) file->steps_forward + 2)
        failure_set_user(failure,
                         "%s: begins with its oldest line, but later goes back in time; give each "
                         "part as a file",
                         file->name);
}

/* Reads up to three more bytes, so that the block does not end inside a character. */
static int read_block(gzFile stream, char *room, size_t size)
{
    int count = gzread(stream, room, (unsigned) (size - 3));
    for (int more = 0, byte; count > 0 && more < 3 && (byte = gzgetc(stream)) >= 0; more++) {
        if ((byte & 0xC0) != 0x80) {
            (void) gzungetc(byte, stream);
            break;
        }
        room[count++] = (char) byte;
    }
    return count;
}

static void read_stream(struct input *in, gzFile stream, struct log_file *file)
{
    struct failure *failure = in->events->failure;
    struct encoding_damage damage = {0};
    in->filled = 0;
    in->in_line = false;
    for (bool first = true; !failure->set; first = false) {
        char *room = in->buffer + in->filled;
        const int count = read_block(stream, room, BUFFER_SIZE - in->filled);
        if (count <= 0)
            break;
        const char *command = first ? unpacker(room, (size_t) count) : NULL;
        if (command != NULL)
            failure_set_user(failure, "%s: not a text file; unpack it with `%s`", file->name,
                             command);
        /* Machine crashes and rotation by truncation leave runs of NULs. */
        const size_t length = encoding_repair(room, (size_t) count, &damage);
        in->filled += replace_no_break_spaces(room, length);
        if (first)
            begin_text(in);
        take_lines(in);
        check_order(file, failure);
        show_progress(in, stream);
    }
    if (encoding_is_other(&damage))
        failure_set_user(failure, "%s:%" PRIu64 ":%" PRIu64 ": " ENCODING_ERROR, file->name,
                         damage.line + 1, damage.column + 1);
    int error;
    (void) gzerror(stream, &error);
    if (error == Z_MEM_ERROR)
        memory_is_out();
    if (error == Z_ERRNO)
        failure_set(failure, "%s: %s", file->name, strerror(errno));
    file->damaged = error != Z_OK;
    if ((in->filled > 0 || in->in_line) && !file->damaged)
        add_piece(in, in->buffer, in->filled, true, true);
    forms_end_file(in->forms);
    check_order(file, failure);
}

static bool read_file(struct input *in, const char *path)
{
    struct log_events *e = in->events;
    const bool piped = strcmp(path, "-") == 0;
    events_begin_file(e, piped ? "stdin" : path);
    if (e->failure->set)
        return false;
    struct log_file *file = &e->files[e->file_count - 1];
    const int descriptor = piped ? dup(STDIN_FILENO) : open(path, O_RDONLY | O_CLOEXEC);
    if (descriptor < 0)
        return failure_set_user(e->failure, "%s: %s", file->name, strerror(errno));
    struct stat status = {0};
    (void) fstat(descriptor, &status);
    gzFile stream = memory_needed(gzdopen(descriptor, "rb"));
    (void) gzbuffer(stream, LOG_LINE_MAX);
    const time_t now = time(NULL);
    const bool dated = S_ISREG(status.st_mode) && status.st_mtime > 1 && status.st_mtime < now;
    e->calendar.written = (dated ? status.st_mtime : now) * SECOND;
    read_stream(in, stream, file);
    in->bytes_done += (double) status.st_size;
    (void) gzclose(stream);
    return !e->failure->set;
}

static bool read_files(struct input *in, const char *const *paths, unsigned count)
{
    struct log_events *e = in->events;
    const bool *is_copy = copies_find(paths, count, e->arena);
    for (unsigned i = 0; i < count; i++) {
        struct stat status;
        if (!is_copy[i] && stat(paths[i], &status) == 0)
            in->bytes += (double) status.st_size;
    }
    for (unsigned i = 0; i < count && !e->failure->set; i++) {
        if (is_copy[i])
            events_begin_file(e, paths[i]);
        else
            (void) read_file(in, paths[i]);
        e->files[i].is_copy = is_copy[i];
    }
    return !e->failure->set;
}

bool events_read(struct log_events *e, const char *const *paths, unsigned count, bool quiet)
{
    struct input in = {.events = e,
                       .buffer = arena_take(e->arena, BUFFER_SIZE + 1),
                       .progress = progress_begin(quiet)};
    e->files = arena_array(e->arena, count, sizeof *e->files);
    /* Loops add the count to the list, which C forbids for NULL even with 0. */
    array_make_room(NULL, &e->list, e->count, sizeof *e->list);
    array_make_room(NULL, &e->remarks.list, e->remarks.count, sizeof *e->remarks.list);
    in.forms = forms_create(e);
    const bool good = read_files(&in, paths, count);
    forms_destroy(in.forms);
    progress_end(&in.progress);
    return good;
}

void events_close(struct log_events *e)
{
    free(e->list);
    free(e->remarks.list);
}
