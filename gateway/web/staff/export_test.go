// SPDX-License-Identifier: Apache-2.0

package staff

// Routes returns the rows of both route tables.
func (p *Pages) Routes() []Route {
	var all []Route
	for _, rt := range p.publicRoutes() {
		all = append(all, rt.Route)
	}
	return append(all, p.signedInRoutes()...)
}
