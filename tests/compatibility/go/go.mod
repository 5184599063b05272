module tests

go 1.27

require conclave v0.0.0

replace conclave => ../../../analysis/program/go
