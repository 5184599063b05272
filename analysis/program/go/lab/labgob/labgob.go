// Package labgob serves a lab that comes without the course's package of this name.
package labgob

import "encoding/gob"

// The course only adds warnings to these types.
type (
	LabEncoder = gob.Encoder
	LabDecoder = gob.Decoder
)

// The functions are those of gob.
var (
	NewEncoder   = gob.NewEncoder
	NewDecoder   = gob.NewDecoder
	Register     = gob.Register
	RegisterName = gob.RegisterName
)
