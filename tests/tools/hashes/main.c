/* Prints the trace hashes. Every machine must print those of tests/unit/scenarios/golden.txt.
 * The argument selects the event queue: `array`, `heap`, or none for the default. The current
 * folder must contain `scenarios`. */
#include <string.h>

#include "tests/tools/hashes/hashes.h"

int main(int count, char **words)
{
    enum scheduler_structure structure = SCHEDULER_AUTO;
    if (count > 1 && strcmp(words[1], "array") == 0)
        structure = SCHEDULER_SORTED_ARRAY;
    else if (count > 1 && strcmp(words[1], "heap") == 0)
        structure = SCHEDULER_HEAP;
    else if (count > 1)
        return 2;
    hashes_write(stdout, structure);
    return fflush(stdout) == 0 ? 0 : 1;
}
