/* Reads the keys of a server file that tell how the nodes find each other and their files. A
 * missing key has the value NULL. False: the reader has a diagnostic, or its arena has failed. */
#ifndef CONCLAVE_PROGRAM_ADDRESSING_H
#define CONCLAVE_PROGRAM_ADDRESSING_H

#include <stddef.h>

#define HOSTNAME_SIZE 65u /* as in Linux */

struct hello;
struct reader;
struct server;
struct server_part;
struct yaml;

/* Whether a node can have this name, which ends in a null byte. An address is none. */
bool addressing_is_hostname(const char *name, size_t length);
/* `is_common`: several nodes can have this part. */
bool addressing_read_hostname(struct reader *r, const struct yaml *value, const struct hello *hello,
                              bool is_common, struct server_part *part);
/* The key `folder`, on which the places of the programs depend. */
bool addressing_read_folder(struct reader *r, const struct yaml *root, struct server *s);
/* The keys `localhost`, `id` and `nodes`. */
bool addressing_read(struct reader *r, const struct yaml *root, const struct hello *hello,
                     struct server *s);
/* From now on, the algorithm refuses any other size than `nodes`. */
void addressing_fix_size(const struct server *s, struct hello *hello);

#endif
