#!/usr/bin/env bash
# Installs what ./release needs on Debian and Ubuntu. With --checks, also what the checks of a release need.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd -P)
tools=$here/../../target/tools
sudo=
[ "$(id -u)" = 0 ] || sudo=sudo

packages=(jq binutils)
[ "${1-}" != --checks ] || packages+=(lintian systemd systemd-container mmdebstrap debian-archive-keyring shellcheck)
if ! dpkg -s "${packages[@]}" >/dev/null 2>&1; then
  $sudo apt-get update -qq
  $sudo apt-get install -y -qq --no-install-recommends "${packages[@]}" >/dev/null
fi
"$here/../container/tools.sh"
# Only this platform makes the site.
[ "$(uname -m)" != x86_64 ] || "$here/../site/tools.sh" ||
  echo "NOT INSTALLED: mkdocs-material. The step 'site' needs it." >&2

# Debian has no actionlint.
if [ "${1-}" = --checks ] && ! command -v actionlint >/dev/null && [ ! -x "$tools/actionlint/bin/actionlint" ]; then
  { command -v micromamba >/dev/null && micromamba create -y -q -p "$tools/actionlint" -c conda-forge actionlint; } ||
    echo "NOT INSTALLED: actionlint. The check of the workflow files needs it." >&2
fi
