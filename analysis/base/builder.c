#include "analysis/base/builder.h"

#include <stdlib.h>

#include "analysis/base/memory.h"
#include "scenarios/language/text/text_stream.h"

FILE *builder_open(struct builder *b, struct arena *arena)
{
    *b = (struct builder){.arena = arena};
    b->out = memory_needed(text_stream(&b->bytes, &b->size));
    return b->out;
}

const char *builder_close(struct builder *b)
{
    (void) fclose(b->out);
    const char *text = arena_text(b->arena, memory_needed(b->bytes), b->size);
    free(b->bytes);
    *b = (struct builder){.size = b->size};
    return text;
}
