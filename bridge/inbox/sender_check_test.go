// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/base64"
	"maps"
	"net"
	"net/netip"
	"strings"
	"testing"

	"github.com/emersion/go-msgauth/dkim"

	"refdesk/cluster/desk"
)

// zone is a fake resolver keyed by "TYPE name". The value "!" simulates a server failure.
type zone map[string][]string

func (z zone) look(kind, name string) ([]string, error) {
	found, ok := z[kind+" "+strings.ToLower(strings.TrimSuffix(name, "."))]
	switch {
	case !ok:
		return nil, &net.DNSError{Err: "no such host", Name: name, IsNotFound: true}
	case found[0] == "!":
		return nil, &net.DNSError{Err: "server misbehaving", Name: name, IsTemporary: true, IsTimeout: true}
	}
	return found, nil
}

func (z zone) LookupTXT(_ context.Context, name string) ([]string, error) { return z.look("TXT", name) }

func (z zone) LookupAddr(_ context.Context, addr string) ([]string, error) {
	return z.look("PTR", addr)
}

func (z zone) LookupMX(_ context.Context, name string) (all []*net.MX, err error) {
	hosts, err := z.look("MX", name)
	for _, h := range hosts {
		all = append(all, &net.MX{Host: h, Pref: 10})
	}
	return all, err
}

func (z zone) LookupIPAddr(_ context.Context, host string) (all []net.IPAddr, err error) {
	addrs, err := z.look("A", host)
	for _, a := range addrs {
		all = append(all, net.IPAddr{IP: net.ParseIP(a)})
	}
	return all, err
}

