module tests

go 1.26

require conclave v0.0.0

replace conclave => ../../../analysis/program/go
