/* The lines that the simulated kernel adds to a node's output, and that Conclave reads. */
#ifndef CONCLAVE_NATIVE_KERNEL_LINES_H
#define CONCLAVE_NATIVE_KERNEL_LINES_H

#define KERNEL_LINE "conclave: " /* begins each of them */

/* The last line of a life, also under gobuild. "status N" or "signal N" follows. */
#define KERNEL_LINE_EXIT KERNEL_LINE "the process exits with "
/* In the error that ends a run, also under gobuild. It stands between the node and the status. */
#define KERNEL_EARLY_EXIT " exited at its start with "
/* The middle of a refusal. It stands between what the program wanted, and the error. */
#define KERNEL_LINE_REFUSAL " is not simulated, and fails with "
/* In the refusal of a port that only another node has. */
#define KERNEL_LINE_LOCALHOST " through localhost"

#define KERNEL_SIGN "the program " /* follows KERNEL_LINE, and begins the next five */
/* The path of a file that may be its log follows. */
#define KERNEL_SIGN_LOG KERNEL_SIGN "appends to "
/* An address follows, which a further member would have. */
#define KERNEL_SIGN_ADDRESS KERNEL_SIGN "finds no node at the address "
/* A host name follows. */
#define KERNEL_SIGN_NAME KERNEL_SIGN "looks up the unknown name "
/* A number follows. Its node may only be late. */
#define KERNEL_SIGN_PORT KERNEL_SIGN "finds no node at localhost:"
#define KERNEL_SIGN_TERMINAL KERNEL_SIGN "reads the terminal, where nobody types"

#define KERNEL_LINE_SETUP KERNEL_LINE "setup " /* begins the next three */
/* A line that the command has printed follows. */
#define KERNEL_LINE_SETUP_PRINTS KERNEL_LINE_SETUP "prints: "
/* "status N" or "signal N" follows. */
#define KERNEL_LINE_SETUP_FAILS KERNEL_LINE_SETUP "fails with "
#define KERNEL_LINE_SETUP_SUCCEEDS KERNEL_LINE_SETUP "has succeeded"

#endif
