// SPDX-License-Identifier: Apache-2.0

package wire

import (
	"encoding/binary"
	"fmt"
	"time"

	"refdesk/cluster/desk"
)

// AppendEnvelope appends the frame of a log entry.
func AppendEnvelope(dst []byte, e desk.Envelope) []byte {
	return appendFrame(dst, EnvelopeKind, func(b []byte) []byte { return desk.EncodeEnvelope(b, e) })
}

// ParseEnvelope parses a log entry's frame. The caller sets Term from the Raft entry.
func ParseEnvelope(frame []byte) (desk.Envelope, error) {
	payload, err := parseSingle(frame, EnvelopeKind)
	if err != nil {
		return desk.Envelope{}, err
	}
	return desk.DecodeEnvelope(payload)
}

// Request is a command that a follower forwards to the leader.
type Request struct {
	ID      uint64        // unique per connection
	Timeout time.Duration // how long the sender will wait; whole milliseconds
	Request desk.Request
}

// AppendRequest appends a request's frame.
func AppendRequest(dst []byte, r Request) []byte {
	return appendFrame(dst, RequestKind, func(b []byte) []byte {
		b = binary.AppendUvarint(b, r.ID)
		b = binary.AppendUvarint(b, uint64(max(r.Timeout, 0)/time.Millisecond))
		return desk.EncodeEnvelope(b, desk.Envelope{Request: r.Request})
	})
}

// maxTimeout limits how long a leader works on a follower's request.
const maxTimeout = time.Minute

// ParseRequest parses a request payload. The ID is valid even if the command fails to decode.
func ParseRequest(payload []byte) (Request, error) {
	d := decoder{data: payload}
	r := Request{ID: d.uvarint()}
	ms := d.uvarint()
	if d.failed {
		return r, ErrDamaged
	}

	r.Timeout = time.Duration(min(ms, uint64(maxTimeout/time.Millisecond))) * time.Millisecond
	e, err := desk.DecodeEnvelope(d.data)
	r.Request = e.Request
	return r, err
}

// Outcome is the result of forwarding a command.
type Outcome uint8

// The outcomes.
const (
	Done       Outcome = 1 // committed; Reply or Refusal holds the result
	NotInLog   Outcome = 2 // not appended, so it is safe to retry on any node
	Unknown    Outcome = 3 // possibly committed; retry only with the same idempotency key
	Unreadable Outcome = 4 // the other node can't decode the command
)

// Reply is the answer to a Request.
type Reply struct {
	ID      uint64
	Outcome Outcome
	Reply   desk.Result
	Refusal *desk.Error // nil = accepted
}

// AppendReply appends a reply's frame.
func AppendReply(dst []byte, r Reply) []byte {
	return appendFrame(dst, ReplyKind, func(b []byte) []byte {
		b = binary.AppendUvarint(b, r.ID)
		b = append(b, byte(r.Outcome))
		return desk.EncodeResult(b, r.Reply, r.Refusal)
	})
}

// ParseReply reads the payload of a reply.
func ParseReply(payload []byte) (Reply, error) {
	d := decoder{data: payload}
	r := Reply{ID: d.uvarint(), Outcome: Outcome(d.byte())}
	if d.failed || r.Outcome < Done || r.Outcome > Unreadable {
		return Reply{}, ErrDamaged
	}
	var err error
	r.Reply, r.Refusal, err = desk.DecodeResult(d.data)
	return r, err
}

// Snapshot is the header that precedes a database copy sent to another node.
type Snapshot struct {
	Index uint64 // of the last log entry that the copy contains
	Term  uint64
	Size  int64 // of the copy, in bytes
}

// SnapshotSize is the size of a snapshot's frame, in bytes. It is always the same, so that a
// receiver knows where the copy begins.
const SnapshotSize = headerSize + 24 + checksumSize

// AppendSnapshot appends a snapshot's frame.
func AppendSnapshot(dst []byte, s Snapshot) []byte {
	return appendFrame(dst, SnapshotKind, func(b []byte) []byte {
		for _, n := range []uint64{s.Index, s.Term, uint64(s.Size)} {
			b = binary.BigEndian.AppendUint64(b, n)
		}
		return b
	})
}

// ParseSnapshot reads a snapshot's frame.
func ParseSnapshot(frame []byte) (Snapshot, error) {
	p, err := parseSingle(frame, SnapshotKind)
	if err == nil && len(p) != 24 {
		err = ErrDamaged
	}
	if err != nil {
		return Snapshot{}, err
	}

	s := Snapshot{
		Index: binary.BigEndian.Uint64(p),
		Term:  binary.BigEndian.Uint64(p[8:]),
		Size:  int64(binary.BigEndian.Uint64(p[16:])),
	}
	if s.Size < 0 {
		return Snapshot{}, ErrDamaged
	}

	return s, nil
}

// Hint is a small ephemeral message between nodes. It bypasses the log and may be lost.
type Hint struct {
	Kind string // 1 to 32 bytes, chosen by the sender
	Data []byte // at most MaxHint bytes
}

// MaxHint limits Hint.Data, in bytes.
const MaxHint = 4 << 10

// AppendHint appends a hint's frame.
func AppendHint(dst []byte, h Hint) []byte {
	return appendFrame(dst, HintKind, func(b []byte) []byte {
		b = append(b, byte(len(h.Kind)))
		b = append(b, h.Kind...)
		return append(b, h.Data...)
	})
}

// CheckHint returns an error if a hint is too large to be sent.
func CheckHint(h Hint) error {
	if h.Kind == "" || len(h.Kind) > 32 || len(h.Data) > MaxHint {
		return fmt.Errorf("wire: invalid ephemeral message of kind %.40q with %d bytes", h.Kind, len(h.Data))
	}
	return nil
}

// ParseHint reads the payload of a hint.
func ParseHint(payload []byte) (Hint, error) {
	d := decoder{data: payload}
	n := int(d.byte())
	if d.failed || n > len(d.data) {
		return Hint{}, ErrDamaged
	}
	h := Hint{Kind: string(d.data[:n]), Data: d.data[n:]}
	return h, CheckHint(h)
}

// AppendRefusal appends the frame that says why a connection is closed, in at most 200 bytes of English.
func AppendRefusal(dst []byte, why string) []byte {
	return appendFrame(dst, RefusalKind, func(b []byte) []byte { return append(b, why[:min(len(why), 200)]...) })
}

// decoder reads numbers off the front of a payload.
type decoder struct {
	data   []byte
	failed bool
}

func (d *decoder) uvarint() uint64 {
	v, n := binary.Uvarint(d.data)
	if n <= 0 {
		d.failed = true
		return 0
	}
	d.data = d.data[n:]
	return v
}

func (d *decoder) byte() byte {
	if len(d.data) == 0 {
		d.failed = true
		return 0
	}
	b := d.data[0]
	d.data = d.data[1:]
	return b
}