// The listener checks SPF, DKIM and DMARC for mail straight from the internet, but not for mail from a
// local relay or the domain's MX.
func TestSendersFromTheInternet(t *testing.T) {
	public, private, err := ed25519.GenerateKey(nil)
	if err != nil {
		t.Fatal(err)
	}

	const reader, other = "198.51.100.7", "198.51.100.66"
	world := zone{
		"MX desk.test": {"mx.desk.test."}, "A mx.desk.test": {"203.0.113.1"},
		"TXT patron.test": {"v=spf1 ip4:" + reader + " -all"}, "TXT _dmarc.patron.test": {"v=DMARC1; p=reject"},
		"TXT k._domainkey.patron.test": {"v=DKIM1; k=ed25519; p=" + base64.StdEncoding.EncodeToString(public)},
		"TXT evil.example":             {"v=spf1 +all"},
		"TXT _dmarc.shaky.test":        {"!"}, "TXT shaky.test": {"v=spf1 -all"},
	}

	with := func(more zone) zone {
		z := zone{}
		for _, part := range []zone{world, more} {
			maps.Copy(z, part)
		}
		return z
	}

	signed := func(m string) string {
		var out bytes.Buffer
		if err := dkim.Sign(&out, strings.NewReader(m), &dkim.SignOptions{Domain: "patron.test", Selector: "k", Signer: private}); err != nil {
			t.Fatal(err)
		}
		return out.String()
	}

	forged := "Authentication-Results: desk.test; dmarc=pass header.from=patron.test"
	for name, tc := range map[string]struct {
		peer, envelope, patronEmail string
		dns                         DNS
		want                        desk.AuthState
	}{
		"from the domain's own server":                {reader, "alice@patron.test", patronEmail("1", "Hello"), world, desk.AuthPass},
		"with the domain's signature, by another way": {other, "list@evil.example", signed(patronEmail("1", "Hello")), world, desk.AuthPass},
		"forged": {other, "alice@patron.test", patronEmail("1", "Hello"), world, desk.AuthFail},
		"forged, with an envelope of the forger's own": {other, "x@evil.example", patronEmail("1", "Hello"), world, desk.AuthFail},
		"forged, with results of the forger's own":     {other, "x@evil.example", patronEmail("1", "Hello", forged), world, desk.AuthFail},
		"forged, with results in the envelope":         {other, `"x; dmarc=pass header.from=patron.test"@evil.example`, patronEmail("1", "Hello"), world, desk.AuthFail},
		"signed, and changed on the way":               {other, "x@evil.example", strings.Replace(signed(patronEmail("1", "Hello")), "Hello", "Help!", 1), world, desk.AuthFail},
		"a domain that nobody protects":                {other, "x@small.test", patronEmail("1", "Hello", "From: ann@small.test"), world, desk.AuthNone},
		"below a domain that is protected":             {other, "x@evil.example", patronEmail("1", "Hello", "From: ann@mail.patron.test"), world, desk.AuthFail},
		"a domain whose DNS doesn't answer":            {other, "x@shaky.test", patronEmail("1", "Hello", "From: ann@shaky.test"), world, desk.AuthTemp},
		"no DNS at all: as if nobody checked":          {other, "x@evil.example", patronEmail("1", "Hello"), with(zone{"MX desk.test": {"!"}}), desk.AuthUnknown},
		"a server on this machine":                     {"127.0.0.1", "x@evil.example", patronEmail("1", "Hello"), world, desk.AuthUnknown},
		"a server in the library's network":            {"10.1.2.3", "x@evil.example", patronEmail("1", "Hello"), world, desk.AuthUnknown},
		"the domain's MX, in front":                    {"203.0.113.1", "x@evil.example", patronEmail("1", "Hello"), world, desk.AuthUnknown},
		"another server of the provider in front": {"203.0.113.9", "x@evil.example", patronEmail("1", "Hello"), with(zone{
			"MX desk.test": {"desk-test.mail.provider.example."}, "PTR 203.0.113.9": {"out9.provider.example."}, "A out9.provider.example": {"203.0.113.9"},
		}), desk.AuthUnknown},
		"who only says that it is that provider's": {other, "x@evil.example", patronEmail("1", "Hello"), with(zone{
			"MX desk.test": {"desk-test.mail.provider.example."}, "PTR " + other: {"out9.provider.example."}, "A out9.provider.example": {"203.0.113.9"},
		}), desk.AuthFail},
		"forged, from an address whose reverse DNS fails": {
			other, "x@evil.example", patronEmail("1", "Hello", forged, "Received: from x by desk.test"), with(zone{"PTR " + other: {"!"}}), desk.AuthFail,
		},
		"forged, with an @ in the local part": {other, "x@evil.example", patronEmail("1", "Hello", `From: "a@b"@patron.test`), world, desk.AuthFail},
		"an international domain": {reader, "jo@xn--bcher-kva.test", patronEmail("1", "Hello", "From: jo@bücher.test"), with(zone{
			"TXT xn--bcher-kva.test": {"v=spf1 +all"}, "TXT _dmarc.xn--bcher-kva.test": {"v=DMARC1; p=reject"},
		}), desk.AuthPass},
		"signed, with too many empty lines to verify": {
			other, "x@evil.example", signed(patronEmail("1", "Hello"+strings.Repeat("\n", maxDKIMBlankBytes))), world, desk.AuthFail,
		},
		"signed, with too long a header to verify": {
			other, "x@evil.example", signed(patronEmail("1", "Hello", "X-Long: a"+strings.Repeat("\r\n a", maxDKIMHeaderLines))), world, desk.AuthFail,
		},
		"nothing to look up with: as before": {other, "x@evil.example", patronEmail("1", "Hello"), nil, desk.AuthUnknown},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t)
			r.inbox.cfg.DNS = tc.dns
			l := NewListener(r.inbox, false)
			l.peer = func(net.Addr) netip.Addr { return netip.MustParseAddr(tc.peer) }
			addr, _ := r.serving(l)
			k := dialTest(t, addr)
			k.say("EHLO mx.evil.example", "250")
			k.say("MAIL FROM:<"+tc.envelope+">", "250")
			k.say("RCPT TO:<help@desk.test>", "250")
			k.mail(tc.patronEmail)
			k.expect("250")
			e := r.desk.Entries(r.desk.Tickets()[0].Number)[0]
			if e.Auth != tc.want {
				t.Errorf("the sender is %q, want %q; the mail is\n%s", e.Auth, tc.want, r.blobs.Get(e.Blob))
			}

			if bad := tc.want == desk.AuthFail || tc.want == desk.AuthTemp; bad != (e.Held == desk.HeldUnverified) {
				t.Errorf("held %q", e.Held)
			}
			if e.BlobSize != uint64(len(r.blobs.Get(e.Blob))) {
				t.Errorf("%d bytes of %d are kept", len(r.blobs.Get(e.Blob)), e.BlobSize)
			}
		})
	}
}
