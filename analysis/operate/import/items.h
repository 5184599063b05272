/* The input of `import` after it is unwrapped: a list of processes, each with its own items. The
 * readers know formats and wrappers, but no system. */
#ifndef CONCLAVE_IMPORT_ITEMS_H
#define CONCLAVE_IMPORT_ITEMS_H

#include <stddef.h>
#include <stdint.h>

#include "analysis/base/phrase.h"
#include "scenarios/language/language.h"
#include "scenarios/language/read/configuration.h"
#include "scenarios/language/text/arena.h"
#include "scenarios/language/text/encoding.h"

#define IMPORT_BYTES_MAX ((size_t) 4 * 1024 * 1024) /* of one file */
#define IMPORT_DEPTH_MAX 64u                        /* of lists and mappings in each other */
#define IMPORT_ITEMS_MAX 200000u                    /* of all processes */
#define IMPORT_PROCESSES_MAX 2000u
#define REPLICAS_MAX 100000u
#define IMPORT_PATH_MAX 512u /* a longer path is no setting of any system */

/* How a system reads a value can depend on this: etcd refuses `"500"` only in its own file. */
enum item_kind {
    ITEM_SETTING,
    ITEM_QUOTED,
    ITEM_VARIABLE,
    ITEM_FLAG,
    ITEM_FACT /* about the process: @image, @tag, @program, @argument, @mount, @host, @workload */
};

/* Where a line stands in the conditions and loops of a script or a template. */
struct flow {
    unsigned branch; /* the line where its innermost block begins; 0: it always counts */
    bool repeats;    /* it can count any number of times */
};

struct import_file {
    const char *name;  /* as the user gave it, or `standard input` */
    const char *shown; /* the same without folders, for comments */
    const char *text;  /* UTF-8, with a NUL after it; NULL for --set */
    size_t length;
    const char *own_kind; /* of one of Conclave's own files, which has no items; otherwise NULL */
    bool *used;           /* for each line, from 1: whether the result accounts for it */
    struct flow *flows;   /* for each line of a template with blocks; otherwise NULL */
    unsigned line_count;
    unsigned argument; /* the index of the path that led to it */
    bool *is_invalid;  /* it claims to be YAML or JSON, but was skipped */
    bool is_of_folder; /* nobody named it, so it need not be a configuration */
};

/* The lists that start a container. */
enum start_list : unsigned {
    START_NONE = 0,
    START_PROGRAM = 1,  /* `command` of Kubernetes, `entrypoint` of Compose */
    START_ARGUMENTS = 2 /* `args` of Kubernetes, `command` of Compose */
};

struct item {
    const char *path;  /* its place in the file: bootstrap.dcs.ttl; of a flag just its name */
    const char *name;  /* the last part of the path */
    const char *value; /* can hold a secret; messages print it only through value_shown() */
    const char *part;  /* its election, in a format that can have several; or NULL */
    const struct import_file *file;
    unsigned line;
    struct flow flow;
    enum item_kind kind;
    bool joined;                  /* this item names a file that was read, too */
    bool is_chosen;               /* `configuration.read` names it */
    bool is_replaced;             /* a later base gives its member another value */
    bool fallback;                /* the value is the default in `${NAME:-default}` */
    const struct item *variable;  /* the last one that was filled into the value; or NULL */
    const char *written;          /* the value before variables were filled in; or NULL */
    enum start_list list;         /* the list that has it */
    const char *list_path;        /* of a flag in a list of YAML or JSON; otherwise NULL */
    const struct process *starts; /* the container of that list */
};

enum process_kind {
    PROCESS_FILE,      /* a configuration; the input does not show who reads it */
    PROCESS_COMMAND,   /* a command or a single pod; other machines can run more of them */
    PROCESS_CONTAINER, /* a service or a workload; the input shows how many run */
    PROCESS_HELPER     /* prepares the cluster, and ends */
};

