#include "analysis/reference/fields.h"

#include <stdio.h>

#include "analysis/base/text.h"
#include "analysis/reference/describe_json.h"
#include "scenarios/language/read/describe.h"

void field_print_as(const char *name, const char *takes, const struct field *f)
{
    text_printf("  %s: %s", name, takes);
    if (f->default_text != NULL && *f->default_text != '\0')
        text_printf("   default: %s", f->default_text);
    else if (f->default_text == NULL)
        fputs("   required", text_out());
    text_line("");
    if (f->about != NULL)
        text_print(f->about, 6, 88);
    if (f->source != NULL)
        text_printf("      source: %s\n", f->source);
}

void field_describe_option(const char *path, const char *title, const struct field *f, bool json)
{
    char type[256];
    field_write_type(type, sizeof type, f);
    if (json) {
        describe_json_key(path, type, f);
        return;
    }
    text_printf("%s (option of %s)\n\n", path, title);
    field_print_as(f->name, type, f);
}

void field_print(const struct field *f)
{
    char type[256];
    field_write_type(type, sizeof type, f);
    field_print_as(f->name, type, f);
}
