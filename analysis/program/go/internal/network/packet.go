package network

import (
	"bytes"
	"net/netip"
	"strconv"
	"strings"
)

// Packet is one message of Conclave's network.
type Packet struct {
	Kind        Kind
	From, To    netip.AddrPort
	Connection  uint32 // tells a connection from an earlier one with the same ports
	Offset, Ack int64  // in bytes from the start of the stream; a FIN counts as one
	Fin         bool
	Data        []byte
}

const hexDigits = "0123456789abcdef"

// AppendJSON writes all but the IP addresses. People read it in traces, so readable bytes stay
// as they are, and the others become %00 to %ff.
func (p *Packet) AppendJSON(out []byte) []byte {
	number := func(key string, value int64) {
		if value != 0 {
			out = strconv.AppendInt(append(out, key...), value, 10)
		}
	}
	out = append(append(append(out, `{"kind":"`...), p.Kind...), '"')
	number(`,"from_port":`, int64(p.From.Port()))
	number(`,"to_port":`, int64(p.To.Port()))
	number(`,"connection":`, int64(p.Connection))
	number(`,"offset":`, p.Offset)
	number(`,"ack":`, p.Ack)
	if p.Fin {
		out = append(out, `,"fin":true`...)
	}
	if len(p.Data) == 0 {
		return append(out, '}')
	}
	out = append(out, `,"bytes":"`...)
	for _, c := range p.Data {
		switch {
		case c == '"':
			out = append(out, `\"`...)
		case c == '\r':
			out = append(out, `\r`...)
		case c == '\n':
			out = append(out, `\n`...)
		case c < ' ' || c > '~' || c == '\\' || c == '%':
			out = append(out, '%', hexDigits[c>>4], hexDigits[c&15])
		default:
			out = append(out, c)
		}
	}
	return append(out, `"}`...)
}

// ReadPacket reads what AppendJSON has written.
func ReadPacket(text []byte, from, to netip.Addr) *Packet {
	head, escaped, hasBytes := bytes.Cut(text[1:len(text)-1], []byte(`,"bytes":"`))
	p := new(Packet)
	var fromPort, toPort uint16
	for field := range bytes.SplitSeq(head, []byte(",")) {
		key, value, _ := bytes.Cut(field, []byte(":"))
		var number int64
		for _, digit := range value {
			number = number*10 + int64(digit-'0')
		}
		switch string(key) {
		case `"kind"`:
			p.Kind = Kind(value[1 : len(value)-1])
		case `"from_port"`:
			fromPort = uint16(number)
		case `"to_port"`:
			toPort = uint16(number)
		case `"connection"`:
			p.Connection = uint32(number)
		case `"offset"`:
			p.Offset = number
		case `"ack"`:
			p.Ack = number
		case `"fin"`:
			p.Fin = true
		}
	}
	p.From, p.To = netip.AddrPortFrom(from, fromPort), netip.AddrPortFrom(to, toPort)
	if hasBytes {
		p.Data = unescape(escaped[:len(escaped)-1])
	}
	return p
}

func unescape(text []byte) []byte {
	digit := func(c byte) byte { return c&15 + c>>6*9 }
	data := make([]byte, 0, len(text))
	for len(text) > 0 {
		c, length := text[0], 1
		switch {
		case c == '%':
			c, length = digit(text[1])<<4|digit(text[2]), 3
		case c == '\\':
			c, length = "\"\r\n"[strings.IndexByte(`"rn`, text[1])], 2
		}
		data, text = append(data, c), text[length:]
	}
	return data
}
