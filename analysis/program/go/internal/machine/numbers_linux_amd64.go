package machine

const sysFstatat, sysRenameat2, sysGetrandom, sysCopyFileRange, sysStatx, sysSyncfs, sysSeccomp = 262, 316, 318, 326, 332, 306, 317
