/* The page `conclave describe log_patterns`. */
#ifndef CONCLAVE_PATTERNS_TOPIC_H
#define CONCLAVE_PATTERNS_TOPIC_H

#include "analysis/reference/topics_files.h"

extern const struct file_topic log_patterns_topic;

#endif
