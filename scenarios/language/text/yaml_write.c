/* Writes values as YAML text on one line. The text reads back as the same values. */
#include <string.h>

#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/yaml.h"

/* Whether the text needs no quotes. uniform(5ms, 10ms) needs them, because other YAML tools would
 * end the value at the comma. */
static bool is_plain(const char *text)
{
    static const char letters[]
        = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.+-/%()<>= ";
    int depth = 0;
    size_t length = strlen(text);
    if (length == 0 || text[0] == ' ' || text[length - 1] == ' ' || strchr("-%>=<", text[0]))
        return length > 1 && text[0] == '-' && is_digit(text[1])
               && strspn(text + 1, letters) == length - 1;
    for (const char *c = text; *c != '\0'; c++) {
        depth += (*c == '(') - (*c == ')');
        if (depth < 0 || strchr(letters, *c) == NULL)
            return false;
    }
    return depth == 0;
}

void yaml_write_text(FILE *out, const char *text)
{
    if (is_plain(text)) {
        fputs(text, out);
        return;
    }
    fputc('"', out);
    for (const char *c = text; *c != '\0'; c++) {
        unsigned char byte = (unsigned char) *c;
        if (byte == '"' || byte == '\\')
            fprintf(out, "\\%c", *c);
        else if (byte < 0x20 || byte == 0x7F)
            fprintf(out, "\\x%02x", byte);
        else
            fputc(*c, out);
    }
    fputc('"', out);
}

static void write_scalar(FILE *out, const struct yaml *value)
{
    struct yaml unquoted = *value;
    unquoted.plain = true;
    if (yaml_is_empty(value))
        fputs("null", out);
    else if (yaml_is_empty(&unquoted))
        fprintf(out, "\"%s\"", value->text);
    else
        yaml_write_text(out, value->text);
}

void yaml_write(FILE *out, const struct yaml *value)
{
    if (value->kind == YAML_SCALAR) {
        write_scalar(out, value);
        return;
    }
    fputc(value->kind == YAML_LIST ? '[' : '{', out);
    for (uint32_t i = 0; i < value->count; i++) {
        fputs(i == 0 ? "" : ", ", out);
        if (value->kind == YAML_MAP) {
            yaml_write_text(out, value->entries[i].key->text);
            fputs(": ", out);
        }
        yaml_write(out, value->entries[i].value);
    }
    fputc(value->kind == YAML_LIST ? ']' : '}', out);
}
