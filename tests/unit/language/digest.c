/* The digests of files that a scenario uses. */
#include <criterion/criterion.h>
#include <string.h>

#include "scenarios/language/text/digest.h"

static void expect_digest(const char *data, size_t length, const char *expected)
{
    struct digest digest;
    char text[DIGEST_TEXT_SIZE];
    digest_begin(&digest);
    digest_add(&digest, data, length / 3);
    digest_add(&digest, data + length / 3, length - length / 3);
    digest_end(&digest, text);
    cr_expect_str_eq(text, expected, "%zu bytes", length);
}

Test(digest, begins_like_the_output_of_sha256sum)
{
    static const char many[120] = {0};
    expect_digest("", 0, "e3b0c44298fc1c14");
    expect_digest("abc", 3, "ba7816bf8f01cfea");
    expect_digest(many, 55, "02779466cdec1638");
    expect_digest(many, 56, "d4817aa5497628e7");
    expect_digest(many, 64, "f5a5fd42d16a2030");
    expect_digest(many, 120, "6edd9f6f9cc92cde");
}
