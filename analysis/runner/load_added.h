/* Makes sure that a command tests the code that the user gave with --program or --plugin. */
#ifndef CONCLAVE_RUNNER_LOAD_ADDED_H
#define CONCLAVE_RUNNER_LOAD_ADDED_H

#include "analysis/runner/load.h"

/* What the command line says. Everything is borrowed until the program ends. */
struct added_choice {
    const char *only_program;    /* the name of its algorithm; NULL: none, or several */
    struct text_list changes[3]; /* KEY=VALUE of --set, --vary and --twin */
    struct text_list variants;   /* of --variant */
    bool takes_all_variants;     /* if `variants` is empty */
};

/* Call it once, for a command that runs a scenario file. */
void load_added_begin(const struct added_choice *choice);
/* Returns the only program, if neither the command line nor the scenario chooses otherwise;
 * else NULL. Says so once. */
const char *load_added_default(const struct source *source);
/* Notes which added algorithm a scenario uses. */
void load_added_note(const struct scenario *scenario);
/* Warns of each plug-in and program that no scenario has used. */
void load_added_end(void);

#endif
