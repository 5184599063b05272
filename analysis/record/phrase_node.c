#include "analysis/record/phrase_node.h"

#include "scenarios/language/read/describe.h"
#include "sim/result.h"

struct phrase phrase_node(const struct scenario *scenario, node_id id)
{
    struct phrase name = {""};
    write_node_of(name.text, id, scenario);
    return name;
}

void json_node(struct json *j, const char *key, const struct scenario *scenario, node_id id)
{
    json_text(j, key, id == NODE_NONE ? NULL : phrase_node(scenario, id).text);
}

struct phrase phrase_group(const struct scenario *s, uint32_t group)
{
    if (group < s->region_count)
        return phrase_format("%s", s->regions[group].name);
    return phrase_format("region %u",
                         (unsigned) (s->region_count > 0 ? s->region_count : group) + 1);
}

void json_instant(struct json *j, const char *key, sim_ns time)
{
    if (time == TIME_NONE)
        json_text(j, key, NULL);
    else
        json_number(j, key, time);
}
