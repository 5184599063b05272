/* The texts near the start of a file by which the simulated kernel knows that `fuzz` wrote it. */
#ifndef CONCLAVE_BASE_FILE_MARKS_H
#define CONCLAVE_BASE_FILE_MARKS_H

#define MARK_OF_SERVER_FILE "# `conclave fuzz --node` wrote this file"
#define MARK_OF_TEST "Repeat it: "    /* begins a comment */
#define MARK_OF_JUNIT "conclave fuzz" /* the name of the suite */

#endif
