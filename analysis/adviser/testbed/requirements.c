#include "analysis/adviser/testbed/requirements.h"

enum exit_status requirements_read(struct requirements *required, const struct text_list *texts,
                                   struct arena *arena)
{
    enum exit_status status = EXIT_WELL;
    required->texts = texts->texts;
    required->list = arena_array(arena, texts->count, sizeof(struct expression *));
    for (unsigned i = 0; i < texts->count && status == EXIT_WELL; i++)
        required->list[required->count++] = load_expression("--require", texts->texts[i], &status);
    return status;
}

void requirements_close(const struct requirements *required)
{
    for (unsigned i = 0; i < required->count; i++)
        expression_free((struct expression *) (uintptr_t) required->list[i]);
}

struct goal_options requirements_as_goals(const struct requirements *required)
{
    return (struct goal_options){.required = required->list,
                                 .required_texts = required->texts,
                                 .required_count = required->count};
}

bool requirements_are_met(const struct requirements *required, const struct run_record *record)
{
    for (unsigned i = 0; i < required->count; i++)
        if (expression_evaluate(required->list[i], record->result.metrics) != TRUTH_TRUE)
            return false;
    return true;
}
