#include "analysis/explain/why/section.h"

#include <string.h>

#include "analysis/base/text.h"
#include "analysis/explain/advice/print.h"

void section_print(const char *label, struct builder *lines)
{
    const char *line = builder_close(lines);
    for (line += strspn(line, "\n"); *line != '\0'; line += strspn(line, "\n")) {
        const int length = (int) strcspn(line, "\n");
        if (strlen(label) + 2 > LABEL_WIDTH) {
            text_line(label);
            label = "";
        }
        text_printf("%-*s%.*s\n", LABEL_WIDTH, label, length, line);
        label = "";
        line += length;
    }
}
