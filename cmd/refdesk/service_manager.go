// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"fmt"
	"net"
	"os"
	"strconv"
	"syscall"
)

// notifyServing sends READY=1 and a status line to the service manager (sd_notify(3)). It does
// nothing if the process does not run under one.
func notifyServing(status string) error {
	name := os.Getenv("NOTIFY_SOCKET")
	pid := os.Getenv("SYSTEMD_EXEC_PID")
	inherited := pid != "" && pid != strconv.Itoa(os.Getpid()) // the socket is another process's
	if name == "" || inherited {
		return nil
	}

	c, err := net.DialUnix("unixgram", nil, &net.UnixAddr{Name: name, Net: "unixgram"})
	if err != nil {
		return fmt.Errorf("notify the service manager of startup: %w", err)
	}

	_, err = c.Write([]byte("READY=1\nSTATUS=" + status))
	return errors.Join(err, c.Close())
}

// signalMainProcess sends SIGHUP to $MAINPID, which systemd sets for ExecReload. It returns false
// if that is not set.
func signalMainProcess() (bool, error) {
	pid, err := strconv.Atoi(os.Getenv("MAINPID"))
	if err != nil || pid <= 1 {
		return false, nil
	}
	return true, syscall.Kill(pid, syscall.SIGHUP)
}
