// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
)

func TestParseAuthResults(t *testing.T) {
	for _, tc := range []struct {
		name, in string
		want     AuthResults
	}{
		{"as in the RFC", "mx.library.example 1; spf=pass smtp.mailfrom=reader.example; dkim=pass (good; signature) header.d=reader.example", AuthResults{"mx.library.example", []AuthResult{
			{"spf", "pass", map[string]string{"smtp.mailfrom": "reader.example"}}, {"dkim", "pass", map[string]string{"header.d": "reader.example"}},
		}}},
		{"Microsoft 365: no id", "spf=pass (sender IP is 192.0.2.1)\r\n smtp.mailfrom=reader.example; dmarc=fail action=none header.from=reader.example;compauth=pass reason=100", AuthResults{"", []AuthResult{
			{"spf", "pass", map[string]string{"smtp.mailfrom": "reader.example"}}, {"dmarc", "fail", map[string]string{"action": "none", "header.from": "reader.example"}}, {"compauth", "pass", map[string]string{"reason": "100"}},
		}}},
		{"nothing was checked", "mx.library.example; none", AuthResults{ServID: "mx.library.example"}},
		{"a result in a comment is none", "mx.library.example (; dmarc=pass header.from=x.example); spf=fail", AuthResults{"mx.library.example", []AuthResult{{"spf", "fail", map[string]string{}}}}},
		{"a comment that never ends takes the rest", "mx.library.example; spf=fail (x; dmarc=pass", AuthResults{"mx.library.example", []AuthResult{{"spf", "fail", map[string]string{}}}}},
		{"a result in quotes is none", `mx.library.example; spf=fail reason="x; dmarc=pass header.from=a"`, AuthResults{"mx.library.example", []AuthResult{{"spf", "fail", map[string]string{"reason": "x; dmarc=pass header.from=a"}}}}},
		{"a result in quotes with blanks", `mx.library.example; spf=fail reason="x dmarc=pass"`, AuthResults{"mx.library.example", []AuthResult{{"spf", "fail", map[string]string{"reason": "x dmarc=pass"}}}}},
		{"a quote in quotes doesn't end them", `mx.library.example; spf=pass smtp.mailfrom="x\"; dmarc=pass header.from=a; y=\""@evil.example`, AuthResults{"mx.library.example", []AuthResult{{"spf", "pass", map[string]string{"smtp.mailfrom": `x"; dmarc=pass header.from=a; y="@evil.example`}}}}},
		{"nor does one after a backslash that is quoted itself", `mx.library.example; spf=fail reason="x\\"; dkim=none`, AuthResults{"mx.library.example", []AuthResult{{"spf", "fail", map[string]string{"reason": `x\`}}, {"dkim", "none", map[string]string{}}}}},
		{"quotes that never end take the rest", `mx.library.example; spf=fail reason="x; dmarc=pass`, AuthResults{"mx.library.example", []AuthResult{{"spf", "fail", map[string]string{"reason": "x; dmarc=pass"}}}}},
		{"a comment in quotes is none", `mx.library.example; spf=fail reason="("; dkim=none`, AuthResults{"mx.library.example", []AuthResult{{"spf", "fail", map[string]string{"reason": "("}}, {"dkim", "none", map[string]string{}}}}},
		{"a quote in a comment is none", `mx.library.example; spf=fail (it's 5" wide); dkim=none`, AuthResults{"mx.library.example", []AuthResult{{"spf", "fail", map[string]string{}}, {"dkim", "none", map[string]string{}}}}},
		{"an address with signs in it", "mx.google.com; spf=pass smtp.mailfrom=bounce-4=ann=x.example@reader.example", AuthResults{"mx.google.com", []AuthResult{{"spf", "pass", map[string]string{"smtp.mailfrom": "bounce-4=ann=x.example@reader.example"}}}}},
		{"ARC: a number first", "i=2; mx.google.com; dmarc=pass (p=NONE) header.from=reader.example", AuthResults{"mx.google.com", []AuthResult{{"dmarc", "pass", map[string]string{"header.from": "reader.example"}}}}},
		{"blanks round the sign", "mx.library.example; dmarc = pass", AuthResults{"mx.library.example", []AuthResult{{"dmarc", "pass", map[string]string{}}}}},
		{"empty", "", AuthResults{}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			got := ParseAuthResults(tc.in)
			for i := range got.Results {
				delete(got.Results[i].Props, "")
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("ParseAuthResults mismatch (-want +got):\n%s", diff)
			}
		})
	}
}

func TestAuthenticate(t *testing.T) {
	ours := AuthTrust{ServIDs: []string{"mx.library.example"}, Hosts: []string{"library.example"}}
	microsoft := AuthTrust{Hosts: []string{"protection.outlook.com"}, Microsoft: true}
	google := AuthTrust{ServIDs: []string{"mx.google.com"}, Hosts: []string{"google.com", "2002"}}
	from := "From: Ann <ann@reader.example>\n"
	taken := "Received: from reader.example by mx.library.example; today\n"

	for _, tc := range []struct {
		name, in string
		trust    AuthTrust
		want     desk.AuthState
	}{
		{"DMARC passed", "Authentication-Results: mx.library.example; dmarc=pass header.from=reader.example\n" + taken + from, ours, desk.AuthPass},
		{"below our own Received, where the sender writes", taken + "Authentication-Results: mx.library.example; dmarc=pass header.from=reader.example\n" + from, ours, desk.AuthUnknown},
		{"DKIM of the sender's domain", "Authentication-Results: mx.library.example; dkim=pass header.d=reader.example\n" + taken + from, ours, desk.AuthPass},
		{"DKIM of the domain above", "Authentication-Results: mx.library.example; dkim=pass header.i=@reader.example\n" + taken + "From: ann@mail.reader.example\n", ours, desk.AuthPass},
		{"DKIM of a stranger", "Authentication-Results: mx.library.example; dkim=pass header.d=evil.example\n" + taken + from, ours, desk.AuthNone},
		{"DKIM of a whole country", "Authentication-Results: mx.library.example; dkim=pass header.d=co.uk\n" + taken + "From: ann@reader.co.uk\n", ours, desk.AuthNone},
		{"SPF alone proves nothing", "Authentication-Results: mx.library.example; spf=pass smtp.mailfrom=reader.example\n" + taken + from, ours, desk.AuthNone},
		{"DMARC failed, DKIM passed", "Authentication-Results: mx.library.example; dkim=pass header.d=reader.example; dmarc=fail header.from=reader.example\n" + taken + from, ours, desk.AuthFail},
		{"DMARC about another domain", "Authentication-Results: mx.library.example; dmarc=pass header.from=evil.example\n" + taken + from, ours, desk.AuthNone},
		{"DMARC could not be checked", "Authentication-Results: mx.library.example; dmarc=temperror header.from=reader.example\n" + taken + from, ours, desk.AuthTemp},
		{"a failure is not outvoted", "Authentication-Results: mx.library.example; dmarc=fail\nAuthentication-Results: mx.library.example; dmarc=pass\n" + taken + from, ours, desk.AuthFail},
		{"handed on by another server of ours", "Received: from mx.library.example (mx.library.example [192.0.2.1]) by box.library.example; today\nAuthentication-Results: mx.library.example; dmarc=pass\n" + taken + from, ours, desk.AuthPass},
		{"… and over a private address", "Received: from mx (unknown [10.0.0.5]) by box.library.example; today\nAuthentication-Results: mx.library.example; dmarc=pass\n" + taken + from, ours, desk.AuthPass},
		{"the sender also wrote a Received in our name", taken + "Authentication-Results: mx.library.example; dmarc=pass header.from=reader.example\n" + taken + from, ours, desk.AuthUnknown},
		{"… and calls itself one of our servers", "Received: from mx.library.example (unknown [192.0.2.9]) by mx.library.example; today\nAuthentication-Results: mx.library.example; dmarc=pass\n" + taken + from, ours, desk.AuthUnknown},
		{"… below our verdict", "Authentication-Results: mx.library.example; dmarc=none header.from=reader.example\n" + taken + "Authentication-Results: mx.library.example; dmarc=pass header.from=reader.example\n" + taken + from, ours, desk.AuthNone},
		{"two results of one kind: one was smuggled in", "Authentication-Results: mx.library.example; spf=pass smtp.mailfrom=x; dmarc=pass header.from=reader.example; dmarc=none header.from=reader.example\n" + taken + from, ours, desk.AuthNone},
		{"Google: its own field is below, the same results above", "Received: by 2002:a05:6402:1 with SMTP id x; today\nARC-Authentication-Results: i=1; mx.google.com; dkim=pass header.i=@reader.example; dmarc=pass (p=NONE) header.from=reader.example\n" +
			"Received: from mail.reader.example (mail.reader.example. [192.0.2.1]) by mx.google.com with ESMTPS id y; today\nAuthentication-Results: mx.google.com; dmarc=pass header.from=reader.example\n" + from, google, desk.AuthPass},
		{"Google, put in by the sender", "Received: by 2002:a05:6402:1 with SMTP id x; today\nReceived: from evil.example (evil.example. [192.0.2.9]) by mx.google.com with ESMTPS id y; today\nARC-Authentication-Results: i=1; mx.google.com; dmarc=pass header.from=reader.example\nAuthentication-Results: mx.google.com; dmarc=pass header.from=reader.example\n" + from, google, desk.AuthUnknown},
		{"somebody else's word", "Authentication-Results: mx.evil.example; dmarc=pass header.from=reader.example\n" + from, ours, desk.AuthUnknown},
		{"our name, below a foreign server", "Received: from x by relay.evil.example; today\nAuthentication-Results: mx.library.example; dmarc=pass header.from=reader.example\n" + taken + from, ours, desk.AuthUnknown},
		{"no word at all", taken + from, ours, desk.AuthUnknown},
		{"two senders", "Authentication-Results: mx.library.example; dmarc=pass\nFrom: ann@reader.example, eve@evil.example\n", ours, desk.AuthFail},
		{"two From fields", "Authentication-Results: mx.library.example; dmarc=pass\nFrom: ann@reader.example\nFrom: eve@evil.example\n", ours, desk.AuthFail},
		{"Microsoft 365, above the line that took it", "Authentication-Results: spf=pass smtp.mailfrom=reader.example; dmarc=pass header.from=reader.example\nReceived: from reader.example by DB1.mail.protection.outlook.com; today\n" + from, microsoft, desk.AuthPass},
		{"Microsoft 365, put in by the sender", "Received: from evil by DB1.mail.protection.outlook.com; today\nAuthentication-Results: spf=pass; dmarc=pass header.from=reader.example\n" + from, microsoft, desk.AuthUnknown},
		{"Microsoft 365's form at another provider", "Authentication-Results: dmarc=pass header.from=reader.example\n" + taken + from, ours, desk.AuthUnknown},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if got := Authenticate(&parse(t, tc.in+"\nx\n").Message, tc.trust); got != tc.want {
				t.Errorf("got %s, want %s", got, tc.want)
			}
		})
	}
}

func FuzzAuthResults(f *testing.F) {
	f.Add("mx.library.example; spf=pass (x) smtp.mailfrom=a; dmarc=pass")
	f.Add("spf=pass; dkim=fail (")
	f.Add(`x; a="b;c=d`)
	f.Fuzz(func(t *testing.T, s string) {
		a := ParseAuthResults(s)
		for _, r := range a.Results {
			if r.Method == "" || r.Result == "" {
				t.Errorf("%q: an empty result", s)
			}
		}

		if len(a.Results) > maxResults {
			t.Errorf("%d results", len(a.Results))
		}
	})
}
