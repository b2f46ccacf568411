// SPDX-License-Identifier: Apache-2.0

package session

import "strings"

// FormatCampusNetworks formats the shared networks from the desk's setting and the node's configuration.
func (s *Service) FormatCampusNetworks() string {
	var all []string
	for _, network := range s.Server.CampusNetworks() {
		all = append(all, network.String())
	}
	return strings.Join(all, ", ")
}
