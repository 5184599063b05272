#include "analysis/base/output_kinds.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/memory.h"
#include "scenarios/language/samples/stalls.h"
#include "scenarios/language/text/digest.h"
#include "sim/assert.h"

/* Only a trace is longer, and its first line shows what it is. */
#define READ_MAX ((size_t) 16 << 20)

#define SEAL_START "Conclave replaces this file only while it is unedited"
#define SEAL_SIZE 160
#define DIGITS "0123456789"
#define FIX "remove or rename the file, or give the output another name"

/* A text chunk: its length, type, keyword, value and CRC. It directly follows the header. */
#define PNG_MARK "\0\0\0\x11tEXtSoftware\0Conclave\x62\x60\xe4\xe9"
#define PNG_MARK_READ "\x11tEXtSoftware Conclave" /* as read_text() gives it */
#define PNG_MARK_AT 33
/* The chunk behind it: 11811 pixels a metre in both directions, which are 300 dpi. */
#define PNG_RESOLUTION "\0\0\0\x09pHYs\0\0\x2e\x23\0\0\x2e\x23\x01\x78\xa5\x3f\x76"
/* A comment. It stands before the last keyword, where it moves no object. */
#define PDF_MARK "% Written by Conclave\n"
#define PDF_LAST_KEYWORD "startxref"
/* The columns that chart_csv_block() appends. */
#define CSV_CAVEATS ",at_least,untested_runs"

static const struct kind_info {
    enum output_kind kind;
    const char *name;
    const char *seal_begin, *seal_end; /* the signs of a comment; NULL: it has no seal */
} kind_infos[] = {
    {OUTPUT_JUNIT, "JUnit report", NULL, NULL},
    {OUTPUT_TRACE, "trace", NULL, NULL},
    {OUTPUT_PICTURE, "plot", NULL, NULL},
    {OUTPUT_CSV, "CSV file of a plot", NULL, NULL},
    {OUTPUT_HTML, "HTML page", NULL, NULL},
    {OUTPUT_SCENARIO, "scenario", "# ", ""},
    {OUTPUT_MARKDOWN, "Markdown page", "\n<!-- ", " -->"},
    {OUTPUT_ALERTS, "alerting rules", "# ", ""},
    {OUTPUT_GNUPLOT, "gnuplot program", "# ", ""},
    {OUTPUT_PROBE, "recording of stalls", "# ", ""},
};
#define KIND_COUNT (sizeof kind_infos / sizeof *kind_infos)

/* What tells the outputs without a seal from other programs' files of the same format. */
static const struct signature {
    enum output_kind kind;
    const char *start; /* for output_starts_like() */
    const char *has;   /* anywhere in the file; or NULL */
} signatures[] = {
    {OUTPUT_JUNIT,
     .start = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n  <testsuite name=\"*\" "
              "tests=\"%\" failures=\"%\" errors=\"0\" time=\"%.%\" skipped=\"%\">\n"},
    {OUTPUT_TRACE, .start = "@ #% "},
    {OUTPUT_TRACE, .start = "@ ! "},
    {OUTPUT_TRACE, .start = "{\"displayTimeUnit\":\"ms\",\"otherData\":{\"scenario\":"},
    {OUTPUT_TRACE, .start = "(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})\n\n"},
    {OUTPUT_PICTURE, .start
                     = "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 % %\" width=\"%\" "
                       "height=\"%\" role=\"img\" font-family=\"sans-serif\">\n"},
    {OUTPUT_PICTURE, "<?xml ", .has = SHRUNK_DIAMOND},
    {OUTPUT_PICTURE, "*PDF-", .has = PDF_MARK PDF_LAST_KEYWORD},
    {OUTPUT_CSV, .start = CSV_OF_BOARD "\n"},
    {OUTPUT_CSV, .start = CSV_OF_RUN_VALUES "\n"},
    {OUTPUT_CSV, .start = CSV_OF_HEATMAP CSV_CAVEATS "\n"},
    {OUTPUT_CSV, .start = CSV_OF_HEATMAP ",metric" CSV_CAVEATS "\n"},
    {OUTPUT_CSV, .start = CSV_OF_LANES "\n"},
    {OUTPUT_CSV, .start = CSV_OF_LEADERSHIP "\n"},
    {OUTPUT_CSV, .start = CSV_OF_OBSERVED_LEADERSHIP "\n"},
    {OUTPUT_CSV, .start = CSV_OF_STORM "\n"},
    {OUTPUT_CSV, .start = CSV_OF_TERMS "\n"},
    {OUTPUT_CSV, .start = CSV_OF_TRADE_OFF CSV_CAVEATS "\n"},
    {OUTPUT_HTML, "<!doctype html>\n<html lang=\"en\">\n<head>\n",
     .has = " — Conclave</title>\n<style>\n"},
    {OUTPUT_HTML, "<!doctype html>\n<html lang=\"en\">\n<head>\n",
     .has = "<title>Conclave</title>\n<style nonce=\"page\">"},
};

