// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"cmp"
	"strings"
)

// The standard ports by TLS mode. "" means that no mode was chosen.
var (
	submissionPorts = map[string]string{"": "587", "starttls": "587", "tls": "465", "none": "25"}
	relayPorts      = map[string]string{"": "25", "starttls": "25", "tls": "465", "none": "25"}
	imapPorts       = map[string]string{"": "993", "starttls": "143", "tls": "993", "none": "143"}
)

// withPort trims a server address, and adds the TLS mode's port if it is only a host. An unknown mode
// gets the default port. The caller validates the result.
func withPort(address string, ports map[string]string, mode string) string {
	address = strings.TrimSpace(address)
	hasHost := strings.Trim(address, "0123456789") != ""
	hasPort := strings.Contains(address, ":") && !strings.HasSuffix(address, "]")
	meansNoServer := strings.EqualFold(address, "none") || strings.EqualFold(address, "off")
	if !hasHost || hasPort || meansNoServer {
		return address
	}
	return address + ":" + cmp.Or(ports[mode], ports[""])
}
