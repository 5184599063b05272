# Errors that all systems share: texts of errno, and of the libraries of Go, Java, Python and OpenSSL. A system's own file adds more.
# The first pattern that matches counts, so exact ones stand first. `conclave describe log_patterns` explains this format.
logs:
  - exits: '"level":"(?:fatal|panic)"|\blevel=fatal\b|"s":"F"|\d [C] \| |\bCRITICAL: |\] FATAL |\[FATAL\]|^panic: |^F\d{4} \d\d:'
  - exits: '^(?:==> )?Error (?:starting|initializing|loading|parsing|setting up) |Exiting JVM with code [1-9]|exiting abnormally|, exiting\.?$'
  - about_caller: '(?:TLS handshake error|rejected connection|Failed authentication) (?:from|with) "?(?:\S*/)?(?<peer>[\w.-]+|\[[\da-f:]+\])'
  - about_caller: '"rejected connection[^"]*","remote-addr":"(?<peer>[\w.-]+|\[[\da-f:]+\])'

  # Quotes. Only the first lines of a file, warnings and events are searched for `notable`; for `warns`, also all lines before the first election.
  - notable: '\b(?:leader(?:ship)?|(?:re-?)?elect(?:ed|ion)s?|(?:pre-?)?vot(?:es?|ers?|ing)|quorum|peers?|members?|heartbeats?|failover|lease|sync source)\b|Msg\w*Vote'
  # syslog and journalctl omit the level.
  - warns: '\b(?:warning|errors?|fail(?:s|ed|ure)|cannot|could not|unable to|timed out|exceeded|denied|invalid|(?:un)?expected|slow|too (?:long|many)|killed)\b'
  - message: '(?:"(?:msg|@?message)": ?|\bmsg=)"(?<value>(?:\\.|[^"\\])*+)'
  - secret: '(?:pass(?:word|wd|phrase)?|pwd|secret|token|credentials?|(?<![a-z])key|(?:api|access|private|secret)key|encrypt|auth(?:orization)?|cookie|signature)s?(?:\\?["''])? ?(?:=>?|:) ?(?<value>\\"(?:(?!\\").)*(?:\\")?|"(?:\\.|[^"])*"?|''[^'']*''?|\[[^\]]*\]?|(?:Bearer |Basic )?(?:="[^"]*"|\S)+)'
  - secret: '(?:requirepass|masterauth|primaryauth|auth_pass|sentinel-pass|\bbearer|--[\w-]*(?:password|token|secret)|(?:password|identified by)(?= +["''])) +(?<value>"[^"]*"?|''[^'']*''?|[^\s,.]\S*)'
  - secret: '\bauth-pass +(?<value>.+)'
  - secret: '://[^/\s:@]*:(?<value>[^\s"]+)@'
  - secret: '(?<![\w+])(?<value>(?=[\w+]*\d)(?=[\w+]*[a-z])[\w+]{24,}=*)'
  - prefix: '^(?<value>(?:\d+:[XSMC] \d\d \w{3} \d{4} |\[?\d{4}[-/]\d\d[-/]\d\d[T ])[\d:.,]+(?:Z|[+-][\d:]{4,5})?\]? +)'
  - prefix: '^[IWEF](?<value>\d{4} [\d:.]+ +\d+)'
  - prefix: '(?<value>"(?:ts|time|@?timestamp|caller|logger|ctx|svc)":"[^"]*", *|"t":\{"\$date":"[^"]*"\}, *|\[myid:\d*\] - |\[\S+@\d+\] - )'
  - prefix: '(?<value>"ts":[\d.]+, *|(?:, *"| )(?:stack(?:trace)?|backtrace|errorVerbose)(?:": ?|=)"(?:\\.|[^"\\])*+"?)'
  - prefix: '(?<value>(?:\\n\\tat [^"\\]*+)++)' # the frames of a Java exception in JSON

  - {error: 'certificate has expired', kind: tls, says: reported a certificate that has expired or is not yet valid,
     hint: "Check the validity dates of all certificates, and the clocks."}
  - {error: 'Certificate(?:Expired|NotYetValid)Exception', kind: tls, says: reported a certificate that has expired or is not yet valid}
  - {error: 'tls: expired certificate', kind: tls, says: had a certificate rejected as expired}
  - {error: 'signed by unknown authority', kind: tls, says: reported a certificate signed by an unknown CA,
     hint: "Check that all members trust the CA that signed the others' certificates."}
  - {error: 'PKIX path (?:building|validation) failed', kind: tls, says: could not verify a certificate against the trusted CAs}
  - {error: 'unable to get local issuer certificate', kind: tls, says: reported a certificate signed by an unknown CA}
  - {error: 'certificate is (?:valid for|not valid for any names)', kind: tls, says: reported a certificate that does not match the host name or address,
     hint: "Check that each certificate's SANs include all names and addresses by which the others reach that member."}
  - {error: 'cannot validate certificate for', kind: tls, says: reported a certificate that does not match the host name or address,
     hint: "Check that each certificate's SANs include all names and addresses by which the others reach that member."}
  - {error: 'No subject alternative (?:DNS )?names? ', kind: tls, says: reported a certificate that does not match the host name or address}
  - {error: 'No name matching \S+ found', kind: tls, says: reported a certificate that does not match the host name or address}
  - {error: 'first record does not look like a TLS handshake', kind: tls, says: reported a connection with TLS on only one side,
     hint: "Check that all members use TLS, or none."}
  - {error: 'server gave HTTP response to HTTPS client', kind: tls, says: reported a connection with TLS on only one side}
  - {error: 'sent an HTTP request to an HTTPS server', kind: tls, says: reported a connection with TLS on only one side}
  - {error: 'Unrecognized SSL message', kind: tls, says: reported a connection with TLS on only one side}
  - {error: 'not an SSL/TLS record', kind: tls, says: reported a connection with TLS on only one side}
  - {error: '(?:SSL|routines).*wrong.version.number', kind: tls, says: reported a connection with TLS on only one side}
  - {error: 'failed to verify (?:client.s )?certificate', kind: tls, says: could not verify a certificate}
  - {error: 'certificate.verify failed', kind: tls, says: could not verify a certificate}
  - {error: 'x509: certificate \w', kind: tls, says: could not verify a certificate}
  - {error: 'remote error: tls: (?:bad cert|unknown cert|certificate required|handshake failure|protocol version)', kind: tls,
     says: had a certificate or a TLS handshake rejected}
  - {error: 'client didn.t provide a certificate', kind: tls, says: received no client certificate}
  - {error: 'Received fatal alert: (?:bad_cert|unknown_ca|certificate_|handshake_failure)', kind: tls,
     says: had a certificate or a TLS handshake rejected}
  - {error: ' alert (?:bad certificate|unknown ca|certificate (?:expired|required|unknown))', kind: tls, says: had a certificate rejected}
  - {error: 'SSLHandshakeException: (?!Remote host|General)', kind: tls, says: failed a TLS handshake}
  - {error: 'private key does not match public key', kind: tls, says: found a private key that does not match the certificate}

  - {error: 'No space left on device', kind: disk, says: ran out of disk space,
     hint: "Check the free space and the free inodes of the data directory."}
  - {error: 'Disk quota exceeded', kind: disk, says: ran out of disk space}
  - {error: 'database space exceeded', kind: disk, says: reported that etcd's storage quota is exceeded,
     hint: "Compact and defragment etcd, or raise quota-backend-bytes; then disarm its alarm."}
  - {error: 'Read-only file system', kind: disk, says: could not write to a read-only file system}
  - {error: '[:(\]] ?Input/output error', kind: disk, says: got an I/O error from a disk}
  - {error: '(?:open|mkdir|write|stat|chmod|rename) \S*/\S*: permission denied', kind: disk, says: lacked permission to access a file,
     hint: "Check the owner and the mode of the data directory, and of the files that the configuration names."}
  - {error: '/\S* \(Permission denied\)', kind: disk, says: lacked permission to access a file}
  - {error: 'Errno 13\] Permission denied: .?/', kind: disk, says: lacked permission to access a file}
  - {error: 'nio\.file\.AccessDeniedException', kind: disk, says: lacked permission to access a file}

  - {error: 'Too many open files', kind: limits, says: ran out of file descriptors,
     hint: "Check the open files limit (ulimit -n, LimitNOFILE), and who holds the connections."}
  - {error: 'java\.lang\.OutOfMemoryError', kind: limits, says: ran out of memory or threads}
  - {error: '(?:runtime|fatal error): out of memory', kind: limits, says: ran out of memory}
  - {error: 'Cannot allocate memory', kind: limits, says: ran out of memory}
  - {error: 'pthread_create failed', kind: limits, says: ran out of threads}
  - {error: 'runtime: failed to create new OS thread', kind: limits, says: ran out of threads}

  - {error: 'invalid user ID or password', kind: auth, says: used a user or password that etcd rejects}
  - {error: 'etcdserver: (?:permission denied|user name is empty)', kind: auth, says: lacked a permission in etcd}
  - {error: 'authentication failed(?!.*(?:SSL|TLS|handshake))', kind: auth, says: reported a wrong password or key}
  - {error: 'failed to authenticate', kind: auth, says: reported a wrong password or key}
  - {error: 'SaslException: ', kind: auth, says: reported a wrong password or key}
  - {error: 'KeeperErrorCode = (?:NoAuth|AuthFailed)', kind: auth, says: lacked a permission in ZooKeeper}

  - {error: '(?:bind|listen|BindException).*Cannot assign requested address', kind: address,
     says: could not listen on an address that the machine does not have,
     hint: "Check whether the machine's address has changed, and whether the configuration belongs to another member."}
  - {error: 'Address already in use', kind: address, says: could not listen on a port that was in use,
     hint: "Check which process holds the port, and whether two members share it."}

  - {error: 'lookup (?<value>[\w.-]+)(?: on \S+)?: no such host', kind: name, says: could not resolve the name @}
  - {error: 'lookup (?<value>[\w.-]+) on \S+: (?:server misbehaving|dial |read )', kind: name, says: could not resolve the name @}
  - {error: 'UnknownHostException: (?!Unable to)(?<value>[\w.-]+)', kind: name, says: could not resolve the name @}
  - {error: 'UnknownHostException', kind: name, says: could not resolve a name}
  - {error: 'Unresolved ?address', kind: name, says: could not resolve a name}
  - {error: 'Name or service not known', kind: name, says: could not resolve a name}
  - {error: 'No address associated with hostname', kind: name, says: could not resolve a name}
  - {error: 'Temporary failure in name resolution', kind: name, says: could not resolve a name}

  - {error: '(?:dial tcp (?:\S+>)?{peer}: connect: )?Connection refused', kind: unreachable, says: could not connect to @,
     hint: "Check on which address and port each member listens, and the firewalls."}
  - {error: '(?:dial tcp (?:\S+>)?{peer}: connect: )?No route to host', kind: unreachable, says: could not connect to @}
  - {error: '(?:dial tcp (?:\S+>)?{peer}: connect: )?Network is unreachable', kind: unreachable, says: could not connect to @}
  - {error: 'dial tcp (?:\S+>)?{peer}: i/o timeout', kind: unreachable, says: could not connect to @}
  - {error: '(?:dial tcp (?:\S+>)?{peer}: \w+: )?connect(?:ion)? timed out', kind: unreachable, says: could not connect to @}
