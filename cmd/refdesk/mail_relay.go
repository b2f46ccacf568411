// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"slices"

	"refdesk/cmd/internal/config"
)

// mailTLSModes are the values of the flags that choose a mail server's encryption.
var mailTLSModes = []string{"", config.MailStartTLS, config.MailTLS, config.MailPlain}

// relayFlags holds the flags that mail add and mail set share. server and user are nil unless given.
type relayFlags struct {
	server, user      *string
	tls, passwordFile string
}

func newRelayFlags(f *flagSet) *relayFlags {
	r := &relayFlags{}
	f.Func("relay", "send through this SMTP relay, as `HOST:PORT`, instead of the mailbox's server; empty for none", func(s string) error {
		r.server = &s
		return nil
	})
	f.Func("relay-user", "username `NAME` for the relay; empty if it needs no authentication", func(s string) error {
		r.user = &s
		return nil
	})
	f.StringVar(&r.tls, "relay-tls", "", "relay encryption: starttls, tls, or none (default: based on the port)")
	f.StringVar(&r.passwordFile, "relay-password-file", "", "read the relay's password from the first line of `FILE`")
	return r
}

// read validates the flags and returns the relay's password, if one was given.
func (r *relayFlags) read() (password string, err error) {
	if !slices.Contains(mailTLSModes, r.tls) {
		return "", usagef("--relay-tls takes starttls, tls or none")
	}
	return readSecretLine(r.passwordFile)
}

// warnOfTokenServer tells an admin who may have mistaken --server for --relay.
func warnOfTokenServer(in *invocation, server string) {
	fmt.Fprintf(in.stderr, "Warning: %s will receive the mailbox's OAuth token. If it is a relay, name it with --relay instead of --server.\n", server)
}
