#include "analysis/base/latex_text.h"

#include <stdint.h>
#include <string.h>

#include "scenarios/language/text/characters.h"

static const struct sign {
    const char *sign, *command;
} signs[] = {
    /* clang-format off */
    {"\\", "\\textbackslash{}"}, {"~", "\\textasciitilde{}"}, {"^", "\\textasciicircum{}"},
    {"<", "\\textless{}"}, {">", "\\textgreater{}"}, {"|", "\\textbar{}"},
    {"\"", "\\texttt{\\char34}"}, {"`", "\\textasciigrave{}"}, {"--", "-{}-{}"},
    {"[", "{[}"}, {"*", "{*}"}, /* at the begin of a row, they would belong to \\ */
    {"µ", "$\\mu$"}, {"≥", "$\\geq$"}, {"≤", "$\\leq$"}, {"≠", "$\\neq$"}, {"≈", "$\\approx$"},
    {"×", "$\\times$"}, {"±", "$\\pm$"}, {"·", "$\\cdot$"}, {"∞", "$\\infty$"},
    {"→", "$\\rightarrow$"}, {"←", "$\\leftarrow$"}, {"↔", "$\\leftrightarrow$"},
    {"⇒", "$\\Rightarrow$"}, {"∆", "$\\Delta$"}, {"α", "$\\alpha$"}, {"β", "$\\beta$"},
    {"γ", "$\\gamma$"}, {"δ", "$\\delta$"}, {"ε", "$\\varepsilon$"}, {"ζ", "$\\zeta$"},
    {"η", "$\\eta$"}, {"θ", "$\\theta$"}, {"ι", "$\\iota$"}, {"κ", "$\\kappa$"},
    {"λ", "$\\lambda$"}, {"μ", "$\\mu$"}, {"ν", "$\\nu$"}, {"ξ", "$\\xi$"}, {"π", "$\\pi$"},
    {"ρ", "$\\rho$"}, {"σ", "$\\sigma$"}, {"τ", "$\\tau$"}, {"υ", "$\\upsilon$"},
    {"φ", "$\\varphi$"}, {"χ", "$\\chi$"}, {"ψ", "$\\psi$"}, {"ω", "$\\omega$"},
    {"Γ", "$\\Gamma$"}, {"Δ", "$\\Delta$"}, {"Θ", "$\\Theta$"}, {"Λ", "$\\Lambda$"},
    {"Ξ", "$\\Xi$"}, {"Π", "$\\Pi$"}, {"Σ", "$\\Sigma$"}, {"Φ", "$\\Phi$"}, {"Ψ", "$\\Psi$"},
    {"Ω", "$\\Omega$"}, {"−", "$-$"},
    /* clang-format on */
};

static const struct sign *sign_at(const char *text)
{
    for (const struct sign *s = signs; s < signs + sizeof signs / sizeof *signs; s++)
        if (strncmp(text, s->sign, strlen(s->sign)) == 0)
            return s;
    return NULL;
}

/* Whether LaTeX's default font encoding, OT1, has the character: most of Latin-1 and of Latin
 * Extended-A, and some punctuation. */
static bool is_known(const char *text, size_t length, uint32_t code)
{
    char character[5] = "";
    memcpy(character, text, length);
    if (code >= 0xA0 && code < 0x17F)
        return strstr("«»ÐÞðþĄąĐđĘęĦħĮįĸĿŀŉŊŋŦŧŲų", character) == NULL;
    return strstr("–—‘’“”†‡•…‰€™ȘșȚț", character) != NULL;
}

/* Writes a character beyond ASCII, and returns its length. */
static size_t put_wide(FILE *out, const char *text)
{
    const unsigned char *bytes = (const unsigned char *) text;
    uint32_t code;
    const size_t length = utf8_decode(bytes, strnlen(text, 4), &code);
    if (length == 0) {
        fputs("{?}", out);
        return 1;
    }
    if (is_known(text, length, code))
        fwrite(text, 1, length, out);
    else
        fprintf(out, "\\textless{}U+%04X\\textgreater{}", (unsigned) code);
    return length;
}

void latex_put_text(FILE *out, const char *text)
{
    while (*text != '\0') {
        const struct sign *sign = sign_at(text);
        if (sign != NULL) {
            fputs(sign->command, out);
            text += strlen(sign->sign);
        } else if ((unsigned char) *text >= 0x80) {
            text += put_wide(out, text);
        } else {
            if (strchr("#$%&_{}", *text) != NULL)
                fputc('\\', out);
            fputc(*text < ' ' || *text == 0x7f ? ' ' : *text, out);
            text++;
        }
    }
}
