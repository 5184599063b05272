/* Lets a program provide the files of a scenario only when they are read, as from a git revision.
 * All code that opens a base, a data file or a file beside a configuration calls input_supply(). */
#ifndef CONCLAVE_LANGUAGE_INPUT_SUPPLY_H
#define CONCLAVE_LANGUAGE_INPUT_SUPPLY_H

/* Any thread can call these functions. */
struct input_supplier {
    /* The file `owner` needs the file or folder `path`, if that exists. Returns `path`, or a
     * replacement for an absolute path, which lives as long as the supplier. */
    const char *(*supply)(void *context, const char *owner, const char *path);
    /* A scenario is wrong because it cannot read one of its files. */
    void (*miss)(void *context);
    void *context;
};

/* All zero ends the supply. No other thread may read a scenario meanwhile. */
void input_supply_with(struct input_supplier supplier);

/* Without a supplier, the first returns `path`, and the second does nothing. */
const char *input_supply(const char *owner, const char *path);
void input_supply_miss(void);

#endif
