# SPDX-License-Identifier: Apache-2.0
# The packages, made of what install.sh has put into dist/files. `make package` sets the variables.
name: refdesk
arch: ${ARCH}
platform: linux
version: ${VERSION}
section: net
priority: optional
maintainer: refdesk <refdesk@localhost>
license: Apache-2.0
description: |
  live-chat desk for libraries
  Patrons chat from a button on the library's web pages; staff answer from a page in the
  browser or from any XMPP client. Questions that outlast a chat become tickets, which are
  e-mail threads. Several nodes replicate everything, so that any one of them may fail.
depends:
  - tzdata
recommends:
  - ca-certificates
contents:
  - src: dist/files/usr
    dst: /usr
    type: tree
  - src: /usr/share/zsh/site-functions/_refdesk
    dst: /usr/share/zsh/vendor-completions/_refdesk
    type: symlink
    packager: deb
  - src: cmd/internal/packaging/needrestart.conf
    dst: /etc/needrestart/conf.d/refdesk.conf
    type: config
    packager: deb
scripts:
  postinstall: cmd/internal/packaging/installed.sh
  preremove: cmd/internal/packaging/removing.sh
  postremove: cmd/internal/packaging/removed.sh
