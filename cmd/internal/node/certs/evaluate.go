// SPDX-License-Identifier: Apache-2.0

package certs

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"time"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/datadir"
	"refdesk/gateway/wording"
)

// renewalMargin returns how long before expiry a renewal is overdue: a quarter of the lifetime,
// because ACME clients renew when a third is left, and at most three weeks.
func renewalMargin(leaf *x509.Certificate) time.Duration {
	return min(leaf.NotAfter.Sub(leaf.NotBefore)/4, 21*24*time.Hour)
}

// evaluate returns the state of a certificate at the given time. chain is the result of
// missingChain.
func evaluate(cfg config.Config, leaf *x509.Certificate, chain string, now time.Time) State {
	file := cfg.TLS.Cert
	s := State{NotAfter: leaf.NotAfter, RenewalMargin: renewalMargin(leaf), Refused: true}
	day := func(t time.Time) string { return t.UTC().Format("2 January 2006") }
	missing := uncoveredNames(leaf, cfg.Hosts())

	switch {
	case now.After(leaf.NotAfter):
		s.Problem = fmt.Sprintf("The certificate in %s expired on %s: browsers and XMPP clients refuse it. Renew it.",
			file, day(leaf.NotAfter))
	case now.Before(leaf.NotBefore):
		s.Problem = fmt.Sprintf("The certificate in %s isn't valid before %s. Check whether this machine's clock is right; otherwise use the old one until then.",
			file, day(leaf.NotBefore))
	case len(missing) > 0:
		s.Problem = fmt.Sprintf("The certificate in %s doesn't cover %s. Get one that covers %s.",
			file, wording.List(missing), wording.List(cfg.Hosts()))
	case chain != "":
		s.Problem = fmt.Sprintf("The certificate in %s comes without its chain, so many browsers and XMPP clients refuse it. %s",
			file, chain)
	default:
		s.Refused = false
		if left := leaf.NotAfter.Sub(now); left < s.RenewalMargin {
			s.Problem = fmt.Sprintf("The certificate in %s expires on %s, in %s. Renew it; the desk loads the new one automatically.",
				file, day(leaf.NotAfter), wording.DurationInWords(left))
		}
	}

	return s
}

// uncoveredNames returns the names that a certificate is not valid for.
func uncoveredNames(leaf *x509.Certificate, names []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(host string) bool { return leaf.VerifyHostname(host) == nil })
}

// missingChain returns advice if the certificate lacks its intermediates, or "". None are needed if
// the issuer is a system root, the cluster CA, or a root in the certificate's directory.
func missingChain(cfg config.Config, pair *tls.Certificate) string {
	leaf := pair.Leaf
	if len(pair.Certificate) > 1 || selfSigned(leaf) || IssuedByClusterCA(cfg, leaf) {
		return ""
	}

	if system, err := x509.SystemCertPool(); err == nil {
		if _, err := leaf.Verify(x509.VerifyOptions{Roots: system, CurrentTime: leaf.NotBefore}); err == nil {
			return ""
		}
	}

	whole := filepath.Join(filepath.Dir(cfg.TLS.Cert), "fullchain.pem")
	if all := readCertificates(whole); len(all) > 1 && all[0].Equal(leaf) {
		return fmt.Sprintf("Set cert = %q under [tls]: that file has both.", whole)
	}

	file, signer := findIssuer(cfg.TLS.Cert, leaf)
	switch {
	case signer == nil:
		return fmt.Sprintf("Append the issuer's certificate (%s) to the file.", leaf.Issuer)
	case selfSigned(signer):
		return ""
	}
	return fmt.Sprintf("Append the contents of %s to the file.", file)
}

// IssuedByClusterCA reports whether the desk's own CA signed the certificate.
func IssuedByClusterCA(cfg config.Config, leaf *x509.Certificate) bool {
	return isRenewable(cfg, leaf) || signedByAny(leaf, readCertificates(cfg.Cluster.CA))
}

// isRenewable reports whether the desk holds the key of the CA that signed the certificate.
func isRenewable(cfg config.Config, leaf *x509.Certificate) bool {
	ca, _, err := datadir.ReadCA(cfg)
	return err == nil && signedByAny(leaf, parseCertificates(ca))
}

func signedByAny(leaf *x509.Certificate, issuers []*x509.Certificate) bool {
	return slices.ContainsFunc(issuers, func(c *x509.Certificate) bool { return leaf.CheckSignatureFrom(c) == nil })
}

func selfSigned(c *x509.Certificate) bool { return bytes.Equal(c.RawIssuer, c.RawSubject) }

// maxIssuerFiles limits how many files findIssuer reads.
const maxIssuerFiles = 50

// findIssuer searches the directory of file for the issuer of leaf. It returns the issuer's path
// and certificate, or nil.
func findIssuer(file string, leaf *x509.Certificate) (string, *x509.Certificate) {
	dir := filepath.Dir(file)
	files, err := os.ReadDir(dir)
	if err != nil {
		return "", nil
	}

	files = slices.DeleteFunc(files, func(f os.DirEntry) bool {
		return !slices.Contains([]string{".pem", ".crt", ".cer"}, filepath.Ext(f.Name()))
	})

	for _, f := range files[:min(len(files), maxIssuerFiles)] {
		name := filepath.Join(dir, f.Name())
		for _, c := range readCertificates(name) {
			if leaf.CheckSignatureFrom(c) == nil {
				return name, c
			}
		}
	}

	return "", nil
}

// maxPEMSize is the size in bytes of the largest file that readCertificates parses.
const maxPEMSize = 1 << 20

// readCertificates returns the certificates in a PEM file, or nil if it is unreadable.
func readCertificates(file string) []*x509.Certificate {
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() || info.Size() > maxPEMSize {
		return nil
	}
	data, err := os.ReadFile(file)
	if err != nil {
		return nil
	}
	return parseCertificates(data)
}

func parseCertificates(data []byte) (out []*x509.Certificate) {
	for {
		var block *pem.Block
		block, data = pem.Decode(data)
		if block == nil {
			return out
		}
		if c, err := x509.ParseCertificate(block.Bytes); err == nil && block.Type == "CERTIFICATE" {
			out = append(out, c)
		}
	}
}

// RestartError means that a certificate of the desk's own CA lacks names, which the next start adds.
type RestartError struct {
	file    string
	missing []string
}

func (e *RestartError) Error() string {
	return fmt.Sprintf("The certificate in %s doesn't cover %s yet. The desk issues a new one when it is restarted.",
		e.file, wording.List(e.missing))
}

// Check returns an error if clients would reject the configured certificate, and a warning if it
// expires soon. Neither prevents a node from starting.
func Check(cfg config.Config) (warning string, err error) {
	c, err := Load(cfg, slog.New(slog.DiscardHandler))
	// An ACME certificate lives in the store, so "refdesk status" reports on it instead.
	if c == nil || err != nil || cfg.TLS.ACME.Email != "" {
		return "", err
	}

	leaf := c.pair.Load().Leaf
	if missing := uncoveredNames(leaf, cfg.Hosts()); len(missing) > 0 && isRenewable(cfg, leaf) {
		return "", &RestartError{file: cfg.TLS.Cert, missing: missing}
	}

	s := c.state.Load()
	if s.Refused {
		return "", errors.New(s.Problem)
	}
	return s.Problem, nil
}
