datacenter = "east-aws"
data_dir   = "/opt/consul"
encrypt    = "sesame+key=="
server     = true
bootstrap_expect = 5
retry_join = ["provider=aws tag_key=consul secret_access_key=sesame"]
performance {
  raft_multiplier = 1   # production
}
acl {
  enabled = true
  tokens {
    agent = "sesame"
  }
}
