/* The pages of `conclave describe` about `logs`. */
#ifndef CONCLAVE_OPERATE_LOGS_TOPICS_H
#define CONCLAVE_OPERATE_LOGS_TOPICS_H

#include "analysis/reference/topics_files.h"

extern const struct file_topic log_rules_topic, log_fields_topic;

#endif
