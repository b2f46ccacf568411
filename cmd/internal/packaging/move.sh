#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Moves a desk to the service that comes with this script, from one that somebody wrote by hand, with its own program and directory.
#
#   move         moves the desk, or finishes a move that was interrupted
#   move look    prints how to move the desk, if there is one to move
#
# Nothing is deleted: the old unit and program get ".before" after their names. The old paths still lead to the desk and to refdesk.
set -eu
home=/var/lib/refdesk
floor=18 # desk.Floor: a desk below this feature level is converted
me=$(readlink -f "$0") prefix=${me%/lib/refdesk/move}

run() { echo "  $*" && "$@"; }
fail() { echo "refdesk: $*" >&2 && exit 1; }

# services lists the services that run a desk with another program or in another directory: unit, its file, program, configuration, user.
services() {
	systemctl show --property=Id,FragmentPath,User,WorkingDirectory,ExecStart refdesk.service '*.service' |
		awk -v own="$prefix/bin/refdesk" -v home="$home/refdesk.toml" '
		BEGIN { RS = ""; FS = "\n"; OFS = "\t" }
		{
			split("", is)
			for (i = 1; i <= NF; i++) { at = index($i, "="); is[substr($i, 1, at - 1)] = substr($i, at + 1) }
			words = is["ExecStart"]
			sub(/.*argv\[\]=/, "", words); sub(/ ;.*/, "", words)
			n = split(words, word, " ")
			for (s = 2; s <= n && word[s] != "serve"; s++);
			if (s > n || word[s - 1] !~ "^/.*refdesk" || seen[is["Id"]]++) next
			file = "refdesk.toml"
			for (i = s + 1; i <= n; i++) {
				if (word[i] ~ /^--?c=/) file = substr(word[i], index(word[i], "=") + 1)
				if (word[i] ~ /^--?c$/) file = word[i + 1]
			}
			if (file !~ "^/") file = is["WorkingDirectory"] "/" file
			if (word[s - 1] != own || file != home) print is["Id"], is["FragmentPath"], word[s - 1], file, is["User"] ? is["User"] : "root"
		}'
}

# known reads the service whose desk can be moved, if there is one.
known() {
	found=$(services)
	[ "$(echo "$found" | wc -l)" = 1 ] || fail "$(echo "$found" | cut -f 1 | paste -s -d ' ') run desks here, and only one can be moved"
	IFS='	' read -r unit file program config user <<-END
		$found
	END
	desk=$(dirname "$config")
}

# converts succeeds unless the running node reports a feature level at which this version needs no conversion.
converts() {
	level=$("$prefix/bin/refdesk" status --json --dir "$desk/data" 2>/dev/null | grep -o '"level":[0-9]*' | head -n 1 | cut -d : -f 2)
	[ "${level:-0}" -lt $floor ]
}

# answers waits until the node answers, and prints its status. It doesn't wait for a service that keeps failing.
answers() {
	for _ in $(seq 60); do
		if [ -n "$("$prefix/bin/refdesk" status --dir "$home/data" 2>/dev/null)" ]; then
			echo
			"$prefix/bin/refdesk" status --dir "$home/data" || true # it fails if something needs attention
			return
		fi
		[ "$(systemctl show --property=NRestarts --value refdesk)" -lt 3 ] || break
		sleep 1
	done
	journalctl --unit=refdesk --lines=5 --output=cat --no-pager >&2
	return 1
}

# movable fails for a desk that can't be moved as a whole.
movable() {
	[ -e "$desk/data/desk.key" ] || fail "the data for $config isn't in $desk/data. Move it there, and try again"
	if { [ -e "$desk/hold" ] || grep -Eqs '^ *hold *= *true' "$config"; } && converts; then
		fail "a desk below feature level $floor can't start on hold. Remove $desk/hold, or hold from $config, and try again. If the desk is at that level, start $unit instead"
	fi
	[ "$desk" -ef "$home" ] && return
	[ -z "$(ls -A "$home" 2>/dev/null)" ] || fail "$home isn't empty. Move its contents away, and try again"
	if [ "$(dirname "$desk")" = / ] || ls -A "$desk" | grep -q '^[.]'; then # it may be somebody's home
		fail "$desk contains more than a desk. Move the desk to a directory of its own, and try again"
	fi
}

# place puts the desk where refdesk looks for it.
place() {
	[ ! "$desk" -ef "$home" ] || return 0
	if [ "$(stat -c %d "$desk")" = "$(stat -c %d "$(dirname "$home")")" ]; then
		run mv -T "$desk" "$home"
		run ln -s "$home" "$desk"
		return
	fi
	mkdir -p "$home" # the desk has a disk of its own, and stays there
	grep -qs "^$desk $home " /etc/fstab || echo "$desk $home none bind 0 0" >>/etc/fstab
	run mount "$home"
}

move() {
	if [ -n "$unit" ]; then
		[ -e "$desk" ] || [ ! -e "$home/refdesk.toml" ] || run ln -s "$home" "$desk"
		movable
		run systemctl stop "$unit"
		if [ "$unit" != refdesk.service ]; then
			run mv -T "$file" /etc/systemd/system/refdesk.service
			file=/etc/systemd/system/refdesk.service
			rm -f /etc/systemd/system/*.wants/"$unit"
		fi
		place
		[ -e "$home/refdesk.toml" ] || run ln -s "$(basename "$config")" "$home/refdesk.toml"
		run chown -R refdesk: "$home"
		if ! [ "$program" -ef "$prefix/bin/refdesk" ]; then # scripts may call it
			[ ! -e "$program" ] || run mv -T "$program" "$program.before"
			run ln -s "$prefix/bin/refdesk" "$program"
		fi
		run mv -T "$file" "$file.before"
		run systemctl daemon-reload
	fi
	[ -e "$home/refdesk.toml" ] || fail "there is no desk to move"
	systemctl reset-failed refdesk 2>/dev/null || true # failed starts of the old program must not count towards the start limit
	run systemctl enable --now refdesk || true         # answers says why it fails
	answers || fail "the node doesn't start. The old program and unit still exist, with .before after their names"
}

look() {
	case $(services | wc -l) in
	0) ;;
	1)
		known
		if [ "$unit" != refdesk.service ] && [ -e "$home/refdesk.toml" ] && ! [ "$desk" -ef "$home" ]; then
			return # another desk, beside the one that is in place
		fi
		echo "refdesk: $unit runs the desk in $desk with $program, and keeps doing so. To have the newly installed service run it:"
		echo "  $me"
		if converts; then
			echo "That converts the data of a desk below feature level $floor, and you cannot roll back."
			echo "First make a backup, remove any hold and check that all nodes are up. Then run it on all of them."
		fi
		;;
	*) [ -e "$home/refdesk.toml" ] || echo "refdesk: $(services | cut -f 1 | paste -s -d ' ') run desks with their own programs or directories, and keep doing so" ;;
	esac
}

systemctl daemon-reload
case "${1:-}" in
look) look ;;
"") known && move ;;
*) fail "unknown argument $1; usage: $me" ;;
esac
