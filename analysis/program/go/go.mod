// The module requires nothing. The adapters use the version of their library that the program's own
// go.mod names, so that Conclave tests the version that the program ships.
module conclave

go 1.27