struct process {
    enum process_kind kind;
    const char *name; /* of the service or the workload; of a file, its path */
    const struct import_file *file;
    unsigned line;
    struct flow flow;
    uint32_t replicas; /* 0: not known */
    const struct item *replicas_item;
    const char *container; /* its name in a pod of Kubernetes; otherwise NULL */
    unsigned lists; /* bits of enum start_list: those that it states, even if they are empty */
    const char **list_paths; /* of its lists in YAML or JSON, even if they are empty */
    uint32_t list_path_count;
    struct item **items;
    uint32_t count, capacity;
    struct process *script; /* the one that starts or writes it; or NULL */
    bool is_prose;          /* it stands in notes, outside their code blocks */
    bool absorbed;          /* other processes have its items now */
    struct process *next;
};

/* A failure is sticky: after it, the functions below do nothing, and input_good() is false. */
struct input {
    struct arena *arena;
    struct diagnostics *wrong, *notes;
    const struct source *known;              /* a file that the caller has read; or NULL */
    const struct configuration_rules *rules; /* of a scenario that extends the input; or NULL */
    struct import_file **files;
    unsigned file_count;
    struct process *first, *last;
    const struct process *environment; /* the file .env of Docker Compose; or NULL */
    struct manifest *manifests, *last_manifest;
    uint32_t process_count, item_count;
    size_t work; /* bytes that were read or expanded */
    bool refused;
};

/* Notes have code blocks and prose. Either can look like YAML without being a configuration. */
enum text_role { TEXT_CONFIGURATION, TEXT_ONE_OF_BLOCKS, TEXT_PROSE };

/* A text that a reader gets, and its place. It can stand inside another file. */
struct text {
    struct input *input;
    struct process *process; /* gets the items */
    const struct import_file *file;
    const char *text; /* with a NUL after it */
    size_t length;
    unsigned line;  /* of the first line of the text */
    unsigned depth; /* 0: the whole file. Errors in inner texts are not reported */
    const char *part;
    struct flow flow;
    enum text_role role;
    bool searched; /* read_replica_sets() has seen it as part of an outer text */
    /* If YAML has folded or escaped the lines: the text as the file has it, and its first line. */
    const char *folded;
    unsigned folded_line;
};

/* ---- files.c --------------------------------------------------------------------------------- */

/* Reads the files and folders, and gives each process the files that it names. */
bool input_read(struct input *input, const char *const *paths, unsigned count);
bool input_read_text(struct input *input, const char *text, size_t length);
/* Only loads a file; "-" is standard input. NULL after a diagnostic. */
struct import_file *input_open(struct input *input, const char *path, size_t bytes_max,
                               enum bad_bytes allowed);
/* Whether the container only changes one of the same name in another file. */
bool is_override(const struct process *p);
/* Whether these are two files of one folder. */
bool is_beside(const struct import_file *a, const struct import_file *b);
/* The name with only those folders that tell it from the other files: `lb2/keepalived.conf`. */
const char *input_short_name(const struct input *input, const struct import_file *file);

/* ---- flow.c ---------------------------------------------------------------------------------- */

#define NESTING_MAX 32u

struct nesting {
    struct flow levels[NESTING_MAX];
    unsigned depth, cases;
};

struct flow flow_now(const struct nesting *nesting);
struct flow flow_within(struct flow outer, struct flow inner);
struct flow flow_at(const struct text *text, unsigned line);
/* Takes note of a shell's keyword. Returns its length if a command can follow it; otherwise 0. */
size_t flow_follow(struct nesting *nesting, const char *statement, unsigned line);
/* The text of the file with placeholders for the tags of a template. Fills in file->flows. */
const char *without_tags(struct input *input, struct import_file *file);

/* ---- The readers. A message never shows the line, because it can contain a password. --------- */

/* Reads a text in the format whose parser accepts it. */
void read_any(const struct text *given);
/* A trial, which keeps no items and reports no errors. */
bool is_hcl(const struct text *text);
/* HCL, or an object of JavaScript. Returns false, and adds nothing, if the text is neither. */
bool read_braces(const struct text *text);
/* Makes a process of each task, if read_braces() has read a job of Nomad. */
void read_jobs(const struct text *text);
/* Reads the value that begins the text, below `path`. Returns its length; 0 if it has no end. */
size_t read_object(const struct text *text, const char *path);
/* Finds `{members: […]}` and the calls that change it, in a script of any language. */
void read_replica_sets(const struct text *text);
void read_lines(const struct text *text);      /* properties, variables, units, shell scripts */
void read_keepalived(const struct text *text); /* keepalived.conf */
void read_sentinel(const struct text *text);   /* sentinel.conf and redis.conf */

