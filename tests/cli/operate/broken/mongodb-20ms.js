// Somebody meant 20 s.
rs.initiate({_id: "shop", members: [{_id: 0, host: "a:27017"}, {_id: 1, host: "b:27017"}, {_id: 2, host: "c:27017"}],
             settings: {electionTimeoutMillis: 20}})
