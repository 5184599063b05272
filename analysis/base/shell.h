/* Writes commands that a user can paste into bash, zsh or fish. */
#ifndef CONCLAVE_BASE_SHELL_H
#define CONCLAVE_BASE_SHELL_H

#include <stdio.h>

/* Writes a space and the word, with quotes if a shell needs them. */
void shell_put_word(FILE *out, const char *word);
/* The same for a file as an argument, which must not look like an option. */
void shell_put_path(FILE *out, const char *path);
/* The same for KEY=VALUE. */
void shell_put_setting(FILE *out, const char *key, const char *value);

#endif
