module rc

go 1.24
