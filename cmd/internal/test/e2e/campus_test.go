// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/auth/signon/signontest"
)

var campusGroups = []string{"library-desk", "library-leads", "library-it", "students"}

var campusUsers = []signontest.CampusUser{
	{Username: "maya", Email: "maya@u.example", Group: "library-desk"},
	{Username: "sl4471", Email: "sam@u.example", Group: "library-desk"},
	{Username: "br12", Email: "bea@u.example", Group: "library-desk", Unverified: true},
	{Username: "noor", Email: "noor@u.example", Group: "library-desk"},
	{Username: "olu", Email: "olu@u.example", Group: "library-desk"},
	{Username: "pia", Email: "pia@u.example", Group: "library-desk"},
	{Username: "ivan", Email: "ivan@u.example", Group: "library-it"},
	{Username: "kw77", Email: "kurt@u.example", Group: "library-desk"},
	{Username: "kb12", Email: "kate@u.example", Group: "library-desk"},
	{Username: "stu", Email: "stu@u.example", Group: "students"},
}

const campusStaffFile = `Username,Name,Email,Role
maya,Maya Ortiz,maya@u.example,operator
sam,Sam Lee,Sam@u.example,operator
bea,Bea Ruiz,bea@u.example,operator
noor,Noor Aziz,noor@u.example,operator
olu,Olu Bello,olu@u.example,operator
pia,Pia Kern,pia@u.example,operator
`

// The fake provider must pass the same scenario as Keycloak.
func TestCampusSignInWithFakeProvider(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	provider := signontest.StartCampus(t, campusUsers)
	newCampusDesk(t).goLive(provider.Issuer, provider.SetGroup)
}

// campusDesk is a desk made by init, with the admin rosa and the operator eli.
type campusDesk struct {
	scriptedDesk
	staffURL string
}

func newCampusDesk(t *testing.T) campusDesk {
	port := testenv.Ports(t, 1)
	d := campusDesk{newScriptedDesk(t), fmt.Sprint("http://staff.localhost:", port)}
	d.env = append(d.env, "REFDESK_HTTP_LISTEN="+addressAt(port), fmt.Sprint("REFDESK_HTTP_PUBLIC_URL=http://localhost:", port))
	d.provision()
	return d
}

// goLive follows the manual from the import of staff to their departure.
func (d campusDesk) goLive(issuer string, setGroup func(username, group string)) {
	d.writeFile("oidc.secret", signontest.Secret)
	d.writeFile("refdesk.toml", d.readConfig()+fmt.Sprintf(`
[oidc]
issuer = %q
client_id = "refdesk"
secret_file = "oidc.secret"

[groups]
roles = ["operator /library-desk", "lead /library-leads", "admin /library-it"]
`, issuer))
	d.assertRun("reload", 0, "")
	d.assertRun("staff import "+d.writeFile("staff.csv", campusStaffFile), 0, "6")

	admin := d.assertAdminAcceptsInvitation()
	d.assertImportedStaffSignIn(admin)

	setGroup("maya", "library-leads")
	d.newPC().signIn("maya").assertAccount("maya", "lead")

	d.assertWrongPersonIsLockedOut()
	d.assertLeaversAreRefused(admin, setGroup)
	d.assertSignOutOnSharedPC()
	d.assertCampusOnly(admin)
}

// invite returns the path of a new invitation.
func (d campusDesk) invite(account string) string {
	return regexp.MustCompile(`/link/\S+`).FindString(d.assertRun("staff invite --show "+account, 0, "/link/"))
}

func (d campusDesk) assertAdminAcceptsInvitation() *campusPC {
	d.assertRun("settings sign-in.campus-only on --yes", 1, "must first sign in")

	const button = "Continue with your university account"
	invitation := d.invite("rosa")
	d.newPC().get(invitation).click(button).authenticate("stu").assertContains("Nothing was linked").assertSignedOut()

	admin := d.newPC().get(invitation).click(button).authenticate("ivan")
	admin.assertContains("Campus sign-in done").assertContains("A copy of the desk key to do")
	admin.post("/settings/backup.key-saved", url.Values{"value": {"on"}}).assertContains("A copy of the desk key done")
	d.newPC().get(invitation).assertContains("This link was used")
	return admin.assertAccount("rosa", "admin")
}

