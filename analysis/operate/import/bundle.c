#include "analysis/operate/import/bundle.h"

#include <ctype.h>
#include <string.h>

#define SIGN_LENGTH 4u /* of "==> " and of " <==" */

const char *bundle_heading(const char *line, size_t *length)
{
    while (*line == ' ' || *line == '\t')
        line++;
    if (*line != '=' || strncmp(line, "==> ", SIGN_LENGTH) != 0)
        return NULL;
    const char *path = line + SIGN_LENGTH;
    size_t rest = strcspn(path, "\n");
    while (rest > 0 && isspace((unsigned char) path[rest - 1]))
        rest--;
    if (rest <= SIGN_LENGTH || memcmp(path + rest - SIGN_LENGTH, " <==", SIGN_LENGTH) != 0)
        return NULL;
    *length = rest - SIGN_LENGTH;
    return path;
}
