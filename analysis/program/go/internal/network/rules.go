package network

import "time"

// The numbers are the defaults of Linux. Differs from Linux: there is no window of the receiver, a
// packet has up to 64 KiB, and the congestion window matters only after a timeout.
const (
	firstPort         = 32768 // of sockets that name none
	portCount         = 28232
	datagramMax       = 65507
	queueMax          = 1024 // datagrams that nobody has read
	sendBuffer        = 4 << 20
	packetMax         = 64 << 10
	ackDelay          = 40 * time.Millisecond
	handshakeTimeout  = time.Second
	timeoutMin        = 200 * time.Millisecond
	timeoutMax        = 120 * time.Second
	orphanTimeout     = 60 * time.Second // a closed connection waits so long for the FIN of its peer
	handshakeRetries  = 6
	orphanRetries     = 8
	dataRetries       = 15
	keepAliveIdle     = 7200 * time.Second
	keepAliveInterval = 75 * time.Second
	keepAliveCount    = 9
)

// Kind tells what a packet is for.
type Kind string

// Data is also the kind of a plain acknowledgement, and of a FIN.
const (
	Syn       Kind = "syn"
	SynAck    Kind = "syn_ack"
	Data      Kind = "data"
	Gap       Kind = "gap" // an acknowledgement that reports later bytes, as SACK does
	KeepAlive Kind = "keep_alive"
	Reset     Kind = "reset"
	Datagram  Kind = "udp"
)
