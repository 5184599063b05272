/* Users' text as LaTeX that pdflatex compiles without any package. */
#ifndef CONCLAVE_BASE_LATEX_TEXT_H
#define CONCLAVE_BASE_LATEX_TEXT_H

#include <stdio.h>

/* A character that LaTeX lacks becomes its code, such as <U+4E2D>, so that names stay distinct. */
void latex_put_text(FILE *out, const char *text);

#endif
