module libpatroni.internal/bench/calls_go

go 1.27
