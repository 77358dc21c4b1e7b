module libpatroni.internal/patroni

go 1.27
