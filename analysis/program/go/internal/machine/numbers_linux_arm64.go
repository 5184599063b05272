package machine

const sysFstatat, sysRenameat2, sysGetrandom, sysCopyFileRange, sysStatx, sysSyncfs, sysSeccomp = 79, 276, 278, 285, 291, 267, 277
