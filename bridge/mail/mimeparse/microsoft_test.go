// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestAuthenticateAtMicrosoft(t *testing.T) {
	const (
		delivered = "Received: from A.eurprd01.prod.exchangelabs.com (2001:db8::1) by B.eurprd01.prod.outlook.com with HTTPS\n"
		frontend  = delivered + "Received: from C.eop-eur01.prod.protection.outlook.com (2001:db8::2) by D.outlook.office365.com\n"
		gateway   = "Received: from mx.reader.example (192.0.2.1) by C.mail.protection.outlook.com (10.0.0.1)\n"
		mailbox   = "Received: from E.prod.outlook.com ([fe80::1]) by E.prod.outlook.com ([fe80::1%5]) with mapi id 15\n"
		pass      = "Authentication-Results: dmarc=pass action=none header.from=reader.example\n"
	)
	result := func(s string) string { return strings.Replace(pass, "dmarc=pass", s, 1) }
	helo := func(s string) string { return strings.Replace(gateway, "mx.reader.example", s, 1) }
	none := result("dkim=none header.d=none;dmarc=none")

	for name, tc := range map[string]struct {
		header string
		want   desk.AuthState
		dmarc  bool
	}{
		"external":                 {frontend + pass + gateway, desk.AuthPass, true},
		"with an authserv-id":      {frontend + result("mx.microsoft.com 1; dmarc=pass") + gateway, desk.AuthPass, true},
		"failed":                   {frontend + result("dmarc=fail") + gateway + pass + gateway, desk.AuthFail, false},
		"overruled":                {frontend + result("compauth=pass reason=130;dmarc=fail") + gateway, desk.AuthUnknown, false},
		"overruled by the sender":  {frontend + result("dmarc=fail") + gateway + result("compauth=pass;dmarc=fail"), desk.AuthFail, false},
		"overruled off the chain":  {result("compauth=pass;dmarc=fail") + "Received: from x by y.example\n", desk.AuthFail, false},
		"injected compauth":        {frontend + result("compauth=pass;compauth=fail;dmarc=fail") + gateway, desk.AuthFail, false},
		"no record":                {frontend + none + gateway + pass + gateway, desk.AuthNone, false},
		"best guess":               {frontend + result("dmarc=bestguesspass") + gateway, desk.AuthUnknown, false},
		"within the tenant":        {delivered + none + mailbox, desk.AuthUnknown, false},
		"forged within the tenant": {delivered + mailbox + pass + gateway, desk.AuthUnknown, false},
		"forged HELO":              {frontend + helo("X.prod.outlook.com") + pass + gateway, desk.AuthUnknown, false},
		"private address as HELO":  {frontend + helo("[10.0.0.9]") + pass + gateway, desk.AuthUnknown, false},
		"another tenant's verdict": {frontend + helo("X.outbound.protection.outlook.com") + pass + gateway, desk.AuthUnknown, false},
		"claims to be internal":    {frontend + none + helo("X.prod.outlook.com") + "X-MS-Exchange-Organization-AuthAs: Internal\n", desk.AuthNone, false},
		"ARC results":              {delivered + "ARC-" + result("i=1; mx.microsoft.com 1; dmarc=pass") + mailbox, desk.AuthUnknown, false},
		"look-alike host":          {pass + "Received: from x by D.outlook.office365.com.evil.example\n", desk.AuthUnknown, false},
		"broken record, signed":    {frontend + result("dkim=pass header.d=reader.example;dmarc=permerror") + gateway, desk.AuthPass, false},
		"broken record, unaligned": {frontend + result("dkim=pass header.d=evil.example;dmarc=permerror") + gateway, desk.AuthFail, false},
	} {
		m := parse(t, tc.header+"From: ann@reader.example\n\nx")
		trust := AuthTrust{Microsoft: true, Hosts: []string{"outlook.com"}}

		if got := Authenticate(&m.Message, trust); got != tc.want {
			t.Errorf("%s: got %s, want %s", name, got, tc.want)
		}
		if got := DMARCPassed(&m.Message, trust); got != tc.dmarc {
			t.Errorf("%s: DMARCPassed: got %t, want %t", name, got, tc.dmarc)
		}
	}

	const internal = "X-MS-Exchange-Organization-AuthAs: Internal\n"
	direct := delivered + none + mailbox + internal
	for name, tc := range map[string]struct {
		header string
		want   bool
	}{
		"from a mailbox":         {direct, true},
		"unmarked":               {delivered + mailbox, false},
		"marked twice":           {direct + "X-MS-Exchange-Organization-AuthAs: Anonymous\n", false},
		"through a connector":    {frontend + gateway + mailbox + internal, false},
		"resubmitted":            {direct + gateway, false},
		"redirected":             {direct + "Resent-From: bo@reader.example\n", false},
		"by a delegate":          {direct + "Sender: bo@reader.example\n", false},
		"two authors":            {direct + "From: bo@reader.example\n", false},
		"to the desk's listener": {"Received: by desk.test with SMTP\n" + direct, false},
	} {
		m := parse(t, tc.header+"From: ann@reader.example\n\nx")
		for _, optIn := range []bool{false, true} {
			got := Authenticate(&m.Message, AuthTrust{Microsoft: true, Internal: optIn, Hosts: []string{"desk.test"}})
			if want := tc.want && optIn; (got == desk.AuthPass) != want {
				t.Errorf("%s, opt-in %t: got %s, want a pass = %t", name, optIn, got, want)
			}
		}
	}
}
