// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"bufio"
	"context"
	"crypto/ecdsa"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/hex"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"time"
)

// joinProtocol is the ALPN protocol of joining nodes, which have no certificate yet.
const joinProtocol = "refdesk-join/1"

// Limits on join connections.
const (
	maxConcurrentJoins = 4
	maxJoinRequest     = 64 << 10
	joinTimeout        = 30 * time.Second
)

// JoinRequest asks a desk to admit a machine as a new node.
type JoinRequest struct {
	Secret  string // from the join token
	Node    string
	Address string // advertised host:port
	URL     string // public URL for the chat widget; optional
	CSR     []byte // DER; its public key is the node's
	Level   uint64 // highest feature level that it supports
}

// JoinReply contains what a new node needs.
type JoinReply struct {
	CA      []byte            `json:"CA"`
	Cert    []byte            `json:"Cert"`    // PEM
	Server  []byte            `json:"Door"`    // PEM certificate for HTTPS and XMPP, with the same key
	DeskKey []byte            `json:"DeskKey"` // the secret that all nodes share
	Members map[string]string `json:"Members"` // host:port by id, the new node included
	Shared  string            `json:"Shared"`  // the configuration that all nodes share, TOML
}

type joinAnswer struct {
	JoinReply
	Refusal string `json:"Refusal,omitempty"`
}

// ErrJoinRefused means that the cluster rejected the request. Trying another node will not help.
var ErrJoinRefused = errors.New("join request rejected")

// joinConfig returns the TLS configuration for joining nodes. It requires no client certificate,
// and sends the CA certificate, whose fingerprint is in the join token.
func (i *Identity) joinConfig() *tls.Config {
	cert := i.cert
	cert.Certificate = append(slices.Clone(cert.Certificate), i.caDER)
	return &tls.Config{
		Certificates:           []tls.Certificate{cert},
		MinVersion:             tls.VersionTLS13,
		NextProtos:             []string{joinProtocol},
		SessionTicketsDisabled: true,
	}
}

// serveJoin handles one join request.
func (p *Port) serveJoin(conn *tls.Conn) {
	select {
	case p.joinSlots <- struct{}{}:
		defer func() { <-p.joinSlots }()
	default:
		return
	}

	_ = conn.SetDeadline(time.Now().Add(joinTimeout))
	var q JoinRequest
	var a joinAnswer
	err := readJSON(conn, maxJoinRequest, &q)
	if err != nil {
		p.cfg.Log.Info("failed to decode join request", "remote", conn.RemoteAddr().String(), "err", err)
		return
	}

	ctx, cancel := context.WithTimeout(p.ctx, joinTimeout)
	defer cancel()

	a.JoinReply, err = p.cfg.Joining(ctx, q)
	if err != nil {
		a = joinAnswer{Refusal: err.Error()}
		p.cfg.Log.Warn("join request rejected", "remote", conn.RemoteAddr().String(), "node", fmt.Sprintf("%.70q", q.Node), "err", err)
	}
	if err := json.NewEncoder(conn).Encode(a); err != nil {
		p.cfg.Log.Info("respond to join request", "err", err)
	}

	_ = conn.CloseWrite()
}

// Join sends a join request to the node at addr, whose CA must have the given fingerprint. After
// any error but ErrJoinRefused, the caller may try another node.
func Join(ctx context.Context, addr, fingerprint string, q JoinRequest) (JoinReply, error) {
	ctx, cancel := context.WithTimeout(ctx, joinTimeout)
	defer cancel()

	raw, err := (&net.Dialer{Timeout: dialTimeout}).DialContext(ctx, "tcp", addr)
	if err != nil {
		return JoinReply{}, err
	}
	defer raw.Close()

	if end, ok := ctx.Deadline(); ok {
		_ = raw.SetDeadline(end)
	}

	conn := tls.Client(raw, &tls.Config{
		MinVersion: tls.VersionTLS13, NextProtos: []string{joinProtocol}, InsecureSkipVerify: true, // pinned instead
		VerifyConnection: func(s tls.ConnectionState) error { return verifyPinned(s, fingerprint) },
	})

	if err := conn.HandshakeContext(ctx); err != nil {
		return JoinReply{}, err
	}
	if err := json.NewEncoder(conn).Encode(q); err != nil {
		return JoinReply{}, err
	}

	var a joinAnswer
	if err := readJSON(conn, 4*maxJoinRequest, &a); err != nil {
		return JoinReply{}, fmt.Errorf("read response: %w", err)
	}
	if a.Refusal != "" {
		return JoinReply{}, fmt.Errorf("%w: %s", ErrJoinRefused, a.Refusal)
	}
	return a.JoinReply, nil
}

