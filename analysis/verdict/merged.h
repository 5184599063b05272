/* What `merge` says about the objectives, which no shard can judge. */
#ifndef CONCLAVE_VERDICT_MERGED_H
#define CONCLAVE_VERDICT_MERGED_H

/* Prints the verdicts of each variant of the database, if it has objectives. The merge has
 * succeeded by then, so a failure is only a warning. */
void merged_print_objectives(const char *path);

#endif
