#!/usr/bin/env bash
# Makes the Debian package of a Linux image: package.sh IMAGE VERSION ARCH OUT
# IMAGE is the unpacked archive, and ARCH is x86_64 or aarch64. Needs dpkg-deb and readelf, and no root.
# The maintainer is DEBFULLNAME and DEBEMAIL, or else the author of the last commit.
set -euo pipefail
umask 022
[ $# = 4 ] || { echo "usage: package.sh IMAGE VERSION ARCH OUT" >&2; exit 2; }
image=$1 version=$2 out=$4
here=$(cd "$(dirname "$0")" && pwd -P)
case $3 in
  x86_64) architecture=amd64 ;;
  aarch64) architecture=arm64 ;;
  *) echo "package.sh: ARCH is '$3'; allowed are x86_64 and aarch64" >&2; exit 2 ;;
esac
maintainer="${DEBFULLNAME:-$(git -C "$here" log -1 --format=%an)} <${DEBEMAIL:-$(git -C "$here" log -1 --format=%ae)}>"
export SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(date +%s)}
# dpkg sorts 1.0.0~rc.1 before 1.0.0. The file's name keeps the hyphen, because forges rename files with a tilde.
debian_version=${version//-/'~'}
package=$out/gokafka_${version}_$architecture.deb

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
tree=$work/tree
home=$tree/usr/lib/gokafka
doc=$tree/usr/share/doc/gokafka

put() { install -D -m 644 "$1" "$tree/$2"; } # FILE PATH

lay_out_image() {
  mkdir -p "$tree"/usr/{bin,lib,share/gokafka} "$doc"
  cp -R "$image/." "$home"
  ln -s ../lib/gokafka/bin/gokafka "$tree/usr/bin/gokafka"
  mv "$home"/{docs,examples} "$doc/"
  mv "$home"/{proto,monitoring} "$tree/usr/share/gokafka/"
  ln -s ../../gokafka/{proto,monitoring} "$doc/" # the manual links to them
  put "$home/share/bash-completion/completions/gokafka" usr/share/bash-completion/completions/gokafka
  put "$home/share/zsh/site-functions/_gokafka" usr/share/zsh/vendor-completions/_gokafka
  put "$home/share/fish/vendor_completions.d/gokafka.fish" usr/share/fish/vendor_completions.d/gokafka.fish
  rm -r "${home:?}"/{share,sdk,README.md}
}

add_debian_files() {
  put "$here/gokafka.service" usr/lib/systemd/system/gokafka.service
  put "$here/gokafka.properties" etc/gokafka/gokafka.properties
  put "$here/environment" etc/gokafka/environment
  put "$here/lintian-overrides" usr/share/lintian/overrides/gokafka
  put "$here/gokafka.1" usr/share/man/man1/gokafka.1
  { cat "$here/copyright"; sed -n '/^Permission/,$p' "$image/LICENSE" | sed 's/^$/./; s/^/ /'; } >"$doc/copyright"
  printf 'gokafka (%s) stable; urgency=medium\n\n  * gokafka %s.\n\n -- %s  %s\n' \
    "$debian_version" "$version" "$maintainer" "$(date -R -u -d "@$SOURCE_DATE_EPOCH")" >"$doc/changelog"
  gzip -9n "$doc/changelog" "$tree/usr/share/man/man1/gokafka.1"
}

# Prints the packages that the native code needs. They depend on the JDK: Temurin needs an older glibc than Debian's JDK.
needed_packages() {
  local needs library packages
  needs=$(find "$home" -type f \( -name '*.so' -o -path "$home/bin/java" \) -exec readelf -d -V {} +)
  packages="libc6 (>= $(grep -oE 'GLIBC_[0-9.]+' <<<"$needs" | sort -V | tail -n 1 | cut -d _ -f 2))"
  while read -r library; do
    case $library in
      libc.so.* | libm.so.* | libdl.so.* | librt.so.* | libpthread.so.* | ld-linux-*) ;;
      libgcc_s.so.1) packages+=", libgcc-s1" ;;
      libstdc++.so.6) packages+=", libstdc++6" ;;
      libz.so.1) packages+=", zlib1g" ;;
      *)
        [ -n "$(find "$home" -name "$library")" ] ||
          { echo "package.sh: the image needs $library. Add its package to needed_packages." >&2; return 1; }
        ;;
    esac
  done < <(sed -n 's/.*(NEEDED).*\[\(.*\)\]/\1/p' <<<"$needs" | LC_ALL=C sort -u)
  echo "$packages"
}

add_control_files() {
  local control libraries
  libraries=$(needed_packages)
  control=$(<"$here/control")
  control=${control/@VERSION@/"$debian_version"}
  control=${control/@ARCHITECTURE@/"$architecture"}
  control=${control/@MAINTAINER@/"$maintainer"}
  control=${control/@SIZE@/"$(du -sk --apparent-size "$tree" | cut -f 1)"}
  control=${control/@LIBRARIES@/"$libraries"}
  mkdir "$tree/DEBIAN"
  echo "$control" >"$tree/DEBIAN/control"
  install -m 755 "$here"/{postinst,prerm,postrm} "$tree/DEBIAN/"
  (cd "$tree" && find etc -type f | sort | sed 's|^|/|' >DEBIAN/conffiles)
  (cd "$tree" && find usr -type f -print0 | LC_ALL=C sort -z | xargs -0 md5sum >DEBIAN/md5sums)
}

lay_out_image
add_debian_files
add_control_files
mkdir -p "$out"
# Higher levels of xz take minutes, and save little: most of the size is compressed already.
dpkg-deb --root-owner-group -Zxz -z1 --build "$tree" "$package" >/dev/null
echo "The Debian package: $package"