struct word {
    const char *text;
    unsigned line;
    const char *folded; /* as in struct text */
};

#define COMMAND_WORDS_MAX 256u

struct command_line {
    struct word words[COMMAND_WORDS_MAX];
    unsigned count;
};

/* Appends the words of a text, as a shell splits them. */
void split_words(const struct text *text, struct command_line *into);
/* Reads a program and its arguments. Looks into `sh -c` and `docker run`. */
void read_command(const struct text *text, const struct word *words, unsigned count);
/* Adds a variable, and the flags or the file that its value contains. */
void add_variable(const struct text *text, const char *name, struct word value);
/* The same for NAME=VALUE. Returns false if the word has another form. */
bool add_assignment(const struct text *text, struct word word);
void add_image(const struct text *text, unsigned line, const char *image);

/* ---- items.c --------------------------------------------------------------------------------- */

bool input_good(const struct input *input);
/* Counts work against a limit, because aliases and variables can multiply a small file. */
bool input_spend(const struct text *text, size_t bytes);
/* Adds a diagnostic without the text of the line, unless the text is an inner one. Returns false.
 */
bool refuse(const struct text *text, unsigned line, const char *suggestion, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/* The same text for a new process. */
struct text begin_process(const struct text *text, enum process_kind kind, const char *name,
                          unsigned line);
struct text inner_text(const struct text *outer, struct word word);
/* Adds an item, with the known variables filled in. `name` NULL: the last part of the path. Returns
 * NULL after a failure. */
struct item *items_add(const struct text *text, unsigned line, enum item_kind kind,
                       const char *path, const char *name, const char *value);
void add_fact(const struct text *text, unsigned line, const char *fact, const char *value);
void process_add(struct input *input, struct process *process, struct item *item);
/* Puts the items of `from` before those of the process, whose own ones count more. */
void process_inherit(struct input *input, struct process *process, const struct process *from);
/* The last item with this path; or NULL. */
const struct item *process_item(const struct process *process, const char *path);
/* Why the item's value need not be the one that runs; or NULL. */
const char *item_doubt(const struct item *item);
/* Records that the result accounts for the item's line. `item` can be NULL. */
void item_use(const struct item *item);

/* Replaces $NAME, ${NAME}, $(NAME) and ${NAME:-default} as far as the input defines them. Records
 * in `item` where the result comes from. */
const char *expand(const struct text *text, const char *value, struct item *item);
bool is_ansible_template(const struct import_file *file);
#define ANY_NUMBER "${}" /* a placeholder that can stand for any number of members */
#define BLOCK_MARK "$$_" /* begins the placeholder for a tag that begins or ends a block */
/* Whether the value is to be filled in by a tool: `${X}`, `%X%`, `<x>`, `__X__`, `@X@`. */
bool is_placeholder(const char *value);
/* The same, but only if equal texts stand for equal values. */
bool is_named_placeholder(const char *value);

/* An open quote, a stray backslash or a lost line end joins other text to a value, and that can be
 * a password. These functions find such text, and give the first word with `…` in place of it. */
bool value_goes_on(const char *value);
struct phrase value_shown(const char *value);
#define VALUE_GOES_ON_SUGGESTION                                                                   \
    "more text follows the value; look for a comment, an open quote or a backslash in this line"

/* Whether the path has this form: `*` is any text, `%` a text without a dot, `#` a number. */
bool path_matches(const char *pattern, const char *path);
/* The text for the first `*`, `%` or `#`; "" if there is none; NULL if the path does not match. */
const char *path_capture(struct arena *arena, const char *pattern, const char *path);

const char *path_join(struct arena *arena, const char *path, const char *name);
const char *text_copy(struct arena *arena, const char *text, size_t length);
const char *or_empty(const char *text);

const char *base_name(const char *path);
/* Extends `end`, a suffix of `path`, by as many folders as tell it from `other`. */
const char *path_tell_apart(const char *path, const char *end, const char *other);
/* Whether the word is in the list, in which blanks separate the words. */
bool is_one_of(const char *word, const char *list);
/* "true" or "false" for their usual spellings, if `expected` is one of these two; else `value`. */
const char *value_spelt_like(const char *expected, const char *value);
bool is_capitals(const char *name);

#endif
