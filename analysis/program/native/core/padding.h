/* Keeps the addresses of a program independent of the size of /etc/ld.so.cache, which grows with
 * each installed library. Addresses decide the order of many hash tables.
 *
 * The GNU loader maps that file before the simulated kernel runs, and puts the libraries below it.
 * So it first gets an empty library, which with the cache has a constant size. Then it must look up
 * libdl.so.2, so that the cache lies right beside that padding. */
#ifndef CONCLAVE_NATIVE_PADDING_H
#define CONCLAVE_NATIVE_PADDING_H

#define LOADER_CACHE "/etc/ld.so.cache"
#define PADDING_PRELOAD "/proc/self/fd/1014:libdl.so.2"

/* In the launcher: writes the library to REAL_PADDING. False: errno says why it cannot. */
bool padding_make(void);
/* In a new program, before any other mapping: occupies the addresses that the cache has left. */
void padding_fill_gap(void);

#endif
