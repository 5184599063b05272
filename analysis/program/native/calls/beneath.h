/* The `folder` of a server file: a real folder that the node sees beneath its own writes, at the
 * real path and as /conclave. Subfolders and links are made in the node's root when a path first
 * leads through them. A file is read in place, and copied before its first change. */
#ifndef CONCLAVE_NATIVE_BENEATH_H
#define CONCLAVE_NATIVE_BENEATH_H

#include "analysis/program/native/calls/paths.h"

/* In the node's root. It has an empty file for each name that the node has removed or renamed. */
#define BENEATH_REMOVED "removed"

/* For an own place. If only the real folder has a file there, the place becomes that file. */
void beneath_show(struct place *p);
/* Before a file changes: makes such a place the node's own again. */
void beneath_copy(struct place *p);
/* Before the name of an own place goes away: copies all below it, and hides the real name. */
void beneath_release(const struct place *p);
/* Adds a struct dirent64 for each name that only the real folder has in this own folder,
 * except for the server files, tests and JUnit files that `fuzz` has written. */
void beneath_list(const char *name, struct buffer *entries);

#endif
