// This module does not know Conclave, and is written for an old release of Go.
module example.com/old

go 1.21