/* ---- Reading --------------------------------------------------------------------------------- */

/* The start of the file, with a blank for each NUL. The caller frees it. NULL: errno says why. */
static char *read_text(int file)
{
    struct stat status;
    if (fstat(file, &status) != 0)
        return NULL;
    const size_t size = (uintmax_t) status.st_size < READ_MAX ? (size_t) status.st_size : READ_MAX;
    char *text = memory_array(size + 1, 1);
    const ssize_t length = pread(file, text, size, 0);
    if (length < 0) {
        const int error = errno;
        free(text);
        errno = error;
        return NULL;
    }
    for (ssize_t i = 0; i < length; i++)
        if (text[i] == '\0')
            text[i] = ' ';
    return text;
}

static char *read_text_at(const char *path)
{
    const int file = open(path, O_RDONLY | O_CLOEXEC);
    if (file < 0)
        return NULL;
    char *text = read_text(file);
    const int error = errno;
    (void) close(file);
    errno = error;
    return text;
}

/* Git and editors change the line ends, and add a byte order mark. That is no edit. */
static void normalise(char *text)
{
    static const char byte_order_mark[] = "\xEF\xBB\xBF";
    const char *from = text;
    if (strncmp(text, byte_order_mark, strlen(byte_order_mark)) == 0)
        from += strlen(byte_order_mark);
    for (; *from != '\0'; from++)
        if (*from != '\r')
            *text++ = *from;
    *text = '\0';
}

/* ---- Seals ----------------------------------------------------------------------------------- */

/* The seal for the text before it, without the end of its line. Returns its length, which does not
 * depend on the text. */
static size_t make_seal(char seal[SEAL_SIZE], const struct kind_info *info, const char *text,
                        size_t length)
{
    char digits[DIGEST_TEXT_SIZE];
    digest_of(text, length, digits);
    const int size = snprintf(seal, SEAL_SIZE, "%s" SEAL_START " (%s, %s).%s", info->seal_begin,
                              info->name, digits, info->seal_end);
    sim_assert(size < SEAL_SIZE);
    return (size_t) size;
}

static bool has_right_seal(const struct kind_info *info, const char *text)
{
    char seal[SEAL_SIZE];
    const size_t seal_length = make_seal(seal, info, "", 0);
    size_t end = strlen(text);
    while (end > 0 && text[end - 1] == '\n')
        end--;
    if (end < seal_length)
        return false;
    (void) make_seal(seal, info, text, end - seal_length);
    return memcmp(text + end - seal_length, seal, seal_length) == 0;
}

static const struct kind_info *info_of(enum output_kind kind)
{
    for (const struct kind_info *info = kind_infos; info < kind_infos + KIND_COUNT; info++)
        if (info->kind == kind)
            return info;
    return NULL;
}

bool output_kind_seal(enum output_kind kind, FILE *file)
{
    const struct kind_info *info = info_of(kind);
    if (info == NULL || info->seal_begin == NULL)
        return true;
    char *text = fflush(file) == 0 ? read_text(fileno(file)) : NULL;
    if (text == NULL)
        return false;
    normalise(text);
    size_t length = strlen(text);
    if (length > 0 && text[length - 1] != '\n') {
        fputc('\n', file);
        text[length++] = '\n'; /* in the place of the NUL */
    }
    char seal[SEAL_SIZE];
    (void) make_seal(seal, info, text, length);
    free(text);
    return fprintf(file, "%s\n", seal) > 0;
}

bool output_kind_is_seal(const char *line)
{
    return strncmp(line, "# " SEAL_START, strlen("# " SEAL_START)) == 0;
}

/* ---- Marks in pictures ----------------------------------------------------------------------- */

static bool is_png(const char *bytes, size_t size)
{
    return size >= PNG_MARK_AT && memcmp(bytes, "\x89PNG", strlen("\x89PNG")) == 0;
}

/* An image editor can keep the chunk, but moves it. */
static bool has_png_mark(const char *text)
{
    enum { BLANKS = 3 }; /* the high bytes of the chunk's length */
    const size_t size = strlen(text);
    return is_png(text, size) && size > PNG_MARK_AT + BLANKS
           && output_starts_like(text + PNG_MARK_AT + BLANKS, PNG_MARK_READ);
}

