// SPDX-License-Identifier: Apache-2.0

// Package wire defines the framing of Raft log entries and of messages between nodes. Commands and
// replies within frames are encoded by cluster/desk.
//
// A frame is
//
//	magic "RD" · version (1) · kind (1) · length of the payload (4, big-endian) · payload · CRC-32C (4) of all before it
//
// A format change needs a new version or kind. testdata holds a frame in every released format.
package wire

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"

	"refdesk/cluster/desk"
)

// Kind says what a frame carries.
type Kind uint8

// The kinds of frame.
const (
	EnvelopeKind Kind = 1 // an entry of the raft log
	RequestKind  Kind = 2 // a command forwarded to the leader
	ReplyKind    Kind = 3 // the reply to a request
	SnapshotKind Kind = 4 // the header of a snapshot transfer
	HintKind     Kind = 5 // an ephemeral message, such as a typing notification or ping
	RefusalKind  Kind = 6 // why a connection is closed
	StanzaKind   Kind = 7 // a relayed XMPP IQ request
	AnswerKind   Kind = 8 // the response to a relayed request
)

// Version is the newest layout of frames.
const Version = 1

const (
	headerSize   = 8
	checksumSize = 4

	envelopeOverhead = 16 << 10 // room for the actor and the idempotency key of a command
)

// MaxPayload limits a frame's payload, in bytes. Only frames that carry a stanza or a command may be
// larger.
const MaxPayload = 80 << 10

// maxPayload returns the largest payload of a frame of this kind.
func (k Kind) maxPayload() uint32 {
	switch k {
	case StanzaKind, AnswerKind:
		return MaxStanza + 2*binary.MaxVarintLen64
	case EnvelopeKind, RequestKind:
		return desk.MaxLargeCommand + envelopeOverhead
	}
	return MaxPayload
}

// ErrDamaged means that a frame is malformed or fails its checksum.
var ErrDamaged = errors.New("wire: corrupt frame")

// ErrNewer means that a frame's version or kind is unknown to this release.
var ErrNewer = errors.New("wire: frame from a newer release")

// appendFrame appends a frame; body appends its payload.
func appendFrame(dst []byte, kind Kind, body func([]byte) []byte) []byte {
	start := len(dst)
	dst = append(dst, 'R', 'D', Version, byte(kind), 0, 0, 0, 0)
	dst = body(dst)
	binary.BigEndian.PutUint32(dst[start+4:], uint32(len(dst)-start-headerSize))
	return binary.BigEndian.AppendUint32(dst, checksum(dst[start:]))
}

func checksum(data []byte) uint32 { return crc32.Checksum(data, crc32.MakeTable(crc32.Castagnoli)) }

// parseHeader parses the header of a frame, and returns its kind and the length of its payload.
func parseHeader(data []byte) (Kind, int, error) {
	if len(data) < headerSize || data[0] != 'R' || data[1] != 'D' {
		return 0, 0, ErrDamaged
	}

	kind := Kind(data[3])
	n := binary.BigEndian.Uint32(data[4:])
	if data[2] == 0 || kind == 0 || n > kind.maxPayload() {
		return 0, 0, ErrDamaged
	}
	if data[2] > Version || kind > AnswerKind {
		return 0, 0, fmt.Errorf("%w (version %d, kind %d)", ErrNewer, data[2], kind)
	}

	return kind, int(n), nil
}

// Split returns the first frame of data, and the rest. The payload and the rest share data's memory.
func Split(data []byte) (kind Kind, payload, rest []byte, err error) {
	kind, n, err := parseHeader(data)
	if err != nil {
		return 0, nil, nil, err
	}

	end := headerSize + n
	if len(data) < end+checksumSize || checksum(data[:end]) != binary.BigEndian.Uint32(data[end:]) {
		return 0, nil, nil, ErrDamaged
	}
	return kind, data[headerSize:end], data[end+checksumSize:], nil
}

// Read reads one frame. A stream that ends before the first byte is io.EOF.
func Read(r io.Reader) (Kind, []byte, error) {
	buf := make([]byte, headerSize, 512)
	if _, err := io.ReadFull(r, buf); err != nil {
		return 0, nil, err
	}

	_, n, err := parseHeader(buf)
	if err != nil {
		return 0, nil, err
	}
	if need := headerSize + n + checksumSize; need > cap(buf) {
		buf = append(make([]byte, 0, need), buf...)
	}

	buf = buf[:headerSize+n+checksumSize]
	if _, err := io.ReadFull(r, buf[headerSize:]); err != nil {
		if errors.Is(err, io.EOF) {
			err = io.ErrUnexpectedEOF
		}
		return 0, nil, err
	}

	kind, payload, _, err := Split(buf)
	return kind, payload, err
}

// parseSingle parses data that must be exactly one frame, of the wanted kind.
func parseSingle(data []byte, want Kind) ([]byte, error) {
	kind, payload, rest, err := Split(data)
	if err == nil && (kind != want || len(rest) > 0) {
		err = ErrDamaged
	}
	return payload, err
}
