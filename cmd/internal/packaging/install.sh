#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# install.sh PROGRAM PREFIX [DESTDIR]: puts refdesk and what belongs to it below PREFIX, or below DESTDIR for a package.
# TELLS is a program that runs here, if PROGRAM is for other machines.
set -eu
umask 022
program=$1 prefix=$2 root=${3:-} tells=${TELLS:-$1}
# PREFIX is appended to DESTDIR and written into the systemd units.
case $prefix/ in
[!/]* | */../*)
	echo "PREFIX must be an absolute path without \"..\", such as /usr/local; got $prefix" >&2
	exit 2
	;;
esac
cd "$(dirname "$0")/../../.."
here=cmd/internal/packaging doc=$prefix/share/doc/refdesk

put() { install -D -m "${3:-644}" "$1" "$root$2"; }
made() { # refdesk's own words, into a file
	mkdir -p "$root$(dirname "$1")"
	to=$1 && shift
	"$tells" "$@" >"$root$to"
}

put "$program" "$prefix/bin/refdesk" 755
put $here/move.sh "$prefix/lib/refdesk/move" 755
put $here/refdesk.sysusers "$prefix/lib/sysusers.d/refdesk.conf"
executable=$prefix/bin/refdesk
case $executable in *' '*) executable="\"$executable\"" ;; esac
for unit in refdesk.service refdesk-backup.service refdesk-backup.timer refdesk-backup-retry.timer; do
	put "$here/$unit" "$prefix/lib/systemd/system/$unit"
	sed -i "s,@BIN@/refdesk,$executable," "$root$prefix/lib/systemd/system/$unit"
done
made "$prefix/share/man/man1/refdesk.1" man
gzip -9nf "$root$prefix/share/man/man1/refdesk.1"
made "$prefix/share/bash-completion/completions/refdesk" completion bash
made "$prefix/share/zsh/site-functions/_refdesk" completion zsh
made "$prefix/share/fish/vendor_completions.d/refdesk.fish" completion fish
made "$doc/copyright" version --licences
$here/manual.sh "$root$doc"
