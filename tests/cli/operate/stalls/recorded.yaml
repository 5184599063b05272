algorithm: lease
duration: 1m
cluster: {nodes: 2}
hiccups: [{recorded: m2-stalls.csv, of: all}]
