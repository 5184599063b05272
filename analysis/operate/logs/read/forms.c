#include "analysis/operate/logs/read/forms.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/base/memory.h"
#include "analysis/operate/import/pasted.h"
#include "analysis/operate/logs/read/order.h"
#include "analysis/operate/logs/read/quoted.h"
#include "analysis/operate/logs/read/record_json.h"
#include "analysis/operate/logs/read/record_table.h"
#include "scenarios/language/text/ascii.h"

#define HEADING_LINES 20u /* a title can stand above the heading of a table */
#define OWN_LINES 16u     /* after so many lines of a program's own JSON, parsing ends */

struct forms {
    struct log_events *events;
    struct order order;
    enum { FORM_LINES, FORM_JSON, FORM_TABLE, FORM_JOURNAL } form;
    uint32_t line, section_line; /* the present one; the one before the file or its part */
    uint32_t place;              /* of the last record */
    uint32_t begun;              /* the line in which the open document, row or entry began */
    bool may_be_last, in_row, has_records, has_numbers;
    bool in_message, wants_bytes; /* of the journal */
    unsigned own_lines;
    char own_start[6];
    struct record_json json, inner, quoted;
    struct record_table table;
    struct export_record entry;
};

struct forms *forms_create(struct log_events *e)
{
    struct forms *f = memory_array(1, sizeof *f);
    f->events = f->order.events = e;
    return f;
}

void forms_destroy(struct forms *f)
{
    if (f != NULL)
        order_close(&f->order);
    free(f);
}

static void pass(struct forms *f, struct log_line *line, char *text, size_t length)
{
    if (length > LOG_LINE_MAX) {
        f->events->long_lines++;
        length = LOG_LINE_MAX;
    }
    text[length] = '\0';
    line->wrapped.message = wrapper_clean(text, length);
    quoted_unwrap(&line->wrapped, &f->quoted);
    line->may_be_last = f->may_be_last;
    /* An empty line must not separate an exception from the line that announces it. */
    if (line->wrapped.message.length > 0)
        order_add(&f->order, line);
}

static void pass_plain(struct forms *f, const struct piece *piece)
{
    pass(f, &(struct log_line){.number = f->line}, piece->text, piece->length);
}

/* A collector can wrap a line before the platform does. Returns the record with the message. */
static struct export_record *unwrap(struct forms *f, struct export_record *r, struct wrapped *line)
{
    const char *at = r->message;
    record_json_reset(&f->inner);
    if (*at != '{' || record_json_next(&f->inner, &at) != FOUND_RECORD || f->inner.depth != 0)
        return r;
    const bool is_own_line = record_json_is_own_line(&f->inner);
    const struct wrapped inner = record_json_line(&f->inner, is_own_line);
    if (inner.label.length > 0)
        line->label = inner.label;
    if (!is_own_line && inner.stamp.month != 0)
        line->stamp = inner.stamp;
    return is_own_line ? r : &f->inner.record;
}

static void pass_record(struct forms *f, struct export_record *r, struct wrapped found,
                        uint32_t number)
{
    /* In JSON on one line, the records count as lines. */
    f->place = number > f->place ? number : f->place + 1;
    const struct record_key *time = r->fields[MEANS_TIME].key;
    const bool is_raw = time == record_key((struct span){"realtimetimestamp", 17})
                        || r->fields[MEANS_MESSAGE].key == record_key((struct span){"log", 3});
    struct export_record *inner = unwrap(f, r, &found);
    if (time != NULL && found.stamp.month == 0)
        events_warn(f->events, WARN_TIME, f->place);
    if (found.label.length == 0)
        events_warn(f->events, WARN_MEMBER, f->place);
    f->has_records = true;
    for (char *at = inner->message, *end = at + inner->length; at < end;) {
        const size_t length = strcspn(at, "\n");
        struct log_line line
            = {found, f->place, .is_record = true, .may_be_split = !is_raw && at == inner->message};
        pass(f, &line, at, length);
        at += length + 1;
    }
}

/* ---- JSON ------------------------------------------------------------------------------------ */

