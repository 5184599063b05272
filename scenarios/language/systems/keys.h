/* The keys of a system's file. shape.c checks files against these tables, and `conclave describe
 * system_file` prints them. */
#ifndef CONCLAVE_LANGUAGE_SYSTEM_KEYS_H
#define CONCLAVE_LANGUAGE_SYSTEM_KEYS_H

enum system_shape {
    SHAPE_TEXT,
    SHAPE_TEXTS,    /* a list of texts */
    SHAPE_VALUE,    /* a text, or a text for each version */
    SHAPE_VALUES,   /* a mapping of names to such values */
    SHAPE_IF,       /* a value, or a list of texts */
    SHAPE_MEANINGS, /* a mapping of names to texts */
    SHAPE_TERMS,    /* a mapping of usual words to the system's own */
    SHAPE_CHANGES,  /* a mapping of keys to any values */
    SHAPE_RULES,    /* a list of texts, and of mappings of texts */
    SHAPE_KEYS,     /* a mapping with the keys of `parts` */
    SHAPE_ENTRIES,  /* a list of such mappings */
    SHAPE_STEP,     /* such a mapping with the key `say`, or only its text */
    SHAPE_STEPS,    /* a step, or a list of steps */
    SHAPE_SETTINGS, /* a mapping of names to such mappings */
    SHAPE_LEFT_OUT  /* the same, but a text can stand for a mapping */
};

/* A table ends with a NULL name. */
struct system_key {
    const char *name;
    enum system_shape shape;
    const char *about;
    const struct system_key *parts; /* from SHAPE_KEYS on; else NULL */
};

extern const struct system_key system_file_keys[], system_import_keys[], system_size_keys[];

#endif
