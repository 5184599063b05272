#include "analysis/store/inputs.h"

#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/json.h"
#include "analysis/record/origins.h"
#include "sim/guest.h"

static void write_plugin(struct arena *arena, FILE *out, const struct algorithm *algorithm,
                         bool *first)
{
    const char *digest = algorithm == NULL ? NULL : plugin_digest(algorithm->name);
    if (digest == NULL)
        return;
    if (!*first)
        (void) fputc(',', out);
    json_quote(out, builder_format(arena, "plug-in %s", algorithm->name));
    fprintf(out, ":\"%s\"", digest);
    *first = false;
}

const char *inputs_text(struct arena *arena, const struct scenario *s)
{
    const size_t files = strlen(s->inputs) - 1; /* without the last brace */
    bool first = files == 1;
    struct builder b;
    FILE *out = builder_open(&b, arena);
    (void) fwrite(s->inputs, 1, files, out);
    write_plugin(arena, out, s->algorithm, &first);
    write_plugin(arena, out, guest_in(s->algorithm, s->config), &first);
    (void) fputc('}', out);
    return builder_close(&b);
}
