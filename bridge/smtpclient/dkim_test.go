// SPDX-License-Identifier: Apache-2.0

package smtpclient

import (
	"crypto"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/emersion/go-msgauth/dkim"
)

// keyFile writes a private key and returns its DNS record.
func keyFile(t *testing.T, name string, key crypto.Signer) (file, record string) {
	t.Helper()
	der, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		t.Fatal(err)
	}

	file = filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der}), 0o600); err != nil {
		t.Fatal(err)
	}
	if public, ok := key.Public().(ed25519.PublicKey); ok {
		return file, "v=DKIM1; k=ed25519; p=" + base64.StdEncoding.EncodeToString(public)
	}

	der, err = x509.MarshalPKIXPublicKey(key.Public())
	if err != nil {
		t.Fatal(err)
	}
	return file, "v=DKIM1; k=rsa; p=" + base64.StdEncoding.EncodeToString(der)
}

// A message gets one DKIM signature per key. They verify on arrival and fail after tampering.
func TestSignatures(t *testing.T) {
	long, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}

	_, short, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}

	s := newServer(t, map[string]string{})
	c := s.config()
	c.Domain = "desk.test"
	records := map[string]string{}

	for name, key := range map[string]crypto.Signer{"desk2026.pem": long, "desk2026-ed.pem": short} {
		file, record := keyFile(t, name, key)
		k, err := ReadDKIMKey(file)
		if err != nil {
			t.Fatal(err)
		}
		c.DKIM = append(c.DKIM, k)
		records[strings.TrimSuffix(name, ".pem")+"._domainkey.desk.test"] = record
	}

	w := (&Route{Config: c}).Connection()
	m := testMail
	m.Body = []byte("From: help@desk.test\r\nTo: alice@patron.test\r\nSubject: Books\r\nMessage-ID: <1@desk.test>\r\n\r\nYes.\r\n")
	if _, err := w.Send(t.Context(), m, Hooks{}); err != nil {
		t.Fatal(err)
	}

	_ = w.Close()
	for name, mail := range map[string]string{
		"as it came": s.mails[0], "with another subject": strings.Replace(s.mails[0], "Subject: Books", "Subject: Pills", 1),
		"with a second sender": "From: boss@bank.test\r\n" + s.mails[0],
	} {
		found, err := dkim.VerifyWithOptions(strings.NewReader(mail), &dkim.VerifyOptions{LookupTXT: func(q string) ([]string, error) { return []string{records[q]}, nil }})
		if err != nil || len(found) != 2 {
			t.Fatalf("%s: %d signatures, %v", name, len(found), err)
		}

		for _, v := range found {
			if good := v.Err == nil; good != (name == "as it came") || v.Domain != "desk.test" {
				t.Errorf("%s: %s holds: %v (%v)", name, v.Domain, good, v.Err)
			}
		}
	}
}

func TestInvalidDKIMKeys(t *testing.T) {
	dir := t.TempDir()
	for name, text := range map[string]string{"Big.pem": "x", "text.pem": "no key", "cert.pem": "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"} {
		file := filepath.Join(dir, name)
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := ReadDKIMKey(file); err == nil || !strings.Contains(err.Error(), name) {
			t.Errorf("%s: %v, want an error that names it", name, err)
		}
	}

	if _, err := ReadDKIMKey(filepath.Join(dir, "missing.pem")); err == nil {
		t.Error("no file, and no error")
	}
}
