// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"refdesk/gateway/auth"
	"refdesk/gateway/format/xmpp"
)

type failingDirectory struct{ err error }

func (d failingDirectory) SignIn(context.Context, string, string, string) (string, error) {
	return "", d.err
}

func (failingDirectory) IsLinkedAccount(context.Context, string) (bool, error) { return true, nil }

func TestOnlyDirectoryOutageEndsStream(t *testing.T) {
	for want, err := range map[string]error{
		"internal-server-error":  fmt.Errorf("%w: connection refused", auth.ErrDirectoryUnavailable),
		"not-authorized":         auth.ErrCredentials,
		"temporary-auth-failure": errors.New("no quorum"),
	} {
		r := startWithDirectory(t, newFakeHandler(), nil, failingDirectory{err})
		if got := r.at("encrypted").Plain("maya", "campus password"); !strings.Contains(got.String(), want) {
			t.Errorf("%v: got %s, want %s", err, got, want)
		}
		if got := r.at("encrypted").Plain("ana", password); !got.Is(xmpp.NSSASL, "success") {
			t.Errorf("%v: got %s for a client password, want success", err, got)
		}
	}
}
