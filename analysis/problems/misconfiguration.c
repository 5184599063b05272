#include "analysis/problems/misconfiguration.h"

#include "scenarios/language/text/yaml.h"

const char *misconfiguration_check(const struct misconfiguration *m)
{
    return m->check != NULL ? m->check : misconfiguration_kinds[m->kind].check;
}

static void json_words(struct json *j, const char *key, struct misconfiguration_words words)
{
    json_begin(j, key, '[');
    for (uint32_t i = 0; i < words.count; i++)
        json_text(j, NULL, words.list[i]);
    json_end(j, ']');
}

void misconfigurations_json(struct json *j, const struct misconfigurations *misconfigurations)
{
    json_begin(j, "mistakes", '[');
    for (uint32_t i = 0; i < misconfigurations->count; i++) {
        const struct misconfiguration *m = &misconfigurations->list[i];
        json_begin(j, NULL, '{');
        json_text(j, "kind", misconfiguration_kinds[m->kind].key);
        json_text(j, "says", m->says);
        json_text(j, "check", misconfiguration_check(m));
        json_words(j, "members", m->members);
        json_words(j, "evidence", m->evidence);
        json_end(j, '}');
    }
    json_end(j, ']');
}

static void write_yaml_words(FILE *out, const char *key, struct misconfiguration_words words)
{
    fprintf(out, ", %s: [", key);
    for (uint32_t i = 0; i < words.count; i++) {
        fputs(i > 0 ? ", " : "", out);
        yaml_write_text(out, words.list[i]);
    }
    fputc(']', out);
}

void misconfiguration_write_yaml(FILE *out, const struct misconfiguration *m)
{
    fprintf(out, "{kind: %s, says: ", misconfiguration_kinds[m->kind].key);
    yaml_write_text(out, m->says);
    if (m->check != NULL) {
        fputs(", check: ", out);
        yaml_write_text(out, m->check);
    }
    write_yaml_words(out, "members", m->members);
    write_yaml_words(out, "evidence", m->evidence);
    fputc('}', out);
}

void misconfiguration_write(FILE *out, const struct misconfiguration *m)
{
    fputs(m->says, out);
    for (uint32_t i = 0; i < m->evidence.count; i++)
        fprintf(out, "%s%s", i == 0 ? " (" : ", ", m->evidence.list[i]);
    fprintf(out, "%s. %s", m->evidence.count > 0 ? ")" : "", misconfiguration_check(m));
}
