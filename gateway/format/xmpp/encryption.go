// SPDX-License-Identifier: Apache-2.0

package xmpp

import (
	"cmp"
	"strings"

	"refdesk/gateway/format/xmpp/element"
)

// FileEncryption is the method that Encrypted reports for a link to an encrypted file.
const FileEncryption = "file"

// Encrypted reports whether a message is end-to-end encrypted, and by which method. The desk cannot
// read such a message and must not forward its fallback body. Detection uses the method's elements,
// XEP-0380, and well-known fallback texts.
func Encrypted(message *element.Element) (method string, ok bool) {
	for c := range message.Elements() {
		if name := encryptionName(c.Space); name != "" && c.Local != "request" {
			return name, true
		}
		if c.Is(NSEME, "encryption") {
			return cmp.Or(encryptionName(c.Attr("namespace")), c.Attr("name"), "encryption"), true
		}
	}

	if encryptedFile(message) {
		return FileEncryption, true
	}
	return encryptedBody(Body(message))
}

// encryptedFile reports whether a message links to an encrypted file, through an aesgcm: URL or
// XEP-0448.
func encryptedFile(message *element.Element) bool {
	for _, address := range []string{strings.TrimSpace(Body(message)), ReadOutOfBand(message)} {
		if len(address) > 7 && strings.EqualFold(address[:7], "aesgcm:") {
			return true
		}
	}
	sources := message.Child(NSFileSharing, "file-sharing").Child(NSFileSharing, "sources")
	return sources.Child(NSEncFile, "encrypted") != nil
}

// encryptionName returns the name of the method that a namespace belongs to, or "".
func encryptionName(space string) string {
	switch space {
	case NSOMEMOLegacy, NSOMEMO1, NSOMEMO2:
		return "OMEMO"
	case NSOpenPGP, NSPGPLegacy:
		return "OpenPGP"
	case NSOTR:
		return "OTR"
	}
	return ""
}

// encryptedBody recognises the fallback texts of encrypted messages. OTR (XEP-0364) has no element
// at all: its messages begin with "?OTR".
func encryptedBody(body string) (method string, ok bool) {
	body = strings.TrimSpace(body)
	switch {
	case strings.HasPrefix(body, "?OTR"):
		return "OTR", true
	case strings.HasPrefix(body, "-----BEGIN PGP MESSAGE-----"):
		return "OpenPGP", true
	case len(body) > 300:
		return "", false
	}

	lower := strings.ToLower(body)
	for _, f := range []struct{ method, start string }{
		{"OMEMO", "i sent you an omemo encrypted message"},
		{"OMEMO", "[this message is omemo encrypted"},
		{"OMEMO", "this message is encrypted with omemo"},
		{"OMEMO", "you received a message encrypted with omemo"},
		{"OpenPGP", "this message is *encrypted* with openpgp"},
		{"OpenPGP", "this message is encrypted (see :xep:`27`)"},
		{"OpenPGP", "[this message is encrypted (see :xep:`27`)]"},
		{"OpenPGP", "this message is encrypted."},
		{"OpenPGP", "i sent you a pgp encrypted message"},
	} {
		if strings.HasPrefix(lower, f.start) {
			return f.method, true
		}
	}

	return "", false
}
