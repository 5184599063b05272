rs.initiate({
    _id : "shop",
    members : [
        {_id : 0, host : "db1.example:27017"}, {_id : 1, host : "db2.example:27017"},
        {_id : 2, host : "db3.example:27017"}
    ]
})
