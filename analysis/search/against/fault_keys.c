#include "analysis/search/against/fault_keys.h"

#include "analysis/variants/conditions.h"
#include "scenarios/language/read/merge.h"

static const struct fault_key keys[] = {
    {"faults", true}, {ADD_FAULTS_KEY, true}, {"chaos", true},     {"steps", true},
    {"heal", false},  {"settle", false},      {"duration", false},
};

const struct fault_key *fault_key_of(const char *setting)
{
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
        if (key_lies_in(setting, keys[i].name))
            return &keys[i];
    return NULL;
}
