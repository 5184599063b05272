ui = true
api_addr = "https://vault1:8200"
cluster_addr = "https://vault1:8201"
storage "raft" {
  path    = "/opt/vault/data"
  node_id = "vault1"
  performance_multiplier = 1
  retry_join {
    leader_api_addr = "https://vault1:8200"
    leader_client_key = "sesame"
  }
  retry_join {
    leader_api_addr = "https://vault2:8200"
  }
  retry_join {
    leader_api_addr = "https://vault3:8200"
  }
}
listener "tcp" {
  address = "0.0.0.0:8200"
}
seal "transit" {
  token = "sesame"
}
