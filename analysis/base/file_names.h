/* What commands ask about the name of a file. */
#ifndef CONCLAVE_BASE_FILE_NAMES_H
#define CONCLAVE_BASE_FILE_NAMES_H

/* Follows symbolic links. */
[[nodiscard]] bool file_name_is_folder(const char *path);
/* Whether it ends in ".yaml" or ".yml". The file need not exist. */
[[nodiscard]] bool file_name_is_yaml(const char *path);
/* For qsort() of an array of names: by bytes, so that the order is the same in every locale. */
int file_names_compare(const void *a, const void *b);

#endif
