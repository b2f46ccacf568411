// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"errors"
	"net/http"

	"refdesk/cluster/lib/testenv"
)

var (
	timeout = testenv.Timeout
	poll    = testenv.Poll
)

// readyAt waits until the node at an HTTP address is ready.
func readyAt(address string) error {
	return poll(func() error {
		res, err := http.Get("http://" + address + "/readyz")
		if err != nil {
			return err
		}
		res.Body.Close()
		if res.StatusCode != http.StatusOK {
			return errors.New(res.Status)
		}
		return nil
	})
}
