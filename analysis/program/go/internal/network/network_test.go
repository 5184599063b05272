package network

import (
	"bytes"
	"math/rand/v2"
	"net/netip"
	"slices"
	"syscall"
	"testing"
	"time"
)

var (
	server = netip.MustParseAddrPort("10.0.0.1:7")
	nobody netip.AddrPort
)

type travel struct {
	at     time.Duration
	packet *Packet
}

// A wire connects two hosts in memory. It loses, repeats and reorders packets.
type wire struct {
	hosts    [2]*Host
	random   *rand.Rand
	loss     float64
	now      time.Duration
	underway []travel
}

// dial returns both ends of a connection.
func dial(t *testing.T, seed uint64) (w *wire, near, far *Socket) {
	w = &wire{random: rand.New(rand.NewPCG(seed, 0))}
	for i := range w.hosts {
		w.hosts[i] = NewHost(netip.AddrFrom4([4]byte{10, 0, 0, byte(i + 1)}), seed,
			func(a netip.Addr) bool { return a.As4()[3] <= 2 }, w.send)
	}
	listener, near := w.hosts[0].NewSocket(true), w.hosts[1].NewSocket(true)
	listener.Bind(server)
	listener.Listen()
	near.Connect(server)
	w.run(time.Second)
	far, errno := listener.Accept()
	if errno != 0 {
		t.Fatal(errno)
	}
	return w, near, far
}

func (w *wire) send(p *Packet) {
	for copies := 1 + w.random.IntN(10)/9; copies > 0 && w.random.Float64() >= w.loss; copies-- {
		delay := time.Duration(1+w.random.IntN(9)) * time.Millisecond
		w.underway = append(w.underway, travel{w.now + delay, ReadPacket(p.AppendJSON(nil), p.From.Addr(), p.To.Addr())})
	}
}

func (w *wire) run(length time.Duration) {
	for end := w.now + length; ; {
		next := end
		for _, h := range w.hosts {
			h.Flush()
			next = min(next, h.NextTimer())
		}
		if w.now == end {
			return
		}
		slices.SortStableFunc(w.underway, func(a, b travel) int { return int(a.at - b.at) })
		if len(w.underway) > 0 {
			next = min(next, w.underway[0].at)
		}
		w.now, w.hosts[0].Now, w.hosts[1].Now = next, next, next
		if len(w.underway) > 0 && w.underway[0].at == next {
			p := w.underway[0].packet
			w.underway = w.underway[1:]
			w.hosts[p.To.Addr().As4()[3]-1].Receive(p)
		}
	}
}

func expect(t *testing.T, got, wanted syscall.Errno) {
	t.Helper()
	if got != wanted {
		t.Fatalf("got %q, wanted %q", got, wanted)
	}
}

func TestBothDirectionsArriveWholeAndBothHostsForgetTheConnection(t *testing.T) {
	for seed := range uint64(200) {
		w, near, far := dial(t, seed)
		w.loss = float64(seed%4) / 10
		ends := [2]*Socket{near, far}
		var written [2][]byte
		for range 30 {
			side, data := w.random.IntN(2), make([]byte, 1<<w.random.IntN(12)+w.random.IntN(40)/39*packetMax)
			rand.NewChaCha8([32]byte{byte(len(written[side]))}).Read(data)
			ends[side].Write(data, nobody)
			written[side] = append(written[side], data...)
			w.run(time.Duration(w.random.IntN(30)) * time.Millisecond)
		}
		near.Shutdown(false, true)
		far.Shutdown(false, true)
		w.run(5 * time.Second)
		w.loss = 0
		w.run(time.Minute)
		for side, end := range ends {
			into := make([]byte, 1<<20)
			count, _, _ := end.Read(into, false)
			rest, _, errno := end.Read(into[count:], false)
			if !bytes.Equal(into[:count], written[1-side]) || rest != 0 || errno != 0 {
				t.Fatalf("seed %d: %d of %d bytes, then %d and %v", seed, count, len(written[1-side]), rest, errno)
			}
			end.Close()
		}
		if w.run(time.Second); len(w.hosts[0].streams)+len(w.hosts[1].streams) > 0 {
			t.Fatalf("seed %d: a stream stays", seed)
		}
	}
}

func TestASilentPeerEndsTheConnectionAfterAQuarterOfAnHour(t *testing.T) {
	w, near, _ := dial(t, 1)
	w.loss = 1
	near.Write([]byte("x"), nobody)
	w.run(15 * time.Minute)
	expect(t, near.TakeError(), 0)
	w.run(time.Minute)
	expect(t, near.TakeError(), syscall.ETIMEDOUT)
}

func TestTheUserTimeoutAndKeepAliveEndItEarlier(t *testing.T) {
	w, near, far := dial(t, 1)
	near.Options().UserTimeout = 20 * time.Second
	*far.Options() = Options{KeepAlive: true, KeepAliveIdle: 15 * time.Second, KeepAliveInterval: 2 * time.Second, KeepAliveCount: 3}
	w.loss = 1
	near.Write([]byte("x"), nobody)
	w.run(19 * time.Second)
	expect(t, near.TakeError()|far.TakeError(), 0)
	w.run(2 * time.Second)
	expect(t, near.TakeError(), syscall.ETIMEDOUT)
	expect(t, far.TakeError(), syscall.ETIMEDOUT)
}

func TestClosingWithUnreadBytesResetsThePeer(t *testing.T) {
	w, near, far := dial(t, 1)
	near.Write([]byte("x"), nobody)
	w.run(time.Second)
	far.Close()
	w.run(time.Second)
	expect(t, near.TakeError(), syscall.ECONNRESET)
	_, errno := near.Write([]byte("x"), nobody)
	expect(t, errno, syscall.EPIPE)
}

func TestAFullBufferBlocksTheWriter(t *testing.T) {
	_, near, _ := dial(t, 1)
	count, _ := near.Write(make([]byte, sendBuffer+1), nobody)
	_, errno := near.Write([]byte("x"), nobody)
	if expect(t, errno, syscall.EAGAIN); count != sendBuffer {
		t.Fatal(count)
	}
}

func TestAnAddressWithoutAHostIsUnreachable(t *testing.T) {
	w, _, _ := dial(t, 1)
	expect(t, w.hosts[0].NewSocket(true).Connect(netip.MustParseAddrPort("10.0.0.3:7")), syscall.ENETUNREACH)
	expect(t, w.hosts[1].NewSocket(true).Bind(server), syscall.EADDRNOTAVAIL)
}
