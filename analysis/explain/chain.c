/* Orders and prints the steps of a causal chain. */

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/explain/chain.h"

void chain_insert(struct chain *chain, struct chain_step step, bool is_first)
{
    if (!ARRAY_APPEND(&chain->arena, chain->steps, chain->count, step))
        return;
    size_t place = chain->count - 1;
    for (; place > 0 && chain->steps[place - 1].at + is_first > step.at; place--)
        chain->steps[place] = chain->steps[place - 1];
    chain->steps[place] = step;
}

void chain_print_steps(FILE *out, const struct chain *chain)
{
    int width = 0;
    for (size_t i = 0; i < chain->count; i++) {
        const int own = (int) strlen(phrase_instant(chain->steps[i].at).text);
        width = own > width ? own : width;
    }
    for (size_t i = 0, same; i < chain->count; i += same) {
        const struct chain_step *line = &chain->steps[i];
        for (same = 1; i + same < chain->count && strcmp(line[same].text, line->text) == 0;)
            same++;
        fprintf(out, "  %*s  %s", width, phrase_instant(line->at).text, line->text);
        if (same > 1)
            fprintf(out, " (%zu times)", same);
        fputc('\n', out);
    }
}

void chain_print(FILE *out, const struct chain *chain)
{
    if (chain->count > 0)
        fputs("\nCausal chain, latest first\n", out);
    chain_print_steps(out, chain);
}

void chain_json(struct json *j, const struct chain *chain)
{
    chain_steps_json(j, "backwards", chain);
}

void chain_steps_json(struct json *j, const char *key, const struct chain *chain)
{
    json_begin(j, key, '[');
    for (size_t i = 0; i < chain->count; i++) {
        json_begin(j, NULL, '{');
        json_number(j, "at_ns", chain->steps[i].at);
        json_text(j, "text", chain->steps[i].text);
        json_end(j, '}');
    }
    json_end(j, ']');
}

void chain_clear(struct chain *chain)
{
    arena_free(&chain->arena);
    *chain = (struct chain){0};
}
