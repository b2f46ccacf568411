// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"context"
	"net"
	"strings"
)

// Records is a fake resolver that maps names to TXT records.
type Records map[string]string

// LookupTXT answers as a net.Resolver does.
func (r Records) LookupTXT(_ context.Context, name string) ([]string, error) {
	text, ok := r[strings.ToLower(name)]
	if !ok {
		return nil, &net.DNSError{Err: "no such host", Name: name, IsNotFound: true}
	}
	return []string{text}, nil
}
