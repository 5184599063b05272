#include "scenarios/language/text/limits.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "scenarios/language/read/reader.h"
#include "sim/steps/step.h"

#define LIMIT_INFO(id, name, most, before, after) [LIMIT_##id] = {name, most, before, after},
const struct limit_info limit_infos[LIMIT_COUNT] = {LIMITS(LIMIT_INFO)};
#undef LIMIT_INFO

const char *limit_write(char text[LIMIT_TEXT_MAX], enum limit limit)
{
    sim_assert(limit < LIMIT_COUNT);
    const struct limit_info *l = &limit_infos[limit];
    const uint64_t mebibyte = UINT64_C(1024) * 1024;
    bool large = strcmp(l->after, "bytes") == 0 && l->most % mebibyte == 0;
    int length = snprintf(text, LIMIT_TEXT_MAX, "%s %" PRIu64 "%s%s", l->before,
                          large ? l->most / mebibyte : l->most, *l->after == '\0' ? "" : " ",
                          large ? "MiB" : l->after);
    sim_assert(length > 0 && length < LIMIT_TEXT_MAX);
    return text;
}

bool keeps_limit(struct reader *r, const struct yaml *at, enum limit limit, uint64_t number)
{
    char text[LIMIT_TEXT_MAX];
    sim_assert(at != NULL);
    if (number <= limit_infos[limit].most)
        return true;
    complain(r, at, NULL, "%s", limit_write(text, limit));
    return false;
}