func (d campusDesk) assertImportedStaffSignIn(admin *campusPC) {
	d.newPC().signIn("maya").assertAccount("maya", "operator")
	d.newPC().signIn("sl4471").assertAccount("sam", "operator")

	d.newPC().signIn("br12").assertContains("ask an admin to link the two").assertSignedOut()
	admin.get("/people").assertContains("can’t sign in, because the account bea belongs to Bea Ruiz")
	d.assertStatusContains("already taken: bea")
	d.assertRun("staff conflicts", 0, "bea@u.example (not verified)")
	d.assertRun("staff conflicts", 0, " br12 ")
	d.assertRun("staff link bea", 0, "br12 is now linked to the account bea")
	d.newPC().signIn("br12").assertAccount("bea", "operator")

	if got := strings.Count(d.assertRun("staff list --json", 0, ""), `"account":`); got != 8 {
		d.t.Errorf("got %d accounts, want 8", got)
	}
}

func (d campusDesk) assertWrongPersonIsLockedOut() {
	const button = "Continue with your university account"
	d.assertRun("staff add kate --email kate@u.example", 0, "device password")
	kurt := d.newPC().get(d.invite("kate")).click(button).authenticate("kw77").assertAccount("kate", "operator")

	d.assertRun("staff unlink kate", 1, "kw77 is still linked")
	d.assertRun("staff unlink rosa --wrong-person", 1, "last admin")
	d.assertRun("staff unlink kate --wrong-person", 0, "refdesk staff invite kate --email")
	kurt.assertSignedOut()
	d.newPC().signIn("kw77").assertAccount("kw77", "operator")

	d.newPC().get(d.invite("kate")).click(button).authenticate("kb12").assertAccount("kate", "operator")
}

func (d campusDesk) assertLeaversAreRefused(admin *campusPC, setGroup func(username, group string)) {
	leavers := []string{"noor", "olu", "pia"}
	for _, who := range leavers {
		d.newPC().signIn(who).assertAccount(who, "operator")
		setGroup(who, "")
	}
	for _, who := range leavers {
		d.newPC().signIn(who).assertContains("none of its groups has access").assertSignedOut()
	}
	admin.get("/people").assertContains("Disabled as a result: noor")

	d.newPC().signIn("maya").assertAccount("maya", "lead")
	d.assertStatusContains("still enabled: olu and pia")
}

func (d campusDesk) assertSignOutOnSharedPC() {
	pc := d.newPC().signIn("maya")
	pc.post("/sign-out", nil).assertContains("university account may still be signed in").assertSignedOut()
	pc.signIn("sl4471").assertAccount("sam", "operator")

	// Signing out also makes the provider prompt if the desk's session has already ended.
	d.assertRun("staff set sam --role trainee", 0, "overwrite changes at the next campus sign-in")
	pc.post("/sign-out", nil).signIn("maya").assertAccount("maya", "lead")
}

func (d campusDesk) assertCampusOnly(admin *campusPC) {
	const password = "shelves of quiet atlases"
	credentials := func(account string) url.Values {
		return url.Values{"username": {account}, "password": {password}, "again": {password}}
	}
	local := d.newPC().post(d.invite("eli"), credentials("eli")).assertAccount("eli", "operator")
	linked := d.newPC().post(d.invite("maya"), credentials("maya")).assertAccount("maya", "lead")

	admin.get("/people").assertContains("Would be locked out until their campus account is linked: Eli Marsh (eli) .")
	d.assertRun("settings sign-in.campus-only on", 1, "would lock out Eli Marsh (eli);")
	d.assertRun("settings sign-in.campus-only on --yes", 0, "is on")

	local.assertSignedOut()
	linked.post("/sign-in", credentials("maya")).assertContains("accepts only campus sign-in").assertSignedOut()
	local.post(d.invite("eli"), credentials("eli")).assertSignedOut()
	d.assertRun("staff invite eli --reset --show", 1, "sign-in.campus-only off")
	linked.signIn("maya").assertAccount("maya", "lead")
	admin.assertAccount("rosa", "admin")

	d.assertRun("settings sign-in.campus-only off", 0, "is off")
	local.post("/sign-in", credentials("eli")).assertAccount("eli", "operator")
}

func (d campusDesk) assertStatusContains(want string) {
	d.t.Helper()
	if _, out, _ := demotest.Run(d.t, "status", "--config", d.configFile()); !strings.Contains(out, want) {
		d.t.Errorf("status: got %s, want %q", out, want)
	}
}
