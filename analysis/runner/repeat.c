#include "analysis/runner/repeat.h"

#include <inttypes.h>

#include "analysis/base/builder.h"
#include "analysis/base/shell.h"
#include "analysis/record/origins.h"
#include "analysis/runner/load_stored.h"

void repeat_put_settings(FILE *out, const struct override *settings, unsigned count)
{
    for (unsigned i = 0; i < count; i++) {
        fputs(" --set", out);
        shell_put_setting(out, settings[i].key, settings[i].value);
    }
}

void repeat_write(FILE *out, const struct repeat *repeat)
{
    const struct scenario *s = repeat->scenario;
    unsigned own_count;
    const struct override *own = scenario_overrides(s, &own_count);
    const struct loaded_run *stored = repeat->path == NULL ? load_stored_of(s) : NULL;
    unsigned implied = repeat->path_has_settings ? own_count : 0;
    if (!repeat->path_has_settings && stored != NULL)
        (void) scenario_overrides(stored->original.scenario, &implied);
    fprintf(out, "conclave %s", repeat->command != NULL ? repeat->command : "run");
    shell_put_path(out, repeat->path != NULL ? repeat->path : s->file);
    if (stored != NULL)
        fprintf(out, " %" PRId64, stored->id);
    plugin_put_options(out, s);
    if (repeat->seed != NULL)
        fprintf(out, " --seed %" PRIu64, *repeat->seed);
    if (!repeat->path_has_settings && *scenario_base(s) != '\0') {
        fputs(" --variant", out);
        shell_put_word(out, scenario_base(s));
    }
    if (implied < own_count)
        repeat_put_settings(out, own + implied, own_count - implied);
    repeat_put_settings(out, repeat->changes, repeat->change_count);
}

const char *repeat_command(struct arena *arena, const struct scenario *scenario, uint64_t seed)
{
    struct builder b;
    repeat_write(builder_open(&b, arena), &(struct repeat){scenario, .seed = &seed});
    return builder_close(&b);
}

const char *repeat_why(struct arena *arena, const struct scenario *scenario, uint64_t seed)
{
    struct builder b;
    repeat_write(builder_open(&b, arena),
                 &(struct repeat){scenario, .seed = &seed, .command = "why"});
    return builder_close(&b);
}
