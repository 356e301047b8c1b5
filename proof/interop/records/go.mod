module binnacle/interop/records

go 1.26.0
