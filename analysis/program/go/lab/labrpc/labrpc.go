// Package labrpc replaces the course's network.
package labrpc

import "conclave/lab"

// ClientEnd leads from one node to another.
type ClientEnd = lab.ClientEnd
