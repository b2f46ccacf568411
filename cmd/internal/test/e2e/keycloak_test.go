// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"golang.org/x/oauth2"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/auth/signon/signontest"
)

// make e2e-sso runs this test.
func TestCampusSignInWithKeycloak(t *testing.T) {
	home := os.Getenv("REFDESK_KEYCLOAK")
	if home == "" {
		t.Skip("make e2e-sso fetches Keycloak and sets REFDESK_KEYCLOAK")
	}

	d := newCampusDesk(t)
	k := startKeycloak(t, home)
	k.createRealm(d.staffURL + "/sign-in/provider/callback")
	d.goLive(k.url+"/realms/campus", k.setGroup)
}

// keycloak is a real Keycloak with its database in memory.
type keycloak struct {
	t   *testing.T
	url string
}

func startKeycloak(t *testing.T, home string) keycloak {
	address := testenv.FreeAddr(t)
	host, port, _ := net.SplitHostPort(address)
	k := keycloak{t, "http://" + address}

	cmd := testenv.Command(filepath.Join(home, "bin", "kc.sh"), "start-dev", "--db", "dev-mem", "--http-host", host, "--http-port", port)
	cmd.Env = append(os.Environ(),
		"KC_BOOTSTRAP_ADMIN_USERNAME=admin",
		"KC_BOOTSTRAP_ADMIN_PASSWORD="+signontest.Password,
		"JAVA_OPTS_APPEND=-XX:TieredStopAtLevel=1", // starts faster
	)
	var log demotest.Log
	cmd.Stdout = &log
	cmd.Stderr = &log
	testenv.StartGroup(t, cmd)

	if err := testenv.Poll(func() error { return k.call(http.MethodGet, "/master", nil) }); err != nil {
		t.Fatalf("waiting for Keycloak: %v\n%s", err, log.Tail())
	}
	return k
}

// call sends a request to the admin API, with a new token because they last only a minute.
func (k keycloak) call(method, path string, body any) error {
	admin := oauth2.Config{ClientID: "admin-cli", Endpoint: oauth2.Endpoint{
		TokenURL:  k.url + "/realms/master/protocol/openid-connect/token",
		AuthStyle: oauth2.AuthStyleInParams,
	}}
	token, err := admin.PasswordCredentialsToken(k.t.Context(), "admin", signontest.Password)
	if err != nil {
		return err
	}

	encoded, err := json.Marshal(body)
	if err != nil {
		return err
	}
	request, err := http.NewRequestWithContext(k.t.Context(), method, k.url+"/admin/realms"+path, bytes.NewReader(encoded))
	if err != nil {
		return err
	}

	request.Header.Set("Content-Type", "application/json")
	token.SetAuthHeader(request)
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()

	if response.StatusCode >= http.StatusMultipleChoices {
		return fmt.Errorf("%s %s: %s", method, path, response.Status)
	}
	return nil
}

// createRealm adds campusUsers, and registers the desk as docs/operations/authentication.md describes.
func (k keycloak) createRealm(callback string) {
	type object = map[string]any
	var groups, users []object
	for _, name := range campusGroups {
		groups = append(groups, object{"id": name, "name": name})
	}
	for _, u := range campusUsers {
		users = append(users, object{
			"id":            "id-" + u.Username,
			"username":      u.Username,
			"firstName":     u.Username,
			"lastName":      "Campus",
			"email":         u.Email,
			"emailVerified": !u.Unverified,
			"enabled":       true,
			"groups":        []string{"/" + u.Group},
			"credentials":   []object{{"type": "password", "value": signontest.Password}},
		})
	}

	client := object{
		"clientId":     signontest.Client,
		"secret":       signontest.Secret,
		"redirectUris": []string{callback},
		"protocolMappers": []object{{
			"name":           "groups",
			"protocol":       "openid-connect",
			"protocolMapper": "oidc-group-membership-mapper",
			"config":         object{"claim.name": "groups", "full.path": "true", "id.token.claim": "true"},
		}},
	}

	realm := object{"realm": "campus", "enabled": true, "groups": groups, "users": users, "clients": []object{client}}
	if err := k.call(http.MethodPost, "", realm); err != nil {
		k.t.Fatal(err)
	}
}

// setGroup is like signontest.Campus.SetGroup.
func (k keycloak) setGroup(username, group string) {
	for _, name := range campusGroups {
		method := http.MethodDelete
		if name == group {
			method = http.MethodPut
		}
		if err := k.call(method, "/campus/users/id-"+username+"/groups/"+name, nil); err != nil {
			k.t.Fatal(err)
		}
	}
}
