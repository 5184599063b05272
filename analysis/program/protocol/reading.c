#include "analysis/program/protocol/reading.h"

#include <string.h>

#include "scenarios/language/diagnostic.h"
#include "scenarios/language/text/limits.h"

#define QUOTE_MAX 64

bool reading_refuse(struct json_span value, const char *what, const char *expected,
                    struct failure *failure)
{
    char text[QUOTE_MAX];
    const char *quote = json_span_begins(value, '"') ? "\"" : "`";
    if (value.at == NULL)
        return failure_set_user(failure, "left out %s; expected %s", what, expected);
    return failure_set_user(failure, "gave %s%s%s as %s; expected %s", quote,
                            json_span_write(text, sizeof text, value), quote, what, expected);
}

bool reading_line(const struct bytes *line, struct json_span *value, struct failure *failure)
{
    char limit[LIMIT_TEXT_MAX];
    if (json_span_open(line->at, line->length, value))
        return true;
    const size_t before = (size_t) (value->at - line->at);
    const bool may_be_deep = before >= YAML_DEPTH_MAX && (*value->at == '[' || *value->at == '{');
    return failure_set_user(failure, "wrote a line that is not JSON from column %zu on%s%s",
                            before + 1, may_be_deep ? "; " : "",
                            may_be_deep ? limit_write(limit, LIMIT_NESTING) : "");
}

bool reading_choice(struct json_span value, const char *what, const char *const *names,
                    unsigned *index, struct failure *failure)
{
    for (*index = 0; names[*index] != NULL; ++*index)
        if (json_span_is(value, names[*index]))
            return true;
    char text[QUOTE_MAX];
    (void) json_span_write(text, sizeof text, value);
    const char *nearest = nearest_name(text, strlen(text), names, *index);
    struct bytes expected = {0};
    bytes_add_text(&expected, *index == 0 ? "none" : "one of ");
    for (unsigned i = 0; i < *index; i++) {
        bytes_add_text(&expected, i == 0 ? "" : ", ");
        bytes_add_text(&expected, names[i]);
    }
    if (nearest != NULL) {
        bytes_add_text(&expected, "; did you mean `");
        bytes_add_text(&expected, nearest);
        bytes_add_text(&expected, "`?");
    }
    (void) reading_refuse(value, what, expected.at, failure);
    bytes_free(&expected);
    return false;
}

bool reading_object(struct json_span object, const char *what, const char *const *keys,
                    struct json_span *values, struct failure *failure)
{
    if (!json_span_begins(object, '{'))
        return reading_refuse(object, what, "an object", failure);
    for (struct json_span key = {0}, item = {0}; json_span_next(object, &key, &item);) {
        unsigned index;
        if (!reading_choice(key, "a key", keys, &index, failure))
            return false;
        values[index] = item;
    }
    return true;
}

bool reading_list(struct json_span value, const char *what, struct failure *failure)
{
    return json_span_is_null(value) || json_span_begins(value, '[')
           || reading_refuse(value, what, "a list", failure);
}

bool reading_flag(struct json_span value, const char *what, bool *flag, struct failure *failure)
{
    *flag = json_span_begins(value, 't');
    return *flag || value.at == NULL || json_span_begins(value, 'f')
           || reading_refuse(value, what, "true or false", failure);
}

bool reading_time(struct json_span value, const char *what, sim_ns *time, struct failure *failure)
{
    uint64_t number = SIM_FOREVER;
    if (!json_span_is_null(value) && !json_span_count(value, SIM_FOREVER / 2, &number))
        return reading_refuse(value, what, "a time in whole nanoseconds, or null", failure);
    *time = (sim_ns) number;
    return true;
}

bool reading_error(struct json_span value, struct failure *failure)
{
    char text[300];
    return json_span_is_null(value)
           || failure_set_user(failure, "failed: %s", json_span_write(text, sizeof text, value));
}