/* Where JSON begins, also in the journal's json-seq and json-sse; or NULL. */
static const char *json_start(const char *at)
{
    if (*at == 'd' && starts_with(at, "data: {"))
        return at + 6;
    while (*at == ' ' || *at == '\t' || *at == '\036')
        at++;
    if (*at != '{' && *at != '[')
        return NULL;
    return strchr(*at == '{' ? "\"" : "{[", at[1 + strspn(at + 1, " \t\r")]) != NULL ? at : NULL;
}

static void take_line(struct forms *f, const struct piece *piece);

/* The piece is no JSON after all, or its JSON ends too early. */
static void leave_json(struct forms *f, const struct piece *piece)
{
    const bool is_first = f->begun == f->line;
    const bool in_export = f->has_records || f->json.record.fields[MEANS_MESSAGE].key != NULL;
    const bool lost = in_export && !record_json_is_own_line(&f->json);
    f->form = FORM_LINES;
    if (lost)
        events_warn(f->events, WARN_DAMAGED, f->line);
    if (piece->begins_line && !is_first)
        take_line(f, piece);
    else if (piece->begins_line && !lost)
        pass_plain(f, piece);
}

static void take_json(struct forms *f, const struct piece *piece, const char *at)
{
    struct record_json *j = &f->json;
    const bool is_whole = f->begun == f->line && piece->begins_line && piece->ends_line;
    const uint32_t place = f->place;
    for (enum json_found found; (found = record_json_next(j, &at)) != FOUND_END;) {
        if (found == FOUND_NO_JSON) {
            leave_json(f, piece);
            return;
        }
        const bool is_own_line = record_json_is_own_line(j);
        if (found == FOUND_NO_MESSAGE && !is_own_line) {
            events_warn(f->events, WARN_MESSAGE, f->line);
            continue;
        }
        const struct wrapped line = record_json_line(j, is_own_line);
        if (is_whole && is_own_line && j->depth == 0 && place == f->place && line.label.length == 0
            && piece->length >= sizeof f->own_start) {
            f->own_lines++;
            memcpy(f->own_start, piece->text, sizeof f->own_start);
            break;
        }
        f->own_lines = 0;
        pass_record(f, &j->record, line, f->line);
    }
    if (!piece->ends_line)
        return;
    if (!record_json_end_line(j) || (is_whole && j->depth > 0 && record_json_is_own_line(j))) {
        leave_json(f, piece);
    } else if (j->depth == 0) {
        f->form = FORM_LINES;
        if (is_whole && place == f->place)
            pass_plain(f, piece);
    }
}

/* ---- Tables ---------------------------------------------------------------------------------- */

static void take_row(struct forms *f, const struct piece *piece)
{
    struct record_table *t = &f->table;
    if (!f->in_row) {
        if (piece->text[strspn(piece->text, ",; \t\r")] == '\0'
            || record_table_begin(t, piece->text) == HEADING_READ)
            return;
        record_table_begin_row(t);
        f->begun = f->line;
    }
    record_table_add(t, piece->text);
    f->in_row = !piece->ends_line || !record_table_end_line(t);
    if (f->in_row)
        return;
    if (t->damaged)
        events_warn(f->events, WARN_DAMAGED, f->begun);
    else
        pass_record(f, &t->record, record_line(&t->record, false), f->begun);
}

static bool begin_table(struct forms *f, const struct piece *piece)
{
    const enum table_heading heading = record_table_begin(&f->table, piece->text);
    if (heading == HEADING_READ)
        f->form = FORM_TABLE;
    else if (heading == HEADING_WITHOUT_MESSAGE)
        events_warn(f->events, WARN_MESSAGE, f->line);
    else if (record_table_is_row(piece->text))
        events_warn(f->events, WARN_HEADING, f->line);
    return heading == HEADING_READ;
}

/* ---- The journal's outputs `export` and `verbose` -------------------------------------------- */

static bool begins_entry(const char *line)
{
    if (*line == '_')
        return starts_with(line, "__CURSOR=") || starts_with(line, "__REALTIME_TIMESTAMP=");
    struct stamp stamp;
    const char *end = stamp_read(line, &stamp);
    return end != NULL && starts_with(end, " [s=");
}

static void end_entry(struct forms *f)
{
    if (f->entry.fields[MEANS_MESSAGE].key != NULL)
        pass_record(f, &f->entry, record_line(&f->entry, false), f->begun);
    record_clear(&f->entry, 0);
    f->in_message = f->wants_bytes = false;
}