/* 0 if the bytes are no PDF. */
static size_t place_of_pdf_mark(const char *bytes, size_t size)
{
    const size_t length = strlen(PDF_LAST_KEYWORD);
    if (size < length || memcmp(bytes, "%PDF-", strlen("%PDF-")) != 0)
        return 0;
    size_t at = size - length;
    while (at > 0 && memcmp(bytes + at, PDF_LAST_KEYWORD, length) != 0)
        at--;
    return at;
}

static bool write_with_mark(const char *bytes, size_t size, size_t at, const char *mark,
                            size_t mark_size, FILE *file)
{
    return fwrite(bytes, 1, at, file) == at && fwrite(mark, 1, mark_size, file) == mark_size
           && fwrite(bytes + at, 1, size - at, file) == size - at;
}

bool output_kind_write_picture(const char *bytes, size_t size, FILE *file)
{
    if (is_png(bytes, size))
        return write_with_mark(bytes, size, PNG_MARK_AT, PNG_MARK PNG_RESOLUTION,
                               sizeof(PNG_MARK PNG_RESOLUTION) - 1, file);
    const size_t at = place_of_pdf_mark(bytes, size);
    if (at > 0)
        return write_with_mark(bytes, size, at, PDF_MARK, strlen(PDF_MARK), file);
    return fwrite(bytes, 1, size, file) == size;
}

/* ---- Signatures ------------------------------------------------------------------------------ */

/* The length of a time as in a trace, which has nanoseconds; or 0. */
static size_t time_length(const char *text)
{
    enum { DECIMALS = 9 };
    const size_t whole = strspn(text, DIGITS);
    if (whole == 0 || text[whole] != '.' || strspn(text + whole + 1, DIGITS) != DECIMALS)
        return 0;
    return whole + 1 + DECIMALS;
}

bool output_starts_like(const char *text, const char *pattern)
{
    for (; *pattern != '\0'; pattern++) {
        if (*pattern == '*') {
            text += strcspn(text, (const char[]){pattern[1], '\0'});
        } else if (*pattern == '%' || *pattern == '@') {
            const size_t length = *pattern == '%' ? strspn(text, DIGITS) : time_length(text);
            if (length == 0)
                return false;
            text += length;
        } else if (*text++ != *pattern) {
            return false;
        }
    }
    return true;
}

static bool has_signature(const char *text, const struct signature *s)
{
    return output_starts_like(text, s->start) && (s->has == NULL || strstr(text, s->has) != NULL);
}

/* ---- The rule -------------------------------------------------------------------------------- */

/* NULL if the text is no unedited output of Conclave. Normalises the text. */
static const struct kind_info *recognise(char *text)
{
    if (has_png_mark(text))
        return info_of(OUTPUT_PICTURE);
    normalise(text);
    for (size_t i = 0; i < sizeof signatures / sizeof *signatures; i++)
        if (has_signature(text, &signatures[i]))
            return info_of(signatures[i].kind);
    for (const struct kind_info *info = kind_infos; info < kind_infos + KIND_COUNT; info++)
        if (info->seal_begin != NULL && has_right_seal(info, text))
            return info;
    return NULL;
}

bool output_kinds_may_replace(unsigned kinds, const char *path, const char *writer,
                              struct failure *failure)
{
    struct stat status;
    if (stat(path, &status) != 0 || status.st_size == 0) /* writing tells any other error */
        return true;
    char *text = read_text_at(path);
    if (text == NULL)
        return failure_set_user(failure,
                                "%s would replace %s, which Conclave cannot read (%s); " FIX,
                                writer, path, strerror(memory_check_error(errno)));
    const struct kind_info *found = recognise(text);
    const bool is_edited = found == NULL && strstr(text, SEAL_START) != NULL;
    /* Users write this heading, too, so it is no signature. */
    const bool is_copy
        = (kinds & OUTPUT_RECORDING) != 0 && output_starts_like(text, STALLS_HEADING "\n");
    free(text);
    if (is_copy)
        return true;
    if (is_edited)
        return failure_set_user(
            failure, "%s would replace %s, which was edited after Conclave wrote it; " FIX, writer,
            path);
    if (found == NULL)
        return failure_set_user(
            failure, "%s would replace %s, which Conclave does not recognise as its output; " FIX,
            writer, path);
    return (kinds & found->kind) != 0
           || failure_set_user(failure,
                               "%s would replace %s, which is another kind of output (%s); " FIX,
                               writer, path, found->name);
}
