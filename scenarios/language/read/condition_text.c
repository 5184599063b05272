#include "scenarios/language/read/condition_text.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

static const char blanks[] = " \t\r\n";

const char *condition_word(struct condition_text *t)
{
    t->at += strspn(t->value->text + t->at, blanks);
    size_t length = strspn(t->value->text + t->at, NAME_LETTERS);
    length = length < sizeof t->word ? length : sizeof t->word - 1;
    memcpy(t->word, t->value->text + t->at, length);
    t->word[length] = '\0';
    return t->word;
}

bool condition_same_word(const char *a, const char *b)
{
    return strcasecmp(a, b) == 0;
}

bool condition_take_word(struct condition_text *t, const char *word)
{
    if (t->failed || !condition_same_word(condition_word(t), word))
        return false;
    t->at += strlen(word);
    return true;
}

bool condition_take_sign(struct condition_text *t, const char *sign)
{
    t->at += strspn(t->value->text + t->at, blanks);
    if (t->failed || strncmp(t->value->text + t->at, sign, strlen(sign)) != 0)
        return false;
    t->at += strlen(sign);
    return true;
}

struct yaml condition_place(const struct condition_text *t, size_t at)
{
    struct yaml place = *t->value;
    at += strspn(place.text + at, blanks);
    for (size_t i = 0; i < at; i++)
        place.column += ((unsigned char) place.text[i] & 0xC0) != 0x80;
    return place;
}

void condition_fail(struct condition_text *t, size_t at, const char *suggestion, const char *format,
                    ...)
{
    if (t->failed)
        return;
    t->failed = true;
    char message[256];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    const struct yaml place = condition_place(t, at);
    complain(t->reader, &place, suggestion, "%s", message);
}
