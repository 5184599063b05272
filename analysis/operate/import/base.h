/* Reads configurations as the bases of a scenario. */
#ifndef CONCLAVE_IMPORT_BASE_H
#define CONCLAVE_IMPORT_BASE_H

#include "analysis/runner/bases.h"

configuration_reader import_as_base;

#endif
