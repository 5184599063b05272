module others

go 1.27.0

require (
	conclave v0.0.0 // indirect
	github.com/gomodule/redigo v1.9.3
)

replace conclave => ../..

tool conclave/gobuild
