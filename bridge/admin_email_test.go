// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"slices"
	"testing"

	"refdesk/bridge/smtpclient"
	"refdesk/cluster/desk"
)

// failOnceTransport records the senders that were tried, and fails for the first.
type failOnceTransport struct {
	kind    smtpclient.Kind
	senders []string
}

func (f *failOnceTransport) Close() error { return nil }

func (f *failOnceTransport) Send(_ context.Context, m smtpclient.Mail, _ smtpclient.Hooks) (smtpclient.Result, error) {
	f.senders = append(f.senders, m.From)
	if len(f.senders) == 1 {
		return smtpclient.Result{}, &smtpclient.Error{Kind: f.kind, Why: "failed"}
	}
	return smtpclient.Result{}, nil
}

func TestEmailAdminsFallsBackOnAnotherAccount(t *testing.T) {
	for kind, want := range map[smtpclient.Kind][]string{
		smtpclient.AccountFailure: {"reference@desk.test", "digital@desk.test"},
		smtpclient.OutcomeUnknown: {"reference@desk.test"}, // it may have arrived
	} {
		r := newRig(t)
		for _, id := range []string{"reference", "digital"} {
			r.desk.Admin(&desk.SetMailAccount{Account: desk.MailAccount{
				ID: id, Address: id + "@desk.test", Server: "127.0.0.1:9", SignIn: desk.MailPassword, Departments: []string{id},
			}})
		}
		if err := r.b.accounts.reload(t.Context()); err != nil {
			t.Fatal(err)
		}

		transport := &failOnceTransport{kind: kind}
		r.b.testTransport = func() smtpclient.Transport { return transport }
		err := r.b.EmailAdmins(t.Context(), []string{"it@campus.test"}, "Subject", "Text")
		if err != nil || !slices.Equal(transport.senders, want) {
			t.Errorf("got senders %q and error %v, want %q", transport.senders, err, want)
		}
	}
}
