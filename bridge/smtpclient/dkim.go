// SPDX-License-Identifier: Apache-2.0

package smtpclient

import (
	"bytes"
	"crypto"
	"crypto/ed25519"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/emersion/go-msgauth/dkim"
)

// DKIMKey is a private DKIM key with its selector.
type DKIMKey struct {
	Selector string
	key      crypto.Signer
}

// minRSABits is the smallest RSA key size that verifiers accept (RFC 8301).
const minRSABits = 1024

var selector = regexp.MustCompile(`^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$`)

// ReadDKIMKey reads a private key, RSA or Ed25519, in PEM. The file is named for its selector:
// desk2026.pem.
func ReadDKIMKey(file string) (DKIMKey, error) {
	name := strings.TrimSuffix(filepath.Base(file), filepath.Ext(file))
	if !selector.MatchString(name) {
		return DKIMKey{}, fmt.Errorf("%s: name the file after its selector, in lower case, such as desk2026.pem", file)
	}

	data, err := os.ReadFile(file)
	if err != nil {
		return DKIMKey{}, err
	}

	block, _ := pem.Decode(data)
	if block == nil {
		return DKIMKey{}, fmt.Errorf("%s contains no PEM private key", file)
	}

	key, err := x509.ParsePKCS8PrivateKey(block.Bytes)
	if err != nil {
		if old, err := x509.ParsePKCS1PrivateKey(block.Bytes); err == nil {
			key = old
		}
	}

	switch k := key.(type) {
	case *rsa.PrivateKey:
		if k.N.BitLen() < minRSABits {
			return DKIMKey{}, fmt.Errorf("%s contains a %d-bit RSA key; at least %d bits are required", file, k.N.BitLen(), minRSABits)
		}
		return DKIMKey{Selector: name, key: k}, nil
	case ed25519.PrivateKey:
		return DKIMKey{Selector: name, key: k}, nil
	}

	return DKIMKey{}, fmt.Errorf("%s contains no RSA or Ed25519 private key", file)
}

// signedHeaders are the fields that a signature covers. Those listed twice are oversigned, so that
// no second instance can be added in transit.
var signedHeaders = []string{
	"From", "From", "Subject", "Subject", "Message-ID", "Message-ID", "To", "To", "Cc", "Cc", "Reply-To", "Reply-To", "Date", "Date",
	"In-Reply-To", "References", "MIME-Version", "Content-Type", "Content-Transfer-Encoding", "Auto-Submitted",
}

// sign prepends one DKIM-Signature field per key.
func sign(mail []byte, domain string, keys []DKIMKey) ([]byte, error) {
	var head bytes.Buffer
	for _, k := range keys {
		s, err := dkim.NewSigner(&dkim.SignOptions{
			Domain: domain, Selector: k.Selector, Signer: k.key, HeaderKeys: signedHeaders,
			HeaderCanonicalization: dkim.CanonicalizationRelaxed, BodyCanonicalization: dkim.CanonicalizationRelaxed,
		})
		if err != nil {
			return nil, err
		}

		_, err = s.Write(mail)
		if err = errors.Join(err, s.Close()); err != nil {
			return nil, err
		}
		head.WriteString(s.Signature())
	}

	return append(head.Bytes(), mail...), nil
}
