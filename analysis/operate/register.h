/* The tools for operators: import, logs, probe, survive, tune and review. */
#ifndef CONCLAVE_OPERATE_REGISTER_H
#define CONCLAVE_OPERATE_REGISTER_H

/* Adds their commands and pages to the core, and lets it recognise configurations. */
void operate_register(void);

#endif
