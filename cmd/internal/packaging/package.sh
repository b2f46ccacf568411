#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# package.sh ARCH…: what `make package` does once bin/refdesk is built. It fills dist with the packages for these processors, a list of what
# each program is made of, the files for containers, and checksums. SIGN_KEY is an SSH key that signs those. The Makefile sets GO, TOOL and RELEASE.
set -eu
here=cmd/internal/packaging
TELLS=$PWD/bin/refdesk VERSION=$(bin/refdesk version | sed -n '1s/refdesk //p')
export TELLS VERSION ARCH
command -v jq >/dev/null || { echo "make package needs jq to write the SBOM." >&2; exit 1; }
rm -rf dist
for ARCH; do
	mkdir -p dist/files
	program=$TELLS name=dist/refdesk-$VERSION-linux-$ARCH
	if [ "$ARCH" != "$($GO env GOHOSTARCH)" ]; then
		program=$PWD/dist/files/refdesk
		# shellcheck disable=SC2086 # several words
		env GOARCH="$ARCH" $RELEASE -o "$program" ./cmd/refdesk
	fi
	$here/install.sh "$program" /usr "$PWD/dist/files"
	$here/install.sh "$program" /usr/local "$PWD/dist/files/local"
	tar -C dist/files/local/usr/local --sort=name --owner=0 --group=0 --numeric-owner -czf "$name.tar.gz" bin lib share
	for kind in deb rpm; do $TOOL github.com/goreleaser/nfpm/v2/cmd/nfpm package -f $here/nfpm.yaml -p $kind -t dist; done
	$TOOL github.com/CycloneDX/cyclonedx-gomod/cmd/cyclonedx-gomod bin -json -std -version "v$VERSION" \
		-output dist/files/modules.json "$program"
	jq --slurpfile models search/meaning/models.json --slurpfile npm gateway/web/ui/bundled.json \
		-f $here/sbom.jq dist/files/modules.json >"$name.cdx.json"
	rm -r dist/files
done
cp $here/Containerfile $here/compose.yaml $here/compose.nodes.yaml dist/
cd dist
sums=$(sha256sum -- *)
echo "$sums" >SHA256SUMS
if [ -n "${SIGN_KEY:-}" ]; then
	ssh-keygen -Y sign -n refdesk -f "$SIGN_KEY" SHA256SUMS
else
	echo "The packages aren't signed. If others are to use them: make package SIGN_KEY=FILE"
fi
