#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# After the files are there: makes the service's user, its directory and one for backups. It never restarts a node that runs: unattended
# upgrades would stop all nodes of a desk at once. Debian says "configure" and the version before, Red Hat how many versions there are.
# INSTALLED is where `make install` has put the files.
set -e
floor=18 # desk.Floor: a desk below this feature level is converted

# restart_advice asks the running node for the desk's feature level, and prints how to finish the upgrade.
restart_advice() {
	level=$("$prefix/bin/refdesk" status --json --dir /var/lib/refdesk 2>/dev/null | grep -o '"level":[0-9]*' | head -n 1 | cut -d : -f 2)
	convert="Make a backup, remove any hold, check that all nodes are up, then install this version on all of them and restart them all: systemctl restart refdesk. You cannot roll back."
	if [ "${level:-0}" -ge $floor ]; then
		echo "refdesk: the node was not restarted. Restart the nodes one at a time: systemctl restart refdesk, then refdesk status"
	elif [ "${level:-0}" -gt 0 ]; then
		echo "refdesk: the node was not restarted. The desk is at feature level $level, so this version has to convert its data."
		echo "$convert"
	else
		echo "refdesk: the node was not restarted, and did not report the desk's feature level. From level $floor on, restart the nodes one at a time."
		echo "Below it, this version has to convert the data. $convert"
	fi
}

id refdesk >/dev/null 2>&1 || systemd-sysusers refdesk.conf 2>/dev/null ||
	useradd --system --user-group --home-dir /var/lib/refdesk --no-create-home --shell /usr/sbin/nologin refdesk
[ -d /var/lib/refdesk ] || install -d -o refdesk -g refdesk -m 750 /var/lib/refdesk
[ -d /var/backups/refdesk ] || install -d -o refdesk -g refdesk -m 700 /var/backups/refdesk
prefix=${INSTALLED:-/usr}
case $prefix in
/usr | /usr/local) ;;
*) install -D -m 644 -t /usr/local/lib/systemd/system "$prefix"/lib/systemd/system/refdesk* ;; # systemd reads no other prefix
esac
other=
[ ! -d /run/systemd/system ] || other=$("$prefix/lib/refdesk/move" look) || true
if [ -n "$other" ]; then
	echo "$other"
elif [ -e /var/lib/refdesk/refdesk.toml ]; then
	restart_advice
else
	echo "refdesk: create a desk with refdesk init; see man refdesk for details"
fi
