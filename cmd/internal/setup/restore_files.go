// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"crypto/x509"
	"encoding/pem"
	"os"
	"path/filepath"

	"github.com/pelletier/go-toml/v2"

	"refdesk/cmd/internal/config"
)

// certificatePaths returns tls.cert and tls.key for the configuration in a backup. It keeps them
// unless they name the certificate that init created, or a trial would lack the files. Backups made
// by 0.6.0 and earlier have no paths.
func (o RestoreOptions) certificatePaths(text string) (cert, key string) {
	var saved struct {
		TLS config.TLS `toml:"tls"`
	}
	_ = toml.Unmarshal([]byte(text), &saved) // the caller parses all of it, and reports errors

	generated := saved.TLS.Cert == "" || filepath.Base(saved.TLS.Cert) == serverCertFile
	present := exists(saved.TLS.Cert) && exists(saved.TLS.Key)
	if generated || (o.isTrial() && !present) {
		return serverCertFile, serverKeyFile
	}
	return saved.TLS.Cert, saved.TLS.Key
}

// hasForeignCertificate reports whether an admin has put a certificate from another CA in the place
// of the generated one, where it must not be overwritten.
func hasForeignCertificate(dir string) bool {
	server := readCertificate(filepath.Join(dir, serverCertFile))
	ca := readCertificate(filepath.Join(dir, caFile))
	return server != nil && (ca == nil || server.CheckSignatureFrom(ca) != nil)
}

// readCertificate returns the first certificate in a PEM file, or nil if there is none.
func readCertificate(file string) *x509.Certificate {
	data, err := os.ReadFile(file)
	if err != nil {
		return nil
	}

	for block, rest := pem.Decode(data); block != nil; block, rest = pem.Decode(rest) {
		if c, err := x509.ParseCertificate(block.Bytes); err == nil {
			return c
		}
	}
	return nil
}

// missingFiles lists the files that the configuration in dir names, but that don't exist.
func missingFiles(dir string, c config.Config) (missing []config.File) {
	for _, f := range c.Files() {
		if !filepath.IsAbs(f.Path) {
			f.Path = filepath.Join(dir, f.Path)
		}
		if !exists(f.Path) {
			missing = append(missing, f)
		}
	}
	return missing
}
