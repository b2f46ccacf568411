// SPDX-License-Identifier: Apache-2.0

package adminapi_test

import (
	"cmp"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/convert"
	"refdesk/cluster/desk"
	"refdesk/cluster/peer"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/backups"
	"refdesk/cmd/internal/node/jobs"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/peers"
	"refdesk/cmd/internal/node/rekey"
	"refdesk/cmd/internal/node/verify"
	"refdesk/gateway/auth/signon"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/xmpp/component"
)

// marshalledTypes lists the types whose JSON goes to the admin socket, a file or a peer, and takes
// some of its keys from the names of Go fields.
var marshalledTypes = []reflect.Type{
	reflect.TypeFor[adminapi.AddressArgs](),
	reflect.TypeFor[adminapi.AddressResult](),
	reflect.TypeFor[adminapi.AuditArgs](),
	reflect.TypeFor[adminapi.ByID](),
	reflect.TypeFor[adminapi.SavedReplyListResult](),
	reflect.TypeFor[adminapi.DepartmentResult](),
	reflect.TypeFor[adminapi.DeviceArgs](),
	reflect.TypeFor[adminapi.DeviceResult](),
	reflect.TypeFor[adminapi.EraseArgs](),
	reflect.TypeFor[adminapi.ExportResult](),
	reflect.TypeFor[adminapi.FAQListResult](),
	reflect.TypeFor[adminapi.FAQPictureArgs](),
	reflect.TypeFor[adminapi.FAQPictureResult](),
	reflect.TypeFor[adminapi.ImportArgs](),
	reflect.TypeFor[adminapi.ImportResult](),
	reflect.TypeFor[adminapi.InviteArgs](),
	reflect.TypeFor[adminapi.MailArgs](),
	reflect.TypeFor[adminapi.MailChange](),
	reflect.TypeFor[adminapi.MailChanged](),
	reflect.TypeFor[adminapi.MailRedirectArgs](),
	reflect.TypeFor[adminapi.MailRemoved](),
	reflect.TypeFor[adminapi.MailSignInArgs](),
	reflect.TypeFor[adminapi.MailSignedIn](),
	reflect.TypeFor[adminapi.MailTestArgs](),
	reflect.TypeFor[adminapi.MailTestResult](),
	reflect.TypeFor[adminapi.MailboxConfirmed](),
	reflect.TypeFor[adminapi.MailboxResult](),
	reflect.TypeFor[adminapi.UsernameConflictArgs](),
	reflect.TypeFor[adminapi.PageArgs](),
	reflect.TypeFor[adminapi.PasswordArgs](),
	reflect.TypeFor[adminapi.PatronsArgs](),
	reflect.TypeFor[adminapi.PatronsResult](),
	reflect.TypeFor[adminapi.PersonArgs](),
	reflect.TypeFor[adminapi.RemovalArgs](),
	reflect.TypeFor[adminapi.RotaArgs](),
	reflect.TypeFor[adminapi.RotaResult](),
	reflect.TypeFor[adminapi.RotaSetArgs](),
	reflect.TypeFor[adminapi.SMSTestArgs](),
	reflect.TypeFor[adminapi.SampleForwardArgs](),
	reflect.TypeFor[adminapi.SampleRevisionArgs](),
	reflect.TypeFor[adminapi.SampleSMSArgs](),
	reflect.TypeFor[adminapi.SampleSuggestionsArgs](),
	reflect.TypeFor[adminapi.SkippedMailArgs](),
	reflect.TypeFor[adminapi.StaffArgs](),
	reflect.TypeFor[adminapi.StaffResult](),
	reflect.TypeFor[adminapi.UndoArgs](),
	reflect.TypeFor[adminapi.UploadPart](),
	reflect.TypeFor[backups.Report](),
	reflect.TypeFor[backups.Snapshot](),
	reflect.TypeFor[component.Status](),
	reflect.TypeFor[convert.Position](),
	reflect.TypeFor[desk.AdmitIdentity](),
	reflect.TypeFor[desk.SavedReply](),
	reflect.TypeFor[desk.Department](),
	reflect.TypeFor[desk.FAQ](),
	reflect.TypeFor[desk.Library](),
	reflect.TypeFor[desk.MailDeviceCode](),
	reflect.TypeFor[desk.UsernameConflict](),
	reflect.TypeFor[desk.NewAPIKey](),
	reflect.TypeFor[desk.NewWebhook](),
	reflect.TypeFor[desk.Result](),
	reflect.TypeFor[desk.Setting](),
	reflect.TypeFor[desk.Staff](),
	reflect.TypeFor[jobs.Args](),
	reflect.TypeFor[jobs.State](),
	reflect.TypeFor[keyring.Pending](),
	reflect.TypeFor[adminops.FieldChange](),
	reflect.TypeFor[adminops.Invitation](),
	reflect.TypeFor[adminops.SMSChange](),
	reflect.TypeFor[adminops.TagRename](),
	reflect.TypeFor[adminops.Unlink](),
	reflect.TypeFor[peer.JoinRequest](),
	reflect.TypeFor[peer.KeyPair](),
	reflect.TypeFor[peers.LeaveArgs](),
	reflect.TypeFor[peers.LeaveResult](),
	reflect.TypeFor[peers.TokenResult](),
	reflect.TypeFor[rekey.Args](),
	reflect.TypeFor[rekey.State](),
	reflect.TypeFor[sheet.TableKind](),
	reflect.TypeFor[signon.Attempt](),
	reflect.TypeFor[verify.Args](),
}

// A new CLI meets an old node in every upgrade, so a key must outlive the name of its field. The
// golden file has one line for each struct. It omits their names, which are free to change.
func TestJSONKeysAreStable(t *testing.T) {
	const file = "testdata/json_keys.txt"
	golden, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	want := strings.Split(strings.TrimSpace(string(golden)), "\n")

	keysOf := map[reflect.Type]string{}
	for _, kind := range marshalledTypes {
		collectKeys(kind, keysOf)
	}

	found := map[string]bool{}
	for kind, keys := range keysOf {
		found[keys] = true
		if keys != "" && !slices.Contains(want, keys) {
			t.Errorf("%s has no line for %v. Add a new key to the file, or tag a renamed field with its old key:\n%s", file, kind, keys)
		}
	}
	for _, keys := range want {
		if !found[keys] {
			t.Errorf("no struct has these keys of %s:\n%s", file, keys)
		}
	}
}

// collectKeys records the sorted JSON keys of kind, and of the project's structs within it.
func collectKeys(kind reflect.Type, keysOf map[reflect.Type]string) {
	_, seen := keysOf[kind]
	foreign := kind.PkgPath() != "" && !strings.HasPrefix(kind.PkgPath(), "refdesk/")
	if seen || foreign {
		return
	}
	keysOf[kind] = ""

	switch kind.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		collectKeys(kind.Elem(), keysOf)
	case reflect.Struct:
		var keys []string
		for field := range kind.Fields() {
			tag, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			if tag == "-" || !field.IsExported() && !field.Anonymous {
				continue
			}

			collectKeys(field.Type, keysOf)
			if tag != "" || !field.Anonymous {
				keys = append(keys, cmp.Or(tag, field.Name))
			}
		}
		slices.Sort(keys)
		keysOf[kind] = strings.Join(keys, " ")
	}
}