static void take_field(struct forms *f, const struct piece *piece)
{
    struct span text = wrapper_clean(piece->text, piece->length);
    const size_t indent = strspn(text.text, " "), name = strcspn(text.text, "=");
    if (f->wants_bytes) {
        /* The journal exports a binary value as a length of 8 bytes, and then the value. input.c
         * has removed all zero bytes, so one or two bytes of the length remain. */
        const size_t skipped = text.length == 0 ? 0 : text.length > 256 ? 2 : 1;
        record_append(&f->entry, (struct span){text.text + skipped, text.length - skipped});
        f->wants_bytes = false;
    } else if (f->in_message && (indent > 4 || (name == text.length && indent == 0 && name > 0))) {
        record_append(&f->entry, (struct span){"\n", 1});
        record_append(&f->entry, (struct span){text.text + indent, text.length - indent});
    } else if (text.length == 0) {
        end_entry(f);
    } else if (indent == 0 && *text.text != '_' && begins_entry(text.text)) {
        end_entry(f);
        text.length = strcspn(text.text, "[");
        record_set(&f->entry, record_key((struct span){"realtimetimestamp", 17}), text, 0, true);
    } else {
        const struct record_key *key = record_key((struct span){text.text, name});
        const size_t value = name + (name < text.length);
        record_set(&f->entry, key, (struct span){text.text + value, text.length - value}, 0, true);
        f->in_message = key->meaning == MEANS_MESSAGE;
        f->wants_bytes = f->in_message && name == text.length;
        f->begun = f->in_message ? f->line : f->begun;
    }
}

/* ---- Lines ----------------------------------------------------------------------------------- */

static void take_line(struct forms *f, const struct piece *piece)
{
    const char *json = NULL;
    if (f->own_lines < OWN_LINES || piece->length < sizeof f->own_start
        || memcmp(piece->text, f->own_start, sizeof f->own_start) != 0)
        json = json_start(piece->text);
    const bool is_early = f->line - f->section_line <= HEADING_LINES;
    if (json != NULL) {
        f->form = FORM_JSON;
        f->begun = f->line;
        record_json_reset(&f->json);
        take_json(f, piece, json);
    } else if (is_early && begins_entry(piece->text)) {
        f->form = FORM_JOURNAL;
        take_field(f, piece);
    } else if (!is_early || !begin_table(f, piece)) {
        pass_plain(f, piece);
    }
}

static void end_section(struct forms *f)
{
    if (f->form == FORM_JSON)
        leave_json(f, &(struct piece){0});
    if (f->in_row)
        events_warn(f->events, WARN_DAMAGED, f->begun);
    end_entry(f);
    order_end(&f->order);
    f->form = FORM_LINES;
    f->in_row = f->has_records = false;
    f->own_lines = 0;
    f->section_line = f->line;
}

static void take_piece(struct forms *f, const struct piece *piece)
{
    f->line += piece->begins_line;
    f->may_be_last = piece->may_be_last;
    char *text = piece->text;
    size_t length = 0;
    const char *path = piece->begins_line ? bundle_heading(text, &length) : NULL;
    if (path != NULL) {
        end_section(f);
        text[(size_t) (path - text) + length] = '\0';
        events_begin_section(f->events, path);
    } else if (f->form == FORM_LINES) {
        if (piece->begins_line)
            take_line(f, piece);
    } else if (f->form == FORM_JSON) {
        take_json(f, piece, text);
    } else if (f->form == FORM_TABLE) {
        take_row(f, piece);
    } else if (piece->begins_line) {
        take_field(f, piece);
    }
}

void forms_add(struct forms *f, const struct piece *piece)
{
    /* "2-" can also begin the name of a member, so it counts only after a line with "1:". */
    size_t number = 0;
    if (piece->begins_line && (f->form == FORM_LINES || f->has_numbers))
        number = wrapper_number_length(piece->text, f->has_numbers ? ":\t-" : ":\t");
    f->has_numbers |= number > 0;
    struct piece rest = *piece;
    rest.text += number;
    rest.length -= number;
    take_piece(f, &rest);
}

void forms_end_file(struct forms *f)
{
    end_section(f);
    f->has_numbers = false;
    f->line = f->section_line = f->place = 0;
}
