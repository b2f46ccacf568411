// SPDX-License-Identifier: Apache-2.0

package testenv

import (
	"net"
	"strconv"
	"testing"
)

func TestPortsAreGivenOnce(t *testing.T) {
	first := Ports(t, 30)
	if first+30 > 32768 {
		t.Errorf("the system hands out port %d itself", first+29)
	}

	for port := first; port < first+30; port++ {
		l, err := net.Listen("tcp", "127.0.0.1:"+strconv.Itoa(port))
		if err != nil {
			t.Fatal(err)
		}
		_ = l.Close()
		if reserve(t, port, 1) {
			t.Errorf("port %d is given again while its server is down", port)
		}
	}
}

func TestPortInUseIsNotGiven(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	if reserve(t, l.Addr().(*net.TCPAddr).Port, 1) {
		t.Errorf("%s is given", l.Addr())
	}
}
