module binnacle/interop/records

go 1.27.0