// readJSON reads one line of JSON, of at most limit bytes.
func readJSON(r io.Reader, limit int64, v any) error {
	line, err := bufio.NewReader(io.LimitReader(r, limit)).ReadBytes('\n')
	if err != nil {
		return err
	}
	return json.Unmarshal(line, v)
}

// verifyPinned checks that the server has a node certificate from the CA with the given
// fingerprint.
func verifyPinned(s tls.ConnectionState, fingerprint string) error {
	if s.NegotiatedProtocol != joinProtocol {
		return errors.New("the server at that address doesn't accept join requests")
	}

	for _, c := range s.PeerCertificates {
		if Fingerprint(c.Raw) != fingerprint {
			continue
		}
		roots := trustedCAs{pool: x509.NewCertPool(), ignoreExpiry: true} // only a desk's own CA admits nodes
		roots.add(c)
		_, err := roots.verify(s.PeerCertificates[:1], x509.ExtKeyUsageServerAuth)
		return err
	}

	return errors.New("the server at that address is not part of the cluster that issued the token")
}

// Fingerprint returns the SHA-256 of a certificate or a public key in lower-case hexadecimal digits.
func Fingerprint(der []byte) string {
	sum := sha256.Sum256(der)
	return hex.EncodeToString(sum[:])
}

// Fingerprint returns the fingerprint of the CA's certificate.
func (a *CA) Fingerprint() string { return Fingerprint(a.cert.Raw) }

// NewRequest returns a DER certificate signing request for a node, and its PEM key. It generates a
// key if key is nil.
func NewRequest(id string, key []byte) (csr, keyPEM []byte, err error) {
	if key == nil {
		made, err := newKey()
		if err != nil {
			return nil, nil, err
		}
		key, err = privateKeyPEM(made)
		if err != nil {
			return nil, nil, err
		}
	}

	block, _ := pem.Decode(key)
	if block == nil {
		return nil, nil, errors.New("the node's key is not PEM")
	}

	private, err := x509.ParsePKCS8PrivateKey(block.Bytes)
	if err != nil {
		return nil, nil, fmt.Errorf("read the node's key: %w", err)
	}
	if _, ok := private.(*ecdsa.PrivateKey); !ok {
		return nil, nil, errors.New("the node's key has an unsupported type")
	}

	request := &x509.CertificateRequest{Subject: pkix.Name{CommonName: "node " + id}}
	csr, err = x509.CreateCertificateRequest(rand.Reader, request, private)
	if err != nil {
		return nil, nil, fmt.Errorf("create certificate request: %w", err)
	}
	return csr, key, nil
}

// Admit issues a node's certificate from its request, and one with the same key for its web and
// XMPP servers, which are reached at hosts. It also returns the SHA-256 of the public key, in hex.
func (a *CA) Admit(id string, csr []byte, hosts []string, now time.Time) (cert, serverCert []byte, key string, err error) {
	r, err := x509.ParseCertificateRequest(csr)
	if err == nil {
		err = r.CheckSignature()
	}
	if err != nil {
		return nil, nil, "", fmt.Errorf("invalid certificate request: %w", err)
	}

	public, ok := r.PublicKey.(*ecdsa.PublicKey)
	if !ok {
		return nil, nil, "", errors.New("the certificate request has an unsupported key type")
	}

	cert, err = a.signNode(id, public, now)
	if err != nil {
		return nil, nil, "", err
	}

	serverCert, err = a.signServer(hosts, public, now)
	if err != nil {
		return nil, nil, "", err
	}
	return cert, serverCert, Fingerprint(r.RawSubjectPublicKeyInfo), nil
}
