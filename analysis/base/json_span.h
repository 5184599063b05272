/* Reads JSON in place. Values stay pieces of the original text, so reading allocates nothing, and a
 * value that is passed on keeps every digit. */
#ifndef CONCLAVE_BASE_JSON_SPAN_H
#define CONCLAVE_BASE_JSON_SPAN_H

#include <stddef.h>
#include <stdint.h>

/* A valid value without space around it. Its first byte tells its type. `at` NULL: no value. */
struct json_span {
    const char *at;
    size_t length;
};

/* Checks that `text` is one value, nested at most YAML_DEPTH_MAX deep. text[length] must be zero.
 * False: value->at points to the first wrong byte. */
[[nodiscard]] bool json_span_open(const char *text, size_t length, struct json_span *value);

/* Moves *item to the next item of an array, or to the next value of an object, whose name becomes
 * *key. Begin with a zeroed *item. For an array, `key` can be NULL. False: there is no more. */
[[nodiscard]] bool json_span_next(struct json_span parent, struct json_span *key,
                                  struct json_span *item);

/* Whether the value exists and begins with this byte: '{', '[', '"', or 't' for true. */
[[nodiscard]] bool json_span_begins(struct json_span value, char first);
/* Whether the value is null, or does not exist. */
[[nodiscard]] bool json_span_is_null(struct json_span value);
/* Whether the value is this string, written without escapes. */
[[nodiscard]] bool json_span_is(struct json_span value, const char *word);
/* False: the value is no whole number from 0 to `most`. */
[[nodiscard]] bool json_span_count(struct json_span value, uint64_t most, uint64_t *number);
/* For people: a string without its quotes, but with its escapes; any other value as it is. A text
 * that does not fit ends with "…". `size` is at least 4. Returns `text`. */
char *json_span_write(char *text, size_t size, struct json_span value);

#endif
