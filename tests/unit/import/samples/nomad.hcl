data_dir  = "/opt/nomad/data"
bind_addr = "0.0.0.0"

server {
  enabled          = true
  bootstrap_expect = 3
  encrypt          = "sesame"
  server_join {
    retry_join = ["nomad1:4648", "nomad2:4648", "nomad3:4648"]
  }
}
client {
  enabled = false
}
