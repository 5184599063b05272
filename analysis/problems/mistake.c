#include "analysis/problems/mistake.h"

#include "scenarios/language/text/yaml.h"

const char *mistake_check(const struct mistake *m)
{
    return m->check != NULL ? m->check : mistake_kinds[m->kind].check;
}

static void json_words(struct json *j, const char *key, struct mistake_words words)
{
    json_begin(j, key, '[');
    for (uint32_t i = 0; i < words.count; i++)
        json_text(j, NULL, words.list[i]);
    json_end(j, ']');
}

void mistakes_json(struct json *j, const struct mistakes *mistakes)
{
    json_begin(j, "mistakes", '[');
    for (uint32_t i = 0; i < mistakes->count; i++) {
        const struct mistake *m = &mistakes->list[i];
        json_begin(j, NULL, '{');
        json_text(j, "kind", mistake_kinds[m->kind].key);
        json_text(j, "says", m->says);
        json_text(j, "check", mistake_check(m));
        json_words(j, "members", m->members);
        json_words(j, "evidence", m->evidence);
        json_end(j, '}');
    }
    json_end(j, ']');
}

static void write_yaml_words(FILE *out, const char *key, struct mistake_words words)
{
    fprintf(out, ", %s: [", key);
    for (uint32_t i = 0; i < words.count; i++) {
        fputs(i > 0 ? ", " : "", out);
        yaml_write_text(out, words.list[i]);
    }
    fputc(']', out);
}

void mistake_write_yaml(FILE *out, const struct mistake *m)
{
    fprintf(out, "{kind: %s, says: ", mistake_kinds[m->kind].key);
    yaml_write_text(out, m->says);
    if (m->check != NULL) {
        fputs(", check: ", out);
        yaml_write_text(out, m->check);
    }
    write_yaml_words(out, "members", m->members);
    write_yaml_words(out, "evidence", m->evidence);
    fputc('}', out);
}

void mistake_write(FILE *out, const struct mistake *m)
{
    fputs(m->says, out);
    for (uint32_t i = 0; i < m->evidence.count; i++)
        fprintf(out, "%s%s", i == 0 ? " (" : ", ", m->evidence.list[i]);
    fprintf(out, "%s. %s", m->evidence.count > 0 ? ")" : "", mistake_check(m));
}
