/* Runs a tool to its end, and keeps what it prints. */
#ifndef CONCLAVE_PROGRAM_CAPTURE_H
#define CONCLAVE_PROGRAM_CAPTURE_H

struct capture {
    char text[8192]; /* the start of its standard output */
    bool has_succeeded;
};

/* words[0] is the path of the tool, and NULL ends the words. No shell reads them. The tool has no
 * input, and shares our standard error. Returns 0, or the number of the error if it cannot start.
 * Call it only while no other thread starts a process. */
int capture_run(struct capture *capture, const char *const *words);

#endif
